// Some calls need a recent proof of identity: votes, revealed values and acts of administrators.
#include "server/platform/database/connection.h"
#include "server/platform/http/router.h"
#include "tests/support/broker/provider_fixture.h"
#include "tests/support/fakes/authenticator_app.h"

#include <algorithm>

#include <QDateTime>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QTcpSocket>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test;

namespace {

const QString proofPath = u"/api/v1/auth/fresh-login"_s;
const QString workflowPath = u"/api/v1/workflows/5b000000-0000-4000-8000-000000000011"_s;

QByteArray proofBody(const QByteArray &password = BrokerFixture::password,
                     const QByteArray &code = {})
{
    const QByteArray more = code.isEmpty() ? QByteArray() : R"(,"code":")" + code + "\"";
    return R"({"password":")" + password + "\"" + more + "}";
}

/// Lets the last proof of everybody be 20 minutes old.
void age(const BrokerFixture &fixture)
{
    fixture.sql("UPDATE sessions SET proven_at = proven_at - interval '20 minutes'");
}

void requireFreshVotes(const BrokerFixture &fixture)
{
    fixture.sql("UPDATE workflow_definitions SET fresh_login_seconds = 900");
}

void freshAdministrators(config::ServerConfig &config)
{
    config.adminFreshLogin = std::chrono::minutes(15);
}

bool asksForProof(const Reply &reply)
{
    return reply.status == 401 && reply.error() == u"fresh_login_required" &&
           reply.header("www-authenticate") ==
               "Bearer realm=\"secret-broker\", error=\"insufficient_user_authentication\", "
               "max_age=900";
}

/// Has its own connection, because a client uses only six.
std::unique_ptr<QTcpSocket> begun(const BrokerFixture &fixture, const test::Call &call)
{
    const QUrl url(fixture.application->url());
    auto socket = std::make_unique<QTcpSocket>();
    socket->connectToHost(url.host(), static_cast<quint16>(url.port()));
    QByteArray head = call.method + ' ' + call.path.toLatin1() + " HTTP/1.1\r\nHost: a\r\n";
    for (const auto &[name, value] : call.headers)
        head += name + ": " + value + "\r\n";
    socket->write(head + "Content-Length: " + QByteArray::number(call.body.size()) + "\r\n\r\n" +
                  call.body);
    return socket;
}

} // namespace

class TestReauthentication : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void workflowCanRequireFreshLoginForVotes();
    void workflowCanRequireFreshLoginForReveals();
    void apiTokensNeverCountAsFreshLogin();
    void updateWithoutFreshLoginFieldKeepsSetting();
    void adminRoutesRequireFreshLoginWhenConfigured();
    void wrongPasswordsAreRejectedAndCauseLockout();
    void concurrentReauthenticationsAllSucceed();
    void floodFromOneCallerDoesNotStarveOthers_data();
    void floodFromOneCallerDoesNotStarveOthers();
    void reauthenticationRequiresSecondFactorIfEnabled();
    void freshLoginWorksThroughIdentityProvider();
    void unlinkedIdentityOrInvalidProviderCodeIsRejected();
    void passwordCannotReauthenticateProviderSession();
};

void TestReauthentication::workflowCanRequireFreshLoginForVotes()
{
    BrokerFixture fixture;
    requireFreshVotes(fixture);
    const QString one = u"/api/v1/requests/"_s + fixture.submitPatch();
    const QString other = u"/api/v1/requests/"_s + fixture.submitPatch();
    const QByteArray reason = R"({"reason":"no"})";
    fixture.approve(one.section(u'/', -1));
    age(fixture);
    const Reply refused = fixture.post(other + u"/approve"_s, u"approver"_s);
    QVERIFY2(asksForProof(refused), refused.body.constData());
    QVERIFY(asksForProof(fixture.post(other + u"/reject"_s, u"approver"_s, reason)));
    QCOMPARE(fixture.statusOf(other.section(u'/', -1)), u"pending"_s);
    QCOMPARE(fixture.count("approvals"), 1);
    // Everything else goes on.
    QCOMPARE(fixture.get(other, u"approver"_s).status, 200);
    QCOMPARE(fixture.post(proofPath, u"approver"_s, proofBody()).status, 204);
    QCOMPARE(fixture.post(other + u"/reject"_s, u"approver"_s, reason).status, 200);
    // A request keeps the rules of its submission.
    fixture.sql("UPDATE workflow_definitions SET fresh_login_seconds = 0");
    const QString third = fixture.submitPatch();
    age(fixture);
    fixture.approve(third);
}

void TestReauthentication::workflowCanRequireFreshLoginForReveals()
{
    BrokerFixture fixture;
    requireFreshVotes(fixture);
    const auto agent = fixture.mintAgent();
    const QString id = fixture.submitRead(R"(["K"])");
    fixture.approve(id);
    const Reply job = fixture.asAgent(agent, "POST", u"/jobs/claim"_s);
    const Reply stored = fixture.asAgent(agent, "POST", u"/wraps"_s,
                                         R"({"request_id":")" + id.toLatin1() +
                                             R"(","value":"c2VjcmV0","key_name":"K"})");
    const QString done = u"/jobs/%1/complete"_s.arg(job.object().value("id"_L1).toString());
    QCOMPARE(fixture.asAgent(agent, "POST", done, R"({"status":"succeeded"})").status, 204);
    age(fixture);
    const QString wrap =
        u"/api/v1/requests/"_s + id + u"/wraps/"_s + stored.object().value("wrap_id"_L1).toString();
    QVERIFY(asksForProof(fixture.get(wrap, u"developer"_s)));
    QVERIFY(asksForProof(fixture.post(wrap + u"/consume"_s, u"developer"_s)));
    QCOMPARE(fixture.post(proofPath, u"developer"_s, proofBody()).status, 204);
    const Reply revealed = fixture.post(wrap + u"/consume"_s, u"developer"_s);
    QCOMPARE(revealed.status, 200);
    QVERIFY(revealed.body.contains("c2VjcmV0"));
}

void TestReauthentication::apiTokensNeverCountAsFreshLogin()
{
    BrokerFixture fixture(freshAdministrators);
    requireFreshVotes(fixture);
    const QString request = u"/api/v1/requests/"_s + fixture.submitPatch();
    const auto with = [&](const QByteArray &token, const QString &path, const QByteArray &body) {
        return fixture.http->send(
            {.method = "POST", .path = path, .body = body, .headers = bearer(token)});
    };
    const QByteArray voter = fixture.makeToken(u"approver"_s);
    QVERIFY(asksForProof(with(voter, request + u"/approve"_s, "{}")));
    const QByteArray admin = fixture.makeToken(u"admin"_s);
    QVERIFY(asksForProof(with(admin, u"/api/v1/roles"_s, R"({"name":"writer"})")));
    QCOMPARE(with(admin, u"/api/v1/projects"_s, R"({"name":"shop"})").status, 201);
}

/// The console of an older version sends a workflow without the member that it does not know.
void TestReauthentication::updateWithoutFreshLoginFieldKeepsSetting()
{
    BrokerFixture fixture;
    QJsonObject workflow = fixture.get(workflowPath, u"admin"_s).object();
    QCOMPARE(workflow.value("fresh_login_seconds"_L1), QJsonValue(0));
    const auto put = [&] {
        return fixture.call("PUT", workflowPath, u"admin"_s, QJsonDocument(workflow).toJson())
            .status;
    };
    for (const int seconds : {59, 2678401, -1}) {
        workflow.insert(u"fresh_login_seconds"_s, seconds);
        QCOMPARE(put(), 422);
    }
    workflow.insert(u"fresh_login_seconds"_s, 900);
    QCOMPARE(put(), 204);
    workflow.remove(u"fresh_login_seconds"_s);
    workflow.insert(u"description"_s, u"edited"_s);
    QCOMPARE(put(), 204);
    QCOMPARE(fixture.get(workflowPath, u"admin"_s).object().value("fresh_login_seconds"_L1),
             QJsonValue(900));
}

void TestReauthentication::adminRoutesRequireFreshLoginWhenConfigured()
{
    BrokerFixture fixture(freshAdministrators);
    fixture.tokenOf(u"admin"_s);
    age(fixture);
    int refused = 0;
    for (const http::Route &route : fixture.application->routes()) {
        if (route.auth == http::AuthClass::Public || route.auth == http::AuthClass::Agent ||
            route.path == "/api/v1/auth/logout" || route.path == "/api/v1/events")
            continue;
        QString path = QString::fromLatin1(route.path);
        path.replace(QRegularExpression(u"\\{[a-z_]+\\}"_s),
                     u"00000000-0000-4000-8000-000000000001"_s);
        const Reply reply = fixture.call(http::nameOf(route.method), path, u"admin"_s,
                                         route.method == http::Method::Get ? "" : "[]");
        QVERIFY2(asksForProof(reply) == route.needsFreshLogin,
                 (route.path + reply.body).constData());
        refused += route.needsFreshLogin ? 1 : 0;
    }
    QVERIFY2(refused > 20, qPrintable(QString::number(refused)));
    // The locations of an environment decide which policy a request gets.
    const QString environments = u"/api/v1/environments"_s;
    const QString one = environments + u"/00000000-0000-4000-8000-000000000001"_s;
    QVERIFY(asksForProof(fixture.post(environments, u"admin"_s)));
    QVERIFY(asksForProof(fixture.call("DELETE", one, u"admin"_s)));
    QVERIFY(asksForProof(
        fixture.call("PUT", u"/api/v1/projects/00000000-0000-4000-8000-000000000001/status"_s,
                     u"admin"_s, R"({"status":"active"})")));
    QVERIFY(asksForProof(fixture.call("PUT", one + u"/targets"_s, u"admin"_s, "[]")));
    QVERIFY(asksForProof(fixture.call("PUT", one + u"/type"_s, u"admin"_s, "{}")));
    // A dry run changes nothing.
    const QByteArray dryRun =
        R"({"calls":[{"method":"POST","path":"/api/v1/roles","body":{"name":"writer"}}]})";
    const Reply tried = fixture.post(u"/api/v1/dry-run"_s, u"admin"_s, dryRun);
    QVERIFY2(tried.status == 200 && tried.body.contains("201"), tried.body.constData());
    const QByteArray role = R"({"name":"writer"})";
    QVERIFY(asksForProof(fixture.post(u"/api/v1/roles"_s, u"admin"_s, role)));
    QCOMPARE(fixture.post(proofPath, u"admin"_s, proofBody()).status, 204);
    QCOMPARE(fixture.post(u"/api/v1/roles"_s, u"admin"_s, role).status, 201);
    // A clock that has jumped back makes no proof last longer.
    fixture.sql("UPDATE sessions SET proven_at = now() + interval '1 hour'");
    QVERIFY(asksForProof(fixture.post(u"/api/v1/roles"_s, u"admin"_s, role)));
}

void TestReauthentication::wrongPasswordsAreRejectedAndCauseLockout()
{
    BrokerFixture fixture;
    const QString developer = u"developer"_s;
    fixture.tokenOf(developer);
    age(fixture);
    for (int attempt = 1; attempt <= 5; ++attempt)
        QCOMPARE(fixture.post(proofPath, developer, proofBody("wrong")).error(),
                 u"invalid_credentials"_s);
    QCOMPARE(fixture.post(proofPath, developer, proofBody()).error(), u"locked_out"_s);
    QCOMPARE(fixture.count("sessions WHERE proven_at > now() - interval '10 minutes'"), 0);
    QVERIFY(fixture.count("audit_events WHERE action = 'auth.prove' AND status = 'denied'") >= 1);
    QCOMPARE(fixture.post(u"/api/v1/auth/second-factor"_s, developer, proofBody()).error(),
             u"locked_out"_s);
    QCOMPARE(
        fixture
            .post(u"/api/v1/auth/oidc/fresh-login"_s, u"admin"_s, R"({"code":"x","verifier":"y"})")
            .error(),
        u"not_found"_s);
}

void TestReauthentication::concurrentReauthenticationsAllSucceed()
{
    BrokerFixture fixture;
    const test::Call proof{.method = "POST",
                           .path = proofPath,
                           .body = R"({"password":")" + BrokerFixture::password + "\"}",
                           .headers = test::bearer(fixture.tokenOf(u"developer"_s))};
    for (const Reply &reply : fixture.http->sendAll(std::vector<test::Call>(6, proof)))
        QCOMPARE(reply.status, 204);
}

void TestReauthentication::floodFromOneCallerDoesNotStarveOthers_data()
{
    QTest::addColumn<QString>("kind");
    QTest::addColumn<int>("connections");
    QTest::newRow("proofs from many logins") << u"proof"_s << 60;
    QTest::newRow("logins") << u"login"_s << 60;
    QTest::newRow("calls with an API token") << u"token"_s << 300;
}

/// Everybody has the same address here, as in an office.
void TestReauthentication::floodFromOneCallerDoesNotStarveOthers()
{
    QFETCH(QString, kind);
    QFETCH(int, connections);
    BrokerFixture fixture([](config::ServerConfig &config) { config.loginsPerMinute = 600; });
    const auto loginOf = [](const QByteArray &name) {
        return test::Call{.method = "POST",
                          .path = u"/api/v1/auth/login"_s,
                          .body = R"({"email":")" + name + R"(@example.org","password":")" +
                                  BrokerFixture::password + "\"}"};
    };
    const auto callOf = [&](const QString &name) {
        return test::Call{.path = u"/api/v1/users/me"_s,
                          .headers = bearer(fixture.makeToken(name))};
    };
    const test::Call ofOther = kind == u"token" ? callOf(u"approver"_s) : loginOf("approver");
    std::vector<test::Call> many(static_cast<std::size_t>(connections),
                                 kind == u"token" ? callOf(u"developer"_s) : loginOf("developer"));
    if (kind == u"proof") {
        for (test::Call &call : many)
            call = {"POST", proofPath, proofBody(), bearer(fixture.login(u"developer"_s))};
    }
    std::vector<std::unique_ptr<QTcpSocket>> sockets;
    std::unique_ptr<QTcpSocket> other;
    storage::Database owner({.url = PostgresFixture::ownerUrl(fixture.db.url)});
    {
        // The workers wait, so the queue stays full.
        const storage::Transaction lock(owner.connection());
        owner.connection().run(u"LOCK TABLE users IN ACCESS EXCLUSIVE MODE"_s);
        for (const test::Call &call : many)
            sockets.push_back(begun(fixture, call));
        const auto isRefused = [](const auto &socket) {
            return socket->peek(12) == "HTTP/1.1 503";
        };
        QTRY_VERIFY(std::ranges::any_of(sockets, isRefused));
        other = begun(fixture, ofOther);
        QTRY_COMPARE(other->bytesToWrite(), 0);
        // The server has then read the call before this one.
        QCOMPARE(fixture.get(u"/healthz"_s, {}).status, 200);
    }
    QTRY_VERIFY(other->bytesAvailable() >= 12);
    QCOMPARE(other->peek(12), "HTTP/1.1 200"_ba);
}

void TestReauthentication::reauthenticationRequiresSecondFactorIfEnabled()
{
    BrokerFixture fixture;
    const QString developer = u"developer"_s;
    const QString factor = u"/api/v1/auth/second-factor"_s;
    const AuthenticatorApp app(
        fixture.post(factor, developer, proofBody()).object().value("secret"_L1).toString());
    const QByteArray first = R"({"code":")" + app.code() + "\"}";
    QCOMPARE(fixture.post(factor + u"/confirm"_s, developer, first).status, 200);
    // A missing code is no failure, so it does not lock the session.
    for (int attempt = 1; attempt <= 6; ++attempt)
        QCOMPARE(fixture.post(proofPath, developer, proofBody()).error(),
                 u"second_factor_required"_s);
    const QByteArray empty = R"({"password":"a good long password","code":""})";
    QCOMPARE(fixture.post(factor + u"/disable"_s, developer, empty).error(),
             u"second_factor_required"_s);
    QCOMPARE(
        fixture.post(proofPath, developer, proofBody(BrokerFixture::password, "000000")).status,
        401);
    const QByteArray right = proofBody(BrokerFixture::password, app.code(1));
    QCOMPARE(fixture.post(proofPath, developer, right).status, 204);
    QCOMPARE(fixture.post(proofPath, developer, right).error(), u"invalid_credentials"_s);
}

void TestReauthentication::freshLoginWorksThroughIdentityProvider()
{
    ProviderFixture fixture;
    BrokerFixture &broker = fixture.broker();
    requireFreshVotes(broker);
    const qint64 now = QDateTime::currentSecsSinceEpoch();
    QJsonObject ada{{u"sub"_s, u"ada-1"_s}, {u"email"_s, u"ada@corp.example"_s}};
    const Reply session = fixture.sessionOf(ada);
    broker.grant(QUuid(session.object().value("user"_L1)[u"id"].toString()), u"approver"_s, "{}");
    const client::HttpHeaders adas =
        bearer(session.object().value("token"_L1).toString().toLatin1());
    const QString approve = u"/api/v1/requests/%1/approve"_s.arg(broker.submitPatch());
    const auto post = [&](const QString &path, const QByteArray &body) {
        return broker.http->send({.method = "POST", .path = path, .body = body, .headers = adas});
    };
    // The provider did not tell when she logged in there.
    QVERIFY(asksForProof(post(approve, "{}")));
    QCOMPARE(post(proofPath, proofBody()).error(), u"wrong_state"_s);

    const auto logInAgain = [&](const QJsonObject &person, const QJsonObject &userInfo = {}) {
        fixture.provider.behave({.person = person, .userInfo = userInfo});
        const QByteArray page = fixture.begin(ProviderFixture::listening + u"&max_age=900"_s);
        if (valueIn(page, u"max_age"_s) != u"900" || !valueIn(page, u"claims"_s).contains(u"auth"))
            qFatal("the provider is not asked for the time: %s", page.constData());
        return fixture.comeBack(fixture.passProvider(page)).header("location");
    };
    const auto prove = [&](const QJsonObject &person, const QJsonObject &userInfo = {}) {
        const QByteArray code = valueIn(logInAgain(person, userInfo), u"code"_s).toLatin1();
        const QByteArray body =
            R"({"code":")" + code + R"(","verifier":")" + ProviderFixture::verifier + "\"}";
        return post(u"/api/v1/auth/oidc/fresh-login"_s, body);
    };
    QCOMPARE(prove(ada).error(), u"invalid_credentials"_s);
    // The user info is not signed.
    QCOMPARE(prove(ada, {{u"sub"_s, u"ada-1"_s}, {u"auth_time"_s, now}}).error(),
             u"invalid_credentials"_s);
    // Not all providers ask for the password again.
    ada.insert(u"auth_time"_s, now - 1000);
    QCOMPARE(valueIn(logInAgain(ada), u"error"_s), u"old_login"_s);
    QCOMPARE(
        prove({{u"sub"_s, u"bob-1"_s}, {u"email"_s, u"bob@corp.example"_s}, {u"auth_time"_s, now}})
            .error(),
        u"invalid_credentials"_s);
    QVERIFY(asksForProof(post(approve, "{}")));
    ada.insert(u"auth_time"_s, now);
    QCOMPARE(prove(ada).status, 204);
    QCOMPARE(post(approve, "{}").status, 200);
    // A login can bring the time along, too.
    const Reply fresh = fixture.sessionOf(ada);
    QCOMPARE(broker.count("sessions WHERE method = 'identity_provider' AND proven_at > now() - "
                          "interval '5 minutes'"),
             2);
    QCOMPARE(fresh.status, 200);
}

void TestReauthentication::unlinkedIdentityOrInvalidProviderCodeIsRejected()
{
    ProviderFixture fixture;
    // This identity is not linked to the account yet.
    fixture.provider.behave(
        {.person = {{u"sub"_s, u"dev-1"_s}, {u"email"_s, u"developer@example.org"_s}}});
    const QString code = valueIn(fixture.logIn(), u"code"_s);
    const QByteArray body =
        R"({"code":")" + code.toLatin1() + R"(","verifier":")" + ProviderFixture::verifier + "\"}";
    const QString path = u"/api/v1/auth/oidc/fresh-login"_s;
    QCOMPARE(fixture.broker().post(path, u"developer"_s, body).error(), u"conflict"_s);
    const QByteArray wrong = R"({"code":"x","verifier":"y"})";
    QCOMPARE(fixture.broker().post(path, u"developer"_s, wrong).error(), u"invalid_credentials"_s);
}

/// The provider may have asked for more than a password.
void TestReauthentication::passwordCannotReauthenticateProviderSession()
{
    ProviderFixture fixture;
    fixture.adjust = [](config::ServerConfig &config) {
        config.emergencyUsers = QStringList{u"developer@example.org"_s};
    };
    fixture.restart();
    fixture.provider.behave(
        {.person = {{u"sub"_s, u"dev-1"_s}, {u"email"_s, u"developer@example.org"_s}}});
    const QString code = valueIn(fixture.logIn(), u"code"_s);
    const Reply session =
        fixture.exchange(code, ProviderFixture::verifier, BrokerFixture::password);
    QCOMPARE(session.status, 200);
    // An emergency account keeps its password login.
    QVERIFY(!fixture.broker().login(u"developer"_s).isEmpty());
    const Reply proof = fixture.broker().http->send(
        {.method = "POST",
         .path = proofPath,
         .body = proofBody(),
         .headers = bearer(session.object().value("token"_L1).toString().toLatin1())});
    QCOMPARE(proof.error(), u"wrong_state"_s);
    QCOMPARE(fixture.broker().count("sessions WHERE method = 'identity_provider' AND proven_at IS "
                                    "NOT NULL"),
             0);
}

QTEST_GUILESS_MAIN(TestReauthentication)
#include "tst_reauthentication.moc"
