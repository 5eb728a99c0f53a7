#include "agent/lock/order_job.h"

#include "agent/lock/journal_rules.h"
#include "shared/core/clock.h"
#include "shared/lock/order_keys.h"
#include "shared/lock/order_request.h"
#include "shared/process/json_log.h"

#include <algorithm>

namespace sb::agent {

using namespace Qt::StringLiterals;
using core::failure;
using core::Result;
using core::SecretBytes;
using lock::notInLock;

namespace {

/// One claim of an order. While it runs, no other order works on the same secret.
class OrderRun final : public SignedJob
{
public:
    OrderRun(LockGuard &guard, Journal &journal, const JobTools &tools, const ParsedJob &job,
             const lock::Order &order, lock::OrderKeys keys)
        : m_guard(guard), m_journal(journal), m_tools(tools), m_job(job), m_order(order),
          m_id(lock::idOf(order)), m_keys(std::move(keys))
    {
        m_tools.order = this;
        m_tools.checkAllowed = [this]() -> Result<void> {
            const auto signers = checkAllowedNow();
            return signers ? Result<void>() : failure(signers);
        };
    }

    Result<JobResult> run(JobState &state, const std::stop_token &stop)
    {
        const auto entry = m_journal.find(m_id);
        // If the journal has no entry, keep what the server said about earlier writes for the
        // report, because the journal may be new.
        if (entry)
            state.isInDoubt = entry->mayHaveWritten();
        // Return a recorded outcome before any other check, because it stays valid after the order
        // expires or a signer is removed.
        if (entry && entry->ending)
            return resultOf(*entry->ending);
        const auto job = begin(entry);
        if (!job)
            return failure(job);
        state.isInDoubt = job->earlierWrite.has_value();
        auto result = executeJob(m_tools, *job, state, stop);
        if (m_order.isRead())
            return result;
        end(result, state, stop);
        if (result)
            result->receipt = lock::makeReceipt(m_keys.down);
        return result;
    }

    [[nodiscard]] QUuid jobId() const override
    {
        constexpr qsizetype uuidBytes = 16;
        return QUuid::fromRfc4122(QByteArray::fromHex(m_id.toLatin1()).first(uuidBytes));
    }

    [[nodiscard]] Result<SecretBytes> openNewValue(const QString &key,
                                                   const SecretBytes &sealed) override
    {
        // Accept each of the order's keys only once. There are as many wraps as keys, so this also
        // ensures that none is missing.
        if (!m_unopened.removeOne(key))
            return notInLock(u"The values sent by the server do not match those in the order."_s);
        auto value = lock::openValue(m_keys.up, key, viewOf(sealed));
        return value ? std::move(value) : notInLock(value.error().message);
    }

    [[nodiscard]] Result<SecretBytes> sealReadValue(const QString &key,
                                                    const SecretBytes &value) override
    {
        if (!m_journal.find(m_id).value().firstValueAt) {
            if (const auto noted = m_journal.noteFirstValue(m_id); !noted)
                return failure(noted);
        }
        QByteArray sealed = lock::sealValue(m_keys.down, key, value);
        return SecretBytes::takeFrom(sealed);
    }

    [[nodiscard]] Result<void> beforeWrite(const client::EarlierWrite &write) override
    {
        // The write checks this again, but checking here keeps a write that would be refused out of
        // the journal.
        if (const auto signers = checkAllowedNow(); !signers)
            return failure(signers);
        return m_journal.noteWrite(m_id, write);
    }

private:
    [[nodiscard]] Result<std::vector<lock::Signer>> checkAllowedNow() const
    {
        const auto file = m_guard.current();
        if (!file)
            return failure(file);
        auto signers = lock::checkApproved(*file, m_order, m_job.payload.signatures);
        if (!signers)
            return signers;
        if (const auto inTime =
                checkInTime(m_order, m_journal.createdAt(), core::SystemClock().now());
            !inTime)
            return failure(inTime);
        return signers;
    }

    /// Checks that the agent has a store with exactly the order's name, because findStore() may
    /// fall back to another store.
    [[nodiscard]] Result<void> checkHasStore() const
    {
        const QString name = m_order.secret.clusterName.value_or(QString());
        const auto store = findStore(m_tools.stores, m_order.secret.providerType, name);
        if (store == m_tools.stores.end() || store->second.cluster != name)
            return notInLock(u"None of the agent's stores exactly matches the name in the order. "
                             u"Compare cluster_name in its lock file with SB_CLUSTER_NAME."_s);
        return {};
    }

    /// Returns the job that an honest server would send if the secret were not locked. The server's
    /// versions aren't signed, but can only make the job wait or fail.
    [[nodiscard]] Result<ParsedJob> equivalentUnlockedJob() const
    {
        const api::AccessRequest wanted = lock::requestOf(m_order);
        auto wraps = m_job.payload.wraps.value_or(std::vector<api::WrapOfKey>());
        // Orders don't specify types, so any type here would be the server's choice.
        for (api::WrapOfKey &wrap : wraps)
            wrap.type.reset();
        if (std::ssize(wraps) != m_order.set.size())
            return notInLock(
                u"The number of values sent by the server (%1) does not match the order (%2)."_s
                    .arg(wraps.size())
                    .arg(m_order.set.size()));
        ParsedJob job{.claim = m_job.claim,
                      .jobType = wanted.type.text(),
                      .payload = {.providerType = wanted.targetProviderType,
                                  .providerConfig = wanted.targetProviderConfig,
                                  .clusterName = wanted.clusterName.value_or(QString()),
                                  .requestId = m_job.payload.requestId,
                                  .secretRef = wanted.targetSecretRef,
                                  .keys = wanted.targetKeys,
                                  .latestVersion = m_job.payload.latestVersion,
                                  .wraps = wraps,
                                  .generatedValues = wanted.generatedValues,
                                  .removedKeys = wanted.removedKeys,
                                  .bases = m_job.payload.bases},
                      .dataKey = m_job.dataKey};
        if (m_order.undo.isEmpty())
            return job;
        const auto undone = m_journal.find(m_order.undo);
        const auto ending = checkMayUndo(m_order, undone);
        if (!ending)
            return failure(ending);
        job.payload.keys = undone.value().keys;
        job.payload.undo = api::UndonePatch{.versionBefore = ending->versionBefore,
                                            .versionAfter = ending->versionAfter,
                                            .requestedAt = undone.value().order.made,
                                            .executedAt = ending->at};
        // An order can't confirm that its signers knew about newer values, so never overwrite
        // those.
        job.payload.keepsNewer = true;
        return job;
    }

    /// Runs all the checks that precede accessing the store, records a new order in the journal,
    /// and returns the job to execute.
    [[nodiscard]] Result<ParsedJob> begin(const std::optional<JournalEntry> &entry)
    {
        const auto signers = checkAllowedNow();
        if (!signers)
            return failure(signers);
        auto job = equivalentUnlockedJob();
        if (!job)
            return job;
        const QStringList keys = job->payload.keys.value();
        auto allowed = checkHasStore();
        if (allowed && !m_order.isRead())
            allowed = checkNoLaterPatch(m_order, keys, m_journal.entriesOf(m_order.secret));
        if (allowed)
            allowed = entry ? checkMayReadAgain(*entry, core::SystemClock().now())
                            : m_journal.noteBegun(m_order, keys, *signers);
        if (!allowed)
            return failure(allowed);
        job->earlierWrite = entry ? entry->write : std::nullopt;
        return job;
    }

    /// Records the outcome in the journal, unless the job will be claimed again. Failing to record
    /// it is harmless, because the next claim determines the outcome of the last write from the
    /// store.
    void end(const Result<JobResult> &result, const JobState &state, const std::stop_token &stop)
    {
        Result<void> noted;
        if (result)
            noted = m_journal.noteEnded(m_id, {.outcome = u"executed"_s,
                                               .text = result->note,
                                               .versionBefore = result->versionBefore,
                                               .versionAfter = result->versionAfter});
        else if (!isTrouble(result.error()) && result.error().code != core::ErrorCode::ClaimLost &&
                 !stop.stop_requested())
            noted =
                m_journal.noteEnded(m_id, {.outcome = state.isInDoubt ? u"unknown"_s : u"failed"_s,
                                           .text = result.error().message});
        else if (!state.isInDoubt && m_journal.find(m_id).value().write)
            noted = m_journal.noteUnwritten(m_id);
        if (!noted)
            process::logLine(process::LogLevel::Error, u"sb.agent.lock", noted.error().message);
    }

    [[nodiscard]] Result<JobResult> resultOf(const Ending &ending) const
    {
        if (!ending.isExecuted())
            return failure(core::ErrorCode::InvalidValue, ending.text);
        return JobResult{.note = ending.text,
                         .versionBefore = ending.versionBefore,
                         .versionAfter = ending.versionAfter,
                         .receipt = lock::makeReceipt(m_keys.down)};
    }

    LockGuard &m_guard;
    Journal &m_journal;
    JobTools m_tools;
    const ParsedJob &m_job;
    const lock::Order &m_order;
    const QString m_id;
    const lock::OrderKeys m_keys;
    QStringList m_unopened = m_order.set;
};

} // namespace

Result<JobResult> executeOrder(LockGuard &guard, const JobTools &tools, const ParsedJob &job,
                               JobState &state, const std::stop_token &stop)
{
    const auto order = lock::orderFrom(job.payload.order.toUtf8());
    if (!order)
        return notInLock(order.error().message);
    if (!guard.journal())
        return notInLock(u"The agent's lock file has no locked locations."_s);
    auto keys = lock::keysOf(*order, tools.privateKey, order->once);
    if (!keys)
        return notInLock(keys.error().message);
    Result<JobResult> result = failure(core::ErrorCode::Unavailable, u"The agent was stopped."_s);
    guard.runAlone(order->secret, stop, [&] {
        result = OrderRun(guard, *guard.journal(), tools, job, *order, std::move(*keys))
                     .run(state, stop);
    });
    return result;
}

} // namespace sb::agent
