-- A claim asks for each change whether an older one of the same place pauses; while a store is away many wait.
CREATE INDEX sync_jobs_paused ON sync_jobs (location) WHERE status = 'queued' AND not_before IS NOT NULL;
