#include "shared/api/agent_setup.h"

#include "shared/api/provider_types.h"
#include "shared/core/wording.h"

#include <QRegularExpression>

namespace sb::api {

using namespace Qt::StringLiterals;

namespace {

const QString authorityFile = u"/etc/secret-broker/ca.pem"_s;

QString settingLine(const QString &name, const QString &value)
{
    return name + u'=' + settingWord(value);
}

/// Returns the setting's line. If `value` is empty, the example goes in a comment and never becomes
/// the value, because a wrong region or mount would merely look like an empty store.
QString lineOrExample(const QString &name, const QString &value, const QString &example)
{
    return value.isEmpty() ? u"# For example %1\n%2="_s.arg(example, name)
                           : settingLine(name, value);
}

QString storeSettingOf(const AgentSetup &setup, QStringView provider)
{
    const auto found = setup.stores.find(provider.toString());
    return found == setup.stores.end() ? QString() : found->second;
}

bool usesVault(const AgentSetup &setup)
{
    return setup.providers.contains(u"vault"_s) || setup.providers.contains(u"vault-db"_s);
}

QStringList machineIdentityLines(const AgentSetup &setup)
{
    QStringList lines;
    for (const ProviderType &type : providerTypes) {
        if (setup.providers.contains(type.name) && !type.machineIdentitySetting.isEmpty())
            lines.append(type.machineIdentitySetting.toString());
    }
    return lines;
}

QStringList storeLines(const AgentSetup &setup)
{
    QStringList lines;
    QStringList names;
    for (const ProviderType &type : providerTypes) {
        const QString example = type.agentSetting.toString();
        if (!example.isEmpty())
            names.append(example.section(u'=', 0, 0));
        if (!setup.providers.contains(type.name))
            continue;
        if (example.isEmpty())
            lines.append(
                u"# The store type %1 requires a custom agent. Add its settings here."_s.arg(
                    type.name));
        else if (type.needsOwnStoreName && setup.providers.size() > 1)
            lines.append(u"# %1 needs its own store name, so put %2 in SB_STORES_FILE."_s.arg(
                type.label, names.back()));
        else
            lines.append(lineOrExample(names.back(), storeSettingOf(setup, type.name),
                                       example.section(u'=', 1)));
    }
    if (setup.providers.contains(u"vault"_s)) {
        lines.append(lineOrExample(u"SB_VAULT_KV_MOUNT"_s, setup.vaultMount, u"secret"_s));
        lines.append(settingLine(u"SB_VAULT_TOKEN_FILE"_s, setup.vaultTokenFile));
    } else if (setup.providers == QStringList{u"vault-db"_s}) {
        const QString address = factsOf(u"vault").agentSetting.toString();
        lines.append(lineOrExample(address.section(u'=', 0, 0), storeSettingOf(setup, u"vault"),
                                   address.section(u'=', 1)));
        lines.append(settingLine(u"SB_VAULT_TOKEN_FILE"_s, setup.vaultTokenFile));
    }
    lines += machineIdentityLines(setup);
    if (lines.isEmpty())
        lines.append(u"# Add your secret store: %1."_s.arg(core::alternatives(names)));
    return lines;
}

} // namespace

QString settingWord(QString value)
{
    static const QRegularExpression unusual(u"[^\\p{L}\\p{N}_.,:/@%+=-]"_s);
    static const QRegularExpression special(uR"((["\\$`]))"_s);
    if (value.contains(unusual))
        value = u'"' + value.replace(special, uR"(\\1)"_s) + u'"';
    return value;
}

QString configurationOf(const AgentSetup &setup)
{
    QStringList lines{settingLine(u"SB_CP_ENDPOINT"_s, setup.server)};
    const bool hasPlainVault =
        usesVault(setup) && storeSettingOf(setup, u"vault").startsWith("http:"_L1);
    if (setup.server.startsWith("http:"_L1) || hasPlainVault)
        lines.append(u"SB_INSECURE_TRANSPORT=true"_s);
    if (setup.hasOwnAuthority)
        lines.append(settingLine(u"SB_CP_CA_FILE"_s, authorityFile));
    // This is the only directory that the packaged service can write to.
    lines.append(u"SB_AGENT_PRIVATE_KEY_FILE=/var/lib/secret-broker-agent/agent.key"_s);
    lines.append(setup.login);
    lines.append(lineOrExample(u"SB_CLUSTER_NAME"_s, setup.storeName, u"eu, the store's name"_s));
    return (lines + storeLines(setup)).join(u'\n');
}

QStringList preparationsFor(const AgentSetup &setup)
{
    QStringList steps;
    if (setup.providers.isEmpty())
        steps.append(u"First, add the agent's store to agent.env."_s);
    if (setup.hasOwnAuthority)
        steps.append(u"The agent needs the server's CA certificate in %1."_s.arg(authorityFile));
    if (usesVault(setup))
        steps.append(u"The agent needs a Vault token in %1."_s.arg(setup.vaultTokenFile));
    if (!machineIdentityLines(setup).isEmpty())
        steps.append(u"In the cloud, the agent uses the identity of the machine it runs on."_s);
    return steps;
}

} // namespace sb::api
