foreach(test
        tst_agent_targeting
        tst_argocd_endpoint_rules
        tst_calendar_days
        tst_client_program
        tst_cluster_fill
        tst_discovered_secret
        tst_discovery
        tst_email_rules
        tst_environment_match
        tst_expiry
        tst_failure_reason
        tst_fresh_login_rules
        tst_gitops_app_mapping
        tst_group_rules
        tst_id_token_rules
        tst_identity
        tst_job_state
        tst_key_page
        tst_key_rules
        tst_location
        tst_name_rules
        tst_notification tst_notification_channel
        tst_page
        tst_password_rules
        tst_permission_rules
        tst_policy_lint
        tst_policy_resolution
        tst_policy_voters
        tst_prefix_lint
        tst_request_state
        tst_rollout_verdict
        tst_scim_rules
        tst_scope_match
        tst_second_factor_rules
        tst_selector_reach
        tst_tenancy_rules
        tst_visible_text
        tst_words
        tst_workflow_rules
        tst_wrap_state)
    sb_add_test(${test} LIBS sb_domain)
endforeach()
sb_add_test(tst_approval_rules LIBS sb_test_published_rule)
sb_add_test(tst_approval_schedules LIBS sb_test_published_rule)
