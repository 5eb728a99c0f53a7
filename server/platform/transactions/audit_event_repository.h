// Table audit_events: append-only.
#pragma once

#include "server/platform/common/key_page.h"
#include "server/platform/common/page.h"
#include "server/platform/database/transaction.h"
#include "server/platform/transactions/caller_repository.h"
#include "shared/api/audit_event.h"

#include <optional>
#include <span>

namespace sb::storage {

/// Action of the audit event that records an archive. These events are never archived themselves.
inline const QString archiveAction = QStringLiteral("archive.create");
/// Action of the audit event that records a database restore. It marks the end of the period that
/// was lost.
inline const QString restoreAction = QStringLiteral("database.restore");

/// All filters match exactly. An unset filter matches everything.
struct AuditFilter
{
    std::optional<QString> actor = {};
    std::optional<QString> action = {};
    std::optional<QString> resource = {};
    std::optional<QUuid> correlationId = {};
    /// Inclusive.
    std::optional<core::Timestamp> since = {};
    /// Exclusive.
    std::optional<core::Timestamp> until = {};
    /// Matches the events of this secret and of its requests.
    std::optional<QUuid> secretId = {};
    /// Omits the routine steps that agents and the server perform for every successful job.
    bool withoutJobSteps = false;
};

/// SQL condition for AuditFilter::withoutJobSteps, bound as `:without_steps`.
inline const QString isNoJobStep = QStringLiteral(uR"(
    NOT (:without_steps::boolean AND status = 'success'
         AND (action IN ('job.enqueue', 'job.claim', 'job.renew', 'job.write', 'job.complete', 'wrap.create', 'dek.issue', 'secret.inspect')
              OR action = 'request.transition' AND metadata @> '{"target": "executed"}'
              OR action = 'wrap.retrieve' AND starts_with(actor, 'agent:'))))");

/// SQL condition for AuditFilter::secretId, bound as `:secret`.
inline const QString isOfSecret = QStringLiteral(uR"(
    (:secret::uuid IS NULL OR resource = ANY (ARRAY(SELECT 'secret:' || unnest(sb_same_secrets(:secret))))
     OR correlation_id = ANY (ARRAY(SELECT id FROM access_requests WHERE secret_id = ANY (sb_same_secrets(:secret))))))");

/// Returns a SQL expression for the ID in `e.actor`, or NULL if the actor is of a different kind.
/// We use LIKE to check the lengths of the UUID's groups, because a regular expression with
/// repetition counts takes three times as long.
inline QString idOfActor(const QString &kind)
{
    return QStringLiteral(uR"(
        CASE WHEN e.actor LIKE '%1:________-____-____-____-____________'
              AND e.actor ~ '^%1:[0-9a-f]+(-[0-9a-f]+){4}$' THEN right(e.actor, 36)::uuid END)")
        .arg(kind);
}

/// Joins the user (u), agent (a) or SCIM token (s) that `e.actor` refers to.
inline const QString joinActors =
    QStringLiteral(" LEFT JOIN users u ON u.id = %1 LEFT JOIN agents a ON a.id = %2"
                   " LEFT JOIN scim_tokens s ON s.id = %3")
        .arg(idOfActor(QStringLiteral("user")), idOfActor(QStringLiteral("agent")),
             idOfActor(QStringLiteral("scim_token")));

/// Returns the SELECT list for the event `e`, whose `api_call_id` must be aliased as
/// `request_id`.
[[nodiscard]] QString auditEventColumns();
/// Reads the columns of `auditEventColumns`, plus the actor's name from `actor_display`.
[[nodiscard]] api::AuditEvent auditEventFrom(const Row &row);

namespace audit_events {

/// Inserts the events, which must be ordered oldest first. The database sets the order and time,
/// and each event gets a new ID. A null correlation ID is replaced with a random one.
/// The statement is only queued (see Transaction::send).
void insert(Transaction &tx, std::span<const api::AuditEvent> events);
/// Like `insert`, but also returns the rights of the caller's session or token. They are read after
/// the insert is done waiting for any locks. Returns nullopt if the session or token has ended.
[[nodiscard]] std::optional<LoginRights>
insertAndFindRights(Transaction &tx, std::span<const api::AuditEvent> events,
                    const domain::Caller &caller);
/// Newest first, with keyset pagination on (occurred_at, id).
[[nodiscard]] domain::Page<api::AuditEvent> list(Transaction &tx, const AuditFilter &filter,
                                                 const domain::PageRequest &page);
/// Lists every actor once, sorted by the actor's text.
[[nodiscard]] domain::KeyPage<api::AuditActor> listActors(Transaction &tx,
                                                          const domain::KeyPageRequest &page);

} // namespace audit_events

} // namespace sb::storage
