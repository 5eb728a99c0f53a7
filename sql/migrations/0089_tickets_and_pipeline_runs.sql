-- A workflow can ask for a ticket number in each justification. The request keeps the match.
ALTER TABLE workflow_definitions
    ADD COLUMN justification_pattern text NOT NULL DEFAULT '',
    ADD COLUMN justification_hint text NOT NULL DEFAULT '';

ALTER TABLE access_requests
    ADD COLUMN ticket text NOT NULL DEFAULT '',
    -- What the token of a pipeline says about its run. Empty for all other requesters.
    ADD COLUMN pipeline_run jsonb NOT NULL DEFAULT '{}';
