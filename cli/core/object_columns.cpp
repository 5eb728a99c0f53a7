#include "cli/core/object_columns.h"

#include <algorithm>
#include <stdexcept>

namespace sb::cli {

using namespace Qt::StringLiterals;

QString headingOf(QLatin1StringView member, QLatin1StringView title)
{
    // Scripts rely on this heading. At a terminal, it's shown as “store” (object_output.cpp).
    if (member == "cluster_name"_L1)
        return u"cluster"_s;
    if (!title.isEmpty())
        return title;
    QString heading = member;
    if (heading.startsWith("is_"_L1))
        heading.remove(0, 3);
    for (const QLatin1StringView ending : {"_at"_L1, "_id"_L1}) {
        if (heading.endsWith(ending))
            heading.chop(ending.size());
    }
    return heading.replace(u'_', u' ');
}

std::vector<Column> inCapitals(const std::vector<Column> &columns,
                               std::initializer_list<QStringView> names)
{
    std::vector<Column> picked;
    for (const QStringView name : names) {
        const auto column = std::find_if(columns.begin(), columns.end(),
                                         [&](const Column &one) { return one.member == name; });
        if (column == columns.end())
            throw std::logic_error("no field " + name.toString().toStdString());
        picked.push_back({column->title.toUpper(), column->member, column->shown});
    }
    return picked;
}

} // namespace sb::cli
