// The sentences of a confirmation, apart from its concerns.
#pragma once

#include "server/requests/confirm/decision_facts.h"

namespace sb::domain {

/// Sets the preview's sentence, effects, details and notes.
void addSentences(api::DecisionPreview &preview, const DecisionFacts &facts, core::Timestamp now);

/// Returns e.g. `For shop/db and shop/api`, or an empty string if these are all the candidates.
[[nodiscard]] QString subjectText(const DecisionFacts &facts, const QList<QUuid> &requestIds);

/// Returns `a, b and c`, or `a, b, c and 9 others`.
[[nodiscard]] QString shortList(QStringList names);

} // namespace sb::domain
