-- An environment without a row is not watched.
CREATE TABLE environment_watches (
    environment_id uuid PRIMARY KEY REFERENCES environments ON DELETE CASCADE,
    -- 0: only secrets with a date come due.
    max_age_seconds bigint NOT NULL DEFAULT 0 CHECK (max_age_seconds >= 0),
    outside_changes boolean NOT NULL DEFAULT false,
    notification_channels jsonb NOT NULL DEFAULT '[]',
    created_at timestamptz NOT NULL DEFAULT now()
);

ALTER TABLE secrets
    ADD COLUMN changed_at timestamptz,
    ADD COLUMN own_due_at timestamptz,
    ADD COLUMN never_due boolean NOT NULL DEFAULT false,
    ADD COLUMN expires_at_source timestamptz,
    ADD COLUMN outside_changes boolean NOT NULL DEFAULT true,
    ADD COLUMN changed_outside_at timestamptz;
UPDATE secrets SET changed_at = updated_at_source WHERE updated_at_source IS NOT NULL;

ALTER TABLE access_requests ADD COLUMN due_at timestamptz;

CREATE TABLE outside_changes (
    id uuid PRIMARY KEY DEFAULT gen_random_uuid(),
    secret_id uuid NOT NULL REFERENCES secrets,
    environment_id uuid REFERENCES environments ON DELETE SET NULL,
    kind text NOT NULL CHECK (kind IN ('changed', 'appeared', 'gone')),
    -- The job that has noticed it. All changes of a job are one message.
    job_id uuid NOT NULL,
    noticed_at timestamptz NOT NULL DEFAULT now(),
    is_told boolean NOT NULL DEFAULT false
);
CREATE INDEX outside_changes_by_secret ON outside_changes (secret_id, noticed_at);
CREATE INDEX outside_changes_to_tell ON outside_changes (job_id) WHERE NOT is_told;

-- The environment of each secret that a target claims, by the rule of domain::winningClaim.
CREATE VIEW secret_environments AS
SELECT DISTINCT ON (s.id) s.id AS secret_id, t.environment_id
FROM environment_targets t
JOIN secrets s ON s.secret_ref ~>=~ t.secret_ref_prefix AND s.secret_ref ~<~ (t.secret_ref_prefix || repeat(chr(1114111), 2))
WHERE s.provider_type = t.provider_type AND (t.cluster_name IS NULL OR t.cluster_name = s.cluster_name)
  AND (t.kv_mount IS NULL OR t.kv_mount = s.kv_mount) AND s.status <> 'unknown'
ORDER BY s.id, length(t.secret_ref_prefix) DESC, num_nonnulls(t.cluster_name, t.kv_mount) DESC, t.cluster_name IS NULL;

-- Secrets that have a due date, by the rule of domain::dueOf. A secret whose age the store does not tell is at least as old as its row.
CREATE VIEW due_secrets AS
SELECT * FROM (
    SELECT s.id AS secret_id, e.environment_id,
           coalesce(s.own_due_at, s.expires_at_source,
                    coalesce(s.changed_at, s.first_seen_at) + nullif(w.max_age_seconds, 0) * interval '1 second') AS due_at
    FROM secrets s LEFT JOIN secret_environments e ON e.secret_id = s.id LEFT JOIN environment_watches w USING (environment_id)
    WHERE s.status = 'present' AND NOT s.never_due) AS dated
WHERE due_at IS NOT NULL;
