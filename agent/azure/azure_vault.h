// The calls of the REST API of Azure Key Vault, version 7.4.
#pragma once

#include "agent/azure/azure_settings.h"
#include "agent/providers/cloud_channel.h"

#include <vector>

namespace sb::agent {

/// A version of a secret. Entries of lists have no value, and those of secrets no version.
struct AzureVersion
{
    /// As the vault spells it.
    QString name = {};
    QString version = {};
    core::SecretBytes value = {};
    QString contentType = {};
    QJsonObject tags = {};
    /// Whole seconds since 1970. 0: unset.
    qint64 created = 0;
    qint64 expires = 0;
    /// It is the private key of a certificate.
    bool isManaged = false;
    bool isEnabled = true;
    /// The vault would keep the secret for some days after a delete.
    bool isRecoverable = false;
};

/// Errors are those of Provider, NotFound for a secret or version that does not exist, and
/// PreconditionFailed for a version that is disabled.
class AzureVault
{
public:
    struct Page
    {
        std::vector<AzureVersion> entries = {};
        /// Empty for the last page. Other pages can be without entries, too.
        QUrl next = {};
    };

    /// Makes no call.
    explicit AzureVault(AzureSettings settings);

    [[nodiscard]] const AzureSettings &settings() const { return m_settings; }

    /// Without a version, it returns the current one.
    [[nodiscard]] core::Result<AzureVersion> get(const QString &name, const QString &version,
                                                 const std::stop_token &stop);
    /// Adds a version, and creates the secret if necessary. See CloudChannel::change().
    [[nodiscard]] WriteStep<AzureVersion> put(const Target &target, const AzureVersion &draft,
                                              const std::stop_token &stop);
    /// Returns the last version of a deleted secret, without its value. Returns NotFound also while
    /// Azure is still deleting the secret.
    [[nodiscard]] core::Result<AzureVersion> getDeleted(const QString &name,
                                                        const std::stop_token &stop);
    /// Azure completes these two calls after its response.
    [[nodiscard]] WriteStep<void> remove(const Target &target, const std::stop_token &stop);
    [[nodiscard]] WriteStep<void> recover(const Target &target, const std::stop_token &stop);
    /// Returns the first page of the versions of a secret, which have no order. Without a name, it
    /// is that of all secrets.
    [[nodiscard]] QUrl firstPage(const QString &name = {}) const;
    [[nodiscard]] core::Result<Page> page(const QUrl &url, const std::stop_token &stop);

private:
    [[nodiscard]] QUrl urlOf(const QString &path, const QString &moreQuery = {}) const;

    const AzureSettings m_settings;
    CloudChannel m_channel;
};

} // namespace sb::agent
