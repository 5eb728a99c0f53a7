// Audits failed authentication. Each combination of subject and address gets at most one row per
// minute, which includes the number of attempts that didn't get a row of their own.
#pragma once

#include "server/identity/login/failed_attempt_repository.h"
#include "server/platform/transactions/fingerprint_key.h"
#include "server/platform/transactions/unit_of_work.h"

namespace sb::services {

class FailedAttempts
{
public:
    FailedAttempts(const UnitOfWork &unitOfWork, const FingerprintKey &key)
        : m_unitOfWork(unitOfWork), m_key(key)
    {}

    /// Counts an attempt. `subject` is the target of the attempt, such as an email address or an
    /// agent ID. Only its keyed fingerprint is stored. Callers must limit how many subjects a
    /// client can make up, because each one can leave a permanent row.
    ///
    /// The first attempt in a minute writes `event` with the status `denied` and the actor
    /// `anonymous`.
    void record(const domain::CallContext &call, const QString &subject, AuditEvent event) const;

private:
    const UnitOfWork &m_unitOfWork;
    const FingerprintKey &m_key;
};

/// Returns audit events for the attempts that are still unreported because no later attempt
/// followed.
[[nodiscard]] std::vector<AuditEvent> unreportedEvents(const storage::FinishedAttempts &finished);

} // namespace sb::services
