-- The current values of a secret's plain keys.

ALTER TABLE secrets ADD COLUMN plain_values bytea;
