// Writes audit rows. They contain names, IDs, counts and states, never secret values.
#pragma once

#include "server/platform/common/caller.h"
#include "server/platform/common/token_buckets.h"
#include "server/platform/database/database.h"
#include "shared/api/audit_event.h"
#include "shared/core/result.h"

#include <chrono>
#include <optional>
#include <span>
#include <vector>

#include <QJsonObject>
#include <QString>
#include <QUuid>

namespace sb::services {

using api::AuditStatus;

struct AuditEvent
{
    /// For example `request.submit`.
    QString action = {};
    /// `<type>:<id>`.
    QString resource = {};
    QJsonObject metadata = {};
    AuditStatus status = AuditStatus::Success;
    /// ID of the access request, if the event concerns one. Otherwise the correlation ID of the
    /// call is used.
    std::optional<QUuid> correlationId = {};
    /// Set when the actor is not the caller, for example `system`.
    std::optional<QString> actor = {};
    /// Time until the decision, set on the vote that decided a request. Only for metrics, not
    /// stored.
    std::optional<std::chrono::milliseconds> decidedAfter = {};
};

/// Returns `user:<id>`.
[[nodiscard]] QString userResource(const QUuid &userId);
[[nodiscard]] QString jobResource(const QUuid &jobId);

/// The part of an audit row that metrics use.
struct WrittenRow
{
    QString actor = {};
    QString action = {};
    QString resource = {};
    QJsonObject metadata = {};
    AuditStatus status = AuditStatus::Success;
    std::optional<std::chrono::milliseconds> decidedAfter = {};
};

/// Called for every row after its commit, on the thread that committed it.
class AuditObserver
{
public:
    AuditObserver() = default;
    AuditObserver(const AuditObserver &) = delete;
    AuditObserver &operator=(const AuditObserver &) = delete;
    virtual ~AuditObserver() = default;
    /// Must not block.
    virtual void written(const WrittenRow &row) = 0;
};

class AuditLog
{
public:
    /// `observer` must outlive this object.
    explicit AuditLog(AuditObserver *observer = nullptr) : m_observer(observer) {}

    /// Writes the audit rows for a change, oldest event first. The same statement rereads the
    /// caller's rights, unless the change has already called `currentActor`. Returns the errors of
    /// `checkRightsKept`, in which case the transaction must be rolled back.
    [[nodiscard]] core::Result<void> append(storage::Transaction &tx,
                                            const domain::CallContext &call,
                                            std::span<const AuditEvent> events) const;

    /// Audits a rejected call as `denied`, with the error code in the metadata. This covers every
    /// 403 and every error with an `auditAction`, such as conflicting decisions and spent wraps.
    /// All other errors are ignored. Uses its own transaction. Rows are rate-limited per caller and
    /// minute, so that a caller who keeps getting rejected can't fill the database.
    void appendRefusal(const storage::Database &database, const domain::CallContext &call,
                       const core::Error &refusal) const;

    /// Writes one row in its own transaction, for rejections outside a unit of work.
    void appendAlone(const storage::Database &database, const domain::CallContext &call,
                     const AuditEvent &event) const;

    /// The owner of the transaction calls announce() after the commit, to report the written rows
    /// to the observer, or forget() after a rollback. The owner also calls forget() at the start,
    /// because an exception may have left rows behind.
    void announce() const;
    void forget() const;

private:
    /// Converts the events to rows, and remembers them for announce().
    [[nodiscard]] std::vector<api::AuditEvent> rowsOf(const domain::CallContext &call,
                                                      std::span<const AuditEvent> events) const;

    AuditObserver *m_observer;
    mutable TokenBuckets m_refusals{120};
};

} // namespace sb::services
