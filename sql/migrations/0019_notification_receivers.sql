-- Whose slowness a message shares: the host of its URL, or the one mail server. Only so many are delivered to each at a time, so
-- that one who does not answer holds up no other.
ALTER TABLE notification_outbox ADD COLUMN receiver text NOT NULL
    GENERATED ALWAYS AS (CASE WHEN starts_with(channel, 'email:') THEN 'email' ELSE lower(split_part(channel, '/', 3)) END) STORED;
CREATE INDEX notification_outbox_by_receiver ON notification_outbox (receiver, attempts, next_attempt_at) WHERE finished_at IS NULL;
