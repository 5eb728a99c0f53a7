// Exchange of secret values with agents (docs/agent-protocol.md): hands out the values of a patch,
// and stores the values of a read. Both work for one value, or for all values of a job at once.
#pragma once

#include "server/agents/job_repository.h"
#include "server/execution/job_queue.h"
#include "server/platform/crypto/kms.h"
#include "server/platform/transactions/fingerprint_key.h"
#include "server/platform/transactions/unit_of_work.h"
#include "server/requests/values/wrap_state.h"
#include "shared/crypto/dek_envelope.h"
#include "shared/crypto/sealed_envelope.h"

#include <optional>
#include <span>
#include <vector>

#include <QUuid>

namespace sb::services {

struct FetchedWrap
{
    QUuid wrapId = {};
    QUuid requestId = {};
    QString keyName = {};
    /// Exactly one of the two is set. Agents with a registered public key get `sealed`.
    std::optional<core::SecretBytes> value = {};
    std::optional<crypto::SealedEnvelope> sealed = {};
    int byteLength = 0;
    /// SHA-256 of the plaintext in lower-case hex. It is computed for this response and never
    /// stored.
    QByteArray contentHash = {};
};

struct PostedWrap
{
    QUuid requestId = {};
    QString keyName = {};
    /// Exactly one of the two is set.
    std::optional<core::SecretBytes> value = {};
    std::optional<crypto::DekEnvelope> envelope = {};
    std::optional<api::ValueType> type = {};
    /// Value of the X-Claim-Id header, if sent.
    std::optional<QUuid> claimId = {};
};

/// One claim of a job, as the caller names it.
struct ClaimOfJob
{
    QUuid jobId = {};
    QUuid claimId = {};
};

/// A value of a read, encrypted with the data key of its claim.
struct ValueOfRead
{
    QString keyName = {};
    crypto::DekEnvelope envelope = {};
    std::optional<api::ValueType> type = {};
};

struct StoredWrap
{
    QUuid wrapId = {};
    QUuid requestId = {};
    QString keyName = {};
    int byteLength = 0;
    QByteArray contentHash = {};
    core::Timestamp expiresAt = {};
};

class WrapExchange
{
public:
    WrapExchange(const UnitOfWork &unitOfWork, crypto::Kms &kms,
                 const FingerprintKey &fingerprintKey)
        : m_unitOfWork(unitOfWork), m_kms(kms), m_fingerprintKey(fingerprintKey)
    {}

    /// Returns one value of a patch to the agent that holds an active claim on the patch's job. The
    /// value is decrypted and sealed before it is marked as fetched, in one transaction. Returns
    /// NotFound if the agent never held the job. Other errors are ClaimLost, WrongState,
    /// WrapConsumed and WrapExpired.
    [[nodiscard]] core::Result<FetchedWrap> fetch(const domain::CallContext &call,
                                                  const QUuid &wrapId,
                                                  const std::optional<QUuid> &claimId) const;

    /// Returns the error that `fetch` would return, if any, without changing anything.
    [[nodiscard]] core::Result<void> probe(const domain::CallContext &call, const QUuid &wrapId,
                                           const std::optional<QUuid> &claimId) const;

    /// Returns a data key for one value. It is valid for 10 min and only for this agent.
    [[nodiscard]] core::Result<crypto::DataKey> issueDek(const domain::CallContext &call) const;

    /// Stores one value of a read. A later value for the same key replaces it.
    [[nodiscard]] core::Result<StoredWrap> post(const domain::CallContext &call,
                                                const PostedWrap &posted) const;

    /// Like `fetch`, for all of a patch's values after the first `offset`. Returns at most 2 MiB.
    /// Fails with NotFound, ClaimLost, WrongState, WrapConsumed or WrapExpired.
    [[nodiscard]] core::Result<std::vector<FetchedWrap>>
    fetchAll(const domain::CallContext &call, const ClaimOfJob &claim, int offset) const;

    /// Returns the error that `fetchAll` would return for the claim, without changing anything.
    [[nodiscard]] core::Result<void> probeAll(const domain::CallContext &call,
                                              const ClaimOfJob &claim) const;

    /// JobQueue::recordWrite and `fetchAll` in one transaction.
    [[nodiscard]] core::Result<std::vector<FetchedWrap>>
    recordWriteAndFetch(const JobQueue &jobs, const domain::CallContext &call,
                        const ClaimOfJob &claim, const storage::WriteRecord &record) const;

    /// Returns the data key for the values of a claimed read, sealed to `publicKey`. Needs neither
    /// the database nor the KMS. Returns InvalidValue for an unusable public key.
    [[nodiscard]] core::Result<crypto::SealedEnvelope>
    sealedDataKey(const QUuid &claimId, const QByteArray &publicKey) const;

    /// Like `post`, for several values. Stores all of them or none.
    [[nodiscard]] core::Result<void> postAll(const domain::CallContext &call,
                                             const ClaimOfJob &claim,
                                             std::span<const ValueOfRead> values) const;

    /// `postAll` and JobQueue::complete in one transaction. A repeated call changes nothing.
    [[nodiscard]] core::Result<void>
    postAndComplete(const JobQueue &jobs, const domain::CallContext &call, const ClaimOfJob &claim,
                    std::span<const ValueOfRead> values, const JobOutcome &outcome) const;

private:
    /// Values for an agent, with one audit event each.
    using HandedOut = Audited<std::vector<FetchedWrap>>;

    /// The caller must have locked the job and the wraps.
    [[nodiscard]] core::Result<HandedOut> handOut(storage::Transaction &tx, const api::Job &job,
                                                  const std::optional<QUuid> &claimId,
                                                  std::span<const domain::SecretWrap> wraps) const;
    [[nodiscard]] core::Result<core::SecretBytes>
    openPosted(storage::Transaction &tx, const QUuid &agentId, const PostedWrap &posted) const;
    /// The caller must have locked the job and its request.
    [[nodiscard]] core::Result<std::vector<AuditEvent>>
    receive(storage::Transaction &tx, const domain::CallContext &call, const api::Job &job,
            const QUuid &claimId, std::span<const ValueOfRead> values) const;

    const UnitOfWork &m_unitOfWork;
    crypto::Kms &m_kms;
    const FingerprintKey &m_fingerprintKey;
};

} // namespace sb::services
