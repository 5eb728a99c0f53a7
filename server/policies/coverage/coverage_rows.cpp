#include "server/policies/coverage/coverage_rows.h"

#include "server/platform/common/permission_rules.h"
#include "server/platform/common/selector_keys.h"
#include "server/policies/coverage/path_checks.h"
#include "server/policies/coverage/path_spelling.h"
#include "server/policies/coverage/rule_index.h"
#include "server/policies/coverage/secret_paths.h"
#include "server/policies/database_user_advice.h"
#include "shared/api/access_text.h"
#include "shared/api/provider_types.h"
#include "shared/api/rule_text.h"
#include "shared/core/wording.h"
#include "shared/model/permission.h"

#include <algorithm>
#include <map>
#include <utility>

namespace sb::domain {

using namespace Qt::StringLiterals;
using api::CoverageRow;
using api::RequestType;

namespace {

bool hasOnlyPolicyForAll(const RequestVariant &variant)
{
    return variant.refusal == RefusalReason::None &&
           (!variant.choice.policy || variant.choice.policy->selector.empty());
}

/// Returns the note for a place whose name looks like production. Empty if both changes and reads
/// have a policy of their own.
QString productionHint(const PlaceRules &rules)
{
    const bool forChanges = hasOnlyPolicyForAll(rules.change);
    if (forChanges == hasOnlyPolicyForAll(rules.read))
        return forChanges ? u"This appears to be production."_s : QString();
    return u"This appears to be production. %1 have no rule of their own."_s.arg(
        forChanges ? u"Changes"_s : u"Reads"_s);
}

/// Sets one of the row's flags. Adds `note` unless the flag was already set.
void markOnce(CoverageRow &row, bool CoverageRow::*flag, const QString &note)
{
    if (!std::exchange(row.*flag, true))
        row.note = u"%1 %2"_s.arg(note, row.note).trimmed();
}

/// Returns whether a production-like name would contradict the place's environment. A type such as
/// `dev` was chosen on purpose, so only the folder's own name can outweigh it.
bool mayBelongInProduction(const ScopeTarget &place)
{
    if (isInProduction(place))
        return false;
    return !place.isOwned || place.environmentType.value() == api::EnvironmentType::Other ||
           api::endOfProduction(place.location.effectiveRef) > 0;
}

/// Returns a note for each way to bypass the required approvals. `requests` is the noun that the
/// notes use for the affected requests.
QStringList shortcutsOf(const RequestVariant &variant, const QString &requests)
{
    const api::Workflow *workflow = variant.choice.workflow;
    if (variant.refusal != RefusalReason::None || api::approvalsNeeded(*workflow) == 0)
        return {};
    QStringList notes;
    if (workflow->allowSelfApproval)
        notes.append(u"Approvers can approve their own %1."_s.arg(requests));
    if (workflow->emergencyRoleId)
        notes.append(u"In an emergency, anyone with the role %1 can approve %2."_s.arg(
            core::quoted(workflow->emergencyRoleName), requests));
    return notes;
}

/// Returns notes about the ways to bypass the required approvals.
QStringList shortcutNotes(const PlaceRules &rules)
{
    QStringList notes = shortcutsOf(rules.change, u"requests"_s);
    if (notes != shortcutsOf(rules.read, u"requests"_s))
        notes = shortcutsOf(rules.change, u"changes"_s) + shortcutsOf(rules.read, u"reads"_s);
    const api::Workflow *workflow = rules.read.choice.workflow;
    if (rules.read.refusal == RefusalReason::None && api::approvalsNeeded(*workflow) > 0 &&
        workflow->maxAccessSeconds > 0)
        notes.append(u"An approved read can grant access for up to %1."_s.arg(
            api::accessLengthText(workflow->maxAccessSeconds)));
    return notes;
}

QString refusalReasonText(RefusalReason refusal)
{
    switch (refusal) {
    case RefusalReason::NoWorkflow:
        return u"No rule matches, and no default workflow is enabled."_s;
    case RefusalReason::UnknownStoreName:
        return u"A rule refers to a store that does not exist, and may be meant for this one."_s;
    case RefusalReason::UnknownMount:
        return u"Requests must specify the mount because the default mount is unknown."_s;
    case RefusalReason::None:
        break;
    }
    return {};
}

QString mountText(const RequestVariant &variant)
{
    const QString mount =
        variant.choice.policy ? scopeValue(variant.choice.policy->selector, mountKey) : QString();
    return mount.isEmpty() ? mount : u"Only in the mount %1."_s.arg(core::quoted(mount));
}

/// Builds a row, except for its folder.
CoverageRow coverageRowOf(const RuleIndex &index, const PlaceRules &rules)
{
    const auto &[place, change, read] = rules;
    CoverageRow row;
    row.rules = index.describe(rules);
    QStringList notes{refusalReasonText(change.refusal), refusalReasonText(read.refusal),
                      mountText(change), mountText(read)};
    notes += shortcutNotes(rules);
    if (index.isArchived(place))
        notes.append(u"Its project is archived, so the server refuses requests."_s);
    if (api::factsOf(place.location.providerType).createsDatabaseUsers && read.choice.workflow &&
        read.choice.workflow->maxAccessSeconds == 0)
        notes.append(read.choice.workflow->isDefault
                         ? protectionAdvice(row.folder)
                         : timedAccessAdvice(read.choice.workflow->name));
    notes.removeAll(QString());
    notes.removeDuplicates();
    row.note = notes.join(u' ');
    return row;
}

/// Returns the rows, keyed by prefix. A PathClass that has the same rules as its parent is counted
/// in the parent's row.
std::map<QString, CoverageRow> rowsByPrefix(const RuleIndex &index, const RuleStore &store,
                                            const SecretArea &area)
{
    // A folder that looks like production gets a row of its own, up to this number of rows. After
    // that, the enclosing row is marked instead.
    constexpr std::size_t maxRowsForHints = 2000;
    const bool isProduction =
        api::endOfProduction(store.name + u'/' + area.mount.value_or(QString())) > 0;
    const auto classes =
        classesOf(index.prefixesIn(placeWithoutOwner(store, area.mount)), area.paths);
    std::map<QString, CoverageRow> rows;
    std::vector<CoverageRow> outcomes;
    std::vector<QString> rowOfClass;
    for (const PathClass &one : classes) {
        const PlaceRules rules =
            index.rulesAt(store, placeWithoutOwner(store, area.mount, one.prefix));
        outcomes.push_back(coverageRowOf(index, rules));
        const CoverageRow &outcome = outcomes.back();
        const bool isAsParent = !one.prefix.isEmpty() && outcome == outcomes[one.parent];
        const QString prefix = isAsParent ? rowOfClass[one.parent] : one.prefix;
        rowOfClass.push_back(prefix);
        const QString hint = productionHint(rules);
        const bool isSuspect = !hint.isEmpty() || mayBelongInProduction(rules.place);
        for (const QString &path : one.paths) {
            const qsizetype end = isSuspect && !isProduction ? api::endOfProduction(path) : 0;
            const bool hasOwnRow = end > prefix.size() && rows.size() < maxRowsForHints;
            CoverageRow &row =
                rows.try_emplace(hasOwnRow ? path.first(end) : prefix, outcome).first->second;
            ++row.secrets;
            if (end <= 0 && !(isSuspect && isProduction))
                continue;
            if (hint.isEmpty())
                markOnce(
                    row, &CoverageRow::isOutsideProduction,
                    u"This appears to be production, but isn't in a production environment."_s);
            else
                markOnce(row, &CoverageRow::looksLikeProduction, hint);
        }
    }
    return rows;
}

void addCoverageRows(const RuleIndex &index, const RuleStore &store, const SecretArea &area,
                     std::vector<CoverageRow> &all)
{
    const std::map<QString, CoverageRow> rows = rowsByPrefix(index, store, area);
    const QString rest = rows.size() == 1 ? u"(everything)"_s : u"(everything else)"_s;
    for (const auto &[prefix, found] : rows) {
        CoverageRow &row = all.emplace_back(found);
        static_cast<api::SecretFolder &>(row) =
            index.folderOf(placeWithoutOwner(store, area.mount, prefix), rest);
        row.secrets = found.secrets;
    }
    // Move the “(everything else)” row to the end, after the folders that it excludes.
    if (rows.contains(QString())) {
        const auto first = all.end() - std::ssize(rows);
        std::rotate(first, first + 1, all.end());
    }
}

/// Returns a warning if the store's other mounts have weaker rules than its default mount, or an
/// empty string otherwise. Automatic discoveries only list the default mount, so a policy for that
/// mount can appear to cover the whole store.
QString otherMountsGap(const RuleSet &rules, const RuleIndex &index, const RuleStore &store)
{
    if (!store.defaultMount)
        return {};
    const RequestVariant inside = index.rulesAt(store, placeWithoutOwner(store, std::nullopt)).read;
    const RequestVariant outside =
        index.rulesAt(store, placeWithoutOwner(store, anyOtherMount)).read;
    if (mountText(inside).isEmpty() || lossesOf(inside, outside, RequestType::Read).isEmpty())
        return {};
    const QString name = core::quoted(
        rules.names.longNameOf({.providerType = store.providerType, .clusterName = store.name}));
    return u"Other mounts have weaker rules: the rule %1 only covers the mount %2. To cover every "
           u"mount, protect %3."_s.arg(core::quoted(inside.choice.policy->name),
                                       core::quoted(*store.defaultMount), name);
}

QStringList gapsOf(const RuleSet &rules, const RuleIndex &index)
{
    QStringList gaps;
    for (const RuleStore &store : rules.stores) {
        if (const QString gap = otherMountsGap(rules, index, store); !gap.isEmpty())
            gaps.append(gap);
        if (store.isListed && store.discoveryNote.isEmpty())
            continue;
        gaps.append(u"%1: the %2 store %3. %4"_s.arg(
            store.isListed ? u"Not fully listed"_s : u"Not listed"_s, store.providerType,
            core::quoted(store.name),
            store.discoveryNote.isEmpty() ? u"No successful discovery yet."_s
                                          : store.discoveryNote));
    }
    return gaps;
}

/// Counts the secrets under each folder. The entry for the empty string counts all secrets in the
/// area.
QHash<QString, int> folderCounts(const SecretArea &area, bool hasSlashes)
{
    QHash<QString, int> counts;
    for (const QString &path : area.paths) {
        ++counts[QString()];
        for (qsizetype at = 0; at < path.size(); ++at) {
            if (hasSlashes ? path[at] == u'/' : (path[at] == u'-' || path[at] == u'_'))
                ++counts[path.first(at + 1)];
        }
    }
    return counts;
}

} // namespace

bool listsAllSecrets(const Caller &caller)
{
    return caller.holdsGlobally(model::permissions::secretList);
}

std::vector<SecretArea> secretsListedBy(const Caller &caller, const RuleSet &rules,
                                        std::vector<SecretArea> secrets)
{
    if (listsAllSecrets(caller))
        return secrets;
    const RuleIndex index(rules, caller);
    for (SecretArea &area : secrets) {
        const std::vector<QString> paths = std::exchange(area.paths, {});
        const auto store = std::ranges::find(rules.stores, area.storeId, &RuleStore::id);
        if (store == rules.stores.end())
            continue;
        QStringList prefixes = index.prefixesIn(placeWithoutOwner(*store, area.mount));
        for (const Grant &grant : caller.grants)
            prefixes.append(
                api::foldedName(store->providerType, scopeValue(grant.scope, refPrefixKey)));
        for (const PathClass &one : classesOf(prefixes, paths)) {
            if (!one.paths.empty() &&
                holdsFor(caller, model::permissions::secretList,
                         index.withOwner(placeWithoutOwner(*store, area.mount, one.prefix))))
                area.paths.append_range(one.paths);
        }
        sortPaths(area.paths);
    }
    std::erase_if(secrets, [](const SecretArea &area) { return area.paths.empty(); });
    return secrets;
}

std::vector<api::PathCheck> withoutRepeats(const std::vector<api::PathCheck> &checks)
{
    std::vector<api::PathCheck> distinct;
    for (const api::PathCheck &check : checks) {
        const auto same = std::ranges::find_if(distinct, [&](const api::PathCheck &other) {
            return other.place == check.place && other.state == check.state &&
                   other.correction == check.correction;
        });
        // Never drop a policy's check, because the lint reports each policy separately.
        if (same == distinct.end() || check.kind == api::RuleKind::Policy) {
            distinct.push_back(check);
            continue;
        }
        const QString repeat =
            (check.kind == api::RuleKind::Target ? u" The environment %1 has the same path."_s
                                                 : u" A grant of %1 has the same path."_s)
                .arg(core::quoted(check.rule));
        same->text += repeat;
        same->advice = QString(same->advice + repeat).trimmed();
    }
    return distinct;
}

api::Coverage coverageOf(const RuleSet &rules, const std::vector<SecretArea> &secrets,
                         const Caller &caller)
{
    const RuleIndex index(rules, caller);
    api::Coverage coverage{.isPartial = !listsAllSecrets(caller)};
    for (const RuleStore &store : rules.stores) {
        for (const SecretArea &area : secrets) {
            if (area.storeId == store.id)
                addCoverageRows(index, store, area, coverage.rows);
        }
    }
    if (coverage.isPartial) {
        coverage.gaps.append(u"Secrets you cannot list are not included."_s);
        return coverage;
    }
    coverage.gaps = gapsOf(rules, index);
    coverage.paths = pathsWithGaps(rules, secrets);
    if (!maySeeGrants(caller) && !caller.holdsGlobally(model::permissions::policyEdit))
        std::erase_if(coverage.paths,
                      [](const api::PathCheck &path) { return path.kind == api::RuleKind::Grant; });
    coverage.paths = withoutRepeats(coverage.paths);
    return coverage;
}

api::FolderList foldersOf(const RuleSet &rules, const std::vector<SecretArea> &secrets,
                          const Caller &caller, const QString &search, std::size_t limit)
{
    const RuleIndex index(rules, caller);
    // The first part of the key is false for folders that look like production, so these folders
    // come first.
    std::map<std::pair<bool, QString>, api::SecretFolder> sorted;
    for (const SecretArea &area : secrets) {
        const auto store = std::ranges::find(rules.stores, area.storeId, &RuleStore::id);
        if (store == rules.stores.end())
            continue;
        const QHash<QString, int> counts = folderCounts(area, hasFolders(store->providerType));
        for (auto count = counts.begin(); count != counts.end(); ++count) {
            api::SecretFolder folder = index.folderOf(
                placeWithoutOwner(*store, area.mount, count.key()), u"(everything)"_s);
            folder.secrets = count.value();
            if (folder.folder.contains(search, Qt::CaseInsensitive))
                sorted.emplace(std::pair(api::endOfProduction(folder.folder) == 0, folder.folder),
                               folder);
        }
    }
    api::FolderList list{.total = static_cast<int>(sorted.size()),
                         .isPartial = !listsAllSecrets(caller)};
    for (auto one = sorted.begin(); one != sorted.end() && list.items.size() < limit; ++one)
        list.items.push_back(one->second);
    return list;
}

} // namespace sb::domain
