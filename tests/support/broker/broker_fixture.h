// A complete server in the test process, with a new database, users of every role and a client. The
// route tests use it.
#pragma once

#include "server/app/application.h"
#include "tests/support/programs/http_caller.h"
#include "tests/support/services/postgres_fixture.h"

#include <map>
#include <memory>

namespace sb::test {

/// Periodic work is off by default, because it takes three more connections and changes rows that a
/// test has written.
inline void withPeriodicWork(config::ServerConfig &config)
{
    config.hasPeriodicWork = true;
}

/// For calls that queue behind many others, or behind a lock that the test holds during its waits.
inline void withoutStatementTimeout(config::ServerConfig &config)
{
    config.databaseUrl += QStringLiteral("&options=-c%20statement_timeout%3D0");
}

class BrokerFixture
{
public:
    /// `adjust` may change the configuration before the server starts. `transport` configures the
    /// bench's own client.
    explicit BrokerFixture(const std::function<void(config::ServerConfig &)> &adjust = {},
                           const client::TransportSettings &transport = {});
    ~BrokerFixture();

    /// Starts a second server on the same database.
    [[nodiscard]] std::unique_ptr<app::Application> startAnother() const;

    /// The password of all users.
    static const QByteArray password;

    /// Creates a user with these roles as global grants and returns the id. The e-mail address is
    /// `<name>@example.org`.
    QUuid addUser(const QString &name, const QStringList &roles = {});
    /// Creates a service account, which has no password.
    QUuid addServiceAccount(const QString &name, const QStringList &roles = {});
    /// Creates an API token for the user `name`. For a service account, the user `by` creates it.
    /// `permissions` is a JSON array. Empty means all permissions.
    QByteArray makeToken(const QString &name, const QByteArray &permissions = {},
                         const QString &by = {});
    void grant(const QUuid &user, const QString &role, const QByteArray &scope);
    [[nodiscard]] QUuid idOf(const QString &name) const;
    /// Returns the token of a login that is reused. An empty name returns no token.
    QByteArray tokenOf(const QString &name);
    /// Returns the token of a new login.
    QByteArray login(const QString &name);

    [[nodiscard]] Reply call(const QByteArray &method, const QString &path, const QString &asName,
                             const QByteArray &body = {}, client::HttpHeaders headers = {});

    [[nodiscard]] Reply get(const QString &path, const QString &asName)
    {
        return call("GET", path, asName);
    }

    [[nodiscard]] Reply post(const QString &path, const QString &asName,
                             const QByteArray &body = "{}", client::HttpHeaders headers = {})
    {
        return call("POST", path, asName, body, std::move(headers));
    }

    struct BenchAgent
    {
        QString id = {};
        QByteArray secret = {};
    };

    /// Mints an agent as `admin`. `scope` is JSON.
    BenchAgent mintAgent(const QByteArray &scope = "{}");
    /// Creates an agent that may serve this store, or `default` if `name` is empty. Its scope is
    /// empty unless the type has other stores. It then has all their names, so that tests can move
    /// the agent.
    BenchAgent mintAgentFor(const QString &providerType, const QString &name);
    [[nodiscard]] Reply asAgent(const BenchAgent &agent, const QByteArray &method,
                                const QString &pathBehindId, const QByteArray &body = {},
                                client::HttpHeaders headers = {});
    /// Returns a SCIM token, which always has the same text.
    [[nodiscard]] QByteArray scimToken();
    /// Calls a SCIM route as an identity provider.
    [[nodiscard]] Reply asScim(const QByteArray &method, const QString &pathBehindBase,
                               const QByteArray &body = {});
    /// Submits a patch of `file` `app/db` as `developer` and returns the request's id.
    QString submitPatch(const QByteArray &keyValues = R"({"K":"v"})");
    QString submitRead(const QByteArray &keys = "[]");
    void approve(const QString &requestId);
    [[nodiscard]] QString statusOf(const QString &requestId);

    void sql(const QByteArray &text) const;
    [[nodiscard]] QString value(const QByteArray &text) const;
    [[nodiscard]] int count(const QByteArray &fromAndWhere) const;

    TestDatabase db;
    std::unique_ptr<app::Application> application;
    std::unique_ptr<HttpCaller> http;

private:
    [[nodiscard]] config::ServerConfig configuration() const;

    std::function<void(config::ServerConfig &)> m_adjust;
    std::map<QString, QByteArray> m_tokens;
    bool m_hasScimToken = false;
};

} // namespace sb::test
