#pragma once

#include <QString>
#include <QUuid>

namespace sb::api {

/// Returns the `emergency_role_id` that removes a workflow's emergency role. Omitting the member
/// keeps the role instead.
inline QString noRoleId()
{
    return QUuid().toString(QUuid::WithoutBraces);
}

} // namespace sb::api
