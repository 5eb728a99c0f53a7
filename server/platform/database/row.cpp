#include "server/platform/database/row.h"

#include "shared/codec/file_text.h"
#include "shared/codec/json_reader.h"
#include "shared/core/timestamp_text.h"

#include <array>
#include <functional>
#include <libpq-fe.h>
#include <limits>
#include <stdexcept>
#include <string>

#include <QJsonArray>
#include <QJsonDocument>

namespace sb::storage {

namespace {

std::string nameOf(QLatin1StringView column)
{
    return QByteArrayView(column).toByteArray().toStdString();
}

[[noreturn]] void misread(QLatin1StringView column, const char *wanted)
{
    throw std::logic_error("column " + nameOf(column) + " is no " + wanted);
}

/// Parses stored JSON. Qt's parser is faster, but drops a leading U+FEFF in a string, so we only
/// use it if the text contains none.
QJsonValue jsonIn(QByteArrayView stored)
{
    // Fast path, because most JSON columns are empty.
    if (stored == "{}")
        return QJsonObject();
    if (stored == "[]")
        return QJsonArray();
    if (!stored.contains("\xef\xbb\xbf")) {
        const QJsonDocument document = QJsonDocument::fromJson(stored.toByteArray());
        if (document.isObject())
            return document.object();
        return document.isArray() ? QJsonValue(document.array())
                                  : QJsonValue(QJsonValue::Undefined);
    }
    const auto document = codec::JsonDocument::parse(stored, std::numeric_limits<qsizetype>::max());
    return document ? document->root().toQJson() : QJsonValue(QJsonValue::Undefined);
}

} // namespace

qint64 Row::size() const
{
    qint64 bytes = 0;
    for (int column = 0; column < PQnfields(m_result.get()); ++column)
        bytes += PQgetlength(m_result.get(), m_index, column);
    return bytes;
}

int Row::indexOf(QLatin1StringView column) const
{
    // First try the column that was read last, and the one after it. Most columns are read in
    // statement order, often right after a NULL check on the same column.
    const int columns = PQnfields(m_result.get());
    for (int near = m_column; near < columns && near <= m_column + 1; ++near) {
        if (column == QLatin1StringView(PQfname(m_result.get(), near)))
            return m_column = near;
    }
    // All rows of a result are read the same way, so try the index that this name had in the
    // previous row.
    thread_local std::array<int, 1021> lastIndexes{};
    int &index = lastIndexes.at(std::hash<const char *>()(column.data()) % lastIndexes.size());
    if (m_index == 0 || index < 0 || index >= columns ||
        column != QLatin1StringView(PQfname(m_result.get(), index)))
        index = PQfnumber(m_result.get(), column.data());
    if (index < 0)
        throw std::logic_error("no column " + nameOf(column));
    return m_column = index;
}

QByteArrayView Row::raw(QLatin1StringView column) const
{
    const int index = indexOf(column);
    return {PQgetvalue(m_result.get(), m_index, index),
            PQgetlength(m_result.get(), m_index, index)};
}

bool Row::isNull(QLatin1StringView column) const
{
    return PQgetisnull(m_result.get(), m_index, indexOf(column)) == 1;
}

QString Row::text(QLatin1StringView column) const
{
    const QByteArrayView stored = raw(column);
    return codec::textFromUtf8({stored.data(), static_cast<std::size_t>(stored.size())});
}

std::optional<QString> Row::optionalText(QLatin1StringView column) const
{
    return isNull(column) ? std::nullopt : std::optional(text(column));
}

QByteArray Row::bytes(QLatin1StringView column) const
{
    if (isNull(column))
        return {};
    std::size_t size = 0;
    const auto free = [](unsigned char *memory) { PQfreemem(memory); };
    const std::unique_ptr<unsigned char, decltype(free)> plain(
        PQunescapeBytea(reinterpret_cast<const unsigned char *>(raw(column).data()), &size), free);
    if (!plain)
        throw std::bad_alloc();
    return QByteArray(reinterpret_cast<const char *>(plain.get()), static_cast<qsizetype>(size));
}

std::int64_t Row::integer(QLatin1StringView column) const
{
    if (isNull(column))
        return 0;
    bool isNumber = false;
    const qlonglong number = raw(column).toLongLong(&isNumber);
    if (!isNumber)
        misread(column, "integer");
    return number;
}

bool Row::flag(QLatin1StringView column) const
{
    if (isNull(column))
        return false;
    const QByteArrayView value = raw(column);
    if (value != "t" && value != "f")
        misread(column, "boolean");
    return value == "t";
}

QUuid Row::uuid(QLatin1StringView column) const
{
    const QUuid id = QUuid::fromString(QLatin1StringView(raw(column)));
    if (id.isNull())
        misread(column, "uuid");
    return id;
}

std::optional<QUuid> Row::optionalUuid(QLatin1StringView column) const
{
    return isNull(column) ? std::nullopt : std::optional(uuid(column));
}

core::Timestamp Row::time(QLatin1StringView column) const
{
    if (isNull(column))
        misread(column, "time");
    const auto parsed = core::timestampFromSql(raw(column));
    return parsed ? *parsed : core::Timestamp{integer(column)};
}

std::optional<core::Timestamp> Row::optionalTime(QLatin1StringView column) const
{
    return isNull(column) ? std::nullopt : std::optional(time(column));
}

QJsonObject Row::jsonObject(QLatin1StringView column) const
{
    if (isNull(column))
        return {};
    const QJsonValue stored = jsonIn(raw(column));
    if (!stored.isObject())
        misread(column, "JSON object");
    return stored.toObject();
}

QStringList Row::textList(QLatin1StringView column) const
{
    if (isNull(column))
        return {};
    const QJsonValue stored = jsonIn(raw(column));
    if (!stored.isArray())
        misread(column, "JSON array");
    QStringList list;
    for (const QJsonValue &item : stored.toArray())
        list.append(item.toString());
    return list;
}

} // namespace sb::storage
