// Helpers for reading and writing tables whose columns match the fields of an API object
// (shared/api/field.h).
#pragma once

#include "server/platform/common/key_page.h"
#include "server/platform/common/page.h"
#include "server/platform/database/json_text.h"
#include "server/platform/database/row.h"
#include "server/platform/database/sql_value.h"
#include "shared/api/object_json.h"

#include <vector>

#include <QStringList>

namespace sb::storage {

void readColumn(const Row &row, QLatin1StringView name, QString &value);
void readColumn(const Row &row, QLatin1StringView name, QUuid &value);
void readColumn(const Row &row, QLatin1StringView name, QByteArray &value);
void readColumn(const Row &row, QLatin1StringView name, core::Timestamp &value);
void readColumn(const Row &row, QLatin1StringView name, QStringList &value);
void readColumn(const Row &row, QLatin1StringView name, QJsonObject &value);
void readColumn(const Row &row, QLatin1StringView name, api::Scope &value);

void readColumn(const Row &row, QLatin1StringView name, std::integral auto &value)
{
    if constexpr (std::same_as<std::remove_reference_t<decltype(value)>, bool>)
        value = row.flag(name);
    else
        value = static_cast<std::remove_reference_t<decltype(value)>>(row.integer(name));
}

/// Throws std::bad_optional_access if the column holds a name that the enum does not define.
template <typename Enum>
void readColumn(const Row &row, QLatin1StringView name, api::OpenEnum<Enum> &value)
{
    value = api::fromName<Enum>(row.text(name)).value();
}

/// An empty string counts as absent.
template <typename Enum>
void readColumn(const Row &row, QLatin1StringView name, std::optional<api::OpenEnum<Enum>> &value)
{
    if (!row.text(name).isEmpty())
        readColumn(row, name, value.emplace());
}

template <typename Value>
void readColumn(const Row &row, QLatin1StringView name, std::optional<Value> &value)
{
    if (!row.isNull(name))
        readColumn(row, name, value.emplace());
}

/// Reads a jsonb array of objects. NULL reads as an empty list.
template <api::HasFields Object>
void readColumn(const Row &row, QLatin1StringView name, std::vector<Object> &value)
{
    const QByteArray text = row.text(name).toUtf8();
    if (text.isEmpty() || text == "[]")
        return;
    // The limit on the number of values in a request body doesn't apply here. The text's size is a
    // safe upper bound instead, because each value takes at least one byte.
    const auto stored = codec::JsonDocument::parse(text, text.size()).value();
    for (const codec::JsonNode &node : stored.root().elements())
        value.push_back(api::objectFrom<Object>(node).value());
}

template <typename Value> inline constexpr bool isOptionalObject = false;
template <api::HasFields Object>
inline constexpr bool isOptionalObject<std::optional<Object>> = true;

/// Reads a jsonb object.
template <api::HasFields Object>
void readColumn(const Row &row, QLatin1StringView name, std::optional<Object> &value)
{
    if (row.isNull(name))
        return;
    const QByteArray text = row.text(name).toUtf8();
    const auto stored = codec::JsonDocument::parse(text, text.size()).value();
    value = api::objectFrom<Object>(stored.root()).value();
}

/// True for lists of objects that are stored in a JSON column. Other lists of objects are stored as
/// rows of another table.
template <typename Value> inline constexpr bool isListInColumn = false;
template <api::HasFields Object>
inline constexpr bool isListInColumn<std::vector<Object>> = requires
{
    Object::isStoredAsJson;
};

template <api::HasFields Object> QString jsonText(const std::vector<Object> &objects)
{
    codec::JsonWriter json;
    api::writeValue(json, objects, codec::TimeFormat::Tn);
    return QString::fromUtf8(json.take());
}

/// Calls `visit` with each field that has a column.
template <api::HasFields Object, typename Visit> void forEachColumn(Visit visit)
{
    api::forEachField<Object>([&]<typename Field>(const Field &field) {
        using Value = typename Field::Type;
        if constexpr (isListInColumn<Value> ||
                      (!api::isListOfObjects<Value> && !isOptionalObject<Value>)) {
            if (field.isColumn)
                visit(field);
        }
    });
}

/// Returns the object in a row that was selected with `columnsOf`.
template <api::HasFields Object> Object objectFrom(const Row &row)
{
    Object object;
    forEachColumn<Object>(
        [&](const auto &field) { readColumn(row, field.name, object.*field.member); });
    return object;
}

/// Returns the object in `row`, or std::nullopt if there is no row.
template <api::HasFields Object> std::optional<Object> objectFrom(const std::optional<Row> &row)
{
    return row ? std::optional(objectFrom<Object>(*row)) : std::nullopt;
}

template <api::HasFields Object> std::vector<Object> objectsFrom(const std::vector<Row> &rows)
{
    std::vector<Object> objects;
    objects.reserve(rows.size());
    for (const Row &row : rows)
        objects.push_back(objectFrom<Object>(row));
    return objects;
}

/// Builds a page from up to `limit` + 1 items. An extra item signals that another page follows.
/// It's dropped, and the next page starts after the sort keys of the last remaining item.
template <typename Item, typename KeysOf>
domain::KeyPage<Item> keyPageOf(std::vector<Item> items, int limit, KeysOf keysOf)
{
    domain::KeyPage<Item> page{.items = std::move(items)};
    if (page.items.size() > static_cast<std::size_t>(limit)) {
        page.items.pop_back();
        page.next = keysOf(page.items.back());
    }
    return page;
}

/// Builds a page from up to `limit` + 1 rows. The extra row means that another page follows,
/// starting after the `time` and ID of the last item.
template <api::HasFields Object>
domain::Page<Object> pageOf(const std::vector<Row> &rows, int limit, core::Timestamp Object::*time)
{
    domain::Page<Object> page;
    for (const Row &row : rows) {
        if (page.items.size() == static_cast<std::size_t>(limit)) {
            page.next = {page.items.back().*time, page.items.back().id};
            break;
        }
        page.items.push_back(objectFrom<Object>(row));
    }
    return page;
}

template <typename Value>
inline constexpr bool isTimeColumn =
    std::is_same_v<Value, core::Timestamp> || std::is_same_v<Value, std::optional<core::Timestamp>>;

template <typename Value>
inline constexpr bool isJsonColumn =
    std::is_same_v<Value, QStringList> || std::is_same_v<Value, QJsonObject> ||
    std::is_same_v<Value, api::Scope> || isListInColumn<Value>;

/// Returns all columns as a SELECT list. `table` is the table's alias, for queries with several
/// tables.
template <api::HasFields Object> QString columnsOf(const QString &table = {})
{
    const QString prefix = table.isEmpty() ? table : table + u'.';
    QStringList columns;
    forEachColumn<Object>([&](const auto &field) { columns.append(prefix + field.name); });
    return columns.join(QStringLiteral(", "));
}

template <typename Value> QString placeholderOf()
{
    if constexpr (isJsonColumn<Value>)
        return QStringLiteral("?::jsonb");
    else if constexpr (isTimeColumn<Value>)
        return QStringLiteral("sb_ts(?)");
    else
        return QStringLiteral("?");
}

template <typename Value> SqlValue sqlValueOf(const Value &value)
{
    if constexpr (isJsonColumn<Value>)
        return jsonText(value);
    else if constexpr (api::isOpenEnum<Value>)
        return value.text();
    else
        return value;
}

template <typename Enum> SqlValue sqlValueOf(const std::optional<api::OpenEnum<Enum>> &value)
{
    return value ? std::optional(value->text()) : std::nullopt;
}

/// Calls `visit` with the fields of a new row: the ID and the fields that its creator sets.
template <api::HasFields Object, typename Visit> void forEachNewColumn(Visit visit)
{
    forEachColumn<Object>([&](const auto &field) {
        if (field.name == QLatin1StringView("id") || field.isCreatable())
            visit(field);
    });
}

/// Returns `INSERT INTO table (…) VALUES (…)`, with placeholders for the values from `newRowOf`.
template <api::HasFields Object> QString insertInto(const QString &table)
{
    QStringList columns;
    QStringList places;
    forEachNewColumn<Object>([&]<typename Field>(const Field &field) {
        columns.append(field.name);
        places.append(placeholderOf<typename Field::Type>());
    });
    return QStringLiteral("INSERT INTO %1 (%2) VALUES (%3)")
        .arg(table, columns.join(QStringLiteral(", ")), places.join(QStringLiteral(", ")));
}

template <api::HasFields Object> std::vector<SqlValue> newRowOf(const Object &object)
{
    std::vector<SqlValue> values;
    forEachNewColumn<Object>(
        [&](const auto &field) { values.push_back(sqlValueOf(object.*field.member)); });
    return values;
}

/// Returns `column = ?, …` for the changeable fields, with placeholders for the values from
/// `changesOf`.
template <api::HasFields Object> QString changedColumns()
{
    QStringList columns;
    forEachColumn<Object>([&]<typename Field>(const Field &field) {
        if (field.changing != api::Changing::No)
            columns.append(field.name + QStringLiteral(" = ") +
                           placeholderOf<typename Field::Type>());
    });
    return columns.join(QStringLiteral(", "));
}

template <api::HasFields Object> std::vector<SqlValue> changesOf(const Object &object)
{
    std::vector<SqlValue> values;
    forEachColumn<Object>([&](const auto &field) {
        if (field.changing != api::Changing::No)
            values.push_back(sqlValueOf(object.*field.member));
    });
    return values;
}

} // namespace sb::storage
