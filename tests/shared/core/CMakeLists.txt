foreach(test tst_base64_text tst_duration_text tst_http_date tst_person_text tst_private_file tst_secret_bytes tst_timestamp_text
        tst_uuid_text tst_wording)
    sb_add_test(${test} LIBS sb_core)
endforeach()
