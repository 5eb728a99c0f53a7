// Shows access requests. At a terminal, sentences describe what happened and what comes next.
// Otherwise, all fields are printed for scripts.
#pragma once

#include "cli/core/session.h"
#include "shared/api/access_request.h"

namespace sb::cli {

/// True if the output is JSON, or goes to a pipe or a file.
[[nodiscard]] bool isForPrograms(const Session &session);

/// Returns the columns for a piped list. At a terminal, the rows from inbox_view.h are used
/// instead.
[[nodiscard]] std::vector<Column> requestListColumns();

/// Returns the status, or something more informative: `undone`, `ready to reveal`, or an access's
/// remaining time.
[[nodiscard]] QString statusText(const api::AccessRequest &request);

/// Returns the first characters of an ID, by which people refer to a request or a set.
[[nodiscard]] QString shortIdOf(const QUuid &id);
/// Returns a title such as `1f0c9a77: change PASSWORD in shop/db`.
[[nodiscard]] QString requestTitle(const api::AccessRequest &request);
/// Returns lines that describe what happens to each key, or an empty list for a database user.
[[nodiscard]] QStringList keyLinesOf(const api::AccessRequest &request);
/// Like requestTitle(), but truncated for use in a prompt. No text from the requester can make it
/// longer than two lines.
[[nodiscard]] QString shortTitle(const api::AccessRequest &request);
/// Returns whether the change created its secret. Its note then only repeats the earlier warning,
/// so it doesn't need attention.
[[nodiscard]] bool hasCreatedSecret(const api::AccessRequest &request);
/// Returns the state in the server's wording, such as `Pending. 1 more approval is needed.`
[[nodiscard]] QString stateText(const api::AccessRequest &request);

/// Returns a phrase such as `on 2026-05-30 12:11:12 by Bo, in request 1f0c9a77`, omitting any parts
/// that the reader may not see.
[[nodiscard]] QString undoneText(const api::Undo &undo);

/// Returns terminal-safe warnings about a new request's misspelled keys or missing secret.
[[nodiscard]] QStringList keyWarnings(const api::AccessRequest &request);
/// Prints the keyWarnings() on standard error, so that they end up in a script's log.
void warnOfKeys(const api::AccessRequest &request);
/// Warns on standard error if an executed read's values may be outdated.
void warnOfValues(const api::AccessRequest &request);
/// Like warnOfValues(), for just before the values are used. Also lists the keys that the agent
/// skipped.
void warnOfRead(const api::AccessRequest &request);

[[nodiscard]] int showRequest(Session &session, const api::AccessRequest &request);
/// Prints the request's votes. Prints nothing if there are none, or with `-o json`.
void showVotes(Session &session, const api::AccessRequest &request);
/// If a vote or a submission was accepted but made its request fail, prints why and returns
/// `refused`. Otherwise returns `done`.
[[nodiscard]] int reportFailure(const api::AccessRequest &response);
/// Shows a new request, and the command that waits for it.
[[nodiscard]] int showSubmitted(Session &session, const api::AccessRequest &request,
                                bool suggestsWatch = true);
/// Shows the response to a decision. `done` describes what the user did, such as `Approved.`
[[nodiscard]] int showDecided(Session &session, const QJsonValue &response, const QString &done);
/// Shows the explanation of a request or of a simulation.
[[nodiscard]] int showExplanation(Session &session, const QJsonValue &explanation);

} // namespace sb::cli
