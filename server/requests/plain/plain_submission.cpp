#include "server/requests/plain/plain_submission.h"

#include "server/inventory/plain_value_repository.h"
#include "server/requests/access_request_repository.h"
#include "server/requests/plain/plain_change_rules.h"
#include "shared/checks/reason_check.h"
#include "shared/core/wording.h"

#include <algorithm>

namespace sb::services {

using namespace Qt::StringLiterals;
using domain::AccessRequest;

QStringList findListedKeys(storage::Transaction &tx, const AccessRequest &change,
                           const QStringList &listed)
{
    QStringList keys = domain::listedKeysOf(change, listed, false);
    if (!keys.isEmpty() || !change.secretId)
        return keys;
    // In some stores, `value` is an ordinary key unless the secret holds a single value.
    keys = domain::listedKeysOf(change, listed, true);
    const QUuid id = *change.secretId;
    return !keys.isEmpty() && storage::plain_values::find(tx, {id}).value(id).current.isOneValue
               ? keys
               : QStringList();
}

core::Result<void> checkReasonHasNoSecret(const Submission &submission, const AccessRequest &change)
{
    for (const SubmittedValue &value : submission.values) {
        if (auto clean = checks::checkReason(submission.justification, value.value);
            !clean && !domain::plainCopyOf(change, value.keyName, value.value))
            return clean;
    }
    return {};
}

core::Result<void> checkPlainValuesAreEntered(const Submission &submission,
                                              const AccessRequest &change)
{
    for (const SubmittedValue &value : submission.values) {
        // Use the request's list, because a correction asks again for a value that is missing.
        const bool isAsked = std::ranges::any_of(change.askedValues, [&](const auto &asked) {
            return asked.keyName == value.keyName && !asked.enteredAt;
        });
        if ((value.generate || isAsked) && change.plainKeys.contains(value.keyName))
            return core::failure(
                core::ErrorCode::InvalidValue,
                u"%1 is a plain key, so its value won't stay secret. Enter the value yourself, or "
                u"ask an administrator to hide the key."_s.arg(core::quoted(value.keyName)),
                value.pointer);
    }
    return {};
}

void keepEarlierValuesHidden(storage::Transaction &tx, const Submission &submission,
                             AccessRequest &change)
{
    const auto earlierId = change.undoesId ? change.undoesId : change.correctsId;
    if (!earlierId || change.plainKeys.isEmpty())
        return;
    const auto earlier = storage::requests::find(tx, *earlierId);
    change.plainKeys.removeIf([&](const QString &key) {
        const auto sent = std::ranges::find(submission.values, key, &SubmittedValue::keyName);
        const bool isEarlierValue =
            change.undoesId || (sent != submission.values.end() && sent->isKept);
        return isEarlierValue && !(earlier && earlier->plainKeys.contains(key));
    });
}

} // namespace sb::services
