-- The lock file that an agent has reported. The server uses it only to refuse early.
CREATE TABLE agent_locks (
    agent_id uuid PRIMARY KEY REFERENCES agents (id) ON DELETE CASCADE,
    content jsonb NOT NULL
);

-- An agent that runs without its lock file again no longer names the ability.
CREATE VIEW current_locks AS
    SELECT l.agent_id, l.content, a.status = 'active' AS is_online, a.created_at
    FROM agent_locks l JOIN agents a ON a.id = l.agent_id
    WHERE a.status <> 'revoked' AND jsonb_exists(a.abilities, 'orders');

-- order_text is empty for a request that is not signed.
ALTER TABLE access_requests
    ADD COLUMN order_text text NOT NULL DEFAULT '',
    ADD COLUMN order_agent_id uuid,
    ADD COLUMN signatures jsonb NOT NULL DEFAULT '[]',
    ADD COLUMN receipt text NOT NULL DEFAULT '';
