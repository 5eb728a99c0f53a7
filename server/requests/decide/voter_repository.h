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

/// Lists the users who may vote on the request now and have not voted, by name. At most
/// `limit`.
[[nodiscard]] std::vector<api::EligibleApprover> eligible(Transaction &tx, const QUuid &requestId,
                                                          int limit);
/// Same for a request that was not submitted. Uses its requester, location, groups and
/// self-approval rule.
[[nodiscard]] std::vector<api::EligibleApprover>
eligibleFor(Transaction &tx, const domain::AccessRequest &request, int limit);
/// Returns the quorum of a request without votes, which need not be stored. Returns nothing if
/// it has one group.
[[nodiscard]] std::optional<api::Quorum> quorumFor(Transaction &tx,
                                                   const domain::AccessRequest &request);
/// Returns the names of up to `limit` people who can approve the request in an emergency. It
/// need not be stored.
[[nodiscard]] QStringList emergencyApprovers(Transaction &tx, const domain::AccessRequest &request,
                                             int limit);

/// To show that a reminder would reach somebody, one approver is enough.
enum class Approvers { One, All };

/// Returns whom the requester could remind or call now. Mails go out whatever the channels of the
/// workflow are.
[[nodiscard]] domain::ReminderFacts reminderFacts(Transaction &tx,
                                                  const domain::AccessRequest &request,
                                                  bool hasMailServer, Approvers wanted);

} // namespace voters

} // namespace sb::storage
