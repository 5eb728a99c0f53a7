// The names of the objects that audit events refer to by ID.
#pragma once

#include "shared/api/audit_event.h"

#include <QHash>

namespace sb::domain {

struct NamedObject
{
    /// The type in an event's resource, such as `user` or `wrap`.
    QString kind = {};
    /// For a request, and for its values and jobs: the name of the request's secret.
    QString name = {};
    /// Of a user.
    QString address = {};
    /// Of a value.
    QString keyName = {};
    /// The request itself, or that of a value or a job.
    QUuid requestId = {};
    /// What that request is, with the members of an event's metadata, such as `request_type`.
    QJsonObject request = {};
};

using NamedObjects = QHash<QUuid, NamedObject>;

} // namespace sb::domain
