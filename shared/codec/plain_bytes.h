// Reads files that programs on Windows may have saved, but that need not be text: secrets,
// certificates and keys. For text files, shared/codec/file_text.h also checks the encoding.
#pragma once

#include "shared/core/result.h"
#include "shared/core/secret_bytes.h"

#include <QByteArrayView>
#include <QString>

namespace sb::codec {

/// Returns a file's bytes. If the file is text that has a byte order mark or CR LF
/// line endings, it's converted to plain UTF-8 with LF line endings.
[[nodiscard]] core::SecretBytes plainBytes(QByteArrayView content);
/// Returns the secret in a file, which is the result of `plainBytes` without trailing line breaks.
[[nodiscard]] core::SecretBytes secretIn(QByteArrayView content);

/// Fails with InvalidValue if the content of the file at `path` is UTF-16 that `plainBytes` can't
/// convert, and would pass on as binary data.
[[nodiscard]] core::Result<void> checkEncoding(QByteArrayView content, const QString &path);
/// Returns the secret in a private file. Fails like core::readPrivateFile and `checkEncoding`.
[[nodiscard]] core::Result<core::SecretBytes> readSecretFile(const QString &path);

} // namespace sb::codec
