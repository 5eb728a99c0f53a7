-- A delete is a patch without keys. Its undo is a restore.
ALTER TABLE access_requests
    ADD COLUMN deletes_secret boolean NOT NULL DEFAULT false,
    ADD COLUMN restores_secret boolean NOT NULL DEFAULT false,
    -- The only version that the agent may delete or restore.
    ADD COLUMN target_version text,
    ADD COLUMN target_version_created_at timestamptz,
    -- For a restore: its workflow asks for less than that of the delete did.
    ADD COLUMN has_weaker_rule boolean NOT NULL DEFAULT false;
