// Objections that a caller must accept before a protection is saved or removed.
#include "server/policies/protection/protection_plan.h"

namespace sb::domain {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

std::vector<api::Objection> objectionsTo(const api::Effect &effect, bool weaken)
{
    std::vector<api::Objection> objections;
    const auto add = [&](api::ObjectionCode code, const QString &text, bool isMixed = false) {
        objections.push_back({code, u"weaken"_s, weaken, text, isMixed});
    };
    if (effect.isMixed)
        add(api::ObjectionCode::Weaker, u"This replaces approvers or relaxes a setting."_s, true);
    else if (effect.isWeaker)
        add(api::ObjectionCode::Weaker,
            u"Some requests will have weaker rules or different approvers."_s);
    if (effect.takesFromEnvironment)
        add(api::ObjectionCode::TakesSecrets,
            u"The folder will be removed from its environment, so that environment's grants and "
            u"monitoring will no longer apply to it."_s);
    return objections;
}

std::vector<api::Objection> objectionsTo(const api::ProtectionInput &input,
                                         const ProtectedFolder &folder, const api::Effect &effect,
                                         const QString &shortage)
{
    std::vector<api::Objection> objections = objectionsTo(effect, input.weaken);
    if (folder.check.secrets == 0)
        objections.push_back({.code = api::ObjectionCode::CoversNothing,
                              .needs = u"anyway"_s,
                              .isAccepted = input.anyway,
                              .text = folder.check.text});
    // The server only learns about a group's members when they log in, so a shortage is accepted if
    // any groups are named.
    if (!shortage.isEmpty())
        objections.push_back({.code = api::ObjectionCode::TooFewApprovers,
                              .needs = u"anyway"_s,
                              .isAccepted = input.anyway || !input.approverGroups.isEmpty(),
                              .text = shortage});
    return objections;
}

Result<void> checkAccepted(const std::vector<api::Objection> &objections)
{
    QStringList refusals;
    for (const api::Objection &objection : objections) {
        if (!objection.isAccepted)
            refusals.append(u"%1 To continue, set “%2”."_s.arg(objection.text, objection.needs));
    }
    if (!refusals.isEmpty())
        return failure(ErrorCode::Conflict, refusals.join(u' '));
    return {};
}

} // namespace sb::domain
