# A later Qt HTTP Server can compile without a warning, and yet close connections or frame responses in other ways.
if(Qt6_VERSION VERSION_GREATER_EQUAL 6.12)
    message(WARNING "sb-server is tested with Qt 6.4, 6.8 and 6.11, but this is Qt ${Qt6_VERSION}. "
        "Run scripts/test --with-long before you use this build.")
endif()
