// Texts that describe what an approval will do, and what a decision has done.
#pragma once

#include "console/style/colours.h"
#include "console/style/sentence.h"
#include "shared/api/decision.h"

namespace sb::console {

/// Returns the server's description of the request's progress, or just the request's status if the
/// server sent no description.
[[nodiscard]] QString progressOf(const api::AccessRequest &request);
/// Describes what one more approval of the pending request would do.
[[nodiscard]] QString approvalEffect(const api::AccessRequest &request);
/// Like approvalEffect(), for similar requests.
[[nodiscard]] QString effectOfVotes(const std::vector<api::AccessRequest> &requests);
/// Even the response to a vote or submission can be a failure, if the change would have overwritten
/// a newer value.
[[nodiscard]] bool hasFailed(const api::AccessRequest &request);
/// Says why a request failed.
[[nodiscard]] QString failureNotice(const api::AccessRequest &request);
/// These describe what the user just did and what happens next. `requests` are as the server last
/// returned them.
[[nodiscard]] QString decisionNotice(api::DecisionAction action,
                                     const std::vector<api::AccessRequest> &requests);
[[nodiscard]] QString noticeOfSubmissions(const std::vector<api::AccessRequest> &requests);
/// States what happens with a request that the user has just sent.
[[nodiscard]] QString submissionNotice(const api::AccessRequest &request);

/// Returns the concern's text, after the names of its secrets.
[[nodiscard]] QString introductionOf(const api::DecisionConcern &concern);
/// Adds the concern on a new line, followed by an excerpt of its quotation.
void addConcernTo(Sentence &sentence, const api::DecisionConcern &concern);

struct ProgressText
{
    QString text = {};
    Tone tone = Tone::Info;
};

/// States what has become of a request since the user sent or approved it.
[[nodiscard]] ProgressText progressText(const api::AccessRequest &request, bool isOwn);

} // namespace sb::console
