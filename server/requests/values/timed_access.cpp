#include "server/requests/values/timed_access.h"

#include "server/requests/request_audit.h"
#include "server/requests/request_visibility.h"
#include "server/requests/sets/set_access.h"
#include "server/requests/values/timed_access_rules.h"
#include "shared/api/request_warnings.h"
#include "shared/core/wording.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::failure;
using core::Result;
using domain::AccessRequest;
using storage::Transaction;

AccessRequest TimedAccess::firstOf(Transaction &tx, const AccessRequest &request) const
{
    return request.accessRequestId
               ? storage::requests::find(tx, *request.accessRequestId).value_or(request)
               : request;
}

Result<Submission> TimedAccess::prepareRepeatReveal(Transaction &tx,
                                                    const domain::CallContext &call,
                                                    const QUuid &id, const QStringList &keys) const
{
    const auto named = ifVisible(storage::requests::find(tx, id), call.actor);
    if (!named)
        return failure(named);
    const AccessRequest first = firstOf(tx, *named);
    auto allowed = domain::checkMayRevealAgain(first, call.actor);
    if (allowed)
        allowed = domain::checkAccessRuns(first);
    for (const QString &key : keys) {
        if (allowed && !first.targetKeys.isEmpty() && !first.targetKeys.contains(key))
            allowed =
                failure(core::ErrorCode::InvalidValue,
                        u"Your access does not cover the key %1. Create a request for it."_s.arg(
                            core::quoted(key)),
                        u"/target_keys"_s);
    }
    if (!allowed)
        return auditedRefusal(allowed.error(), u"request.reveal_again"_s, requestResource(id), id);
    Submission repeatReveal;
    repeatReveal.type = domain::RequestType::Read;
    repeatReveal.targetProviderType = first.targetProviderType;
    repeatReveal.targetProviderConfig = first.targetProviderConfig;
    repeatReveal.targetSecretRef = first.targetSecretRef;
    repeatReveal.targetKeys = keys.isEmpty() ? named->targetKeys : keys;
    repeatReveal.clusterName = first.clusterName;
    repeatReveal.projectId = first.projectId;
    repeatReveal.environment = first.environment;
    repeatReveal.accessRequestId = first.id;
    return repeatReveal;
}

Result<AccessRequest> TimedAccess::revealAgain(const domain::CallContext &call, const QUuid &id,
                                               const QStringList &keys) const
{
    const auto repeatReveal = m_unitOfWork.read(
        call, [&](Transaction &tx) { return prepareRepeatReveal(tx, call, id, keys); });
    if (!repeatReveal)
        return failure(repeatReveal);
    return m_submission.submit(call, *repeatReveal);
}

Result<AccessRequest> TimedAccess::end(const domain::CallContext &call, const QUuid &id) const
{
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<AccessRequest>> {
        const auto refuse = [&](const core::Error &why) {
            return auditedRefusal(why, u"request.end_access"_s, requestResource(id), id);
        };
        const auto named = ifVisible(storage::requests::find(tx, id), call.actor);
        if (!named)
            return failure(named);
        const AccessRequest first = firstOf(tx, *named);
        if (const auto allowed = domain::checkMayEndAccess(first, call.actor); !allowed)
            return refuse(allowed.error());
        EndedAccesses ended = endAccessesOfSet(tx, call.actor, *named, first);
        if (ended.events.empty())
            return refuse(domain::whyNoAccessEnded(first, ended.remaining));
        auto details = m_query.details(tx, call, id);
        if (!details)
            return failure(details);
        // Report this as a warning, because an error would roll back the accesses that were ended.
        if (ended.remaining > 0)
            api::addWarning(*details, {.code = u"access_remains"_s,
                                       .level = u"danger"_s,
                                       .text = domain::remainingAccessText(ended.remaining)});
        return Audited<AccessRequest>(std::move(*details), std::move(ended.events));
    });
}

} // namespace sb::services
