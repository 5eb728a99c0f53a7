# Tests with packages from PyPI and conda-forge, only with `scripts/test --all`: a real OpenBao server,
# a real Kubernetes API server, AWS as moto imitates it, and the schemas of Kubernetes.
if(SB_SANITIZE)
    return()
endif()
find_package(Python3 3.9 REQUIRED COMPONENTS Interpreter)
foreach(test test_aws test_kubernetes test_manifests test_openbao)
    add_test(NAME ${test} COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/${test}.py)
    set_tests_properties(${test} PROPERTIES TIMEOUT 1200 COST 60 LABELS all-only SKIP_RETURN_CODE 77
        ENVIRONMENT "SB_BUILD_DIR=${PROJECT_BINARY_DIR};SB_SOURCE_DIR=${PROJECT_SOURCE_DIR};LC_ALL=C.UTF-8")
endforeach()
sb_apply_labels()
