// Read requests for whose values a command waits. Standard output belongs to the values or to
// another program, so all messages go to standard error.
#pragma once

#include "cli/core/command_table.h"
#include "cli/core/session.h"
#include "cli/locks/value_opener.h"
#include "cli/requests/request_targets.h"
#include "cli/requests/sets/set_view.h"

#include <chrono>
#include <deque>
#include <functional>
#include <optional>
#include <vector>

namespace sb::cli {

/// Gets the values of some keys of one secret ready for their reveal.
class AwaitedRead
{
public:
    /// No keys means all.
    AwaitedRead(Session &session, QStringList keys) : m_session(session), m_keys(std::move(keys)) {}

    void request(const client::RequestDraft &draft);
    /// Takes a member of a set that this command has just submitted.
    void takeMember(api::AccessRequest member);
    void takeExisting(const QString &name);

    [[nodiscard]] const api::AccessRequest &current() const { return m_request; }

    [[nodiscard]] const QUuid &requestId() const { return m_request.id; }

    [[nodiscard]] Session &session() const { return m_session; }

    [[nodiscard]] bool isReachable() const { return m_isReachable; }

    [[nodiscard]] bool isOpen() const;
    /// Prints the state if it has changed, with the ID if `isOneOfSeveral`. Ends the command if no
    /// values will arrive.
    void printState(bool isOneOfSeveral);
    /// Returns the delay before the next poll, which is longer if the server isn't responding.
    [[nodiscard]] std::chrono::milliseconds refresh();
    /// The same for a member, given the result of polling its set.
    [[nodiscard]] std::chrono::milliseconds refresh(const client::ApiResult<VisibleSet> &set);

    /// True if this command submitted the request as a member of a set.
    [[nodiscard]] bool isMember() const { return m_isMember; }

    /// Ends the command unless each key has a value that can be revealed.
    void checkWraps();

    /// Call it after checkWraps().
    [[nodiscard]] const std::vector<api::WrapInfo> &wraps() const { return m_wraps; }

    [[nodiscard]] ValueOpener &opener();
    [[nodiscard]] core::SecretBytes reveal(const api::WrapInfo &wrap);
    /// Only withdraws a request that this command has made. Returns true if it did.
    [[nodiscard]] bool withdraw() const;

private:
    void begin(client::ApiResult<api::AccessRequest> made);
    /// Returns the delay before a retry, or ends the command if a retry can't help.
    [[nodiscard]] std::chrono::milliseconds noteOutage(const client::ApiError &error);
    void printIfChanged(const QString &state);
    [[nodiscard]] std::vector<api::WrapInfo> wrapsOfKeys() const;

    Session &m_session;
    QStringList m_keys;
    api::AccessRequest m_request;
    std::optional<ValueOpener> m_opener;
    std::vector<api::WrapInfo> m_wraps;
    QString m_printedState;
    /// This command has made the request.
    bool m_isOwn = false;
    bool m_isMember = false;
    bool m_isReachable = true;
    bool m_hadValues = false;
};

using AwaitedReads = std::deque<AwaitedRead>;

/// Adds a read for each target, with the keys at the same position. Several targets form a set.
void requestTogether(Session &session, AwaitedReads &reads, const RequestTargets &targets,
                     const std::vector<QStringList> &keys);

/// Withdraws the reads from position `first` on.
void withdrawReads(const AwaitedReads &reads, std::size_t first = 0);

/// Returns the options of a new read request for one secret, except those for its keys.
[[nodiscard]] std::vector<Option> optionsOfAwaitedRead();
[[nodiscard]] Option readTimeoutOption();
[[nodiscard]] std::optional<std::chrono::milliseconds> timeoutOf(const Invocation &given);

/// Calls `begin`, which adds the reads, and waits until all of them can be revealed. Otherwise
/// withdraws them, and ends the command. `consequence` is a sentence about what does not happen
/// then. `check` comes last, and can still end the command in this way.
void awaitReads(AwaitedReads &reads, std::optional<std::chrono::milliseconds> timeout,
                const QString &consequence, const std::function<void()> &begin,
                const std::function<void()> &check = {});

} // namespace sb::cli
