// An access request, including the fields that only the server has (table access_requests).
#pragma once

#include "server/platform/common/enum_names.h"
#include "server/policies/snapshot.h"
#include "shared/api/access_request.h"

namespace sb::domain {

using api::Approval;
using api::Decision;
using api::RequestStatus;
using api::RequestType;

/// What one caller sees of a change's plain keys.
struct PlainRows
{
    /// Only the names and the members about values are set.
    std::vector<api::KeyChange> keys = {};
    /// The keys whose current values are unknown.
    QStringList unknownKeys = {};
    /// True if a current value is unknown, or hasn't been read recently.
    bool needsRefresh = false;
    /// True while an agent is reading those values.
    bool isRefreshing = false;
    /// A keyed fingerprint of the rows. Empty if the change has no plain keys.
    QByteArray digest = {};

    bool operator==(const PlainRows &) const = default;
};

struct AccessRequest : api::AccessRequest
{
    Snapshot snapshot = {};
    std::optional<core::Timestamp> decidedAt = {};
    std::optional<core::Timestamp> finishedAt = {};
    /// For a patch that an agent wrote or may have written: a later delete of its secret that was
    /// executed and has not been undone.
    std::optional<QUuid> laterDeleteId = {};
    /// For a delete: the version of the secret that now exists under the same name. Empty if
    /// unknown.
    QString liveVersion = {};
    /// True if the caller needs the secret's key names to decide the request, and an agent may be
    /// able to list them.
    bool mayAskForKeys = false;
    /// For an open change: when the last of the newer values in its warnings appeared.
    core::Timestamp newerValuesUntil = {};
    /// For a correction that is being submitted: the keys whose values it keeps.
    QStringList keptKeys = {};
    /// For a change: false if no workflow lists a plain key.
    bool mayHavePlainKeys = false;
    /// For an open request: false if no agent has reported the secret since it was last written.
    bool areKeysKnown = false;
    PlainRows plainRows = {};

    bool operator==(const AccessRequest &) const = default;
};

} // namespace sb::domain
