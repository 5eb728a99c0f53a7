-- Channels that stand for people are resolved when the message is written, in the transaction of the change: `email:requester` is told
-- what became of the request, `email:approvers` that it awaits them. And everybody is told when a request expires.
ALTER TABLE notification_outbox DROP CONSTRAINT notification_outbox_event_check;
ALTER TABLE notification_outbox ADD CONSTRAINT notification_outbox_event_check
    CHECK (event IN ('submitted', 'approved', 'rejected', 'executed', 'failed', 'expired'));

-- Up to `most` of those whose votes would count now; where there are more, others with each request.
CREATE FUNCTION sb_some_approvers(request access_requests, most integer) RETURNS SETOF uuid
    LANGUAGE sql STABLE
    AS $$
    SELECT candidate.user_id
    FROM (SELECT g.user_id FROM user_roles g JOIN roles r ON r.id = g.role_id
          WHERE (CASE WHEN request.approver_role_id IS NULL THEN jsonb_exists(r.permissions, 'secret.approve')
                 ELSE r.id = request.approver_role_id END)
            AND sb_scope_covers(g.scope, request.project_id::text, request.environment, request.target_provider_type,
                                request.effective_ref, request.cluster_name, request.kv_mount)
          GROUP BY g.user_id
          ORDER BY md5(request.id::text || g.user_id::text)
          -- Judged one by one from here on, and no more than are needed.
          OFFSET 0) AS candidate
    WHERE sb_may_vote(request, candidate.user_id)
    LIMIT most
    $$;

CREATE OR REPLACE FUNCTION sb_notify_of_request() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ DECLARE
        happened text := CASE WHEN TG_OP = 'INSERT' THEN 'submitted' ELSE NEW.status END;
    BEGIN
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
        IF happened = 'submitted' AND NEW.min_approvers > 0 AND jsonb_exists(NEW.notification_channels, 'email:approvers') THEN
            INSERT INTO notification_outbox (request_id, event, channel)
            SELECT NEW.id, happened, 'email:' || u.email FROM users u
            WHERE u.id IN (SELECT sb_some_approvers(NEW, 50))
            ON CONFLICT (request_id, event, channel) DO NOTHING;
        END IF;
        RETURN NULL;
    END $$;

DROP TRIGGER access_requests_notify_change ON access_requests;
CREATE TRIGGER access_requests_notify_change AFTER UPDATE OF status ON access_requests
    FOR EACH ROW WHEN (NEW.notification_channels <> '[]' AND OLD.status <> NEW.status
                       AND NEW.status IN ('approved', 'rejected', 'executed', 'failed', 'expired'))
    EXECUTE FUNCTION sb_notify_of_request();
