// What the server knows about the existence and the keys of a secret.
#pragma once

#include "shared/core/timestamp.h"

#include <optional>

#include <QHash>
#include <QStringList>
#include <QUuid>

namespace sb::domain {

struct SecretFacts
{
    /// When an agent saw the keys, or found that the secret doesn't exist. Unset if neither has
    /// happened.
    std::optional<core::Timestamp> knownAt = {};
    bool isAbsent = false;
    /// When the secret disappeared, if it existed before.
    std::optional<core::Timestamp> goneAt = {};
    /// True if the secret is absent and the last request that changed it was a delete.
    bool isDeleted = false;
    /// True if a discovery found that the current version is disabled, or that there is none.
    bool isUnreadable = false;
    /// True if the secret holds a single value, which has the key `value`.
    bool isOneValue = false;
    /// True if that single value is binary rather than text.
    bool isBinary = false;
    /// Why a single value that looks like a JSON object cannot be parsed. Otherwise empty.
    QString jsonError = {};
    /// The keys that can be used in a request.
    QStringList keys = {};
    int keyCount = 0;
    /// When each key was last set by a request.
    QHash<QString, core::Timestamp> setAt = {};
    /// True if an agent looked for the secret, or listed its place, and didn't find it.
    bool isUnseen = false;
    /// True if the secret had an outside change, and no request has been made and executed since.
    bool isChangedOutside = false;
    /// True while waiting for an agent to report the keys.
    bool isRefreshing = false;
};

/// The request that deleted a secret.
struct SecretDeletion
{
    QUuid requestId = {};
    QString requesterName = {};
    QString requesterEmail = {};
    core::Timestamp at = {};
    /// False if the outcome of the request is unknown.
    bool isCertain = true;
};

} // namespace sb::domain
