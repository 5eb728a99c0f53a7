-- The provider must ask for the password again, unless the last login there was at most this many seconds ago.
ALTER TABLE provider_logins ADD COLUMN max_age integer;
