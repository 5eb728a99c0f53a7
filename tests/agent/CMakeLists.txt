foreach(test tst_agent_config tst_bundle tst_file_provider tst_file_rights tst_journal_rules tst_own_identity
        tst_store_choice tst_store_watch tst_token_command tst_vault_database_error)
    sb_add_test(${test} LIBS sb_agent)
endforeach()
foreach(test tst_agent_confinement tst_vault_listing tst_vault_provider tst_vault_token tst_vault_writing)
    sb_add_test(${test} LIBS sb_agent sb_test_peers SOURCES vault_fixture.h)
endforeach()
foreach(test tst_aws_provider tst_aws_refusals)
    sb_add_test(${test} LIBS sb_agent sb_test_peers SOURCES aws_fixture.h)
endforeach()
foreach(test tst_azure_provider tst_google_login tst_kubernetes_access tst_kubernetes_provider)
    sb_add_test(${test} LIBS sb_agent sb_test_peers)
endforeach()
sb_add_test(tst_patch_job LIBS sb_agent sb_test_peers SOURCES vault_fixture.h)
sb_add_test(tst_long_store_outages LIBS sb_agent sb_test_peers SOURCES aws_fixture.h vault_fixture.h LABELS long)

# sb-agent as a process, with a scripted server.
foreach(test tst_agent_aws tst_agent_azure tst_agent_delete tst_agent_discovery tst_agent_jobs tst_agent_kubernetes tst_agent_life tst_agent_program
        tst_agent_google tst_agent_newer_values tst_agent_parameters tst_agent_reports tst_agent_slots tst_agent_stores tst_agent_undo tst_agent_vault)
    sb_add_test(${test} LIBS sb_test_peers SOURCES agent_fixture.h)
    add_dependencies(${test} sb-agent)
endforeach()
# Its long form has 420 rows, each of which waits for some seconds. So it starts first.
sb_add_test(tst_agent_exactly_once LIBS sb_test_peers SOURCES agent_fixture.h faulty_stores.cpp TIMEOUT 2400)
add_dependencies(tst_agent_exactly_once sb-agent)
set_tests_properties(tst_agent_exactly_once PROPERTIES COST 600)

# sb-agent with a real server.
set(SB_SCRIPTS_NEED sb-server sb-agent sb_fake_vault)
sb_add_python_test(test_agent_threads POSTGRES IMPORTS tests/e2e tests/company LABELS long threads TIMEOUT 1200)
add_dependencies(sb_thread_tests ${SB_SCRIPTS_NEED})
