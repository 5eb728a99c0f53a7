// Submits several requests as one set, so that they are decided together.
#pragma once

#include "cli/requests/submit/request_targets.h"
#include "cli/requests/view/set_view.h"

namespace sb::cli {

/// Ends the command if a set can't have that many members.
void checkSetSize(qsizetype size);

/// Ends the command unless the secrets can be in one set. A single target always passes.
void checkFitsOneSet(const RequestTargets &targets);

/// Ends the command if the server would refuse one of these whole-value changes. If it only rejects
/// the reason, the user is prompted for another. `reasonSuffix` is appended to the reason.
void checkChanges(Session &session, const Invocation &given, RequestTargets &targets,
                  const QString &reasonSuffix = {});
/// Like checkChanges(), but for use before the user enters values or a reason, so errors about the
/// reason are ignored.
void checkChangesEarly(Session &session, const RequestTargets &targets);
/// Ends the command if the target's store can't hold this value. checkChanges() can't detect that,
/// because it sends no values.
void checkValueOfMember(const RequestTarget &target, const core::SecretBytes &value);

/// Sends the request for the target at the given index.
using SendMember =
    std::function<client::ApiResult<api::AccessRequest>(std::size_t, const client::RequestDraft &)>;

/// Submits two or more targets as a set, and returns its members in the same order. If one fails or
/// the user interrupts, withdraws the others and ends the command.
[[nodiscard]] VisibleSet submitSet(Session &session, const RequestTargets &targets,
                                   const SendMember &send);

/// Submits the changes as a set, or a single one as an ordinary request. Shows the result, and
/// waits if --wait is given. Returns the exit code.
[[nodiscard]] int submitChangesTogether(Session &session, const Invocation &given,
                                        const RequestTargets &targets, const SendMember &send);

/// Prints the set's title and one line per secret.
void printSubmittedSet(const VisibleSet &set, void (*printLine)(const QString &));
/// Prints to standard error the warnings about a member that only become known once it's submitted.
void warnOfMember(const api::AccessRequest &member);

/// Withdraws a request. On failure, warns that it may still be open and returns false.
[[nodiscard]] bool withdrawRequest(Session &session, const QUuid &id);

} // namespace sb::cli
