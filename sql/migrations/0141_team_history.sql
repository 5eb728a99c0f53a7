-- A secret's team sees its finished changes. Existing reasons were written for approvers only, so they stay private, and so do those
-- that the previous server stores.
ALTER TABLE access_requests ADD COLUMN shares_reason boolean NOT NULL DEFAULT false;
