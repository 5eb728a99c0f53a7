// The secrets that new requests target, and what the user needs to know about them before
// submitting.
#pragma once

#include "cli/core/command_table.h"
#include "cli/core/confirmation.h"
#include "cli/core/session.h"
#include "shared/api/secret_details.h"
#include "shared/lock/plain_values.h"

#include <functional>
#include <optional>
#include <vector>

#include <QDeadlineTimer>

namespace sb::cli {

struct RequestTarget
{
    client::RequestDraft draft = {};
    /// The name to use in messages.
    QString name = {};
    /// Passed to confirmPlain() as `intended`.
    lock::Secrets typed = {};
    /// Only set if the secret was specified by name, in which case sbctl also prompts for a missing
    /// reason.
    std::optional<api::OpenEnum<api::SecretState>> state = {};
    /// Whether the user continued despite the warning that no agent has seen the secret.
    bool isAcceptedAsNew = false;
    /// Whether to print the old and new values after the submission. Only set this if the new
    /// values were already plain, because the output may end up in a log.
    bool printsValues = false;
    /// The keys of a change whose secrets each have their own, and whether it removes any.
    QStringList ownKeys = {};
    bool removesOwnKeys = false;
    /// The keys whose values come from --env-file.
    QStringList importedKeys = {};
    /// The likelyMistakes() that confirmTargets() went past.
    QStringList shownMistakes = {};
    /// Set for a member of a set, whose previews are fetched together (see set_checks.h).
    std::optional<api::RequestPreview> preview = {};
};

using RequestTargets = std::vector<RequestTarget>;

/// Returns the warnings about the secret itself, as terminal-safe lines.
[[nodiscard]] QStringList secretWarnings(const api::RequestPreview &preview);

/// Returns a terminal-safe line for each sign in a change's preview that it won't do what the user
/// intended, such as a misspelled key.
[[nodiscard]] QStringList likelyMistakes(const api::RequestPreview &preview,
                                         const client::RequestDraft &draft);

/// Returns a terminal-safe notice that says who will see the values, if any of the keys are plain.
[[nodiscard]] QStringList plainKeyLines(const api::RequestPreview &preview);

/// Returns a terminal-safe warning if the undo would make a hidden value visible.
[[nodiscard]] QStringList exposureLines(const api::UndoPreview &preview);

/// Returns terminal-safe lines if someone else has changed any of the imported keys since the user
/// last saw them.
[[nodiscard]] QStringList outdatedImportLines(Session &session, const RequestTarget &target,
                                              api::RequestPreview preview);

/// Returns whether a change without a key refers to the plain value. That's the case for a
/// parameter, unless it's known to contain JSON. Malformed JSON counts as JSON, because replacing
/// it would lose its keys too.
[[nodiscard]] bool meansPlainValue(const client::RequestDraft &draft,
                                   const api::RequestPreview &preview);

/// Returns a terminal-safe warning if changing `keys` may create a parameter as a JSON object. The
/// server only warns about this when it's certain and the caller may list the secret, so this
/// function covers the remaining cases.
[[nodiscard]] QString newJsonWarning(const RequestTarget &target,
                                     const api::RequestPreview &preview, const QStringList &keys);

/// Ends the command if the name is a folder or is malformed, such as a parameter without its
/// leading slash. The server can't preview those names.
void stopAtInvalidName(Session &session, const client::RequestDraft &draft);

/// Ends the command if the server would refuse the path. Call this before any prompt.
void stopAtRefusedPath(const api::RequestPreview &preview);

/// Returns whether confirmTargets() needs a preview of this read. A script that has its reason
/// doesn't.
[[nodiscard]] bool needsReadPreview(const Invocation &given, const RequestTarget &target);
/// Returns how long to wait for an agent to report a secret's keys, which has already passed unless
/// a misspelled key could stop the command.
[[nodiscard]] QDeadlineTimer deadlineForKeys(const Session &session, const Invocation &given,
                                             api::RequestType type);

/// Confirms the warnings about the targets, such as that a change creates a secret or that a key
/// looks misspelled. Then calls `enterValues` and asks for the reason. The reason comes last
/// because its prompt echoes input, and people tend to paste their value at the first prompt.
void confirmTargets(Session &session, const Invocation &given, RequestTargets &targets,
                    api::RequestType type, const QStringList &keys,
                    const std::function<void()> &enterValues = {});

/// Marks a plain value as new if discovery didn't find its secret. The response to the submission
/// can't say that yet, because an agent is still looking up the secret.
void labelIfNew(const RequestTarget &target, api::AccessRequest &request);

/// Returns a message saying that the secret is gone and how to undo its deletion. Only does so if
/// the server knows that it's gone, and otherwise returns an empty string. A secret that was merely
/// missing from the last discovery may exist by now.
[[nodiscard]] QString goneSecretText(Session &session, const RequestTarget &target,
                                     const api::RequestPreview &preview);

/// Ends the command with goneSecretText(), unless that is empty.
void stopAtGoneSecret(Session &session, const RequestTarget &target,
                      const api::RequestPreview &preview);

/// Returns whether to prompt about routine warnings, which requires a terminal and neither --yes
/// nor JSON output.
[[nodiscard]] bool asksAboutWarnings(const Session &session, const Invocation &given);

/// Calls confirm() before a submission, unless there are no lines.
void confirmWarnings(const Session &session, const Invocation &given, const QStringList &lines,
                     Concern concern);

/// Prompts for one reason for all targets, unless it was already given or prompting isn't possible.
void askForReason(const Invocation &given, RequestTargets &targets, const QString &hint,
                  bool isRequired);

[[nodiscard]] bool isAboutReason(const client::ApiError &error);

/// If the server rejected the draft's reason and prompting is possible, asks for another. Returns
/// whether it did.
[[nodiscard]] bool asksForOtherReason(Session &session, const Invocation &given,
                                      const client::ApiError &refusal, client::RequestDraft &draft);

/// Asks for another reason while the one that the targets share contains a hidden value, or ends
/// the command if prompting isn't possible. Call this before several requests are sent. `owners`
/// has the index of each value's target, or is empty if all the targets get all the values.
void keepValuesOutOfReason(Session &session, const Invocation &given, RequestTargets &targets,
                           const std::vector<client::PatchValue> &values,
                           const std::vector<std::size_t> &owners = {});

using SendDraft =
    std::function<client::ApiResult<api::AccessRequest>(const client::RequestDraft &)>;

/// Makes one request for each target, and shows the result. Returns the exit code.
[[nodiscard]] int submitEach(Session &session, const Invocation &given, RequestTargets targets,
                             const SendDraft &send);

/// Shows a new request. With --wait, also waits for its result. Returns the exit code.
[[nodiscard]] int finishSubmission(Session &session, const Invocation &given,
                                   const api::AccessRequest &request);

[[nodiscard]] Option waitOption();

} // namespace sb::cli
