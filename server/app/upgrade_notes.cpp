#include "server/app/upgrade_notes.h"

#include "server/agents/store_upgrade_repository.h"
#include "server/identity/roles/widened_grants.h"
#include "server/policies/policy_rule_repository.h"
#include "server/policies/reach_gain_repository.h"
#include "server/projects/environment_repository.h"
#include "server/projects/project_repository.h"
#include "shared/core/wording.h"

namespace sb::app {

using namespace Qt::StringLiterals;

namespace {

QString placeOf(const storage::WidenedGrants &gain)
{
    QStringList parts;
    if (!gain.project.isEmpty())
        parts.append(u"project %1"_s.arg(core::quoted(gain.project)));
    if (!gain.environment.isEmpty())
        parts.append(u"environment %1"_s.arg(core::quoted(gain.environment)));
    return parts.join(u", "_s);
}

/// Quotes `text` for the shell. Store names are chosen by agents, and people paste the command that
/// we print.
QString shellWord(QString text)
{
    return u'\'' + text.replace(u'\'', u"'\\''"_s) + u'\'';
}

QString storeInWords(const storage::NameAfterUpgrade &name)
{
    return u"the %1 store %2"_s.arg(
        name.providerType, name.store.isEmpty() ? u"without a name"_s : core::quoted(name.store));
}

QString decisionText(const storage::NameAfterUpgrade &name)
{
    if (name.isAlias && name.name.isEmpty())
        return u"The unnamed store has been merged into %1."_s.arg(storeInWords(name));
    if (name.isAlias)
        return u"%1 is now an alias of %2, whose agents previously used that name."_s.arg(
            core::quoted(name.name), storeInWords(name));
    // The unnamed store can only be the source of a rename, never the target.
    const QString &from = name.name.isEmpty() ? name.name : name.store;
    const QString &to = name.name.isEmpty() ? name.store : name.name;
    return u"Requests for the %1 store %2 are waiting because no agent reports that store. If it "
           u"is the same as %3, run:\n  sbctl store rename %1 %4 %5 --merge"_s.arg(
               name.providerType,
               name.name.isEmpty() ? u"without a name"_s : core::quoted(name.name),
               storeInWords(name), shellWord(from), shellWord(to));
}

} // namespace

bool hasStoresAsRows(const storage::Database &database)
{
    storage::Transaction tx(database.connection(), storage::Access::OneSelect);
    return storage::store_upgrade::isDone(tx);
}

QStringList storeDecisions(const storage::Database &database)
{
    storage::Transaction tx(database.connection(), storage::Access::ReadOnly);
    QStringList lines;
    for (const storage::NameAfterUpgrade &name : storage::store_upgrade::listNames(tx))
        lines.append(decisionText(name));
    if (const qint64 lost = storage::store_upgrade::countWithoutStore(tx); lost > 0)
        lines.append(u"Could not determine the store for some executed requests (%1). They will "
                     u"not appear in any secret's history and cannot be undone."_s.arg(lost));
    tx.commit();
    return lines;
}

QStringList agentsThatLostStores(const storage::Database &database)
{
    storage::Transaction tx(database.connection(), storage::Access::OneSelect);
    return storage::store_upgrade::listEndedTies(tx);
}

QStringList grantsThatGainReach(const storage::Database &database)
{
    storage::Transaction tx(database.connection(), storage::Access::ReadOnly);
    const std::vector<storage::WidenedGrants> gains = storage::listReachGains(tx);
    tx.commit();
    QStringList lines;
    for (const storage::WidenedGrants &gain : gains)
        lines.append(u"%1%2: role %3, %4"_s.arg(gain.isGroup ? u"group "_s : QString(),
                                                core::quoted(gain.holder), core::quoted(gain.role),
                                                placeOf(gain)));
    return lines;
}

QStringList rulesThatGainByDefaultMounts(const storage::Database &database)
{
    storage::Transaction tx(database.connection(), storage::Access::ReadOnly);
    QStringList lines;
    for (const domain::ReachGain &gain : storage::reach_gains::listBeforeUpgrade(tx))
        lines.append(domain::reachGainText(gain));
    tx.commit();
    return lines;
}

QStringList environmentsWithoutTargets(const storage::Database &database)
{
    storage::Transaction tx(database.connection(), storage::Access::ReadOnly);
    QStringList lines;
    for (const api::LintFinding &finding : domain::findMissingTargets(
             storage::projects::listAll(tx), storage::environments::listAll(tx),
             storage::policies::environmentUses(tx)))
        lines.append(finding.detail);
    tx.commit();
    return lines;
}

} // namespace sb::app
