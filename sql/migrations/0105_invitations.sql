-- The newest invitation of each person.
CREATE TABLE invitations (
    id uuid PRIMARY KEY,
    email text NOT NULL,
    -- The account that the first invitation has created. NULL with an identity provider: there is no link then.
    user_id uuid UNIQUE REFERENCES users (id) ON DELETE CASCADE,
    inviter_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,
    -- SHA-256 of the link's secret. NULL once the link is used or ended.
    link_hash bytea UNIQUE,
    -- The encrypted link, while its mail waits.
    sealed_link bytea,
    -- The row of notification_outbox, which is deleted a month after its delivery. NULL without a mail server.
    mail_id uuid UNIQUE,
    created_at timestamptz NOT NULL DEFAULT now(),
    expires_at timestamptz,
    accepted_at timestamptz,
    CONSTRAINT invitations_link_has_account CHECK (link_hash IS NULL OR (user_id IS NOT NULL AND expires_at IS NOT NULL))
);

CREATE UNIQUE INDEX invitations_without_account ON invitations (email) WHERE user_id IS NULL;
CREATE INDEX invitations_open ON invitations (inviter_id) WHERE link_hash IS NOT NULL;
CREATE INDEX invitations_oldest ON invitations (created_at, id);
