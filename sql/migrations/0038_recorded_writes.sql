-- A patch takes effect once. Before an agent writes, it records the version that it has read, so that a later claim can tell whether the
-- write took effect.
ALTER TABLE sync_jobs
    -- Set while it is not known whether a write took effect. Empty: the secret did not exist.
    ADD COLUMN write_version text,
    -- The agent's own mark for that write.
    ADD COLUMN write_mark text,
    -- Values of a patch were handed out, and no agent has reported since that it wrote nothing.
    ADD COLUMN handed_out boolean NOT NULL DEFAULT false,
    -- To an agent that does not record its writes. The report of another agent does not settle that.
    ADD COLUMN unrecorded boolean NOT NULL DEFAULT false,
    -- An agent has to make some of the values.
    ADD COLUMN generates boolean NOT NULL DEFAULT false;

UPDATE sync_jobs j SET handed_out = true, unrecorded = true
WHERE j.job_type = 'patch' AND j.status IN ('queued', 'claimed')
  AND EXISTS (SELECT FROM secret_wraps w WHERE w.request_id = j.request_id AND w.consumed_by_agent IS NOT NULL);

ALTER TABLE access_requests
    -- Keys whose values an agent makes, each with a length and an alphabet.
    ADD COLUMN generated_values jsonb NOT NULL DEFAULT '{}' CHECK (jsonb_typeof(generated_values) = 'object'),
    -- `unknown`: the request has ended, and an agent may have written its values.
    ADD COLUMN outcome text,
    -- As the store names them. Never a digest of a value.
    ADD COLUMN version_before text,
    ADD COLUMN version_after text;

ALTER TABLE agents
    -- What the last heartbeat told. NULL for agents that tell nothing.
    ADD COLUMN stores jsonb CHECK (jsonb_typeof(stores) = 'array'),
    ADD COLUMN abilities jsonb NOT NULL DEFAULT '[]' CHECK (jsonb_typeof(abilities) = 'array');
