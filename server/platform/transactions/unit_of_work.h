// Runs changes in transactions together with their audit events. A change without an audit event
// does not compile, and no change commits without its audit rows (invariant S6).
#pragma once

#include "server/platform/common/caller.h"
#include "server/platform/database/database.h"
#include "server/platform/transactions/audit_log.h"
#include "server/platform/transactions/current_actor.h"
#include "server/platform/transactions/rule_effect.h"
#include "shared/core/result.h"

#include <functional>
#include <optional>
#include <type_traits>
#include <utility>
#include <vector>

namespace sb::services {

/// Result of a change with its audit events, oldest first. There is no constructor without an
/// event.
template <typename T> struct Audited
{
    Audited(T value_, AuditEvent event) : value(std::move(value_))
    {
        events.push_back(std::move(event));
    }

    Audited(T value_, std::vector<AuditEvent> events_)
        : value(std::move(value_)), events(std::move(events_))
    {}

    T value;
    std::vector<AuditEvent> events;
};

/// The permitted reasons for writing without an audit event. There is no other way to skip one.
enum class AuditExemption {
    LastSeen,
    LeaseRenewal,
    LoginCounters,
    IdempotencyRow,
    EventRow,
    Outbox,
    PollResult,
    /// Deletes the stored copy of a value after a reveal, which is audited separately.
    RevealedValue,
    /// Nothing was written.
    NothingChanged,
};

template <typename T> struct Unaudited
{
    AuditExemption why;
    T value;
};

/// Result of a change that may turn out to be unnecessary. It has audit events only if something
/// changed.
template <typename T> struct MaybeAudited
{
    T value = {};
    std::vector<AuditEvent> events = {};
    AuditExemption whyNone = AuditExemption::NothingChanged;
};

/// Called after each commit with audit events, so that waiting calls wake up without polling.
class CommitObserver
{
public:
    CommitObserver() = default;
    CommitObserver(const CommitObserver &) = delete;
    CommitObserver &operator=(const CommitObserver &) = delete;
    virtual ~CommitObserver() = default;
    /// Called on worker threads. Must not block.
    virtual void committed() = 0;
};

class UnitOfWork
{
public:
    UnitOfWork(const storage::Database &database, const AuditLog &auditLog,
               CommitObserver *observer = nullptr, BeginRuleChange beginRules = nullptr)
        : m_database(database), m_auditLog(auditLog), m_observer(observer), m_beginRules(beginRules)
    {}

    /// Runs `change(Transaction &) -> Result<Audited<T>>` (or Unaudited or MaybeAudited) in one
    /// transaction with its audit events, and returns Result<T>. An error rolls the transaction
    /// back. Rejections, such as a 403 or losing the race to decide a request, are then audited in
    /// their own transaction.
    ///
    /// The caller's permissions are checked again at the end of an audited change, because they may
    /// have ended while the change waited for a lock (current_actor.h).
    ///
    /// A serialization failure or deadlock is retried, with at most three attempts. `change` must
    /// therefore have no effects outside the transaction. Inside an enclosing transaction
    /// (IdempotentCalls), the owner of that transaction is responsible for auditing rejections,
    /// retrying, and notifying the observers.
    template <typename Change> auto write(const domain::CallContext &call, Change &&change) const
    {
        for (int attempt = 1;; ++attempt) {
            try {
                return writeOnce(call, change);
            } catch (const storage::StorageError &error) {
                if (!error.isRetryable() || attempt == 3 || m_database.isEnclosed())
                    throw;
            }
        }
    }

    /// Like `write`, for a change that can affect which rules apply to secrets, or that specifies a
    /// secret path. Such changes run one at a time. Their effect is recorded in the audit events
    /// and in T's `effect` member.
    template <typename Change>
    auto writeRules(const domain::CallContext &call, Change &&change,
                    RuleWrites writes = RuleWrites::Any) const
    {
        return write(call, [&](storage::Transaction &tx) {
            const EndRuleChange end =
                m_beginRules && !call.isPartOfSeries ? m_beginRules(tx, writes) : EndRuleChange();
            auto outcome = change(tx);
            if (end && outcome && !outcome->events.empty())
                setEffect(outcome->value, end(outcome->events));
            return outcome;
        });
    }

    /// Like `writeRules`, for a `change` that writes no rule data other than policies and
    /// workflows.
    template <typename Change>
    auto writePolicy(const domain::CallContext &call, Change &&change) const
    {
        return writeRules(call, std::forward<Change>(change), RuleWrites::PoliciesAndWorkflows);
    }

    /// Runs `work() -> Result<T>`, whose units of work either all commit or all roll back. Retries
    /// and audits rejections like `write`. Inside an enclosing transaction, retrying and auditing
    /// are left to the owner of that transaction.
    template <typename Work>
    std::invoke_result_t<const Work &> writeSeries(const domain::CallContext &call,
                                                   const Work &work) const
    {
        if (m_database.isEnclosed())
            return work();
        for (int attempt = 1;; ++attempt) {
            try {
                auto outcome = writeSeriesOnce(work);
                if (!outcome)
                    auditRefusal(call, outcome.error());
                return outcome;
            } catch (const storage::StorageError &error) {
                if (!error.isRetryable() || attempt == 3)
                    throw;
            }
        }
    }

    /// Runs `query(Transaction &) -> Result<T>` in a read-only transaction.
    template <typename Query> auto read(Query &&query) const
    {
        storage::Transaction tx(m_database.connection(), storage::Access::ReadOnly);
        auto outcome = std::forward<Query>(query)(tx);
        tx.commit();
        return outcome;
    }

    /// Like `read`, for a `query` with one SELECT.
    template <typename Query> auto readOnce(Query &&query) const
    {
        storage::Transaction tx(m_database.connection(), storage::Access::OneSelect);
        return std::forward<Query>(query)(tx);
    }

    /// Like `read`, but also audits rejections of the caller.
    template <typename Query> auto read(const domain::CallContext &call, Query &&query) const
    {
        auto outcome = read(std::forward<Query>(query));
        if (!outcome && !m_database.isEnclosed()) {
            m_auditLog.appendRefusal(m_database, call, outcome.error());
            outcome.error().audited = true;
        }
        return outcome;
    }

    /// Audits a rejection that happened before any unit of work. Marks the error, so that it is
    /// audited only once.
    void auditRefusal(const domain::CallContext &call, core::Error &refusal) const
    {
        m_auditLog.appendRefusal(m_database, call, refusal);
        refusal.audited = true;
    }

private:
    template <typename T> static std::span<const AuditEvent> eventsOf(const Audited<T> &outcome)
    {
        return outcome.events;
    }

    template <typename T>
    static std::span<const AuditEvent> eventsOf(const MaybeAudited<T> &outcome)
    {
        return outcome.events;
    }

    template <typename T> static std::span<const AuditEvent> eventsOf(const Unaudited<T> &)
    {
        return {};
    }

    template <typename Work> auto writeSeriesOnce(const Work &work) const
    {
        storage::EnclosingTransaction whole(m_database.connection(),
                                            storage::FailedPart::UndoesAll);
        m_auditLog.forget();
        auto outcome = work();
        if (outcome) {
            whole.commit();
            m_auditLog.announce();
            if (m_observer)
                m_observer->committed();
        }
        return outcome;
    }

    template <typename Change> auto writeOnce(const domain::CallContext &call, Change &change) const
    {
        using Outcome = std::invoke_result_t<Change &, storage::Transaction &>;
        using Returned = core::Result<decltype(std::declval<Outcome &>()->value)>;
        core::Error refusal;
        {
            storage::Transaction tx(m_database.connection());
            tx.serve(call);
            if (!tx.isJoined())
                m_auditLog.forget();
            Outcome outcome = change(tx);
            if (outcome && !eventsOf(*outcome).empty()) {
                if (const auto may = m_auditLog.append(tx, call, eventsOf(*outcome)); !may)
                    outcome = core::failure(may);
            }
            if (outcome) {
                tx.commit();
                if (!tx.isJoined())
                    m_auditLog.announce();
                // Only notify for audited changes, because waiting calls don't depend on any
                // others.
                if (m_observer && !tx.isJoined() && !eventsOf(*outcome).empty())
                    m_observer->committed();
                return Returned(std::move(outcome->value));
            }
            refusal = outcome.error();
        } // rolled back here, so that the rejection is audited in its own transaction
        if (m_database.isEnclosed())
            return Returned(core::failure(std::move(refusal)));
        m_auditLog.appendRefusal(m_database, call, refusal);
        refusal.audited = true;
        return Returned(core::failure(std::move(refusal)));
    }

    const storage::Database &m_database;
    const AuditLog &m_auditLog;
    CommitObserver *m_observer;
    BeginRuleChange m_beginRules;
};

} // namespace sb::services
