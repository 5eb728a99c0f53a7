// Binds several IDs as one value, for `?::uuid[]`.
#pragma once

#include <QStringList>
#include <QUuid>

namespace sb::storage {

/// Returns the IDs as a PostgreSQL array literal.
QString arrayOf(const auto &ids)
{
    QStringList texts;
    for (const QUuid &id : ids)
        texts.append(id.toString(QUuid::WithoutBraces));
    return u'{' + texts.join(u',') + u'}';
}

} // namespace sb::storage
