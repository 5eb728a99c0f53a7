-- When the person last proved their identity in this session. NULL: a login with an identity provider that did not tell.
ALTER TABLE sessions ADD COLUMN proven_at timestamptz;
UPDATE sessions SET proven_at = created_at WHERE method IS DISTINCT FROM 'identity_provider';

-- The same for a login that is on its way.
ALTER TABLE login_codes ADD COLUMN proven_at timestamptz;

-- For votes, and for revealing values. 0: every login is enough.
ALTER TABLE workflow_definitions ADD COLUMN fresh_login_seconds bigint NOT NULL DEFAULT 0 CHECK (fresh_login_seconds >= 0);
ALTER TABLE access_requests ADD COLUMN fresh_login_seconds bigint NOT NULL DEFAULT 0;
