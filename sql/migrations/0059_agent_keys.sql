-- Hash of the secret with which the agent has set its key. After a rotation, the replaced secret must not set another one.
ALTER TABLE agents ADD COLUMN public_key_set_with bytea;
