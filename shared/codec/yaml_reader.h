// Reads the YAML files that people write. JSON counts as YAML.
#pragma once

#include "shared/core/result.h"

#include <QByteArrayView>
#include <QHash>
#include <QJsonValue>
#include <QSet>
#include <QString>

namespace sb::codec {

enum class YamlReading {
    /// Plain scalars become null, true, false, integers or strings (`yes`, `1.5` and `007` are
    /// strings). Quoted scalars and those with the tag `!!str` are always strings. `<<` merges the
    /// members of an alias.
    Typed,
    /// Every scalar except null becomes a string, exactly as written. `<<` is an ordinary key, and
    /// tags have no effect. This way, a value that someone sees in the file can't be replaced by
    /// another one.
    Literal,
    /// Reads scalars like Literal, and merges and tags like Typed.
    Textual,
};

/// Maps JSON pointers (RFC 6901) to 1-based line numbers. A member's line is that of its key.
/// Values inside an alias have no entry, and neither do values with a very long pointer.
using Lines = QHash<QString, int>;

struct YamlFile
{
    QJsonValue value = {};
    Lines lines = {};
    /// The top-level keys whose value has or contains an anchor that is used under another key.
    QSet<QString> aliasedKeys = {};
};

/// Parses a YAML file in any encoding that fileTextFrom accepts. Fails with InvalidValue for:
/// - invalid YAML or an empty file
/// - a second document with content, a repeated key, a key that isn't a string, an unclosed quote
///   or a custom tag
/// - more than 32 levels, 100,000 values or `maxBytes`, counting each use of an alias
///
/// The message gives a position, such as `line 3, column 7: `, and the cause. It never quotes a
/// value.
[[nodiscard]] core::Result<YamlFile> readYaml(QByteArrayView bytes, YamlReading reading,
                                              qsizetype maxBytes = qsizetype{64} * 1024 * 1024);

/// Returns the line of a value or, if that's unknown, the line of the nearest enclosing value.
[[nodiscard]] int lineOf(const Lines &lines, QString pointer);

} // namespace sb::codec
