// Grey words behind the chosen entry of a list, such as “3 people” behind a role.
#pragma once

#include <functional>

#include <QComboBox>

namespace sb::console {

/// `detailOf` gets the data of the chosen entry. Call `list.update()` when its results change.
void showChoiceDetail(QComboBox &list, std::function<QString(const QVariant &)> detailOf);

} // namespace sb::console
