// Finds syntax errors in user-supplied JSON files.
#pragma once

#include <string_view>

#include <QByteArrayView>
#include <QString>

namespace sb::codec {

/// Returns the first error as `line 3, column 5: …`, or an empty string if there is none. Never
/// quotes the file.
[[nodiscard]] QString validateJson(std::string_view utf8);

/// Guesses whether the text is intended as a JSON object, even if it doesn't parse. A leading brace
/// isn't enough, because GUIDs, `{SSHA}` hashes, `{{templates}}` and some passwords have one too.
/// So the text must also have two of these three: a quote or white space after the brace, a colon,
/// and a closing brace.
[[nodiscard]] bool looksLikeJsonObject(QByteArrayView text);

} // namespace sb::codec
