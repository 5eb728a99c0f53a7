// Reveals the values of an executed read to its requester, each one only once.
#pragma once

#include "server/platform/crypto/kms.h"
#include "server/platform/transactions/unit_of_work.h"
#include "server/requests/access_request.h"
#include "server/requests/values/secret_wrap.h"
#include "shared/api/reveal_selection.h"
#include "shared/core/secret_bytes.h"

#include <span>
#include <vector>

namespace sb::services {

struct RevealedWrap
{
    QUuid wrapId = {};
    QUuid requestId = {};
    QString keyName = {};
    core::SecretBytes value = {};
    /// SHA-256 of the value in lower-case hex. It is computed for this response and never stored.
    QByteArray contentHash = {};
    std::optional<api::ValueType> type = {};
};

struct RevealedPage
{
    std::vector<RevealedWrap> values = {};
    /// The selected values that this page doesn't contain.
    std::vector<api::RevealSelection> remaining = {};
};

class WrapReveal
{
public:
    WrapReveal(const UnitOfWork &unitOfWork, crypto::Kms &kms)
        : m_unitOfWork(unitOfWork), m_kms(kms)
    {}

    /// Lists the wraps of the caller's own request without ciphertext, oldest first. Returns
    /// NotFound for requests that the caller may not see, and Forbidden for requests of other
    /// users. With `withSet`, a member of a set of reads stands for all of its executed members.
    [[nodiscard]] core::Result<std::vector<domain::SecretWrap>>
    list(const domain::CallContext &call, const QUuid &requestId, bool withSet = false) const;

    /// Decrypts the value, then consumes and shreds the wrap in the same transaction. Only one of
    /// several concurrent calls gets the value.
    ///
    /// If the idempotency key `key` is set, the encrypted value is kept for one minute. During that
    /// time, the same login can get it again by retrying with the same key.
    ///
    /// Returns NotFound (also for the values of a patch), Forbidden, WrapConsumed or WrapExpired.
    /// Returns FreshLoginRequired if the workflow requires a fresh login, and NotReady before the
    /// request is executed. Returns Unavailable, without consuming the value, when the KMS is
    /// unavailable. For the values of a signed order, returns SignatureRequired unless `isSealed`
    /// is set, because a client that can't unseal them would just use them up.
    [[nodiscard]] core::Result<RevealedWrap> reveal(const domain::CallContext &call,
                                                    const QUuid &requestId, const QUuid &wrapId,
                                                    const QByteArray &key = {},
                                                    bool isSealed = false) const;

    /// Like `reveal`, for many values. Checks all of them, but only reveals as many as fit into a
    /// page. If any check fails, nothing is consumed.
    ///
    /// A retry with the same `key` returns the values that were revealed with it, and no others.
    [[nodiscard]] core::Result<RevealedPage>
    revealPage(const domain::CallContext &call, std::span<const api::RevealSelection> selections,
               const QByteArray &key) const;

    /// Returns the error that `reveal` would return, if any, without consuming the value.
    [[nodiscard]] core::Result<void> probe(const domain::CallContext &call, const QUuid &requestId,
                                           const QUuid &wrapId) const;

private:
    const UnitOfWork &m_unitOfWork;
    crypto::Kms &m_kms;
};

} // namespace sb::services
