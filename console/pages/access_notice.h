// Reports the access that results from a dialog's change, as described by the server.
#pragma once

#include "console/pages/record_table.h"

namespace sb::console {

/// Makes the dialog's calls ask for the resulting access, and returns the dialog. After the dialog
/// is accepted, a message box shows any warnings that weren't in the preview.
QDialog *reportingAccess(QDialog *dialog);

template <typename T> RecordAction<T> reportingAccess(const RecordAction<T> &plain)
{
    RecordAction<T> action = plain;
    action.dialog = [plain](const T &object, QWidget *parent) {
        return reportingAccess(beginAction(object, plain, parent).dialog);
    };
    return action;
}

/// Returns `notice`, followed by the resulting access if the dialog received it.
[[nodiscard]] QString withAccessOf(const QDialog &dialog, const QString &notice);

} // namespace sb::console
