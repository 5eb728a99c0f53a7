// Texts that describe what an approval will do, and what a decision has done.
#pragma once

#include "console/style/colours.h"
#include "shared/api/access_request.h"

namespace sb::console {

/// Returns the server's description of the request's progress, or just the request's status if the
/// server sent no description.
[[nodiscard]] QString progressOf(const api::AccessRequest &request);
/// True if one more approval is enough, so that an agent starts at once.
[[nodiscard]] bool isLastApproval(const api::AccessRequest &request);
/// Describes what one more approval of the pending request would do.
[[nodiscard]] QString approvalEffect(const api::AccessRequest &request);
/// Like approvalEffect(), for an emergency approval.
[[nodiscard]] QString emergencyApprovalEffect(const api::AccessRequest &request);
/// Even the response to a vote or submission can be a failure, if the change would have overwritten
/// a newer value.
[[nodiscard]] bool hasFailed(const api::AccessRequest &request);
/// Says why a request failed.
[[nodiscard]] QString failureNotice(const api::AccessRequest &request);
/// Describes the user's decision and what happens next. `request` is the server's response.
[[nodiscard]] QString decisionNotice(const api::AccessRequest &request);
/// States what happens with a request that the user has just sent.
[[nodiscard]] QString submissionNotice(const api::AccessRequest &request);

struct ProgressText
{
    QString text = {};
    Tone tone = Tone::Info;
};

/// States what has become of a request since the user sent or approved it.
[[nodiscard]] ProgressText progressText(const api::AccessRequest &request, bool isOwn);
/// States what withdrawing the request does. `%1` stands for the secret's name.
[[nodiscard]] QString withdrawalEffectText(const api::AccessRequest &request);

} // namespace sb::console
