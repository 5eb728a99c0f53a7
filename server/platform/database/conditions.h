// The WHERE clause of a list with filters.
#pragma once

#include "server/platform/database/sql_value.h"

#include <optional>
#include <vector>

#include <QString>

namespace sb::storage {

/// SQL conditions joined with AND, and the values for their `?` placeholders, in order. An unset
/// filter adds nothing, so it costs PostgreSQL nothing.
struct Conditions
{
    QString sql = QStringLiteral("true");
    std::vector<SqlValue> values = {};

    void add(const QString &condition, const std::vector<SqlValue> &itsValues = {})
    {
        sql += QStringLiteral(" AND (") + condition + u')';
        values.append_range(itsValues);
    }

    template <typename T> void addIfSet(const QString &condition, const std::optional<T> &value)
    {
        if (value)
            add(condition, {*value});
    }
};

} // namespace sb::storage
