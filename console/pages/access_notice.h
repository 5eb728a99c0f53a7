// Tells what access the change of a dialog has led to, in the server's words.
#pragma once

#include "console/pages/record_table.h"

namespace sb::console {

/// Lets the dialog ask for the result of its change, and returns the dialog. A message follows it
/// if the result has warnings that no preview has shown.
QDialog *reportingAccess(QDialog *dialog);

template <typename T> RecordAction<T> reportingAccess(const RecordAction<T> &plain)
{
    RecordAction<T> action = plain;
    action.dialog = [plain](const T &object, QWidget *parent) {
        return reportingAccess(beginAction(object, plain, parent).dialog);
    };
    return action;
}

/// Returns `notice`, followed by the result if the dialog has got one.
[[nodiscard]] QString withAccessOf(const QDialog &dialog, const QString &notice);

} // namespace sb::console
