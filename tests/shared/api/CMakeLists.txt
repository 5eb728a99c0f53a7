sb_add_test(tst_later_text LIBS sb_api)
sb_add_test(tst_object_json LIBS sb_api)
sb_add_test(tst_request_text LIBS sb_api)
sb_add_test(tst_store_rules LIBS sb_api)
