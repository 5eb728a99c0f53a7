// Calls to HashiCorp Vault or OpenBao, and the interpretation of their answers.
#pragma once

#include "agent/vault/vault_settings.h"
#include "shared/client/http_client.h"
#include "shared/codec/json_reader.h"
#include "shared/outbound/vault/session.h"

#include <optional>
#include <stop_token>
#include <vector>

#include <QByteArray>
#include <QString>
#include <QStringView>

namespace sb::agent {

/// Ends the path of a GET that lists a folder. Proxies such as Envoy refuse Vault's method `LIST`.
inline constexpr QLatin1StringView vaultListQuery("?list=true");

struct VaultCall
{
    QByteArray method = QByteArrayLiteral("GET");
    /// Path after the server's address, percent-encoded.
    QString path = {};
    QByteArray body = {};
    /// Content type of the body. Empty means application/json.
    QByteArray contentType = {};
    /// As in client::HttpRequest.
    bool hasSideEffects = false;
};

/// Not thread-safe. Its connections stay open, because a listing needs thousands of calls.
class VaultChannel
{
public:
    /// Number of connections that Qt opens to one server, so that no call waits for another.
    static constexpr qsizetype atOnce = 6;

    /// `settings` must outlive this object.
    explicit VaultChannel(const VaultSettings &settings);

    /// Returns answers of every status as values. Returns Unavailable if no answer arrives, and
    /// storeTrouble() if Vault's certificate is not trusted. A call with side effects that was
    /// never sent returns placeTrouble().
    [[nodiscard]] core::Result<client::HttpResponse>
    send(const VaultCall &call, const core::SecretBytes &token, const std::stop_token &stop);
    /// Sends 1 to `atOnce` calls in parallel. The results have the order of `calls`.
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
    client::HttpClient m_http;
};

/// Returns a sender with its own channel. `settings` must outlive it.
[[nodiscard]] vault::Send ownVaultSender(const VaultSettings &settings);

/// Sends a call with the session's token, and repeats it with another token after a 403. A 403 that
/// remains comes from a policy. An invalid token is reported as the store's fault. `mount` is one
/// that every usable token can see.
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
/// is sealed, and a final error otherwise.
[[nodiscard]] core::Failure vaultRefusal(const client::HttpResponse &response);
[[nodiscard]] core::Failure vaultInvalidResponse();

/// Returns one member of a JSON object as JSON text. Numbers keep all their digits.
[[nodiscard]] std::optional<core::SecretBytes> memberJson(const core::SecretBytes &object,
                                                          const QString &name);
[[nodiscard]] std::optional<core::SecretBytes>
memberJson(const std::optional<core::SecretBytes> &object, const QString &name);
[[nodiscard]] std::optional<qint64> integerFrom(const std::optional<core::SecretBytes> &json);

} // namespace sb::agent
