// Builds the responses of the SCIM routes (RFC 7643 and 7644), which have their own media type.
#pragma once

#include "server/identity/scim/scim_groups.h"
#include "server/identity/scim/scim_users.h"
#include "server/platform/http/route.h"

#include <QJsonArray>
#include <QJsonObject>

namespace sb::handlers {

[[nodiscard]] QJsonObject scimResource(const domain::ScimUser &user);
/// Returns the group's resource, without its members.
[[nodiscard]] QJsonObject scimResource(const domain::ScimGroup &group);

/// Leaves out the attributes that the client does not want (`attributes`, `excludedAttributes`).
[[nodiscard]] QJsonObject wantedPartOf(const http::Request &request, const QJsonObject &resource);

[[nodiscard]] http::Response scimResponse(const QJsonObject &object, int status = 200);
/// Returns 201 with the new resource.
[[nodiscard]] http::Response scimCreated(const QJsonObject &resource);
/// Returns one page of a list. `offset` is the number of results before this page.
[[nodiscard]] http::Response scimListResponse(const QJsonArray &resources, qint64 total,
                                              qint64 offset = 0);

/// Formats an error for SCIM. The body also includes the `error` and `correlation_id` members of a
/// problem document.
[[nodiscard]] std::optional<http::Response> scimError(const http::ShownError &error);

} // namespace sb::handlers
