// Rules for fetching and revealing values (invariant S3).
#pragma once

#include "server/requests/access_request.h"
#include "server/requests/values/secret_wrap.h"
#include "shared/api/job.h"
#include "shared/core/result.h"

#include <optional>

#include <QString>
#include <QUuid>

namespace sb::domain {

enum class FetchKind {
    First,
    /// The same claim fetches the value again, and sends its claim ID as proof.
    Refetch,
    /// A later claim of the same job fetches the value.
    Rearm,
};

/// Returns `wrap.retrieve`, `wrap.refetch` or `wrap.rearm`.
QString auditAction(FetchKind kind);

/// Checks that the holder of a patch job may fetch the value. The caller must have checked the
/// claim on `job`. `claimId` is the client's X-Claim-Id. Fails with 410 wrap_consumed or
/// wrap_expired.
core::Result<FetchKind> checkAgentFetch(const SecretWrap &wrap, const api::Job &job,
                                        const std::optional<QUuid> &claimId);

/// The part of `checkMayReveal` that doesn't depend on a value.
core::Result<void> checkIsReadyFor(const AccessRequest &request, const QUuid &userId);

/// Checks that the user may reveal the value of a read. `mark` is the digest of the call, or empty
/// if it cannot be repeated. Fails with:
/// - 404 not_found: the wrap belongs to another request or to a patch, or was replaced by a later
/// post
/// - 403 forbidden: the user is not the requester
/// - 409 not_ready: the request is not executed yet
/// - 410 wrap_consumed or wrap_expired
core::Result<void> checkMayReveal(const SecretWrap &wrap, const AccessRequest &request,
                                  const QUuid &userId, const QByteArray &mark);

/// Returns whether the request's ciphertexts are destroyed when it reaches this status.
bool shredsWraps(RequestType type, RequestStatus status);

} // namespace sb::domain
