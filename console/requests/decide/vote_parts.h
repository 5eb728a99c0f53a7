// What the dialogs for votes and comments share.
#pragma once

#include "shared/api/access_request.h"
#include "shared/client/api_error.h"

#include <chrono>

#include <QWidget>

namespace sb::console {

/// Keys and clicks that were meant for another window may still arrive within this time.
constexpr std::chrono::milliseconds settlingTime(500);

/// Returns a grey hint for the line of the field's label. Screen readers tell it with the field.
[[nodiscard]] QWidget *hintAbove(QWidget &field, const QString &text);

[[nodiscard]] bool hasNewWarning(const api::AccessRequest &before, const api::AccessRequest &now);
[[nodiscard]] bool hasNewComment(const api::AccessRequest &before, const api::AccessRequest &now);
[[nodiscard]] bool hasNewValueProblem(const api::AccessRequest &before,
                                      const api::AccessRequest &now);

/// True if the server refused an approval because the request changed after the user saw it.
[[nodiscard]] bool isStaleApproval(const client::ApiError &error);
/// Explains such an error.
[[nodiscard]] QString staleApprovalText(const client::ApiError &error);

/// Scrolls to a note that has just got its text. Call it right after `makeRoom`, which then
/// measures the new content.
void bringIntoView(QWidget &note);

} // namespace sb::console
