// Translation of texts outside of QObjects.
#pragma once

#include <QCoreApplication>

namespace sb::console {

[[nodiscard]] inline QString tr(const char *text)
{
    return QCoreApplication::translate("console", text);
}

} // namespace sb::console
