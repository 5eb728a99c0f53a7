-- Whoever was asked for a decision is told that none is needed any more. Webhooks are for programs, which know only the events.
CREATE FUNCTION sb_notify_of_withdrawal() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
        INSERT INTO notification_outbox (request_id, event, topic, channel)
        SELECT NEW.id, 'rejected', 'cancelled', o.channel
        FROM notification_outbox o
        WHERE o.request_id = NEW.id AND o.event = 'submitted' AND NOT starts_with(o.channel, 'webhook:')
        ON CONFLICT (request_id, event, channel) DO NOTHING;
        RETURN NULL;
    END $$;
CREATE TRIGGER access_requests_notify_withdrawal AFTER UPDATE OF status ON access_requests
    FOR EACH ROW WHEN (NEW.notification_channels <> '[]' AND OLD.status <> NEW.status AND NEW.status = 'cancelled')
    EXECUTE FUNCTION sb_notify_of_withdrawal();
