// Compares a request's keys with those of its secret, and decides who may see the result.
#pragma once

#include "server/inventory/secret_facts.h"
#include "server/platform/common/caller.h"
#include "server/platform/common/scope_match.h"
#include "server/requests/access_request.h"

namespace sb::domain {

/// How much a caller learns about the keys of a request's secret.
enum class KeyVisibility {
    /// Only what an agent did with the request's keys.
    Result,
    /// In addition, what the request would do with its keys, and whether a key resembles another
    /// one. Voters get this level.
    OwnKeys,
    /// In addition, the names and number of the secret's other keys.
    AllKeys
};

/// Returns whether the caller may list the secret at `place`. Ignores a project or environment that
/// the requester merely specified, since that doesn't prove the secret belongs to it.
bool mayListSecret(const Caller &caller, ScopeTarget place);
KeyVisibility keyVisibilityOf(const Caller &caller, const AccessRequest &request);

/// Whether the caller can decide the request and may list its secret, but the secret's key names
/// are unknown and nobody has asked an agent for them yet. `request` must already have the caller's
/// permission flags set.
bool lacksKeysToDecide(const api::AccessRequest &request, const SecretFacts &facts,
                       KeyVisibility visibility);
/// Whether the secret is known to exist and not to be binary. Always false if the caller isn't
/// allowed to know.
bool isKnownAsText(const SecretFacts &facts, KeyVisibility visibility);

/// Returns whether the change may create an unencrypted parameter, as far as the reader knows. It
/// never does if the parameter was known to exist after its submission: if the parameter is gone by
/// then, the job fails (see requests::approveAtQuorum).
[[nodiscard]] bool mayCreateUnencrypted(const api::AccessRequest &request, const SecretFacts &facts,
                                        KeyVisibility visibility);

/// Whether the request reads or sets the key `value` and nothing else.
bool targetsOnlyValue(const api::AccessRequest &request);

/// Returns the key changes that the open request would make. There are none for an undo, a delete,
/// or a request that replaces the whole value.
std::optional<api::KeyChanges> expectedChanges(const api::AccessRequest &request,
                                               const SecretFacts &facts, KeyVisibility visibility,
                                               core::Timestamp now);
/// Returns which keys an open undo would restore and which it would remove. Returns nullopt for
/// other requests, and if the agent didn't report what the undone change did.
std::optional<api::KeyChanges> expectedChangesOfUndo(const api::AccessRequest &request,
                                                     bool mayHavePlainKeys);
/// Returns the codes of the warnings about these keys.
QStringList keyWarnings(const api::KeyChanges &changes);

/// Returns the key changes that a job made, to be stored with its request. `after` is unset for a
/// read.
api::KeyChanges doneChanges(const QStringList &targetKeys, const QStringList &before,
                            const std::optional<QStringList> &after);
/// Returns a stored result, limited to what the caller may see.
api::KeyChanges shownResult(api::KeyChanges done, const AccessRequest &request,
                            KeyVisibility visibility);

} // namespace sb::domain
