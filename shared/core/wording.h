// Parts of texts for users that many messages share. CONTRIBUTING.md has the rules for such texts.
#pragma once

#include "shared/core/error.h"

#include <QString>
#include <QStringList>

namespace sb::core {

/// Validation stops after this many errors. A body could otherwise produce thousands.
inline constexpr std::size_t maxValidationErrors = 20;

/// Returns a name or word that a user chose in quotation marks. A long text is cut, and a character
/// that cannot be seen is replaced.
[[nodiscard]] QString quoted(QStringView text);

/// Returns `dev, uat or prod`.
[[nodiscard]] QString alternatives(const QStringList &words);

/// Returns `dev, uat and prod`.
[[nodiscard]] QString enumeration(const QStringList &words);

/// Returns `Unknown status “pendin”. Use pending, approved or rejected.`
[[nodiscard]] QString unknownWord(QStringView what, QStringView word, const QStringList &valid);

/// Returns one sentence for each detail, such as `targets[0].kv_mount must not be empty.` A detail
/// that begins with a lower-case letter continues the name of its member. Any other detail is a
/// sentence of its own.
[[nodiscard]] QString sentencesOf(const std::vector<ErrorDetail> &details);

/// Returns the message of the error and its details, each of them once.
[[nodiscard]] QString textOf(const Error &error);

} // namespace sb::core
