// Short forms for the stores and the scope of an agent for files.
#pragma once

#include <optional>

#include <QJsonArray>
#include <QJsonObject>

namespace sb::test {

/// Reads `eu+us`, the file stores of an agent. `-` has no name, `none` is an empty list, and `old`
/// sends no list.
inline std::optional<QJsonArray> fileStores(const QString &names)
{
    using namespace Qt::StringLiterals;
    if (names == u"old")
        return std::nullopt;
    QJsonArray stores;
    for (const QString &name : names == u"none" ? QStringList() : names.split(u'+')) {
        QJsonObject store{{u"provider_type"_s, u"file"_s}};
        if (name != u"-")
            store.insert(u"cluster_name"_s, name);
        stores.append(store);
    }
    return stores;
}

/// Reads `eu+us`, the stores for which an agent is created. Empty: any.
inline QJsonObject fileScope(const QString &names)
{
    using namespace Qt::StringLiterals;
    QJsonObject scope{{u"provider"_s, u"file"_s}};
    if (!names.isEmpty())
        scope.insert(u"clusters"_s, QJsonArray::fromStringList(names.split(u'+')));
    return scope;
}

} // namespace sb::test
