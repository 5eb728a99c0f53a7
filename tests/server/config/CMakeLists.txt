foreach(test tst_environment_reader tst_serve_refusals)
    sb_add_test(${test} LIBS sb_config)
endforeach()
sb_add_test(tst_tls_configuration LIBS sb_config sb_test_peers)
