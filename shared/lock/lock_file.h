// The lock file: who may sign orders for which secrets of an agent (docs/locked.md).
#pragma once

#include "shared/api/location.h"
#include "shared/lock/ssh_signature.h"

#include <vector>

#include <QJsonObject>
#include <QMap>
#include <QStringList>

namespace sb::lock {

struct Place
{
    /// `effectiveRef` is the prefix of the names. No `clusterName` is the store without a name.
    api::Location where = {};
    /// The kinds of job that need no order: `patch`, `read` or both. Empty for a locked place.
    QStringList unsignedJobs = {};
    QStringList request = {};
    QStringList approve = {};
    int approvals = 0;
    QStringList emergency = {};

    [[nodiscard]] bool isLocked() const { return unsignedJobs.isEmpty(); }
};

struct LockFile
{
    /// The agent's X25519 public key. A file without locked places needs none.
    QByteArray agent = {};
    /// By e-mail address in lower case. No key has two names.
    QMap<QString, std::vector<SshKey>> people = {};
    /// They do not overlap.
    std::vector<Place> places = {};
    /// What the file was read from.
    QJsonObject source = {};

    [[nodiscard]] bool hasLockedPlace() const;
    /// Returns the place that has exactly the store and mount of the secret, and its prefix. Null
    /// if there is none.
    [[nodiscard]] const Place *placeOf(const api::Location &secret) const;
    /// Empty for a key of nobody.
    [[nodiscard]] QString nameOf(const SshKey &key) const;
};

/// Returns InvalidValue with the first fault, such as `places[0].aprove is unknown.`
[[nodiscard]] core::Result<LockFile> lockFileFrom(const QJsonObject &source);

/// True if some name is in both places. Letter case does not count, as in some file systems.
[[nodiscard]] bool overlaps(const Place &left, const Place &right);

/// Returns `vault eu kv/prod/db`. Unusual parts stand in quotes.
[[nodiscard]] QString placeText(const api::Location &where);
/// Returns a name whole. Puts it in quotes unless it has only ASCII and no space, so that it cannot
/// pass for another name or for part of a sentence.
[[nodiscard]] QString nameText(const QString &name);

} // namespace sb::lock
