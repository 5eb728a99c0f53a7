sb_add_test(tst_plain_checks LIBS sb_checks)
sb_add_test(tst_value_checks LIBS sb_checks OpenSSL::Crypto)
