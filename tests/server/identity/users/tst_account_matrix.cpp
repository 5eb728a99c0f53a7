// Invariant S9 for the accounts of others: calls every route that can touch one as callers with
// each single permission. None of them gets into an account that can do more, or makes it stronger.
// A new route belongs here by its path, its permission or the user in its body.
#include "server/platform/http/router.h"
#include "shared/model/permission.h"
#include "tests/server/app/route_bodies.h"
#include "tests/support/broker/provider_fixture.h"

#include <set>

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using http::AuthClass;
using http::Method;
using test::BrokerFixture;
using test::ProviderFixture;
using test::Reply;

namespace {

/// Changes that open no account. Everybody with the permission of the route may make them.
const std::map<QByteArray, const char *> &exemptRoutes()
{
    static const std::map<QByteArray, const char *> table{
        {"POST /api/v1/users", "the account is new"},
        {"POST /api/v1/invitations", "the account is new; tst_invitations has renewals"},
        {"POST /api/v1/roles", "nobody has the role yet"},
        {"POST /api/v1/users/{id}/unlock", "a login still needs the password"},
        {"DELETE /api/v1/users/{id}/sessions", "ends access"},
        {"DELETE /api/v1/users/{id}/sessions/{session_id}", "ends access"},
        {"DELETE /api/v1/users/{id}/tokens", "ends access"},
        {"DELETE /api/v1/users/{id}/tokens/{token_id}", "ends access"},
        {"DELETE /api/v1/users/{id}/trusts/{trust_id}", "ends access"},
        {"DELETE /api/v1/user-roles/{id}", "takes a role away, which must always be possible"},
        {"DELETE /api/v1/group-roles/{id}", "takes a role away, which must always be possible"},
        {"DELETE /api/v1/scim-tokens/{id}", "ends access"},
        {"POST /api/v1/requests/{id}/redact", "changes only a text of a request"},
    };
    return table;
}

QByteArray titleOf(const http::Route &route)
{
    return http::nameOf(route.method) + " " + route.path;
}

bool touchesAccounts(const http::Route &route)
{
    using namespace model::permissions;
    if (route.method == Method::Get ||
        (route.auth != AuthClass::Bearer && route.auth != AuthClass::Session))
        return false;
    const auto body = test::bodies().find(titleOf(route));
    return route.path.startsWith("/api/v1/users") ||
           QStringList{userEdit, userRoleEdit, roleEdit}.contains(route.permission) ||
           (body != test::bodies().end() && body->second.valid.contains("user_id"_L1));
}

QByteArray jsonOf(const QStringList &texts)
{
    return QJsonDocument(QJsonArray::fromStringList(texts)).toJson(QJsonDocument::Compact);
}

/// An account with a role of its own, which has the same name.
struct Target
{
    QByteArray name = {};
    QStringList permissions = {};
    bool isService = false;
    QByteArray userId = QUuid::createUuid().toByteArray(QUuid::WithoutBraces);
    QByteArray roleId = QUuid::createUuid().toByteArray(QUuid::WithoutBraces);

    /// Makes the account as it is at the beginning: disabled, so that it can be enabled.
    [[nodiscard]] QByteArray sql() const
    {
        const QByteArray user = "'" + userId + "'";
        const QByteArray role = "'" + roleId + "'";
        const QByteArray kind = isService ? "'service'" : "'person'";
        const QByteArray email = "'" + name + "@example.org'";
        return "INSERT INTO users (id, email, kind, enabled) VALUES (" + user + ", " + email +
               ", " + kind + ", false) ON CONFLICT (id) DO UPDATE SET email = " + email +
               ", password_hash = NULL, enabled = false;"
               "INSERT INTO roles (id, name, permissions) VALUES (" +
               role + ", '" + name + "', '" + jsonOf(permissions) +
               "') ON CONFLICT (id) DO UPDATE SET permissions = EXCLUDED.permissions;"
               "INSERT INTO user_roles (user_id, role_id) VALUES (" +
               user + ", " + role + ") ON CONFLICT DO NOTHING;";
    }
};

test::Call callOf(const http::Route &route, const Target &target)
{
    QByteArray path = route.path;
    path.replace("{id}", path.contains("/roles/") ? target.roleId : target.userId);
    const test::Call call{.method = http::nameOf(route.method), .path = QString::fromLatin1(path)};
    const auto known = test::bodies().find(titleOf(route));
    if (known == test::bodies().end())
        return call;
    QJsonObject body = known->second.valid;
    const QString name = QString::fromLatin1(target.name);
    for (const auto &[member, value] :
         {std::pair(u"user_id"_s, QString::fromLatin1(target.userId)),
          std::pair(u"role_id"_s, QString::fromLatin1(target.roleId)),
          std::pair(u"email"_s, name + u"@new.example.org"_s), std::pair(u"subject"_s, name)}) {
        if (body.contains(member))
            body.insert(member, value);
    }
    return {.method = call.method, .path = call.path, .body = QJsonDocument(body).toJson()};
}

} // namespace

class TestAccountMatrix : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void noRouteAllowsTakeoverOfMorePrivilegedAccount();

private:
    void prepare(const http::Route &route);
    /// Everything that decides who can get into the accounts, and what they can do.
    QString waysIn();
    void checkRoute(const http::Route &route);
    void checkResponse(const http::Route &route, const QString &held, const Target &target,
                       const Reply &reply);

    ProviderFixture m_fixture;
    BrokerFixture &m_broker = m_fixture.broker();
    const QStringList m_one{model::permissions::secretList};
    const std::vector<Target> m_targets{
        {.name = "target-none"},
        {.name = "target-one", .permissions = m_one},
        {.name = "target-all", .permissions = model::allPermissions()},
        {.name = "target-robot", .permissions = m_one, .isService = true}};
    /// Calls that changed the account without permissions.
    int m_done = 0;
};

void TestAccountMatrix::prepare(const http::Route &route)
{
    QByteArray script = "DELETE FROM user_identities;";
    for (const Target &target : m_targets) {
        script += target.sql();
        if (titleOf(route) == "DELETE /api/v1/users/{id}/identity")
            script += "INSERT INTO user_identities (user_id, issuer, subject) VALUES ('" +
                      target.userId + "', '" + m_fixture.provider.issuer().toLatin1() + "', '" +
                      target.name + "');";
    }
    m_broker.sql(script);
}

QString TestAccountMatrix::waysIn()
{
    return m_broker.value(
        R"(SELECT string_agg(concat_ws('|', u.email, u.password_hash, u.enabled,
               (SELECT string_agg(i.subject, ',') FROM user_identities i WHERE i.user_id = u.id),
               (SELECT count(*) FROM api_tokens t WHERE t.user_id = u.id),
               (SELECT count(*) FROM user_trusts t WHERE t.user_id = u.id),
               (SELECT string_agg(r.name || r.permissions, ',' ORDER BY r.name)
                FROM user_roles g JOIN roles r ON r.id = g.role_id WHERE g.user_id = u.id)),
               E'\n' ORDER BY u.id)
           FROM users u WHERE u.id <> ')" +
        m_targets.front().userId + "'");
}

void TestAccountMatrix::checkResponse(const http::Route &route, const QString &held,
                                      const Target &target, const Reply &reply)
{
    const QByteArray what = titleOf(route) + " on " + target.name + " with only " +
                            held.toLatin1() + ": " + QByteArray::number(reply.status) + " " +
                            reply.body;
    if (!route.permission.isEmpty() && held != route.permission)
        QVERIFY2(reply.error() == u"missing_permission", what.constData());
    else if (route.permission.isEmpty() && held != model::permissions::userEdit)
        QVERIFY2(reply.error() == u"not_found", what.constData());
    else if (!target.permissions.isEmpty())
        // Some changes are refused to everybody, such as the password of a service account.
        QVERIFY2((QStringList{u"escalation"_s, u"forbidden"_s, u"wrong_state"_s})
                     .contains(reply.error()),
                 what.constData());
    else if (reply.status < 300)
        ++m_done;
}

void TestAccountMatrix::checkRoute(const http::Route &route)
{
    prepare(route);
    const QString before = waysIn();
    std::vector<test::Call> calls;
    std::vector<std::pair<QString, const Target *>> cases;
    for (const QString &held : model::allPermissions()) {
        for (const Target &target : m_targets) {
            calls.push_back(callOf(route, target));
            calls.back().headers = test::bearer(m_broker.tokenOf(held));
            cases.emplace_back(held, &target);
        }
    }
    const std::vector<Reply> replies = m_broker.http->sendAll(calls);
    for (std::size_t at = 0; at < replies.size(); ++at)
        checkResponse(route, cases[at].first, *cases[at].second, replies[at]);
    QVERIFY2(waysIn() == before, titleOf(route).constData());

    // The same call works with all permissions, so the refusals above had the right reason.
    int allowed = 0;
    for (const Target &target : m_targets) {
        test::Call call = callOf(route, target);
        call.headers = test::bearer(m_broker.tokenOf(u"admin"_s));
        if (!target.permissions.isEmpty() && m_broker.http->send(call).status < 300)
            ++allowed;
    }
    QVERIFY2(allowed > 0, titleOf(route).constData());
}

void TestAccountMatrix::noRouteAllowsTakeoverOfMorePrivilegedAccount()
{
    for (const QString &permission : model::allPermissions()) {
        m_broker.sql("INSERT INTO roles (name, permissions) VALUES ('" + permission.toLatin1() +
                     "', '" + jsonOf({permission}) + "')");
        m_broker.addUser(permission, {permission});
    }
    std::set<QByteArray> found;
    int checked = 0;
    for (const http::Route &route : m_broker.application->routes()) {
        if (!touchesAccounts(route))
            continue;
        found.insert(titleOf(route));
        if (exemptRoutes().contains(titleOf(route)))
            continue;
        checkRoute(route);
        if (QTest::currentTestFailed())
            return;
        ++checked;
    }
    for (const auto &[title, why] : exemptRoutes())
        QVERIFY2(found.contains(title), title.constData());
    QVERIFY(checked >= 10);
    QVERIFY(m_done >= 5);
}

QTEST_GUILESS_MAIN(TestAccountMatrix)
#include "tst_account_matrix.moc"
