// Who knows a value of a secret, and whether that value is still in use. The server has no values,
// so it concludes that from the requests and from what agents have reported.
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
    /// `InDoubt`: an agent may have written the change, and has not said so.
    enum class Effect { None, InDoubt, Done };

    QUuid id = {};
    QUuid requesterId = {};
    api::ProjectEnvironment owner = {};
    bool isChange = false;
    Effect effect = Effect::Done;
    /// It may still be written.
    bool isOpen = false;
    core::Timestamp createdAt = {};
    /// An agent has read or written between these two times.
    core::Timestamp begunAt = {};
    core::Timestamp endedAt = {};
    /// The version that the agent has found, and the one that it has left. Empty if not told.
    QString versionFound = {};
    QString versionLeft = {};

    /// For a read: when the requester saw each key.
    std::map<QString, core::Timestamp> reveals = {};
    /// Set if the read has created a temporary database user.
    std::optional<api::DatabaseUserState> databaseUser = {};

    // For a change.
    QStringList keys = {};
    /// Its only key, `value`, replaces the whole secret.
    bool isWhole = false;
    QStringList generatedKeys = {};
    QStringList removedKeys = {};
    api::AskedValues askedValues = {};
    std::optional<QUuid> undoesId = {};
    /// Unset if the agent has not compared the values.
    std::optional<QStringList> unchangedKeys = {};
    /// The agent has found no secret, or one without keys.
    bool hasFoundNothing = false;
    /// The agent has not told what it has found, and the request before was a delete.
    bool mayHaveFoundNothing = false;
};

struct SecretPast
{
    QUuid id = {};
    api::Location location = {};
    /// False if nobody can tell to which of the stores its requests went.
    bool hasStore = true;
    bool isMissing = false;
    /// The version that an agent has reported last, and when.
    QString version = {};
    std::optional<core::Timestamp> reportedAt = {};
    /// When its value was written last, as far as the server knows.
    std::optional<core::Timestamp> changedAt = {};
    /// Unset unless the server has the names of all its keys.
    std::optional<QStringList> keys = {};
    /// When changes outside were noticed. Only watched secrets have them.
    std::vector<core::Timestamp> outsideChanges = {};
    /// Oldest first. Reads of other users need not be among them.
    std::vector<PastRequest> requests = {};
};

/// Returns a row for each key of the secret that one of the users knows or has known, without the
/// names of the secret and the user. In doubt, a value is never `Replaced`.
[[nodiscard]] std::vector<api::KnownValue> knownValuesIn(const SecretPast &secret,
                                                         const std::set<QUuid> &userIds);

/// Counts the rows of one secret.
void addToSummary(api::KnownValueSummary &summary, const std::vector<api::KnownValue> &rows);

/// Without an address, the sentence is about all disabled users.
[[nodiscard]] QString knownValuesSentence(const api::KnownValueSummary &summary,
                                          const QString &email, bool isIncomplete);

} // namespace sb::domain
