// Settings of Vault and OpenBao (docs/configuration.md).
#pragma once

#include "shared/outbound/vault/credentials.h"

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
    bool refusesOtherMounts = false;
    QList<QSslCertificate> caCertificates = {};
};

void readVault(process::SettingSource &settings, bool mayBePlain, VaultSettings &vault);

} // namespace sb::agent
