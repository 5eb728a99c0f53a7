// User-facing messages about secrets. Those for a secret's details page contain placeholders for
// times.
#pragma once

#include "server/inventory/discovered_secret.h"
#include "server/inventory/secret_facts.h"
#include "server/policies/policy_resolution.h"

namespace sb::domain {

struct SecretAlarms
{
    Due due = {};
    bool isMissing = false;
    /// True if the secret is missing because a request deleted it.
    bool isDeleted = false;
    bool changeWaits = false;
    bool isChangedOutside = false;
};

std::vector<api::RequestTag> secretTags(const SecretAlarms &alarms, core::Timestamp now);
/// Returns the summary's `text`, based on its counts.
QString alarmsText(const api::SecretsSummary &summary);
/// Returns the note about unsearched keys that is shown next to a search's result count. Empty for
/// 0.
QString unsearchedKeysText(std::int64_t secretCount);

/// Returns whether the information is less than an hour old, in which case users don't need to see
/// when it was collected.
bool isFresh(core::Timestamp knownAt, core::Timestamp now);
/// Explains why the keys are unknown.
QString unknownKeysText(const SecretFacts &facts);
QString keysText(const SecretFacts &facts, core::Timestamp now);
/// Describes the deletion and how to undo it. The request and its requester are only named if the
/// reader may request the secret.
QString deletionText(const SecretDeletion &deletion, bool mayRequest);
/// Like deletionText(), but without the undo instructions, for clients that offer an undo
/// themselves.
QString deletedByText(const SecretDeletion &deletion, bool mayRequest);
QString dueText(const Due &due, std::int64_t maxAgeSeconds, core::Timestamp now);
/// Describes the age of a value that last changed at `changedAt` or earlier.
QString leastAgeText(core::Timestamp changedAt, core::Timestamp now);
/// Describes who must approve a request under these rules.
QString approvalText(const Resolution &resolution);

} // namespace sb::domain
