#include "server/requests/decide/newer_values.h"

#include "shared/api/change_text.h"
#include "shared/api/provider_types.h"
#include "shared/core/quoted_list.h"
#include "shared/core/timestamp_text.h"
#include "shared/core/wording.h"

#include <algorithm>

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

bool hasOutsideWrites(const NewerValue &value)
{
    return value.outside.has_value();
}

QString keysWrittenBy(const LaterWrite &write, const std::vector<NewerValue> &values)
{
    QStringList keys;
    for (const NewerValue &value : values) {
        if (value.write && value.write->requestId == write.requestId)
            keys.append(value.key);
    }
    return core::quotedList(keys);
}

/// Returns whether an approver can let this change overwrite newer values. An undo never does, and
/// neither does the agent of a locked secret if a later order wrote them.
bool canOverwrite(const api::AccessRequest &change, const std::vector<NewerValue> &values)
{
    return !change.undoesId && !(change.isSigned() && laterWriteIn(values));
}

} // namespace

const LaterWrite *laterWriteIn(const std::vector<NewerValue> &values)
{
    for (const NewerValue &value : values) {
        if (value.write)
            return &*value.write;
    }
    return nullptr;
}

QStringList newerValueWarnings(const api::AccessRequest &change,
                               const std::vector<NewerValue> &values)
{
    if (change.undoesId)
        return {};
    if (!canOverwrite(change, values))
        return QStringList{u"newer_order"_s};
    QStringList codes;
    if (laterWriteIn(values))
        codes.append(u"newer_change"_s);
    if (std::ranges::any_of(values, hasOutsideWrites))
        codes.append(u"changed_in_store"_s);
    return codes;
}

std::vector<LastWrite> laterWrites(const std::vector<NewerValue> &values,
                                   const std::vector<LastWrite> &lastWrites)
{
    std::vector<LastWrite> writes;
    for (const NewerValue &value : values) {
        if (!value.write)
            continue;
        const auto named =
            std::ranges::find(lastWrites, value.write->requesterId, &LastWrite::requesterId);
        writes.push_back({.key = value.key,
                          .requesterId = value.write->requesterId,
                          .requester = named == lastWrites.end() ? QString() : named->requester,
                          .isCertain = value.write->isCertain});
    }
    return writes;
}

std::vector<LastWrite> colleaguesWrites(const api::AccessRequest &change,
                                        const std::vector<NewerValue> &values,
                                        const std::vector<LastWrite> &lastWrites)
{
    std::vector<LastWrite> writes;
    if (!change.isPending())
        return writes;
    for (const LastWrite &write : lastWrites) {
        const auto newer = std::ranges::find(values, write.key, &NewerValue::key);
        if (write.requesterId != change.requesterId && (newer == values.end() || !newer->write))
            writes.push_back(write);
    }
    return writes;
}

QString overwriteText(const api::AccessRequest &change, const std::vector<LastWrite> &writes,
                      bool areLater, WriteVisibility visible)
{
    constexpr qsizetype maxRequesters = 3;
    QStringList keys;
    QStringList requesters;
    for (const LastWrite &write : writes) {
        keys.append(write.key);
        requesters.append(write.requester);
    }
    requesters.removeDuplicates();
    const bool namesRequesters =
        visible.requesters && !requesters.contains(QString()) && requesters.size() <= maxRequesters;
    const bool areSeveral = visible.requesters && requesters.size() > 1;
    QString subject = areSeveral ? u"Other requests"_s : u"Another request"_s;
    if (areLater)
        subject = areSeveral ? u"Later requests"_s : u"A later request"_s;
    if (namesRequesters)
        subject += u" from "_s + core::enumeration(requesters);
    QString verb = areSeveral ? u"have"_s : u"has"_s;
    if (std::ranges::none_of(writes, &LastWrite::isCertain))
        verb = u"may have"_s;
    QString object = visible.keys ? core::quotedList(keys) : u"the same key"_s;
    if (api::isOfWholeSecret(change))
        object = u"the secret"_s;
    return u"%1 %2 changed %3%4. This request would overwrite %5."_s.arg(
        subject, verb, object, areLater ? QString() : u" since this one was first submitted"_s,
        areSeveral ? u"those changes"_s : u"that change"_s);
}

bool wasShown(const api::AccessRequest &change, const std::vector<NewerValue> &values,
              const QStringList &seenWarnings, bool isOwnVote)
{
    if (values.empty() || !canOverwrite(change, values))
        return false;
    return std::ranges::all_of(isOwnVote ? newerValueWarnings(change, values)
                                         : QStringList{u"newer_value_in_set"_s},
                               [&](const QString &code) { return seenWarnings.contains(code); });
}

core::Timestamp shownUntil(const std::vector<NewerValue> &values)
{
    core::Timestamp until;
    for (const NewerValue &value : values) {
        if (value.write)
            until = std::max(until, value.write->at);
        if (value.outside)
            until = std::max(until, value.outside->seenAt);
    }
    return until;
}

bool isOvertaken(const api::AccessRequest &change, const std::vector<NewerValue> &values)
{
    const bool canCompareKeys =
        api::factsOf(change.targetProviderType).keepsVersions && !api::isOfWholeSecret(change);
    return laterWriteIn(values) ||
           (!canCompareKeys && std::ranges::any_of(values, hasOutsideWrites));
}

QString overtakenText(const api::AccessRequest &change, const std::vector<NewerValue> &values,
                      const QString &writer)
{
    const auto timeText = [](core::Timestamp time) {
        return QString::fromLatin1(core::toTextTs(time));
    };
    QString cause;
    if (const LaterWrite *write = laterWriteIn(values))
        cause = u"a later request from %1 %2 %3 at %4"_s.arg(
            writer, write->isCertain ? u"changed"_s : u"may have changed"_s,
            api::isOfWholeSecret(change) ? u"the secret"_s : keysWrittenBy(*write, values),
            timeText(write->at));
    else
        cause =
            u"someone changed the secret in the store at %1, after the request was submitted"_s.arg(
                timeText(values.front().outside.value().at));
    return u"Nothing was written, because %1. To overwrite the newer value, %2 again."_s.arg(
        cause, change.undoesId && !change.isSigned() ? u"undo the original change"_s
                                                     : u"request the change"_s);
}

QString deletedSinceText(bool isRestore)
{
    if (isRestore)
        return u"A later request has deleted or may have deleted the secret again. Undo that "
               u"deletion instead."_s;
    return u"The secret was or may have been deleted after this request was created. If a secret "
           u"with this name exists now, it might be a different one. Check the secret and create a "
           u"new request."_s;
}

std::vector<api::BaseVersion> basesOf(const BaseFacts &facts, const std::vector<NewerValue> &values)
{
    std::vector<api::BaseVersion> bases;
    for (const QString &key : facts.keys) {
        const auto newer = std::ranges::find(values, key, &NewerValue::key);
        // Unless it includes an outside write, the latest version only has values that this change
        // may overwrite.
        const ObservedVersion &seen =
            newer != values.end() && newer->outside ? newer->outside->previous : facts.latest;
        const core::Timestamp submittedAt = facts.keptSince.value(key, facts.submittedAt);
        api::BaseVersion base{.exists = seen.exists,
                              .version = seen.version.name,
                              .versionCreatedAt = seen.version.createdAt};
        if (!seen.seenAt || *seen.seenAt < submittedAt)
            base.submittedAt = submittedAt;
        const auto same = std::ranges::find_if(bases, [&](api::BaseVersion other) {
            other.keys.clear();
            return other == base;
        });
        (same == bases.end() ? bases.emplace_back(base) : *same).keys.append(key);
    }
    return bases;
}

} // namespace sb::domain
