-- From here on, servers of version 0.4.0 must change and reveal nothing. 0080_shut_out_older_servers.sql explains how. No column gets back
-- a name that a still older server knows.

-- They are not ready, and do not start.
WITH moved AS (DELETE FROM schema_additions RETURNING *) INSERT INTO schema_migrations SELECT * FROM moved;

-- Every change or reveal with an audit event. Event streams and exports.
ALTER TABLE audit_events RENAME call_id TO http_request_id;

-- Callers: people and their tokens, agents, SCIM, links for values, and the steps of a login.
ALTER TABLE users RENAME password_is_temporary TO has_temporary_password;
ALTER TABLE agents RENAME previous_hash TO replaced_hash;
ALTER TABLE scim_tokens RENAME secret_hash TO credential_hash;
ALTER TABLE open_asks RENAME link_ends_at TO link_until;
ALTER TABLE call_rates RENAME refilled_at TO refill_at;
ALTER TABLE provider_logins RENAME hash TO login_hash;

-- Sweepers that write no audit event.
ALTER TABLE refresh_tokens RENAME renew_at TO renewal_at;
ALTER TABLE gitops_observations RENAME lease_ends_at TO lease_until;
ALTER TABLE signing_secrets RENAME started_at TO first_used_at;

-- Reminders, messages of watches, and deliveries.
ALTER TABLE request_reminders RENAME reminded TO reminded_users;
ALTER TABLE secret_wraps RENAME reminded_at TO reminder_at;
ALTER FUNCTION sb_watch_report RENAME TO sb_watch_message;
ALTER TABLE notification_outbox RENAME claim_id TO delivery_id;
