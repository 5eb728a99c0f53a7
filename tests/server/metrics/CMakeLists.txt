foreach(test tst_monitoring_files tst_prometheus)
    sb_add_test(${test} LIBS sb_test_broker sb_agent)
endforeach()
sb_add_test(tst_process_figures LIBS sb_metrics)
