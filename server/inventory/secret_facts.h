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
    /// When an agent has seen the keys, or has not found the secret. Unset if neither is known.
    std::optional<core::Timestamp> knownAt = {};
    bool isAbsent = false;
    /// Since when a secret that has existed is absent.
    std::optional<core::Timestamp> goneAt = {};
    /// The secret is absent, and the last request that has changed it was a delete.
    bool isDeleted = false;
    /// It is one value, which has the key `value`.
    bool isOneValue = false;
    /// That value is no text.
    bool isBinary = false;
    /// Why a single value that looks like a JSON object cannot be parsed. Otherwise empty.
    QString jsonError = {};
    /// Those that a request can name.
    QStringList keys = {};
    int keyCount = 0;
    /// When a request has last set a key.
    QHash<QString, core::Timestamp> setAt = {};
    /// An agent has looked for the secret, or has listed its place, and has not found it.
    bool isUnseen = false;
    /// It was changed outside, and no request has been made and executed since.
    bool isChangedOutside = false;
    /// An agent is asked for the keys.
    bool isRefreshing = false;
};

/// The request that has deleted a secret.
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
