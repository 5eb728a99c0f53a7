# Tests with packages from PyPI and conda-forge, only with `scripts/test --all`: a real OpenBao server,
# a real Kubernetes API server, AWS as moto imitates it, and the schemas of Kubernetes.
if(SB_SANITIZE)
    return()
endif()
find_package(Python3 3.9 REQUIRED COMPONENTS Interpreter)
foreach(test test_aws test_cloud_sdks test_kubernetes test_locked_life test_manifests test_openbao)
    add_test(NAME ${test} COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/${test}.py)
    set_tests_properties(${test} PROPERTIES TIMEOUT 1200 COST 60 LABELS all-only SKIP_RETURN_CODE 77
        ENVIRONMENT "SB_BUILD_DIR=${PROJECT_BINARY_DIR};SB_SOURCE_DIR=${PROJECT_SOURCE_DIR};LC_ALL=C.UTF-8")
endforeach()
add_test(NAME test_restored_openbao
    COMMAND ${PROJECT_SOURCE_DIR}/tests/support/with_postgres ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_restored_openbao.py)
set_tests_properties(test_restored_openbao PROPERTIES TIMEOUT 1200 LABELS all-only SKIP_RETURN_CODE 77
    ENVIRONMENT "SB_BUILD_DIR=${PROJECT_BINARY_DIR};LC_ALL=C.UTF-8")
add_test(NAME test_first_hour COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_first_hour.py)
set_tests_properties(test_first_hour PROPERTIES TIMEOUT 1200 LABELS all-only SKIP_RETURN_CODE 77
    ENVIRONMENT "SB_BUILD_DIR=${PROJECT_BINARY_DIR};SB_BINARY_DIR=${CMAKE_RUNTIME_OUTPUT_DIRECTORY};SB_SOURCE_DIR=${PROJECT_SOURCE_DIR};LC_ALL=C.UTF-8")
# The same tests for each kind of store. Files and our fakes need no package.
foreach(store Files BusyFiles OpenBao Aws Azure Google Kubernetes)
    string(TOLOWER test_life_in_${store} test)
    add_test(NAME ${test} COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_life.py In${store})
    set_tests_properties(${test} PROPERTIES TIMEOUT 1200 COST 60 SKIP_RETURN_CODE 77 ENVIRONMENT "SB_BUILD_DIR=${PROJECT_BINARY_DIR};LC_ALL=C.UTF-8")
endforeach()
set_tests_properties(test_life_in_busyfiles test_life_in_azure test_life_in_google PROPERTIES LABELS long)
set_tests_properties(test_life_in_openbao test_life_in_aws test_life_in_kubernetes PROPERTIES LABELS all-only)
foreach(store Files OpenBao Aws)
    string(TOLOWER test_delete_in_${store} test)
    add_test(NAME ${test} COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_delete.py In${store})
    set_tests_properties(${test} PROPERTIES TIMEOUT 600 SKIP_RETURN_CODE 77 ENVIRONMENT "SB_BUILD_DIR=${PROJECT_BINARY_DIR};LC_ALL=C.UTF-8")
endforeach()
set_tests_properties(test_delete_in_openbao test_delete_in_aws PROPERTIES LABELS all-only)
# Our fakes of Google and Azure as a process: for the real server and agent, and for the official SDKs.
sb_add_program(sb_fake_clouds TEST SOURCES fake_clouds.cpp LIBS sb_test_peers)
set_target_properties(sb_fake_clouds PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
foreach(store Fake Drongo)
    string(TOLOWER test_google_beside_${store} test)
    add_test(NAME ${test} COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_google.py Beside${store})
    set_tests_properties(${test} PROPERTIES TIMEOUT 600 SKIP_RETURN_CODE 77 ENVIRONMENT "SB_BUILD_DIR=${PROJECT_BINARY_DIR};LC_ALL=C.UTF-8")
endforeach()
set_tests_properties(test_google_beside_fake PROPERTIES LABELS long)
set_tests_properties(test_google_beside_drongo PROPERTIES LABELS all-only)
set(SB_SCRIPTS_NEED sb-server sb-agent sbctl sb_fake_clouds)
sb_apply_labels()
