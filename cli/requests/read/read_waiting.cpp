// How a command waits for its reads (awaited_read.h).
#include "cli/locks/own_orders.h"
#include "cli/requests/read/awaited_read.h"
#include "cli/requests/view/request_view.h"
#include "cli/terminal/interruption.h"
#include "cli/terminal/terminal_text.h"

#include <algorithm>
#include <map>
#include <utility>

#include <QDeadlineTimer>

namespace sb::cli {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

void stopIfInterrupted(const QString &consequence)
{
    if (Interruption::hasCome())
        stop(u"Interrupted. "_s + consequence, exit_codes::refused);
}

/// Refreshes all reads, using one call per set. Returns the minimum delay before the next poll.
std::chrono::milliseconds refreshReads(AwaitedReads &reads)
{
    std::chrono::milliseconds outage = 0ms;
    std::map<QUuid, client::ApiResult<VisibleSet>> sets;
    for (AwaitedRead &read : reads) {
        if (!read.isMember()) {
            outage = std::max(outage, read.refresh());
            continue;
        }
        const QUuid id = read.current().setId.value();
        if (!sets.contains(id))
            sets.emplace(id, fetchSet(read.session(), read.current()));
        outage = std::max(outage, read.refresh(sets.at(id)));
    }
    return outage;
}

/// Prints one line for each set whose state differs from `printed`.
void printSetStates(const AwaitedReads &reads, std::map<QUuid, QString> &printed)
{
    std::map<QUuid, QString> states;
    for (const AwaitedRead &read : reads) {
        if (!read.isMember())
            continue;
        const api::RequestSet &set = read.current().set.value();
        const QString state = read.isReachable() ? setStateText(set) : notRespondingText();
        states[set.id] = std::cmp_equal(set.size, reads.size())
                             ? state
                             : u"%1: %2"_s.arg(shortIdOf(set.id), state);
    }
    for (const auto &[id, state] : states) {
        if (std::exchange(printed[id], state) != state)
            printError(state);
    }
}

void waitForAllReads(AwaitedReads &reads, const QDeadlineTimer &end, const QString &consequence)
{
    std::map<QUuid, QString> printedSets;
    std::chrono::milliseconds outage = 0ms;
    // Poll quickly at first and then back off, because an agent usually responds within moments,
    // but an approver takes minutes.
    for (auto interval = 100ms;; interval = std::min(interval * 2, 1000ms)) {
        for (AwaitedRead &read : reads)
            read.printState(reads.size() > 1);
        printSetStates(reads, printedSets);
        if (std::ranges::none_of(reads, &AwaitedRead::isOpen))
            return;
        const QDeadlineTimer next(std::max(interval, outage));
        while (!next.hasExpired() && !Interruption::hasCome() && !end.hasExpired())
            (void)client::pauseFor(50ms, {});
        stopIfInterrupted(consequence);
        if (end.hasExpired())
            stop(u"Timed out (--timeout). "_s + consequence, exit_codes::refused);
        // Refresh the ready requests too, because they can still be rejected and their values can
        // expire.
        outage = refreshReads(reads);
    }
}

} // namespace

QString notRespondingText()
{
    return u"The server is not responding. Still waiting."_s;
}

std::chrono::milliseconds AwaitedRead::noteOutage(const client::ApiError &error)
{
    if (!error.isTransient() || !error.refusedCertificate.isEmpty())
        throw Stop{m_session.reportError(error)};
    m_isReachable = false;
    return std::chrono::seconds(std::max(error.error.retryAfterSeconds, 2));
}

std::chrono::milliseconds AwaitedRead::refresh()
{
    auto now = fetchRequest(m_session, m_request.id);
    if (!now)
        return noteOutage(now.error());
    m_isReachable = true;
    m_request = std::move(*now);
    return 0ms;
}

std::chrono::milliseconds AwaitedRead::refresh(const client::ApiResult<VisibleSet> &set)
{
    if (!set)
        return noteOutage(set.error());
    const auto own = std::ranges::find(set->members, m_request.id, &api::AccessRequest::id);
    // A member that was corrected is no longer listed, so fetch it directly.
    if (own == set->members.end())
        return refresh();
    m_isReachable = true;
    m_request = *own;
    return 0ms;
}

void awaitReads(AwaitedReads &reads, std::optional<std::chrono::milliseconds> timeout,
                const QString &consequence, const std::function<void()> &begin,
                const std::function<void()> &check)
{
    const QDeadlineTimer end =
        timeout ? QDeadlineTimer(*timeout) : QDeadlineTimer(QDeadlineTimer::Forever);
    const Interruption interruption;
    try {
        begin();
        waitForAllReads(reads, end, consequence);
        if (check)
            check();
        stopIfInterrupted(consequence);
    } catch (const Stop &) {
        withdrawReads(reads);
        throw;
    }
}

} // namespace sb::cli
