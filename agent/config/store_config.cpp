#include "agent/config/store_config.h"

#include "agent/providers/provider.h"
#include "shared/api/provider_types.h"
#include "shared/api/store_rules.h"
#include "shared/client/http_client.h"
#include "shared/process/setting_source.h"

#include <QFileInfo>

namespace sb::agent {

using namespace Qt::StringLiterals;
using process::SettingSource;

namespace {

constexpr qsizetype maxClusterNameLength = 253;

void readKubernetes(SettingSource &settings, bool mayBePlain, KubernetesSettings &kubernetes)
{
    kubernetes.config = settings.text(u"SB_KUBERNETES_CONFIG"_s).value_or(QString());
    kubernetes.context = settings.text(u"SB_KUBERNETES_CONTEXT"_s).value_or(QString());
    const QString names = settings.text(u"SB_KUBERNETES_NAMESPACES"_s).value_or(QString());
    for (const QString &name : names.split(u',', Qt::SkipEmptyParts)) {
        kubernetes.namespaces.append(name.trimmed());
        if (!api::isKubernetesNamespace(kubernetes.namespaces.last()))
            settings.addMalformed(u"SB_KUBERNETES_NAMESPACES"_s,
                                  u"must be a comma-separated list of namespaces"_s);
    }
    const QString refusal = u"SB_KUBERNETES_REFUSE_OTHER_NAMESPACES"_s;
    kubernetes.refusesOtherNamespaces = settings.flag(refusal, false);
    if (kubernetes.refusesOtherNamespaces && kubernetes.namespaces.isEmpty())
        settings.addProblem(refusal, u"needs SB_KUBERNETES_NAMESPACES"_s);
    if (kubernetes.config.isEmpty())
        return;
    if (kubernetes.isInCluster()) {
        // Kubernetes sets these variables in each pod.
        QString host = settings.text(u"KUBERNETES_SERVICE_HOST"_s).value_or(QString());
        if (host.contains(u':'))
            host = u'[' + host + u']';
        const QString port = settings.text(u"KUBERNETES_SERVICE_PORT"_s).value_or(u"443"_s);
        kubernetes.server = QUrl(u"https://%1:%2"_s.arg(host, port), QUrl::StrictMode);
        if (host.isEmpty()) {
            settings.addProblem(
                u"SB_KUBERNETES_CONFIG"_s,
                u"is “in-cluster”, but the agent is not running in a pod. Specify a kubeconfig"_s);
            return;
        }
    }
    const auto access = accessFrom(kubernetes);
    if (!access)
        settings.addProblem(u"SB_KUBERNETES_CONFIG"_s,
                            u"cannot be used. "_s + access.error().message);
    else if (access->server.scheme() == "http"_L1 && !mayBePlain &&
             !client::isThisMachine(access->server.host()))
        settings.addProblem(
            u"SB_KUBERNETES_CONFIG"_s,
            u"must specify an https server. To use http, set SB_INSECURE_TRANSPORT=true"_s);
}

void readFileRoot(SettingSource &settings, QString &fileRoot)
{
    const auto root = settings.text(u"SB_FILE_ROOT"_s);
    if (!root)
        return;
    fileRoot = *root;
    const QFileInfo facts(*root);
    if (!facts.isDir())
        settings.addProblem(u"SB_FILE_ROOT"_s, u"must be a directory"_s);
    else if (facts.permissions() & (QFile::WriteGroup | QFile::WriteOther))
        settings.addProblem(u"SB_FILE_ROOT"_s,
                            u"must not be writable by other users. Run “chmod go-w” on it"_s);
}

} // namespace

QStringList StoreSettings::types() const
{
    QStringList types;
    for (const auto &[type, isSet] :
         {std::pair(u"file"_s, !fileRoot.isEmpty()),
          std::pair(vault.databaseMount.isEmpty() ? u"vault"_s : u"vault-db"_s,
                    !vault.address.isEmpty()),
          std::pair(u"aws-sm"_s, !aws.region.isEmpty()),
          std::pair(u"aws-params"_s, !parameters.aws.region.isEmpty()),
          std::pair(u"gcp-sm"_s, !google.project.isEmpty()),
          std::pair(u"kubernetes"_s, !kubernetes.config.isEmpty()),
          std::pair(u"azure-kv"_s, !azure.vault.isEmpty())}) {
        if (isSet)
            types.append(type);
    }
    return types;
}

QStringList storeSettingNames()
{
    QStringList names;
    for (const api::ProviderType &type : api::providerTypes) {
        if (!type.agentSetting.isEmpty())
            names.append(type.agentSetting.toString().section(u'=', 0, 0));
    }
    return names;
}

void readStores(SettingSource &settings, bool mayBePlain, StoreSettings &stores)
{
    stores.clusterName = settings.text(u"SB_CLUSTER_NAME"_s).value_or(QString());
    if (!stores.clusterName.isEmpty() &&
        (stores.clusterName.toUtf8().size() > maxClusterNameLength ||
         !isListable(stores.clusterName)))
        settings.addMalformed(
            u"SB_CLUSTER_NAME"_s,
            u"must be 1 to %1 bytes, with no control characters"_s.arg(maxClusterNameLength));
    readFileRoot(settings, stores.fileRoot);
    readVault(settings, mayBePlain, stores.vault);
    stores.aws = readSecretsManager(settings, mayBePlain);
    stores.parameters = readParameterStore(settings, mayBePlain);
    readKubernetes(settings, mayBePlain, stores.kubernetes);
    stores.azure = readAzure(settings, mayBePlain);
    stores.google = readGoogle(settings, mayBePlain);
}

} // namespace sb::agent
