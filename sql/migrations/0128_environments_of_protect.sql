-- Nobody has asked for such a watch, so its gaps do not fail the lint. An edit clears the mark.
ALTER TABLE environment_watches ADD COLUMN is_by_protect boolean NOT NULL DEFAULT false;

-- The environments that protecting a folder has made. One with another revision was changed by hand.
CREATE TABLE made_environments (
    environment_id uuid PRIMARY KEY REFERENCES environments (id) ON DELETE CASCADE,
    revision bigint NOT NULL
);

-- Earlier versions kept no revision. Equal times prove that only the transaction which made the environment has written it.
INSERT INTO made_environments (environment_id, revision)
SELECT id, revision FROM environments WHERE id IN (SELECT environment_id FROM protections) AND updated_at = created_at;
