// The secrets of new requests, and what a person must learn about them before the submission.
#pragma once

#include "cli/core/command_table.h"
#include "cli/core/session.h"
#include "shared/api/secret_details.h"
#include "shared/lock/plain_values.h"

#include <functional>
#include <optional>
#include <vector>

namespace sb::cli {

struct RequestTarget
{
    client::RequestDraft draft = {};
    /// For messages.
    QString name = {};
    /// Passed to confirmPlain() as `intended`.
    lock::Secrets typed = {};
    /// Only for a secret that was given by its name. sbctl asks for a missing reason then.
    std::optional<api::OpenEnum<api::SecretState>> state = {};
    /// The person has read the warning that no agent has seen the secret, and has gone on.
    bool isAcceptedAsNew = false;
};

using RequestTargets = std::vector<RequestTarget>;

/// Returns the warnings about the secret itself, as terminal-safe lines.
[[nodiscard]] QStringList secretWarnings(const api::RequestPreview &preview);

/// True if a change without a key means the plain value: for a parameter, unless it's known to hold
/// JSON. That includes malformed JSON, whose other keys would be lost too.
[[nodiscard]] bool meansPlainValue(const client::RequestDraft &draft,
                                   const api::RequestPreview &preview);

/// Returns a terminal-safe warning if a change of `keys` may create a parameter as a JSON object.
/// The server only warns if it knows that, and if the caller may list the secret.
[[nodiscard]] QString newJsonWarning(const RequestTarget &target,
                                     const api::RequestPreview &preview, const QStringList &keys);

/// Ends the command if the name is a folder or misspelled, such as a parameter without its leading
/// slash. The server has no preview for such a name.
void stopAtInvalidName(Session &session, const client::RequestDraft &draft);

/// Ends the command if the server would refuse the path. Call it before any question.
void stopAtRefusedPath(const api::RequestPreview &preview);

/// Warns of a secret that a change creates or that was changed outside, and of keys that look
/// misspelt. At a terminal, ends the command unless the person goes on. Then calls `enterValues`,
/// and asks for the reason. That question comes last: it shows what is typed, and people paste
/// their value at the first question.
void confirmTargets(Session &session, const Invocation &given, RequestTargets &targets,
                    api::RequestType type, const QStringList &keys,
                    const std::function<void()> &enterValues = {});

/// Marks a plain value as new if discovery didn't find its secret. The response to a submission
/// can't say that yet, because an agent is still looking the secret up.
void labelIfNew(const RequestTarget &target, api::AccessRequest &request);

/// Says that the secret is gone, and how to undo its delete. Is empty unless the server knows that
/// it is gone: a name that only the last discovery lacks may have a secret by now.
[[nodiscard]] QString goneSecretText(Session &session, const RequestTarget &target,
                                     const api::RequestPreview &preview);

/// Ends the command with that text, if there is one.
void stopAtGoneSecret(Session &session, const RequestTarget &target,
                      const api::RequestPreview &preview);

/// True at a terminal, without --yes or JSON output.
[[nodiscard]] bool asksAboutWarnings(const Session &session, const Invocation &given);

/// Prints the warnings, if any. At a terminal, ends the command unless the person goes on.
void confirmWarnings(Session &session, const Invocation &given, const QStringList &lines);

/// Asks for the reason of all targets, unless it is given or nobody can answer.
void askForReason(const Invocation &given, RequestTargets &targets, const QString &hint,
                  bool isRequired);

[[nodiscard]] bool isAboutReason(const client::ApiError &error);

/// If the server has refused the draft's reason and a person can give another, asks for it.
[[nodiscard]] bool asksForOtherReason(Session &session, const Invocation &given,
                                      const client::ApiError &refusal, client::RequestDraft &draft);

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
