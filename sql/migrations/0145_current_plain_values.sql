-- The current values of a secret's plain keys.

ALTER TABLE secrets ADD COLUMN plain_values bytea;
-- When an agent started the job that last read or confirmed the secret's keys and plain values.
ALTER TABLE secrets ADD COLUMN keys_read_at timestamptz;

CREATE INDEX secrets_with_plain_values ON secrets (id) WHERE plain_values IS NOT NULL;
CREATE INDEX workflow_definitions_with_plain_keys ON workflow_definitions (id) WHERE plain_keys <> '[]';
