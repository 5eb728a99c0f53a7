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
    /// Here, `effectiveRef` is a prefix of secret names. An unset `clusterName` means that the
    /// agent has no name for the store.
    api::Location where = {};
    /// The job types that need no signed order: `patch`, `read` or both. Empty for a locked place.
    QStringList unsignedJobs = {};
    QStringList request = {};
    QStringList approve = {};
    int approvals = 0;
    QStringList emergency = {};

    [[nodiscard]] bool isLocked() const { return unsignedJobs.isEmpty(); }
};

struct LockFile
{
    /// The agent's X25519 public key. It's optional if the file has no locked places.
    QByteArray agent = {};
    /// Each person's keys, by lowercase email address. No key belongs to two people.
    QMap<QString, std::vector<SshKey>> people = {};
    /// Places never overlap.
    std::vector<Place> places = {};
    /// The JSON that the file was parsed from.
    QJsonObject source = {};

    [[nodiscard]] bool hasLockedPlace() const;
    /// Returns the place whose store and mount equal the secret's and whose prefix matches it, or
    /// nullptr.
    [[nodiscard]] const Place *placeOf(const api::Location &secret) const;
    /// Returns the email address of the key's owner, or an empty string if the key is unknown.
    [[nodiscard]] QString nameOf(const SshKey &key) const;
};

/// Parses a lock file. Fails with InvalidValue and the first error, such as `places[0].“aprove” is
/// not recognized here.`
[[nodiscard]] core::Result<LockFile> lockFileFrom(const QJsonObject &source);

/// True if some secret name is in both places. The comparison ignores case, as some file systems
/// do.
[[nodiscard]] bool overlaps(const Place &left, const Place &right);

/// Returns e.g. `vault eu kv/prod/db`. Parts with unusual characters are quoted.
[[nodiscard]] QString placeText(const api::Location &where);
/// Formats a name without truncating it. Unless it has only plain ASCII characters and no spaces,
/// it's quoted, so that it can't be mistaken for another name or for part of a sentence.
[[nodiscard]] QString nameText(const QString &name);

} // namespace sb::lock
