#include "server/identity/roles/removal_advice.h"

#include "server/identity/roles/holding_repository.h"
#include "server/identity/roles/user_role_repository.h"
#include "server/platform/common/permission_rules.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"
#include "shared/model/permission.h"

#include <algorithm>

#include <QLoggingCategory>

namespace sb::services {

using namespace Qt::StringLiterals;
using storage::Transaction;

namespace {

Q_LOGGING_CATEGORY(removalLog, "sb.storage")

struct RemovalFacts
{
    std::vector<api::LintFinding> shortages = {};
    storage::AccessHolders accesses = {};
};

QStringList shortageWarnings(const domain::Caller &caller, const RemovalFacts &before,
                             const RemovalFacts &after)
{
    QStringList warnings;
    for (const api::LintFinding &finding : after.shortages) {
        if (std::ranges::contains(before.shortages, finding))
            continue;
        // Lint findings require policy.edit, so other callers only get a generic warning.
        warnings.append(
            caller.holdsGlobally(model::permissions::policyEdit)
                ? u"Rule %1: %2"_s.arg(core::quoted(finding.policyName), finding.detail)
                : u"A rule now has too few approvers. Notify someone who can edit rules."_s);
    }
    return warnings;
}

QStringList runningAccessWarnings(const domain::Caller &caller, const RemovalFacts &before,
                                  const RemovalFacts &after)
{
    QStringList warnings;
    for (const auto &[id, holder] : after.accesses) {
        const auto former = before.accesses.find(id);
        if (former == before.accesses.end() || holder.rights.contains(former->second.rights))
            continue;
        warnings.append(
            domain::maySeePeople(caller)
                ? u"%1 still has timed access through request %2. End that access if it is no "
                  u"longer needed."_s.arg(core::quoted(holder.email), core::toText(id).first(8))
                : u"An affected user still has timed access. Notify someone who can manage users."_s);
    }
    return warnings;
}

template <typename Reader>
std::optional<RemovalFacts> tryToRead(const UnitOfWork &unitOfWork, const Reader &readFacts)
{
    try {
        return unitOfWork.read(readFacts);
    } catch (const storage::StorageError &error) {
        qCWarning(removalLog, "Could not check the effects of removing access: %s", error.what());
        return std::nullopt;
    }
}

} // namespace

api::AccessResponse RemovalAdvice::around(const domain::Caller &caller, const RemovalTarget &target,
                                          const Removal &remove) const
{
    std::optional<QUuid> userId = target.userId;
    bool canLoseApprover = true;
    const auto readFacts = [&](Transaction &tx) {
        return RemovalFacts{.shortages = canLoseApprover ? m_findShortages(tx)
                                                         : std::vector<api::LintFinding>(),
                            .accesses = storage::holdings::ofRunningAccesses(tx, userId)};
    };
    const auto before = tryToRead(m_unitOfWork, [&](Transaction &tx) {
        if (target.grantId)
            userId =
                storage::user_roles::find(tx, *target.grantId).value_or(api::UserRole()).userId;
        canLoseApprover =
            !userId ||
            storage::user_roles::powersOf(tx, *userId).contains(model::permissions::secretApprove);
        return readFacts(tx);
    });
    api::AccessResponse response = remove();
    if (!response.access)
        return response;
    QStringList &warnings = response.access->warnings;
    if (const auto after = before ? tryToRead(m_unitOfWork, readFacts) : std::nullopt)
        warnings += shortageWarnings(caller, *before, *after) +
                    runningAccessWarnings(caller, *before, *after);
    else
        warnings.append(u"The change was saved, but the server could not check for rules with too "
                        u"few approvers or for timed access that is still active."_s);
    warnings.removeDuplicates();
    return response;
}

} // namespace sb::services
