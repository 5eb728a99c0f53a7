// Accepts the values that a requester asked others for, either from a colleague or through a link.
#pragma once

#include "server/platform/common/token_buckets.h"
#include "server/platform/crypto/kms.h"
#include "server/requests/decide/request_dispatch.h"
#include "server/requests/values/request_asks.h"
#include "server/requests/values/secret_wrap.h"
#include "server/requests/values/value_checker.h"
#include "shared/crypto/random_source.h"

namespace sb::services {

struct CreatedLink
{
    api::ValueLink link = {};
    core::SecretBytes url = {};
};

struct SuppliedValue
{
    core::SecretBytes value = {};
    /// The JSON pointer to the value in the body.
    QString pointer = {};
    /// Refuse the value if the value checks find a problem in it.
    bool refusesProblems = false;
};

class ValueSupply
{
public:
    /// Per-minute limit on link calls from one address, enforced separately on each server.
    static constexpr int linkCallsPerMinute = 30;

    ValueSupply(const UnitOfWork &unitOfWork, crypto::Kms &kms, crypto::RandomSource &random,
                AskCapabilities means, ValueChecker checker = {})
        : m_unitOfWork(unitOfWork), m_kms(kms), m_random(random), m_capabilities(std::move(means)),
          m_checker(checker)
    {}

    [[nodiscard]] core::Result<std::vector<api::WantedValue>>
    listWanted(const domain::CallContext &call) const;
    /// Returns NotFound unless the request is waiting for the caller to enter this key. Can also
    /// return InvalidValue, PreconditionFailed, RateLimited or Unavailable.
    [[nodiscard]] core::Result<void> enter(const domain::CallContext &call, const QUuid &requestId,
                                           const QString &keyName,
                                           const SuppliedValue &supplied) const;

    /// Creates a link for entering the key's value, replacing any earlier one. Only the requester
    /// may call this. Returns NotFound, Forbidden, InvalidValue or WrongState.
    [[nodiscard]] core::Result<CreatedLink> createLink(const domain::CallContext &call,
                                                       const QUuid &requestId,
                                                       const QString &keyName) const;
    /// Returns what the link asks for, without changing anything. Fails with RateLimited, or with
    /// an identical NotFound for every unusable link.
    [[nodiscard]] core::Result<api::WantedValue> openLink(const domain::CallContext &call,
                                                          const core::SecretBytes &token) const;
    /// Enters a value through a link, which is consumed only on success. Returns the errors of
    /// `openLink` and `enter`.
    [[nodiscard]] core::Result<void> enterByLink(const domain::CallContext &call,
                                                 const core::SecretBytes &token,
                                                 const SuppliedValue &supplied) const;

private:
    /// A key of a request, and who is supplying its value.
    struct Offer
    {
        QUuid requestId = {};
        QString keyName = {};
        /// Empty if the supplier is a colleague, in which case they are the caller.
        QByteArray linkHash = {};
    };

    [[nodiscard]] core::Result<api::WantedValue> findLink(const domain::CallContext &call,
                                                          const QByteArray &linkHash) const;
    [[nodiscard]] core::Result<void> accept(const domain::CallContext &call, const Offer &offer,
                                            const SuppliedValue &supplied) const;
    /// Returns the request if it is waiting for this offer and can accept the value.
    [[nodiscard]] core::Result<domain::AccessRequest> claim(storage::Transaction &tx,
                                                            const domain::CallContext &call,
                                                            const Offer &offer,
                                                            const core::SecretBytes &value) const;
    [[nodiscard]] std::vector<AuditEvent> store(storage::Transaction &tx,
                                                const domain::CallContext &call,
                                                domain::AccessRequest request,
                                                const domain::SecretWrap &wrap) const;

    const UnitOfWork &m_unitOfWork;
    crypto::Kms &m_kms;
    crypto::RandomSource &m_random;
    AskCapabilities m_capabilities;
    ValueChecker m_checker;
    mutable TokenBuckets m_linkCalls{linkCallsPerMinute};
    RequestDispatch m_dispatch;
};

} // namespace sb::services
