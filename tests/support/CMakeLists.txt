# The rule for votes, with which tests compare the SQL.
sb_add_library(sb_test_published_rule TEST
    SOURCES published_rule.cpp
    PUBLIC sb_domain)

sb_add_library(sb_test_support TEST
    SOURCES fake_kms.cpp postgres_fixture.cpp request_bench.cpp job_bench.cpp
    PUBLIC sb_services sb_test_published_rule
    PRIVATE PkgConfig::libpq)

# A separate library, so that tests of cryptography do not link the database code.
sb_add_library(sb_test_crypto TEST
    SOURCES crypto_vectors.cpp
    PUBLIC sb_crypto)

# Fake key service.
sb_add_library(sb_test_vault TEST
    SOURCES fake_vault.cpp
    PUBLIC sb_test_peers)

sb_add_library(sb_test_aws_kms TEST
    SOURCES fake_aws_kms.cpp
    PUBLIC sb_test_vault)

# SoftHSM, and a PKCS#11 module that can simulate errors. The module is in the directory of the tests.
add_library(sb_test_moody_hsm MODULE moody_hsm.cpp)
target_link_libraries(sb_test_moody_hsm PRIVATE sb_options PkgConfig::p11kit ${CMAKE_DL_LIBS})
set_target_properties(sb_test_moody_hsm PROPERTIES LIBRARY_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
sb_add_library(sb_test_hsm TEST
    SOURCES soft_hsm.cpp
    PUBLIC sb_core Qt6::Core)
add_dependencies(sb_test_hsm sb_test_moody_hsm)

# Certificate authority.
sb_add_library(sb_test_authority TEST
    SOURCES test_authority.cpp
    PUBLIC Qt6::Network
    PRIVATE OpenSSL::Crypto)

# Servers for tests of clients. They use no code of the server.
sb_add_library(sb_test_peers TEST
    SOURCES event_thread.cpp scripted_http_server.cpp smtp_server.cpp tls_identity.cpp
    PUBLIC sb_client Qt6::Network)
sb_add_test(tst_event_thread LIBS sb_test_peers)

# Identity provider.
sb_add_library(sb_test_provider TEST
    SOURCES scripted_provider.cpp token_signer.cpp
    PUBLIC sb_test_peers
    PRIVATE OpenSSL::Crypto)

# sb-agent as a process, with a scripted server.
sb_add_library(sb_test_agent_bench TEST
    SOURCES agent_process.cpp scripted_control_plane.cpp
    PUBLIC sb_test_peers sb_crypto Qt6::Test)

# Fake Vault for the agent.
sb_add_library(sb_test_kv2 TEST
    SOURCES kv2_server.cpp
    PUBLIC sb_test_peers sb_codec)

# Fake AWS Secrets Manager for the agent.
sb_add_library(sb_test_aws_secrets TEST
    SOURCES aws_secrets_server.cpp
    PUBLIC sb_test_peers)

# Fake Kubernetes API server for the agent.
sb_add_library(sb_test_kubernetes TEST
    SOURCES kubernetes_server.cpp
    PUBLIC sb_test_peers)

# Client of the API, and real programs as processes.
sb_add_library(sb_test_programs TEST
    SOURCES cheap_password_hash.cpp http_browser.cpp http_caller.cpp notify_inbox.cpp people.cpp program_bench.cpp serve_process.cpp
    PUBLIC sb_client Qt6::Test
    PRIVATE PkgConfig::sodium)

# A complete server in the process of the test.
sb_add_library(sb_test_broker TEST
    SOURCES answer_check.cpp broker_bench.cpp event_reader.cpp seen_answers.cpp
    PUBLIC sb_app sb_openapi sb_test_support sb_test_programs)

# A server with an identity provider.
sb_add_library(sb_test_login TEST
    SOURCES provider_bench.cpp
    PUBLIC sb_test_broker sb_test_provider)

# Authenticator app and security key.
sb_add_library(sb_test_authenticator TEST
    SOURCES authenticator_app.cpp soft_security_key.cpp
    PUBLIC Qt6::Core
    PRIVATE OpenSSL::Crypto PkgConfig::oath)

# A real browser.
sb_add_library(sb_test_browser TEST
    SOURCES chromium.cpp
    PUBLIC sb_test_programs)

# Fake ArgoCD.
sb_add_library(sb_test_argocd TEST
    SOURCES argocd_server.cpp
    PUBLIC sb_test_peers)

# A server with GitOps and a fake ArgoCD.
sb_add_library(sb_test_gitops TEST
    SOURCES gitops_bench.cpp
    PUBLIC sb_test_broker sb_test_argocd)

# Workflows with notifications, and their receivers.
sb_add_library(sb_test_notified TEST
    SOURCES notified_workflows.cpp
    PUBLIC sb_test_broker sb_test_peers)

add_test(NAME test_unsteady COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test_unsteady.sh)
