// Input checks for ArgoCD endpoints. They run before the server connects to the endpoint.
#pragma once

#include "shared/core/result.h"

#include <string_view>

#include <QString>

namespace sb::domain {

/// Returns the URL without trailing slashes. Fails with 422 invalid_value unless it is an https URL
/// with a host and without user, query or fragment. Plain HTTP would expose the token.
core::Result<QString> checkBaseUrl(const QString &url, const QString &pointer);

/// Accepts a host name (RFC 1123) or an empty string. Otherwise fails with 422 invalid_value.
core::Result<void> checkTlsServerName(const QString &name, const QString &pointer);

/// Checks that the token has 1 to 4,096 visible ASCII characters, because it's sent in an HTTP
/// header. Otherwise fails with 422 invalid_value.
core::Result<void> checkBearerToken(std::string_view token, const QString &pointer);

} // namespace sb::domain
