# These versions of Qt HTTP Server have a different interface, which server/platform/http/api_server.h doesn't implement.
if(Qt6_VERSION VERSION_GREATER_EQUAL 6.5 AND Qt6_VERSION VERSION_LESS 6.8)
    message(FATAL_ERROR "sb-server needs Qt 6.4, or 6.8 to 6.11, but this is Qt ${Qt6_VERSION}. "
        "Name another Qt with -DCMAKE_PREFIX_PATH=DIR, or leave out the server with -DSB_PROGRAMS='agent;cli;console'.")
endif()
# A later Qt HTTP Server may compile without warnings, yet close connections or frame responses differently.
if(Qt6_VERSION VERSION_GREATER_EQUAL 6.12)
    message(WARNING "sb-server is tested with Qt 6.4, 6.8 and 6.11, but this is Qt ${Qt6_VERSION}. "
        "Run scripts/test --full before you use this build.")
endif()
