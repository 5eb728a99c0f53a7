-- The IDs of requests are history, not foreign keys: an archive may remove either one first.
ALTER TABLE access_requests
    ADD COLUMN not_before timestamptz,
    ADD COLUMN corrects_id uuid,
    ADD COLUMN corrected_by_id uuid,
    ADD COLUMN comment_count integer NOT NULL DEFAULT 0;

CREATE TABLE request_comments (
    id         uuid PRIMARY KEY,
    request_id uuid NOT NULL REFERENCES access_requests (id) ON DELETE CASCADE,
    author_id  uuid NOT NULL REFERENCES users (id),
    text       text NOT NULL,
    -- Comments are added under the lock of their request, so this is their order.
    created_at timestamptz NOT NULL DEFAULT clock_timestamp()
);
CREATE INDEX request_comments_by_request ON request_comments (request_id, created_at);

-- A message with a `topic` and no `event` is of a kind that servers up to version 0.2.0 do not know. They must never claim it, so its
-- next_attempt_at stays at infinity, and due_at has the time. Later servers claim only topics that they know. The unique key does not
-- apply without an event, so a request can have many such messages.
ALTER TABLE notification_outbox
    ALTER COLUMN event DROP NOT NULL,
    ADD COLUMN due_at timestamptz,
    -- Who has caused the message.
    ADD COLUMN actor_id uuid;
CREATE FUNCTION sb_hide_from_older_servers() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
        NEW.due_at := NEW.next_attempt_at;
        NEW.next_attempt_at := 'infinity';
        RETURN NEW;
    END $$;
CREATE TRIGGER notification_outbox_hide BEFORE INSERT OR UPDATE OF next_attempt_at ON notification_outbox
    FOR EACH ROW WHEN (NEW.event IS NULL AND NEW.next_attempt_at <> 'infinity') EXECUTE FUNCTION sb_hide_from_older_servers();

-- Whoever is asked about the correction needs no second message that the first request was withdrawn. Triggers run in the order of their
-- names, so this one follows access_requests_notify_submit.
CREATE FUNCTION sb_tell_correction_once() RETURNS trigger
    LANGUAGE plpgsql SET search_path FROM CURRENT
    AS $$ BEGIN
        DELETE FROM notification_outbox o
        WHERE o.request_id = NEW.corrects_id AND o.topic = 'cancelled'
          AND o.channel IN (SELECT asked.channel FROM notification_outbox asked WHERE asked.request_id = NEW.id);
        RETURN NULL;
    END $$;
CREATE TRIGGER access_requests_tell_correction AFTER INSERT ON access_requests
    FOR EACH ROW WHEN (NEW.corrects_id IS NOT NULL) EXECUTE FUNCTION sb_tell_correction_once();

-- The database keeps the time of a later change, because a server of the version before may take the last vote.
CREATE FUNCTION sb_expire_later() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
        NEW.expires_at := NEW.expires_at + extract(epoch FROM NEW.not_before - now()) * interval '1 second';
        RETURN NEW;
    END $$;
CREATE TRIGGER access_requests_expire_later BEFORE INSERT ON access_requests
    FOR EACH ROW WHEN (NEW.not_before > now()) EXECUTE FUNCTION sb_expire_later();
CREATE TRIGGER access_requests_approve_later BEFORE UPDATE OF status ON access_requests
    FOR EACH ROW WHEN (NEW.not_before > now() AND OLD.status = 'pending' AND NEW.status = 'approved') EXECUTE FUNCTION sb_expire_later();

-- Runs at the commit, when the job and the values are there. The job takes its place in the queue at the named time, which is why
-- created_at changes. Otherwise it would hold up every change of the same secret that is approved meanwhile, and count as late.
CREATE FUNCTION sb_hold_until_later() RETURNS trigger
    LANGUAGE plpgsql SET search_path FROM CURRENT
    AS $$ BEGIN
        UPDATE sync_jobs SET not_before = NEW.not_before, created_at = NEW.not_before WHERE request_id = NEW.id AND status = 'queued';
        UPDATE secret_wraps w SET expires_at = r.expires_at
        FROM access_requests r WHERE r.id = NEW.id AND w.request_id = r.id AND w.shredded_at IS NULL;
        RETURN NULL;
    END $$;
CREATE CONSTRAINT TRIGGER access_requests_hold AFTER INSERT OR UPDATE OF status ON access_requests DEFERRABLE INITIALLY DEFERRED
    FOR EACH ROW WHEN (NEW.not_before > now() AND NEW.status IN ('pending', 'approved')) EXECUTE FUNCTION sb_hold_until_later();
