// Builds a comparison from what agents have just reported. Hidden values are never compared,
// because “the same” would reveal one side's value to everyone who knows the other's.
#pragma once

#include "server/inventory/current_values.h"

namespace sb::domain {

/// How long a comparison waits for agents.
inline constexpr std::int64_t comparisonWaitSeconds = 120;

/// The state of the latest inspection of a secret, unless it ended before the comparison started.
enum class LookupState { None, Open, Failed, Succeeded };

struct SecretLookup
{
    /// Unset if the secret's place has no row.
    std::optional<QUuid> secretId = {};
    /// Also counts the keys whose names can't be used in a request.
    std::int64_t keyCount = 0;
    bool hasOnlineAgent = false;
    /// True if an online agent reports key names.
    bool hasInspector = false;
    LookupState state = LookupState::None;
};

/// Why a secret can't be compared in full.
enum class Obstacle {
    None,
    Waiting,
    Forbidden,
    Locked,
    Offline,
    NoKeyNames,
    TimedOut,
    Failed,
    NotAsked,
    NoKeys,
    NoValues,
    UnusableKeyNames,
};

struct ComparedSecret
{
    QString name = {};
    CurrentValues current = {};
    SecretLookup lookup = {};
    bool isLocked = false;
    /// True if the store can't have a secret with this name, so it's certainly missing.
    bool isImpossible = false;
    Obstacle obstacle = Obstacle::None;
};

/// Sets the obstacle, and removes whatever the caller may not see or an agent read before `since`.
[[nodiscard]] ComparedSecret usablePartOf(ComparedSecret secret, const Caller &caller,
                                          core::Timestamp since, core::Timestamp now);

/// Two paths inside folders. One is unset if its folder has no such secret.
struct PathPair
{
    std::optional<QString> left = {};
    std::optional<QString> right = {};

    bool operator==(const PathPair &) const = default;

    [[nodiscard]] const QString &path() const { return left ? *left : right.value(); }
};

/// Pairs equal paths, and then those that only differ in case, `-`, `.` and `_`, unless there's
/// more than one way to do so. The result is sorted by path.
[[nodiscard]] std::vector<PathPair> pairPaths(const QStringList &left, const QStringList &right);

/// Returns the parts in which two names differ, such as `staging` and `prod`.
[[nodiscard]] std::pair<QString, QString> titlesOf(const QString &left, const QString &right);

struct SecretPair
{
    /// The path inside the folders. Empty if two secrets are compared.
    QString path = {};
    ComparedSecret left = {};
    ComparedSecret right = {};
};

/// The secrets must come from usablePartOf(). `undiscovered` names the folders that no discovery
/// has listed in full. Leaves the two sides of the result empty.
[[nodiscard]] api::Comparison comparisonOf(const std::vector<SecretPair> &pairs,
                                           const QStringList &undiscovered);

} // namespace sb::domain
