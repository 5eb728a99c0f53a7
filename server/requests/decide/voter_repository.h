// Eligible voters of a request. Reads users, held_roles and roles, and applies sb_may_vote.
#pragma once

#include "server/platform/database/transaction.h"
#include "server/requests/access_request.h"
#include "server/requests/decide/reminder_rules.h"
#include "shared/api/explanation.h"

#include <vector>

#include <QString>
#include <QUuid>

namespace sb::storage {

namespace voters {

/// Lists up to `limit` users who may vote on the request now and haven't yet, sorted by name.
[[nodiscard]] std::vector<api::EligibleApprover> eligible(Transaction &tx, const QUuid &requestId,
                                                          int limit);
/// Like `eligible`, for a request that has not been submitted. Uses its requester, location, groups
/// and self-approval rule.
[[nodiscard]] std::vector<api::EligibleApprover>
eligibleFor(Transaction &tx, const domain::AccessRequest &request, int limit);
/// Returns the quorum of a request that has no votes, or nullopt if the request has only one
/// approver group. The request doesn't have to be stored.
[[nodiscard]] std::optional<api::Quorum> quorumFor(Transaction &tx,
                                                   const domain::AccessRequest &request);
/// Returns the names of up to `limit` people who can approve the request in an emergency. The
/// request doesn't have to be stored.
[[nodiscard]] QStringList emergencyApprovers(Transaction &tx, const domain::AccessRequest &request,
                                             int limit);

/// How many approvers to look up. One is enough to show that a reminder would reach someone.
enum class Approvers { One, All };

/// Returns the people the requester could remind or alert now. Emails are sent regardless of the
/// workflow's channels.
[[nodiscard]] domain::ReminderFacts reminderFacts(Transaction &tx,
                                                  const domain::AccessRequest &request,
                                                  bool hasMailServer, Approvers wanted);

} // namespace voters

} // namespace sb::storage
