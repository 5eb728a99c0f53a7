sb_add_library(sb_outbound
    SOURCES
        aws/credential_source.cpp
        aws/json_client.cpp
        aws/profiles.cpp
        aws/settings.cpp
        aws/signature.cpp
        curl_handle.cpp
        curl_pool.cpp
        host_lookup.cpp
        https_client.cpp
        network_rules.cpp
        oidc/provider.cpp
        plain_cause.cpp
        proxy.cpp
    PUBLIC sb_core sb_process Qt6::Network
    PRIVATE sb_codec sb_crypto CURL::libcurl OpenSSL::Crypto)
# The caller sends the Vault library's calls, so programs that only use that library don't need libcurl.
add_subdirectory(vault)
