sb_add_library(sb_checks
    SOURCES pem_blocks.cpp pem_contents.cpp plain_settings.cpp reason_check.cpp value_checks.cpp value_findings.cpp
    PUBLIC sb_api sb_core
    PRIVATE sb_codec OpenSSL::Crypto)
