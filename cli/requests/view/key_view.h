// Shows what a request does to its secret's keys: before it's sent, while it's pending, and
// afterwards.
#pragma once

#include "cli/core/session.h"
#include "shared/api/secret_details.h"

#include <chrono>
#include <optional>
#include <vector>

#include <QDeadlineTimer>

namespace sb::cli {

/// How long to wait for an agent to report a secret's keys. An idle online agent responds sooner
/// than this.
inline constexpr std::chrono::seconds maxWaitForKeys{3};

/// The pauses between polls for an agent's response. They start short, because an idle agent
/// responds within a few round trips.
class KeyPauses
{
public:
    /// Polls for several secrets are expensive, so they start with the longest pause.
    explicit KeyPauses(const QDeadlineTimer &end, std::size_t secrets = 1)
        : m_end(end), m_next(secrets > 1 ? maxPause : firstPause)
    {}

    /// Returns false immediately if the end has passed.
    [[nodiscard]] bool pause();

private:
    static constexpr std::chrono::milliseconds firstPause{20};
    static constexpr std::chrono::milliseconds maxPause{200};

    QDeadlineTimer m_end;
    std::chrono::milliseconds m_next;
};

/// Returns terminal-safe lines with aligned columns. Nothing is truncated, because every character
/// of a key matters.
[[nodiscard]] QStringList alignedLines(const std::vector<QStringList> &rows);
/// Like alignedLines(), for rows whose second cell may be a plain value. If one is long, the cells
/// after it aren't aligned, because that would push them off the screen.
[[nodiscard]] QStringList alignedValueLines(std::vector<QStringList> rows);
/// Prints terminal-safe lines indented below a heading, so that no key can be mistaken for another
/// line of output.
void printIndented(const QStringList &lines);

/// Returns the key's state, such as `replaced`. Returns an empty string for a key that a read
/// found, since that is the normal case.
[[nodiscard]] QString keyStateText(const api::AccessRequest &request, const api::KeyChange &key);
/// Returns what the value checks found for a key. The texts aren't terminal-safe.
[[nodiscard]] QStringList findingsOfKey(const api::AccessRequest &request, const QString &key);
/// Returns whether the request is just for a parameter's whole value, so that its key doesn't need
/// to be mentioned.
[[nodiscard]] bool isPlainValue(const api::AccessRequest &request);

/// Returns a terminal-safe line for each key, and one that sums up the other keys. At a terminal,
/// plain values replace the state. Piped output has every key and its state, even `present`.
[[nodiscard]] QStringList keyAndSummaryLines(const api::AccessRequest &request);
/// Like keyAndSummaryLines(), with another line for the value checks.
[[nodiscard]] QStringList keyChangeLines(const api::AccessRequest &request);

/// Takes the key changes from a later response for the same request, if they have plain values.
void takePlainValues(api::AccessRequest &request, const api::AccessRequest &later);

/// Says on standard error that a new request or set (`what`) will be shown without its values.
void warnOfOmittedValues(const QString &what, const client::ApiError &error);

/// Returns a terminal-safe warning for each key that probably isn't the one that the requester
/// intended.
[[nodiscard]] QStringList keyDoubts(const api::KeyChanges &changes);

/// Returns whether an agent is about to report the secret's keys, and either `needsCurrentState` is
/// true or that could add or remove a warning.
[[nodiscard]] bool awaitsKeys(const api::RequestPreview &preview, bool needsCurrentState);
/// Returns the part of `draft` that a preview needs.
[[nodiscard]] api::RequestDraft previewDraftOf(const client::RequestDraft &draft,
                                               api::RequestType type, const QStringList &keys,
                                               const QStringList &removed = {});

/// Fetches a preview of the request. Returns an empty one if the server refuses it, as it does if
/// the caller may not list the secret. For a change, a transient failure ends the command. Waits
/// until `end` while awaitsKeys() is true.
[[nodiscard]] api::RequestPreview fetchPreview(Session &session, const api::RequestDraft &draft,
                                               const QDeadlineTimer &end,
                                               bool needsCurrentState = false);

} // namespace sb::cli
