#include "shared/api/emergency.h"

#include "shared/core/person_text.h"
#include "shared/core/wording.h"

namespace sb::api {

using namespace Qt::StringLiterals;

QString emergencyText(const Emergency &emergency)
{
    return u"%1 gave emergency approval without a vote: “%2”"_s.arg(
        core::personText(emergency.userName, emergency.userEmail), emergency.reason);
}

QString reviewText(const Emergency &emergency)
{
    if (emergency.reviewedAt)
        return u"Closed by %1: “%2”"_s.arg(
            core::personText(emergency.reviewerName, emergency.reviewerEmail),
            emergency.reviewComment);
    if (emergency.reviewers.isEmpty())
        return u"Open, but no one can close it. Ask an administrator to make someone else an "
               u"approver for this request."_s;
    return u"Open. Can be closed by: %1"_s.arg(emergency.reviewers.join(u", "_s));
}

QString emergencyRoleText(const QString &roleName, const QStringList &holders)
{
    if (roleName.isEmpty())
        return {};
    if (holders.isEmpty())
        return u"No one has the %1 role for this request. Ask an administrator to grant it."_s.arg(
            core::quoted(roleName));
    return u"%1 (role %2)"_s.arg(holders.join(u", "_s), core::quoted(roleName));
}

} // namespace sb::api
