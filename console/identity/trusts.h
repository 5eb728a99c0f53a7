// Trusts, which let pipelines sign in as a service account.
#pragma once

#include "console/pages/record.h"
#include "shared/api/trust.h"

namespace sb::console {

/// `session` must outlive the result.
[[nodiscard]] Record<api::Trust> trusts(Session &session, const api::User &account);

} // namespace sb::console
