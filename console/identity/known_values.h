// The server's report of the secret values that a user knows. When that user leaves the
// organization, any values that are still in use must be replaced.
#pragma once

#include "console/pages/page.h"
#include "console/tables/table_model.h"
#include "shared/api/known_value.h"
#include "shared/api/user.h"

#include <QDialog>

namespace sb::console {

[[nodiscard]] std::vector<Column<api::KnownValue>> knownValueColumns();
/// True if the signed-in user may read the audit trail and all requests.
[[nodiscard]] bool seesKnownValues(const Session &session);
/// Returns a banner that shows how many values the user knows, with a button that opens
/// `showKnownValues`.
[[nodiscard]] QWidget *knownValuesNote(const PageContext &context, const api::User &user,
                                       QWidget *parent);
/// Returns a dialog that lists the values, most urgent first, and offers to request new ones.
[[nodiscard]] QDialog *showKnownValues(const PageContext &context, const api::User &user,
                                       QWidget *parent = nullptr);

} // namespace sb::console
