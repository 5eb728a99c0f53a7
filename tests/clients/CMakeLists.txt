# Generates API clients from the published description and calls a server with them.
# A build with sanitizers would test nothing more.
sb_add_python_test(test_generated_clients ARGS --verbose NO_SANITIZERS MAY_SKIP LABELS all-only TIMEOUT 3600)
sb_apply_labels()
