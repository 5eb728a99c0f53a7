// A fake Kubernetes API server for sb-agent: Secrets with resource versions, merge patches, lists
// of metadata in pages, and errors as in the documentation of the API.
#pragma once

#include "tests/support/fakes/scripted_http_server.h"

#include <functional>
#include <map>
#include <optional>
#include <vector>

#include <QJsonObject>
#include <QString>
#include <QStringList>

namespace sb::test {

/// A fault of one call.
struct KubernetesFault
{
    enum class Kind {
        /// The server answers with `status` and `message`.
        Refused,
        /// The connection breaks before the server has done anything.
        CutBefore,
        /// The connection breaks after the server has done the call.
        CutAfter,
        /// The answer ends in its middle.
        Half,
    };
    Kind kind = Kind::Refused;
    int status = 500;
    QString message = {};
};

class KubernetesServer
{
public:
    /// Uses TLS if `tls` holds a certificate and key.
    explicit KubernetesServer(const QSslConfiguration &tls = {});

    [[nodiscard]] QUrl url() const { return m_server->url(); }

    /// The server accepts only this token.
    void setToken(const QByteArray &token);
    [[nodiscard]] QByteArray token() const;

    /// Writes a Secret like another client, with values as they are. `ref` is `NAMESPACE/NAME`.
    /// `more` replaces members of the object, such as `metadata` or `immutable`.
    void put(const QString &ref, const QMap<QString, QByteArray> &values,
             const QJsonObject &more = {});
    void remove(const QString &ref);
    /// Denies calls to this namespace. An empty name denies calls for the whole cluster.
    void deny(const QString &nameSpace);

    /// Returns the values of a Secret, decoded.
    [[nodiscard]] QMap<QString, QByteArray> values(const QString &ref) const;
    [[nodiscard]] QJsonObject object(const QString &ref) const;
    /// Returns the values after each change, oldest first.
    [[nodiscard]] std::vector<QMap<QString, QByteArray>> history(const QString &ref) const;

    /// Decides about a fault before each call. The function may call methods of this object.
    void
    intercept(std::function<std::optional<KubernetesFault>(const ScriptedRequest &request)> fault);

    [[nodiscard]] std::vector<ScriptedRequest> requests() const { return m_server->requests(); }

private:
    ScriptedResponse respond(const ScriptedRequest &request);
    ScriptedResponse perform(const ScriptedRequest &request);
    ScriptedResponse create(const QString &nameSpace, const ScriptedRequest &request);
    ScriptedResponse patch(const QString &ref, const ScriptedRequest &request);
    [[nodiscard]] ScriptedResponse list(const QString &nameSpace,
                                        const ScriptedRequest &request) const;
    /// Records the change in the managedFields.
    void store(const QString &ref, QJsonObject object, const QString &manager);

    mutable std::recursive_mutex m_mutex;
    std::function<std::optional<KubernetesFault>(const ScriptedRequest &)> m_fault;
    std::map<QString, QJsonObject> m_objects;
    std::map<QString, std::vector<QMap<QString, QByteArray>>> m_history;
    QStringList m_denied;
    QByteArray m_token = "ey.token-of-the-test";
    int m_version = 100;
    /// Destroyed first because it is the last member. No request can then use destroyed data.
    std::unique_ptr<ScriptedHttpServer> m_server;
};

} // namespace sb::test
