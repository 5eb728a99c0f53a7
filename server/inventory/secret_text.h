// The sentences about secrets. Those on the page of one have placeholders for times.
#pragma once

#include "server/inventory/discovered_secret.h"
#include "server/inventory/secret_facts.h"
#include "server/policies/policy_resolution.h"

namespace sb::domain {

struct SecretAlarms
{
    Due due = {};
    bool isMissing = false;
    /// It is missing because a request has deleted it.
    bool isDeleted = false;
    bool changeWaits = false;
    bool isChangedOutside = false;
};

std::vector<api::RequestTag> secretTags(const SecretAlarms &alarms, core::Timestamp now);
/// Returns the `text` for these numbers.
QString alarmsText(const api::SecretsSummary &summary);
/// Stands beside the count of a search. Empty for 0.
QString unsearchedKeysText(std::int64_t secretCount);

/// People need the time of such knowledge only once it is an hour old.
bool isFresh(core::Timestamp knownAt, core::Timestamp now);
/// Says why nothing is known about the keys.
QString unknownKeysText(const SecretFacts &facts);
QString keysText(const SecretFacts &facts, core::Timestamp now);
/// Only a reader who may request the secret learns which request it was, and whose.
QString deletionText(const SecretDeletion &deletion, bool mayRequest);
/// The same without the way back, for clients that offer it themselves.
QString deletedByText(const SecretDeletion &deletion, bool mayRequest);
QString dueText(const Due &due, std::int64_t maxAgeSeconds, core::Timestamp now);
/// For a value that has last changed at this time or earlier.
QString leastAgeText(core::Timestamp changedAt, core::Timestamp now);
/// Says who must approve a request with these rules.
QString approvalText(const Resolution &resolution);

} // namespace sb::domain
