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
/// is not enough: GUIDs, `{SSHA}` hashes, `{{templates}}` and some passwords have one too. So two
/// of three further signs are required.
[[nodiscard]] bool looksLikeJsonObject(QByteArrayView text);

} // namespace sb::codec
