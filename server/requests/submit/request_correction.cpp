#include "server/requests/submit/request_correction.h"

#include "server/inventory/secret_identity_repository.h"
#include "server/platform/common/not_found.h"
#include "server/requests/decide/comment_rules.h"
#include "server/requests/query/team_rules.h"
#include "server/requests/request_audit.h"
#include "server/requests/request_permissions.h"
#include "server/requests/request_transitions.h"
#include "server/requests/sets/set_membership.h"
#include "server/requests/submit/request_submission.h"
#include "server/requests/submit/request_values.h"
#include "server/requests/submit/time_rules.h"
#include "server/requests/submit/value_types.h"
#include "server/requests/values/secret_wrap_repository.h"
#include "shared/core/clock.h"
#include "shared/core/wording.h"
#include "shared/lock/order_request.h"

#include <algorithm>

#include <QJsonArray>

namespace sb::services {

using namespace Qt::StringLiterals;
using core::failure;
using core::Result;
using domain::AccessRequest;
using domain::SecretWrap;
using storage::Transaction;

namespace {

/// The audit trail records a correction as a withdrawal followed by a submission.
const QString withdrawalAction = u"request.cancel"_s;

/// Whether somebody has yet to enter the value of the key. A correction that keeps such a key asks
/// for the value again.
bool waitsForKey(const AccessRequest &request, const QString &key)
{
    return std::any_of(
        request.askedValues.begin(), request.askedValues.end(),
        [&](const api::AskedValue &one) { return one.keyName == key && !one.enteredAt; });
}

core::Failure refusedCorrection(const core::Error &why, const QUuid &id)
{
    return auditedRefusal(why, withdrawalAction, requestResource(id), id);
}

} // namespace

Result<AccessRequest> RequestCorrection::findCorrectable(Transaction &tx,
                                                         const domain::CallContext &call,
                                                         const QUuid &id) const
{
    auto opened = storage::requests::open(tx, id);
    if (!opened || !domain::maySee(call.actor, opened->request))
        return notVisible(u"request");
    if (const auto may = domain::checkMayCorrect(opened->request, opened->isOverdue, call.actor);
        !may)
        return refusedCorrection(may.error(), id);
    return std::move(opened->request);
}

Result<std::vector<SecretWrap>> RequestCorrection::findKept(Transaction &tx,
                                                            const domain::CallContext &call,
                                                            const Submission &submission) const
{
    const auto corrected = findCorrectable(tx, call, submission.correctsId.value());
    if (!corrected)
        return failure(corrected);
    // The wraps of a read hold values from the store, which a correction must not keep.
    const auto stored = corrected->isPatch() ? storage::wraps::listByRequest(tx, corrected->id)
                                             : std::vector<SecretWrap>();
    std::vector<SecretWrap> kept;
    for (const SubmittedValue &value : submission.values) {
        if (!value.isKept || waitsForKey(*corrected, value.keyName))
            continue;
        // The values of a signed request are sealed for the agent. If one were kept, the agent
        // would write the sealed bytes as the value.
        if (corrected->isSigned())
            return failure(core::ErrorCode::InvalidValue,
                           lock::notPossibleText.arg(u"Keeping a value"_s), value.pointer);
        const auto same = std::find_if(stored.begin(), stored.end(), [&](const SecretWrap &wrap) {
            return wrap.keyName == value.keyName;
        });
        if (same == stored.end())
            return failure(core::ErrorCode::InvalidValue,
                           u"The request you are correcting has no value for %1. Enter one."_s.arg(
                               core::quoted(value.keyName)),
                           value.pointer);
        kept.push_back(storage::wraps::find(tx, same->id).value());
        // If this runs inside an enclosing transaction, the request can end between two statements,
        // which shreds its values.
        if (kept.back().shreddedAt)
            return failure(core::ErrorCode::NotPending, u"This request was just closed."_s);
    }
    return kept;
}

Result<std::vector<SubmittedValue>> RequestCorrection::openKept(const domain::CallContext &call,
                                                                const Submission &submission) const
{
    const auto wraps =
        m_unitOfWork.read(call, [&](Transaction &tx) { return findKept(tx, call, submission); });
    if (!wraps)
        return failure(wraps);
    std::vector<SubmittedValue> values;
    crypto::WrapOpener opener(m_kms);
    for (const SecretWrap &wrap : *wraps) {
        auto value = openValue(opener, wrap);
        if (!value)
            return failure(value);
        values.push_back({.keyName = wrap.keyName,
                          .value = std::move(*value),
                          .checkResult = m_checker.resultOf(wrap)});
    }
    return values;
}

Result<AuditEvent> RequestCorrection::withdraw(Transaction &tx, const domain::CallContext &call,
                                               const Submission &submission,
                                               AccessRequest &correction) const
{
    const QUuid id = submission.correctsId.value();
    if (!storage::requests::lock(tx, id))
        return notVisible(u"request");
    const auto corrected = findCorrectable(tx, call, id);
    if (!corrected)
        return failure(corrected);
    if (const auto inherited = inheritSet(tx, *corrected, correction); !inherited)
        return failure(inherited);
    if (const auto time = domain::checkNotBefore(correction, core::SystemClock().now()); !time)
        return failure(time);
    QStringList &keptKeys = correction.keptKeys;
    for (const SubmittedValue &value : submission.values) {
        if (!value.isKept || waitsForKey(*corrected, value.keyName))
            continue;
        // A value can only be kept for the same secret. Otherwise, someone who has the requester's
        // login but doesn't know the value could copy it to a secret that they can read.
        if (keptKeys.isEmpty() && storage::secret_identity::mainIdOf(
                                      tx, corrected->secretId.value()) != correction.secretId)
            return failure(
                core::ErrorCode::InvalidValue,
                u"A value cannot be carried over to a different secret. Enter it again."_s,
                value.pointer);
        keptKeys.append(value.keyName);
    }
    if (const auto typed = keepValueTypes(*corrected, correction); !typed)
        return failure(typed);
    correction.sharesReason = domain::mayShareReason(correction, *corrected);
    auto metadata = m_stop.end(tx, *corrected, domain::RequestStatus::Cancelled);
    if (!metadata)
        return refusedCorrection(metadata.error(), id);
    storage::requests::nameCorrection(tx, id, correction.id);
    metadata->insert(u"corrected_by_id"_s, core::toText(correction.id));
    metadata->insert(u"kept_keys"_s, QJsonArray::fromStringList(keptKeys));
    return decisionEvent(withdrawalAction, *corrected, *metadata);
}

} // namespace sb::services
