#include "console/requests/text/considered_policy_columns.h"

#include "console/style/tr.h"
#include "shared/core/uuid_text.h"

namespace sb::console {

using namespace Qt::StringLiterals;
using api::ConsideredPolicy;

namespace {

QString policyOutcomeText(const ConsideredPolicy &policy)
{
    if (policy.outcome == api::PolicyOutcome::Matched)
        return tr("applies");
    if (policy.outcome == api::PolicyOutcome::Mismatch)
        return tr("does not match");
    if (policy.outcome == api::PolicyOutcome::Disabled)
        return tr("disabled");
    if (policy.outcome == api::PolicyOutcome::WorkflowDisabled)
        return tr("workflow disabled");
    if (policy.outcome == api::PolicyOutcome::Lower)
        return tr("lower priority");
    return policy.outcome.text();
}

QString whyText(const ConsideredPolicy &policy, const NameOf &projectName)
{
    QStringList reasons;
    for (const api::SelectorMismatch &mismatch : policy.mismatches)
        reasons.append(differenceText(mismatch, projectName));
    return reasons.join(u"; "_s);
}

Tone outcomeTone(const ConsideredPolicy &policy)
{
    return policy.outcome == api::PolicyOutcome::Matched ? Tone::Good : Tone::Muted;
}

} // namespace

std::vector<Column<ConsideredPolicy>> consideredPolicyColumns(const NameOf &projectName)
{
    return {
        {.id = u"outcome"_s,
         .title = tr("Outcome"),
         .text = policyOutcomeText,
         .width = 144,
         .tone = outcomeTone,
         .icon =
             [](const ConsideredPolicy &row) {
                 return row.outcome == api::PolicyOutcome::Matched ? u"done"_s : u"cancel"_s;
             }},
        {.id = u"priority"_s,
         .title = tr("Priority"),
         .text = [](const ConsideredPolicy &row) { return QString::number(row.priority); },
         .width = 80,
         .alignment = Qt::AlignRight | Qt::AlignVCenter,
         .less = [](const ConsideredPolicy &left,
                    const ConsideredPolicy &right) { return left.priority < right.priority; }},
        {.id = u"policy"_s,
         .title = tr("Rule"),
         .text = [](const ConsideredPolicy &row) { return row.name; },
         .width = 200,
         .isName = true},
        {.id = u"why"_s,
         .title = tr("Difference"),
         .text = [projectName](const ConsideredPolicy &row) { return whyText(row, projectName); },
         .width = 400},
    };
}

} // namespace sb::console
