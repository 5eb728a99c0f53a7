-- The new values that a change gives to plain keys.

ALTER TABLE access_requests ADD COLUMN plain_keys jsonb NOT NULL DEFAULT '[]';
ALTER TABLE secret_wraps ADD COLUMN plain_value bytea;
