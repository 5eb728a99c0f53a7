#include "server/maintenance/recovery.h"

#include "server/gitops/argocd_endpoint_repository.h"
#include "server/gitops/gitops_app_mapping_repository.h"
#include "server/gitops/gitops_audit.h"
#include "server/identity/second_factor/second_factor_repository.h"
#include "server/platform/transactions/audit_event_repository.h"
#include "server/requests/request_audit.h"
#include "shared/core/timestamp_text.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::Result;
using storage::EndedWork;
using storage::Transaction;

namespace {

const QString restoredReason = QStringLiteral("The database was restored to an earlier state.");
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

Audited<Recovered> recoverFrom(Transaction &tx, const storage::RestoreMark &mark)
{
    AuditEvent event{.action = storage::restoreAction,
                     .resource = u"database:1"_s,
                     .metadata = {{u"kept_open"_s, mark.keepsOpen}}};
    if (mark.lastEventAt)
        event.metadata.insert(u"last_event_at"_s,
                              QString::fromLatin1(core::toTextTn(*mark.lastEventAt)));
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
        return Outcome{.value = std::move(done.value), .events = std::move(done.events)};
    };
    return m_unitOfWork.write(system, finish).value();
}

Recovered Recovery::recover(const domain::CallContext &system) const
{
    const auto endAll = [](Transaction &tx) -> Result<Audited<Recovered>> {
        storage::recovery::begin(tx);
        return recoverFrom(tx, {.lastEventAt = storage::recovery::lastEventTime(tx)});
    };
    return m_unitOfWork.write(system, endAll).value();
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
        auto events = eventsOfEnded({.action = u"database.new_key"_s, .resource = u"database:1"_s},
                                    ended, lostKeyReason);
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
