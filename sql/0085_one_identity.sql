ALTER TABLE access_requests ADD COLUMN secret_id uuid, ADD COLUMN is_default_mount boolean NOT NULL DEFAULT false;
ALTER TABLE sync_jobs ADD COLUMN secret_id uuid;
