foreach(test tst_agent_api tst_api_error tst_backoff tst_base_url tst_browser_login tst_env_text tst_event_parser tst_event_stream tst_http_client tst_request_api tst_rule_api)
    sb_add_test(${test} LIBS sb_test_peers)
endforeach()
# Alone, because it checks the exit of its program.
sb_add_test(tst_openssl_at_exit ALONE LIBS sb_client OpenSSL::Crypto)
