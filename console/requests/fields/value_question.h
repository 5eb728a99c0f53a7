// Checks values on this machine, and asks before anything doubtful is submitted.
#pragma once

#include "shared/client/broker_client.h"

#include <functional>

#include <QLabel>

namespace sb::console {

/// Returns a line for each problem, such as `API_KEY: ends with a line break`.
[[nodiscard]] QStringList valueProblems(const QString &key, const core::SecretBytes &value);
/// Returns the problems in all values that the user entered. Keys are skipped if they are removed,
/// or if their value is kept, random or entered by someone else.
[[nodiscard]] QStringList valueProblems(const std::vector<client::PatchValue> &values);

/// Shows a value's findings in `label`, in amber if any is a problem. A null `value` clears the
/// label.
void showValueNotes(QLabel &label, const core::SecretBytes *value);

/// Calls `agreed` at once if there are no doubts, and otherwise only if the user confirms them.
/// Calls `declined`, if set, if the user goes back instead.
void confirmDoubts(const QStringList &doubts, QWidget *parent, const std::function<void()> &agreed,
                   const std::function<void()> &declined = {});
/// Returns the value problems to confirm. It also warns if several secrets would get the same whole
/// value, because a username and its password would end up identical.
[[nodiscard]] QStringList doubtsAbout(const std::vector<client::PatchValue> &values,
                                      const std::vector<client::RequestDraft> &secrets);

} // namespace sb::console
