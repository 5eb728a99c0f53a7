#include "console/agents/agent_configuration.h"

#include <QRegularExpression>

namespace sb::console {

using namespace Qt::StringLiterals;

QStringList clustersOf(const NewAgent &agent)
{
    static const QRegularExpression others(u"[^\\p{L}\\p{N}.-]+"_s);
    return agent.clusters.isEmpty() ? QStringList{agent.name.toLower().replace(others, u"-"_s)}
                                    : agent.clusters;
}

api::AgentSetup setupOf(const NewAgent &agent, const QString &server, bool hasOwnAuthority)
{
    return {.server = server,
            .hasOwnAuthority = hasOwnAuthority,
            .login = {agent.hasToken ? QString::fromLatin1(enrollmentSetting.sliced(1))
                                     : u"SB_IDENTITY_FILE=/etc/secret-broker/identity.json"_s},
            .storeName = clustersOf(agent).first(),
            .providers = agent.providers,
            .stores = agent.stores,
            .vaultMount = agent.vaultMount,
            .vaultTokenFile = agent.vaultTokenFile};
}

QString dropInFor(QString directory)
{
    static const QRegularExpression unusual(uR"([\s"'\\])"_s);
    static const QRegularExpression special(uR"((["\\]))"_s);
    if (directory.contains(unusual))
        directory = u'"' + directory.replace(special, uR"(\\1)"_s) + u'"';
    return u"[Service]\nReadWritePaths="_s + directory.replace(u'%', u"%%"_s);
}

} // namespace sb::console
