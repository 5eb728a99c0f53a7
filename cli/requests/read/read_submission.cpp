#include "cli/requests/read/read_submission.h"

#include "cli/requests/submit/set_batches.h"
#include "cli/requests/submit/set_checks.h"
#include "cli/requests/submit/set_submission.h"
#include "shared/api/access_text.h"
#include "shared/core/clock.h"

#include <algorithm>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

/// Prints the submitted set. If the command is being rerun under timed access, no approval is
/// needed, so the secrets aren't listed again.
void printSubmittedReads(const VisibleSet &set)
{
    const core::Timestamp now = core::SystemClock().now();
    if (!std::ranges::all_of(set.members, [&](const api::AccessRequest &member) {
            return member.accessRequestId && api::hasRunningAccess(member, now);
        }))
        return printSubmittedSet(set, printError);
    const auto firstToEnd =
        std::ranges::min_element(set.members, {}, [](const api::AccessRequest &member) {
            return member.accessEndsAt.value();
        });
    printError(u"Requested "_s + setTitle(set));
    printError(
        u"Using your timed access, which ends in %1."_s.arg(api::accessLeftText(*firstToEnd, now)));
}

} // namespace

void requestTogether(Session &session, AwaitedReads &reads, const RequestTargets &targets,
                     const std::vector<QStringList> &keys)
{
    if (targets.size() == 1)
        return reads.emplace_back(session, keys.front()).request(targets.front().draft);
    std::vector<VisibleSet> sets;
    for (const Batch &batch : batchesOf(targets.size())) {
        const RequestTargets own = batch.of(targets);
        const VisibleSet &set =
            sets.emplace_back(submitSet(session, own, setOfReads(own, batch.of(keys))));
        for (std::size_t at = 0; at < batch.size; ++at)
            reads.emplace_back(session, keys[batch.first + at]).takeMember(set.members[at]);
        printSubmittedReads(set);
    }
    warnOfMembers(sets);
    if (sets.size() > 1)
        printHowToApproveSets(sets, printError);
    else if (sets.front().state.counts.pending > 0)
        printHowToApprove(sets.front().members.front());
}

} // namespace sb::cli
