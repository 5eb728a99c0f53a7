// Typed client for GET /audit-events.
#pragma once

#include "shared/api/audit_event.h"
#include "shared/client/typed_response.h"

namespace sb::client {

/// Each field must match exactly. Empty fields don't filter.
struct AuditFilter
{
    QString actor = {};
    QString action = {};
    QString resource = {};
    QString correlationId = {};
    /// Inclusive.
    std::optional<core::Timestamp> since = {};
    /// Exclusive.
    std::optional<core::Timestamp> until = {};
    /// If `since` is relative, this is how many seconds ago it is, so that a refresh can update it.
    /// 0 if `since` is a fixed time. Not sent to the server.
    std::int64_t lastSeconds = 0;
    /// The events of this secret and of its requests.
    QString secretId = {};
    /// For display. Not sent to the server.
    QString secretName = {};
    bool withoutJobSteps = false;

    bool operator==(const AuditFilter &) const = default;
};

class AuditEventApi
{
public:
    /// `broker` must outlive this object.
    explicit AuditEventApi(const BrokerClient &broker);

    /// Newest first.
    const Method<Page<api::AuditEvent>, AuditFilter, PageRequest> list;
    /// Lists all actors of events.
    const Method<Page<api::AuditActor>, PageRequest> actors;
};

} // namespace sb::client
