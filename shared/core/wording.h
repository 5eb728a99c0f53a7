// Building blocks that many user-facing messages share. CONTRIBUTING.md has the rules for such
// messages.
#pragma once

#include "shared/core/error.h"

#include <QString>
#include <QStringList>

namespace sb::core {

/// Validation stops after this many errors. A body could otherwise produce thousands.
inline constexpr std::size_t maxValidationErrors = 20;

/// Puts a user-chosen name or word in quotation marks. Long text is truncated, and unprintable
/// characters are replaced.
[[nodiscard]] QString quoted(QStringView text);

/// Returns `dev, uat or prod`.
[[nodiscard]] QString alternatives(const QStringList &words);

/// Returns `dev, uat and prod`.
[[nodiscard]] QString enumeration(const QStringList &words);

/// Returns `Unknown status “pendin”. Use pending, approved or rejected.`
[[nodiscard]] QString unknownWord(QStringView what, QStringView word, const QStringList &valid);

/// Returns one sentence for each detail, such as `targets[0].kv_mount must not be empty.` A detail
/// that starts with a lowercase letter is appended to its member's name. Any other detail is used
/// as a complete sentence.
[[nodiscard]] QString sentencesOf(const std::vector<ErrorDetail> &details);

/// Returns the error's message and details, without repeating any of them.
[[nodiscard]] QString textOf(const Error &error);

} // namespace sb::core
