// The reason why a call failed: no answer, an error answer of the server (docs/errors.md), or an
// answer that the client cannot use.
#pragma once

#include "shared/client/http_message.h"
#include "shared/core/error.h"

#include <tl/expected.hpp>
#include <utility>

#include <QString>

namespace sb::client {

struct ApiError
{
    enum class Kind {
        /// No complete answer arrived. The server may or may not have done the work.
        Unreachable,
        /// The server answered with a status of 4xx or 5xx.
        Refused,
        /// The answer violates the API: a redirect, broken JSON, or a body that is too long.
        Malformed,
        /// The caller cancelled the call.
        Cancelled,
    };

    Kind kind = Kind::Unreachable;
    /// 0 when no answer arrived.
    int status = 0;
    /// Error code as the server sent it, even if this program does not have it. Empty without an
    /// answer.
    QString codeName = {};
    /// `code` is the one that `codeName` names, else the nearest one for the status. Message,
    /// details and Retry-After come from the server.
    core::Error error = {};
    /// Id under which the server logged the call. Without an answer, the id that the client sent.
    QString correlationId = {};
    /// The untrusted certificate (DER) that the server presented. No request was sent in that case.
    QByteArray refusedCertificate = {};

    /// True if a retry may succeed: no answer, 429, or 5xx except 501.
    [[nodiscard]] bool isTransient() const;
    /// True if the server is unavailable: no answer, 503 from the server, or 502 or 504 from a
    /// proxy.
    [[nodiscard]] bool isServerAway() const;
    /// One line for users and logs, without secrets: `409 claim_lost: the claim is gone`.
    [[nodiscard]] QString toText() const;

    static ApiError unreachable(const QString &message);
    static ApiError malformed(const QString &message, int status);
    static ApiError cancelled();
};

/// Reads an error from a 4xx or 5xx answer: from its problem+json body, else from the status alone.
[[nodiscard]] ApiError refusalOf(const HttpResponse &response);

/// A value or an ApiError. Code that ignores an ApiResult does not compile.
template <typename T> class [[nodiscard]] ApiResult : public tl::expected<T, ApiError>
{
public:
    using Base = tl::expected<T, ApiError>;
    using Base::Base;

    ApiResult(Base base) : Base(std::move(base)) {}
};

[[nodiscard]] inline tl::unexpected<ApiError> apiFailure(ApiError error)
{
    return tl::unexpected<ApiError>(std::move(error));
}

/// Forwards the error of a failed ApiResult, whatever its value type.
template <typename T> [[nodiscard]] tl::unexpected<ApiError> apiFailure(const ApiResult<T> &failed)
{
    return tl::unexpected<ApiError>(failed.error());
}

} // namespace sb::client
