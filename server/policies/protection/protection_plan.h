// Plans the objects that protect a folder. Rules are always evaluated with the same functions as
// for real requests.
#pragma once

#include "server/policies/coverage/rule_set.h"
#include "server/policies/policy_resolution.h"
#include "shared/api/protection.h"

namespace sb::domain {

struct ProtectedFolder
{
    /// The folder's name, as the server prints it.
    QString name = {};
    /// The name of its workflow and policy.
    QString label = {};
    RuleStore store = {};
    /// Its project and environment aren't set.
    ScopeTarget place = {};
    api::EnvironmentTarget target = {};
    /// The selector of its policy.
    Scope scope = {};
    api::PathCheck check = {};
    /// True if the store is or once was `default`. Up to version 0.10.0, that store had no name, so
    /// its protections have none.
    bool wasNameless = false;
    /// True if the folder is an entire store that has mounts. `place` is then in the default mount.
    bool hasAllMounts = false;
};

/// Returns a place that stands for the folder as a whole. Rules for just a part of the folder don't
/// cover it.
[[nodiscard]] ScopeTarget widestPlaceOf(const ProtectedFolder &folder);

/// Returns the folder that `parts` refers to in `store`. `named` is the same store, with its
/// aliases. The result has no name, label or path check yet.
[[nodiscard]] ProtectedFolder folderInStore(const RuleStore &store, const api::NamedStore &named,
                                            const api::NameParts &parts);

/// Resolves a folder name that a user typed. `secrets` must contain all known secrets, but the
/// result only depends on those that the caller may list. Fails with InvalidTarget or
/// ClusterAmbiguous.
[[nodiscard]] core::Result<ProtectedFolder> findFolder(const QString &text, const RuleSet &rules,
                                                       std::vector<SecretArea> secrets,
                                                       const Caller &caller);

/// Returns whether the selector is for exactly this folder, under any name that its store has had.
[[nodiscard]] bool isSelectorOf(const ProtectedFolder &folder, api::Selector selector);
/// Like isSelectorOf(), but also accepts a selector for one of its subfolders.
[[nodiscard]] bool isForPartOf(const ProtectedFolder &folder, api::Selector selector);

/// Returns the ID of the environment that has exactly this folder as a target, or a null ID.
[[nodiscard]] QUuid environmentWithTarget(const ProtectedFolder &folder, const RuleSet &rules);

/// Returns whether the folder is an entire store, but the policy only covers its default mount.
/// Version 0.5.0 saved such a policy when given the same folder name.
[[nodiscard]] bool isForOneMountOf(const ProtectedFolder &folder, const api::Policy &policy);

/// Returns the scopes that an approver needs to cover all secrets in the folder. `placed` are the
/// rules after the folder has been given its environment.
[[nodiscard]] std::vector<Scope> grantScopesFor(const ProtectedFolder &folder,
                                                const RuleSet &placed);

/// If the folder is an entire store, returns a sentence for each environment that keeps part of it
/// out of production.
[[nodiscard]] QStringList partsOutsideProduction(const ProtectedFolder &folder,
                                                 const RuleSet &rules);

/// The environment that a folder will belong to.
struct FolderOwner
{
    /// The IDs are null for objects that do not exist yet.
    api::Project project = {};
    api::Environment environment = {};
    bool needsTarget = false;

    [[nodiscard]] QString name() const { return project.name + u'/' + environment.name; }
};

/// Derives project and environment names from the target's path. For example, `shop/prod/eu/`
/// belongs to the environment `prod-eu` of the project `shop`.
[[nodiscard]] FolderOwner ownerNamedAfter(const api::EnvironmentTarget &target, bool isProduction);

/// Chooses the folder's environment. `extendable` lists the existing environments that a target may
/// be added to. Fails with Conflict.
[[nodiscard]] core::Result<FolderOwner> ownerFor(const ProtectedFolder &folder,
                                                 const RuleSet &rules, bool isProduction,
                                                 const QList<QUuid> &extendable);

/// Returns a copy of the workflow that currently applies, with these approvers and no plain keys.
/// If changes and reads have different workflows, or `placed` has different ones than `before`, it
/// copies the one that loses the fewest requirements. `placed` are the rules after the folder has
/// been given its environment.
[[nodiscard]] api::Workflow workflowFor(const ProtectedFolder &folder, const RuleSet &before,
                                        const RuleSet &placed, const QUuid &roleId, int approvals);

struct PolicyRank
{
    int priority = 0;
    /// Sentences about which policies still apply and which are replaced.
    QStringList notes = {};
    /// The notes that are about a part of the folder that keeps fewer approvals.
    QStringList warnings = {};
};

/// Chooses the priority of the folder's policy. The policy outranks all policies that win in the
/// folder, except those that cover part of the folder and have a requirement that `workflow` lacks.
/// It only gets the same priority as an older policy if there's no room below that policy. `own` is
/// the folder's existing policy, if any. Fails with Conflict if no priority works.
[[nodiscard]] core::Result<PolicyRank> rankFor(const ProtectedFolder &folder, const RuleSet &rules,
                                               const api::Workflow &workflow,
                                               const std::optional<api::Policy> &own);

/// Returns an objection if the folder's own policy outranks a policy for its new environment, and
/// lacks some of that policy's requirements. The effect doesn't show this, because that policy
/// never applied to the folder.
[[nodiscard]] std::optional<api::Objection>
objectionToOutranking(const ProtectedFolder &folder, RuleSet before, const RuleSet &after,
                      const QUuid &ownPolicyId, bool weaken);

/// Describes what requests in the folder need, and in which mounts.
[[nodiscard]] QString needsSentence(const ProtectedFolder &folder, const RuleSet &rules);

/// Like needsSentence(), but without the mounts. `approvers` are listed after the name of the role.
[[nodiscard]] QString needsSummary(const ProtectedFolder &folder, RuleSet rules,
                                   const QUuid &roleId, QStringList approvers);

[[nodiscard]] bool isForProduction(const api::Policy &policy);

/// Returns the production rules that win for the folder's changes and reads, or an empty list if
/// another rule wins for either. The results point into `placed`.
[[nodiscard]] std::vector<PolicyChoice> productionRulesOf(const ProtectedFolder &folder,
                                                          const RuleSet &placed);

/// Returns the objections to protecting the folder. `shortage` explains why too few people can
/// approve, and is empty if there are enough.
[[nodiscard]] std::vector<api::Objection> objectionsTo(const api::ProtectionInput &input,
                                                       const ProtectedFolder &folder,
                                                       const api::Effect &effect,
                                                       const QString &shortage);
/// Returns only the objections that can be accepted with `weaken`.
[[nodiscard]] std::vector<api::Objection> objectionsTo(const api::Effect &effect, bool weaken);
/// Fails with Conflict unless all objections are accepted.
[[nodiscard]] core::Result<void> checkAccepted(const std::vector<api::Objection> &objections);

} // namespace sb::domain
