sb_add_library(sb_test_server TEST FOLDERS . SOURCES ../architecture/source_tree.cpp PUBLIC sb_test_broker sb_agent OpenSSL::Crypto PkgConfig::libpq PkgConfig::sodium)
set(server LIBS sb_test_server)

foreach(test commands/tst_restore gitops/tst_gitops_rollout identity/login/tst_auth_routes notifications/tst_notifications)
    sb_add_test(${test} ${server} LABELS long)
endforeach()
foreach(test execution/tst_fetch_races requests/tst_request_races requests/tst_stop_races)
    sb_add_test(${test} ${server} TIMEOUT 900)
endforeach()
foreach(test execution/tst_job_claim kms/tst_pkcs11_kms maintenance/tst_sweepers platform/http/tst_http_load platform/http/tst_http_server
        platform/http/tst_http_stream platform/http/tst_dispatcher platform/http/tst_epoll_loop execution/tst_waiting_claims
        identity/oidc/tst_simultaneous_logins platform/http/tst_slow_clients platform/memory/tst_memory_budget)
    sb_add_test(${test} ${server} LABELS threads)
endforeach()
sb_add_test(platform/http/tst_http_abuse ${server} LABELS long threads)
sb_add_test(identity/login/tst_login_timing ${server} LABELS serial)
sb_add_test(app/tst_time_limits ${server} LABELS serial)
sb_add_test(requests/plain/tst_plain_messages ${server} sb_test_e2e)
sb_add_other_tests(${server})
foreach(test tst_agent_certificates tst_archive tst_dependency_checks tst_documented_responses tst_init tst_kms_routes tst_openapi
        tst_provider_commands tst_reach_gains tst_refused_settings tst_restore tst_server_commands tst_stock_postgres tst_trial tst_upgrade)
    add_dependencies(${test} sb-server sb-agent sbctl)
endforeach()

# tst_documented_responses checks that the other tests receive every documented response. Long tests do not count, because
# this check also runs without them.
get_property(paths DIRECTORY PROPERTY SB_TEST_PATHS)
list(REMOVE_ITEM paths openapi/tst_documented_responses)
set(seen ${PROJECT_BINARY_DIR}/seen_responses)
file(MAKE_DIRECTORY ${seen})
foreach(path IN LISTS paths)
    cmake_path(GET path FILENAME test)
    file(STRINGS ${path}.cpp uses_broker REGEX "tests/support/broker/|protected_shop.h|set_broker.h")
    get_test_property(${test} LABELS labels)
    if(uses_broker AND NOT labels MATCHES "long")
        list(APPEND recording ${test})
        set_property(TEST ${test} APPEND PROPERTY ENVIRONMENT SB_SEEN_RESPONSES=${seen}/${test})
    endif()
endforeach()
# It loses the label of its own folder, whose tests are too few for it.
set_tests_properties(tst_documented_responses PROPERTIES DEPENDS "${recording}" LABELS server)
list(JOIN recording "," recording)
set_property(TEST tst_documented_responses APPEND PROPERTY ENVIRONMENT SB_SEEN_RESPONSES_OF_ALL=${seen} SB_RECORDING_TESTS=${recording})

# The long forms for `scripts/test --all`.
add_test(NAME tst_audit_export_million COMMAND ${SB_TESTS_DIR}/tst_audit_export_size)
get_test_property(tst_audit_export_size ENVIRONMENT environment)
set_tests_properties(tst_audit_export_million PROPERTIES LABELS all-only TIMEOUT 3600
    ENVIRONMENT "${environment};QTEST_FUNCTION_TIMEOUT=3600000;SB_TEST_EXPORT_ROWS=1000000")
# 64 threads, 1,000 rounds.
foreach(test tst_request_races tst_fetch_races)
    add_test(NAME ${test}_1000 COMMAND ${SB_TESTS_DIR}/${test})
    get_test_property(${test} ENVIRONMENT environment)
    set_tests_properties(${test}_1000 PROPERTIES LABELS all-only TIMEOUT 1800
        ENVIRONMENT "${environment};QTEST_FUNCTION_TIMEOUT=1800000;SB_RACER_ROUNDS=1000")
endforeach()
