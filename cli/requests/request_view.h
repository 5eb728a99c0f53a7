// Output of access requests. At a terminal, sentences say what has happened and what is next.
// Otherwise the output has all fields, for programs.
#pragma once

#include "cli/core/session.h"
#include "shared/api/access_request.h"

namespace sb::cli {

/// True if the output is JSON, or goes to a pipe or a file.
[[nodiscard]] bool isForPrograms(const Session &session);

/// The columns of a list in a pipe. People get the rows of inbox_view.h.
[[nodiscard]] std::vector<Column> requestListColumns();

/// Returns the status, or what tells more: `undone`, `ready to reveal`, or the rest of an access.
[[nodiscard]] QString statusText(const api::AccessRequest &request);
/// Returns `vault, eu, mount kv`.
[[nodiscard]] QString storeText(const api::AccessRequest &request);
/// Returns what is unusual about the requester or the secret, for somebody who decides.
[[nodiscard]] QString historyText(const api::AccessRequest &request);
/// Returns what an undo or a restore does, unless the states of its keys already say so.
[[nodiscard]] QString undoEffectText(const api::AccessRequest &request);
/// Returns `shop/prod` for a `target_scope`, or only `prod` if the reader can't see the project's
/// name.
[[nodiscard]] QString fullEnvironmentName(Session &session, const QJsonValue &scope);

/// Returns `1f0c9a77: change PASSWORD of shop/db`.
[[nodiscard]] QString requestTitle(const api::AccessRequest &request);
/// Returns what happens to each key, or nothing for a database user.
[[nodiscard]] QStringList keyLinesOf(const api::AccessRequest &request);
/// The same for a question. No text of the requester can make it longer than two rows.
[[nodiscard]] QString shortTitle(const api::AccessRequest &request);
/// Returns the state in the server's words: `Pending. 1 more approval is needed.`
[[nodiscard]] QString stateText(const api::AccessRequest &request);

/// Returns `on 2026-05-30 12:11:12 by Bo, with request 1f0c9a77`, as far as the reader may know it.
[[nodiscard]] QString undoneText(const api::Undo &undo);

/// Tells a script's log of keys that are probably misspelt.
void warnOfKeys(const api::AccessRequest &request);
/// Says on standard error if the values of an executed read may be outdated.
void warnOfValues(const api::AccessRequest &request);
/// The same before the values are used. It also names the keys that the agent has skipped.
void warnOfRead(const api::AccessRequest &request);

[[nodiscard]] int showRequest(Session &session, const api::AccessRequest &request);
/// Shows nothing for a request without votes, or with `-o json`.
void showVotes(Session &session, const api::AccessRequest &request);
/// Shows a new request, and the command that waits for it.
[[nodiscard]] int showSubmitted(Session &session, const api::AccessRequest &request,
                                bool suggestsWatch = true);
/// Shows the response to a decision. `done` says what the user did: `Approved.`
[[nodiscard]] int showDecided(Session &session, const QJsonValue &response, const QString &done);
/// `explanation` belongs to a request or to a simulation.
[[nodiscard]] int showExplanation(Session &session, const QJsonValue &explanation);

} // namespace sb::cli
