// A fake Azure Key Vault with the logins before it, as Azure's REST reference describes them: names
// in any case, versions without an order, times in whole seconds, and no conditional write.
#pragma once

#include "tests/support/fakes/scripted_http_server.h"

#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>

#include <QJsonObject>

namespace sb::test {

struct AzureFault
{
    enum class Kind { Refused, CutBefore, CutAfter };
    Kind kind = Kind::Refused;
    int status = 403;
    /// Of the inner error, such as `ForbiddenByFirewall`.
    QString code = {};
    QString message = QStringLiteral("A fault.");
    int retryAfterSeconds = 0;
};

class AzureVaultServer
{
public:
    /// Uses TLS if `tls` holds a certificate and key.
    explicit AzureVaultServer(const QSslConfiguration &tls = {});

    [[nodiscard]] QUrl url() const { return m_server->url(); }

    /// Settings of an agent that logs in here with a client secret. The other logins accept the
    /// federated token `assertion` and the IDENTITY_HEADER `header`, at `/identity`.
    [[nodiscard]] std::map<QString, QString> settings() const;
    void expireTokens();

    /// Adds a version like another client, and returns its name. `members` are such as `tags`,
    /// `attributes` and `managed`.
    QString put(const QString &name, const QByteArray &value, const QJsonObject &members = {});
    /// Deletes a secret so that it can be recovered.
    void remove(const QString &name);
    /// Deletes a secret so that its name is free.
    void purge(const QString &name);
    /// After each delete or recovery by a client, the secret is neither there nor deleted for so
    /// many calls.
    void setLag(int calls);
    /// Returns all versions as Azure shows them, oldest first.
    [[nodiscard]] std::vector<QJsonObject> versions(const QString &name) const;
    [[nodiscard]] QByteArray content(const QString &name) const;

    /// Decides about a fault before each call: `token`, `get`, `set`, `versions`, `list`, `delete`,
    /// `deleted` or `recover`. The function may call methods of this object.
    void intercept(std::function<std::optional<AzureFault>(const QByteArray &operation)> fault);
    [[nodiscard]] int count(const QByteArray &operation) const;

    [[nodiscard]] ScriptedHttpServer &server() { return *m_server; }

private:
    ScriptedResponse respond(const ScriptedRequest &request);
    ScriptedResponse logIn(const ScriptedRequest &request);
    ScriptedResponse perform(const ScriptedRequest &request, const QByteArray &operation);
    ScriptedResponse performOnDeleted(const QString &name, const QByteArray &operation);
    [[nodiscard]] ScriptedResponse page(const QUrl &target, std::vector<QJsonObject> entries) const;

    mutable std::recursive_mutex m_mutex;
    std::function<std::optional<AzureFault>(const QByteArray &)> m_fault;
    /// By their names in lower case.
    std::map<QString, std::vector<QJsonObject>> m_secrets;
    std::map<QString, std::vector<QJsonObject>> m_deleted;
    int m_lag = 0;
    int m_lagLeft = 0;
    std::map<QByteArray, int> m_calls;
    std::set<QByteArray> m_tokens;
    /// Destroyed first because it is the last member. No request can then use destroyed data.
    std::unique_ptr<ScriptedHttpServer> m_server;
};

} // namespace sb::test
