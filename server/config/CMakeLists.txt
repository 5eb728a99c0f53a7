sb_add_library(sb_config
    SOURCES
        environment_reader.cpp kms_reader.cpp
        provider_login_reader.cpp
        serve_refusals.cpp setting_slips.cpp
        tls_configuration.cpp
    PUBLIC sb_domain sb_outbound sb_process Qt6::Network
    PRIVATE sb_codec sb_crypto)
