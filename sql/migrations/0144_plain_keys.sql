-- The keys whose values are shown without an approval.

ALTER TABLE workflow_definitions ADD COLUMN plain_keys jsonb NOT NULL DEFAULT '[]';
