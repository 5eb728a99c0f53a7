-- A request keeps the rule for tickets, like the other rules of its workflow.
ALTER TABLE access_requests
    ADD COLUMN justification_pattern text NOT NULL DEFAULT '',
    ADD COLUMN justification_hint text NOT NULL DEFAULT '';

-- The access report has the last vote of each user.
CREATE INDEX approvals_by_approver ON approvals (approver_id, created_at);
