#include "server/maintenance/recovery.h"

#include "server/gitops/argocd_endpoint_repository.h"
#include "server/gitops/gitops_app_mapping_repository.h"
#include "server/gitops/gitops_audit.h"
#include "server/identity/second_factor/second_factor_repository.h"
#include "server/maintenance/lost_revocations.h"
#include "server/platform/transactions/audit_event_repository.h"
#include "server/requests/decide/newer_value_repository.h"
#include "server/requests/request_audit.h"
#include "shared/core/timestamp_text.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::Result;
using storage::EndedWork;
using storage::Transaction;

namespace {

const QString restoredReason = QStringLiteral("The database was restored to an earlier state.");
const QString possibleRewindReason = QStringLiteral(
    "The database may have gone back to an earlier state, so this change may already have run.");
const QString lostKeyReason = QStringLiteral("The encryption key in the key service was lost.");

/// Returns `summary` with the counts added, followed by an event for each closed request, value and
/// access.
std::vector<AuditEvent> eventsOfEnded(AuditEvent summary, const EndedWork &ended,
                                      const QString &reason)
{
    summary.metadata.insert(u"requests"_s, static_cast<qint64>(ended.requests.size()));
    summary.metadata.insert(u"values"_s, static_cast<qint64>(ended.values.size()));
    summary.metadata.insert(u"accesses"_s, static_cast<qint64>(ended.accesses.size()));
    summary.metadata.insert(u"logins"_s, ended.logins);
    summary.metadata.insert(u"invitations"_s, ended.invitations);
    summary.metadata.insert(u"enrollment_tokens"_s, ended.enrollments);
    std::vector<AuditEvent> events{std::move(summary)};
    for (const storage::EndedRequest &request : ended.requests)
        events.push_back(requestEvent(u"request.expire"_s, request.id,
                                      {{u"from"_s, request.statusBefore}, {u"reason"_s, reason}}));
    for (const storage::DeletedValue &value : ended.values)
        events.push_back({.action = u"wrap.expire"_s,
                          .resource = wrapResource(value.id),
                          .metadata = {{u"key_name"_s, value.keyName}},
                          .correlationId = value.requestId});
    for (const QUuid &id : ended.accesses)
        events.push_back(requestEvent(u"request.end_access"_s, id, {{u"reason"_s, reason}}));
    return events;
}

AuditEvent databaseEvent(const QString &action, const std::optional<core::Timestamp> &lastEventAt)
{
    AuditEvent event{.action = action, .resource = u"database:1"_s};
    if (lastEventAt)
        event.metadata.insert(u"last_event_at"_s,
                              QString::fromLatin1(core::toTextTn(*lastEventAt)));
    return event;
}

std::optional<core::Timestamp> newestEventTime(Transaction &tx)
{
    return storage::rewinds::findNewestEvent(tx).transform(
        [](const storage::SeenEvent &event) { return event.at; });
}

bool isProtected(Transaction &tx, const storage::DueChange &change)
{
    if (!change.isCheckedByAgents)
        return false;
    const storage::ClaimFacts facts = storage::newer_values::findForClaim(
        tx, {.requestId = change.id, .secretId = change.secretId});
    return facts.base.latest.exists.has_value() &&
           std::ranges::all_of(
               domain::basesOf(facts.base, facts.since.values),
               [](const api::BaseVersion &base) { return base.exists.has_value(); });
}

Audited<Recovered> recoverFrom(Transaction &tx, const storage::RestoreMark &mark)
{
    storage::rewinds::setMarker(tx);
    AuditEvent event = databaseEvent(storage::restoreAction, mark.lastEventAt);
    event.metadata.insert(u"kept_open"_s, mark.keepsOpen);
    if (mark.keepsOpen)
        return {{.lastEventAt = mark.lastEventAt}, std::move(event)};
    const EndedWork ended = storage::recovery::endOpenWork(tx, restoredReason, true);
    return {{.ended = ended, .lastEventAt = mark.lastEventAt},
            eventsOfEnded(std::move(event), ended, restoredReason)};
}

} // namespace

QString unfinishedRestoreFault(const storage::Database &database)
{
    Transaction tx(database.connection(), storage::Access::OneSelect);
    return storage::recovery::hasMark(tx)
               ? u"This database has not been fully restored. Run: sb-server migrate"_s
               : QString();
}

std::optional<Recovered> Recovery::finishRestore(const domain::CallContext &system) const
{
    using Outcome = MaybeAudited<std::optional<Recovered>>;
    const auto finish = [this](Transaction &tx) -> Result<Outcome> {
        storage::recovery::begin(tx);
        const auto mark = storage::recovery::takeMark(tx, m_database.connection());
        if (!mark)
            return Outcome();
        Audited<Recovered> done = recoverFrom(tx, *mark);
        done.value.revokedAgain = storage::lost_revocations::take(tx, m_database.connection());
        for (const storage::LostRevocation &lost : done.value.revokedAgain)
            done.events.append_range(revokeAgain(tx, lost));
        return Outcome{.value = std::move(done.value), .events = std::move(done.events)};
    };
    return m_unitOfWork.write(system, finish).value();
}

Recovered Recovery::recover(const domain::CallContext &system) const
{
    const auto endAll = [](Transaction &tx) -> Result<Audited<Recovered>> {
        storage::recovery::begin(tx);
        return recoverFrom(tx, {.lastEventAt = storage::rewinds::findLastKeptTime(tx)});
    };
    return m_unitOfWork.write(system, endAll).value();
}

bool Recovery::recoverIfLost(const domain::CallContext &system, const storage::SeenEvent &read,
                             const std::optional<QUuid> &written) const
{
    const auto endAll = [&](Transaction &tx) -> Result<MaybeAudited<bool>> {
        storage::recovery::begin(tx);
        if (!storage::rewinds::hasLostEvent(tx, read, written))
            return MaybeAudited<bool>();
        auto events = recoverFrom(tx, {.lastEventAt = newestEventTime(tx)}).events;
        events.front().metadata.insert(u"detected"_s, true);
        return MaybeAudited<bool>{.value = true, .events = std::move(events)};
    };
    return m_unitOfWork.write(system, endAll).value();
}

std::optional<EndedWork> Recovery::endUnprotectedChanges(const domain::CallContext &system) const
{
    using Outcome = MaybeAudited<std::optional<EndedWork>>;
    const auto end = [](Transaction &tx) -> Result<Outcome> {
        storage::recovery::begin(tx);
        if (storage::rewinds::hasMarker(tx))
            return Outcome();
        storage::rewinds::setMarker(tx);
        std::vector<QUuid> unprotected;
        for (const auto due = storage::rewinds::listDueChanges(tx);
             const storage::DueChange &change : due) {
            if (!isProtected(tx, change))
                unprotected.push_back(change.id);
        }
        const EndedWork ended =
            storage::recovery::endChanges(tx, possibleRewindReason, unprotected);
        return Outcome{.value = ended,
                       .events = eventsOfEnded(
                           databaseEvent(storage::possibleRewindAction, newestEventTime(tx)), ended,
                           possibleRewindReason)};
    };
    return m_unitOfWork.write(system, end).value();
}

KeyLosses Recovery::keyLosses() const
{
    return m_unitOfWork.read([](Transaction &tx) {
        return KeyLosses{.secondFactors = storage::recovery::listSecondFactors(tx),
                         .argocdServers = storage::recovery::listArgocdServers(tx)};
    });
}

EndedWork Recovery::giveUpKey(const domain::CallContext &system) const
{
    const auto giveUp = [](Transaction &tx) -> Result<Audited<EndedWork>> {
        storage::recovery::begin(tx);
        EndedWork ended = storage::recovery::endOpenWork(tx, lostKeyReason, false);
        auto events =
            eventsOfEnded(databaseEvent(u"database.new_key"_s, std::nullopt), ended, lostKeyReason);
        for (const storage::KeyUser &user : storage::recovery::listSecondFactors(tx)) {
            if (storage::second_factors::remove(tx, user.id))
                events.push_back({.action = u"second_factor.reset"_s,
                                  .resource = userResource(user.id),
                                  .metadata = {{u"email"_s, user.name}}});
        }
        // Remove the Argo CD servers, because their tokens were encrypted with the lost key, and a
        // server can't exist without its token.
        for (const storage::KeyUser &server : storage::recovery::listArgocdServers(tx)) {
            storage::argocd_endpoints::remove(tx, server.id);
            events.push_back({.action = u"argocd_endpoint.delete"_s,
                              .resource = endpointResource(server.id),
                              .metadata = {{u"name"_s, server.name}}});
            for (const auto &mapping : storage::app_mappings::removeByEndpoint(tx, server.id))
                events.push_back(mappingEvent(u"gitops_app_mapping.delete"_s, mapping));
        }
        storage::recovery::deleteKey(tx);
        return Audited<EndedWork>(std::move(ended), std::move(events));
    };
    return m_unitOfWork.write(system, giveUp).value();
}

} // namespace sb::services
