# Few libraries, because the presets quick and release parse the headers once for each.

# The rule for votes, with which tests compare the SQL.
sb_add_library(sb_test_published_rule TEST
    SOURCES published_rule.cpp
    PUBLIC sb_domain)

# Services with their database.
sb_add_library(sb_test_support TEST
    SOURCES fake_kms.cpp postgres_fixture.cpp request_bench.cpp job_bench.cpp
    PUBLIC sb_services sb_test_published_rule
    PRIVATE PkgConfig::libpq)

# A PKCS#11 module that can simulate errors. It is in the directory of the tests.
add_library(sb_test_moody_hsm MODULE moody_hsm.cpp)
target_link_libraries(sb_test_moody_hsm PRIVATE sb_options PkgConfig::p11kit ${CMAKE_DL_LIBS})
set_target_properties(sb_test_moody_hsm PROPERTIES LIBRARY_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)

# Everything that the code under test talks to: fake stores and services, clients, and real programs as processes. It uses no code of
# the server.
sb_add_library(sb_test_peers TEST
    SOURCES
        agent_process.cpp
        argocd_server.cpp
        authenticator_app.cpp
        aws_secrets_server.cpp
        cheap_password_hash.cpp
        chromium.cpp
        crypto_vectors.cpp
        event_thread.cpp
        fake_aws_kms.cpp
        fake_vault.cpp
        http_browser.cpp
        http_caller.cpp
        kubernetes_server.cpp
        kv2_server.cpp
        notify_inbox.cpp
        people.cpp
        program_bench.cpp
        scripted_control_plane.cpp
        scripted_http_server.cpp
        scripted_provider.cpp
        serve_process.cpp
        smtp_server.cpp
        soft_hsm.cpp
        soft_security_key.cpp
        test_authority.cpp
        tls_identity.cpp
        token_signer.cpp
    PUBLIC sb_client sb_codec sb_crypto Qt6::Network Qt6::Test
    PRIVATE OpenSSL::Crypto PkgConfig::oath PkgConfig::sodium)
add_dependencies(sb_test_peers sb_test_moody_hsm)
sb_add_test(tst_event_thread LIBS sb_test_peers)

# A complete server in the process of the test, also with an identity provider, GitOps or notifications.
sb_add_library(sb_test_broker TEST
    SOURCES answer_check.cpp broker_bench.cpp event_reader.cpp gitops_bench.cpp notified_workflows.cpp provider_bench.cpp seen_answers.cpp
    PUBLIC sb_app sb_openapi sb_test_peers sb_test_support)

add_test(NAME test_unsteady COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test_unsteady.sh)
add_test(NAME test_lint COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_lint.py)
