// Interactive prompts. Only call them if canAsk() or canAskAside() returns true. Input that was
// typed or pasted before a prompt is discarded, so that it can't answer the prompt by accident.
#pragma once

#include <optional>

#include <QString>

namespace sb::cli {

/// Prompts for a line and returns it trimmed. Returns std::nullopt after Ctrl+D or an Interruption.
[[nodiscard]] std::optional<QString> askLine(const QString &question);

enum class Usual { Yes, No };
/// Asks a yes/no question. Pressing Enter selects `usual`, and Ctrl+D means no.
[[nodiscard]] bool askYesNo(const QString &question, Usual usual);

} // namespace sb::cli
