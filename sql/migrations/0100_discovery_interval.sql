-- NULL: the server's setting or the size of the store decides.
ALTER TABLE stores ADD COLUMN discover_interval_seconds integer;
