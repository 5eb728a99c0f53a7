-- From here on, servers of version 0.5.0 must change and reveal nothing. 0080_shut_out_older_servers.sql explains how. No column gets back
-- a name that a still older server knows.

-- They are not ready, and do not start.
WITH moved AS (DELETE FROM schema_additions RETURNING *) INSERT INTO schema_migrations SELECT * FROM moved;

-- Every change or reveal with an audit event, which includes the sweepers of stores and of waiting requests. Event streams and exports.
ALTER TABLE audit_events RENAME http_request_id TO api_request_id;

-- Callers: people and their tokens, agents, SCIM, links for values, invitations, and the steps of a login.
ALTER TABLE users RENAME has_temporary_password TO needs_new_password;
ALTER TABLE agents RENAME replaced_hash TO former_secret_hash;
ALTER TABLE scim_tokens RENAME credential_hash TO bearer_hash;
ALTER TABLE open_asks RENAME link_until TO link_valid_until;
ALTER TABLE invitations RENAME link_hash TO token_hash;
ALTER TABLE call_rates RENAME refill_at TO replenished_at;
ALTER TABLE provider_logins RENAME login_hash TO state_digest;

-- Sweepers that write no audit event.
ALTER TABLE refresh_tokens RENAME renewal_at TO next_renewal_at;
ALTER TABLE gitops_observations RENAME lease_until TO claimed_until;
ALTER TABLE signing_secrets RENAME first_used_at TO in_use_since;

-- Reminders, messages of watches, and deliveries.
ALTER TABLE request_reminders RENAME reminded_users TO reminded_user_ids;
ALTER TABLE secret_wraps RENAME reminder_at TO reminder_queued_at;
ALTER FUNCTION sb_watch_message RENAME TO sb_watch_summary;
ALTER TABLE notification_outbox RENAME delivery_id TO attempt_id;
