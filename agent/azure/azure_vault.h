// Client for the Azure Key Vault REST API, version 7.4.
#pragma once

#include "agent/azure/azure_settings.h"
#include "agent/providers/cloud_channel.h"

#include <vector>

namespace sb::agent {

/// A version of a secret. List entries have no `value`, and entries in the list of secrets have no
/// `version` either.
struct AzureVersion
{
    /// The secret's name as the vault spells it.
    QString name = {};
    QString version = {};
    core::SecretBytes value = {};
    QString contentType = {};
    QJsonObject tags = {};
    /// Whole seconds since 1970, or 0 if unset.
    qint64 created = 0;
    qint64 expires = 0;
    /// True if the secret is a certificate's private key.
    bool isManaged = false;
    bool isEnabled = true;
    /// True if the vault would keep the secret for some days after it is deleted.
    bool isRecoverable = false;
};

/// Methods return the same errors as Provider, plus NotFound if a secret or version doesn't exist,
/// and PreconditionFailed if a version is disabled.
class AzureVault
{
public:
    struct Page
    {
        std::vector<AzureVersion> entries = {};
        /// URL of the next page, or empty on the last one. A page can have no entries even if more
        /// follow.
        QUrl next = {};
    };

    /// Doesn't contact Azure.
    explicit AzureVault(AzureSettings settings);

    [[nodiscard]] const AzureSettings &settings() const { return m_settings; }

    /// Returns the given version, or the current one if `version` is empty.
    [[nodiscard]] core::Result<AzureVersion> get(const QString &name, const QString &version,
                                                 const std::stop_token &stop);
    /// Adds a version, and creates the secret if necessary. See CloudChannel::change().
    [[nodiscard]] WriteStep<AzureVersion> put(const Target &target, const AzureVersion &draft,
                                              const std::stop_token &stop);
    /// Returns the last version of a deleted secret, without its value. While Azure is still
    /// deleting the secret, this returns NotFound.
    [[nodiscard]] core::Result<AzureVersion> getDeleted(const QString &name,
                                                        const std::stop_token &stop);
    /// Azure completes these two operations asynchronously, after it has responded.
    [[nodiscard]] WriteStep<void> remove(const Target &target, const std::stop_token &stop);
    [[nodiscard]] WriteStep<void> recover(const Target &target, const std::stop_token &stop);
    /// Returns the URL of the first page of a secret's versions, which are unordered. If `name` is
    /// empty, returns the first page of all secrets instead.
    [[nodiscard]] QUrl firstPage(const QString &name = {}) const;
    [[nodiscard]] core::Result<Page> page(const QUrl &url, const std::stop_token &stop);

private:
    [[nodiscard]] QUrl urlOf(const QString &path, const QString &moreQuery = {}) const;

    const AzureSettings m_settings;
    CloudChannel m_channel;
};

} // namespace sb::agent
