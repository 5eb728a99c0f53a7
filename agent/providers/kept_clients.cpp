#include "agent/providers/kept_clients.h"

#include <algorithm>

namespace sb::agent {

namespace {

thread_local KeptClients *keptClientsOfThread = nullptr;

bool hasSameTls(const client::TransportSettings &one, const client::TransportSettings &other)
{
    return one.caCertificates == other.caCertificates && one.tlsServerName == other.tlsServerName &&
           one.clientCertificates == other.clientCertificates &&
           one.pinnedCertificate == other.pinnedCertificate;
}

} // namespace

KeptClients::KeptClients()
{
    keptClientsOfThread = this;
}

KeptClients::~KeptClients()
{
    keptClientsOfThread = nullptr;
}

void KeptClients::closeIdle()
{
    const auto now = std::chrono::steady_clock::now();
    std::erase_if(m_unused, [now](const Entry &entry) { return entry.closesAt <= now; });
}

KeptClient::KeptClient(const void *owner, const client::TransportSettings &settings,
                       std::chrono::seconds idleLimit)
    : m_entry{.owner = owner, .settings = settings}, m_idleLimit(idleLimit)
{
    if (KeptClients *kept = keptClientsOfThread) {
        kept->closeIdle();
        const auto found = std::ranges::find(kept->m_unused, owner, &KeptClients::Entry::owner);
        if (found != kept->m_unused.end()) {
            if (hasSameTls(found->settings, settings))
                m_entry.http = std::move(found->http);
            kept->m_unused.erase(found);
        }
    }
    if (!m_entry.http)
        m_entry.http = std::make_unique<client::HttpClient>(settings);
}

KeptClient::~KeptClient()
{
    if (m_isDiscarded || !keptClientsOfThread)
        return;
    m_entry.closesAt = std::chrono::steady_clock::now() + m_idleLimit;
    keptClientsOfThread->m_unused.push_back(std::move(m_entry));
}

void KeptClient::noteResponse(const client::ApiResult<client::HttpResponse> &response)
{
    if (!response || response->status == 401 || response->status == 429 || response->status >= 500)
        discard();
}

} // namespace sb::agent
