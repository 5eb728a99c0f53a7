// A login with the company's identity provider: who asked for it, and why it can fail.
#pragma once

#include "shared/core/result.h"

#include <optional>

#include <QString>
#include <QStringView>

namespace sb::domain {

/// The program that wants to log in, as it describes itself.
struct AskingProgram
{
    /// SHA-256 of the program's verifier, in base64url (RFC 7636).
    QString challenge = {};
    /// The program listens on this port of the person's own machine. Without a port, the person
    /// types the code.
    std::optional<int> port = {};
    /// Returned to the program unchanged.
    QString state = {};
    QString name = {};
    QString host = {};
    /// The person must log in again at the provider, unless that was at most this long ago.
    std::optional<int> maxAgeSeconds = {};
    /// Set if the program is a page of this server: its path and query, where the browser returns.
    QString returnTo = {};
};

/// Whether this is the path of a page of this server, with or without a query. Other paths could
/// send the browser on to another site, together with the code of its login.
[[nodiscard]] bool isPageAddress(const QString &address);

/// Fails with InvalidValue for a malformed or overlong member.
[[nodiscard]] core::Result<void> checkProgram(const AskingProgram &program);

/// Why a person is not logged in. The log has the details for administrators.
enum class LoginFault {
    Expired,
    Cancelled,
    ProviderAway,
    Rejected,
    NoAccount,
    Disabled,
    Deactivated,
    AddressTaken,
    NoEmail,
    Busy,
    OtherBrowser,
    OldLogin,
};

/// Returns the error code used in URLs, such as `provider_away`.
[[nodiscard]] QString errorCodeOf(LoginFault fault);
[[nodiscard]] std::optional<LoginFault> loginFaultFrom(QStringView code);
/// Returns what happened and what the person can do, in full sentences.
[[nodiscard]] QString textOf(LoginFault fault);

} // namespace sb::domain
