// The agent's own append-only record of orders, stored as JSON lines. The agent trusts this record
// rather than what the server says about earlier work.
#pragma once

#include "shared/client/agent_api.h"
#include "shared/lock/order_rules.h"

#include <map>
#include <mutex>
#include <optional>

#include <QFile>

namespace sb::agent {

/// The outcome of a patch.
struct Ending
{
    /// `executed`, `failed`, or `unknown` if the patch failed but may have written.
    QString outcome = {};
    /// The note, or the error.
    QString text = {};
    QString versionBefore = {};
    QString versionAfter = {};
    /// Set by the journal.
    core::Timestamp at = {};

    [[nodiscard]] bool isExecuted() const { return outcome == u"executed"; }
};

/// What the journal knows about an order that has started.
struct JournalEntry
{
    lock::Order order = {};
    /// The order's keys. For an undo, these are the keys of the undone order.
    QStringList keys = {};
    std::optional<core::Timestamp> firstValueAt = {};
    /// Set while a write may have taken effect.
    std::optional<client::EarlierWrite> write = {};
    std::optional<Ending> ending = {};

    [[nodiscard]] bool mayHaveWritten() const
    {
        return ending ? ending->outcome != u"failed" : write.has_value();
    }
};

/// Thread-safe. Each line is on disk by the time its call returns. After one error, all further
/// calls fail.
class Journal
{
public:
    explicit Journal(const QString &path) : m_file(path) {}

    /// Opens or creates the file, unless it is already open. Fails while another process is using
    /// the file, or once it has been moved or deleted.
    [[nodiscard]] core::Result<void> check();

    /// Returns the time of the journal's first line. Orders older than that may already have run
    /// without being recorded here.
    [[nodiscard]] core::Timestamp createdAt() const;
    [[nodiscard]] std::optional<JournalEntry> find(const QString &orderId) const;
    [[nodiscard]] std::vector<JournalEntry> entriesOf(const api::Location &secret) const;

    [[nodiscard]] core::Result<void> noteBegun(const lock::Order &order, const QStringList &keys,
                                               const std::vector<lock::Signer> &signers);
    [[nodiscard]] core::Result<void> noteFirstValue(const QString &orderId);
    [[nodiscard]] core::Result<void> noteWrite(const QString &orderId,
                                               const client::EarlierWrite &write);
    /// Records that the last write had no effect.
    [[nodiscard]] core::Result<void> noteUnwritten(const QString &orderId);
    [[nodiscard]] core::Result<void> noteEnded(const QString &orderId, const Ending &ending);

private:
    /// These return an error message, or an empty string on success.
    [[nodiscard]] QString open();
    [[nodiscard]] QString load();
    [[nodiscard]] QString write(const QString &type, QJsonObject line);
    /// Applies a line to the in-memory entries. Returns false if it is inconsistent with the lines
    /// before it.
    [[nodiscard]] bool take(const QJsonObject &line);
    [[nodiscard]] core::Result<void> append(const QString &type, const QString &orderId,
                                            QJsonObject line = {});
    [[nodiscard]] core::Result<void> resultOf(const QString &fault) const;

    mutable std::mutex m_mutex;
    QFile m_file;
    QString m_fault;
    std::optional<core::Timestamp> m_createdAt;
    std::map<QString, JournalEntry> m_entries;
};

} // namespace sb::agent
