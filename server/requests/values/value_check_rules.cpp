#include "server/requests/values/value_check_rules.h"

#include "server/requests/decide/approval_rules.h"
#include "server/requests/decide/emergency_rules.h"
#include "server/requests/values/asked_value_rules.h"

#include <algorithm>

namespace sb::domain {

using namespace Qt::StringLiterals;

QString checkedValuesText(qsizetype checked, qsizetype total)
{
    if (checked < total)
        return (checked == 1 ? u"%1 of %2 values was checked for common mistakes."_s
                             : u"%1 of %2 values were checked for common mistakes."_s)
            .arg(checked)
            .arg(total);
    return total == 1 ? u"The value was checked for common mistakes only."_s
                      : u"The values were checked for common mistakes only."_s;
}

bool isIndependentApprover(const Caller &caller, const AccessRequest &request)
{
    if (caller.id == request.requesterId || isSupplier(request, caller.id))
        return false;
    return checkIsVoter(caller, request) || holdsEmergencyRole(caller, request);
}

bool maySeeValueChecks(const Caller &caller, const AccessRequest &request, core::Timestamp now)
{
    const bool canHaveResults =
        request.isPatch() && !request.undoesId && !request.deletesSecret && !request.isSigned();
    return canHaveResults && request.isPending() && request.expiresAt > now &&
           isIndependentApprover(caller, request);
}

api::ValueChecks valueChecksOf(const api::AccessRequest &request,
                               const QHash<QString, checks::CheckResult> &results,
                               core::Timestamp now)
{
    api::ValueChecks shown;
    for (const QString &key : request.targetKeys) {
        if (!results.contains(key))
            continue;
        shown.checkedKeys.append(key);
        std::ranges::move(checks::findingsOf(key, results.value(key), now),
                          std::back_inserter(shown.findings));
    }
    shown.summaryText = checkedValuesText(shown.checkedKeys.size(),
                                          request.targetKeys.size() - request.removedKeys.size());
    return shown;
}

} // namespace sb::domain
