// Helper for combo boxes in which the user can type part of an entry.
#pragma once

#include <QComboBox>

namespace sb::console {

/// Makes the editable `list` complete the typed text on Enter or when it loses the focus, if
/// exactly one entry contains that text. An Enter that completes the text doesn't send the form, so
/// the user sees the entry first.
void takeOnlyMatch(QComboBox &list);

} // namespace sb::console
