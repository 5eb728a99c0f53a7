// How a command waits for its reads (awaited_read.h).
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

namespace {

void stopIfInterrupted(const QString &consequence)
{
    if (Interruption::hasCome())
        stop(u"Interrupted. "_s + consequence, exit_codes::refused);
}

/// Returns each request or set once. Those that are ready are included, because they can still be
/// rejected and their values can expire. They come last, in case there are too many for one call.
std::vector<contract::WaitTarget> waitTargetsOf(const AwaitedReads &reads)
{
    std::vector<contract::WaitTarget> targets;
    for (const bool isOpen : {true, false}) {
        for (const AwaitedRead &read : reads) {
            if (read.isOpen() == isOpen && !std::ranges::contains(targets, read.waitTarget()))
                targets.push_back(read.waitTarget());
        }
    }
    return targets;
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
    if (reads.empty())
        return;
    std::map<QUuid, QString> printedSets;
    for (RequestWaiter waiter(reads.front().session());;) {
        for (AwaitedRead &read : reads)
            read.printState(reads.size() > 1);
        printSetStates(reads, printedSets);
        if (std::ranges::none_of(reads, &AwaitedRead::isOpen))
            return;
        const auto changes = waiter.next(waitTargetsOf(reads), end);
        for (AwaitedRead &read : reads)
            read.refresh(changes);
        stopIfInterrupted(consequence);
        if (end.hasExpired() && (!changes || changes->empty()))
            stop(u"Timed out (--timeout). "_s + consequence, exit_codes::refused);
    }
}

} // namespace

QString notRespondingText()
{
    return u"The server is not responding. Still waiting."_s;
}

contract::WaitTarget AwaitedRead::waitTarget() const
{
    if (m_isMember && !m_isUnlisted)
        return {.id = m_request.setId.value(), .isSet = true};
    return {.id = m_request.id};
}

void AwaitedRead::refresh(const client::ApiResult<RequestWaiter::Changes> &changes)
{
    if (!changes && !isOutage(changes.error()))
        throw Stop{m_session.reportError(changes.error())};
    m_isReachable = changes.has_value();
    if (!changes || !changes->contains(waitTarget()))
        return;
    const std::vector<api::AccessRequest> &requests = changes->at(waitTarget());
    if (const auto own = std::ranges::find(requests, m_request.id, &api::AccessRequest::id);
        own != requests.end()) {
        m_request = *own;
    } else {
        m_isUnlisted = true;
    }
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
