// A secret's full history, as a table that can be searched and exported.
#pragma once

#include "console/pages/page.h"
#include "shared/api/secret_details.h"

#include <QDialog>

namespace sb::console {

/// Returns a dialog that deletes itself when closed. `page` is used to open an entry's request.
[[nodiscard]] QDialog *showSecretHistory(Session &session, const api::SecretDetails &secret,
                                         Page &page);

} // namespace sb::console
