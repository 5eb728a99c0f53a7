#include "server/policies/protection/protection_plan.h"

#include "server/platform/common/first_few.h"
#include "server/platform/common/location.h"
#include "server/platform/common/selector_keys.h"
#include "server/policies/coverage/coverage_rows.h"
#include "server/policies/coverage/path_checks.h"
#include "server/policies/coverage/path_spelling.h"
#include "server/policies/coverage/requirement_losses.h"
#include "server/policies/coverage/rule_index.h"
#include "server/policies/coverage/secret_paths.h"
#include "shared/api/provider_types.h"
#include "shared/api/rule_text.h"
#include "shared/api/typed_input.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"

#include <algorithm>

#include <QRegularExpression>

namespace sb::domain {

using namespace Qt::StringLiterals;
using api::RequestType;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

core::Failure invalidFolder(const QString &why, ErrorCode code = ErrorCode::InvalidTarget)
{
    return failure(code, why, u"/folder"_s);
}

bool storeTakesMount(const RuleStore &store)
{
    return api::hasMounts(store.providerType);
}

/// Returns the folder's name. Without a path, we use the long form, which distinguishes an entire
/// store from its default mount.
QString nameOfFolder(const ProtectedFolder &folder, const RuleSet &rules)
{
    Location location = folder.place.location;
    location.kvMount = folder.target.kvMount;
    return location.effectiveRef.isEmpty() ? rules.names.longNameOf(location)
                                           : rules.names.nameOf(location);
}

/// Explains the mistake if the user named a single secret. We append a slash to a folder name, so
/// the folder doesn't cover that secret.
void explainSingleSecret(ProtectedFolder &folder, const std::vector<SecretArea> &secrets)
{
    const QString &prefix = folder.target.secretRefPrefix;
    const auto hasIt = [&](const SecretArea &area) {
        return area.storeId == folder.store.id && area.mount == folder.target.kvMount &&
               std::ranges::contains(area.paths, prefix.chopped(1));
    };
    if (folder.check.secrets == 0 && prefix.endsWith(u'/') && std::ranges::any_of(secrets, hasIt))
        folder.check.text = folder.check.advice =
            u"%1 is a single secret, and only folders can be protected. Rules for %2 would not "
            u"cover it. Protect its folder, or create a rule for its path."_s.arg(
                core::quoted(folder.label), core::quoted(folder.name));
}

bool folderHasSecrets(const ProtectedFolder &folder, const std::vector<SecretArea> &secrets)
{
    return std::ranges::any_of(secrets, [&](const SecretArea &area) {
        return area.storeId == folder.store.id &&
               (folder.hasAllMounts || area.mount == folder.target.kvMount) &&
               !pathsBelow(area.paths, folder.target.secretRefPrefix).empty();
    });
}

/// Treats the start of the path as a mount if that yields a known folder, just as in a secret's
/// name.
api::NameParts withLeadingMountParsed(const api::NameParts &typed, const RuleSet &rules,
                                      const std::vector<SecretArea> &secrets)
{
    const auto stores = rules.names.storesOf(typed);
    if (!stores)
        return typed;
    const auto isKnown = [&](const api::NameParts &folder) {
        return std::ranges::any_of(secrets, [&](const SecretArea &area) {
            return std::ranges::contains(*stores, area.storeId, &api::NamedStore::id) &&
                   (!folder.mount || area.mount == folder.mount) &&
                   !pathsBelow(area.paths, folder.path).empty();
        });
    };
    std::vector<api::NameParts> known = api::readTypedPath(typed).withMount;
    std::erase_if(known, [&](const api::NameParts &reading) { return !isKnown(reading); });
    const bool isOneMount = !known.empty() && known.front().mount == known.back().mount;
    return isOneMount && !isKnown(typed) ? known.front() : typed;
}

/// If the folder can never contain a secret, returns the reason. Otherwise returns an empty string.
/// Unlike an objection, this can't be overridden with `anyway`.
QString validateFolderPath(const ProtectedFolder &folder)
{
    const QString &path = folder.target.secretRefPrefix;
    if (folder.check.state == api::PathState::Dead ||
        (folder.check.secrets == 0 && path.contains(u'*')))
        return folder.check.text;
    const QString fault =
        path.isEmpty() ? QString() : validateRefPrefix(path, folder.store.providerType);
    return fault.isEmpty() ? fault : u"The folder path %1."_s.arg(fault);
}

/// Resolves a name to a folder in one store. If the name matches several stores, picks the one that
/// has the folder, provided that it's certain to be the only one.
Result<ProtectedFolder> theOnlyFolder(const api::NameParts &parts, const RuleSet &rules,
                                      const std::vector<SecretArea> &listed, bool seesAll)
{
    const auto stores = rules.names.storesOf(parts);
    if (!stores)
        return invalidFolder(stores.error().message, stores.error().code);
    std::vector<ProtectedFolder> folders;
    for (const RuleStore &store : rules.stores) {
        const auto named = std::ranges::find(*stores, store.id, &api::NamedStore::id);
        if (named == stores->end() || (parts.mount && !storeTakesMount(store)))
            continue;
        folders.push_back(folderInStore(store, *named, parts));
    }
    if (folders.empty())
        return invalidFolder(stores->empty() ? u"There are no stores yet. Connect a store first."_s
                                             : u"Only Vault has mounts. Remove the “//”."_s);
    const auto isCandidate = [&](const ProtectedFolder &folder) {
        return !seesAll || !folder.store.isListed || folderHasSecrets(folder, listed);
    };
    if (folders.size() == 1)
        return folders.front();
    if (std::ranges::count_if(folders, isCandidate) == 1) {
        const ProtectedFolder &candidate = *std::ranges::find_if(folders, isCandidate);
        if (folderHasSecrets(candidate, listed))
            return candidate;
    }
    QStringList names;
    for (const ProtectedFolder &folder : folders)
        names.append(core::quoted(nameOfFolder(folder, rules)));
    const bool isUnknown = seesAll && std::ranges::none_of(folders, [&](const auto &folder) {
                               return folderHasSecrets(folder, listed);
                           });
    return invalidFolder((isUnknown ? u"No store has any known secrets in this folder. Check its "
                                      u"name. If it's new, use %1."_s
                                    : u"The store is ambiguous. Use %1."_s)
                             .arg(core::alternatives(names)),
                         ErrorCode::ClusterAmbiguous);
}

/// Returns why rules can't be limited to the folder, or an empty string if they can.
QString validateFolderLimits(const ProtectedFolder &folder)
{
    const RuleStore &store = folder.store;
    if (storeTakesMount(store) && !folder.target.kvMount && !folder.hasAllMounts)
        return u"This store's default mount is not known yet. Use MOUNT//PATH."_s;
    return {};
}

FolderOwner withExistingObjects(FolderOwner owner, const RuleSet &rules)
{
    const auto isCalled = [](const auto &object, const QString &name) {
        return object.name.compare(name, Qt::CaseInsensitive) == 0;
    };
    for (const api::Project &project : rules.projects) {
        if (owner.project.id.isNull() && isCalled(project, owner.project.name))
            owner.project = project;
    }
    for (const api::Environment &environment : rules.environments) {
        if (environment.projectId == owner.project.id && owner.environment.id.isNull() &&
            isCalled(environment, owner.environment.name))
            owner.environment = environment;
    }
    return owner;
}

/// Returns the environment that already claims the folder, if any. A non-production environment
/// that claims more than the folder is ignored for a production folder, because it must not become
/// production too.
std::optional<FolderOwner> claimantOf(const ProtectedFolder &folder, const RuleSet &rules,
                                      bool isProduction)
{
    const EnvironmentClaim *claim = winningClaim(rules.claims, widestPlaceOf(folder).location);
    if (!claim || (isProduction && claim->environmentType != api::EnvironmentType::Prod &&
                   claim->target.secretRefPrefix.size() < folder.target.secretRefPrefix.size()))
        return std::nullopt;
    const auto project = std::ranges::find(rules.projects, claim->projectId, &api::Project::id);
    for (const api::Environment &environment : rules.environments) {
        if (project != rules.projects.end() && environment.projectId == project->id &&
            environment.name == claim->environment)
            return FolderOwner{.project = *project, .environment = environment};
    }
    return std::nullopt;
}

/// The policy and workflow for one type of request, in the whole folder or in part of it.
struct FolderDecider
{
    PolicyChoice choice = {};
    RequestType type = RequestType::Patch;
    bool isForWholeFolder = false;
};

/// Returns the deciders for the folder and its parts. The first two are for changes and reads in
/// the folder itself. They point into `rules`.
std::vector<FolderDecider> decidersIn(const ProtectedFolder &folder, const RuleSet &rules)
{
    const RuleIndex index(rules, Caller());
    const QString &path = folder.target.secretRefPrefix;
    std::vector<std::optional<QString>> mounts{widestPlaceOf(folder).location.kvMount};
    for (const QString &named :
         folder.hasAllMounts ? index.mountsIn(folder.store) : QStringList()) {
        if (!std::ranges::contains(mounts, named))
            mounts.emplace_back(named);
    }
    std::vector<FolderDecider> deciders;
    for (const std::optional<QString> &mount : mounts) {
        QStringList prefixes =
            QStringList{path} + index.prefixesIn(placeWithoutOwner(folder.store, mount));
        prefixes.removeDuplicates();
        for (const QString &prefix : std::as_const(prefixes)) {
            if (!prefix.startsWith(path))
                continue;
            const PlaceRules here =
                index.rulesAt(folder.store, placeWithoutOwner(folder.store, mount, prefix));
            const bool isWhole = prefix == path && mount == mounts.front();
            deciders.push_back({here.change.choice, RequestType::Patch, isWhole});
            deciders.push_back({here.read.choice, RequestType::Read, isWhole});
        }
    }
    return deciders;
}

/// Returns an “except where” clause about the policies that only win in parts of the folder, or an
/// empty string.
QString exceptionsAmong(const std::vector<FolderDecider> &deciders)
{
    constexpr qsizetype maxNamed = 5;
    QStringList names;
    for (const FolderDecider &part : deciders) {
        const api::Policy *policy = part.choice.policy;
        if (policy && policy != deciders.at(part.type == RequestType::Read ? 1 : 0).choice.policy)
            names.append(core::quoted(policy->name));
    }
    names.removeDuplicates();
    if (names.size() > maxNamed)
        return u", except where %1 other rules apply"_s.arg(names.size());
    return names.isEmpty() ? QString()
                           : u", except where the rule %1 applies"_s.arg(core::alternatives(names));
}

QString needsOfFolder(const ProtectedFolder &folder, const std::vector<FolderDecider> &deciders)
{
    const auto needs = [&](std::size_t at) {
        const api::Workflow *workflow = deciders.at(at).choice.workflow;
        return workflow ? api::needsText(*workflow) : u"a workflow"_s;
    };
    if (api::factsOf(folder.store.providerType).createsDatabaseUsers)
        return u"Temporary database users for %1 need %2"_s.arg(folder.name, needs(1));
    return needs(0) == needs(1)
               ? u"Changes and reads in %1 need %2"_s.arg(folder.name, needs(0))
               : u"Changes in %1 need %2, and reads need %3"_s.arg(folder.name, needs(0), needs(1));
}

struct RivalPolicies
{
    std::vector<const api::Policy *> outranked = {};
    /// Each of these has a requirement that the folder's workflow lacks, although it may lack other
    /// requirements itself.
    std::vector<const api::Policy *> kept = {};
};

/// Adds a note that `policy` still applies to its part of the folder. `own` is the folder's
/// workflow.
void noteKeptPart(const api::Policy &policy, const RuleSet &rules, const api::Workflow &own,
                  PolicyRank &rank)
{
    const api::Workflow &kept =
        *std::ranges::find(rules.workflows, policy.workflowId, &api::Workflow::id);
    const QString path = scopeValue(policy.selector, refPrefixKey);
    QString note =
        u"The rule %1 still applies to its part of the folder: requests%2 still need %3."_s.arg(
            core::quoted(policy.name), path.isEmpty() ? path : u" in %1"_s.arg(path),
            api::needsText(kept));
    // Comparing reads is enough, because they have every requirement that changes have.
    if (api::approvalsNeeded(kept) < api::approvalsNeeded(own))
        note += u" That is FEWER approvals than the rest of the folder needs. The rule is kept "
                u"because the folder's workflow %1. To protect that part too, give the rule a "
                u"workflow that requires more approvals."_s.arg(
                    core::enumeration(lossesOf(kept, own, RequestType::Read)));
    if (!lossesOf(own, kept, RequestType::Read).isEmpty())
        rank.warnings.append(note);
    rank.notes.append(note);
}

RivalPolicies rivalsIn(const ProtectedFolder &folder, const RuleSet &rules,
                       const api::Workflow &workflow, const QUuid &ownId)
{
    const auto add = [](std::vector<const api::Policy *> &list, const api::Policy *policy) {
        if (!std::ranges::contains(list, policy))
            list.push_back(policy);
    };
    RivalPolicies rivals;
    std::vector<const api::Policy *> wide;
    for (const FolderDecider &decider : decidersIn(folder, rules)) {
        const api::Policy *policy = decider.choice.policy;
        if (!policy || policy->id == ownId)
            continue;
        const bool isForOneType =
            policy->selector.contains(typeKey) &&
            scopeValue(policy->selector, refPrefixKey) == folder.target.secretRefPrefix;
        if (decider.isForWholeFolder && !isForOneType)
            add(wide, policy);
        const bool stays = !std::ranges::contains(wide, policy) &&
                           !lossesOf(*decider.choice.workflow, workflow, decider.type).isEmpty();
        add(stays ? rivals.kept : rivals.outranked, policy);
    }
    // A policy that is only stricter for reads is kept for changes too.
    std::erase_if(rivals.outranked, [&](const api::Policy *policy) {
        return std::ranges::contains(rivals.kept, policy);
    });
    return rivals;
}

/// Returns whether `priority` ties with a kept rule, and `priority - 1` would still outrank all the
/// others.
bool canAvoidTie(const ProtectedFolder &folder, RuleSet rules, const RivalPolicies &rivals,
                 const QUuid &ownId, int priority)
{
    if (!std::ranges::contains(rivals.kept, priority, &api::Policy::priority))
        return false;
    // Remove the folder's own policy, because it hides the rules that it already outranks.
    std::erase_if(rules.policies, [&](const api::Policy &policy) { return policy.id == ownId; });
    return std::ranges::all_of(decidersIn(folder, rules), [&](const FolderDecider &decider) {
        const api::Policy *policy = decider.choice.policy;
        return !policy || policy->priority < priority - 1 ||
               std::ranges::contains(rivals.kept, policy->id, &api::Policy::id);
    });
}

} // namespace

ScopeTarget widestPlaceOf(const ProtectedFolder &folder)
{
    return folder.hasAllMounts ? placeWithoutOwner(folder.store, anyOtherMount) : folder.place;
}

ProtectedFolder folderInStore(const RuleStore &store, const api::NamedStore &named,
                              const api::NameParts &parts)
{
    QString path = api::foldedName(store.providerType, parts.path);
    if (!path.isEmpty() && !path.endsWith(u'/') && hasFolders(store.providerType))
        path += u'/';
    ProtectedFolder folder{.store = store, .place = placeWithoutOwner(store, parts.mount, path)};
    folder.target = {.providerType = store.providerType,
                     .clusterName = folder.place.location.clusterName,
                     .kvMount = folder.place.location.kvMount,
                     .secretRefPrefix = path};
    folder.hasAllMounts = path.isEmpty() && !parts.mount && storeTakesMount(store);
    if (folder.hasAllMounts)
        folder.target.kvMount.reset();
    folder.scope = placeScopeOf(folder.target);
    folder.wasNameless = named.aliases.contains(QString());
    return folder;
}

Result<ProtectedFolder> findFolder(const QString &text, const RuleSet &rules,
                                   std::vector<SecretArea> secrets, const Caller &caller)
{
    const auto parts = api::readSecretName(text);
    if (!parts)
        return invalidFolder(parts.error().message);
    if (*parts == api::NameParts())
        return invalidFolder(u"Specify a folder, such as shop/prod/."_s);
    const auto listed = secretsListedBy(caller, rules, std::move(secrets));
    const bool seesAll = listsAllSecrets(caller);
    auto folder = theOnlyFolder(seesAll ? withLeadingMountParsed(*parts, rules, listed) : *parts,
                                rules, listed, seesAll);
    if (!folder)
        return folder;
    if (const QString fault = validateFolderLimits(*folder); !fault.isEmpty())
        return invalidFolder(fault);
    folder->name = nameOfFolder(*folder, rules);
    folder->label =
        folder->target.secretRefPrefix.endsWith(u'/') ? folder->name.chopped(1) : folder->name;
    const RuleSet alone{.policies = {api::Policy{.name = folder->label, .selector = folder->scope}},
                        .stores = rules.stores,
                        .names = rules.names};
    folder->check = pathsWritten(RuleSet(), alone, listed, !listsAllSecrets(caller)).at(0);
    if (const QString fault = validateFolderPath(*folder); !fault.isEmpty())
        return invalidFolder(fault);
    explainSingleSecret(*folder, listed);
    return folder;
}

bool isSelectorOf(const ProtectedFolder &folder, api::Selector selector)
{
    const QString store = scopeValue(selector, clusterKey);
    Scope wanted = folder.scope;
    wanted.erase(clusterKey);
    selector.erase(clusterKey);
    return selector == wanted &&
           (store.isEmpty() ? folder.wasNameless : folder.store.names.contains(store));
}

bool isForPartOf(const ProtectedFolder &folder, api::Selector selector)
{
    const QString &path = folder.target.secretRefPrefix;
    if (!scopeValue(selector, refPrefixKey).startsWith(path))
        return false;
    selector.erase(refPrefixKey);
    if (!path.isEmpty())
        selector.emplace(refPrefixKey, path);
    if (folder.hasAllMounts)
        selector.erase(mountKey);
    return isSelectorOf(folder, std::move(selector));
}

QUuid environmentWithTarget(const ProtectedFolder &folder, const RuleSet &rules)
{
    for (const api::Environment &environment : rules.environments) {
        for (const api::EnvironmentTarget &target : environment.targets) {
            if (target.secretRefPrefix == folder.target.secretRefPrefix &&
                isSelectorOf(folder, placeScopeOf(target)))
                return environment.id;
        }
    }
    return {};
}

bool isForOneMountOf(const ProtectedFolder &folder, const api::Policy &policy)
{
    api::Selector selector = policy.selector;
    const QString mount = scopeValue(selector, mountKey);
    selector.erase(mountKey);
    // Also match by policy name, because the store's default mount may have changed since.
    return folder.hasAllMounts && isSelectorOf(folder, selector) &&
           (mount == folder.store.defaultMount || policy.name == folder.label);
}

std::vector<Scope> grantScopesFor(const ProtectedFolder &folder, const RuleSet &placed)
{
    std::vector<Scope> scopes{folder.scope};
    if (!folder.hasAllMounts)
        return scopes;
    // A grant without a mount only applies outside the default mount through an environment, so add
    // a scope for each such environment.
    for (const EnvironmentClaim &claim : claimsForStore(folder.place, placed.claims)) {
        const api::EnvironmentTarget &target = claim.target;
        if (target.providerType != folder.store.providerType ||
            (target.kvMount && target.kvMount == folder.store.defaultMount))
            continue;
        Scope scope = folder.scope;
        scope.insert(
            {{projectKey, core::toText(claim.projectId)}, {environmentKey, claim.environment}});
        scopes.push_back(std::move(scope));
    }
    return scopes;
}

QStringList partsOutsideProduction(const ProtectedFolder &folder, const RuleSet &rules)
{
    QStringList notes;
    for (const EnvironmentClaim &claim : claimsForStore(folder.place, rules.claims)) {
        if (folder.hasAllMounts && claim.target.providerType == folder.store.providerType &&
            claim.environmentType != api::EnvironmentType::Prod)
            notes.append(u"Part of the store will stay in the environment %1, which is not marked "
                         u"as production."_s.arg(core::quoted(claim.environment)));
    }
    notes.removeDuplicates();
    return notes;
}

FolderOwner ownerNamedAfter(const api::EnvironmentTarget &target, bool isProduction)
{
    static const QRegularExpression separators(u"/|[-_]+$"_s);
    QStringList parts = target.secretRefPrefix.split(separators, Qt::SkipEmptyParts);
    if (parts.isEmpty())
        parts = target.clusterName.value_or(target.providerType).split(u'/');
    FolderOwner owner{.needsTarget = true};
    owner.project.name = parts.takeFirst();
    if (parts.isEmpty())
        parts.append(isProduction ? u"prod"_s : u"default"_s);
    owner.environment.name = parts.join(u'-');
    if (isProduction)
        owner.environment.type = api::EnvironmentType::Prod;
    return owner;
}

Result<FolderOwner> ownerFor(const ProtectedFolder &folder, const RuleSet &rules, bool isProduction,
                             const QList<QUuid> &extendable)
{
    const FolderOwner owner =
        claimantOf(folder, rules, isProduction)
            .value_or(withExistingObjects(ownerNamedAfter(folder.target, isProduction), rules));
    const api::Environment &environment = owner.environment;
    if (!owner.project.isActive())
        return failure(
            ErrorCode::Conflict,
            u"The project %1 is archived and does not accept requests. Restore it first."_s.arg(
                core::quoted(owner.project.name)));
    if (owner.needsTarget && !environment.id.isNull() && !extendable.contains(environment.id))
        return failure(
            ErrorCode::Conflict,
            u"The environment %1 was created or changed manually and has no target for %2. Add "
            u"that target first."_s.arg(core::quoted(owner.name()), core::quoted(folder.name)));
    if (isProduction && environment.type != api::EnvironmentType::Prod &&
        environment.type != api::EnvironmentType::Other)
        return failure(
            ErrorCode::Conflict,
            u"The environment %1 is of type %2. If it is production, change its type first."_s.arg(
                core::quoted(owner.name()), environment.type.text()));
    return owner;
}

api::Workflow workflowFor(const ProtectedFolder &folder, const RuleSet &before,
                          const RuleSet &placed, const QUuid &roleId, int approvals)
{
    std::vector<FolderDecider> inForce;
    for (const RuleSet *rules : {&placed, &before}) {
        for (const FolderDecider &decider : decidersIn(folder, *rules)) {
            if (decider.isForWholeFolder && decider.choice.workflow)
                inForce.push_back(decider);
        }
    }
    const auto copyOf = [&](api::Workflow copy) {
        copy.name = folder.label;
        copy.description = u"Protects the folder %1"_s.arg(folder.name);
        copy.minApprovers = approvals;
        copy.approverRoleId = roleId;
        copy.isDefault = false;
        copy.isSystem = false;
        copy.plainKeys.clear();
        return copy;
    };
    const auto least = std::ranges::min_element(inForce, {}, [&](const FolderDecider &source) {
        const api::Workflow copy = copyOf(*source.choice.workflow);
        qsizetype losses = 0;
        for (const FolderDecider &other : inForce)
            losses += lossesOf(*other.choice.workflow, copy, other.type).size();
        return losses;
    });
    return copyOf(least == inForce.end() ? api::Workflow() : *least->choice.workflow);
}

Result<PolicyRank> rankFor(const ProtectedFolder &folder, const RuleSet &rules,
                           const api::Workflow &workflow, const std::optional<api::Policy> &own)
{
    // The base priority. It's higher than manually created policies usually have, and leaves room
    // for nested folders in between.
    constexpr int usualPriority = 1000;
    const QUuid ownId = own ? own->id : QUuid();
    const RivalPolicies rivals = rivalsIn(folder, rules, workflow, ownId);
    PolicyRank rank{.priority = own ? own->priority
                                    : usualPriority +
                                          static_cast<int>(folder.target.secretRefPrefix.size())};
    for (const api::Policy *policy : rivals.outranked) {
        rank.priority = std::max(rank.priority, policy->priority + 1);
        if (!policy->selector.empty())
            rank.notes.append(
                u"The rule %1 does not apply in this folder."_s.arg(core::quoted(policy->name)));
    }
    for (const api::Policy *kept : rivals.kept) {
        noteKeptPart(*kept, rules, workflow, rank);
        // If two priorities are equal, the older policy wins.
        const bool isOlder = !own || kept->createdAt < own->createdAt;
        rank.priority = std::min(rank.priority, kept->priority - (isOlder ? 0 : 1));
        for (const api::Policy *other : rivals.outranked) {
            if (rank.priority <= other->priority)
                return failure(
                    ErrorCode::Conflict,
                    u"The folder's rule needs a higher priority than %1 but a lower one than %2, "
                    u"which has its own requirements. First, raise the priority of %2 above %3."_s
                        .arg(core::quoted(other->name), core::quoted(kept->name),
                             QString::number(other->priority + 1)));
        }
    }
    if (canAvoidTie(folder, rules, rivals, ownId, rank.priority))
        --rank.priority;
    return rank;
}

std::optional<api::Objection> objectionToOutranking(const ProtectedFolder &folder, RuleSet before,
                                                    const RuleSet &after, const QUuid &ownPolicyId,
                                                    bool weaken)
{
    const auto isOwn = [&](const api::Policy &policy) { return policy.id == ownPolicyId; };
    RuleSet unprotected = after;
    std::erase_if(unprotected.policies, isOwn);
    std::erase_if(before.policies, isOwn);
    const auto former = decidersIn(folder, before);
    const auto outranked = decidersIn(folder, unprotected);
    const auto deciding = decidersIn(folder, after);
    std::optional<api::Objection> found;
    for (std::size_t at = 0; at < 2; ++at) {
        const auto &[policy, workflow] = outranked.at(at).choice;
        const api::Policy *was = former.at(at).choice.policy;
        const FolderDecider &own = deciding.at(at);
        if (!policy || !own.choice.workflow || (was && was->id == policy->id))
            continue;
        const QStringList losses = lossesOf(*workflow, *own.choice.workflow, own.type);
        if (losses.isEmpty())
            continue;
        const auto comparison = compareWorkflows(*workflow, *own.choice.workflow, own.type);
        const QString text =
            comparison.isOnlyLoss()
                ? u"The folder's own rule takes precedence over the rule %1, which applies to its "
                  u"new environment. The folder's rule is WEAKER: it %2."_s.arg(
                      core::quoted(policy->name), core::enumeration(losses))
                : u"The folder's own rule overrides %1, the rule for its new environment. %2"_s.arg(
                      core::quoted(policy->name), comparisonText(comparison));
        found = {api::ObjectionCode::Weaker, u"weaken"_s, weaken, text, !comparison.isRealLoss};
        if (comparison.isRealLoss)
            break;
    }
    return found;
}

QString needsSentence(const ProtectedFolder &folder, const RuleSet &rules)
{
    const auto deciders = decidersIn(folder, rules);
    QString text = needsOfFolder(folder, deciders);
    if (folder.hasAllMounts)
        return text + u". This applies to every mount%1."_s.arg(exceptionsAmong(deciders));
    text += exceptionsAmong(deciders) + u'.';
    if (folder.target.kvMount)
        text += u" This only applies to the mount %1."_s.arg(core::quoted(*folder.target.kvMount));
    return text;
}

QString needsSummary(const ProtectedFolder &folder, RuleSet rules, const QUuid &roleId,
                     QStringList approvers)
{
    constexpr qsizetype maxNamed = 5;
    approvers.removeDuplicates();
    approvers = domain::firstFew(approvers, maxNamed);
    for (api::Workflow &workflow : rules.workflows) {
        if (workflow.approverRoleId == roleId)
            workflow.approverRoleName += u" (%1)"_s.arg(core::enumeration(approvers));
    }
    const auto deciders = decidersIn(folder, rules);
    return needsOfFolder(folder, deciders) + exceptionsAmong(deciders) + u'.';
}

bool isForProduction(const api::Policy &policy)
{
    return policy.enabled && scopeValue(policy.selector, environmentTypeKey) ==
                                 api::toName(api::EnvironmentType::Prod);
}

std::vector<PolicyChoice> productionRulesOf(const ProtectedFolder &folder, const RuleSet &placed)
{
    std::vector<PolicyChoice> choices;
    for (const FolderDecider &decider : decidersIn(folder, placed)) {
        const PolicyChoice &choice = decider.choice;
        if (!decider.isForWholeFolder)
            continue;
        if (!choice.policy || !choice.workflow || !isForProduction(*choice.policy))
            return {};
        if (choices.empty() || choices.back().policy != choice.policy)
            choices.push_back(choice);
    }
    return choices;
}

} // namespace sb::domain
