// The rules for the current values of plain settings: which keys are plain, who sees their values,
// and how a value is shown.
#pragma once

#include "server/platform/common/scope_match.h"
#include "shared/api/comparison.h"

#include <map>

namespace sb::domain {

/// Values by key. An unset value means that an agent saw the key, but its value stays hidden.
using PlainValues = std::map<QString, std::optional<api::PlainValue>>;

/// What the server knows about a secret's keys and plain values, under today's rules.
struct CurrentValues
{
    /// Differs from the ID that was asked for if that row was merged.
    QUuid secretId = {};
    /// Includes the project and environment.
    ScopeTarget place = {};
    /// The list that applies to the secret. It can name keys that the secret doesn't have.
    QStringList plainKeys = {};
    QString version = {};
    /// Unset if the keys are unknown, or the secret is absent.
    std::optional<QStringList> keys = {};
    bool isAbsent = false;
    /// True if the secret holds a single value, which has the key `value`.
    bool isOneValue = false;
    /// Only has listed keys that exist.
    PlainValues values = {};
    /// When an agent started the job that last read or confirmed the keys and values, or found the
    /// secret absent. By the database's clock.
    std::optional<core::Timestamp> readAt = {};
    /// True if `readAt` is less than a minute ago.
    bool isRecent = false;
    /// True while waiting for an agent to inspect the secret.
    bool isRefreshing = false;

    /// True if the list covers the key, even if it's missing or its value stays hidden.
    [[nodiscard]] bool isListed(const QString &key) const;
    /// `Hidden` covers both a key that isn't listed and a listed value that stays hidden. Ignores
    /// `readAt`.
    [[nodiscard]] api::ComparedState stateOf(const QString &key) const;
    /// Set only if the state is `Plain`.
    [[nodiscard]] std::optional<api::PlainValue> valueOf(const QString &key) const;
    /// Returns whether reading the same version again could yield another value. That includes
    /// hidden ones, because an agent's lock file may have changed.
    [[nodiscard]] bool lacksListedValue() const;
};

/// `place` must be the secret's own, as in CurrentValues.
[[nodiscard]] bool maySeeCurrentValues(const Caller &caller, const ScopeTarget &place);

/// Formats a value as one line without invisible characters, and never shortens it. Quotes a string
/// that could be misread, such as an empty one or `hidden`. If the value is shown next to `other`
/// and their types differ, adds its type: `5000 (number)`.
[[nodiscard]] QString plainValueText(const api::PlainValue &value,
                                     const std::optional<api::PlainValue> &other = {});

} // namespace sb::domain
