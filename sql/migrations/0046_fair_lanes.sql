-- A change waits for older ones of the same place that pause, or that only some agents can make.
DROP INDEX sync_jobs_paused;
CREATE INDEX sync_jobs_held_back ON sync_jobs (location)
    WHERE status = 'queued' AND (not_before IS NOT NULL OR write_version IS NOT NULL OR generates);
