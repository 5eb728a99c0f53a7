-- Wrong passwords are counted for each address by itself, so that a stranger's keep nobody out who comes from elsewhere. What is there
-- was counted over all addresses, which goes on at a much higher number, as the place '*'.
ALTER TABLE login_counters
    ADD COLUMN place         text NOT NULL DEFAULT '*',
    ADD COLUMN counted_since timestamptz NOT NULL DEFAULT now(),
    -- The last login from there; NULL when there was none.
    ADD COLUMN signed_in_at  timestamptz,
    DROP CONSTRAINT login_counters_pkey,
    ADD PRIMARY KEY (subject, place);
ALTER TABLE login_counters ALTER COLUMN place DROP DEFAULT;
