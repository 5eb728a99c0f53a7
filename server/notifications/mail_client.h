// Sends email over SMTP through the operator's mail server (SB_SMTP_*).
#pragma once

#include "shared/core/result.h"
#include "shared/core/secret_bytes.h"

#include <chrono>
#include <optional>
#include <stop_token>

#include <QByteArray>
#include <QString>
#include <QUrl>

namespace sb::notify {

struct MailSettings
{
    /// `smtp://host:port` or `smtps://host:port`. An optional path sets the name that the client
    /// uses in its greeting.
    QUrl url = {};
    QString from = {};
    /// When empty, the client does not log in.
    QString username = {};
    core::SecretBytes password = {};
    /// Requires STARTTLS for `smtp` URLs. When false, email is sent unencrypted if the server
    /// offers no TLS.
    bool requireTls = true;
    /// PEM certificates that replace the system's root certificates. If empty, the system's are
    /// used.
    QByteArray caPem = {};
    /// Timeout for connecting, greeting and logging in. It applies again to closing the session.
    std::chrono::milliseconds connectTimeout{20'000};
    /// Timeout for the whole delivery. A server may check an email for minutes before accepting it
    /// (RFC 5321 4.5.3.2.6). If the client gives up too early, it retries an email that still
    /// arrives, so the recipient gets it twice.
    std::chrono::milliseconds timeout{300'000};
};

struct Mail
{
    /// A single address.
    QString to = {};
    QString subject = {};
    /// Plain text. Its lines end with LF or CRLF.
    QString text = {};
    /// The same content as `text`, as an HTML document.
    QString html = {};
    /// The Message-ID, without angle brackets. All attempts use the same ID, so that mail clients
    /// can drop duplicates.
    QString messageId = {};
};

/// Blocks the caller. Safe on any thread.
class MailClient
{
public:
    /// `settings` must contain a URL and a sender.
    explicit MailClient(MailSettings settings);

    /// Returns InvalidValue when the address is malformed or the server reports that the mailbox
    /// does not exist. Returns Unavailable with the reason for errors that are temporary or that
    /// the operator can fix. Returns within seconds after `stop` is requested.
    [[nodiscard]] core::Result<void> send(const Mail &mail, const std::stop_token &stop = {}) const;
    /// Connects, logs in and submits the sender address, but sends no email. Returns Unavailable
    /// with the reason if the server refuses one of these steps.
    [[nodiscard]] core::Result<void> check() const;

private:
    /// Runs one SMTP session. If `mail` is null, the session ends after submitting the sender
    /// address.
    [[nodiscard]] core::Result<void> runSession(const Mail *mail,
                                                const std::stop_token &stop) const;
    /// Runs the session with the given login `methods`. Returns nullopt if the server offers none
    /// of them.
    [[nodiscard]] std::optional<core::Result<void>>
    runSessionWith(const char *methods, const Mail *mail, const std::stop_token &stop) const;

    MailSettings m_settings;
};

/// Returns the message in wire format (RFC 5322, with two parts in base64). `date` is in RFC 5322
/// format.
[[nodiscard]] QByteArray mailBytes(const Mail &mail, const QString &from, const QByteArray &date);

} // namespace sb::notify
