// Describes a login with the company's identity provider: which program started it, and how it can
// fail.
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
    /// The port that the program listens on, on the person's own machine. If unset, the person
    /// types in the code.
    std::optional<int> port = {};
    /// Returned to the program unchanged.
    QString state = {};
    QString name = {};
    QString host = {};
    /// If the person's last login at the provider is older than this, they must log in again.
    std::optional<int> maxAgeSeconds = {};
    /// If the program is one of this server's pages, the path and query that the browser returns
    /// to.
    QString returnTo = {};
};

/// Returns whether this is the path of one of this server's pages, with or without a query. Any
/// other path could redirect the browser to another site, taking the login code with it.
[[nodiscard]] bool isPageAddress(const QString &address);

/// Fails with InvalidValue for a malformed or overlong member.
[[nodiscard]] core::Result<void> checkProgram(const AskingProgram &program);

/// Why a login failed. Details for administrators are written to the log.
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
