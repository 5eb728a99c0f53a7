#include "server/projects/environment_admin.h"

#include "server/platform/channels/gone_channel_repository.h"
#include "server/platform/common/name_rules.h"
#include "server/platform/common/not_found.h"
#include "server/platform/common/prefix_lint.h"
#include "server/platform/common/visible_text.h"
#include "server/platform/transactions/change_record.h"
#include "server/projects/environment_repository.h"
#include "server/projects/project_repository.h"
#include "server/projects/project_rules.h"
#include "shared/core/json_pointer.h"
#include "shared/core/wording.h"

#include <algorithm>

#include <QJsonArray>

namespace sb::services {

using namespace Qt::StringLiterals;
using api::Environment;
using api::EnvironmentTarget;
using ChangedEnvironment = api::WithEffect<api::Environment>;
using core::ErrorCode;
using core::failure;
using core::Result;
using domain::EnvironmentClaim;
using storage::Transaction;

namespace {

const QString targetsPointer = QStringLiteral("/targets");

QString environmentResource(const QUuid &id)
{
    return u"environment:"_s + id.toString(QUuid::WithoutBraces);
}

QJsonObject recordOf(const EnvironmentTarget &target)
{
    QJsonObject record{{u"provider_type"_s, target.providerType},
                       {u"secret_ref_prefix"_s, target.secretRefPrefix}};
    if (target.clusterName)
        record.insert(u"cluster_name"_s, *target.clusterName);
    if (target.kvMount)
        record.insert(u"kv_mount"_s, *target.kvMount);
    return record;
}

/// Redacts the channels, because anyone who knows a channel's full URL can post to it.
api::WatchRule redacted(api::WatchRule watch)
{
    watch.notificationChannels = domain::redactedTexts(watch.notificationChannels);
    return watch;
}

QJsonObject recordOf(const Environment &environment)
{
    QJsonArray targets;
    for (const EnvironmentTarget &target : environment.targets)
        targets.append(recordOf(target));
    QJsonObject record{{u"name"_s, environment.name},
                       {u"project_id"_s, environment.projectId.toString(QUuid::WithoutBraces)},
                       {u"type"_s, environment.type.text()},
                       {u"targets"_s, targets}};
    if (environment.watch)
        record.insert(u"watch"_s, changeableRecordOf(redacted(*environment.watch)));
    return record;
}

QStringList channelsOf(const Environment &environment)
{
    return environment.watch ? environment.watch->notificationChannels : QStringList();
}

core::Failure noSuchEnvironment()
{
    return notVisible(u"environment");
}

/// Rejects a location with invisible characters. No request can name it, so the claim would be
/// useless.
Result<void> checkVisibleLocation(const EnvironmentTarget &target, const QString &pointer)
{
    for (const auto &[member, text] :
         {std::pair(u"cluster_name"_s, target.clusterName.value_or(QString())),
          std::pair(u"kv_mount"_s, target.kvMount.value_or(QString())),
          std::pair(u"secret_ref_prefix"_s, target.secretRefPrefix)}) {
        if (const QString fault = domain::validateVisible(text); !fault.isEmpty())
            return failure(ErrorCode::InvalidValue, fault, core::jsonPointer(pointer, member));
    }
    return {};
}

bool maySee(const domain::CallContext &call, const Environment &environment)
{
    return domain::maySeeEnvironment(domain::scopesOf(call.actor), environment.projectId,
                                     environment.name);
}

Environment shownTo(const domain::CallContext &call, Environment environment)
{
    if (environment.watch &&
        !domain::checkMayEditEnvironment(call.actor, environment.projectId, environment.name))
        environment.watch = redacted(*environment.watch);
    return environment;
}

} // namespace

Result<api::WrittenEnvironment> EnvironmentAdmin::create(const domain::CallContext &call,
                                                         const Environment &draft) const
{
    const auto name = domain::checkName(draft.name, u"/name"_s);
    if (!name)
        return failure(name);
    const Environment environment{
        .id = QUuid::createUuid(), .projectId = draft.projectId, .name = *name, .type = draft.type};
    using Written = MaybeAudited<api::WrittenEnvironment>;
    return m_unitOfWork.writeRules(call, [&](Transaction &tx) -> Result<Written> {
        storage::environments::lockClaims(tx);
        const auto scopes = domain::scopesOf(call.actor);
        if (!domain::maySeeProject(scopes, draft.projectId) ||
            !storage::projects::holdForUse(tx, draft.projectId))
            return failure(ErrorCode::InvalidValue,
                           u"This project does not exist, or you don't have access to it."_s,
                           u"/project_id"_s);
        const auto may =
            domain::checkMayEditEnvironment(call.actor, draft.projectId, environment.name);
        if (!may)
            return failure(may);
        if (!storage::environments::insert(tx, environment))
            return failure(
                ErrorCode::Conflict,
                u"This project already has an environment named %1."_s.arg(core::quoted(*name)),
                u"/name"_s);
        auto written = writeTargets(
            tx, call, storage::environments::find(tx, environment.id).value(), draft.targets);
        if (written)
            written->events.insert(written->events.begin(),
                                   changeEvent(u"environment.create"_s,
                                               environmentResource(environment.id), {},
                                               recordOf(environment)));
        return written;
    });
}

Result<domain::KeyPage<Environment>>
EnvironmentAdmin::list(const domain::CallContext &call, const std::optional<QUuid> &projectId,
                       const domain::KeyPageRequest &page) const
{
    const auto scopes = domain::scopesOf(call.actor);
    return m_unitOfWork.readOnce([&](Transaction &tx) -> Result<domain::KeyPage<Environment>> {
        auto found = storage::environments::page(tx, scopes, projectId, page);
        for (Environment &environment : found.items)
            environment = shownTo(call, std::move(environment));
        return found;
    });
}

Result<Environment> EnvironmentAdmin::get(const domain::CallContext &call, const QUuid &id) const
{
    return m_unitOfWork.readOnce([&](Transaction &tx) -> Result<Environment> {
        auto environment = storage::environments::find(tx, id);
        if (!environment || !maySee(call, *environment))
            return noSuchEnvironment();
        return shownTo(call, std::move(*environment));
    });
}

Result<Environment> EnvironmentAdmin::toEdit(Transaction &tx, const domain::CallContext &call,
                                             const QUuid &id,
                                             const domain::RevisionMatch &match) const
{
    auto environment = storage::environments::findForUpdate(tx, id);
    if (!environment || !maySee(call, *environment))
        return noSuchEnvironment();
    const auto may =
        domain::checkMayEditEnvironment(call.actor, environment->projectId, environment->name);
    if (!may)
        return failure(may);
    if (const auto fresh = domain::checkRevision(match, environment->revision); !fresh)
        return failure(fresh);
    return std::move(*environment);
}

Result<api::EffectResponse> EnvironmentAdmin::remove(const domain::CallContext &call,
                                                     const QUuid &id,
                                                     const domain::RevisionMatch &match) const
{
    using Removed = Audited<api::EffectResponse>;
    return m_unitOfWork.writeRules(call, [&](Transaction &tx) -> Result<Removed> {
        const auto current = toEdit(tx, call, id, match);
        if (!current)
            return failure(current);
        storage::environments::remove(tx, id);
        return Removed({}, changeEvent(u"environment.delete"_s, environmentResource(id),
                                       recordOf(*current), {}));
    });
}

Result<void> EnvironmentAdmin::checkClaims(Transaction &tx, const domain::CallContext &call,
                                           const Environment &environment,
                                           const std::vector<EnvironmentTarget> &targets) const
{
    if (targets.empty())
        return {};
    const auto claims = storage::environments::listAllClaims(tx);
    for (std::size_t at = 0; at < targets.size(); ++at) {
        // An existing claim of this environment may stay, under any name of its store.
        const EnvironmentTarget target = storage::environments::withTodaysName(tx, targets[at]);
        const auto same = std::ranges::find(claims, target, &EnvironmentClaim::target);
        const bool isClaimed = same != claims.end();
        if (isClaimed && same->projectId == environment.projectId &&
            same->environment == environment.name)
            continue;
        const QString pointer = core::jsonPointer(targetsPointer, QString::number(at));
        if (const auto seen = checkVisibleLocation(targets[at], pointer); !seen)
            return seen;
        if (isClaimed)
            return failure(ErrorCode::Conflict,
                           u"This location already belongs to another environment."_s, pointer);
        const auto may = domain::checkMayClaim(
            call.actor,
            {.projectId = environment.projectId, .environment = environment.name, .target = target},
            claims);
        if (!may)
            return failure(may);
    }
    return {};
}

Result<MaybeAudited<api::WrittenEnvironment>>
EnvironmentAdmin::writeTargets(Transaction &tx, const domain::CallContext &call,
                               const Environment &current,
                               const std::vector<EnvironmentTarget> &targets) const
{
    using Written = MaybeAudited<api::WrittenEnvironment>;
    if (const auto sound = domain::checkTargets(targets, targetsPointer); !sound)
        return failure(sound);
    if (const auto may = checkClaims(tx, call, current, targets); !may)
        return failure(may);
    const bool isSame = std::is_permutation(targets.begin(), targets.end(), current.targets.begin(),
                                            current.targets.end());
    const auto warnings = domain::lintPrefixes(targets);
    if (isSame)
        return Written{.value = api::WrittenEnvironment{current, warnings}};
    storage::environments::replaceTargets(tx, current.id, targets);
    const Environment after = storage::environments::find(tx, current.id).value();
    if (storage::environments::differOnlyInStoreNames(tx, current.targets, after.targets))
        storage::environments::advanceProtectedRevision(tx, after);
    AuditEvent event = changeEvent(u"environment.update"_s, environmentResource(current.id),
                                   recordOf(current), recordOf(after));
    return Written{.value = api::WrittenEnvironment{after, warnings}, .events = {std::move(event)}};
}

Result<api::WrittenEnvironment>
EnvironmentAdmin::setTargets(const domain::CallContext &call, const QUuid &id,
                             const std::vector<EnvironmentTarget> &targets,
                             const domain::RevisionMatch &match) const
{
    using Written = MaybeAudited<api::WrittenEnvironment>;
    return m_unitOfWork.writeRules(call, [&](Transaction &tx) -> Result<Written> {
        storage::environments::lockClaims(tx);
        auto current = toEdit(tx, call, id, match);
        if (!current)
            return failure(current);
        return writeTargets(tx, call, *current, targets);
    });
}

Result<ChangedEnvironment> EnvironmentAdmin::setType(const domain::CallContext &call,
                                                     const QUuid &id, api::EnvironmentType type,
                                                     const domain::RevisionMatch &match) const
{
    using Changed = MaybeAudited<ChangedEnvironment>;
    return m_unitOfWork.writeRules(call, [&](Transaction &tx) -> Result<Changed> {
        const auto current = toEdit(tx, call, id, match);
        if (!current)
            return failure(current);
        if (const auto may = domain::checkMayChangeType(call.actor, current->type, type); !may)
            return failure(may);
        if (current->type == type)
            return Changed{.value = ChangedEnvironment{*current}};
        storage::environments::setType(tx, id, type);
        Environment after = storage::environments::find(tx, id).value();
        AuditEvent event = changeEvent(u"environment.update"_s, environmentResource(id),
                                       recordOf(*current), recordOf(after));
        return Changed{.value = ChangedEnvironment{std::move(after)}, .events = {std::move(event)}};
    });
}

api::WrittenEnvironment EnvironmentAdmin::withSavedWatch(Transaction &tx,
                                                         Environment environment) const
{
    const auto channels = channelsOf(environment);
    api::WrittenEnvironment written{std::move(environment), {}};
    for (const QString &fault : domain::validateChannels(channels, m_means))
        written.warnings.push_back({.code = api::LintCode::ChannelNotServed, .detail = fault});
    for (const QString &channel : storage::goneChannels::resume(tx, channels))
        written.warnings.push_back(
            {.code = api::LintCode::ChannelResumed, .detail = domain::resumedText(channel)});
    return written;
}

Result<api::WrittenEnvironment> EnvironmentAdmin::setWatch(const domain::CallContext &call,
                                                           const QUuid &id,
                                                           const domain::WatchEdit &edit,
                                                           const domain::RevisionMatch &match) const
{
    using Written = MaybeAudited<api::WrittenEnvironment>;
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Written> {
        const auto current = toEdit(tx, call, id, match);
        if (!current)
            return failure(current);
        const auto watch = domain::editedWatch(current->watch, edit);
        if (!watch)
            return failure(watch);
        if (*watch == current->watch)
            return Written{.value = withSavedWatch(tx, *current),
                           .whyNone = AuditExemption::Outbox};
        storage::environments::setWatch(tx, id, *watch);
        const Environment after = storage::environments::find(tx, id).value();
        AuditEvent event = changeEvent(u"environment.update"_s, environmentResource(id),
                                       recordOf(*current), recordOf(after));
        // Flag the change explicitly, because two URLs on the same host look the same after
        // redaction.
        if (channelsOf(*current) != channelsOf(after))
            event.metadata.insert(u"notification_channels_changed"_s, true);
        return Written{.value = withSavedWatch(tx, after), .events = {std::move(event)}};
    });
}

} // namespace sb::services
