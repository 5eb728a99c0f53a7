// What the dialogs for votes and comments share.
#pragma once

#include "shared/api/access_request.h"

#include <chrono>

#include <QWidget>

namespace sb::console {

/// Keys and clicks that were meant for another window may still arrive within this time.
constexpr std::chrono::milliseconds settlingTime(500);

/// Returns a grey hint for the line of the field's label. Screen readers tell it with the field.
[[nodiscard]] QWidget *hintAbove(QWidget &field, const QString &text);

[[nodiscard]] bool hasNewWarning(const api::AccessRequest &before, const api::AccessRequest &now);

/// Scrolls to a note that has just got its text. Call it right after `makeRoom`, which then
/// measures the new content.
void bringIntoView(QWidget &note);

} // namespace sb::console
