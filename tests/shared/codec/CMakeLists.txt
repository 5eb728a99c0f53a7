foreach(test tst_file_text tst_json_reader tst_json_schema tst_json_writer tst_object_members)
    sb_add_test(${test} LIBS sb_codec)
endforeach()
sb_add_test(tst_yaml_reader LIBS sb_yaml)
