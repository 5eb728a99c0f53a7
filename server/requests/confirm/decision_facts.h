// Everything that a confirmation is made from. It contains only what the caller may see, so neither
// the concerns, nor their order, nor the token can reveal anything else.
#pragma once

#include "server/requests/access_request.h"
#include "server/requests/sets/stored_set.h"
#include "shared/api/decision.h"

#include <algorithm>
#include <ranges>
#include <vector>

namespace sb::domain {

using api::DecisionAction;

/// A comment, or the reason of a rejection.
struct Remark
{
    /// How the request that the remark was made on relates to the one that is being decided.
    enum class Source { Own, Corrected, Ended };

    /// The comment's ID, or that of the rejected request.
    QUuid id = {};
    /// The requests being decided that it concerns.
    QList<QUuid> requestIds = {};
    Source source = Source::Own;
    bool isRejection = false;
    /// Null for a rejection without a vote.
    QUuid authorId = {};
    QString authorName = {};
    QString authorEmail = {};
    QString text = {};
    core::Timestamp at = {};
};

/// Sums up what others have said about one request, including what isn't shown.
struct RemarkTally
{
    QUuid requestId = {};
    /// Changes with every new remark.
    QString digest = {};
    bool hasHidden = false;
};

struct Remarks
{
    /// Oldest first.
    std::vector<Remark> shown = {};
    std::vector<RemarkTally> tallies = {};
};

struct Candidate
{
    AccessRequest request = {};
    bool isNamed = false;
    /// Why the decision can't cover the request. Empty if it can.
    QString whyNot = {};
    /// For an undo: who requested the change that it reverts, if the caller may know.
    QString undoneRequester = {};

    [[nodiscard]] bool isDecidable() const { return whyNot.isEmpty(); }
};

struct DecisionFacts
{
    DecisionAction action = DecisionAction::Approve;
    QUuid callerId = {};
    /// Empty if the requests have no project.
    QString projectName = {};
    /// Oldest first, and never empty.
    std::vector<Candidate> candidates = {};
    Remarks remarks = {};
    /// How many requests would be similar if they were routine.
    int unusualCount = 0;

    [[nodiscard]] const AccessRequest &first() const { return candidates.front().request; }

    [[nodiscard]] const std::optional<api::RequestSet> &set() const { return first().set; }

    [[nodiscard]] bool isAboutSetOfChanges() const { return isInSetOfChanges(first()); }

    [[nodiscard]] bool endsRequests() const
    {
        return action == DecisionAction::Reject || action == DecisionAction::Withdraw;
    }

    [[nodiscard]] bool isAllOrNone() const
    {
        return isAboutSetOfChanges() && (endsRequests() || action == DecisionAction::Emergency);
    }

    [[nodiscard]] auto decidable() const
    {
        return candidates | std::views::filter(&Candidate::isDecidable);
    }

    [[nodiscard]] int decidableCount() const
    {
        return static_cast<int>(std::ranges::distance(decidable()));
    }

    /// Counts the members of the set that the caller may not see.
    [[nodiscard]] int hiddenCount() const
    {
        const auto isMember = [](const Candidate &one) { return !one.request.correctedById; };
        return std::max(0, set().value().counts.total() -
                               static_cast<int>(std::ranges::count_if(candidates, isMember)));
    }

    /// Whether the caller must see the candidate's concerns. A vote on one change can start the
    /// writes of its whole set, so every member counts.
    [[nodiscard]] bool concerns(const Candidate &candidate) const
    {
        return !endsRequests() &&
               (candidate.isDecidable() ||
                (isAboutSetOfChanges() && !candidate.request.correctedById &&
                 (candidate.request.isPending() || action == DecisionAction::Review)));
    }
};

} // namespace sb::domain
