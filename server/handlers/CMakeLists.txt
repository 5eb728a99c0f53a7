# The server contains the pages of resources/web. As a library of their own, a change of them compiles nothing else.
file(GLOB pages CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/resources/web/*)
set(entries "")
foreach(file IN LISTS pages)
    cmake_path(GET file FILENAME name)
    if(name MATCHES "\\.(html|js|css|svg)$")
        string(APPEND entries "<file alias=\"${name}\">${file}</file>\n")
    endif()
endforeach()
file(CONFIGURE OUTPUT web.qrc @ONLY CONTENT "<RCC><qresource prefix=\"/web\">\n@entries@</qresource></RCC>\n")
qt_add_resources(SB_WEB_FILES ${CMAKE_CURRENT_BINARY_DIR}/web.qrc)
sb_add_library(sb_web_files SOURCES ${SB_WEB_FILES} PUBLIC Qt6::Core)

sb_add_library(sb_handlers
    SOURCES
        simulation_handler.cpp
        agent_handler.cpp
        agent_job_handler.cpp
        agent_report.cpp
        agent_secret_handler.cpp
        agent_wrap_handler.cpp
        argocd_endpoint_handler.cpp
        audit_event_handler.cpp
        auth_handler.cpp
        body_schema.cpp
        claim_header.cpp
        claimed_identity.cpp
        dry_run_handler.cpp
        emergency_handler.cpp
        entity_tag.cpp
        event_handler.cpp
        gitops_app_mapping_handler.cpp
        group_role_handler.cpp
        environment_handler.cpp
        health_handler.cpp
        job_handler.cpp
        kms_handler.cpp
        login_answer.cpp
        login_page.cpp
        openapi_handler.cpp
        overview_handler.cpp
        page_handler.cpp
        paging.cpp
        password_proof.cpp
        permission_handler.cpp
        policy_handler.cpp
        prefer_header.cpp
        project_handler.cpp
        provider_login_handler.cpp
        query_values.cpp
        replacement_body.cpp
        request_access_handler.cpp
        request_body.cpp
        request_comment_handler.cpp
        request_gitops_handler.cpp
        request_handler.cpp
        request_undo_handler.cpp
        request_wrap_handler.cpp
        role_handler.cpp
        scim_answer.cpp
        scim_description.cpp
        scim_handler.cpp
        scim_token_handler.cpp
        second_factor_handler.cpp
        secret_handler.cpp
        security_key_handler.cpp
        security_key_page.cpp
        user_handler.cpp
        user_identity_handler.cpp
        user_role_handler.cpp
        user_session_handler.cpp
        user_token_handler.cpp
        value_supply_handler.cpp
        workflow_handler.cpp
    PUBLIC sb_services sb_http sb_codec sb_contract
    PRIVATE sb_qr sb_web_files)
