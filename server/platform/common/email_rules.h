// Rules for e-mail addresses, the login names of users.
#pragma once

#include "shared/core/result.h"

#include <optional>

#include <QString>
#include <QStringView>

namespace sb::domain {

/// Trims the text and converts it to lower case, the form that is stored and compared. Does not
/// check it.
QString normalisedEmail(QStringView text);

/// Returns the normalised address. Fails with 422 invalid_value at `pointer` unless it is
/// plausible. It has one @ with 1 to 64 bytes before it and a host after it. It has at most 254
/// bytes in all. White space, control characters, invisible characters and the marks of a pasted
/// list are rejected. Whether the mailbox exists is not checked.
core::Result<QString> checkEmail(QStringView text, const QString &pointer);

/// The same, but accepts the marks of a list. For what an earlier version may have accepted: an
/// account, a saved channel, a setting, or an address from an identity provider.
core::Result<QString> checkExistingEmail(QStringView text, const QString &pointer);

/// Returns 409 conflict for an address that another user has. Says what to do if that user has
/// left.
core::Failure addressTaken(const QString &email);

/// Converts a normalised address to the ASCII form that every mail server accepts (RFC 5321).
/// Returns nullopt when the part before the @ would need SMTPUTF8 or quotes.
std::optional<QString> mailboxOf(const QString &email);

} // namespace sb::domain
