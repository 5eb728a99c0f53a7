// Log lines about requests. They never contain query strings or secret values.
#pragma once

#include "server/config/server_config.h"
#include "server/platform/http/server.h"

namespace sb::app {

void installLog(config::LogLevel level);

/// Writes the access log line of one request: method, route template, status, duration, sizes,
/// request and correlation ID, actor and address.
void logRequest(const http::AccessRecord &record);

/// Logs an error that occurred during a call, with the IDs of the call.
void logFault(const domain::CallContext &call, const char *text);

} // namespace sb::app
