// Helper for combo boxes whose entries show a label instead of their value.
#pragma once

#include <QComboBox>

namespace sb::console {

/// Returns the value of the chosen entry, or the text that the user typed.
[[nodiscard]] inline QString chosenValue(const QComboBox &list)
{
    const QString text = list.currentText().trimmed();
    const int at = list.findText(text, Qt::MatchExactly | Qt::MatchCaseSensitive);
    return at < 0 ? text : list.itemData(at).toString();
}

} // namespace sb::console
