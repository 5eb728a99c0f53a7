-- Whether a vote counted when its request was decided. While the request waits that is asked anew each time (sb_may_vote), for people
-- lose roles and are disabled; later it is history.
ALTER TABLE approvals ADD COLUMN counted boolean NOT NULL DEFAULT true;

-- Requests stop waiting in several places (votes, withdrawals, sweepers); a trigger is in each of their transactions.
CREATE FUNCTION sb_keep_which_votes_counted() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
        UPDATE approvals a SET counted = false
        WHERE a.request_id = NEW.id AND NOT sb_may_vote(NEW, a.approver_id);
        RETURN NULL;
    END $$;
CREATE TRIGGER access_requests_which_votes_counted AFTER UPDATE OF status ON access_requests
    FOR EACH ROW WHEN (OLD.status = 'pending' AND NEW.status <> 'pending')
    EXECUTE FUNCTION sb_keep_which_votes_counted();

-- What else happens to the secret of a request: who decides one is told of newer changes and of others that wait.
CREATE INDEX access_requests_changes ON access_requests (effective_ref, created_at) WHERE type = 'patch' AND status = 'executed';
CREATE INDEX access_requests_open ON access_requests (effective_ref) WHERE type = 'patch' AND status IN ('pending', 'approved');
