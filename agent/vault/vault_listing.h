// Lists the secrets of a KV version 2 mount through their metadata.
#pragma once

#include "agent/providers/provider.h"
#include "shared/client/http_message.h"

#include <functional>
#include <vector>

#include <QStringList>

namespace sb::agent {

class VaultListing
{
public:
    struct Place
    {
        QString mount = {};
        /// Prefix that precedes every ref but is not part of it. Empty or with a trailing slash.
        QString base = {};
        /// Only refs with this prefix are listed. It may end within a name.
        QString refPrefix = {};
        /// See vault::Session::namespaceHint.
        QString namespaceHint = {};
    };

    /// Sends GET requests for at most `VaultChannel::atOnce` paths. Each response has status 200,
    /// 404 if nothing exists there, or 403 if a policy denies access.
    using Ask = std::function<core::Result<std::vector<client::HttpResponse>>(const QStringList &)>;

    /// Called for each secret and each folder (with a trailing slash) that cannot be listed.
    using LeaveOut = std::function<void(const QString &ref, const QString &why)>;

    VaultListing(Place place, Ask ask, LeaveOut leaveOut)
        : m_place(std::move(place)), m_ask(std::move(ask)), m_leaveOut(std::move(leaveOut))
    {}

    /// Runs the listing, and may only be called once. Returns Forbidden if a policy denies access
    /// to everything.
    [[nodiscard]] core::Result<std::vector<ListedSecret>> run(const std::stop_token &stop);

private:
    /// Returns the folder where the listing starts.
    [[nodiscard]] QString root() const;
    [[nodiscard]] core::Failure closed(const QString &capability, const QString &hint = {}) const;
    [[nodiscard]] core::Result<void> openDirectories();
    [[nodiscard]] core::Result<void> describeSecrets();
    [[nodiscard]] core::Result<std::vector<client::HttpResponse>>
    ask(const QStringList &refs, QLatin1StringView query = {}) const;
    /// Adds a name from a folder to the pending refs.
    void note(const QString &directory, const QString &name);

    Place m_place;
    Ask m_ask;
    LeaveOut m_leaveOut;
    /// Whether any secret's metadata was readable, and whether any was denied.
    bool m_isAnyOpen = false;
    bool m_isAnyClosed = false;
    /// Refs that are still to be read.
    QStringList m_directories;
    QStringList m_secrets;
    std::vector<ListedSecret> m_listed;
};

} // namespace sb::agent
