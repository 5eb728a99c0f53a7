// Shows grey text after a combo box's selected entry, such as “3 people” after a role.
#pragma once

#include <functional>

#include <QComboBox>

namespace sb::console {

/// `detailOf` receives the selected entry's data. Call `list.update()` when its results change.
void showChoiceDetail(QComboBox &list, std::function<QString(const QVariant &)> detailOf);

} // namespace sb::console
