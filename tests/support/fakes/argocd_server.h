// A scripted ArgoCD server over TLS with its own root certificate. It returns applications,
// resource trees and lists, and can simulate errors.
#pragma once

#include "tests/support/fakes/scripted_http_server.h"
#include "tests/support/fakes/tls_identity.h"

#include <map>

#include <QString>

namespace sb::test {

struct ArgocdResource
{
    QString kind = {};
    QString name = {};
    QString health = {};
    /// In RFC 3339 format.
    QString createdAt = {};
};

struct ArgocdApp
{
    QString health = QStringLiteral("Healthy");
    QString sync = QStringLiteral("Synced");
    QString revision = QStringLiteral("r1");
    /// Empty if no operation is known.
    QString phase = {};
    QString finishedAt = {};
    QString project = QStringLiteral("payments");
    QString appNamespace = QStringLiteral("argocd");
    std::vector<ArgocdResource> resources = {};
    /// ArgoCD answers 500 for this application.
    bool isBroken = false;
};

enum class ArgocdMood { Well, Silent, Huge, Redirecting, Garbage, Broken, Forbidding };

class ArgocdServer
{
public:
    ArgocdServer();

    /// Returns `https://localhost:…`, the name in the certificate.
    [[nodiscard]] QString url() const;
    /// Returns the same URL with the IP address, which is not in the certificate.
    [[nodiscard]] QString urlByAddress() const;
    [[nodiscard]] QByteArray caPem() const;

    /// Calls without this token get 401.
    static const QByteArray token;

    void set(const QString &name, const ArgocdApp &app);
    void setMood(ArgocdMood mood);

    [[nodiscard]] std::vector<ScriptedRequest> requests() const { return m_server.requests(); }

    [[nodiscard]] int count(const QByteArray &target) const;

private:
    [[nodiscard]] ScriptedResponse respond(const ScriptedRequest &request) const;
    [[nodiscard]] ScriptedResponse respondNormally(const ScriptedRequest &request) const;

    mutable std::mutex m_mutex;
    std::map<QString, ArgocdApp> m_apps;
    ArgocdMood m_mood = ArgocdMood::Well;
    ScriptedHttpServer m_server;
};

} // namespace sb::test
