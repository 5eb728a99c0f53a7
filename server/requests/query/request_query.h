// Reads requests. A request that the caller may not see is reported as not found.
#pragma once

#include "server/platform/transactions/unit_of_work.h"
#include "server/requests/access_request_repository.h"
#include "server/requests/query/request_warnings_repository.h"

namespace sb::services {

class RequestQuery
{
public:
    explicit RequestQuery(const UnitOfWork &unitOfWork) : m_unitOfWork(unitOfWork) {}

    /// Returns the request with its approvals, warnings and history, and with what the caller can
    /// do. Also returns NotFound for requests that the caller may not see.
    [[nodiscard]] core::Result<api::AccessRequest> get(const domain::CallContext &call,
                                                       const QUuid &id) const;
    /// Lists requests, newest first, without approvals and warnings.
    [[nodiscard]] core::Result<domain::Page<api::AccessRequest>>
    list(const domain::CallContext &call, const storage::RequestFilter &filter,
         const domain::PageRequest &page) const;

    /// Like `get`, but with everything that is stored, without the history, and in a transaction
    /// that may have changed the request.
    [[nodiscard]] core::Result<domain::AccessRequest>
    details(storage::Transaction &tx, const domain::CallContext &call, const QUuid &id) const;
    /// The same for a request that the caller has submitted in this transaction and that waits for
    /// votes. Does not read it again.
    [[nodiscard]] domain::AccessRequest detailsOfNew(storage::Transaction &tx,
                                                     const domain::CallContext &call,
                                                     const domain::AccessRequest &submitted) const;

private:
    [[nodiscard]] core::Result<api::AccessRequest> find(const domain::CallContext &call,
                                                        const QUuid &id) const;
    [[nodiscard]] static domain::AccessRequest complete(storage::OpenedRequest opened,
                                                        const domain::Caller &caller,
                                                        const storage::RequestWarnings &standing);
    static void addActions(const domain::Caller &caller, storage::OpenedRequest &opened,
                           const domain::ValueTraces &values);
    static void addWarnings(storage::OpenedRequest &opened,
                            const storage::RequestWarnings &standing);

    const UnitOfWork &m_unitOfWork;
};

} // namespace sb::services
