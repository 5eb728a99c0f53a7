// Error messages for the user.
#pragma once

#include "shared/client/api_error.h"

namespace sb::console {

/// Describes the error in one or two sentences, naming the field if the server did. The text never
/// contains secrets.
[[nodiscard]] QString problemText(const client::ApiError &error);

/// Returns the message for a refused password, code or identity provider login. The server's
/// message says which one was wrong, and what the alternatives are.
[[nodiscard]] QString proofProblemText(const client::ApiError &error);

} // namespace sb::console
