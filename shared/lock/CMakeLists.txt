sb_add_library(sb_lock
    SOURCES
        lock_file.cpp
        order.cpp
        order_keys.cpp
        order_request.cpp
        order_rules.cpp
        ssh_signature.cpp
    PUBLIC sb_api sb_core sb_crypto
    PRIVATE PkgConfig::sodium)
# The server doesn't read any user-written files, so it needs no YAML.
if(TARGET yaml-cpp::yaml-cpp)
    sb_add_library(sb_lock_yaml SOURCES lock_yaml.cpp PUBLIC sb_lock PRIVATE sb_yaml)
    sb_add_library(sb_lock_client
        SOURCES
            distrust.cpp
            execution_check.cpp
            kept_orders.cpp
            new_order.cpp
            order_text.cpp
            own_locks.cpp
            plain_values.cpp
        PUBLIC sb_lock_yaml sb_client
        PRIVATE sb_checks)
endif()
