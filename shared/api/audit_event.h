// Rows of the audit trail.
#pragma once

#include "shared/api/enum_names.h"
#include "shared/api/value_kinds.h"

namespace sb::api {

enum class AuditStatus { Success, Failure, Denied };

constexpr EnumNames<AuditStatus, 3> enumNames(AuditStatus)
{
    return {{{AuditStatus::Success, u"success"},
             {AuditStatus::Failure, u"failure"},
             {AuditStatus::Denied, u"denied"}}};
}

/// A range of an event's `text` that names something.
struct AuditName
{
    /// In UTF-16 code units.
    int start = 0;
    int length = 0;
    /// What the range refers to, such as `user`, `secret` or `role`. An `address` range follows the
    /// user that it belongs to.
    QString kind = {};
    /// Null if the event doesn't record the ID, or if the object no longer exists.
    QUuid id = {};

    bool operator==(const AuditName &) const = default;

    static constexpr auto fields()
    {
        return FieldList{field("start", &AuditName::start).readable(),
                         field("length", &AuditName::length).readable(),
                         field("kind", &AuditName::kind).readable(),
                         field("id", &AuditName::id).readableIfSet()};
    }
};

/// A human-readable item of an event's metadata, such as the label `Approvals needed` with the text
/// `1 → 2`.
struct AuditFact
{
    QString label = {};
    /// May contain times, see `withLocalTimes`.
    QString text = {};

    bool operator==(const AuditFact &) const = default;

    static constexpr auto fields()
    {
        return FieldList{field("label", &AuditFact::label).readable(),
                         field("text", &AuditFact::text).readable()};
    }
};

struct AuditEvent
{
    QUuid id = {};
    /// `<type>:<id>` or a word such as `anonymous`.
    QString actor = {};
    /// A user's email address or an agent's name. Empty for other actors.
    QString actorDisplay = {};
    QString action = {};
    QString resource = {};
    OpenEnum<AuditStatus> status = AuditStatus::Success;
    QUuid correlationId = {};
    QJsonObject metadata = {};
    /// The X-Request-Id of the HTTP request.
    QString requestId = {};
    core::Timestamp occurredAt = {};
    /// Shared by all events of one API call. The server generates it, so callers can't choose it.
    /// Null for events from before version 0.6.0.
    QUuid callId = {};
    /// The event as one sentence. This member and the next three are set only in the event list.
    QString text = {};
    std::vector<AuditName> names = {};
    /// A sentence about the effect or the cause, if any. It may contain times.
    QString note = {};
    std::vector<AuditFact> facts = {};
    /// The raw response, which clients keep for display.
    QJsonObject source = {};

    bool operator==(const AuditEvent &) const = default;

    /// The fields are in the same order as the query's columns, which makes exports fastest.
    static constexpr auto fields()
    {
        return FieldList{
            field("id", &AuditEvent::id).readable(),
            field("actor", &AuditEvent::actor).readable(),
            field("action", &AuditEvent::action).readable(),
            field("resource", &AuditEvent::resource).readable(),
            field("status", &AuditEvent::status).readable(),
            field("correlation_id", &AuditEvent::correlationId).readable(),
            field("metadata", &AuditEvent::metadata).readableIfSet(),
            field("request_id", &AuditEvent::requestId).readableIfSet(),
            field("occurred_at", &AuditEvent::occurredAt).readable(),
            field("actor_display", &AuditEvent::actorDisplay).readableIfSet().computed(),
            field("call_id", &AuditEvent::callId).readableIfSet().computed(),
            field("text", &AuditEvent::text).readableIfSet().computed(),
            field("names", &AuditEvent::names).readableIfSet().computed(),
            field("note", &AuditEvent::note).readableIfSet().computed(),
            field("facts", &AuditEvent::facts).readableIfSet().computed()};
    }
};

/// An actor of at least one event.
struct AuditActor
{
    /// These two mean the same as in AuditEvent.
    QString actor = {};
    QString actorDisplay = {};

    bool operator==(const AuditActor &) const = default;

    static constexpr auto fields()
    {
        return FieldList{field("actor", &AuditActor::actor).readable(),
                         field("actor_display", &AuditActor::actorDisplay).readableIfSet()};
    }
};

} // namespace sb::api
