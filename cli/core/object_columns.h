// Derives headings and columns from an API object's field list (shared/api/field.h).
#pragma once

#include "cli/core/session.h"
#include "shared/api/field.h"

#include <initializer_list>

namespace sb::cli {

/// Returns the heading for a member: `created_at` becomes "created", `is_system` "system" and
/// `role_id` "role".
[[nodiscard]] QString headingOf(QLatin1StringView member, QLatin1StringView title = {});

/// Returns a column for every field that a response can have, for showing a single object.
template <api::HasFields Object> std::vector<Column> columnsOf()
{
    std::vector<Column> columns;
    api::forEachField<Object>([&](const auto &field) {
        if (field.reading != api::Reading::Never)
            columns.push_back({headingOf(field.name, field.title), QString(field.name)});
    });
    return columns;
}

/// Returns the columns of `names`, in their order, with headings in capitals. Throws
/// std::logic_error for a name that is not among `columns`.
[[nodiscard]] std::vector<Column> inCapitals(const std::vector<Column> &columns,
                                             std::initializer_list<QStringView> names);

/// Returns the columns for the given fields, for showing a list of objects.
template <api::HasFields Object>
std::vector<Column> listColumnsOf(std::initializer_list<QStringView> names)
{
    return inCapitals(columnsOf<Object>(), names);
}

} // namespace sb::cli
