foreach(test tst_configuration_docs tst_file_sizes tst_include_edges tst_migration_sums tst_outside_references tst_readme tst_security_docs tst_version)
    sb_add_test(${test} LIBS sb_core SOURCES source_tree.cpp)
endforeach()
sb_add_test(tst_error_codes LIBS sb_http SOURCES source_tree.cpp)
