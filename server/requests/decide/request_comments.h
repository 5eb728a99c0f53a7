// Comments on a request. They have no effect on the decision.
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

    /// Adds a comment and notifies the other side. Returns NotFound, Forbidden, NotPending,
    /// InvalidValue, or WrongState if the caller has reached the comment limit.
    [[nodiscard]] core::Result<api::Comment> add(const domain::CallContext &call,
                                                 const QUuid &requestId, const QString &text) const;
    /// Lists comments, oldest first. Anyone who may see the request gets all of them, and
    /// colleagues who supply a value get a subset.
    [[nodiscard]] core::Result<std::vector<api::Comment>> list(const domain::CallContext &call,
                                                               const QUuid &requestId) const;
    /// Replaces a text with a removal notice. For TextPart::Comment, `commentId` identifies a
    /// comment or a vote. Returns NotFound or Forbidden.
    [[nodiscard]] core::Result<void> redact(const domain::CallContext &call, const QUuid &requestId,
                                            domain::TextPart part,
                                            const std::optional<QUuid> &commentId) const;

private:
    const UnitOfWork &m_unitOfWork;
    bool m_hasMailServer;
};

} // namespace sb::services
