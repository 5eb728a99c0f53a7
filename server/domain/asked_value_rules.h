// Rules for values that somebody other than the requester enters.
#pragma once

#include "server/domain/access_request.h"
#include "shared/core/result.h"
#include "shared/core/secret_bytes.h"

namespace sb::domain {

/// Unless its request expires earlier.
inline constexpr qint64 linkSeconds = 3LL * 24 * 3600;

/// Checks the form of the address and the note. Fails with InvalidValue at `pointer`.
[[nodiscard]] core::Result<void> checkAsk(const api::ValueAsk &ask, const QString &pointer);

/// Returns whether the user is asked for a value of the request, or has entered one.
[[nodiscard]] bool isSupplier(const api::AccessRequest &request, const QUuid &userId);

/// Fails with WrongState while a value is missing.
[[nodiscard]] core::Result<void> checkHasValues(const api::AccessRequest &request);

/// Checks an entered value by the rules for the requester's own. `bytesStored` is the size of the
/// request's other values. Fails with InvalidValue at `/value`.
[[nodiscard]] core::Result<void> checkEntered(const api::AccessRequest &request,
                                              const QString &keyName,
                                              const core::SecretBytes &value, qint64 bytesStored);

} // namespace sb::domain
