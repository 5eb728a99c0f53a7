#include "server/projects/environment_match.h"

#include <algorithm>
#include <tuple>

using namespace Qt::StringLiterals;

namespace sb::domain {

using api::EnvironmentTarget;

namespace {

const QString projectPointer = QStringLiteral("/project_id");
const QString environmentPointer = QStringLiteral("/environment");

auto precision(const EnvironmentTarget &target)
{
    const int named = int(target.clusterName.has_value()) + int(target.kvMount.has_value());
    return std::tuple(target.secretRefPrefix.size(), named, target.clusterName.has_value());
}

/// Fills in an absent cluster and mount of the location from the target.
Location namedAs(const EnvironmentTarget &target, Location location)
{
    if (!location.clusterName)
        location.clusterName = target.clusterName;
    if (!location.kvMount)
        location.kvMount = target.kvMount;
    return location;
}

/// Returns the claims that would win if the location named their cluster or mount.
std::vector<const EnvironmentClaim *> claimsLeftOpen(const std::vector<EnvironmentClaim> &claims,
                                                     const Location &location)
{
    const EnvironmentClaim *winner = winningClaim(claims, location);
    std::vector<const EnvironmentClaim *> open;
    for (const EnvironmentClaim &claim : claims) {
        if (!targetMatches(claim.target, location) &&
            targetMatches(claim.target, namedAs(claim.target, location)) &&
            (!winner || isMorePrecise(claim.target, winner->target)))
            open.push_back(&claim);
    }
    return open;
}

core::Failure notNamed(const std::vector<const EnvironmentClaim *> &open, const Location &location)
{
    const auto isOpen = [&](auto member, const std::optional<QString> &own) {
        return !own && std::any_of(open.begin(), open.end(), [&](const EnvironmentClaim *claim) {
            return (claim->target.*member).has_value();
        });
    };
    const QString why = u"is required to determine which environment the secret belongs to"_s;
    core::Error error{.code = core::ErrorCode::ClusterAmbiguous};
    if (isOpen(&EnvironmentTarget::clusterName, location.clusterName))
        error.details.push_back({u"/cluster_name"_s, why});
    if (isOpen(&EnvironmentTarget::kvMount, location.kvMount))
        error.details.push_back({u"/target_provider_config/kvMount"_s, why});
    return core::failure(std::move(error));
}

bool isSameName(const QString &sent, const QString &stored)
{
    // Normalization takes quadratic time on combining marks, so skip text that is too long to
    // match. A canonical decomposition is at most four times as long as the original.
    constexpr qsizetype maxExpansion = 4;
    return sent == stored || (sent.size() <= maxExpansion * stored.size() &&
                              sent.normalized(QString::NormalizationForm_C) ==
                                  stored.normalized(QString::NormalizationForm_C));
}

} // namespace

bool targetMatches(const EnvironmentTarget &target, const Location &location)
{
    // Check for an empty prefix explicitly. The path of a whole mount can be a null QString, for
    // which startsWith() returns false even with an empty prefix.
    return target.providerType == location.providerType &&
           (!target.clusterName ||
            *target.clusterName == location.clusterName.value_or(QString())) &&
           (!target.kvMount || target.kvMount == location.kvMount) &&
           (target.secretRefPrefix.isEmpty() ||
            location.effectiveRef.startsWith(target.secretRefPrefix));
}

bool isMorePrecise(const EnvironmentTarget &one, const EnvironmentTarget &other)
{
    return precision(one) > precision(other);
}

const EnvironmentClaim *winningClaim(const std::vector<EnvironmentClaim> &claims,
                                     const Location &location)
{
    const EnvironmentClaim *winner = nullptr;
    for (const EnvironmentClaim &claim : claims) {
        if (targetMatches(claim.target, location) &&
            (!winner || isMorePrecise(claim.target, winner->target)))
            winner = &claim;
    }
    return winner;
}

ScopeTarget claimedPlace(ScopeTarget place, const std::vector<EnvironmentClaim> &claims)
{
    if (const EnvironmentClaim *claim = winningClaim(claims, place.location)) {
        place.projectId = claim->projectId;
        place.environment = claim->environment;
        place.environmentType = claim->environmentType;
        place.isOwned = true;
    }
    return place;
}

core::Result<void> checkUnambiguous(const Location &location,
                                    const std::vector<EnvironmentClaim> &claims)
{
    if (const auto open = claimsLeftOpen(claims, location); !open.empty())
        return notNamed(open, location);
    return {};
}

std::vector<ScopeTarget> candidatePlaces(const Location &location,
                                         const std::vector<EnvironmentClaim> &claims)
{
    std::vector<ScopeTarget> places{claimedPlace({.location = location}, claims)};
    for (const EnvironmentClaim *claim : claimsLeftOpen(claims, location))
        places.push_back(claimedPlace({.location = namedAs(claim->target, location)}, {*claim}));
    return places;
}

core::Result<void> checkExpectedOwner(const ProjectEnvironment &expected, const ScopeTarget &place)
{
    if (!expected.projectId && !expected.environment)
        return {};
    if (!place.isOwned)
        return notInTargets(expected);
    core::Error error{.code = core::ErrorCode::EnvironmentMismatch};
    if (expected.projectId && expected.projectId != place.projectId)
        error.details.push_back({projectPointer,
                                 u"This secret belongs to a different project. Omit the project to "
                                 u"select it automatically."_s});
    if (expected.environment && !isSameName(*expected.environment, place.environment.value()))
        error.details.push_back({environmentPointer,
                                 u"This secret belongs to a different environment. Omit the "
                                 u"environment to select it automatically."_s});
    if (!error.details.empty())
        return core::failure(std::move(error));
    return {};
}

core::Failure notInTargets(const ProjectEnvironment &expected)
{
    if (expected.environment)
        return core::failure(core::ErrorCode::EnvironmentMismatch,
                             u"This secret is not in this environment. If it should be, ask an "
                             u"administrator to add it to the environment's targets."_s,
                             environmentPointer);
    return core::failure(core::ErrorCode::EnvironmentMismatch,
                         u"This secret is not in this project. If it should be, ask an "
                         u"administrator to add it to the targets of one of the project's "
                         u"environments."_s,
                         projectPointer);
}

} // namespace sb::domain
