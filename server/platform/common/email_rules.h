// Rules for email addresses, which serve as users' login names.
#pragma once

#include "shared/core/result.h"

#include <optional>

#include <QString>
#include <QStringView>

namespace sb::domain {

/// Trims the text and converts it to lower case, the form that is stored and compared. Does not
/// check it.
QString normalisedEmail(QStringView text);

/// Returns the normalized address. Fails with 422 invalid_value at `pointer` unless it's plausible:
/// exactly one @, with 1 to 64 bytes before it and a host after it, and at most 254 bytes in total.
/// Rejects whitespace, control characters, invisible characters, and punctuation left over from
/// pasting a list of addresses. Doesn't check whether the mailbox exists.
core::Result<QString> checkEmail(QStringView text, const QString &pointer);

/// Like checkEmail(), but accepts the punctuation of an address list. Use it for addresses that an
/// earlier version may have accepted: in an account, a saved channel or a setting, or from an
/// identity provider.
core::Result<QString> checkExistingEmail(QStringView text, const QString &pointer);

/// Returns 409 conflict for an address that belongs to another user. The message explains what to
/// do if that user has left.
core::Failure addressTaken(const QString &email);

/// Converts a normalized address to the ASCII form that every mail server accepts (RFC 5321).
/// Returns std::nullopt if the part before the @ would need SMTPUTF8 or quotes.
std::optional<QString> mailboxOf(const QString &email);

} // namespace sb::domain
