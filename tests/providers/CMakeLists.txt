# Logins with real identity providers, only with `scripts/test --all`: Glewlwyd from Debian's archive, and Keycloak from Maven Central.
if(SB_SANITIZE)
    return()
endif()
sb_add_python_test(test_glewlwyd IMPORTS tests/stores MAY_SKIP LABELS all-only TIMEOUT 1200 COST 60)
# Keycloak builds itself at its start. Beside other tests on two cores, that can take over ten minutes.
sb_add_python_test(test_keycloak IMPORTS tests/stores MAY_SKIP LABELS all-only serial TIMEOUT 1200 COST 60)
sb_apply_labels()
