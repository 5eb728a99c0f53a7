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

/// Returns the place that scopes are matched against. The mount comes from the provider
/// configuration. Project and environment come from the claim that covers the location, if any. So
/// a grant lists exactly the secrets that it lets a user request.
/// The SQL in storage/secret_repository applies the same rule. A test compares the two.
ScopeTarget placeOf(const api::DiscoveredSecret &secret,
                    const std::vector<EnvironmentClaim> &claims, const QString &defaultMount = {});

/// What the due date of a secret depends on.
struct SecretDates
{
    std::optional<core::Timestamp> ownDueAt = {};
    bool neverDue = false;
    std::optional<core::Timestamp> expiresAtSource = {};
    /// Its last change, or else when it was first seen. Unset if it is not present.
    std::optional<core::Timestamp> oldSince = {};
    /// If false, its value may be older.
    bool isAgeExact = false;
    QString providerType = {};
};

struct Due
{
    api::DueSource source = api::DueSource::None;
    std::optional<core::Timestamp> at = {};
    /// The date follows from an age that is only a lower bound.
    bool mayBeEarlier = false;
};

/// `maxAgeSeconds` is that of the secret's environment, or 0. In SQL, sb_due_at applies the same
/// rule. A test compares the two.
Due dueOf(const SecretDates &dates, std::int64_t maxAgeSeconds);

/// Sets the members that a secret in a list and its details share.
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
    /// Secrets that the agent may not list, and folders, which end with a slash. Their stored state
    /// stays unchanged.
    QStringList notListed = {};
    /// The only folders that the agent has looked into. Unset: the whole place.
    std::optional<QStringList> listedOnly = {};

    bool operator==(const DiscoveryReport &) const = default;
};

/// Merges repeated refs and sorts by ref. The last entry of a ref wins. A time that it lacks is
/// kept from an earlier entry.
std::vector<SecretSighting> foldedByRef(const std::vector<SecretSighting> &sightings);

/// Limit for the names and values of one secret's labels together. Every list of secrets includes
/// them. Vault, the most generous store with a limit of its own, allows 40 KiB.
inline constexpr qsizetype maxLabelBytes = 64 * 1024;
[[nodiscard]] bool fitsLabelLimit(const QJsonObject &labels);

/// Returns the known members of a provider configuration that have the right type. Drops everything
/// else an agent sends, credentials above all.
QJsonObject knownProviderConfig(const QString &providerType, const QJsonObject &config);

} // namespace sb::domain
