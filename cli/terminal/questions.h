// Questions at the terminal. Call them only if canAsk() or canAskAside() returns true. Input that
// was typed or pasted before a question is dropped, so that it cannot answer the question by
// accident.
#pragma once

#include <optional>

#include <QString>

namespace sb::cli {

/// Returns the typed line without white space around it. Returns nullopt after Ctrl+D or an
/// Interruption.
[[nodiscard]] std::optional<QString> askLine(const QString &question);

enum class Usual { Yes, No };
/// Enter alone means `usual`. Ctrl+D means no.
[[nodiscard]] bool askYesNo(const QString &question, Usual usual);

} // namespace sb::cli
