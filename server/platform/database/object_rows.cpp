#include "server/platform/database/object_rows.h"

namespace sb::storage {

void readColumn(const Row &row, QLatin1StringView name, QString &value)
{
    value = row.text(name);
}

/// NULL reads as the null ID, which `readableIfSet` omits.
void readColumn(const Row &row, QLatin1StringView name, QUuid &value)
{
    value = row.optionalUuid(name).value_or(QUuid());
}

void readColumn(const Row &row, QLatin1StringView name, QByteArray &value)
{
    value = row.bytes(name);
}

void readColumn(const Row &row, QLatin1StringView name, core::Timestamp &value)
{
    value = row.time(name);
}

void readColumn(const Row &row, QLatin1StringView name, QStringList &value)
{
    value = row.textList(name);
}

void readColumn(const Row &row, QLatin1StringView name, QJsonObject &value)
{
    value = row.jsonObject(name);
}

void readColumn(const Row &row, QLatin1StringView name, api::Scope &value)
{
    const QJsonObject stored = row.jsonObject(name);
    for (auto rule = stored.begin(); rule != stored.end(); ++rule)
        value.emplace(rule.key(), rule.value().toString());
}

} // namespace sb::storage
