#include "console/agents/agent_configuration.h"

#include "console/style/text_style.h"
#include "console/style/tr.h"
#include "shared/api/provider_types.h"
#include "shared/core/wording.h"

#include <QRegularExpression>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

const QString authorityFile = u"/etc/secret-broker/ca.pem"_s;

/// Returns a line from which systemd and a shell read the same value.
QString settingLine(const QString &name, QString value)
{
    static const QRegularExpression unusual(u"[^\\p{L}\\p{N}_.,:/@%+=-]"_s);
    static const QRegularExpression special(uR"((["\\$`]))"_s);
    if (value.contains(unusual))
        value = u'"' + value.replace(special, uR"(\\1)"_s) + u'"';
    return name + u'=' + value;
}

QStringList storeLines(const NewAgent &agent)
{
    QStringList lines;
    QStringList names;
    for (const api::ProviderType &type : api::providerTypes) {
        names.append(type.agentSetting.toString().section(u'=', 0, 0));
        if (agent.providers.contains(type.name))
            lines.append(settingLine(names.back(), agent.stores.at(type.name.toString())));
    }
    if (agent.providers.contains(u"vault"_s)) {
        lines.append(settingLine(u"SB_VAULT_KV_MOUNT"_s, agent.vaultMount));
        lines.append(settingLine(u"SB_VAULT_TOKEN_FILE"_s, agent.vaultTokenFile));
    }
    if (agent.providers.contains(u"azure-kv"_s))
        lines.append(u"SB_AZURE_MANAGED_IDENTITY=true"_s);
    if (agent.providers.contains(u"gcp-sm"_s))
        lines.append(u"SB_GCP_METADATA=true"_s);
    if (lines.isEmpty())
        lines.append(u"# Add your secret store: %1."_s.arg(core::alternatives(names)));
    return lines;
}

} // namespace

QStringList clustersOf(const NewAgent &agent)
{
    static const QRegularExpression others(u"[^\\p{L}\\p{N}.-]+"_s);
    return agent.clusters.isEmpty() ? QStringList{agent.name.toLower().replace(others, u"-"_s)}
                                    : agent.clusters;
}

QString configurationOf(const NewAgent &agent, const QString &server, bool hasOwnAuthority)
{
    QStringList lines{settingLine(u"SB_CP_ENDPOINT"_s, server)};
    const bool hasPlainVault =
        agent.providers.contains(u"vault"_s) && agent.stores.at(u"vault"_s).startsWith("http:"_L1);
    if (server.startsWith("http:"_L1) || hasPlainVault)
        lines.append(u"SB_INSECURE_TRANSPORT=true"_s);
    if (hasOwnAuthority)
        lines.append(settingLine(u"SB_CP_CA_FILE"_s, authorityFile));
    // The service of the package can write only to this directory.
    lines.append(u"SB_AGENT_PRIVATE_KEY_FILE=/var/lib/secret-broker-agent/agent.key"_s);
    lines.append(agent.hasToken ? QString::fromLatin1(enrollmentSetting.sliced(1))
                                : u"SB_IDENTITY_FILE=/etc/secret-broker/identity.json"_s);
    lines.append(settingLine(u"SB_CLUSTER_NAME"_s, clustersOf(agent).first()));
    return (lines + storeLines(agent)).join(u'\n');
}

QString dropInFor(QString directory)
{
    static const QRegularExpression unusual(uR"([\s"'\\])"_s);
    static const QRegularExpression special(uR"((["\\]))"_s);
    if (directory.contains(unusual))
        directory = u'"' + directory.replace(special, uR"(\\1)"_s) + u'"';
    return u"[Service]\nReadWritePaths="_s + directory.replace(u'%', u"%%"_s);
}

QString preparationsFor(const NewAgent &agent, bool hasOwnAuthority)
{
    QStringList steps;
    if (agent.providers.isEmpty())
        steps.append(tr("You must first add its store to agent.env."));
    if (hasOwnAuthority)
        steps.append(tr("The agent needs the server's CA certificate in %1.").arg(authorityFile));
    if (agent.providers.contains(u"vault"_s))
        steps.append(tr("The agent needs a Vault token in %1.").arg(oneLine(agent.vaultTokenFile)));
    if (agent.providers.contains(u"azure-kv"_s) || agent.providers.contains(u"gcp-sm"_s))
        steps.append(tr("The agent signs in to the cloud with the identity of its machine."));
    if (!agent.hasToken)
        steps.append(tr("The user secret-broker-agent must own identity.json."));
    return steps.join(u' ');
}

} // namespace sb::console
