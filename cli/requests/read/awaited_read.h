// Read requests whose values a command waits for. Standard output is reserved for the values or for
// another program, so all messages go to standard error.
#pragma once

#include "cli/core/command_table.h"
#include "cli/core/session.h"
#include "cli/locks/value_opener.h"
#include "cli/requests/submit/request_targets.h"
#include "cli/requests/view/set_view.h"
#include "cli/requests/watch/request_waiter.h"

#include <chrono>
#include <deque>
#include <functional>
#include <optional>
#include <vector>

namespace sb::cli {

[[nodiscard]] QString notRespondingText();

/// Tracks a read request for some of a secret's keys until their values can be revealed.
class AwaitedRead
{
public:
    /// An empty `keys` means all keys.
    AwaitedRead(Session &session, QStringList keys) : m_session(session), m_keys(std::move(keys)) {}

    void request(const client::RequestDraft &draft);
    /// Tracks a member of a set that this command just submitted.
    void takeMember(api::AccessRequest member);
    void takeExisting(const QString &name);

    [[nodiscard]] const api::AccessRequest &current() const { return m_request; }

    [[nodiscard]] const QUuid &requestId() const { return m_request.id; }

    [[nodiscard]] const QStringList &keys() const { return m_keys; }

    [[nodiscard]] Session &session() const { return m_session; }

    [[nodiscard]] bool isReachable() const { return m_isReachable; }

    [[nodiscard]] bool isOpen() const;
    /// Prints the state if it changed, prefixed with the ID if `isOneOfSeveral`. Ends the command
    /// if the values will never arrive.
    void printState(bool isOneOfSeveral);
    /// Returns the request or set that reports this read's state.
    [[nodiscard]] contract::WaitTarget waitTarget() const;
    /// Takes the new state, if there is one. Ends the command after an error that won't pass.
    void refresh(const client::ApiResult<RequestWaiter::Changes> &changes);

    /// True if this command submitted the request as a member of a set.
    [[nodiscard]] bool isMember() const { return m_isMember; }

    /// Lists the values, and ends the command unless each key has one that can be revealed. A
    /// reveal checks this too, so it's only for commands that need to know sooner.
    void checkWraps();

    /// Only valid after checkWraps().
    [[nodiscard]] const std::vector<api::WrapInfo> &wraps() const { return m_wraps; }

    [[nodiscard]] ValueOpener &opener();
    /// True if this command created the request, and it's open or has values.
    [[nodiscard]] bool mayWithdraw() const;

private:
    void begin(client::ApiResult<api::AccessRequest> made);
    void printIfChanged(const QString &state);
    [[nodiscard]] std::vector<api::WrapInfo> wrapsOfKeys() const;

    Session &m_session;
    QStringList m_keys;
    api::AccessRequest m_request;
    std::optional<ValueOpener> m_opener;
    std::vector<api::WrapInfo> m_wraps;
    QString m_printedState;
    /// Whether this command created the request.
    bool m_isOwn = false;
    bool m_isMember = false;
    /// Whether the set no longer lists this member, because it was corrected.
    bool m_isUnlisted = false;
    bool m_isReachable = true;
    bool m_hadValues = false;
};

using AwaitedReads = std::deque<AwaitedRead>;

void printHowToApprove(const api::AccessRequest &request);

/// Withdraws the reads starting at index `first`.
void withdrawReads(const AwaitedReads &reads, std::size_t first = 0);

/// Returns the options for requesting a read of one secret, except those that select keys.
[[nodiscard]] std::vector<Option> optionsOfAwaitedRead();
[[nodiscard]] Option readTimeoutOption();
[[nodiscard]] std::optional<std::chrono::milliseconds> timeoutOf(const Invocation &given);

/// Calls `begin` to add the reads, and waits until all of them can be revealed. Then calls `check`,
/// if set. If any step fails, including `check`, withdraws the reads and ends the command.
/// `consequence` is a sentence that says what won't happen in that case.
void awaitReads(AwaitedReads &reads, std::optional<std::chrono::milliseconds> timeout,
                const QString &consequence, const std::function<void()> &begin,
                const std::function<void()> &check = {});

} // namespace sb::cli
