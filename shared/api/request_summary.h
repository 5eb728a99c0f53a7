// A request's short description for the inbox. The server generates it, so that all clients show
// the same text.
#pragma once

#include "shared/api/value_kinds.h"

namespace sb::api {

/// Something unusual about a request or a secret, in a few words.
struct RequestTag
{
    QString text = {};
    /// `info`, `warning` for something that needs a closer look, or `danger` for a likely mistake.
    /// Only `danger` is shown in red. Clients treat unknown levels as `info`.
    QString level = {};
    /// `production`, `later`, `comment` or `rollout_failed`. Set only for tags that clients display
    /// in a special way.
    QString code = {};

    bool operator==(const RequestTag &) const = default;

    static constexpr auto fields()
    {
        return FieldList{field("text", &RequestTag::text).readable(),
                         field("level", &RequestTag::level).readable(),
                         field("code", &RequestTag::code).readableIfSet()};
    }
};

struct RequestSummary
{
    /// Such as `change 2 keys` or `read all keys`.
    QString action = {};
    /// The name of the secret.
    QString place = {};
    /// Such as `Marta wants to change 2 keys in shop/prod/database.`
    QString sentence = {};
    std::vector<RequestTag> tags = {};
    /// The inbox sorts by descending urgency, and then oldest first.
    int urgency = 0;
    /// True for a write with no removal, warning or colleague's comment. Only routine requests can
    /// share a row in the inbox.
    bool isRoutine = false;
    /// The same for all requests that the caller may decide together, apart from sets. Empty if
    /// the request must be decided on its own.
    QString similarityKey = {};

    bool operator==(const RequestSummary &) const = default;

    static constexpr auto fields()
    {
        using S = RequestSummary;
        return FieldList{field("action", &S::action).readable(),
                         field("place", &S::place).readable(),
                         field("sentence", &S::sentence).readable(),
                         field("tags", &S::tags).readable(),
                         field("urgency", &S::urgency).readable(),
                         field("is_routine", &S::isRoutine).readable(),
                         field("similarity_key", &S::similarityKey).readableIfSet()};
    }
};

/// How the requester of a pending request can reach those who may approve it.
struct Reminders
{
    /// Both of these are false if nobody would receive the notification, and for an hour after one
    /// of the same kind was sent.
    bool mayRemind = false;
    bool mayCallEmergency = false;
    /// States when the approvers were reminded, or why they can't be. It may contain times, see
    /// `withLocalTimes`.
    QString remindText = {};
    /// Names the emergency approvers, and states when they were alerted. Empty if the workflow has
    /// no emergency role.
    QString emergencyText = {};

    bool operator==(const Reminders &) const = default;

    static constexpr auto fields()
    {
        using R = Reminders;
        return FieldList{field("may_remind", &R::mayRemind).readable(),
                         field("may_call_emergency", &R::mayCallEmergency).readable(),
                         field("remind_text", &R::remindText).readableIfSet(),
                         field("emergency_text", &R::emergencyText).readableIfSet()};
    }
};

} // namespace sb::api
