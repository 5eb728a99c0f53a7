-- How long the requester can reveal the values of a read. NULL: nobody has set it, and shared/api/workflow.h has the default.
ALTER TABLE workflow_definitions ADD COLUMN reveal_ttl_seconds bigint CHECK (reveal_ttl_seconds > 0);
-- NULL: a server of an older version has stored the request. Its values are kept for wrap_ttl_approved_seconds.
ALTER TABLE access_requests ADD COLUMN reveal_ttl_seconds bigint;
-- When the requester was told that the value is about to be deleted.
ALTER TABLE secret_wraps ADD COLUMN reminded_at timestamptz;
-- What the message tells instead of `event`. Servers of older versions tell the event, because they would fail at an unknown one.
ALTER TABLE notification_outbox ADD COLUMN topic text;
