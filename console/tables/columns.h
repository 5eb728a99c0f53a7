// Columns that many tables have.
#pragma once

#include "console/style/time_text.h"
#include "console/style/tr.h"
#include "console/tables/table_model.h"
#include "shared/core/uuid_text.h"

#include <optional>

namespace sb::console {

template <typename T>
Column<T> textColumn(const QString &id, const QString &title, int width, QString T::*text)
{
    return {.id = id, .title = title, .text = text, .width = width};
}

template <typename T>
Column<T> textColumn(const QString &id, const QString &title, int width, QString (*text)(const T &))
{
    return {.id = id, .title = title, .text = text, .width = width};
}

/// The column that names the row.
template <typename T>
Column<T> nameColumn(const QString &id, const QString &title, int width, QString T::*text)
{
    return {.id = id, .title = title, .text = text, .width = width, .isName = true};
}

/// A column that shows a relative time, but exports the exact one. `time` may be optional, in which
/// case `never` is shown if it's empty.
template <typename T, typename Time>
Column<T> timeColumn(const QString &id, const QString &title, int width, Time T::*time,
                     const QString &never = {})
{
    const auto textOf = [=](const T &row, const QString &none, const auto &write) {
        const std::optional<core::Timestamp> at = row.*time;
        return at ? write(*at) : none;
    };
    return {.id = id,
            .title = title,
            .text =
                [=](const T &row) {
                    return textOf(row, never, [](core::Timestamp at) { return relativeText(at); });
                },
            .width = width,
            .less = [=](const T &left, const T &right) { return left.*time < right.*time; },
            .exact = [=](const T &row) { return textOf(row, {}, exactText); }};
}

template <typename T> Column<T> idColumn()
{
    return {.id = QStringLiteral("id"),
            .title = tr("ID"),
            .text = [](const T &row) { return core::toText(row.id); },
            .width = 288,
            .isHidden = true,
            .isMono = true};
}

} // namespace sb::console
