#include "cli/config/policy_order.h"

#include "shared/core/wording.h"

#include <map>

#include <QHash>
#include <QSet>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

QHash<QString, qsizetype> positionsByName(const QJsonArray &policies)
{
    QHash<QString, qsizetype> positions;
    for (qsizetype at = 0; at < policies.size(); ++at)
        positions.insert(policies[at]["name"_L1].toString(), at);
    return positions;
}

} // namespace

std::set<int> prioritiesOutOfOrder(const ConfigDocument &current, const ConfigDocument &wanted)
{
    struct Tier
    {
        qsizetype lastRank = -1;
        bool isInOrder = true;
        QSet<QString> workflows = {};
    };

    const QJsonArray existing = current.policies.value_or(QJsonArray());
    const auto ranks = positionsByName(existing);
    const qsizetype rankOfNew = existing.size();
    std::map<int, Tier> tiers;
    std::set<int> priorities;
    for (const QJsonValue &policy : wanted.policies.value_or(QJsonArray())) {
        if (!policy["enabled"_L1].toBool())
            continue;
        const int priority = policy["priority"_L1].toInt();
        const qsizetype rank = ranks.value(policy["name"_L1].toString(), rankOfNew);
        // Ties are decided by age, which a priority change doesn't reset, so a moved policy can
        // land anywhere in its new tier.
        const bool isMoved = rank != rankOfNew && existing[rank]["priority"_L1].toInt() != priority;
        Tier &tier = tiers[priority];
        tier.isInOrder = tier.isInOrder && !isMoved && rank >= tier.lastRank;
        tier.lastRank = rank;
        tier.workflows.insert(policy["workflow"_L1].toString());
        if (!tier.isInOrder && tier.workflows.size() > 1)
            priorities.insert(priority);
    }
    return priorities;
}

std::vector<ConfigFinding> orderWarnings(const ConfigSource &source,
                                         const std::vector<api::PolicyTie> &ties)
{
    const auto positions = positionsByName(source.document().policies.value_or(QJsonArray()));
    std::vector<ConfigFinding> warnings;
    QSet<QString> reported;
    for (const auto &[winner, loser] : ties) {
        if (!positions.contains(loser) || positions.value(winner, -1) < positions.value(loser) ||
            reported.contains(loser))
            continue;
        reported.insert(loser);
        warnings.push_back(
            {.position = source.positionOf(StepObject::Policy, loser),
             .subject = subjectOf(StepObject::Policy, loser),
             .text =
                 u"This policy is listed before %1, but %1 takes precedence where they overlap. "
                 u"Both have the same priority, and existing policies keep their order. Raise this "
                 u"policy's priority, or list it after %1."_s.arg(core::quoted(winner))});
    }
    return warnings;
}

ConfigFinding uncheckedOrderWarning(const std::set<int> &priorities)
{
    QStringList numbers;
    for (const int priority : priorities)
        numbers.append(QString::number(priority));
    return {
        .text =
            u"Policies with priority %1 may not be evaluated in the order listed, and the server "
            u"did not check whether they overlap. Give overlapping policies different priorities, "
            u"or list them in the order shown by “sbctl policy list”, with new ones last."_s.arg(
                core::alternatives(numbers))};
}

} // namespace sb::cli
