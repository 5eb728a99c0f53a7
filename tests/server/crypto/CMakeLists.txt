set(tests
    tst_agent_secret
    tst_ca_certificates
    tst_fingerprint
    tst_jwt
    tst_local_kms
    tst_storage_envelope
    tst_totp
)
foreach(test IN LISTS tests)
    sb_add_test(${test} LIBS sb_server_crypto sb_test_peers)
endforeach()
sb_add_test(tst_password_hash LIBS sb_server_crypto sb_test_peers PkgConfig::sodium)
sb_add_test(tst_signed_text LIBS sb_server_crypto sb_test_peers)
