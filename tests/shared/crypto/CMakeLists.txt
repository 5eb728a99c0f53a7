set(tests
    tst_aes_gcm
    tst_dek_envelope
    tst_hkdf
    tst_random_source
    tst_sealed_envelope
    tst_sha256
    tst_x25519
)
foreach(test IN LISTS tests)
    sb_add_test(${test} LIBS sb_crypto sb_test_peers OpenSSL::Crypto)
endforeach()
