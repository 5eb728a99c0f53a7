# The simulated company: random steps with a real server and real agents. README.md explains it.
if(SB_SANITIZE)
    return()
endif()
sb_add_program(sb_fake_vault TEST SOURCES fake_vault.cpp LIBS sb_test_peers)
set_target_properties(sb_fake_vault PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${SB_TESTS_DIR})
set(SB_SCRIPTS_NEED sb-server sb-agent sbctl sb_fake_vault)

set(company ${PROJECT_SOURCE_DIR}/tests/support/with_postgres ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_company.py)
add_test(NAME test_company COMMAND ${company})
set_tests_properties(test_company PROPERTIES LABELS long TIMEOUT 1800)
# The long form for `scripts/test --all`. The rest of its time is for shrinking a failure.
add_test(NAME test_company_1200 COMMAND ${company} --seconds 1200)
set_tests_properties(test_company_1200 PROPERTIES LABELS all-only TIMEOUT 3600)
set_tests_properties(test_company test_company_1200 PROPERTIES ENVIRONMENT "SB_BINARY_DIR=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")

# The scene for access, which access/README.md explains. Debian's Python has the package cryptography.
set(access ${PROJECT_SOURCE_DIR}/tests/support/with_postgres /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/test_access.py)
add_test(NAME test_access COMMAND ${access})
set_tests_properties(test_access PROPERTIES LABELS long TIMEOUT 1800)
add_test(NAME test_access_1200 COMMAND ${access} --seconds 1200)
set_tests_properties(test_access_1200 PROPERTIES LABELS all-only TIMEOUT 3600)
set_tests_properties(test_access test_access_1200 PROPERTIES ENVIRONMENT "SB_BINARY_DIR=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
sb_apply_labels()
