// Tables as version 0.1.0 printed them. Scripts read them from pipes, so they never change.
#pragma once

#include <utility>
#include <vector>

#include <QByteArray>
#include <QJsonArray>
#include <QStringList>

namespace sb::test {

/// A list command with the columns of version 0.1.0: heading and member.
struct ReleasedTable
{
    QStringList command;
    std::vector<std::pair<QString, QString>> columns;
};

/// Returns the objects in a response printed with -o json.
[[nodiscard]] QJsonArray rowsOf(const QJsonValue &response);

/// Formats a response printed with -o json the way version 0.1.0 did.
[[nodiscard]] QByteArray releasedForm(const ReleasedTable &table, const QJsonValue &response);

} // namespace sb::test
