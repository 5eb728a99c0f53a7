// The agent's own record of orders: JSON lines that are only ever appended. The agent goes by it,
// and not by what the server says about earlier work.
#pragma once

#include "shared/client/agent_api.h"
#include "shared/lock/order_rules.h"

#include <map>
#include <mutex>
#include <optional>

#include <QFile>

namespace sb::agent {

/// How a patch has ended.
struct Ending
{
    /// `executed`, `failed`, or `unknown` if it has failed and may have written.
    QString outcome = {};
    /// The note, or the error.
    QString text = {};
    QString versionBefore = {};
    QString versionAfter = {};
    /// The journal sets it.
    core::Timestamp at = {};

    [[nodiscard]] bool isExecuted() const { return outcome == u"executed"; }
};

/// What the journal has about an order that has begun.
struct JournalEntry
{
    lock::Order order = {};
    /// For an undo, those of the undone order.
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

/// Thread-safe. Each line is on the disk when its call returns. After one error, all calls fail.
class Journal
{
public:
    explicit Journal(const QString &path) : m_file(path) {}

    /// Opens or creates the file if that has not succeeded yet. Fails while another process has it,
    /// and once it was moved or deleted.
    [[nodiscard]] core::Result<void> check();

    /// The time of its first line. Older orders may have run before.
    [[nodiscard]] core::Timestamp createdAt() const;
    [[nodiscard]] std::optional<JournalEntry> find(const QString &orderId) const;
    [[nodiscard]] std::vector<JournalEntry> entriesOf(const api::Location &secret) const;

    [[nodiscard]] core::Result<void> noteBegun(const lock::Order &order, const QStringList &keys,
                                               const std::vector<lock::Signer> &signers);
    [[nodiscard]] core::Result<void> noteFirstValue(const QString &orderId);
    [[nodiscard]] core::Result<void> noteWrite(const QString &orderId,
                                               const client::EarlierWrite &write);
    /// The last write has had no effect.
    [[nodiscard]] core::Result<void> noteUnwritten(const QString &orderId);
    [[nodiscard]] core::Result<void> noteEnded(const QString &orderId, const Ending &ending);

private:
    /// These return the fault, or an empty text.
    [[nodiscard]] QString open();
    [[nodiscard]] QString load();
    [[nodiscard]] QString write(const QString &type, QJsonObject line);
    /// Returns false for a line that cannot follow those before it.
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
