foreach(test tst_configuration_docs tst_file_sizes tst_include_edges tst_migration_sums tst_outside_references tst_readme tst_security_docs tst_version)
    sb_add_test(${test} LIBS sb_core SOURCES source_tree.cpp)
endforeach()
sb_add_test(tst_error_codes LIBS sb_server_platform SOURCES source_tree.cpp)

add_test(NAME test_untested_qt COMMAND ${CMAKE_COMMAND} -DQt6_VERSION=6.12.0 -P ${PROJECT_SOURCE_DIR}/cmake/tested_qt.cmake)
set_tests_properties(test_untested_qt PROPERTIES PASS_REGULAR_EXPRESSION "CMake Warning.*is tested with Qt" FAIL_REGULAR_EXPRESSION "CMake Error")
