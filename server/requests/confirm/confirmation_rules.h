// What a confirmation shows, in which order, and whether any of it is new.
#pragma once

#include "server/requests/confirm/decision_facts.h"
#include "server/requests/confirm/seen_token.h"

namespace sb::domain {

[[nodiscard]] api::DecisionPreview
previewOf(const DecisionFacts &facts, const std::optional<SeenToken> &seen, core::Timestamp now);

/// Fails with PreconditionFailed if a named request, or a visible member of its set of changes, has
/// a vote or a concern that `seen` lacks.
[[nodiscard]] core::Result<void> checkNothingIsNew(const DecisionFacts &facts,
                                                   const SeenToken &seen);

} // namespace sb::domain
