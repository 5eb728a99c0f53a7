sb_add_library(sb_crypto
    SOURCES
        aes_gcm.cpp
        constant_time.cpp
        dek_envelope.cpp
        hkdf.cpp
        key_match.cpp
        random_source.cpp
        rsa_signature.cpp
        sealed_envelope.cpp
        sha256.cpp
        x25519.cpp
    PUBLIC sb_core
    PRIVATE OpenSSL::Crypto PkgConfig::sodium)
