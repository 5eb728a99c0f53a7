// Sends calls to HashiCorp Vault or OpenBao and interprets their responses.
#pragma once

#include "agent/providers/kept_clients.h"
#include "agent/vault/vault_settings.h"
#include "shared/codec/json_reader.h"
#include "shared/outbound/vault/session.h"

#include <optional>
#include <stop_token>
#include <vector>

#include <QByteArray>
#include <QString>
#include <QStringView>

namespace sb::agent {

/// Appended to the path of a GET to list a folder. We avoid Vault's `LIST` method, because proxies
/// such as Envoy refuse it.
inline constexpr QLatin1StringView vaultListQuery("?list=true");

struct VaultCall
{
    QByteArray method = QByteArrayLiteral("GET");
    /// Path after the server's address, percent-encoded.
    QString path = {};
    QByteArray body = {};
    /// Content type of the body. Empty means application/json.
    QByteArray contentType = {};
    /// See client::HttpRequest::hasSideEffects.
    bool hasSideEffects = false;
};

/// A client for Vault that keeps its connections open. In a worker thread, the next channel with
/// the same settings reuses them. Not thread-safe.
class VaultChannel
{
public:
    /// The maximum number of parallel calls. It matches the number of connections that Qt opens per
    /// server, so that no call waits for another.
    static constexpr qsizetype atOnce = 6;

    /// `settings` must outlive this object.
    explicit VaultChannel(const VaultSettings &settings);

    /// Sends the call and returns its response, whatever the status. Returns Unavailable if no
    /// response arrives, and storeTrouble() if Vault's certificate isn't trusted. If a call with
    /// side effects was never sent, returns placeTrouble().
    [[nodiscard]] core::Result<client::HttpResponse>
    send(const VaultCall &call, const core::SecretBytes &token, const std::stop_token &stop);
    /// Sends 1 to `atOnce` calls in parallel. The results are in the same order as `calls`.
    [[nodiscard]] std::vector<core::Result<client::HttpResponse>>
    sendAll(const std::vector<VaultCall> &calls, const core::SecretBytes &token,
            const std::stop_token &stop);

    /// Returns the function through which vault::Session sends its calls. This object must outlive
    /// it.
    [[nodiscard]] vault::Send sender();

private:
    [[nodiscard]] client::HttpRequest requestFor(const VaultCall &call,
                                                 const core::SecretBytes &token) const;

    const VaultSettings &m_settings;
    KeptClient m_http;
};

/// Returns a sender with its own channel. `settings` must outlive it.
[[nodiscard]] vault::Send ownVaultSender(const VaultSettings &settings);

/// Sends a call with the session's token, and retries with another token after a 403. If the result
/// is still a 403, a policy denied the call. An invalid token is reported as a store fault. `mount`
/// is used to test the token, so every usable token must be able to see it.
[[nodiscard]] core::Result<client::HttpResponse>
callVault(vault::Session &session, VaultChannel &channel, const VaultCall &wanted,
          const QString &mount, const std::stop_token &stop);
/// Checks that Vault is unsealed and accepts the session's token.
[[nodiscard]] core::Result<void> probeVault(vault::Session &session, VaultChannel &channel,
                                            const QString &mount, const std::stop_token &stop);

/// Returns the path, after `/v1/`, that describes a mount.
[[nodiscard]] QString vaultMountInfo(const QString &mount);

/// Percent-encodes a path but keeps its slashes.
[[nodiscard]] QString vaultPath(const QString &path);

/// Converts an error response: Unavailable if the fault may be temporary, storeTrouble() if Vault
/// is sealed, and a permanent error otherwise.
[[nodiscard]] core::Failure vaultRefusal(const client::HttpResponse &response);
[[nodiscard]] core::Failure vaultInvalidResponse();

/// Returns one member of a JSON object as JSON text. Numbers keep all their digits.
[[nodiscard]] std::optional<core::SecretBytes> memberJson(const core::SecretBytes &object,
                                                          const QString &name);
[[nodiscard]] std::optional<core::SecretBytes>
memberJson(const std::optional<core::SecretBytes> &object, const QString &name);
[[nodiscard]] std::optional<qint64> integerFrom(const std::optional<core::SecretBytes> &json);

} // namespace sb::agent
