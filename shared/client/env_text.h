// Parser for .env files.
#pragma once

#include "shared/client/broker_client.h"

#include <string_view>
#include <vector>

namespace sb::client {

/// A key whose value the user must enter.
struct RefusedKey
{
    QString key = {};
    /// One of EnvText::problems.
    QString problem = {};
    /// The same problem, worded for an input field in which the user enters the value. It omits the
    /// advice on file syntax, because a field would store any quotes as part of the value.
    QString fieldHint = {};
};

struct EnvText
{
    std::vector<PatchValue> values = {};
    /// One message per line that could not be parsed. Contains line numbers, never content.
    QStringList problems = {};
    std::vector<RefusedKey> refused = {};
};

/// Parses `KEY=value` and `export KEY=value` lines, as far as common .env parsers agree on their
/// meaning.
/// Values may have single or double quotes and span several lines. Double quotes support `\n` and
/// `\r`. A `$` needs single quotes. A `#` after a space starts a comment.
/// A line that parsers would read differently is reported and yields no value, because a wrong
/// password would go unnoticed. If a key is repeated, its last value wins.
/// tests/contract/env_cases.json keeps this parser and the browser's in step.
[[nodiscard]] EnvText envTextFrom(std::string_view text);

} // namespace sb::client
