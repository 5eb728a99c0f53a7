#include "server/app/log_setup.h"

#include "shared/contract/routes.h"
#include "shared/process/json_log.h"

#include <algorithm>
#include <vector>

namespace sb::app {

using codec::JsonWriter;
using process::LogLevel;

namespace {

void writeCall(JsonWriter &line, const domain::CallContext &call)
{
    line.field(u"request_id", call.requestId)
        .field(u"correlation_id", call.correlationId)
        .fieldIfPresent(u"traceparent", call.traceparent)
        .field(u"actor", call.actor.actor())
        .fieldIfPresent(u"address", call.peerAddress);
}

/// Returns whether this is an uneventful call that programs repeat all day, such as a health check
/// or a claim that found no job.
bool isRoutine(const http::AccessRecord &record)
{
    static const std::vector<QByteArray> probes{contract::routes::healthz, contract::routes::readyz,
                                                contract::routes::routez, contract::routes::metrics,
                                                contract::routes::agentHeartbeat};
    return (record.status < 300 && std::ranges::contains(probes, record.route)) ||
           (record.status == 204 && record.route == contract::routes::agentClaim);
}

} // namespace

void installLog(config::LogLevel level)
{
    // Both enums have the same enumerators in the same order.
    process::installJsonLog(static_cast<LogLevel>(level));
}

void logRequest(const http::AccessRecord &record)
{
    const auto level = record.status >= 500 ? LogLevel::Error
                       : isRoutine(record)  ? LogLevel::Debug
                                            : LogLevel::Info;
    process::logLine(level, u"sb.access", u"request", [&](JsonWriter &line) {
        line.field(u"method", QString::fromLatin1(record.method))
            .field(u"route", QString::fromLatin1(record.route))
            .field(u"status", record.status)
            .field(u"microseconds", std::int64_t(record.microseconds))
            .field(u"bytes_in", std::int64_t(record.bytesIn))
            .field(u"bytes_out", std::int64_t(record.bytesOut));
        writeCall(line, record.call);
    });
}

void logFault(const domain::CallContext &call, const char *text)
{
    process::logLine(LogLevel::Error, u"sb.fault", QString::fromUtf8(text),
                     [&](JsonWriter &line) { writeCall(line, call); });
}

} // namespace sb::app
