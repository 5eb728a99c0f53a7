// Settings of secret stores, from variables and from SB_STORES_FILE (docs/configuration.md).
#pragma once

#include "agent/aws/aws_settings.h"
#include "agent/azure/azure_settings.h"
#include "agent/google/google_settings.h"
#include "agent/kubernetes/kubernetes_access.h"
#include "agent/vault/vault_settings.h"

#include <vector>

#include <QProcessEnvironment>
#include <QString>

namespace sb::process {
class SettingSource;
}

namespace sb::agent {

/// Settings for at most one store of each type.
struct StoreSettings
{
    /// Name of the stores (`cluster_name`). May be empty.
    QString clusterName = {};
    /// Empty if this agent does not serve the provider `file`.
    QString fileRoot = {};
    VaultSettings vault = {};
    /// The region is empty if this agent does not serve the provider `aws-sm`.
    aws::Settings aws = {};
    ParameterSettings parameters = {};
    KubernetesSettings kubernetes = {};
    AzureSettings azure = {};
    GoogleSettings google = {};

    /// Returns the types of the configured stores.
    [[nodiscard]] QStringList types() const;
};

/// Returns the settings that each enable one type of store.
[[nodiscard]] QStringList storeSettingNames();

/// Reads the store settings from environment variables into `stores`.
void readStores(process::SettingSource &settings, bool mayBePlain, StoreSettings &stores);

/// Reads the stores from the file named in SB_STORES_FILE. `environment` has the variables that
/// they share. Each reported problem names its store.
[[nodiscard]] std::vector<StoreSettings> storesFromFile(process::SettingSource &settings,
                                                        const QProcessEnvironment &environment,
                                                        bool mayBePlain);

} // namespace sb::agent
