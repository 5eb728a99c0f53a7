// What sbctl shows and asks before it approves a request: colleagues' comments, value problems and
// warnings.
#pragma once

#include "cli/core/command_table.h"
#include "cli/core/confirmation.h"
#include "cli/core/session.h"
#include "cli/requests/view/set_view.h"
#include "shared/api/access_request.h"

#include <functional>

namespace sb::cli {

/// Returns whether sbctl may prompt before an ordinary vote, which requires a terminal and no
/// --yes.
[[nodiscard]] bool mayAskBeforeVote(const Invocation &given);

/// Returns `Bo (bo@example.org): “Please wait”` for each colleague's latest comment. The texts
/// aren't terminal-safe.
[[nodiscard]] QStringList colleagueCommentTexts(const api::AccessRequest &request);

/// Returns a terminal-safe line for each colleague's latest comment and each value problem.
[[nodiscard]] QStringList objectionLines(const api::AccessRequest &request);
/// Returns the objectionLines() of each member that has any, under the name of its secret.
[[nodiscard]] QStringList objectionLinesByMember(const std::vector<api::AccessRequest> &members);

/// Returns a terminal-safe line for each warning and each key that's probably misspelled.
[[nodiscard]] QStringList voteWarningLines(const api::AccessRequest &request,
                                           bool withQueueWarnings);

/// Returns how serious the request's objections and warnings are for someone who approves it.
[[nodiscard]] Concern concernOf(const api::AccessRequest &request);
/// Confirms the most serious concern of several requests, which have already been printed.
void confirmApprovals(const Invocation &given, const std::vector<api::AccessRequest> &shown);

/// Returns the members that aren't `listed`, since a vote can let those go ahead too. They only
/// keep their warnings if they're already approved and no other member is left, because nobody else
/// will look at them again.
[[nodiscard]] std::vector<api::AccessRequest>
otherMembers(const VisibleSet &set, const std::vector<api::AccessRequest> &listed);
/// Returns the objections and warnings of the otherMembers(), under the names of their secrets.
[[nodiscard]] QStringList otherMemberLines(const std::vector<api::AccessRequest> &others);

/// Returns `warning` or `comment` if `current` has one that `seen` doesn't, or an empty string
/// otherwise.
[[nodiscard]] QString newConcernIn(const api::AccessRequest &current,
                                   const api::AccessRequest &seen);

/// The warnings and comments that the user was shown. Unset with --yes.
struct SeenConcerns
{
    std::optional<QStringList> warnings = {};
    std::optional<QStringList> comments = {};
};

[[nodiscard]] SeenConcerns seenConcernsOf(const Invocation &given, const api::AccessRequest &shown);

using SendApproval = std::function<client::ApiResult<api::AccessRequest>(const SeenConcerns &)>;

/// The comments that the user was shown across all members of a set of changes. Every vote on a
/// member must include their IDs.
struct SetComments
{
    QStringList shownIds = {};
    /// Whether the user declined to continue after seeing a new comment.
    bool wereDeclined = false;
};

/// Confirms the objections and warnings before an approval, including those of the otherMembers()
/// in a set of changes, whose comments it adds to `comments`.
void confirmDespiteWarnings(const Session &session, const Invocation &given,
                            const api::AccessRequest &request, SetComments &comments);

/// Approves the request that the user was shown. If the server refuses because of a new warning or
/// comment, confirms that too. Returns std::nullopt if the user then declines. Votes on the
/// same set share `ofSet`, so that each new comment only prompts once.
[[nodiscard]] std::optional<client::ApiResult<api::AccessRequest>>
approveAsShown(Session &session, const Invocation &given, const api::AccessRequest &shown,
               const SendApproval &send, SetComments *ofSet = nullptr);
/// Like approveAsShown, for one vote in a series. Returns an error if the user declines.
[[nodiscard]] client::ApiResult<api::AccessRequest>
approveInSeries(Session &session, const Invocation &given, const api::AccessRequest &shown,
                const SendApproval &send, SetComments *ofSet = nullptr);

/// Returns a function that sends `vote` as an approval. If `isEmergency` is true, it sends an
/// emergency approval instead, with the vote's comment as the reason.
[[nodiscard]] SendApproval approvalSender(Session &session, const QUuid &id,
                                          const client::ApprovalVote &vote, bool isEmergency);

} // namespace sb::cli
