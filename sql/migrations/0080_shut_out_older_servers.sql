-- From here on, servers up to version 0.3.0 must change and reveal nothing. They check the schema only at their start and in /readyz, so
-- this renames a column for each way into them. Each rename waits for the transactions that have used its table, and makes PostgreSQL
-- parse prepared statements again.

-- They are not ready, and do not start.
WITH moved AS (DELETE FROM schema_additions RETURNING *) INSERT INTO schema_migrations SELECT * FROM moved;

-- Every change or reveal with an audit event, also in a call or claim that has begun already. Event streams and exports.
ALTER TABLE audit_events RENAME request_id TO call_id;

-- Callers: people and their tokens, agents, SCIM, links for values, and the steps of a login.
ALTER TABLE users RENAME must_change_password TO password_is_temporary;
ALTER TABLE agents RENAME previous_secret_hash TO previous_hash;
ALTER TABLE scim_tokens RENAME token_hash TO secret_hash;
ALTER TABLE open_asks RENAME link_expires_at TO link_ends_at;
ALTER TABLE call_rates RENAME full_at TO refilled_at;
ALTER TABLE provider_logins RENAME state_hash TO hash;

-- Version 0.2.0 keeps its callers in memory for as long as these versions stay the same.
DROP TRIGGER users_touch ON users;
CREATE TRIGGER users_touch BEFORE UPDATE ON users FOR EACH ROW EXECUTE FUNCTION sb_touch_updated_at();
DROP TRIGGER user_roles_new_version ON user_roles;
DROP TRIGGER user_roles_truncated ON user_roles;
DROP TRIGGER roles_new_version ON roles;
DROP FUNCTION sb_touch_user, sb_grant_has_changed, sb_roles_have_changed;
ALTER TABLE users DROP COLUMN access_version;
DROP TABLE roles_version;

-- Sweepers that write no audit event.
ALTER TABLE refresh_tokens RENAME due_at TO renew_at;
ALTER TABLE gitops_observations RENAME claim_expires_at TO lease_ends_at;
ALTER TABLE signing_secrets RENAME since TO started_at;

-- Reminders and deliveries. A message has one kind and one due time.
DROP TRIGGER notification_outbox_hide ON notification_outbox;
DROP FUNCTION sb_hide_from_older_servers;
DROP INDEX notification_outbox_by_receiver, notification_outbox_reminders;
ALTER TABLE notification_outbox
    DROP CONSTRAINT notification_outbox_event_check, DROP CONSTRAINT notification_outbox_request_id_event_channel_key;
UPDATE notification_outbox SET event = topic, next_attempt_at = least(next_attempt_at, due_at) WHERE topic IS NOT NULL;
ALTER TABLE notification_outbox DROP COLUMN topic, DROP COLUMN due_at, ALTER COLUMN event SET NOT NULL;
ALTER TABLE notification_outbox RENAME next_attempt_at TO due_at;
CREATE INDEX notification_outbox_by_request ON notification_outbox (request_id);
CREATE INDEX notification_outbox_reminders ON notification_outbox (actor_id) WHERE event = 'waiting' AND finished_at IS NULL;
-- Other kinds, such as comments, can repeat.
CREATE UNIQUE INDEX notification_outbox_once ON notification_outbox (request_id, event, channel)
    WHERE event IN ('submitted', 'approved', 'rejected', 'executed', 'failed', 'expired', 'cancelled', 'expiring');

CREATE OR REPLACE FUNCTION sb_notify_of_request() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ DECLARE
        happened text := CASE WHEN TG_OP = 'INSERT' THEN 'submitted' ELSE NEW.status END;
    BEGIN
        -- Approvers are asked only if they can vote. The server asks them when it takes the last missing value.
        IF happened = 'submitted' AND (NEW.min_approvers = 0 OR sb_lacks_values(NEW)) THEN
            RETURN NULL;
        END IF;
        INSERT INTO notification_outbox (request_id, event, channel)
        SELECT NEW.id, happened, told.channel
        FROM jsonb_array_elements_text(NEW.notification_channels) AS told (channel)
        WHERE told.channel NOT IN ('email:requester', 'email:approvers')
        ON CONFLICT DO NOTHING;
        -- Requesters know that they have submitted. Service accounts have no mailbox.
        IF happened <> 'submitted' AND jsonb_exists(NEW.notification_channels, 'email:requester') THEN
            INSERT INTO notification_outbox (request_id, event, channel)
            SELECT NEW.id, happened, 'email:' || u.email FROM users u
            WHERE u.id = NEW.requester_id AND u.enabled AND u.kind = 'person'
            ON CONFLICT DO NOTHING;
        END IF;
        IF happened = 'submitted' AND jsonb_exists(NEW.notification_channels, 'email:approvers') THEN
            INSERT INTO notification_outbox (request_id, event, channel)
            SELECT NEW.id, happened, 'email:' || u.email FROM users u
            WHERE u.id IN (SELECT sb_some_approvers(NEW, 50))
            ON CONFLICT DO NOTHING;
        END IF;
        RETURN NULL;
    END $$;
DROP TRIGGER notification_outbox_after_values ON notification_outbox;
DROP FUNCTION sb_ask_after_values;

CREATE OR REPLACE FUNCTION sb_notify_of_withdrawal() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
        -- Whoever was asked for a decision learns that none is needed. Webhooks are for programs, which know a closed list of events.
        INSERT INTO notification_outbox (request_id, event, channel)
        SELECT NEW.id, 'cancelled', o.channel
        FROM notification_outbox o
        WHERE o.request_id = NEW.id AND o.event = 'submitted' AND NOT starts_with(o.channel, 'webhook:')
        ON CONFLICT DO NOTHING;
        RETURN NULL;
    END $$;

CREATE OR REPLACE FUNCTION sb_tell_correction_once() RETURNS trigger
    LANGUAGE plpgsql SET search_path FROM CURRENT
    AS $$ BEGIN
        -- Whoever is asked about the correction needs no message that the first request was withdrawn. Triggers run in the order of
        -- their names, so this one follows access_requests_notify_submit.
        DELETE FROM notification_outbox o
        WHERE o.request_id = NEW.corrects_id AND o.event = 'cancelled'
          AND o.channel IN (SELECT asked.channel FROM notification_outbox asked WHERE asked.request_id = NEW.id);
        RETURN NULL;
    END $$;

CREATE OR REPLACE FUNCTION sb_tell_asked_of_end() RETURNS trigger
    LANGUAGE plpgsql SET search_path FROM CURRENT
    AS $$ BEGIN
        -- A colleague who was asked for a value by mail learns that it is no longer needed, unless a correction asks them again. Runs at
        -- the commit, when that correction is stored.
        INSERT INTO notification_outbox (request_id, event, channel)
        SELECT DISTINCT r.id, 'value_unneeded', 'email:' || u.email
        FROM access_requests r JOIN open_asks a ON a.request_id = r.id JOIN users u ON u.id = a.user_id
        WHERE r.id = NEW.id AND u.enabled
          AND EXISTS (SELECT FROM notification_outbox o WHERE o.request_id = r.id AND o.event = 'value_asked')
          AND NOT EXISTS (SELECT FROM open_asks again WHERE again.request_id = r.corrected_by_id AND again.user_id = u.id);
        RETURN NULL;
    END $$;
