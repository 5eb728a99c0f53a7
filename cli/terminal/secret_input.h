// Reads secrets without showing them to others: from the terminal without echo, from standard
// input, or from files.
#pragma once

#include "shared/core/result.h"
#include "shared/core/secret_bytes.h"
#include "shared/process/secret_prompt.h"

#include <vector>

#include <QString>

namespace sb::cli {

/// The option that makes a command read a password from standard input.
inline const QString passwordFromStdin = QStringLiteral("--password-stdin");

using process::promptSecret;
using process::promptTwice;

/// Reads a value from standard input. If it is a single line of text, as from `echo`, the line
/// break is removed. Otherwise every byte is kept.
[[nodiscard]] core::Result<core::SecretBytes> readValueFromStdin();
/// Reads `count` lines without their line breaks. Returns InvalidValue for any other number of
/// lines.
[[nodiscard]] core::Result<std::vector<core::SecretBytes>> readLinesFromStdin(std::size_t count);
/// Reads one line, and a second one if there is one.
[[nodiscard]] core::Result<std::vector<core::SecretBytes>> readOneOrTwoLinesFromStdin();
/// Reads a password or token.
[[nodiscard]] core::Result<core::SecretBytes> readLineFromStdin();
/// Reads a whole file, byte for byte. If `description` is set, errors use it instead of the path.
[[nodiscard]] core::Result<core::SecretBytes> readSecretFromFile(const QString &path,
                                                                 const QString &description = {});

/// Extracts a token from a file's content or from typed input. Trims whitespace and accepts any
/// text encoding. Returns InvalidValue if the text can't be a token or a header value.
[[nodiscard]] core::Result<core::SecretBytes> tokenIn(const core::SecretBytes &content);

} // namespace sb::cli
