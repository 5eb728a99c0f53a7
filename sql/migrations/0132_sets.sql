-- Requests for several secrets can form a set. No member of a set of changes is approved until all of them are.
ALTER TABLE access_requests
    -- The ID of the set's first request. A correction takes over the set of the request that it replaces.
    ADD COLUMN set_id uuid,
    ADD COLUMN set_size bigint,
    -- The request belongs to a set of changes that has all its approvals. Set in the transaction that approves all members.
    ADD COLUMN is_released boolean NOT NULL DEFAULT false;

CREATE INDEX access_requests_by_set ON access_requests (set_id) WHERE set_id IS NOT NULL;

-- The set of the message's request. Only messages about the same set are combined.
ALTER TABLE notification_outbox ADD COLUMN set_id uuid;

CREATE FUNCTION sb_has_approvals(request access_requests) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        IF sb_lacks_values(request) THEN
            RETURN false;
        ELSIF request.is_emergency THEN
            RETURN true;
        ELSIF request.further_groups <> '[]' THEN
            RETURN (sb_shortfall(request, sb_approvals(request))).missing = 0;
        END IF;
        RETURN cardinality(array_remove(sb_approvals(request), 0)) >= request.min_approvers;
    END $$;
COMMENT ON FUNCTION sb_has_approvals IS
'Decides whether a pending request has all that its own rule needs. Every value that the request has asked for must be entered.
And the request must be an emergency, or have enough approvals that count now. With one group, the function simply counts these
approvals, which gives the same result as sb_shortfall.';

CREATE OR REPLACE FUNCTION sb_is_complete(request access_requests) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$ SELECT (request.set_id IS NULL OR request.type = 'read') AND sb_has_approvals(request) $$;
COMMENT ON FUNCTION sb_is_complete IS
'Decides whether a pending request can be approved on its own (sb_has_approvals). A member of a set of changes never can, so a server
that doesn''t know about sets can''t approve one. See sb_is_set_approved.';

CREATE FUNCTION sb_set_members(wanted uuid) RETURNS SETOF access_requests
    LANGUAGE sql STABLE
    AS $$
    SELECT * FROM access_requests m
    WHERE m.set_id = wanted
      AND (m.corrected_by_id IS NULL OR (SELECT n.set_id FROM access_requests n WHERE n.id = m.corrected_by_id) IS NULL)
$$;
COMMENT ON FUNCTION sb_set_members IS
'The current members of a set, without the requests that corrections have replaced. A server that doesn''t know about sets puts a
correction outside the set. The corrected request then remains a member, and counts as withdrawn.';

CREATE FUNCTION sb_is_set_full(member access_requests) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN member.set_size = (SELECT count(*) FROM access_requests m WHERE m.set_id = member.set_id AND m.corrects_id IS NULL);
END $$;
COMMENT ON FUNCTION sb_is_set_full IS
'Whether all requests of the member''s set have been submitted.';

CREATE FUNCTION sb_is_set_approved(wanted uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    -- Counting all votes is cheap. The voters are only checked once every member has enough votes.
    IF (SELECT count(*) = max(m.set_size) FROM sb_set_members(wanted) m
        WHERE m.status = 'pending' AND m.expires_at > clock_timestamp()
          AND (m.is_emergency OR m.min_approvers <= (SELECT count(*) FROM approvals a WHERE a.request_id = m.id AND a.decision = 'approve')))
        IS NOT TRUE THEN
        RETURN false;
    END IF;
    RETURN (SELECT bool_and((SELECT u.enabled FROM users u WHERE u.id = m.requester_id) AND sb_has_approvals(m))
            FROM access_requests m WHERE m.set_id = wanted AND m.status = 'pending');
END $$;
COMMENT ON FUNCTION sb_is_set_approved IS
'Decides whether a set of changes can be released now. The set must be full, and its requester enabled. Every member must be pending,
not overdue, and have its own approvals (sb_has_approvals).';

CREATE FUNCTION sb_member_needs_votes(member access_requests) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN sb_is_set_full(member) AND (member.type = 'read' OR NOT sb_has_approvals(member));
END $$;
COMMENT ON FUNCTION sb_member_needs_votes IS
'Whether a pending member of a set belongs in inboxes. It doesn''t until the set is full, or while it only waits for other members.';

CREATE OR REPLACE FUNCTION sb_waits_for(request access_requests, voter uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ DECLARE
        flags integer;
    BEGIN
        IF request.status <> 'pending' OR request.expires_at <= now()
           OR EXISTS (SELECT FROM approvals a WHERE a.request_id = request.id AND a.approver_id = voter) THEN
            RETURN false;
        END IF;
        flags := sb_voter_groups(request, voter);
        RETURN flags <> 0 AND (request.set_id IS NULL OR sb_member_needs_votes(request))
           AND (coalesce(request.further_groups, '[]') = '[]' OR flags & (sb_shortfall(request, sb_approvals(request))).flags <> 0);
    END $$;
COMMENT ON FUNCTION sb_waits_for IS
'Whether the request waits for this voter. The request must be pending and not expired, and the voter may vote but has not voted yet.
With several groups, the voter must also belong to a group that still lacks an approval (sb_shortfall). A member of a set must need
votes (sb_member_needs_votes).';

CREATE OR REPLACE FUNCTION sb_notify_of_request() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ DECLARE
        happened text := CASE WHEN TG_OP = 'INSERT' THEN 'submitted' ELSE NEW.status END;
    BEGIN
        -- Approvers are asked only if they can vote. The server asks them when it takes the last missing value, or the last member of a set.
        IF happened = 'submitted' AND (NEW.min_approvers = 0 OR sb_lacks_values(NEW)
                                       OR NEW.set_id IS NOT NULL AND (NEW.corrects_id IS NULL OR NOT sb_is_set_full(NEW))) THEN
            RETURN NULL;
        END IF;
        -- A set that never became full was never announced, so only its requester is told that it has ended.
        IF NEW.set_id IS NULL OR happened NOT IN ('cancelled', 'expired', 'rejected') OR sb_is_set_full(NEW) THEN
            INSERT INTO notification_outbox (request_id, event, channel)
            SELECT NEW.id, happened, told.channel
            FROM jsonb_array_elements_text(NEW.notification_channels) AS told (channel)
            WHERE told.channel NOT IN ('email:requester', 'email:approvers')
            ON CONFLICT DO NOTHING;
        END IF;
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
`email:requester` gets all but the submission. No submission is announced if the request needs no votes or still lacks a value.
Of the members of a set, only a correction in a full set is announced here. If a set ends before it''s full, only its requester is told.';

CREATE OR REPLACE FUNCTION sb_take_turn() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path FROM CURRENT
    SET enable_seqscan TO 'off'
    AS $$ BEGIN
        SELECT requester_id, set_id INTO NEW.requester_id, NEW.set_id FROM access_requests WHERE id = NEW.request_id;
        SELECT greatest(now(), max(o.turn_at) + interval '10 seconds') INTO NEW.turn_at
        FROM notification_outbox o
        WHERE o.requester_id = NEW.requester_id AND o.channel = NEW.channel AND o.finished_at IS NULL;
        RETURN NEW;
    END $$;
