// Settings of secret stores, from variables and from SB_STORES_FILE (docs/configuration.md).
#pragma once

#include "agent/providers/azure_settings.h"
#include "agent/providers/google_settings.h"
#include "agent/providers/kubernetes_access.h"
#include "shared/outbound/aws/settings.h"
#include "shared/outbound/vault/credentials.h"

#include <vector>

#include <QProcessEnvironment>
#include <QSslCertificate>
#include <QString>
#include <QUrl>

namespace sb::process {
class SettingSource;
}

namespace sb::agent {

struct VaultSettings
{
    /// Empty if this agent does not serve the provider `vault`.
    QUrl address = {};
    vault::Credentials login = {.settings = QStringLiteral("SB_VAULT_")};
    QString nameSpace = {};
    QString kvMount = QStringLiteral("kv");
    QString kvPrefix = {};
    QList<QSslCertificate> caCertificates = {};
};

/// At most one store of each type.
struct StoreSettings
{
    /// Name of the stores (`cluster_name`). May be empty.
    QString clusterName = {};
    /// Empty if this agent does not serve the provider `file`.
    QString fileRoot = {};
    VaultSettings vault = {};
    /// The region is empty if this agent does not serve the provider `aws-sm`.
    aws::Settings aws = {};
    KubernetesSettings kubernetes = {};
    AzureSettings azure = {};
    GoogleSettings google = {};

    /// Returns the types of the stores that are set.
    [[nodiscard]] QStringList types() const;
};

/// Accepts https. Accepts http only if `mayBePlain` is set.
[[nodiscard]] QUrl endpointFrom(process::SettingSource &settings, const QString &name,
                                bool isRequired, bool mayBePlain);
[[nodiscard]] QList<QSslCertificate> certificatesFrom(process::SettingSource &settings,
                                                      const QString &name);
/// A rule for the file, such as `must have a certificate`, continues the name of the setting.
[[nodiscard]] QString validateFile(const core::Error &error);

/// Reads the variables of stores into `stores`.
void readStores(process::SettingSource &settings, bool mayBePlain, StoreSettings &stores);

/// Reads the stores of the file that SB_STORES_FILE names. `environment` has the variables that
/// they share. The problems name the store.
[[nodiscard]] std::vector<StoreSettings> storesFromFile(process::SettingSource &settings,
                                                        const QProcessEnvironment &environment,
                                                        bool mayBePlain);

} // namespace sb::agent
