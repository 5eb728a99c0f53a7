// Helper for combo boxes in which the user can type part of an entry.
#pragma once

#include <QComboBox>

namespace sb::console {

/// Adds autocompletion to the editable `list`. If exactly one entry contains the typed text, that
/// entry is selected when the user presses Enter or leaves the field. An Enter that completes the
/// text doesn't send the form, so the user sees the entry first.
void takeOnlyMatch(QComboBox &list);

} // namespace sb::console
