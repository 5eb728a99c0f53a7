// Reads user-supplied text files: configuration, .env files, bundles and identities.
//
//     const auto text = codec::fileTextFrom(bytes);
//     if (!text)            // text.error().message: `line 3, column 7: The text is not UTF-8. …`
//         return failure(text);
//     parse(text->utf8.view());
//
// Accepts UTF-8, UTF-16 with a byte order mark, and lines that end with LF, CR LF or CR. Rejects
// other encodings, because a wrong guess would corrupt characters. Error messages give a position
// and never quote the text.
#pragma once

#include "shared/core/result.h"
#include "shared/core/secret_bytes.h"

#include <optional>
#include <string_view>

#include <QByteArrayView>
#include <QString>
#include <QStringConverter>

namespace sb::codec {

/// Encoding and line ends of a file, so that it can be written back with the same ones.
struct TextForm
{
    /// The encoding that the byte order mark indicates. A file without one is UTF-8.
    std::optional<QStringConverter::Encoding> mark = {};
    /// True if the first line ends with CR LF.
    bool hasReturns = false;

    bool operator==(const TextForm &) const = default;
};

struct FileText
{
    /// Valid UTF-8 with no byte order mark and no U+0000. Lines end with LF.
    core::SecretBytes utf8 = {};
    TextForm form = {};
};

/// Decodes a text file. If the bytes aren't text, fails with InvalidValue and the line and column.
/// An empty file is valid.
[[nodiscard]] core::Result<FileText> fileTextFrom(QByteArrayView bytes);

/// Converts valid UTF-8, whose lines end with LF, to the encoding and line ends of a file.
[[nodiscard]] core::SecretBytes fileBytesOf(std::string_view utf8, TextForm form);

/// Returns `line 3, column 7` for an offset in valid UTF-8. Both begin at 1. Columns count
/// characters.
[[nodiscard]] QString positionIn(std::string_view utf8, std::size_t offset);

/// Decodes UTF-8, but keeps a leading U+FEFF, which QString::fromUtf8 would remove as a byte order
/// mark.
[[nodiscard]] QString textFromUtf8(std::string_view utf8);

} // namespace sb::codec
