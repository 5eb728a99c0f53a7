// Secrets in Kubernetes, named `NAMESPACE/NAME`. A write changes only the patched keys, and only if
// the Secret still has the resourceVersion that was read.
#pragma once

#include "agent/kubernetes/kubernetes_channel.h"
#include "agent/providers/provider.h"
#include "shared/crypto/random_source.h"

namespace sb::agent {

class KubernetesProvider final : public Provider
{
public:
    /// Doesn't contact Kubernetes. `random` must outlive this object.
    KubernetesProvider(const KubernetesSettings &settings, crypto::RandomSource &random)
        : m_namespaces(settings.namespaces),
          m_allowed(settings.refusesOtherNamespaces ? settings.namespaces : QStringList()),
          m_login(settings), m_random(random)
    {}

    [[nodiscard]] core::Result<StoredSecret> read(const Target &target,
                                                  const std::stop_token &stop) override;
    /// Writes the changed keys, and records the job in an annotation on the Secret.
    [[nodiscard]] WriteResult write(const Target &target, const StoredSecret &before,
                                    const core::SecretBytes &content,
                                    const std::stop_token &stop) override;
    [[nodiscard]] core::Result<Settled>
    settle(const Target &target, const QString &version, const StoredSecret &now,
           const std::function<Holds(const StoredSecret &)> &holds,
           const std::stop_token &stop) override;
    /// Lists Secrets, fetching only their metadata. Skips namespaces that the agent isn't allowed
    /// to list, and Secrets in which Kubernetes and Helm keep their own data.
    [[nodiscard]] core::Result<std::vector<ListedSecret>>
    list(const ListTarget &target, const std::stop_token &stop) override;
    [[nodiscard]] QStringList listedOnly(const ListTarget &target) const override;
    /// Checks that the API server accepts the credentials. This needs no permissions.
    [[nodiscard]] core::Result<void> probe(const std::stop_token &stop) override;

private:
    /// Adds the Secrets of namespace `name` to `listed`, or those of all namespaces if `name` is
    /// empty.
    [[nodiscard]] core::Result<void> listNamespace(KubernetesChannel &channel, const QString &name,
                                                   const QString &prefix,
                                                   std::vector<ListedSecret> &listed,
                                                   const std::stop_token &stop);

    const QStringList m_namespaces;
    /// The only namespaces that jobs may name. If empty, all are allowed.
    const QStringList m_allowed;
    KubernetesLogin m_login;
    crypto::RandomSource &m_random;
};

} // namespace sb::agent
