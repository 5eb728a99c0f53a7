// Reads files that programs on Windows may have saved, but that need not be text: secrets,
// certificates and keys. For text files, shared/codec/file_text.h also checks the encoding.
#pragma once

#include "shared/core/secret_bytes.h"

#include <QByteArrayView>

namespace sb::codec {

/// Returns a file's bytes. If the file is text that has a byte order mark or CR LF
/// line endings, it's converted to plain UTF-8 with LF line endings.
[[nodiscard]] core::SecretBytes plainBytes(QByteArrayView content);
/// Returns the secret in a file, which is the result of `plainBytes` without trailing line breaks.
[[nodiscard]] core::SecretBytes secretIn(QByteArrayView content);

} // namespace sb::codec
