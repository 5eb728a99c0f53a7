// What a request does to the keys of its secret: before it is sent, while it waits, and afterwards.
#pragma once

#include "cli/core/session.h"
#include "shared/api/secret_details.h"

#include <chrono>
#include <optional>
#include <vector>

#include <QDeadlineTimer>

namespace sb::cli {

/// An agent that is online and has no other work tells the keys of a secret sooner.
inline constexpr std::chrono::seconds maxWaitForKeys{3};

/// Pauses before polling again for an agent's response. Returns false immediately after `end`.
[[nodiscard]] bool pausesForKeys(const QDeadlineTimer &end);

/// True while an agent is being asked for the keys of a pending request's secret.
[[nodiscard]] bool awaitsReportedKeys(const api::AccessRequest &request);

/// Returns the pending request once an agent has reported its secret's keys, or after `end`. The
/// warning about a misspelled key must appear before the vote.
[[nodiscard]] api::AccessRequest withReportedKeys(Session &session, api::AccessRequest request,
                                                  const QDeadlineTimer &end);

/// Returns terminal-safe lines with aligned columns. Nothing is truncated, because every character
/// of a key matters.
[[nodiscard]] QStringList alignedLines(const std::vector<QStringList> &rows);
/// Prints terminal-safe lines below a heading. No key can then pass for another line of the output.
void printIndented(const QStringList &lines);

/// Returns `replaced`, for example. A key that a read finds, as expected, needs no word.
[[nodiscard]] QString keyStateText(const api::AccessRequest &request, const api::KeyChange &key);
/// Returns what the value checks found for a key. The texts aren't terminal-safe.
[[nodiscard]] QStringList findingsOfKey(const api::AccessRequest &request, const QString &key);
/// True if the request only names the whole value of a parameter, so that its key needs no mention.
[[nodiscard]] bool isPlainValue(const api::AccessRequest &request);

/// Returns a terminal-safe line for each key, one about the other keys, and one about the value
/// checks. Piped output keeps the state `present`.
[[nodiscard]] QStringList keyChangeLines(const api::AccessRequest &request);

/// Returns a terminal-safe sentence for each key that is probably not the one that the requester
/// means.
[[nodiscard]] QStringList keyDoubts(const api::KeyChanges &changes);

/// Returns the part of `draft` that a preview needs.
[[nodiscard]] api::RequestDraft previewDraftOf(const client::RequestDraft &draft,
                                               api::RequestType type, const QStringList &keys,
                                               const QStringList &removed = {});

/// Returns an empty preview if the caller may not list the secret, or if the server has none: a
/// request needs no preview. Waits for an agent until `end` if its answer could add or end a doubt.
[[nodiscard]] api::RequestPreview fetchPreview(Session &session, const api::RequestDraft &draft,
                                               const QDeadlineTimer &end);
/// The same for a patch without keys, to learn whether its secret is locked. Warns if a passing
/// failure leaves that open.
[[nodiscard]] api::RequestPreview
previewBeforeValues(Session &session, const client::RequestDraft &draft, const QDeadlineTimer &end);

} // namespace sb::cli
