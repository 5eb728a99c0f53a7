# Logins with real identity providers, only with `scripts/test --all`: Glewlwyd from Debian's archive, and Keycloak from Maven Central.
if(SB_SANITIZE)
    return()
endif()
foreach(test test_glewlwyd test_keycloak)
    add_test(NAME ${test} COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/${test}.py)
    set_tests_properties(${test} PROPERTIES TIMEOUT 1200 COST 60 LABELS all-only SKIP_RETURN_CODE 77
        ENVIRONMENT "SB_BUILD_DIR=${PROJECT_BINARY_DIR};PYTHONPATH=${PROJECT_SOURCE_DIR}/tests/stores;LC_ALL=C.UTF-8")
endforeach()
# Keycloak builds itself at its start. Beside other tests on two cores, that can take over ten minutes.
set_property(TEST test_keycloak APPEND PROPERTY LABELS serial)
sb_apply_labels()
