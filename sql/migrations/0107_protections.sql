-- The objects that the one step for a folder has made, with the revisions that it has left them at. It overwrites no others.
CREATE TABLE protections (
    policy_id uuid PRIMARY KEY REFERENCES policy_rules (id) ON DELETE CASCADE,
    policy_revision bigint NOT NULL,
    -- No foreign keys: the workflow and the role can only be deleted after a change of the policy or the workflow.
    workflow_id uuid NOT NULL,
    workflow_revision bigint NOT NULL,
    role_id uuid NOT NULL,
    role_revision bigint NOT NULL,
    -- NULL if the folder uses an environment that was made by hand. It may have been deleted since.
    environment_id uuid,
    -- IDs of user_roles and group_roles.
    grant_ids jsonb NOT NULL
);
