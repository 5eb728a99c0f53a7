# The server contains every file of sql/.
file(GLOB_RECURSE migrations CONFIGURE_DEPENDS RELATIVE ${PROJECT_SOURCE_DIR}/sql ${PROJECT_SOURCE_DIR}/sql/*.sql)
set(entries "")
foreach(file IN LISTS migrations)
    string(APPEND entries "<file alias=\"${file}\">${PROJECT_SOURCE_DIR}/sql/${file}</file>\n")
endforeach()
file(CONFIGURE OUTPUT migrations.qrc @ONLY
    CONTENT "<RCC><qresource prefix=\"/sql\">\n@entries@</qresource></RCC>\n")
qt_add_resources(SB_MIGRATIONS ${CMAKE_CURRENT_BINARY_DIR}/migrations.qrc)
sb_add_library(sb_storage
    SOURCES
        outbox.cpp
        access_repository.cpp
        access_request_repository.cpp
        advisory_lock.cpp
        agent_repository.cpp
        api_token_repository.cpp
        approval_repository.cpp
        archive_repository.cpp
        argocd_endpoint_repository.cpp
        audit_event_repository.cpp
        audit_stream_repository.cpp
        call_rate_repository.cpp
        change_channel.cpp
        comment_repository.cpp
        connection.cpp
        conninfo.cpp
        database.cpp
        embedded_migrations.cpp
        emergency_repository.cpp
        environment_repository.cpp
        failed_attempt_repository.cpp
        fingerprint_key_repository.cpp
        gitops_app_mapping_repository.cpp
        gitops_observation_repository.cpp
        group_role_repository.cpp
        housekeeping_repository.cpp
        idempotency_key_repository.cpp
        identity_repository.cpp
        json_text.cpp
        login_counter_repository.cpp
        metrics_repository.cpp
        migrator.cpp
        notification_outbox_repository.cpp
        object_rows.cpp
        open_ask_repository.cpp
        overdue_work_repository.cpp
        policy_rule_repository.cpp
        project_repository.cpp
        provider_login_repository.cpp
        provisioning.cpp
        quorum_column.cpp
        reach_gain.cpp
        refresh_token_repository.cpp
        reminder_repository.cpp
        request_event_repository.cpp
        request_search.cpp
        request_standing_repository.cpp
        role_repository.cpp
        row.cpp
        row_inserts.cpp
        scim_group_repository.cpp
        scim_token_repository.cpp
        scim_user_repository.cpp
        second_factor_repository.cpp
        security_key_repository.cpp
        secret_repository.cpp
        secret_wrap_repository.cpp
        session_repository.cpp
        signing_secret_repository.cpp
        storage_error.cpp
        stored_key_repository.cpp
        sync_job_repository.cpp
        transaction.cpp
        trial_mark.cpp
        user_identity_repository.cpp
        user_repository.cpp
        user_role_repository.cpp
        voter_repository.cpp
        workflow_repository.cpp
        ${SB_MIGRATIONS}
    PUBLIC sb_domain Qt6::Sql
    PRIVATE PkgConfig::libpq)
