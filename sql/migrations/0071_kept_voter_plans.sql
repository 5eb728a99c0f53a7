-- The search for an inbox is planned anew for its values, and calls these functions for each pending request. Without a setting of their
-- own, their statements were planned anew for each request, too. That took ten times as long as running them.
-- CREATE OR REPLACE drops the setting, so a later version of these functions must repeat it.
ALTER FUNCTION sb_groups_by_grants(access_requests, uuid) SET plan_cache_mode = force_generic_plan;
ALTER FUNCTION sb_may_review(access_requests, uuid) SET plan_cache_mode = force_generic_plan;
