#include "server/agents/sweepers.h"

#include "server/agents/agent_repository.h"

namespace sb::sweepers {

using namespace Qt::StringLiterals;
using services::MaybeAudited;

namespace {

Swept markStaleAgents(const services::UnitOfWork &unitOfWork, std::chrono::seconds staleAfter)
{
    const auto stale = unitOfWork.write(
        systemCall(), [&](storage::Transaction &tx) -> core::Result<MaybeAudited<int>> {
            MaybeAudited<int> outcome;
            for (const QUuid &id : storage::agents::revokeUnenrolled(tx)) {
                outcome.events.push_back(
                    {.action = u"agent.revoke"_s,
                     .resource = u"agent:"_s + id.toString(QUuid::WithoutBraces),
                     .metadata = {{u"reason"_s, u"The enrollment token has expired."_s}}});
                ++outcome.value;
            }
            for (const QUuid &id :
                 storage::agents::markStale(tx, static_cast<int>(staleAfter.count()))) {
                outcome.events.push_back(
                    {.action = u"agent.stale"_s,
                     .resource = u"agent:"_s + id.toString(QUuid::WithoutBraces)});
                ++outcome.value;
            }
            return outcome;
        });
    return {.changed = stale.value_or(0)};
}

} // namespace

void addAgentSweepers(Sweepers &sweepers, const services::UnitOfWork &unitOfWork,
                      std::chrono::seconds staleAfter, std::chrono::milliseconds interval)
{
    sweepers.add(u"agents-stale"_s, interval,
                 [&unitOfWork, staleAfter] { return markStaleAgents(unitOfWork, staleAfter); });
}

} // namespace sb::sweepers
