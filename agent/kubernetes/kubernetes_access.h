// How to reach a Kubernetes API server: from a kubeconfig, or as a pod in its cluster.
#pragma once

#include "shared/core/result.h"
#include "shared/core/secret_bytes.h"

#include <optional>

#include <QJsonObject>
#include <QList>
#include <QProcessEnvironment>
#include <QSslCertificate>
#include <QSslKey>
#include <QString>
#include <QStringList>
#include <QUrl>

namespace sb::agent {

struct KubernetesSettings
{
    /// `in-cluster` or the path of a kubeconfig. Empty if this agent does not serve the provider
    /// `kubernetes`.
    QString config = {};
    /// The kubeconfig context to use. If empty, its current context is used.
    QString context = {};
    /// The namespaces that a discovery lists. If empty, it lists the whole cluster at once.
    QStringList namespaces = {};
    /// No job may name a namespace outside `namespaces`.
    bool refusesOtherNamespaces = false;
    /// Address of the API server for `in-cluster`.
    QUrl server = {};
    /// Directory with the token and certificate authority of the pod's account.
    QString accountDirectory = QStringLiteral("/var/run/secrets/kubernetes.io/serviceaccount");

    [[nodiscard]] bool isInCluster() const { return config == QLatin1StringView("in-cluster"); }
};

/// Program that returns credentials (`exec` in a kubeconfig).
struct CredentialPlugin
{
    QString program = {};
    QStringList arguments = {};
    /// Additional environment variables for the program.
    QProcessEnvironment environment = {};
    /// The value of KUBERNETES_EXEC_INFO, which describes the cluster to the program.
    QJsonObject info = {};
};

struct KubernetesAccess
{
    QUrl server = {};
    /// Certificate authorities to trust instead of the system's root certificates. If empty, the
    /// system's are used.
    QList<QSslCertificate> authorities = {};
    QString tlsServerName = {};
    /// Empty without a token.
    core::SecretBytes token = {};
    QList<QSslCertificate> certificates = {};
    QSslKey key = {};
    std::optional<CredentialPlugin> plugin = {};
};

/// Loads the server address and credentials. Rereads the files on every call, because tokens and
/// certificates are replaced while the agent runs. On failure, returns storeTrouble() with the
/// cause and the file name.
[[nodiscard]] core::Result<KubernetesAccess> accessFrom(const KubernetesSettings &settings);

/// A client certificate chain and its key. clientCertificateFrom() parses them from PEM, and
/// returns nullopt if either is missing.
struct ClientCertificate
{
    QList<QSslCertificate> certificates = {};
    QSslKey key = {};
};

[[nodiscard]] std::optional<ClientCertificate>
clientCertificateFrom(const core::SecretBytes &certificates, const core::SecretBytes &key);

} // namespace sb::agent
