// A request in the few words of an inbox. The server writes them, so that all faces agree.
#pragma once

#include "shared/api/value_kinds.h"

namespace sb::api {

/// Something unusual about a request or a secret, in a few words.
struct RequestTag
{
    QString text = {};
    /// `info`, `warning` for what needs a closer look, or `danger` for what is probably a mistake.
    /// Only `danger` is red. Clients show other words as `info`.
    QString level = {};
    /// `production`, `later`, `comment` or `rollout_failed`. Only the tags that clients show in
    /// their own way have one.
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
    /// An inbox shows higher numbers first, and the oldest request first among equal ones.
    int urgency = 0;
    /// A write without a removal, a warning or a colleague's comment. Only such requests share a
    /// row of an inbox.
    bool isRoutine = false;

    bool operator==(const RequestSummary &) const = default;

    static constexpr auto fields()
    {
        using S = RequestSummary;
        return FieldList{field("action", &S::action).readable(),
                         field("place", &S::place).readable(),
                         field("sentence", &S::sentence).readable(),
                         field("tags", &S::tags).readable(),
                         field("urgency", &S::urgency).readable(),
                         field("is_routine", &S::isRoutine).readable()};
    }
};

/// How the requester of a pending request can reach those who may approve it.
struct Reminders
{
    /// The next two are false within an hour of the last such message, or if nobody would get one.
    bool mayRemind = false;
    bool mayCallEmergency = false;
    /// Says when the approvers were reminded, or why they cannot be. It may have times, see
    /// `withLocalTimes`.
    QString remindText = {};
    /// Names those who can approve in an emergency, and says when they were called. Empty if the
    /// workflow has no emergency role.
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
