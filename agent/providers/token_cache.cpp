#include "agent/providers/token_cache.h"

#include "shared/process/json_log.h"

#include <algorithm>

namespace sb::agent {

using namespace std::chrono_literals;

core::Result<core::SecretBytes> TokenCache::token(const std::stop_token &stop)
{
    const std::scoped_lock lock(m_mutex);
    const auto now = BootClock::now();
    if (now < m_renewAt)
        return m_token.clone();
    auto fresh = m_login(stop);
    if (!fresh && BootClock::now() >= m_end)
        return core::failure(fresh);
    if (fresh) {
        m_token = std::move(fresh->text);
        m_end = now + fresh->life;
    } else {
        process::logLine(
            process::LogLevel::Warning, u"sb.agent.job",
            u"Could not renew the secret store token. The current token is still valid.",
            [&](auto &json) { json.field(u"error", fresh.error().message); });
    }
    // Renew five minutes before expiry, but wait up to ten seconds between attempts. A metadata
    // service returns the same token until shortly before it expires, and a failing login can be
    // slow, so we don't want to try on every call.
    m_renewAt = std::max(m_end - 5min, std::min(m_end, BootClock::now() + 10s));
    return m_token.clone();
}

void TokenCache::drop(const core::SecretBytes &rejected)
{
    const std::scoped_lock lock(m_mutex);
    if (m_token.equals(rejected))
        m_renewAt = m_end = {};
}

} // namespace sb::agent
