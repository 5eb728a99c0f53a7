#include "server/inventory/secret_pages.h"

#include "server/audit/report_repository.h"
#include "server/inventory/automatic_discovery.h"
#include "server/inventory/plain_settings.h"
#include "server/inventory/secret_reports.h"
#include "server/inventory/secret_text.h"
#include "server/inventory/team_rule.h"
#include "server/locks/lock_repository.h"
#include "server/platform/common/location.h"
#include "server/platform/common/not_found.h"
#include "server/policies/workflow_repository.h"
#include "server/projects/environment_repository.h"
#include "server/projects/project_repository.h"
#include "shared/api/provider_types.h"
#include "shared/api/store_rules.h"
#include "shared/core/clock.h"
#include "shared/core/timestamp_text.h"
#include "shared/core/uuid_text.h"
#include "shared/model/permission.h"

#include <algorithm>

#include <QDate>

namespace sb::services {

using namespace Qt::StringLiterals;
using api::SecretDetails;
using core::ErrorCode;
using core::failure;
using core::Result;
using storage::Transaction;
namespace permissions = model::permissions;

namespace {

/// Returns the rule that keeps this secret's name from being used in a request, or an empty string
/// if there is none. Stores allow some names that requests don't.
QString violatedNameRule(const api::Location &where)
{
    // Third-party agents may list store types that requests don't support at all.
    if (!api::findProviderType(where.providerType))
        return {};
    // AWS Secrets Manager allows a trailing slash, but in a request it would refer to the folder.
    if (where.effectiveRef.trimmed().endsWith(u'/'))
        return u"The name must not end with a slash."_s;
    const auto named =
        domain::locationOf({.providerType = where.providerType, .secretRef = where.effectiveRef});
    return named ? api::validateStoreName(where.providerType, where.effectiveRef)
                 : u"The name %1."_s.arg(named.error().details.front().detail);
}

/// Returns a note about what the secret's history leaves out. It's based on the caller's
/// permissions rather than on the requests, so it reveals nothing about other people's requests.
QString historyNoteFor(const domain::Caller &caller, const domain::ScopeTarget &place,
                       QDate archivedBefore)
{
    const bool approves = caller.holdsSomewhere(permissions::secretApprove);
    const QString forTeammate =
        approves ? u"Other people's reads are only shown if you can approve them."_s
                 : u"Other people's reads aren't shown."_s;
    const QString forOthers =
        approves ? u"You can only see your own requests and those you can approve."_s
                 : u"You can only see your own requests."_s;
    QStringList sentences;
    if (!caller.holdsGlobally(permissions::requestReadAll) &&
        !caller.holdsGlobally(permissions::secretApprove))
        sentences.append(domain::isOnTeam(caller, place) ? forTeammate : forOthers);
    if (archivedBefore.isValid())
        sentences.append(u"Requests from before %1 (UTC) were archived."_s.arg(
            archivedBefore.toString(Qt::ISODate)));
    return sentences.join(u' ');
}

/// Returns `db` for `shop/prod/db`, whether the target is `shop/prod/` or `shop/prod`.
QString nameBelow(const domain::EnvironmentClaim &claim, const api::Location &location)
{
    const QString rest = location.effectiveRef.mid(claim.target.secretRefPrefix.size());
    return rest.startsWith(u'/') ? rest.mid(1) : rest;
}

QStringList siblingsOf(Transaction &tx, const domain::Caller &caller, const PlacedSecret &secret)
{
    // If a target is a secret's whole path, there's no way to know which secrets in other
    // environments correspond to it.
    if (secret.nameInEnvironment.isEmpty())
        return {};
    const domain::ScopeTarget &own = secret.place;
    const auto namesakes = storage::secret_pages::listNamesakes(
        tx, own.projectId.value(), own.environment.value(), secret.nameInEnvironment);
    if (namesakes.empty())
        return {};
    QStringList refs;
    for (const storage::SecretAtPlace &other : namesakes)
        refs.append(other.place.location.effectiveRef);
    const auto claims = storage::environments::listClaimsOn(tx, refs);
    QStringList ids;
    for (const auto &[id, place] : namesakes) {
        const domain::EnvironmentClaim *claim = domain::winningClaim(claims, place.location);
        if (claim && claim->projectId == own.projectId && claim->environment != own.environment &&
            nameBelow(*claim, place.location) == secret.nameInEnvironment &&
            domain::holdsFor(caller, permissions::secretList, domain::claimedPlace(place, claims)))
            ids.append(core::toText(id));
    }
    ids.removeDuplicates();
    return ids;
}

QString watchNoteOf(Transaction &tx, const SecretDetails &secret)
{
    if (api::factsOf(secret.location.providerType).createsDatabaseUsers)
        return {};
    if (!secret.projectId || !secret.environment)
        return domain::unwatchedText(QString());
    if (storage::environments::noticesOutsideChanges(tx, *secret.projectId, *secret.environment))
        return {};
    return domain::unwatchedText(u"%1/%2"_s.arg(secret.projectName, *secret.environment));
}

/// Leaves out the plain values.
Result<SecretDetails> detailsPageOf(Transaction &tx, const domain::Caller &caller, const QUuid &id)
{
    const auto secret = findListableSecret(tx, caller, id);
    if (!secret)
        return failure(secret);
    const domain::ScopeTarget &place = secret->place;
    const domain::SecretFacts &facts = secret->facts;
    SecretDetails details = secret->details;
    details.projectId = place.projectId;
    details.environment = place.environment;
    details.environmentType = place.environmentType;
    if (const auto project =
            place.projectId ? storage::projects::find(tx, *place.projectId) : std::nullopt)
        details.projectName = project->name;

    for (const QString &name : facts.keys)
        details.keys.push_back({.name = name,
                                .lastSetAt = facts.setAt.contains(name)
                                                 ? std::optional(facts.setAt.value(name))
                                                 : std::nullopt});
    details.keysKnownAt = facts.isAbsent ? std::nullopt : facts.knownAt;
    const core::Timestamp now = core::SystemClock().now();
    details.keysText = domain::keysText(facts, now);
    details.isRefreshing = facts.isRefreshing;

    const domain::Due due = domain::dueOf(secret->dates, secret->maxAgeSeconds);
    domain::setDates(details, secret->dates, due);
    details.dueSource = due.source;
    details.dueText = domain::dueText(due, secret->maxAgeSeconds, now);
    if (details.mayBeOlder.has_value())
        details.changedText = domain::leastAgeText(details.changedAt.value(), now);
    const auto deletion =
        facts.isDeleted ? storage::secret_pages::findDeletion(tx, details.id) : std::nullopt;
    details.tags = domain::secretTags({.due = due,
                                       .isMissing = details.state == api::SecretState::Missing,
                                       .isDeleted = deletion && deletion->isCertain,
                                       .changeWaits = secret->changeWaits,
                                       .isChangedOutside = details.changedOutsideAt.has_value()},
                                      now);
    details.siblings = siblingsOf(tx, caller, *secret);
    details.watchNote = watchNoteOf(tx, details);
    details.historyNote = historyNoteFor(caller, place, storage::reports::archivedBefore(tx));

    const auto [policies, workflows] = storage::workflows::listWithPoliciesFor(tx, place);
    details.changeApprovalText = domain::approvalText(
        domain::resolvePolicy(policies, workflows, place, api::RequestType::Patch));
    const auto reads = domain::resolvePolicy(policies, workflows, place, api::RequestType::Read);
    details.readApprovalText = domain::approvalText(reads);
    details.isLocked =
        domain::lockingAgentOf(storage::locks::listAt(tx, place.storeId, place.location))
            .has_value();
    details.mayRequest = domain::holdsFor(caller, permissions::secretRequest, place);
    if (const QString fault =
            api::validateNameToChange(place.location.providerType, place.location.effectiveRef);
        !fault.isEmpty())
        details.changeApprovalText = u"Not applicable. "_s + fault;
    if (const QString rule = violatedNameRule(place.location); !rule.isEmpty()) {
        details.changeApprovalText = details.readApprovalText =
            u"Not applicable. This secret's name cannot be used in a request. "_s + rule;
        details.mayRequest = false;
    }
    if (deletion) {
        details.keysText += u' ' + domain::deletionText(*deletion, details.mayRequest);
        details.deletedText = domain::deletedByText(*deletion, details.mayRequest);
        if (details.mayRequest)
            details.deleteRequestId = deletion->requestId;
    }
    details.mayEdit = domain::holdsFor(caller, permissions::projectEdit, place);
    details.listsPlainKeys = reads.workflow && !reads.workflow->plainKeys.isEmpty() &&
                             domain::maySeeCurrentValues(caller, place);
    return details;
}

domain::CurrentValues valuesOnPage(Transaction &tx, const PlainSettings &plainSettings,
                                   const SecretDetails &page)
{
    return page.listsPlainKeys ? plainSettings.load(tx, {page.id}).value(page.id)
                               : domain::CurrentValues();
}

} // namespace

Result<PlacedSecret> findListableSecret(Transaction &tx, const domain::Caller &caller,
                                        const QUuid &id)
{
    auto row = storage::secret_pages::find(tx, id);
    if (!row)
        return notVisible(u"secret");
    PlacedSecret secret{std::move(*row)};
    const api::Location &location = secret.details.location;
    const auto claims = storage::environments::listClaimsOn(tx, {location.effectiveRef});
    secret.place = domain::claimedPlace(secret.place, claims);
    if (const domain::EnvironmentClaim *claim = domain::winningClaim(claims, location)) {
        secret.maxAgeSeconds = claim->maxAgeSeconds;
        secret.nameInEnvironment = nameBelow(*claim, location);
    }
    if (!domain::holdsFor(caller, permissions::secretList, secret.place))
        return notVisible(u"secret");
    return secret;
}

QHash<QUuid, domain::ScopeTarget> placesOfTeamSecrets(Transaction &tx, const domain::Caller &caller,
                                                      const QSet<QUuid> &ids)
{
    if (ids.isEmpty() || !caller.holdsSomewhere(permissions::secretRequest))
        return {};
    auto places = storage::secret_pages::findPlaces(tx, ids);
    QStringList refs;
    for (const domain::ScopeTarget &place : std::as_const(places))
        refs.append(place.location.effectiveRef);
    const auto claims = storage::environments::listClaimsOn(tx, refs);
    for (domain::ScopeTarget &place : places)
        place = domain::claimedPlace(place, claims);
    places.removeIf([&](const auto &entry) { return !domain::isOnTeam(caller, entry.value()); });
    return places;
}

Result<SecretDetails> SecretPages::get(const domain::CallContext &call, const QUuid &id) const
{
    return m_unitOfWork.read([&](Transaction &tx) -> Result<SecretDetails> {
        auto page = detailsPageOf(tx, call.actor, id);
        if (!page)
            return failure(page);
        const domain::CurrentValues current = valuesOnPage(tx, m_plainSettings, *page);
        for (api::SecretKey &key : page->keys) {
            if (!current.isListed(key.name))
                continue;
            key.value = current.valueOf(key.name);
            key.valueText = key.value ? domain::plainValueText(*key.value)
                                      : api::toName(current.stateOf(key.name));
        }
        return page;
    });
}

Result<SecretDetails> SecretPages::refresh(const domain::CallContext &call, const QUuid &id) const
{
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<MaybeAudited<SecretDetails>> {
        auto page = detailsPageOf(tx, call.actor, id);
        if (!page)
            return failure(page);
        const domain::CurrentValues current = valuesOnPage(tx, m_plainSettings, *page);
        const bool lacksValues =
            std::ranges::any_of(current.keys.value_or(QStringList()), [&](const QString &key) {
                return current.stateOf(key) == api::ComparedState::Unknown;
            });
        const auto asked = askForKeys(tx, call.actor, page->id, lacksValues);
        if (!asked)
            return MaybeAudited<SecretDetails>{.value = std::move(*page)};
        page = detailsPageOf(tx, call.actor, id);
        if (!page)
            return failure(page);
        return MaybeAudited<SecretDetails>{.value = std::move(*page), .events = {*asked}};
    });
}

template <typename Change>
Result<SecretDetails> SecretPages::edit(const domain::CallContext &call, const QUuid &id,
                                        AuditEvent event, const Change &change) const
{
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<SecretDetails>> {
        const auto secret = findListableSecret(tx, call.actor, id);
        if (!secret)
            return failure(secret);
        event.resource = secretResource(secret->details.id);
        event.metadata.insert(u"secret_ref"_s, secret->place.location.effectiveRef);
        if (!domain::holdsFor(call.actor, permissions::projectEdit, secret->place))
            return failure(
                core::Error{.code = ErrorCode::MissingPermission,
                            .message = u"You need the permission project.edit for this secret."_s,
                            .auditAction = event.action,
                            .auditResource = event.resource});
        if (const Result<void> changed = change(tx, secret->details.id); !changed)
            return failure(changed);
        auto page = detailsPageOf(tx, call.actor, id);
        if (!page)
            return failure(page);
        return Audited<SecretDetails>(std::move(*page), event);
    });
}

Result<SecretDetails> SecretPages::setDue(const domain::CallContext &call, const QUuid &id,
                                          const api::SecretDueEdit &due) const
{
    if (due.dueAt && due.neverDue)
        return failure(ErrorCode::InvalidValue, u"cannot be combined with “never_due”"_s,
                       u"/due_at"_s);
    AuditEvent event{.action = u"secret.due.set"_s, .metadata = {{u"never_due"_s, due.neverDue}}};
    if (due.dueAt)
        event.metadata.insert(u"due_at"_s, QString::fromLatin1(core::toTextTn(*due.dueAt)));
    return edit(call, id, event, [&](Transaction &tx, const QUuid &secretId) {
        storage::secret_pages::setDue(tx, secretId, due);
        return Result<void>();
    });
}

Result<SecretDetails> SecretPages::setWatch(const domain::CallContext &call, const QUuid &id,
                                            bool watchesOutsideChanges) const
{
    const AuditEvent event{.action = u"secret.watch.set"_s,
                           .metadata = {{u"outside_changes"_s, watchesOutsideChanges}}};
    return edit(call, id, event, [&](Transaction &tx, const QUuid &secretId) {
        storage::secret_pages::setWatch(tx, secretId, watchesOutsideChanges);
        return Result<void>();
    });
}

Result<SecretDetails> SecretPages::acknowledge(const domain::CallContext &call, const QUuid &id,
                                               core::Timestamp noticedAt) const
{
    const AuditEvent event{
        .action = u"secret.acknowledge"_s,
        .metadata = {{u"changed_outside_at"_s, QString::fromLatin1(core::toTextTn(noticedAt))}}};
    return edit(call, id, event, [&](Transaction &tx, const QUuid &secretId) -> Result<void> {
        if (storage::secret_pages::acknowledge(tx, secretId, noticedAt, call.actor.id))
            return {};
        return failure(ErrorCode::PreconditionFailed,
                       u"The secret has since been changed outside Secret Broker again, or is no "
                       u"longer marked as changed. Check its history."_s);
    });
}

} // namespace sb::services
