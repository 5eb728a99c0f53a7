#include "server/platform/database/json_text.h"

#include <QJsonDocument>

namespace sb::storage {

QString jsonText(const QJsonObject &object)
{
    return QString::fromUtf8(QJsonDocument(object).toJson(QJsonDocument::Compact));
}

QString jsonText(const api::Scope &scope)
{
    QJsonObject object;
    for (const auto &[key, value] : scope)
        object.insert(key, value);
    return jsonText(object);
}

QString jsonText(const QJsonArray &array)
{
    return QString::fromUtf8(QJsonDocument(array).toJson(QJsonDocument::Compact));
}

QString jsonText(const QStringList &list)
{
    return jsonText(QJsonArray::fromStringList(list));
}

std::optional<QString> jsonText(const std::optional<QStringList> &list)
{
    return list ? std::optional(jsonText(*list)) : std::nullopt;
}

} // namespace sb::storage
