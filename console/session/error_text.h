// Error messages for the user.
#pragma once

#include "shared/client/api_error.h"

namespace sb::console {

/// Returns one or two sentences. Names the field if the server did. Contains no secrets.
[[nodiscard]] QString problemText(const client::ApiError &error);

/// Returns the text for a password, a code or a login with the identity provider that was refused.
/// The server says which of them was wrong, and what else is possible.
[[nodiscard]] QString proofProblemText(const client::ApiError &error);

} // namespace sb::console
