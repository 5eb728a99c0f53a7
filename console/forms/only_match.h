// Lists in which the user can type a part of an entry.
#pragma once

#include <QComboBox>

namespace sb::console {

/// Enter, or leaving the editable `list`, replaces the typed text with the only entry that contains
/// it. That Enter does not send the form, so the user sees the entry first.
void takeOnlyMatch(QComboBox &list);

} // namespace sb::console
