foreach(test tst_json_log tst_listen_address tst_log_stream)
    sb_add_test(${test} LIBS sb_process)
endforeach()
sb_add_test(tst_service_notifier LIBS sb_process sb_test_peers)
