// Works out who knows a secret's values, and whether those values are still in use. The server
// doesn't have the values, so it infers this from requests and from agents' reports.
#pragma once

#include "shared/api/asked_value.h"
#include "shared/api/database_user.h"
#include "shared/api/known_value.h"
#include "shared/api/location.h"

#include <map>
#include <optional>
#include <set>
#include <vector>

namespace sb::domain {

/// A read or a change of the secret.
struct PastRequest
{
    /// `InDoubt` means that an agent may have written the change but hasn't confirmed it.
    enum class Effect { None, InDoubt, Done };

    QUuid id = {};
    QUuid requesterId = {};
    api::ProjectEnvironment owner = {};
    bool isChange = false;
    Effect effect = Effect::Done;
    /// The change may still be written.
    bool isOpen = false;
    core::Timestamp createdAt = {};
    /// The agent's read or write happened between these two times.
    core::Timestamp begunAt = {};
    core::Timestamp endedAt = {};
    /// The secret's version before and after the agent's work. Empty if the agent didn't report it.
    QString versionFound = {};
    QString versionLeft = {};

    /// For a read: when the requester saw each key.
    std::map<QString, core::Timestamp> reveals = {};
    /// Set if the read has created a temporary database user.
    std::optional<api::DatabaseUserState> databaseUser = {};

    // For a change, the keys that it affects.
    QStringList keys = {};
    /// The change has the single key `value`, which replaces the whole secret.
    bool isWhole = false;
    QStringList generatedKeys = {};
    QStringList removedKeys = {};
    api::AskedValues askedValues = {};
    std::optional<QUuid> undoesId = {};
    /// The keys whose new value equaled the old one. Unset if the agent didn't compare the values.
    std::optional<QStringList> unchangedKeys = {};
    /// The agent found that the secret didn't exist or had no keys.
    bool hasFoundNothing = false;
    /// The agent didn't report what it found, and the previous request was a delete.
    bool mayHaveFoundNothing = false;
};

struct SecretPast
{
    QUuid id = {};
    api::Location location = {};
    /// False if it's unknown which store the secret's requests went to.
    bool hasStore = true;
    bool isMissing = false;
    /// The version that an agent last reported, and when.
    QString version = {};
    std::optional<core::Timestamp> reportedAt = {};
    /// When the secret's value was last written, as far as the server knows.
    std::optional<core::Timestamp> changedAt = {};
    /// The secret's key names. Unset unless the server knows all of them.
    std::optional<QStringList> keys = {};
    /// True if the server stores plain values of the secret.
    bool hasPlainValues = false;
    /// When outside changes were detected. These are only recorded for monitored secrets.
    std::vector<core::Timestamp> outsideChanges = {};
    /// Oldest first. Reads by other users may be omitted.
    std::vector<PastRequest> requests = {};
};

/// Returns a row for each key of the secret whose current or former value one of the users knows.
/// The names of the secret and the user aren't filled in. If there is any doubt, a value is never
/// reported as `Replaced`.
[[nodiscard]] std::vector<api::KnownValue> knownValuesIn(const SecretPast &secret,
                                                         const std::set<QUuid> &userIds);

/// Adds one secret's rows to the counts in `summary`.
void addToSummary(api::KnownValueSummary &summary, const std::vector<api::KnownValue> &rows);

/// Returns the summary as a sentence about the user with `email`, or about all disabled users if
/// `email` is empty.
[[nodiscard]] QString knownValuesSentence(const api::KnownValueSummary &summary,
                                          const QString &email, bool isIncomplete);

} // namespace sb::domain
