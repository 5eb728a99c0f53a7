#include "console/style/permission_text.h"

#include "console/style/tr.h"

#include <QHash>

namespace sb::console {

using namespace Qt::StringLiterals;

QString abilityOf(const QString &permission)
{
    static const QHash<QString, QString> abilities{
        {u"agent.list"_s, tr("see agents")},
        {u"agent.mint"_s, tr("create agents")},
        {u"agent.revoke"_s, tr("revoke agents")},
        {u"audit.read"_s, tr("read the audit trail")},
        {u"integration.edit"_s, tr("manage integrations")},
        {u"job.create"_s, tr("discover secrets")},
        {u"policy.edit"_s, tr("edit policies")},
        {u"project.edit"_s, tr("manage projects")},
        {u"request.read_all"_s, tr("see every request")},
        {u"role.edit"_s, tr("edit roles")},
        {u"secret.approve"_s, tr("approve requests")},
        {u"secret.list"_s, tr("see the names of secrets")},
        {u"secret.request"_s, tr("request access")},
        {u"user.edit"_s, tr("manage users")},
        {u"user_role.edit"_s, tr("grant roles")},
        {u"workflow.edit"_s, tr("edit workflows")}};
    // A newer server may have further permissions.
    return abilities.value(permission, tr("use “%1”").arg(permission));
}

} // namespace sb::console
