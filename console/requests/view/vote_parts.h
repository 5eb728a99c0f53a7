// What the dialogs for votes and comments share.
#pragma once

#include "shared/api/access_request.h"
#include "shared/client/api_error.h"

#include <QWidget>

namespace sb::console {

/// Returns a grey hint to put next to the field's label. Screen readers announce it with the field.
[[nodiscard]] QWidget *hintAbove(QWidget &field, const QString &text);

[[nodiscard]] bool hasNewWarning(const api::AccessRequest &before, const api::AccessRequest &now);
[[nodiscard]] bool hasNewComment(const api::AccessRequest &before, const api::AccessRequest &now);
[[nodiscard]] bool hasNewValueProblem(const api::AccessRequest &before,
                                      const api::AccessRequest &now);

/// Returns the server's explanation if the request can't be approved until it's corrected, and an
/// empty string otherwise.
[[nodiscard]] QString stricterRuleText(const api::AccessRequest &request);

/// True if the server refused an approval because the request changed after the user saw it.
[[nodiscard]] bool isStaleApproval(const client::ApiError &error);
/// Returns the message for an error that `isStaleApproval` matches.
[[nodiscard]] QString staleApprovalText(const client::ApiError &error);

/// Scrolls to a note whose text has just been set. Call it right after `makeRoom`, which then
/// measures the new content.
void bringIntoView(QWidget &note);

} // namespace sb::console
