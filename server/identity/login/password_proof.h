// The password and second-factor code from the body of a call that requires reauthentication.
#pragma once

#include "server/platform/http/request.h"
#include "shared/core/secret_bytes.h"

namespace sb::handlers {

struct PasswordProof
{
    core::SecretBytes password = {};
    core::SecretBytes code = {};
};

enum class CodeIs { Optional, Required };

/// Reads `password` and `code`. An invalid body ends the call (server/platform/http/refusal.h).
[[nodiscard]] PasswordProof passwordProofFrom(const http::Request &request, CodeIs code);

} // namespace sb::handlers
