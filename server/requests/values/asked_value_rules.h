// Rules for values that somebody other than the requester enters.
#pragma once

#include "server/platform/common/caller.h"
#include "server/requests/access_request.h"
#include "shared/core/result.h"
#include "shared/core/secret_bytes.h"

namespace sb::domain {

/// Lifetime of a link, unless its request expires first.
inline constexpr qint64 linkSeconds = 3LL * 24 * 3600;

/// Validates the format of the address and the note. Fails with InvalidValue at `pointer`.
[[nodiscard]] core::Result<void> checkAsk(const api::ValueAsk &ask, const QString &pointer);

/// Returns whether the user was asked for one of the request's values, or has entered one.
[[nodiscard]] bool isSupplier(const api::AccessRequest &request, const QUuid &userId);
/// Like `isSupplier`, but the caller's API token, if any, must also allow entering the value. Such
/// a caller may comment on the request and decline it.
[[nodiscard]] bool actsAsSupplier(const api::AccessRequest &request, const Caller &actor);

/// Fails with WrongState while a value is missing.
[[nodiscard]] core::Result<void> checkHasValues(const api::AccessRequest &request);

/// Returns how many bytes a value of this size counts toward each limit. A value entered by someone
/// else is rounded down to whole KiB. Otherwise, a requester could use padding to work out its
/// length.
[[nodiscard]] qint64 countedBytes(const api::AccessRequest &request, const QString &keyName,
                                  qint64 bytes);

/// Validates an entered value by the same rules as the requester's own values. `bytesStored` is the
/// counted size of the request's other values. Fails with InvalidValue at `/value`.
[[nodiscard]] core::Result<void> checkEntered(const api::AccessRequest &request,
                                              const QString &keyName,
                                              const core::SecretBytes &value, qint64 bytesStored);

} // namespace sb::domain
