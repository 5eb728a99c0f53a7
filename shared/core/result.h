// Result<T>: a value or an Error. Code that ignores a Result does not compile. Faults that only an
// operator can fix are thrown as exceptions instead.
#pragma once

#include "shared/core/error.h"

#include <expected>
#include <type_traits>
#include <utility>

namespace sb::core {

template <typename T> class [[nodiscard]] Result : public std::expected<T, Error>
{
public:
    using Base = std::expected<T, Error>;
    using Base::Base;

    Result(Base base) : Base(std::move(base)) {}

    /// Calls `next` with the value and returns its Result. An error is returned unchanged.
    template <typename Next>
    auto andThen(Next &&next) const & -> std::invoke_result_t<Next, const T &>
    {
        if (!this->has_value())
            return std::unexpected<Error>(this->error());
        return std::forward<Next>(next)(this->value());
    }
};

template <> class [[nodiscard]] Result<void> : public std::expected<void, Error>
{
public:
    using Base = std::expected<void, Error>;
    using Base::Base;

    Result(Base base) : Base(std::move(base)) {}
};

using Failure = std::unexpected<Error>;

[[nodiscard]] inline Failure failure(ErrorCode code, QString message)
{
    return Failure(Error{.code = code, .message = std::move(message)});
}

/// Reports an error in one body member (JSON pointer) or query parameter (bare name).
[[nodiscard]] inline Failure failure(ErrorCode code, QString message, const QString &pointer)
{
    return Failure(Error{.code = code, .message = message, .details = {{pointer, message}}});
}

[[nodiscard]] inline Failure failure(Error error)
{
    return Failure(std::move(error));
}

/// Forwards the error of a failed Result, whatever its value type.
template <typename T> [[nodiscard]] Failure failure(const Result<T> &failed)
{
    return Failure(failed.error());
}

} // namespace sb::core
