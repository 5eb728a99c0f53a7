// How a change to the rules affects coverage. Includes only what the caller may list.
#pragma once

#include "shared/api/coverage.h"

namespace sb::api {

struct EffectRow : SecretFolder
{
    static constexpr QLatin1StringView schemaName{"EffectRow"};

    /// If requesters can choose among workflows, these show one of the choices that changed.
    FolderRules before = {};
    FolderRules after = {};
    /// True unless every requirement provably stays the same or gets stricter.
    bool isWeaker = false;
    /// True if some requirement gets stricter and the row isn't weaker.
    bool isStricter = false;
    /// The text that follows the folder's name, such as `needs no reason.` For a weaker row, it
    /// omits whatever gets stricter.
    QString change = {};
    /// A human-readable description of the whole row.
    QString text = {};
    /// True if the row counts as weaker only because of a trade-off, or because its approvers
    /// differ.
    bool isMixed = false;
    /// Replaces `change` if a weaker row also gets stricter or has different approvers:
    /// `Stricter: 2 approvals instead of 1. Also allows: longer access.`
    QString summary = {};
    /// Like `summary`, but including the folder's name and number of secrets. If set, it replaces
    /// `text`.
    QString summaryLine = {};

    bool operator==(const EffectRow &) const = default;

    [[nodiscard]] bool isRealLoss() const { return isWeaker && !isMixed; }

    /// The row's entry in Effect::displayLines.
    [[nodiscard]] const QString &displayLine() const
    {
        return summaryLine.isEmpty() ? text : summaryLine;
    }

    static constexpr auto fields()
    {
        return SecretFolder::fields().with(
            field("before", &EffectRow::before).readable(),
            field("after", &EffectRow::after).readable(),
            field("is_weaker", &EffectRow::isWeaker).readable(),
            field("is_stricter", &EffectRow::isStricter).readableIfSet(),
            field("change", &EffectRow::change).readableIfSet(),
            field("text", &EffectRow::text).readable(),
            field("is_mixed", &EffectRow::isMixed).readableIfSet(),
            field("summary", &EffectRow::summary).readableIfSet(),
            field("summary_line", &EffectRow::summaryLine).readableIfSet());
    }
};

/// The grants with a given role and scope, if they cover more or fewer secrets than before.
struct GrantGain
{
    static constexpr QLatin1StringView schemaName{"GrantGain"};

    QString role = {};
    /// Empty for a caller who may not see the grants of others.
    Scope scope = {};
    int secrets = 0;
    QString text = {};

    bool operator==(const GrantGain &) const = default;

    static constexpr auto fields()
    {
        return FieldList{field("role", &GrantGain::role).readable(),
                         field("scope", &GrantGain::scope).readable(),
                         field("secrets", &GrantGain::secrets).readable(),
                         field("text", &GrantGain::text).readable()};
    }
};

/// Whether a policy actually wins for the requests that it matches.
struct RuleDecision
{
    static constexpr QLatin1StringView schemaName{"RuleDecision"};

    QUuid policyId = {};
    /// The number of known secrets whose reads or changes the policy decides.
    int secrets = 0;
    /// The highest-ranked policy that wins instead, for some or all secrets.
    std::optional<QUuid> otherPolicyId = {};
    std::optional<int> otherPriority = {};
    /// True if the policy can't win for future secrets either, so lint reports it.
    bool isShadowed = false;
    QString text = {};

    bool operator==(const RuleDecision &) const = default;

    [[nodiscard]] bool isOutranked() const { return otherPolicyId && secrets == 0; }

    static constexpr auto fields()
    {
        using D = RuleDecision;
        return FieldList{field("policy_id", &D::policyId).readable(),
                         field("secrets", &D::secrets).readable(),
                         field("other_policy_id", &D::otherPolicyId).readableIfSet(),
                         field("other_priority", &D::otherPriority).readableIfSet(),
                         field("is_shadowed", &D::isShadowed).readableIfSet(),
                         field("text", &D::text).readable()};
    }
};

struct Effect
{
    static constexpr QLatin1StringView schemaName{"Effect"};

    /// Derived from the rules alone, so it also takes empty, unlisted and hidden folders into
    /// account.
    bool isWeaker = false;
    /// True if a place moves from one environment to another. Also derived from the rules alone.
    bool takesFromEnvironment = false;
    int weakerSecrets = 0;
    /// Includes `weakerSecrets`.
    int changedSecrets = 0;
    /// At most 1,000 rows, weaker ones first. A row without secrets is included only if it's
    /// weaker.
    std::vector<EffectRow> rows = {};
    std::vector<GrantGain> gains = {};
    std::vector<GrantGain> losses = {};
    /// Sentences about the first rows, gains and losses. Empty if nothing changes.
    QStringList lines = {};
    /// The last entry of `lines`, if a stricter rule doesn't apply to existing open requests or
    /// running timed accesses.
    QString keptRules = {};
    /// The entries of `lines` that say which keys become plain or hidden, in which folders, and who
    /// will see them. Clients must not shorten or collapse them.
    QStringList plainLines = {};
    /// Checks of the policies, targets and grants that the change wrote, with mistakes first.
    std::vector<PathCheck> paths = {};
    /// One entry for each active policy that the change wrote, or whose workflow it wrote.
    std::vector<RuleDecision> decisions = {};
    /// True if the caller isn't allowed to list every secret.
    bool isPartial = false;
    /// True if the effect is weaker, but every weaker folder is mixed (see EffectRow::isMixed) and
    /// visible to the caller.
    bool isMixed = false;
    /// Replaces `lines` if any row has a summary.
    QStringList summaryLines = {};

    bool operator==(const Effect &) const = default;

    [[nodiscard]] bool isRealLoss() const { return isWeaker && !isMixed; }

    [[nodiscard]] const QStringList &displayLines() const
    {
        return summaryLines.isEmpty() ? lines : summaryLines;
    }

    static constexpr auto fields()
    {
        return FieldList{field("is_weaker", &Effect::isWeaker).readable(),
                         field("takes_from_environment", &Effect::takesFromEnvironment).readable(),
                         field("weaker_secrets", &Effect::weakerSecrets).readable(),
                         field("changed_secrets", &Effect::changedSecrets).readable(),
                         field("rows", &Effect::rows).readable(),
                         field("gains", &Effect::gains).readable(),
                         field("losses", &Effect::losses).readableIfSet(),
                         field("lines", &Effect::lines).readable(),
                         field("kept_rules", &Effect::keptRules).readableIfSet(),
                         field("plain_lines", &Effect::plainLines).readableIfSet(),
                         field("paths", &Effect::paths).readable(),
                         field("decisions", &Effect::decisions).readableIfSet(),
                         field("is_partial", &Effect::isPartial).readable(),
                         field("is_mixed", &Effect::isMixed).readableIfSet(),
                         field("summary_lines", &Effect::summaryLines).readableIfSet()};
    }
};

/// The response to changing an object whose type has no warnings.
template <HasFields Object> struct WithEffect : Object
{
    /// Unset if the change makes no difference to any secret or folder.
    std::optional<Effect> effect = {};

    static constexpr auto fields()
    {
        return Object::fields().with(field("effect", &WithEffect::effect).readableIfSet());
    }
};

/// The response to a change that has no object to return.
struct EffectResponse
{
    std::optional<Effect> effect = {};
    /// After a series of changes: maps each call's `new_id` to the real ID of the object that it
    /// created.
    QJsonObject newIds = {};

    static constexpr auto fields()
    {
        return FieldList{field("effect", &EffectResponse::effect).readable(),
                         field("new_ids", &EffectResponse::newIds).readableIfSet()};
    }
};

} // namespace sb::api
