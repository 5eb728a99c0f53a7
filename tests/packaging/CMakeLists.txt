# Tests of this build's packages. Those that need root or build everything again run only with `scripts/test --all`.
# A build with sanitizers has no packages.
if(SB_SANITIZE)
    return()
endif()
find_package(Python3 3.9 REQUIRED COMPONENTS Interpreter)

# A future version of the server: the same with one more migration. The tests upgrade packages to it.
file(GLOB migrations CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/sql/migrations/[0-9]*.sql)
list(LENGTH migrations known)
math(EXPR number "10001 + ${known}")
string(SUBSTRING ${number} 1 4 number)
configure_file(next_version.qrc.in next_version.qrc @ONLY)
qt_add_resources(next_version ${CMAKE_CURRENT_BINARY_DIR}/next_version.qrc)
sb_add_program(sb-server-next SOURCES ${PROJECT_SOURCE_DIR}/server/commands/main.cpp ${next_version} LIBS sb_server_commands)
set_target_properties(sb-server-next PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)

foreach(test test_packages test_apt_repository test_package_life test_bundle test_equal_bytes test_chart test_compose test_image
        test_demo_container test_debian13 test_debian_testing test_trial test_tutorial test_released_packages test_windows)
    add_test(NAME ${test} COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/${test}.py)
    set_tests_properties(${test} PROPERTIES TIMEOUT 600 LABELS long SKIP_RETURN_CODE 77
        ENVIRONMENT "SB_BUILD_DIR=${PROJECT_BINARY_DIR};SB_SOURCE_DIR=${PROJECT_SOURCE_DIR};SB_BUILD_TYPE=${CMAKE_BUILD_TYPE};LC_ALL=C.UTF-8")
endforeach()
set_tests_properties(test_package_life test_chart test_compose test_image test_trial test_tutorial PROPERTIES TIMEOUT 1800 LABELS all-only)
set_tests_properties(test_bundle test_equal_bytes test_debian13 test_debian_testing test_released_packages test_windows test_demo_container
    PROPERTIES TIMEOUT 14400 LABELS all-only)
set_property(TEST test_tutorial APPEND PROPERTY ENVIRONMENT
    "PYTHONPATH=${PROJECT_SOURCE_DIR}/tests/stores:${PROJECT_SOURCE_DIR}/tests/providers")
foreach(test test_commit test_recipes)
    add_test(NAME ${test} COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/${test}.py)
    set_tests_properties(${test} PROPERTIES ENVIRONMENT "SB_BUILD_DIR=${PROJECT_BINARY_DIR};SB_SOURCE_DIR=${PROJECT_SOURCE_DIR}")
endforeach()
# Their machines share apt's cache, which only one apt can use at a time.
set_tests_properties(test_package_life test_trial test_tutorial test_released_packages test_bundle test_debian13 test_debian_testing
    test_demo_container PROPERTIES RESOURCE_LOCK clean_machines)
set(SB_SCRIPTS_NEED package_files sb-server-next)
sb_apply_labels()
