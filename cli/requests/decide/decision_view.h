// Turns the server's preview of a decision into terminal-safe lines.
#pragma once

#include "cli/requests/decide/decision.h"

namespace sb::cli {

using Concerns = std::vector<api::DecisionConcern>;

[[nodiscard]] Concern levelOf(const api::DecisionConcern &concern);
[[nodiscard]] Concern highestLevelOf(const Concerns &concerns);

/// Returns the width to which lines must be wrapped, if they're printed to standard output or
/// otherwise to standard error. Returns std::nullopt if they don't go to a terminal.
[[nodiscard]] std::optional<int> widthOfLines(bool isOutput);

/// Returns the concerns under the names of their secrets, wrapped to `width`. Every row of another
/// person's text has a marker, so that it can't imitate sbctl's own output.
[[nodiscard]] QStringList concernRows(const Concerns &concerns, std::optional<int> width);
/// Repeats the most serious concern in a few rows, preferring a new one. Returns nothing if no
/// concern needs confirmation.
[[nodiscard]] QStringList reminderRows(Concerns concerns, std::optional<int> width);
/// Returns the whole confirmation for a set or similar requests. Anything that several of them
/// share appears once.
[[nodiscard]] QStringList listRows(const Decision &decision, std::optional<int> width);

/// Returns the server's text with local times.
[[nodiscard]] QString shownText(const QString &text);
/// Returns a phrase such as ` despite the comment and the warning`, or an empty string.
[[nodiscard]] QString despiteText(const Concerns &concerns);

} // namespace sb::cli
