// Secrets that agents found in their stores (table secrets): names and metadata, never values.
#pragma once

#include "server/platform/common/scope_match.h"
#include "server/projects/environment_match.h"
#include "shared/api/discovered_secret.h"
#include "shared/api/secret_details.h"
#include "shared/core/timestamp.h"

#include <optional>
#include <vector>

#include <QJsonObject>
#include <QString>
#include <QStringList>
#include <QUuid>

namespace sb::domain {

/// Returns the secret's place, which scopes are matched against. The mount comes from the provider
/// configuration, and the project and environment from the claim that covers the location, if any.
/// As a result, a grant lets a user list exactly the secrets that it lets them request.
///
/// The SQL in secret_repository.cpp applies the same rule, and a test compares the two.
ScopeTarget placeOf(const api::DiscoveredSecret &secret,
                    const std::vector<EnvironmentClaim> &claims, const QString &defaultMount = {});

/// What the due date of a secret depends on.
struct SecretDates
{
    std::optional<core::Timestamp> ownDueAt = {};
    bool neverDue = false;
    std::optional<core::Timestamp> expiresAtSource = {};
    /// When the secret last changed or, if that's unknown, when it was first seen. Unset if the
    /// secret isn't present.
    std::optional<core::Timestamp> oldSince = {};
    /// If false, the value may be older than `oldSince`.
    bool isAgeExact = false;
    QString providerType = {};
};

struct Due
{
    api::DueSource source = api::DueSource::None;
    std::optional<core::Timestamp> at = {};
    /// True if the date is based on an age that is only a lower bound.
    bool mayBeEarlier = false;
};

/// Returns the secret's due date and where it comes from. `maxAgeSeconds` is the maximum age for
/// its environment, or 0. The SQL function sb_due_at applies the same rule, and a test compares the
/// two.
Due dueOf(const SecretDates &dates, std::int64_t maxAgeSeconds);

/// Sets the date members that are common to a listed secret and a secret's details.
template <typename Secret> void setDates(Secret &secret, const SecretDates &dates, const Due &due)
{
    secret.dueAt = due.at;
    if (secret.changedAt && !dates.isAgeExact)
        secret.mayBeOlder = true;
    if (due.mayBeEarlier)
        secret.mayBeDueEarlier = true;
}

/// A secret as reported by an agent.
struct SecretSighting
{
    QString secretRef = {};
    QJsonObject labels = {};
    QString version = {};
    QString checksum = {};
    std::optional<core::Timestamp> createdAtSource = {};
    std::optional<core::Timestamp> updatedAtSource = {};
    std::optional<core::Timestamp> expiresAtSource = {};
    std::optional<core::Timestamp> versionCreatedAt = {};
    bool isUnreadable = false;

    bool operator==(const SecretSighting &) const = default;
};

/// The body of `POST /agents/:id/secrets/bulk`.
struct DiscoveryReport
{
    /// Empty for a store without a name.
    QString clusterName = {};
    QString providerType = {};
    QJsonObject providerConfig = {};
    std::vector<SecretSighting> items = {};
    /// Secrets and folders that the agent isn't allowed to list. Folders end with a slash. Their
    /// stored state is left unchanged.
    QStringList notListed = {};
    /// If set, the agent only listed these folders. Otherwise it listed the whole place.
    std::optional<QStringList> listedOnly = {};

    bool operator==(const DiscoveryReport &) const = default;
};

/// Merges sightings with the same ref, and sorts them by ref. The last sighting wins, but if it has
/// no creation or update time, the earlier one's is kept.
std::vector<SecretSighting> foldedByRef(const std::vector<SecretSighting> &sightings);

/// Limits the total size of one secret's label names and values, because every list of secrets
/// includes them. Among the stores that have a limit of their own, Vault's is the highest at 40
/// KiB.
inline constexpr qsizetype maxLabelBytes = 64 * 1024;
[[nodiscard]] bool fitsLabelLimit(const QJsonObject &labels);

/// Returns the members of a provider configuration that are known and have the right type. Anything
/// else that an agent sends is dropped, most importantly credentials.
QJsonObject knownProviderConfig(const QString &providerType, const QJsonObject &config);

} // namespace sb::domain
