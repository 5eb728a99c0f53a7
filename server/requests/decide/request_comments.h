// Questions and answers about a request. They decide nothing.
#pragma once

#include "server/platform/transactions/unit_of_work.h"
#include "server/requests/decide/comment_rules.h"

namespace sb::services {

class RequestComments
{
public:
    RequestComments(const UnitOfWork &unitOfWork, bool hasMailServer)
        : m_unitOfWork(unitOfWork), m_hasMailServer(hasMailServer)
    {}

    /// Adds a comment, and a message to the other side. Returns NotFound, Forbidden, NotPending,
    /// InvalidValue, or WrongState if the caller has written too many.
    [[nodiscard]] core::Result<api::Comment> add(const domain::CallContext &call,
                                                 const QUuid &requestId, const QString &text) const;
    /// For everybody who may see the request, and in part for colleagues who supply a value. Oldest
    /// first.
    [[nodiscard]] core::Result<std::vector<api::Comment>> list(const domain::CallContext &call,
                                                               const QUuid &requestId) const;
    /// Replaces a text by a remark. `commentId` names a comment or a vote, for that part. Returns
    /// NotFound or Forbidden.
    [[nodiscard]] core::Result<void> redact(const domain::CallContext &call, const QUuid &requestId,
                                            domain::TextPart part,
                                            const std::optional<QUuid> &commentId) const;

private:
    const UnitOfWork &m_unitOfWork;
    bool m_hasMailServer;
};

} // namespace sb::services
