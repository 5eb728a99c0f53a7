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
    /// Context of the kubeconfig. Empty: its current context.
    QString context = {};
    /// Namespaces that a discovery lists. Empty: all, with one call for the whole cluster.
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
    /// Additional variables.
    QProcessEnvironment environment = {};
    /// KUBERNETES_EXEC_INFO, which tells the program about the cluster.
    QJsonObject info = {};
};

struct KubernetesAccess
{
    QUrl server = {};
    /// Replace the system's root certificates. Empty: the system's are used.
    QList<QSslCertificate> authorities = {};
    QString tlsServerName = {};
    /// Empty without a token.
    core::SecretBytes token = {};
    QList<QSslCertificate> certificates = {};
    QSslKey key = {};
    std::optional<CredentialPlugin> plugin = {};
};

/// Reads the files again with each call, because tokens and certificates are replaced while the
/// agent runs. Returns storeTrouble() with the cause and the file. Adds to `warnings` what it
/// ignores in a kubeconfig.
[[nodiscard]] core::Result<KubernetesAccess> accessFrom(const KubernetesSettings &settings,
                                                        QStringList *warnings = nullptr);

/// Returns the certificates and key of a PEM text. Returns nullopt if either is missing.
struct ClientCertificate
{
    QList<QSslCertificate> certificates = {};
    QSslKey key = {};
};

[[nodiscard]] std::optional<ClientCertificate>
clientCertificateFrom(const core::SecretBytes &certificates, const core::SecretBytes &key);

} // namespace sb::agent
