#pragma once

#include <QString>
#include <QUuid>

namespace sb::api {

/// The `emergency_role_id` that removes the role. Without the member, a workflow keeps its role.
inline QString noRoleId()
{
    return QUuid().toString(QUuid::WithoutBraces);
}

} // namespace sb::api
