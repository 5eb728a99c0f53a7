// Names several things in one sentence.
#pragma once

#include "shared/core/wording.h"

namespace sb::core {

/// Returns the names in quotes, as in `“a”, “b” and “c”`. A long list ends with a count instead.
[[nodiscard]] inline QString quotedList(const QStringList &names)
{
    constexpr qsizetype maxNamed = 5;
    QStringList parts;
    for (const QString &name : names.size() > maxNamed ? names.first(maxNamed - 1) : names)
        parts.append(quoted(name));
    if (parts.size() < names.size())
        parts.append(QStringLiteral("%1 others").arg(names.size() - parts.size()));
    return enumeration(parts);
}

} // namespace sb::core
