// Executes a call with an Idempotency-Key only once, and replays its response for repeated calls.
// The response is stored in the same transaction as the call's changes.
#pragma once

#include "server/platform/transactions/fingerprint_key.h"
#include "server/platform/transactions/unit_of_work.h"

#include <functional>

namespace sb::services {

struct IdempotentCall
{
    /// Value of the header: 1 to 255 visible ASCII characters.
    QString key = {};
    QString method = {};
    QString path = {};
    QByteArray body = {};
    /// The response contains a secret and is never stored, so a repeated call is rejected.
    bool isSecret = false;
};

struct CallResponse
{
    int status = 0;
    QByteArray body = {};
    /// ID of the created or changed resource, returned when a repeated call is rejected.
    QString resourceId = {};
    /// Value of the ETag header, or empty.
    QString entityTag = {};
    bool isReplayed = false;
};

class IdempotentCalls
{
public:
    /// All references must outlive this object. `observer` may be null.
    IdempotentCalls(const storage::Database &database, const FingerprintKey &fingerprints,
                    const AuditLog &auditLog, CommitObserver *observer)
        : m_database(database), m_fingerprints(fingerprints), m_auditLog(auditLog),
          m_observer(observer)
    {}

    /// Calls `run` unless a response is already stored. Everything that `run` writes through
    /// UnitOfWork is committed together with the response. Errors are not stored. If one of its
    /// writes fails, `run` must fail too.
    ///
    /// Returns InProgress if an identical call is still running after 5 s. Returns
    /// IdempotencyMismatch if the key was used with a different body. Returns AlreadyDone if the
    /// stored call returned a secret.
    [[nodiscard]] core::Result<CallResponse>
    perform(const domain::CallContext &call, const IdempotentCall &wanted,
            const std::function<core::Result<CallResponse>()> &run) const;

private:
    [[nodiscard]] core::Result<CallResponse>
    performOnce(const domain::CallContext &call, const IdempotentCall &wanted,
                const std::function<core::Result<CallResponse>()> &run) const;

    const storage::Database &m_database;
    const FingerprintKey &m_fingerprints;
    const AuditLog &m_auditLog;
    CommitObserver *m_observer;
};

} // namespace sb::services
