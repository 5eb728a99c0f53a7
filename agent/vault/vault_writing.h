// Builds the request bodies that change a KV version 2 secret, and interprets the responses.
#pragma once

#include "agent/providers/provider.h"
#include "shared/client/http_message.h"

namespace sb::agent {

/// Returns a body that writes `data` only if the secret still has the version of `before`.
[[nodiscard]] QByteArray versioned(const StoredSecret &before, const core::SecretBytes &data);

/// Extracts the times from a version's `metadata`, as found in the response to a read or write.
[[nodiscard]] VersionTimes versionTimesIn(const std::optional<core::SecretBytes> &metadata);

/// True if the token lacks the capability `patch`, or if Vault does not support PATCH.
[[nodiscard]] bool isNoPatch(int status);

/// Converts the response to a write. Returns Conflict if another writer got there first.
[[nodiscard]] WriteResult outcomeOf(const client::HttpResponse &response, const QString &mount);

} // namespace sb::agent
