#include "cli/requests/read/awaited_read.h"

#include "cli/locks/own_orders.h"
#include "cli/locks/signed_requests.h"
#include "cli/requests/submit/set_submission.h"
#include "cli/requests/submit/submit_commands.h"
#include "cli/requests/view/request_view.h"
#include "cli/terminal/terminal_text.h"
#include "cli/terminal/time_input.h"
#include "shared/core/clock.h"
#include "shared/core/wording.h"

#include <algorithm>
#include <map>
#include <utility>

namespace sb::cli {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using api::RequestStatus;
using api::WrapInfo;

bool AwaitedRead::isOpen() const
{
    return m_request.isPending() || m_request.status == RequestStatus::Approved;
}

void AwaitedRead::request(const client::RequestDraft &draft)
{
    begin(sendRequest(m_session, draft, {.keys = m_keys}, {}));
}

void AwaitedRead::begin(client::ApiResult<api::AccessRequest> made)
{
    m_request = m_session.orStop(std::move(made));
    m_isOwn = true;
    printError(u"Requested "_s + requestTitle(m_request));
    warnOfKeys(m_request);
}

void AwaitedRead::takeMember(api::AccessRequest member)
{
    m_request = std::move(member);
    m_isOwn = true;
    m_isMember = true;
}

void AwaitedRead::takeExisting(const QString &name)
{
    const QUuid id = findRequest(m_session, name);
    const bool isSealed = m_opener.emplace(m_session, id).isSealed();
    m_request = m_session.orStop(fetchRequest(m_session, id));
    if (m_request.isPatch())
        stop(u"This is a change request. Specify a read request."_s);
    for (const QString &key : m_keys) {
        if (!m_request.targetKeys.isEmpty() && !m_request.targetKeys.contains(key))
            stop(u"The request does not include the key %1."_s.arg(core::quoted(key)));
    }
    if (isSealed || isOpen() || !m_request.accessIsRunning.value_or(false))
        return;
    std::vector<WrapInfo> usable = wrapsOfKeys();
    const auto used = std::erase_if(usable, [](const WrapInfo &wrap) {
        return wrap.consumed || wrap.expiresAt <= core::SystemClock().now();
    });
    if (used > 0 || usable.empty() || std::ssize(usable) < m_keys.size()) {
        // The values will belong to the new request.
        m_opener.reset();
        begin(m_session.tryCall(m_session.requests().revealAgain, id, m_keys,
                                client::makeIdempotencyKey()));
    }
}

void AwaitedRead::printIfChanged(const QString &state)
{
    // Members of a set print nothing, because the set prints one line for all of them.
    if (std::exchange(m_printedState, state) != state && !m_isMember)
        printError(state);
}

void AwaitedRead::printState(bool isOneOfSeveral)
{
    if (!m_isReachable)
        return printIfChanged(notRespondingText());
    const QString id = shortIdOf(m_request.id);
    if (m_printedState.isEmpty() && m_request.isPending() && !m_isMember)
        printHowToApprove(m_request);
    const QString label = m_isMember ? terminalSafe(m_request.shownName()) : id;
    const QString state =
        isOneOfSeveral ? u"%1: %2"_s.arg(label, stateText(m_request)) : stateText(m_request);
    if (!isOpen() && m_request.status != RequestStatus::Executed)
        stop(state, exit_codes::refused);
    if (m_hadValues && !m_request.isReadyToReveal())
        stop(u"The values for request %1 became unavailable while waiting for the other requests. "
             u"Nothing was revealed."_s.arg(id),
             exit_codes::conflict);
    m_hadValues = m_request.isReadyToReveal();
    if (isOpen() || isOneOfSeveral)
        printIfChanged(state);
}

std::vector<WrapInfo> AwaitedRead::wrapsOfKeys() const
{
    auto found =
        m_session.orStop(m_session.tryCall(m_session.requests().wraps, m_request.id)).items;
    if (!m_keys.isEmpty())
        std::erase_if(found, [&](const WrapInfo &wrap) { return !m_keys.contains(wrap.keyName); });
    return found;
}

void AwaitedRead::checkWraps()
{
    m_wraps = wrapsOfKeys();
    for (const QString &key : m_keys) {
        if (!std::ranges::contains(m_wraps, key, &WrapInfo::keyName))
            stop(u"The agent did not find the key %1 in the secret. Nothing was revealed."_s.arg(
                     core::quoted(key)),
                 exit_codes::notFound);
    }
    for (const WrapInfo &wrap : m_wraps) {
        if (wrap.consumed)
            stop(u"The value of %1 has already been revealed. To see it again, create a new "
                 u"request."_s.arg(core::quoted(wrap.keyName)),
                 exit_codes::conflict);
    }
}

ValueOpener &AwaitedRead::opener()
{
    return m_opener ? *m_opener : m_opener.emplace(m_session, m_request);
}

bool AwaitedRead::mayWithdraw() const
{
    return m_isOwn && (isOpen() || m_request.status == RequestStatus::Executed);
}

void printHowToApprove(const api::AccessRequest &request)
{
    printError(request.url.isEmpty()
                   ? u"Ask an approver to run: sbctl approve %1"_s.arg(shortIdOf(request.id))
                   : terminalSafe(request.url));
}

void withdrawReads(const AwaitedReads &reads, std::size_t first)
{
    std::map<QUuid, QList<QUuid>> membersBySet;
    for (std::size_t at = first; at < reads.size(); ++at) {
        const AwaitedRead &read = reads[at];
        const QString id = shortIdOf(read.requestId());
        if (!read.mayWithdraw()) {
            if (!read.requestId().isNull() && read.isOpen())
                printError(u"Request %1 is still open."_s.arg(id));
        } else if (read.isMember()) {
            membersBySet[read.current().setId.value()].append(read.requestId());
        } else if (withdrawRequests(read.session(), {read.requestId()}) > 0) {
            printError(u"Request %1 was withdrawn."_s.arg(id));
        }
    }
    qsizetype members = 0;
    for (const auto &[set, ids] : membersBySet)
        members += withdrawRequests(reads.front().session(), ids);
    if (members > 0)
        printError(members == 1 ? u"1 request was withdrawn."_s
                                : u"%1 requests were withdrawn."_s.arg(members));
}

std::vector<Option> optionsOfAwaitedRead()
{
    std::vector<Option> options = readTargetOptions();
    std::erase_if(options, [](const Option &option) { return option.name == "--also"_L1; });
    return options;
}

Option readTimeoutOption()
{
    return {
        u"--timeout"_s, u"DURATION"_s,
        u"Maximum time to wait for the values, such as 30m (default: until the request is closed)"_s};
}

std::optional<std::chrono::milliseconds> timeoutOf(const Invocation &given)
{
    const QString option = readTimeoutOption().name;
    if (!given.has(option))
        return std::nullopt;
    const auto time = durationFromInput(given.value(option));
    if (!time || *time <= 0s)
        stop(option + u" must be a duration such as 30m or 2h."_s);
    return std::chrono::milliseconds(*time);
}

} // namespace sb::cli
