// Inventory of the secrets that agents discovered.
#pragma once

#include "server/inventory/secret_repository.h"
#include "server/platform/common/scope_match.h"
#include "server/platform/transactions/unit_of_work.h"

#include <vector>

namespace sb::services {

/// Returns which secrets the identity may list, limited by its token.
[[nodiscard]] storage::SecretViewer secretViewerOf(const domain::Caller &identity);

/// Returns whether the place's path is also a folder. To keep hidden folders hidden, this is only
/// true if the identity may list the first secret in the folder.
[[nodiscard]] bool isVisibleFolder(storage::Transaction &tx, const domain::Caller &identity,
                                   const domain::ScopeTarget &place);

class SecretInventory
{
public:
    explicit SecretInventory(const UnitOfWork &unitOfWork) : m_unitOfWork(unitOfWork) {}

    /// Lists the secrets that the caller may see. Returns InvalidQuery when `after` names no
    /// secret.
    [[nodiscard]] core::Result<storage::SecretPage>
    list(const domain::CallContext &call, const storage::SecretFilter &filter,
         const storage::SecretPageRequest &page) const;
    /// Returns NotFound if the secret doesn't exist or the caller may not see it.
    [[nodiscard]] core::Result<api::DiscoveredSecret> get(const domain::CallContext &call,
                                                          const QUuid &id) const;
    [[nodiscard]] api::SecretsSummary summary(const domain::CallContext &call) const;

private:
    /// Sets the project, the environment, the due date and the tags of each secret.
    void describe(storage::Transaction &tx, std::vector<storage::ListedSecret> &secrets) const;

    const UnitOfWork &m_unitOfWork;
};

} // namespace sb::services
