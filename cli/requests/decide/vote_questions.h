// What sbctl shows and asks before it approves a request: colleagues' comments, problem values and
// warnings.
#pragma once

#include "cli/core/command_table.h"
#include "cli/core/session.h"
#include "shared/api/access_request.h"

#include <functional>

namespace sb::cli {

[[nodiscard]] Option withoutQuestionOption();

/// Whether sbctl may ask before a vote: at a terminal, and without --yes.
[[nodiscard]] bool mayAskBeforeVote(const Invocation &given);

/// Prints the terminal-safe lines of a confirmation. Without a question, they go to standard error.
void printConfirmation(const QStringList &lines, bool asks);

/// Returns `Bo (bo@example.org): “Please wait”` for each colleague's latest comment. The texts
/// aren't terminal-safe.
[[nodiscard]] QStringList colleagueCommentTexts(const api::AccessRequest &request);

/// Returns a terminal-safe line for each colleague's latest comment and each problem value. These
/// only appear before a question, so they never affect a script.
[[nodiscard]] QStringList objectionLines(const api::AccessRequest &request);

/// Returns a terminal-safe line for each warning and each key that's probably misspelt.
[[nodiscard]] QStringList voteWarningLines(const api::AccessRequest &request,
                                           bool withQueueWarnings);

/// Prints the warnings before an approval, and at a terminal also the objectionLines(). It then
/// asks, unless there are only warnings about the queue, and ends the command if the answer is no.
void confirmDespiteWarnings(const Invocation &given, const api::AccessRequest &request);

/// Returns `warning` or `comment` if `current` has one that `seen` doesn't, or else nothing.
[[nodiscard]] QString newConcernIn(const api::AccessRequest &current,
                                   const api::AccessRequest &seen);

/// The warnings and comments that the user was shown. Unset if sbctl didn't ask.
struct SeenConcerns
{
    std::optional<QStringList> warnings = {};
    std::optional<QStringList> comments = {};
};

[[nodiscard]] SeenConcerns seenConcernsOf(const Invocation &given, const api::AccessRequest &shown);

using SendApproval = std::function<client::ApiResult<api::AccessRequest>(const SeenConcerns &)>;

/// The comments that the user has been shown on all members of a set of changes. Every vote on a
/// member must name them.
struct SetComments
{
    QStringList shownIds = {};
    /// The user didn't want to go on after a new one.
    bool wereDeclined = false;
};

/// Approves the request that the user was shown. If the server refuses because of a new warning or
/// comment, shows it and asks again. Returns nullopt if the user then declines. The votes on one
/// set share `ofSet`, so that each new comment takes one question.
[[nodiscard]] std::optional<client::ApiResult<api::AccessRequest>>
approveAsShown(Session &session, const Invocation &given, const api::AccessRequest &shown,
               const SendApproval &send, SetComments *ofSet = nullptr);
/// The same for one of several votes. Declining is an error.
[[nodiscard]] client::ApiResult<api::AccessRequest>
approveInSeries(Session &session, const Invocation &given, const api::AccessRequest &shown,
                const SendApproval &send, SetComments *ofSet = nullptr);

/// Returns the function that sends `vote` for a request, as an approval or as an emergency
/// approval whose reason is the vote's comment.
[[nodiscard]] SendApproval approvalSender(Session &session, const QUuid &id,
                                          const client::ApprovalVote &vote, bool isEmergency);

} // namespace sb::cli
