// Interactive prompts. Only call them if canReachUser() returns true. Input that was
// typed or pasted before a prompt is discarded, so that it can't answer the prompt by accident.
#pragma once

#include <optional>

#include <QString>

namespace sb::cli {

/// Returns whether a prompt can be shown and answered, even if standard input or output is a pipe.
/// This is always true if canAsk() or canAskAside() is.
[[nodiscard]] bool canReachUser();

/// Prompts for a line and returns it trimmed. Returns std::nullopt after Ctrl+D or an Interruption.
[[nodiscard]] std::optional<QString> askLine(const QString &question);

enum class Usual { Yes, No };
/// Asks a yes/no question. Pressing Enter selects `usual`, and Ctrl+D means no.
[[nodiscard]] bool askYesNo(const QString &question, Usual usual);

} // namespace sb::cli
