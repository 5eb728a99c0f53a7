// Checks values on this machine, and asks before anything doubtful is submitted.
#pragma once

#include "shared/client/broker_client.h"

#include <functional>

#include <QLabel>

namespace sb::console {

/// Returns a line for each problem, such as `API_KEY: ends with a line break`.
[[nodiscard]] QStringList valueProblems(const QString &key, const core::SecretBytes &value);
/// The same for the values that the user has entered. Kept, random and asked ones have none.
[[nodiscard]] QStringList valueProblems(const std::vector<client::PatchValue> &values);

/// Shows all findings below a value's field, in amber if one is a problem. Null shows none.
void showValueNotes(QLabel &label, const core::SecretBytes *value);

/// Calls `agreed` at once if there are no doubts, and otherwise only if the user confirms them.
void confirmDoubts(const QStringList &doubts, QWidget *parent, const std::function<void()> &agreed);

} // namespace sb::console
