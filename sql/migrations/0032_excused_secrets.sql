-- When an agent last said that it may not look where the secret lies: it is out of sight, not missing.
ALTER TABLE secrets ADD COLUMN excused_at timestamptz;
DROP INDEX secrets_by_age;
CREATE INDEX secrets_by_age ON secrets (greatest(last_seen_at, excused_at)) WHERE status = 'present';
