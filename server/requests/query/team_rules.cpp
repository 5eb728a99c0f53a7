#include "server/requests/query/team_rules.h"

#include "server/requests/query/patch_outcome.h"

#include <algorithm>

namespace sb::domain {

using namespace Qt::StringLiterals;

bool isFinishedChange(const api::AccessRequest &request)
{
    return request.isPatch() &&
           (request.status == RequestStatus::Executed || request.outcome == unknownOutcome);
}

bool mayShareReason(const api::AccessRequest &request)
{
    return request.isPatch() && !request.isSigned() && request.askedValues.empty();
}

bool mayShareReason(const AccessRequest &correction, const AccessRequest &corrected)
{
    const bool isSameReason = correction.justification == corrected.justification;
    // The earlier reason was allowed to contain a value that was plain then.
    const bool hidesKeptValue = std::ranges::any_of(correction.keptKeys, [&](const QString &key) {
        return corrected.plainKeys.contains(key) && !correction.plainKeys.contains(key);
    });
    return mayShareReason(correction) && !hidesKeptValue &&
           (isSameReason ? corrected.sharesReason : correction.keptKeys.isEmpty());
}

QString withoutCopySource(const QString &reason)
{
    const qsizetype start = reason.indexOf("(copy from "_L1);
    return start < 0 ? reason : reason.first(start).trimmed();
}

} // namespace sb::domain
