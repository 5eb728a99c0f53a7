// Reads YAML and JSON files as JSON values, and writes JSON values as YAML.
#pragma once

#include "cli/core/json_lines.h"
#include "shared/core/result.h"

#include <QByteArray>
#include <QJsonValue>

namespace sb::cli {

struct FileContent
{
    QJsonValue value = {};
    Lines lines = {};
};

/// Reads a file as JSON if it looks like JSON, else as YAML. Accepts every encoding of
/// codec::fileTextFrom. Returns InvalidValue for anything else. The message is a position, such as
/// `line 3, column 7: `, and one sentence.
[[nodiscard]] core::Result<FileContent> contentFrom(const QByteArray &bytes);

/// Reads one YAML document in UTF-8 by YAML's core schema. Plain scalars are null, true, false,
/// integers or strings (also `yes`, `1.5` and `007`). Quoted scalars and those with the tag `!!str`
/// are strings. `<<` merges members from an alias.
/// Returns InvalidValue with one sentence and a line number for:
/// - invalid YAML, an empty file, or several documents
/// - a repeated key, a key that is not a string, or a custom tag
/// - more than 32 levels, or more than 100,000 values, where each use of an alias counts
[[nodiscard]] core::Result<QJsonValue> jsonFromYaml(const QByteArray &text);

/// Writes block style and keeps the order of members. Strings that could be read as another type
/// are quoted.
[[nodiscard]] QByteArray yamlFrom(const QJsonValue &value);

} // namespace sb::cli
