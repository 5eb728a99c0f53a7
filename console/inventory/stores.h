// The rows on the stores page.
#pragma once

#include "console/tables/table_model.h"
#include "shared/api/store.h"

class QDialog;

namespace sb::console {

class Session;

/// A store, or an agent that doesn't serve any. An agent's row uses the agent's ID and name.
struct StoreRow : api::Store
{
    bool isAgent = false;
    std::vector<api::Agent> servedBy = {};

    bool operator==(const StoreRow &) const = default;
};

[[nodiscard]] std::vector<Column<StoreRow>> storeColumns();

[[nodiscard]] QDialog *renameStore(Session &session, const api::Store &store,
                                   QWidget *parent = nullptr);

} // namespace sb::console
