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

/// Returns the objects of an answer with -o json.
[[nodiscard]] QJsonArray rowsOf(const QJsonValue &answer);

/// Formats the answer with -o json as version 0.1.0 did.
[[nodiscard]] QByteArray releasedForm(const ReleasedTable &table, const QJsonValue &answer);

} // namespace sb::test
