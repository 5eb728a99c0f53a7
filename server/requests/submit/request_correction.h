// The submission steps that replace one of the requester's own open requests.
#pragma once

#include "server/platform/crypto/kms.h"
#include "server/platform/transactions/unit_of_work.h"
#include "server/requests/request_stop.h"
#include "server/requests/values/secret_wrap.h"
#include "server/requests/values/value_checker.h"

#include <vector>

namespace sb::services {

struct Submission;
struct SubmittedValue;

class RequestCorrection
{
public:
    RequestCorrection(const UnitOfWork &unitOfWork, crypto::Kms &kms, ValueChecker checker)
        : m_unitOfWork(unitOfWork), m_kms(kms), m_checker(checker)
    {}

    /// Decrypts the values that the correction carries over from the corrected request. Call this
    /// before the transaction, so that no locks are held while waiting on a slow KMS. Returns
    /// NotFound, Forbidden, NotPending, InvalidValue or Unavailable.
    [[nodiscard]] core::Result<std::vector<SubmittedValue>>
    openKept(const domain::CallContext &call, const Submission &submission) const;

    /// Withdraws the corrected request in the transaction that then stores `correction`. Locks the
    /// corrected request, and checks again that the caller may correct it. Refuses kept values if
    /// `correction` is for another secret. In a set, `correction` takes the corrected request's
    /// place.
    [[nodiscard]] core::Result<AuditEvent> withdraw(storage::Transaction &tx,
                                                    const domain::CallContext &call,
                                                    const Submission &submission,
                                                    domain::AccessRequest &correction) const;

private:
    [[nodiscard]] core::Result<domain::AccessRequest>
    findCorrectable(storage::Transaction &tx, const domain::CallContext &call,
                    const QUuid &id) const;
    /// Returns the wraps of the kept values, in the order of the submission.
    [[nodiscard]] core::Result<std::vector<domain::SecretWrap>>
    findKept(storage::Transaction &tx, const domain::CallContext &call,
             const Submission &submission) const;

    const UnitOfWork &m_unitOfWork;
    crypto::Kms &m_kms;
    ValueChecker m_checker;
    RequestStop m_stop;
};

} // namespace sb::services
