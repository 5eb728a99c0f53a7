// Output of access requests. At a terminal, sentences say what has happened and what is next.
// Otherwise the output has all fields, for programs.
#pragma once

#include "cli/core/session.h"

namespace sb::cli {

[[nodiscard]] std::vector<Column> requestListColumns();
/// For requests that wait for the reader's decision.
[[nodiscard]] std::vector<Column> inboxColumns();
/// Returns the request as people read it: with more texts, and without what does not matter.
[[nodiscard]] QJsonObject requestForPeople(QJsonObject request);
/// Adds the member `approver_text` with the name and the e-mail address of each voter, and
/// `decision_text` to an approval that does not count.
[[nodiscard]] QJsonArray withVoters(QJsonArray approvals);

/// Returns `1f0c9a77: change PASSWORD of shop/db`.
[[nodiscard]] QString requestTitle(const QJsonValue &request);
/// Returns the state in one or two sentences: `Pending. 1 more approval is needed.`
[[nodiscard]] QString stateText(const QJsonValue &request);

[[nodiscard]] int showRequest(Session &session, const QJsonValue &request);
/// Shows a new request, and the command that waits for it.
[[nodiscard]] int showSubmitted(Session &session, const QJsonValue &request);
/// Shows the result of a decision. `done` says what the user did: `Approved.`
[[nodiscard]] int showDecided(Session &session, const QJsonValue &request, const QString &done);
/// `explanation` belongs to a request or to a simulation.
[[nodiscard]] int showExplanation(Session &session, const QJsonValue &explanation);

} // namespace sb::cli
