// Exchange of secret values with agents (docs/agent-protocol.md): fetch the values of a patch, get
// data keys, and post the values of a read.
#pragma once

#include "server/agents/job_repository.h"
#include "server/platform/crypto/kms.h"
#include "server/platform/transactions/fingerprint_key.h"
#include "server/platform/transactions/unit_of_work.h"
#include "server/requests/values/wrap_state.h"
#include "shared/crypto/dek_envelope.h"
#include "shared/crypto/sealed_envelope.h"

#include <optional>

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
    /// Value of the X-Claim-Id header, if sent.
    std::optional<QUuid> claimId = {};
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

private:
    using Lock = storage::jobs::Lock;

    struct Claimed
    {
        api::Job job = {};
        domain::SecretWrap wrap = {};
        domain::FetchKind kind = domain::FetchKind::First;
    };

    [[nodiscard]] core::Result<Claimed>
    fetchable(storage::Transaction &tx, const domain::CallContext &call, const QUuid &wrapId,
              const std::optional<QUuid> &claimId, Lock lock) const;
    [[nodiscard]] core::Result<FetchedWrap> open(storage::Transaction &tx, const QUuid &agentId,
                                                 const domain::SecretWrap &wrap) const;
    [[nodiscard]] core::Result<core::SecretBytes>
    openPosted(storage::Transaction &tx, const QUuid &agentId, const PostedWrap &posted) const;
    [[nodiscard]] core::Result<void> checkKey(storage::Transaction &tx,
                                              const domain::AccessRequest &request,
                                              const QString &keyName) const;
    [[nodiscard]] core::Result<StoredWrap> store(storage::Transaction &tx,
                                                 const domain::AccessRequest &request,
                                                 const QString &keyName,
                                                 const core::SecretBytes &value) const;

    const UnitOfWork &m_unitOfWork;
    crypto::Kms &m_kms;
    const FingerprintKey &m_fingerprintKey;
};

} // namespace sb::services
