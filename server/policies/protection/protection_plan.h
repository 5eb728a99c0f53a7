// Decides which objects protect a folder. All rules come from the functions of real requests.
#pragma once

#include "server/policies/coverage/rule_set.h"
#include "server/policies/policy_resolution.h"
#include "shared/api/protection.h"

namespace sb::domain {

struct ProtectedFolder
{
    /// As the server prints it.
    QString name = {};
    /// The name of its workflow and policy.
    QString label = {};
    RuleStore store = {};
    /// Without an owner.
    ScopeTarget place = {};
    api::EnvironmentTarget target = {};
    /// The selector of its policy.
    Scope scope = {};
    api::PathCheck check = {};
    /// Rules without a store's name were written for this store.
    bool wasNameless = false;
    /// It is a whole store that has mounts. `place` is then in the default mount.
    bool hasAllMounts = false;
};

/// `named` is the same store with its aliases. The result has no name, label or path check yet.
[[nodiscard]] ProtectedFolder folderInStore(const RuleStore &store, const api::NamedStore &named,
                                            const api::NameParts &parts);

/// Returns the folder that a typed name means. `secrets` are all known ones, but the result depends
/// only on those that the caller may list. Fails with InvalidTarget or ClusterAmbiguous.
[[nodiscard]] core::Result<ProtectedFolder> findFolder(const QString &text, const RuleSet &rules,
                                                       std::vector<SecretArea> secrets,
                                                       const Caller &caller);

/// Whether the selector is the folder's, under any name that its store has had.
[[nodiscard]] bool isSelectorOf(const ProtectedFolder &folder, api::Selector selector);
/// The same for the folder or a folder inside it.
[[nodiscard]] bool isForPartOf(const ProtectedFolder &folder, api::Selector selector);

/// Returns the environment that has this very folder as a target. Null if there is none.
[[nodiscard]] QUuid environmentWithTarget(const ProtectedFolder &folder, const RuleSet &rules);

/// Whether the policy has the default mount of a store that shall now be protected as a whole.
/// Version 0.5.0 saved such a policy for the same name.
[[nodiscard]] bool isForOneMountOf(const ProtectedFolder &folder, const api::Policy &policy);

/// Returns the scopes that an approver needs for all secrets of the folder, once it has its
/// environment.
[[nodiscard]] std::vector<Scope> grantScopesFor(const ProtectedFolder &folder,
                                                const RuleSet &placed);

/// Returns a sentence for each environment that keeps a part of a whole store from being
/// production.
[[nodiscard]] QStringList partsOutsideProduction(const ProtectedFolder &folder,
                                                 const RuleSet &rules);

/// The environment that a folder shall belong to.
struct FolderOwner
{
    /// The IDs are null for objects that do not exist yet.
    api::Project project = {};
    api::Environment environment = {};
    bool needsTarget = false;

    [[nodiscard]] QString name() const { return project.name + u'/' + environment.name; }
};

/// `shop/prod/eu/` belongs to the environment `prod-eu` of the project `shop`.
[[nodiscard]] FolderOwner ownerNamedAfter(const api::EnvironmentTarget &target, bool isProduction);

/// `extendable` are the environments that may get a further target. Fails with Conflict.
[[nodiscard]] core::Result<FolderOwner> ownerFor(const ProtectedFolder &folder,
                                                 const RuleSet &rules, bool isProduction,
                                                 const QList<QUuid> &extendable);

/// Returns a copy of the workflow in force, with these approvers. If changes and reads have
/// different ones, or `placed` has others than `before`, it copies the one that loses least.
/// `placed` are the rules once the folder has its environment.
[[nodiscard]] api::Workflow workflowFor(const ProtectedFolder &folder, const RuleSet &before,
                                        const RuleSet &placed, const QUuid &roleId, int approvals);

struct PolicyRank
{
    int priority = 0;
    /// Sentences about the policies that stay in force, and those that are replaced.
    QStringList notes = {};
    /// Those of them about a part that keeps fewer approvals.
    QStringList warnings = {};
};

/// Returns a priority above all policies that decide in the folder, but below those for a part
/// of it that have a requirement which `workflow` lacks. `own` is the folder's policy, if it has
/// one. Ties with an older policy only if there is no room below it. Fails with Conflict if no
/// priority fits.
[[nodiscard]] core::Result<PolicyRank> rankFor(const ProtectedFolder &folder, const RuleSet &rules,
                                               const api::Workflow &workflow,
                                               const std::optional<api::Policy> &own);

/// Warns if the folder's new environment has a policy that the folder's own policy outranks and
/// falls short of. The effect does not show that, because that policy has never decided there.
[[nodiscard]] std::optional<api::Objection> objectionToOutranking(const ProtectedFolder &folder,
                                                                  RuleSet before,
                                                                  const RuleSet &after,
                                                                  const QUuid &ownPolicyId);

/// Says what requests in the folder need, and in which mounts.
[[nodiscard]] QString needsSentence(const ProtectedFolder &folder, const RuleSet &rules);

/// The same without the mounts. `approvers` follow the name of the role.
[[nodiscard]] QString needsSummary(const ProtectedFolder &folder, RuleSet rules,
                                   const QUuid &roleId, QStringList approvers);

[[nodiscard]] bool isForProduction(const api::Policy &policy);

/// Returns the rules for production that decide the folder's changes and its reads. Empty if
/// another rule decides either. They point into `placed`.
[[nodiscard]] std::vector<PolicyChoice> productionRulesOf(const ProtectedFolder &folder,
                                                          const RuleSet &placed);

/// `shortage` says why too few people can approve. It is empty if there are enough.
[[nodiscard]] std::vector<api::Objection> objectionsTo(const api::ProtectionInput &input,
                                                       const ProtectedFolder &folder,
                                                       const api::Effect &effect,
                                                       const QString &shortage);
/// Returns only those that `weaken` accepts.
[[nodiscard]] std::vector<api::Objection> objectionsTo(const api::Effect &effect, bool weaken);
/// Fails with Conflict unless all are accepted.
[[nodiscard]] core::Result<void> checkAccepted(const std::vector<api::Objection> &objections);

} // namespace sb::domain
