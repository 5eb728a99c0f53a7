#include "cli/requests/awaited_read.h"

#include "cli/core/value_text.h"
#include "cli/locks/own_orders.h"
#include "cli/requests/request_view.h"
#include "cli/requests/submit_commands.h"
#include "cli/terminal/interruption.h"
#include "cli/terminal/terminal_text.h"
#include "cli/terminal/time_input.h"
#include "shared/core/clock.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"

#include <algorithm>
#include <utility>

#include <QDeadlineTimer>

namespace sb::cli {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using api::RequestStatus;
using api::WrapInfo;

namespace {

void stopIfInterrupted(const QString &consequence)
{
    if (Interruption::hasCome())
        stop(u"Interrupted. "_s + consequence, exit_codes::refused);
}

void waitForAllReads(AwaitedReads &reads, const QDeadlineTimer &end, const QString &consequence)
{
    std::chrono::milliseconds outage = 0ms;
    // An agent usually needs a moment, and a person minutes.
    for (auto interval = 100ms;; interval = std::min(interval * 2, 1000ms)) {
        for (AwaitedRead &read : reads)
            read.printState(reads.size() > 1);
        if (std::ranges::none_of(reads, &AwaitedRead::isOpen))
            return;
        const QDeadlineTimer next(std::max(interval, outage));
        while (!next.hasExpired() && !Interruption::hasCome() && !end.hasExpired())
            (void)client::pauseFor(50ms, {});
        stopIfInterrupted(consequence);
        if (end.hasExpired())
            stop(u"Timed out (--timeout). "_s + consequence, exit_codes::refused);
        // A request that is ready can still be rejected, or its values can expire.
        outage = 0ms;
        for (AwaitedRead &read : reads)
            outage = std::max(outage, read.refresh());
    }
}

} // namespace

bool AwaitedRead::isOpen() const
{
    return m_request.isPending() || m_request.status == RequestStatus::Approved;
}

void AwaitedRead::request(const client::RequestDraft &draft)
{
    begin(sendRead(m_session, draft, m_keys));
}

void AwaitedRead::begin(client::ApiResult<api::AccessRequest> made)
{
    m_request = m_session.orStop(std::move(made));
    m_isOwn = true;
    printError(u"Requested "_s + requestTitle(m_request));
    warnOfKeys(m_request);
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
    if (used > 0 || usable.empty() || std::ssize(usable) < m_keys.size())
        begin(m_session.tryCall(m_session.requests().revealAgain, id, m_keys,
                                client::makeIdempotencyKey()));
}

void AwaitedRead::printIfChanged(const QString &state)
{
    if (std::exchange(m_printedState, state) != state)
        printError(state);
}

void AwaitedRead::printState(bool isOneOfSeveral)
{
    if (!m_isReachable)
        return printIfChanged(u"The server is not responding. Still waiting."_s);
    const QString id = shortenedId(core::toText(m_request.id));
    if (m_printedState.isEmpty() && m_request.isPending())
        printError(m_request.url.isEmpty() ? u"Ask an approver to run: sbctl approve %1"_s.arg(id)
                                           : terminalSafe(m_request.url));
    const QString state =
        isOneOfSeveral ? u"%1: %2"_s.arg(id, stateText(m_request)) : stateText(m_request);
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

std::chrono::milliseconds AwaitedRead::refresh()
{
    auto now = fetchRequest(m_session, m_request.id);
    m_isReachable = now || !now.error().isTransient() || !now.error().refusedCertificate.isEmpty();
    if (!m_isReachable)
        return std::chrono::seconds(std::max(now.error().error.retryAfterSeconds, 2));
    m_request = m_session.orStop(std::move(now));
    return 0ms;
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
        if (std::ranges::find(m_wraps, key, &WrapInfo::keyName) == m_wraps.end())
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

core::SecretBytes AwaitedRead::reveal(const WrapInfo &wrap)
{
    using client::RevealedValue;
    auto response = m_session.wait<RevealedValue>(
        [&](QObject *context, client::ResponseCallback<RevealedValue> callback) {
            m_session.api().reveal(m_request.id, wrap.id, context, std::move(callback),
                                   opener().isSealed());
        });
    return std::move(m_session.orStop(opener().open(wrap, std::move(response))).value);
}

ValueOpener &AwaitedRead::opener()
{
    return m_opener ? *m_opener : m_opener.emplace(m_session, m_request.id);
}

void AwaitedRead::withdraw() const
{
    const QString id = shortenedId(core::toText(m_request.id));
    if (!m_isOwn && !m_request.id.isNull() && isOpen())
        printError(u"Request %1 is still open."_s.arg(id));
    if (!m_isOwn || (!isOpen() && m_request.status != RequestStatus::Executed))
        return;
    const auto withdrawn =
        m_session.tryCall(m_session.requests().cancel, m_request.id, client::makeIdempotencyKey());
    if (withdrawn)
        return printError(u"Request %1 was withdrawn."_s.arg(id));
    (void)m_session.reportCause(withdrawn.error());
    printError(u"The request may still be open. To withdraw it, run: sbctl request cancel "_s + id);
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
        for (AwaitedRead &read : reads)
            read.checkWraps();
        if (check)
            check();
        stopIfInterrupted(consequence);
    } catch (const Stop &) {
        for (const AwaitedRead &read : reads)
            read.withdraw();
        throw;
    }
}

} // namespace sb::cli
