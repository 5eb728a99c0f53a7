// Objections that a caller must accept before a protection is saved or removed.
#include "server/policies/protection/protection_plan.h"

namespace sb::domain {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

/// Describes an effect that counts as weaker even though no connected store gets a weaker workflow.
QString indirectLossText(const api::Effect &effect)
{
    QStringList sentences;
    for (const api::EffectRow &row : effect.rows) {
        if (row.isWeaker)
            sentences.append(row.storeId.isNull()
                                 ? u"This weakens the rules for a store that isn't connected yet."_s
                                 : u"This lets more people approve alone in an emergency."_s);
    }
    sentences.removeDuplicates();
    return sentences.isEmpty() ? u"This weakens the rules for folders that you can't list."_s
                               : sentences.join(u' ');
}

} // namespace

std::vector<api::Objection> objectionsTo(const api::Effect &effect, bool weaken)
{
    std::vector<api::Objection> objections;
    const auto add = [&](api::ObjectionCode code, const QString &text, bool isMixed = false) {
        objections.push_back({code, u"weaken"_s, weaken, text, isMixed});
    };
    // Mark this objection as accepted, because earlier releases saved such changes without
    // `weaken`, and scripts rely on that.
    if (effect.isWeaker && !effect.hasWeakerWorkflow)
        objections.push_back({api::ObjectionCode::Weaker, u"weaken"_s, true,
                              indirectLossText(effect), effect.isMixed});
    else if (effect.isMixed)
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
