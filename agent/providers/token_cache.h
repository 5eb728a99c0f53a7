// Caches a cloud provider's access token, and renews it before it expires.
#pragma once

#include "agent/providers/boot_clock.h"
#include "shared/core/result.h"
#include "shared/core/secret_bytes.h"

#include <chrono>
#include <functional>
#include <mutex>
#include <stop_token>

namespace sb::agent {

struct AccessToken
{
    core::SecretBytes text = {};
    std::chrono::seconds life = {};
};

/// Safe for concurrent use. Only one thread logs in at a time.
class TokenCache
{
public:
    using Login = std::function<core::Result<AccessToken>(const std::stop_token &)>;

    explicit TokenCache(Login login) : m_login(std::move(login)) {}

    /// If a login fails, returns its error only when there is no earlier token that is still valid.
    [[nodiscard]] core::Result<core::SecretBytes> token(const std::stop_token &stop);
    /// Forgets a token that the store has rejected, unless it was replaced already.
    void drop(const core::SecretBytes &rejected);

private:
    const Login m_login;
    std::mutex m_mutex;
    core::SecretBytes m_token;
    BootClock::time_point m_renewAt;
    BootClock::time_point m_end;
};

} // namespace sb::agent
