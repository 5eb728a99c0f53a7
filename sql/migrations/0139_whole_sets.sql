-- A set is now submitted in one transaction, so it always has all its members. The servers that could add members one at a time were locked
-- out by 0138_named_stores.sql.

CREATE TABLE incomplete_sets AS
SELECT set_id, count(*) AS size FROM access_requests WHERE set_id IS NOT NULL AND corrects_id IS NULL
GROUP BY set_id HAVING count(*) < max(set_size);

-- 1. Withdraw their pending members, which nobody could vote on. Only reads that needed no approval can have got further. Each of those
-- stands on its own, so it's left alone.
CREATE TABLE withdrawn AS
SELECT id, set_id FROM access_requests JOIN incomplete_sets USING (set_id) WHERE status = 'pending';

UPDATE access_requests SET status = 'cancelled', finished_at = now() WHERE id IN (SELECT id FROM withdrawn);

WITH shredded AS (
    UPDATE secret_wraps SET encrypted_value = NULL, nonce = NULL, data_key_ciphertext = NULL, shredded_at = now()
    WHERE request_id IN (SELECT id FROM withdrawn) AND encrypted_value IS NOT NULL RETURNING request_id)
INSERT INTO audit_events (actor, action, resource, status, correlation_id, metadata)
SELECT 'system', 'request.transition', 'request:' || id, 'success', id, jsonb_build_object(
    'target', 'cancelled', 'cause', 'its set was never completed', 'set_id', set_id,
    'shredded_wraps', (SELECT count(*) FROM shredded WHERE request_id = withdrawn.id))
FROM withdrawn;

-- 2. Shrink each of these sets to the members that it has, even if it ended long ago. A lone member becomes a single request.
ALTER TABLE access_requests DISABLE TRIGGER access_requests_touch;
UPDATE access_requests r SET set_size = nullif(s.size, 1), set_id = CASE WHEN s.size > 1 THEN r.set_id END
FROM incomplete_sets s WHERE r.set_id = s.set_id;
ALTER TABLE access_requests ENABLE TRIGGER access_requests_touch;

DROP TABLE incomplete_sets, withdrawn;

-- 3. Remove the special cases for incomplete sets.
CREATE OR REPLACE FUNCTION sb_member_needs_votes(member access_requests) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN member.type = 'read' OR NOT sb_has_approvals(member);
END $$;
COMMENT ON FUNCTION sb_member_needs_votes IS
'Whether a pending member of a set belongs in inboxes. It doesn''t while it only waits for other members.';

COMMENT ON FUNCTION sb_is_set_approved IS
'Decides whether a set of changes can be released now. Its requester must be enabled. Every member must be pending, not overdue, and
have its own approvals (sb_has_approvals).';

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
COMMENT ON FUNCTION sb_notify_of_request IS
'Trigger that queues the messages about a new request or a new status, in the same transaction, so that no service can forget them.
Each channel of the request gets a message. `email:approvers` gets only the submission, for up to 50 people of each group.
`email:requester` gets all but the submission. No submission is announced if the request needs no votes or still lacks a value.';

DROP FUNCTION sb_is_set_full;
