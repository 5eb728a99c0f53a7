#include "server/gitops/sweepers.h"

namespace sb::sweepers {

using namespace Qt::StringLiterals;

void addGitopsSweepers(Sweepers &sweepers, const services::GitopsPolling &polling,
                       std::chrono::milliseconds pollInterval,
                       std::chrono::milliseconds timeoutInterval)
{
    sweepers.add(u"gitops-poller"_s, pollInterval, [&polling] {
        const int polled = polling.pollDue(systemCall());
        return Swept{.changed = polled, .more = polled == polling.batch()};
    });
    sweepers.add(u"gitops-timeout"_s, timeoutInterval, [&polling] {
        const int ended = polling.endOverdue(systemCall());
        return Swept{.changed = ended, .more = ended == services::GitopsPolling::overdueBatch};
    });
}

} // namespace sb::sweepers
