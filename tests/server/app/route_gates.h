// Expected access rule of each route. The authorization matrix compares it with the route table.
#pragma once

#include <map>

#include <QByteArray>
#include <QString>

namespace sb::test {

/// Rules by `METHOD path`, for the routes of all configurations. A rule is `public`, `agent`,
/// `scim`, `session`, `bearer` or the required permission.
const std::map<QByteArray, QString> &gates();

} // namespace sb::test
