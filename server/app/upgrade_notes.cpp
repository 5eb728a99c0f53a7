#include "server/app/upgrade_notes.h"

#include "server/identity/roles/widened_grants.h"
#include "server/policies/reach_gain_repository.h"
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

} // namespace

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

} // namespace sb::app
