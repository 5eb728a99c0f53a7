-- As in 0020, but nobody is told that a request awaits a decision when it needs none: that it is approved says it all.
CREATE OR REPLACE FUNCTION sb_notify_of_request() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ DECLARE
        happened text := CASE WHEN TG_OP = 'INSERT' THEN 'submitted' ELSE NEW.status END;
    BEGIN
        IF happened = 'submitted' AND NEW.min_approvers = 0 THEN
            RETURN NULL;
        END IF;
        INSERT INTO notification_outbox (request_id, event, channel)
        SELECT NEW.id, happened, told.channel
        FROM jsonb_array_elements_text(NEW.notification_channels) AS told (channel)
        WHERE told.channel NOT IN ('email:requester', 'email:approvers')
        ON CONFLICT (request_id, event, channel) DO NOTHING;
        -- Who submits knows it; service accounts have no mailbox.
        IF happened <> 'submitted' AND jsonb_exists(NEW.notification_channels, 'email:requester') THEN
            INSERT INTO notification_outbox (request_id, event, channel)
            SELECT NEW.id, happened, 'email:' || u.email FROM users u
            WHERE u.id = NEW.requester_id AND u.enabled AND u.kind = 'person'
            ON CONFLICT (request_id, event, channel) DO NOTHING;
        END IF;
        IF happened = 'submitted' AND jsonb_exists(NEW.notification_channels, 'email:approvers') THEN
            INSERT INTO notification_outbox (request_id, event, channel)
            SELECT NEW.id, happened, 'email:' || u.email FROM users u
            WHERE u.id IN (SELECT sb_some_approvers(NEW, 50))
            ON CONFLICT (request_id, event, channel) DO NOTHING;
        END IF;
        RETURN NULL;
    END $$;
