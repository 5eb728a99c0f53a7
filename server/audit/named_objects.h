// The names of the objects that audit events refer to by ID.
#pragma once

#include "shared/api/audit_event.h"

#include <QHash>

namespace sb::domain {

struct NamedObject
{
    /// The type in an event's resource, such as `user` or `wrap`.
    QString kind = {};
    /// The object's name. For a request and its values and jobs, this is the name of the request's
    /// secret.
    QString name = {};
    /// For a user, the email address.
    QString address = {};
    /// For a value, the name of its key.
    QString keyName = {};
    /// The ID of the request itself, or of the request that a value or job belongs to.
    QUuid requestId = {};
    /// Describes that request with the same members as an event's metadata, such as `request_type`.
    QJsonObject request = {};
};

using NamedObjects = QHash<QUuid, NamedObject>;

} // namespace sb::domain
