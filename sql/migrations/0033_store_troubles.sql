-- A store that is sealed or away is its agent's matter: a job that is given back for it waits, and nothing counts against it.
ALTER TABLE sync_jobs
    -- How often that happened: each time the job waits longer.
    ADD COLUMN store_troubles integer NOT NULL DEFAULT 0,
    -- No agent gets it sooner.
    ADD COLUMN not_before timestamptz,
    -- What an agent says of a job that has not failed: why it waits for its store, or what was left out.
    ADD COLUMN note text;
