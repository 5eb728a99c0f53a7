# The pages of resources/web in Chromium, with a real server and agent.
sb_add_test(tst_web_pages SOURCES played_store.cpp scenes.cpp secret_scenes.cpp value_scenes.cpp visitor.cpp web_fixture.cpp
    ../architecture/source_tree.cpp LIBS sb_test_broker LABELS long TIMEOUT 1200)
sb_add_test(tst_web_inbox SOURCES company.cpp played_store.cpp visitor.cpp web_fixture.cpp ../architecture/source_tree.cpp
    LIBS sb_test_broker OpenSSL::Crypto LABELS long)
sb_add_test(tst_web_approval SOURCES visitor.cpp web_fixture.cpp ../architecture/source_tree.cpp LIBS sb_test_broker LABELS long)
sb_add_test(tst_web_secrets SOURCES played_store.cpp visitor.cpp web_fixture.cpp ../architecture/source_tree.cpp
    LIBS sb_test_broker LABELS long)
sb_add_test(tst_web_sets SOURCES played_store.cpp set_fixture.cpp visitor.cpp web_fixture.cpp ../architecture/source_tree.cpp
    LIBS sb_test_broker LABELS long)
sb_add_test(tst_web_set_forms SOURCES played_store.cpp set_fixture.cpp visitor.cpp web_fixture.cpp ../architecture/source_tree.cpp
    LIBS sb_test_broker LABELS long)
sb_add_test(tst_web_forms SOURCES set_fixture.cpp visitor.cpp web_fixture.cpp ../architecture/source_tree.cpp
    LIBS sb_test_broker LABELS long)
sb_add_test(tst_web_newer_values SOURCES set_fixture.cpp visitor.cpp web_fixture.cpp ../architecture/source_tree.cpp
    LIBS sb_test_broker LABELS long)
sb_add_test(tst_web_plain_settings SOURCES played_store.cpp set_fixture.cpp visitor.cpp web_fixture.cpp
    ../architecture/source_tree.cpp LIBS sb_test_broker LABELS long)
sb_add_test(tst_web_checks SOURCES played_store.cpp visitor.cpp web_fixture.cpp ../architecture/source_tree.cpp
    LIBS sb_test_broker OpenSSL::Crypto LABELS long)
sb_add_test(tst_web_locked SOURCES visitor.cpp web_fixture.cpp ../architecture/source_tree.cpp LIBS sb_test_broker LABELS long)
sb_add_test(tst_web_updates SOURCES visitor.cpp web_fixture.cpp ../architecture/source_tree.cpp LIBS sb_test_broker LABELS long)
sb_add_test(tst_web_invitation SOURCES visitor.cpp LIBS sb_test_broker LABELS long)
sb_add_test(tst_web_visitor SOURCES visitor.cpp LIBS sb_test_broker LABELS long)
sb_add_test(tst_web_firefox SOURCES firefox.cpp web_fixture.cpp ../architecture/source_tree.cpp LIBS sb_test_broker LABELS all-only)
sb_tests_start(sb-agent)

# A build with sanitizers would test nothing more.
if(NOT SB_SANITIZE)
    add_test(NAME test_web_accessibility COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/with_axe.sh ${SB_TESTS_DIR}/tst_web_pages)
    add_test(NAME test_web_inbox_accessibility COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/with_axe.sh ${SB_TESTS_DIR}/tst_web_inbox)
    add_test(NAME test_web_approval_accessibility COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/with_axe.sh ${SB_TESTS_DIR}/tst_web_approval)
    add_test(NAME test_web_secrets_accessibility COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/with_axe.sh ${SB_TESTS_DIR}/tst_web_secrets)
    add_test(NAME test_web_invitation_accessibility COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/with_axe.sh ${SB_TESTS_DIR}/tst_web_invitation)
    add_test(NAME test_web_sets_accessibility COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/with_axe.sh ${SB_TESTS_DIR}/tst_web_sets)
    add_test(NAME test_web_set_forms_accessibility COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/with_axe.sh ${SB_TESTS_DIR}/tst_web_set_forms)
    add_test(NAME test_web_checks_accessibility COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/with_axe.sh ${SB_TESTS_DIR}/tst_web_checks)
    add_test(NAME test_web_forms_accessibility COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/with_axe.sh ${SB_TESTS_DIR}/tst_web_forms)
    add_test(NAME test_web_plain_settings_accessibility
        COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/with_axe.sh ${SB_TESTS_DIR}/tst_web_plain_settings)
    get_test_property(tst_web_pages ENVIRONMENT environment)
    set_tests_properties(test_web_accessibility test_web_inbox_accessibility test_web_secrets_accessibility
        test_web_approval_accessibility test_web_invitation_accessibility test_web_sets_accessibility test_web_checks_accessibility
        test_web_set_forms_accessibility test_web_forms_accessibility test_web_plain_settings_accessibility
        PROPERTIES LABELS all-only TIMEOUT 1800 SKIP_RETURN_CODE 77 ENVIRONMENT "${environment}")
endif()
