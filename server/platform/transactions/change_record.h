// Records what an edit changed, for its audit row. Records contain only what the GET route returns,
// so they never include secrets.
#pragma once

#include "server/platform/transactions/audit_log.h"
#include "shared/api/object_json.h"

namespace sb::services {

/// Returns the record of an object: the fields that clients may change, as JSON.
template <api::HasFields Object> [[nodiscard]] QJsonObject changeableRecordOf(const Object &object)
{
    const QByteArray body = api::changeBody(object);
    // Qt's own parser drops a leading U+FEFF from a string, so an edit that only adds or removes
    // one would go unnoticed. Passing the body's size as the maximum number of values lifts the
    // limit for request bodies, since each value takes at least one byte.
    const auto record = codec::JsonDocument::parse(body, body.size()).value();
    return record.root().toQJson().toObject();
}

/// Returns `{"before": {…}, "after": {…}}` with the members that differ. A member that exists on
/// one side only is omitted on the other. Returns an empty object when nothing differs.
[[nodiscard]] QJsonObject changesBetween(const QJsonObject &before, const QJsonObject &after);

/// Returns the audit event of an edit. Its metadata is the result of `changesBetween` and the
/// object's name, if it has one.
[[nodiscard]] AuditEvent changeEvent(const QString &action, const QString &resource,
                                     const QJsonObject &before, const QJsonObject &after);

} // namespace sb::services
