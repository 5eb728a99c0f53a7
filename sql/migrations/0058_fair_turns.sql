-- Notifications leave by turns of the requesters, so that many requests of one delay no notification about another's. Each message takes
-- a turn 10 s after the one of the same requester that waits before it on the same channel. The earliest turn goes first, and nothing
-- waits until its turn has come.
ALTER TABLE notification_outbox ADD COLUMN requester_id uuid, ADD COLUMN turn_at timestamptz NOT NULL DEFAULT '-infinity';
CREATE INDEX notification_outbox_by_turn ON notification_outbox (receiver, attempts, turn_at) WHERE finished_at IS NULL;
CREATE INDEX notification_outbox_by_requester ON notification_outbox (requester_id, channel, turn_at) WHERE finished_at IS NULL;
CREATE FUNCTION sb_take_turn() RETURNS trigger
    LANGUAGE plpgsql SET search_path FROM CURRENT
    AS $$ BEGIN
        SELECT requester_id INTO NEW.requester_id FROM access_requests WHERE id = NEW.request_id;
        SELECT greatest(now(), max(o.turn_at) + interval '10 seconds') INTO NEW.turn_at
        FROM notification_outbox o
        WHERE o.requester_id = NEW.requester_id AND o.channel = NEW.channel AND o.finished_at IS NULL;
        RETURN NEW;
    END $$;
CREATE TRIGGER notification_outbox_turn BEFORE INSERT ON notification_outbox FOR EACH ROW EXECUTE FUNCTION sb_take_turn();
