-- Whether an agent has found the secret of a patch, and wanted to change it. Later claims of the job must not create it.
ALTER TABLE sync_jobs ADD COLUMN found_secret boolean NOT NULL DEFAULT false;
