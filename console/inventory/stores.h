// The rows of the page of stores.
#pragma once

#include "console/tables/table_model.h"
#include "shared/api/store.h"

class QDialog;

namespace sb::console {

class Session;

/// A store, or an agent that serves none. Such a row has the ID and the name of the agent.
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
