// Reads files that programs on Windows may have saved, but that need not be text: secrets,
// certificates and keys. For text files, shared/codec/file_text.h also checks the encoding.
#pragma once

#include "shared/core/secret_bytes.h"

#include <QByteArrayView>

namespace sb::codec {

/// Returns the bytes of a file. If they have a byte order mark or are UTF-16, returns the text as
/// UTF-8.
[[nodiscard]] core::SecretBytes plainBytes(QByteArrayView content);
/// Returns the secret in a file, which is the result of `plainBytes` without trailing line breaks.
[[nodiscard]] core::SecretBytes secretIn(QByteArrayView content);

} // namespace sb::codec
