#include "server/app/upgrade_notes.h"

#include "server/policies/policy_rule_repository.h"
#include "server/projects/environment_repository.h"
#include "server/projects/project_repository.h"

namespace sb::app {

using namespace Qt::StringLiterals;

QString manualStepsNote(int applied)
{
    constexpr int lastMigrationOfFifthRelease = 116;
    if (applied == 0 || applied > lastMigrationOfFifthRelease)
        return {};
    return u"This database is from version 0.5.0 or earlier, so check its grants, rules and stores "
           u"as described in the manual's reference/older-versions.md."_s;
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
