// Credentials for a Kubernetes API server. Runs the credential plugin of a kubeconfig if it has
// one.
#pragma once

#include "agent/kubernetes/kubernetes_access.h"

#include <mutex>
#include <stop_token>

#include <QDateTime>

namespace sb::agent {

/// Thread-safe.
class KubernetesLogin
{
public:
    explicit KubernetesLogin(KubernetesSettings settings) : m_settings(std::move(settings)) {}

    /// Returns the server address with a token or certificate. If there is neither, returns
    /// storeTrouble() with the cause.
    [[nodiscard]] core::Result<KubernetesAccess> get(const std::stop_token &stop);
    /// Call after the server rejected the credentials. The next get() runs the plugin again.
    void forget();

private:
    /// Credentials that a plugin returned.
    struct Pass
    {
        core::SecretBytes token = {};
        ClientCertificate certificate = {};
        /// If null, the credentials are valid until the server rejects them.
        QDateTime expiresAt = {};
    };

    [[nodiscard]] static core::Result<Pass> run(const CredentialPlugin &plugin,
                                                const std::stop_token &stop);

    const KubernetesSettings m_settings;
    std::mutex m_mutex;
    /// Guarded by m_mutex.
    std::optional<Pass> m_pass;
};

} // namespace sb::agent
