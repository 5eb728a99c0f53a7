#include "server/policies/coverage/folder_slice.h"

#include "server/platform/common/selector_keys.h"
#include "server/policies/coverage/rule_index.h"

#include <algorithm>

namespace sb::domain {

using api::Policy;

namespace {

QString prefixOfPolicy(const Policy &policy)
{
    return scopeValue(policy.selector, refPrefixKey);
}

bool overlapsFolder(const QString &prefix, const QString &folder)
{
    const qsizetype length = std::min(prefix.size(), folder.size());
    return prefix.first(length).compare(folder.first(length), Qt::CaseInsensitive) == 0;
}

/// Returns the longest common prefix, up to the first non-ASCII character. Qt and PostgreSQL fold
/// the case of non-ASCII characters differently.
QString commonAsciiPrefix(const QStringList &prefixes)
{
    constexpr char16_t maxAscii = 0x7f;
    QString common = prefixes.value(0);
    for (const QString &prefix : prefixes) {
        const auto end = std::ranges::mismatch(prefix, common, [](QChar left, QChar right) {
            return left == right && left.unicode() <= maxAscii;
        });
        common.truncate(end.in1 - prefix.begin());
    }
    return common;
}

/// Returns the IDs of the objects that were added, edited or removed.
template <typename Object>
QSet<QUuid> changedIds(const std::vector<Object> &before, const std::vector<Object> &after)
{
    QHash<QUuid, const Object *> remaining;
    for (const Object &object : before)
        remaining.insert(object.id, &object);
    QSet<QUuid> changed;
    for (const Object &object : after) {
        if (const Object *old = remaining.take(object.id); !old || *old != object)
            changed.insert(object.id);
    }
    return changed + QSet<QUuid>(remaining.keyBegin(), remaining.keyEnd());
}

/// Adds the store and mount that the policy mentions to `mentions`. Comparing two rule sets
/// takes these into account regardless of the policy's prefix.
void addMentions(const Policy &policy, QSet<QStringList> &mentions)
{
    const api::Selector &selector = policy.selector;
    if (policy.enabled)
        mentions.insert({scopeValue(selector, mountKey), scopeValue(selector, providerKey),
                         scopeValue(selector, clusterKey)});
}

/// Returns whether the policy names a store that doesn't exist yet, without a store type.
/// PlaceSearch evaluates such a policy for the store types of all targets, in any folder.
bool awaitsUntypedStore(const RuleSet &rules, const Policy &policy)
{
    const QString name = scopeValue(policy.selector, clusterKey);
    return policy.enabled && !policy.selector.contains(providerKey) &&
           std::ranges::none_of(rules.stores, [&](const RuleStore &store) {
               return name.isEmpty() || store.names.contains(name);
           });
}

} // namespace

QString commonFolder(const std::vector<Policy> &policies, const QSet<QUuid> &ids)
{
    QStringList prefixes;
    for (const Policy &policy : policies) {
        if (ids.contains(policy.id))
            prefixes.append(prefixOfPolicy(policy));
    }
    return commonAsciiPrefix(prefixes);
}

std::optional<QString> changedFolder(const RuleSet &before, const RuleSet &after)
{
    // If the stores differ, any path may be affected. For example, a policy can add or remove one
    // of RuleStore::unknownNames, which blocks or unblocks requests in other folders too.
    if (before.stores != after.stores)
        return QString();
    const QSet<QUuid> workflows = changedIds(before.workflows, after.workflows);
    const QSet<QUuid> policies = changedIds(before.policies, after.policies);
    QStringList prefixes;
    for (const RuleSet *rules : {&before, &after}) {
        for (const api::Workflow &workflow : rules->workflows) {
            if (workflow.isDefault && workflows.contains(workflow.id))
                return QString();
        }
        for (const Policy &policy : rules->policies) {
            if (policies.contains(policy.id) || workflows.contains(policy.workflowId))
                prefixes.append(prefixOfPolicy(policy));
        }
    }
    if (prefixes.isEmpty())
        return std::nullopt;
    return commonAsciiPrefix(prefixes);
}

void sliceForEffect(RuleSet &before, RuleSet &after, const QString &folder)
{
    // A policy isn't worth keeping just because it applies to any store and mount, so treat that
    // combination as already mentioned.
    const QStringList anyMountTypeAndStore{QString(), QString(), QString()};
    QSet<QStringList> mentions{anyMountTypeAndStore};
    QSet<QUuid> unneeded;
    // Checking the path of a rule for `shop/` also involves the rules under `/shop/`, so keep those
    // rules too.
    const QString rooted = u'/' + folder;
    for (const Policy &policy : after.policies) {
        const QString prefix = prefixOfPolicy(policy);
        if (overlapsFolder(prefix, folder) || prefix.startsWith(rooted))
            continue;
        const qsizetype known = mentions.size();
        addMentions(policy, mentions);
        if (mentions.size() == known)
            unneeded.insert(policy.id);
    }
    const auto isUnneeded = [&](const Policy &policy) { return unneeded.contains(policy.id); };
    std::erase_if(before.policies, isUnneeded);
    std::erase_if(after.policies, isUnneeded);
}

void sliceForLint(RuleSet &rules, const QString &folder)
{
    std::erase_if(rules.policies, [&](const Policy &policy) {
        return !overlapsFolder(prefixOfPolicy(policy), folder);
    });
    std::erase_if(rules.claims, [&](const EnvironmentClaim &claim) {
        return !overlapsFolder(claim.target.secretRefPrefix, folder);
    });
}

bool isLintConclusive(const RuleSet &slice, const QString &folder, const QSet<QUuid> &subjects,
                      const std::vector<api::LintFinding> &findings)
{
    QSet<QUuid> broader;
    for (const Policy &policy : slice.policies) {
        if (awaitsUntypedStore(slice, policy))
            return false;
        if (prefixOfPolicy(policy).size() < folder.size())
            broader.insert(policy.id);
    }
    // Findings about a broader policy also depend on other folders. If that policy appears dead or
    // shadowed in the slice, the lint skipped its other checks, which might have mentioned a
    // subject.
    return std::ranges::none_of(findings, [&](const api::LintFinding &finding) {
        // Whether the lint suggests a condition for a broader policy depends on all of that
        // policy's places, including those outside the slice.
        if (finding.isOtherWeaker && broader.contains(finding.otherPolicyId.value_or(QUuid())))
            return true;
        const bool skipsChecks =
            finding.code == api::LintCode::NeverMatches ||
            (finding.code == api::LintCode::Shadowed && !finding.isOtherWeaker);
        return broader.contains(finding.policyId) &&
               (skipsChecks || subjects.contains(finding.otherPolicyId.value_or(QUuid())));
    });
}

} // namespace sb::domain
