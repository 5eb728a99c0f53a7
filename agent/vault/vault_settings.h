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
    /// Empty if this agent serves neither `vault` nor `vault-db`.
    QUrl address = {};
    vault::Credentials login = {.settings = QStringLiteral("SB_VAULT_")};
    QString nameSpace = {};
    QString kvMount = QStringLiteral("kv");
    QString kvPrefix = {};
    bool refusesOtherMounts = false;
    QList<QSslCertificate> caCertificates = {};
    /// If set, the store has the type `vault-db` instead of `vault`.
    QString databaseMount = {};
    QString databaseTokenRole = QStringLiteral("secret-broker");
};

void readVault(process::SettingSource &settings, bool mayBePlain, VaultSettings &vault);

} // namespace sb::agent
