// Trusts and the logins of pipelines, with an issuer that signs with real keys.
#include "server/maintenance/recovery.h"
#include "server/platform/sweepers/sweeper.h"
#include "shared/core/uuid_text.h"
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/fakes/pipeline_issuer.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

namespace {

const QString audience = u"https://broker.example.org"_s;
const QString me = u"/api/v1/users/me"_s;

void forPipelines(config::ServerConfig &config)
{
    config.publicUrl = audience;
    config.outboundAllow = {{QHostAddress(QHostAddress::LocalHost), 32}};
}

/// A server with the service account `ci`.
struct Bench
{
    explicit Bench(test::PipelineIssuer &system, const QString &role = u"developer"_s,
                   const std::function<void(config::ServerConfig &)> &adjust = forPipelines)
        : issuer(system), broker(adjust),
          account(u"/api/v1/users/"_s + core::toText(broker.addServiceAccount(u"ci"_s, {role})))
    {}

    [[nodiscard]] QByteArray body(const QJsonObject &changes = {}) const
    {
        QJsonObject trust{{u"name"_s, u"deploy"_s},
                          {u"issuer"_s, issuer.issuer()},
                          {u"claims"_s, QJsonObject{{u"repository_id"_s, QJsonArray{u"456789"_s}},
                                                    {u"ref"_s, QJsonArray{u"refs/heads/main"_s}}}}};
        for (const QString &name : changes.keys())
            trust.insert(name, changes[name]);
        return QJsonDocument(trust).toJson();
    }

    Reply add(const QJsonObject &changes = {}, const QString &by = u"admin"_s)
    {
        return broker.post(account + u"/trusts"_s, by, body(changes));
    }

    Reply logInWith(const QByteArray &token, const QByteArray &email = "ci@example.org")
    {
        return broker.post(u"/api/v1/auth/trust-login"_s, {},
                           R"({"email":")" + email + R"(","token":")" + token + "\"}");
    }

    /// Returns the bearer token, or nothing.
    QByteArray logIn()
    {
        return logInWith(issuer.token(audience)).object()[u"token"].toString().toLatin1();
    }

    Reply as(const QByteArray &login, const QByteArray &method, const QString &path,
             const QByteArray &sent = {})
    {
        return broker.call(method, path, {}, sent, test::bearer(login));
    }

    [[nodiscard]] QString lastRefusal() const
    {
        return broker.value("SELECT concat(metadata->>'trust', '|', metadata->>'claim', '|', "
                            "metadata->>'reason') FROM audit_events WHERE action = "
                            "'auth.trust_login' AND status = 'denied' ORDER BY seq DESC LIMIT 1");
    }

    test::PipelineIssuer &issuer;
    BrokerFixture broker;
    QString account;
};

} // namespace

class TestTrustRoutes : public QObject
{
    Q_OBJECT

private:
    test::PipelineIssuer m_issuer;

private Q_SLOTS:

    void pipelineLoginIsValidForOneHour()
    {
        Bench bench(m_issuer);
        const Reply made = bench.add();
        QVERIFY2(made.status == 201, made.body.constData());
        const QByteArray login = bench.logIn();
        QCOMPARE(bench.as(login, "GET", me).object()[u"email"].toString(), u"ci@example.org"_s);
        QCOMPARE(bench.broker.value("SELECT expires_at - created_at FROM api_tokens"),
                 u"01:00:00"_s);
        QCOMPARE(bench.broker.count("audit_events WHERE action = 'auth.trust_login' AND status = "
                                    "'success' AND metadata->>'started_by' = 'octocat'"),
                 1);
        const QJsonArray listed =
            bench.broker.get(bench.account + u"/trusts"_s, u"admin"_s).json().toArray();
        QCOMPARE(listed.size(), 1);
        QCOMPARE(listed[0][u"claims"], made.object()[u"claims"]);
        QVERIFY(listed[0][u"last_used_at"].isString());
        QCOMPARE(bench.broker.get(bench.account + u"/tokens"_s, u"admin"_s).body, "[]");

        bench.broker.sql("UPDATE api_tokens SET expires_at = now()");
        QCOMPARE(bench.as(login, "GET", me).status, 401);
        QVERIFY(!bench.logIn().isEmpty());
        QCOMPARE(bench.broker.count("api_tokens"), 1);
    }

    void databaseRestoreEndsPipelineLoginsButKeepsApiTokens()
    {
        Bench bench(m_issuer);
        QCOMPARE(bench.add().status, 201);
        const QByteArray login = bench.logIn();
        const QByteArray token = bench.broker.makeToken(u"ci"_s, {}, u"admin"_s);
        QCOMPARE(bench.as(login, "GET", me).status, 200);

        (void)services::Recovery(bench.broker.db.database).recover(sweepers::systemCall());
        QCOMPARE(bench.as(login, "GET", me).status, 401);
        QCOMPARE(bench.as(token, "GET", me).status, 200);
        QCOMPARE(bench.as(bench.logIn(), "GET", me).status, 200);
    }

    void rejectionsAreIdenticalAndAuditRecordsReason()
    {
        Bench bench(m_issuer);
        QCOMPARE(bench
                     .add({{u"name"_s, u"other"_s},
                           {u"claims"_s, QJsonObject{{u"repository_id"_s, QJsonArray{u"1"_s}}}}})
                     .status,
                 201);
        QCOMPARE(bench.add().status, 201);
        QSet<QString> responses;
        const auto refusalOf = [&](const QByteArray &token,
                                   const QByteArray &email = "ci@example.org") {
            bench.broker.sql("DELETE FROM failed_attempts");
            const Reply reply = bench.logInWith(token, email);
            responses.insert(u"%1 %2 %3"_s.arg(QString::number(reply.status), reply.error(),
                                               reply.object()[u"detail"].toString()));
            return bench.lastRefusal();
        };
        QCOMPARE(refusalOf(m_issuer.token(audience, {{u"ref"_s, u"refs/heads/x"_s}})),
                 u"deploy|ref|The token's “ref” claim is “refs/heads/x”, but must be "
                 u"“refs/heads/main”."_s);
        QVERIFY(refusalOf(m_issuer.token(u"vault"_s))
                    .contains(u"|aud|The token's “aud” claim is “vault”"));
        QVERIFY(refusalOf(m_issuer.token(audience, {{u"exp"_s, 1000}})).contains(u"expired"));
        const test::TokenSigner stranger;
        for (const QString &algorithm : {u"RS256"_s, u"HS256"_s, u"none"_s})
            QVERIFY(
                refusalOf(stranger.sign(m_issuer.claims(audience), algorithm)).contains(u"sign"));
        QVERIFY(refusalOf("no token").contains(u"malformed"));
        QVERIFY(refusalOf(m_issuer.token(audience), "who@example.org").contains(u"No account"));
        QVERIFY(refusalOf(m_issuer.token(audience), "no address").contains(u"No account"));
        QVERIFY(refusalOf(m_issuer.token(audience), "admin@example.org").contains(u"no trust"));

        // The server asks no address that a token names.
        const test::PipelineIssuer elsewhere;
        QVERIFY(refusalOf(elsewhere.token(audience)).startsWith(u"|iss|"));
        const QJsonObject header{{u"jku"_s, elsewhere.issuer() + u"/keys"_s}};
        QVERIFY(refusalOf(stranger.sign(m_issuer.claims(audience), u"RS256"_s, header))
                    .contains(u"sign"));
        QCOMPARE(elsewhere.callsOf("/"), 0);
        QCOMPARE(responses.size(), 1);
        QVERIFY(responses.begin()->startsWith(u"401 invalid_credentials Login failed."));
        QCOMPARE(bench.broker.count("api_tokens"), 0);
    }

    void everyTrustRefusesOutsiderTriggeredRunsByDefault()
    {
        Bench bench(m_issuer);
        QCOMPARE(bench.add().status, 201);
        const QByteArray token =
            m_issuer.token(audience, {{u"event_name"_s, u"pull_request_target"_s}});
        QCOMPARE(bench.logInWith(token).status, 401);
        QCOMPARE(bench.lastRefusal(),
                 u"deploy|event_name|This run was started by the “pull_request_target” event, "
                 u"which outsiders can trigger. To allow it, add a trust with the claim "
                 u"event_name=pull_request_target."_s);
        // This is how version 0.4.0 stored its trusts.
        bench.broker.sql("UPDATE user_trusts SET refuses_outsiders = false");
        QCOMPARE(bench.logInWith(token).status, 401);
    }

    void issuerWithoutBrowserLoginEndpointIsAccepted()
    {
        const test::ScriptedHttpServer cluster([&](const test::ScriptedRequest &request) {
            const QString own = u"http://"_s + QString::fromLatin1(request.header("host"));
            const QJsonObject document{
                {u"issuer"_s, own},
                {u"jwks_uri"_s, QString(m_issuer.issuer() + u"/keys"_s)},
                {u"authorization_endpoint"_s, u"urn:kubernetes:programmatic_authorization"_s}};
            return test::ScriptedResponse{.body = QJsonDocument(document).toJson()};
        });
        const QString issuer = cluster.url().toString();
        Bench bench(m_issuer);
        QCOMPARE(bench.add({{u"issuer"_s, issuer}}).status, 201);
        QVERIFY2(bench.logInWith(m_issuer.token(audience, {{u"iss"_s, issuer}})).status == 200,
                 qPrintable(bench.lastRefusal()));
    }

    void auditNamesTrustWhoseIssuerDiffersByTrailingSlash()
    {
        Bench bench(m_issuer);
        const QString typed = m_issuer.issuer() + u'/';
        QCOMPARE(bench.add({{u"issuer"_s, typed}}).status, 201);
        QVERIFY(bench.logIn().isEmpty());
        const QString refusal = bench.lastRefusal();
        QVERIFY2(refusal.startsWith(u"deploy|iss|") &&
                     refusal.contains(u"The trust “deploy” uses the issuer “%1”."_s.arg(typed)),
                 qPrintable(refusal));
    }

    void keySetMustContainUsableVerificationKey()
    {
        Bench bench(m_issuer);
        const auto addWith = [&](const QJsonArray &keys) {
            return bench.add({{u"name"_s, QUuid::createUuid().toString()},
                              {u"keys"_s, QJsonObject{{u"keys"_s, keys}}}});
        };
        const QJsonArray all = QJsonDocument::fromJson(m_issuer.keySet())[u"keys"].toArray();
        QVERIFY(all.size() >= 3);
        for (const QJsonValue &good : all) {
            QJsonObject unused = good.toObject();
            unused[u"use"] = QString();
            QJsonObject incomplete = good.toObject();
            incomplete.remove(u"n");
            incomplete.remove(u"x");
            for (const QJsonObject &key : {unused, incomplete}) {
                const Reply refused = addWith(QJsonArray{QJsonValue(key)});
                QVERIFY2(refused.status == 422 && refused.body.contains("a complete key"),
                         refused.body.constData());
            }
            QCOMPARE(addWith({unused, good}).status, 201);
        }
    }

    void creatorMustHaveAllPermissionsOfTrust()
    {
        Bench bench(m_issuer, u"admin"_s);
        QCOMPARE(bench.broker
                     .post(u"/api/v1/roles"_s, u"admin"_s,
                           R"({"name":"desk","permissions":["user.edit"]})")
                     .status,
                 201);
        bench.broker.addUser(u"desk"_s, {u"desk"_s});
        const Reply read = bench.as(
            bench.broker.makeToken(u"ci"_s, {}, u"admin"_s), "POST", u"/api/v1/requests/read"_s,
            R"({"target_provider_type":"file","target_secret_ref":"a","justification":"deploy"})");
        QCOMPARE(read.status, 201);
        QCOMPARE(bench.add({}, u"desk"_s).error(), u"escalation"_s);
        QCOMPARE(bench.add({{u"permissions"_s, QJsonArray{u"user.edit"_s}}}, u"desk"_s).status,
                 201);
        // The login is the account, but gets nothing by that.
        const QByteArray login = bench.logIn();
        QCOMPARE(bench.as(login, "GET", u"/api/v1/secrets"_s).status, 403);
        const QString request = u"/api/v1/requests/"_s + read.object()[u"id"].toString();
        QCOMPARE(bench.as(login, "GET", request + u"/wraps"_s).status, 404);
    }

    void onlyFailedLoginsAreThrottled()
    {
        Bench bench(m_issuer, u"developer"_s, [](config::ServerConfig &config) {
            forPipelines(config);
            config.loginsPerMinute = 2;
        });
        QCOMPARE(bench.add().status, 201);
        for (int login = 0; login < 4; ++login)
            QVERIFY(!bench.logIn().isEmpty());
        QCOMPARE(bench.logInWith("wrong").status, 401);
        QCOMPARE(bench.logInWith("wrong").status, 401);
        QCOMPARE(bench.logInWith("wrong").error(), u"rate_limited"_s);
    }

    void issuerKeysAreCachedAndRefetchedOnceAfterRotation()
    {
        test::PipelineIssuer issuer;
        Bench bench(issuer);
        QCOMPARE(bench.add().status, 201);
        issuer.server.goAway();
        QCOMPARE(bench.logInWith(issuer.token(audience)).error(), u"unavailable"_s);
        issuer.server.comeBack();
        QVERIFY(!bench.logIn().isEmpty());
        QVERIFY(!bench.logIn().isEmpty());
        QCOMPARE(issuer.callsOf("/keys"), 1);
        issuer.replaceKeys(u"next"_s);
        QVERIFY(!bench.logIn().isEmpty());
        const QByteArray unknown =
            test::TokenSigner(u"unknown"_s).sign(issuer.claims(audience), u"RS256"_s);
        for (int attempt = 0; attempt < 5; ++attempt)
            QCOMPARE(bench.logInWith(unknown).status, 401);
        QCOMPARE(issuer.callsOf("/keys"), 2);
    }

    void privateIssuerNeedsStaticKeysOrOutboundAllowlist()
    {
        test::PipelineIssuer issuer;
        Bench bench(issuer, u"developer"_s,
                    [](config::ServerConfig &config) { config.publicUrl = audience; });
        QCOMPARE(bench.add().status, 201);
        QCOMPARE(bench.logInWith(issuer.token(audience)).status, 401);
        QVERIFY2(bench.lastRefusal().contains(u"SB_OUTBOUND_ALLOW"),
                 qPrintable(bench.lastRefusal()));
        QCOMPARE(bench
                     .add({{u"name"_s, u"cluster"_s},
                           {u"keys"_s, QJsonDocument::fromJson(issuer.keySet()).object()}})
                     .status,
                 201);
        QVERIFY(!bench.logIn().isEmpty());
        issuer.replaceKeys(u"key"_s);
        QVERIFY(bench.logIn().isEmpty());
        QCOMPARE(issuer.callsOf("/"), 0);
    }

    void removingTrustEndsItsLoginsOnAllServers_data()
    {
        QTest::addColumn<QByteArray>("method");
        QTest::addColumn<QString>("path");
        QTest::newRow("delete") << "DELETE"_ba << u"/trusts/ID"_s;
        QTest::newRow("revoke all") << "DELETE"_ba << u"/tokens"_s;
        QTest::newRow("disable") << "PUT"_ba << u"/enabled"_s;
    }

    void removingTrustEndsItsLoginsOnAllServers()
    {
        QFETCH(QByteArray, method);
        QFETCH(QString, path);
        Bench bench(m_issuer);
        path.replace(u"ID"_s, bench.add().object()[u"id"].toString());
        const test::Call call{.path = me, .headers = test::bearer(bench.logIn())};
        const auto other = bench.broker.startAnother();
        test::HttpCaller there(QUrl(other->url()));
        QCOMPARE(there.send(call).status, 200);
        const QByteArray body = method == "PUT" ? R"({"enabled":false})"_ba : QByteArray();
        QVERIFY(bench.broker.call(method, bench.account + path, u"admin"_s, body).status < 300);
        QCOMPARE(there.send(call).status, 401);
        QCOMPARE(bench.broker.count("audit_events WHERE action = 'trust.delete' OR "
                                    "metadata->>'trusts_deleted' = '1'"),
                 1);
        QCOMPARE(bench.broker
                     .call("PUT", bench.account + u"/enabled"_s, u"admin"_s, R"({"enabled":true})")
                     .status,
                 204);
        QCOMPARE(there.send(call).status, 401);
        QVERIFY(bench.logIn().isEmpty());
    }

    void concurrentLoginDoesNotSurviveTrustDeletion()
    {
        Bench bench(m_issuer);
        const test::Call login{.method = "POST",
                               .path = u"/api/v1/auth/trust-login"_s,
                               .body = R"({"email":"ci@example.org","token":")" +
                                       m_issuer.token(audience) + "\"}"};
        for (int round = 0; round < 10; ++round) {
            const QString id = bench.add().object()[u"id"].toString();
            QVERIFY(!bench.logIn().isEmpty());
            const test::Call deletion{.method = "DELETE",
                                      .path = bench.account + u"/trusts/"_s + id,
                                      .headers = test::bearer(bench.broker.tokenOf(u"admin"_s))};
            for (const Reply &reply : bench.broker.http->sendAll({login, login, deletion, login}))
                QVERIFY2(reply.status < 300 || reply.status == 401, reply.body.constData());
            QCOMPARE(bench.broker.count("api_tokens"), 0);
        }
    }

    void trustDoesNotGainPermissionsGrantedLater()
    {
        Bench bench(m_issuer);
        QCOMPARE(bench.add().status, 201);
        bench.broker.grant(bench.broker.idOf(u"ci"_s), u"admin"_s, "{}");
        const QByteArray login = bench.logIn();
        QCOMPARE(bench.as(login, "GET", u"/api/v1/users"_s).error(), u"missing_permission"_s);
        QCOMPARE(bench.as(login, "GET", u"/api/v1/secrets"_s).status, 200);
        bench.broker.sql("DELETE FROM user_roles g USING users u WHERE u.id = g.user_id AND "
                         "u.kind = 'service'");
        QCOMPARE(bench.as(login, "GET", u"/api/v1/secrets"_s).status, 403);
    }

    void pipelineLoginCannotCreateCredentialsOrGrants()
    {
        Bench bench(m_issuer, u"admin"_s);
        QCOMPARE(bench.add({{u"permissions"_s, QJsonArray{u"agent.mint"_s}}}).status, 422);
        const QString trust = bench.add().object()[u"id"].toString();
        const QByteArray login = bench.logIn();
        QCOMPARE(bench.as(login, "GET", bench.account + u"/trusts"_s).status, 200);
        for (const QString &path :
             {QString(bench.account + u"/trusts"_s), QString(bench.account + u"/tokens"_s),
              u"/api/v1/scim-tokens"_s, u"/api/v1/user-roles"_s, u"/api/v1/group-roles"_s,
              u"/api/v1/agents"_s, u"/api/v1/agents/enrollments"_s})
            QVERIFY2(bench.as(login, "POST", path, "{}").status == 403, qPrintable(path));
        QCOMPARE(bench.as(login, "DELETE", bench.account + u"/trusts/"_s + trust).status, 403);
        QCOMPARE(bench.as(login, "DELETE", bench.account + u"/tokens"_s).status, 403);
    }

    void trustCreationHasSameChecksAsTokenCreation()
    {
        Bench bench(m_issuer, u"developer"_s, [](config::ServerConfig &config) {
            forPipelines(config);
            config.adminFreshLogin = std::chrono::minutes(15);
        });
        const QByteArray standIn =
            core::toText(bench.broker.addUser(u"stand-in"_s, {u"admin"_s})).toLatin1();
        bench.broker.sql(
            "UPDATE user_roles SET ends_at = now() + interval '1 day' WHERE user_id = '" + standIn +
            "'");
        QCOMPARE(bench.add({}, u"stand-in"_s).error(), u"escalation"_s);
        QCOMPARE(bench.add({}, u"developer"_s).error(), u"missing_permission"_s);
        QCOMPARE(bench.add({{u"claims"_s, QJsonObject()}}).error(), u"invalid_value"_s);
        QCOMPARE(bench.add().status, 201);
        QCOMPARE(bench.add().error(), u"conflict"_s);

        const QString person =
            u"/api/v1/users/%1/trusts"_s.arg(core::toText(bench.broker.idOf(u"developer"_s)));
        QCOMPARE(bench.broker.post(person, u"admin"_s, bench.body()).error(), u"wrong_state"_s);
        const QString id = bench.broker.value("SELECT id FROM user_trusts");
        QCOMPARE(bench.broker.call("DELETE", person + u'/' + id, u"admin"_s).status, 404);
        const QString nobody = u"/api/v1/users/%1/trusts"_s.arg(id);
        QCOMPARE(bench.broker.post(nobody, u"admin"_s, bench.body()).status, 404);
        QCOMPARE(bench.broker.get(nobody, u"admin"_s).status, 404);

        bench.broker.sql(
            "INSERT INTO user_trusts SELECT gen_random_uuid(), user_id, n::text, issuer, "
            "claims, keys, permissions FROM user_trusts, generate_series(1, 98) n");
        QCOMPARE(bench.add({{u"name"_s, u"last"_s}}).status, 201);
        QCOMPARE(bench.add({{u"name"_s, u"more"_s}}).error(), u"wrong_state"_s);
        bench.broker.sql("UPDATE sessions SET proven_at = now() - interval '1 hour'");
        QCOMPARE(bench.add().error(), u"fresh_login_required"_s);
    }

    void trustsRequirePublicUrl()
    {
        Bench bench(m_issuer, u"developer"_s, {});
        QVERIFY(bench.add().body.contains("SB_PUBLIC_URL"));
        QCOMPARE(bench.logInWith(m_issuer.token({})).status, 401);
        QVERIFY(bench.lastRefusal().contains(u"SB_PUBLIC_URL"));
    }

    void requestShowsPipelineRunToApprovers()
    {
        Bench bench(m_issuer);
        QCOMPARE(bench.add().status, 201);
        const QByteArray read = R"({"target_provider_type":"file","target_secret_ref":"app/db",)"
                                R"("justification":"deploy")";
        const auto submit = [&](const QByteArray &login, const QByteArray &more = {}) {
            return bench.as(login, "POST", u"/api/v1/requests/read"_s, read + more + '}');
        };
        const QByteArray stored = bench.broker.makeToken(u"ci"_s, {}, u"admin"_s);
        QVERIFY(submit(stored, R"(,"pipeline_run":{"ref":"main"})").status >= 400);
        const Reply plain = submit(stored);
        QCOMPARE(plain.status, 201);
        QVERIFY(!plain.body.contains("pipeline_"));

        const QString id = submit(bench.logIn()).object()[u"id"].toString();
        bench.broker.sql("DELETE FROM user_trusts");
        const QString text = u"Requested by a pipeline in “acme/shop” on “refs/heads/main”, run "
                             u"“17”, started by “octocat”."_s;
        const QJsonValue seen = bench.broker.get(u"/api/v1/requests/"_s + id, u"approver"_s).json();
        QCOMPARE(seen[u"pipeline_text"].toString(), text);
        QCOMPARE(seen[u"pipeline_run"][u"trust"].toString(), u"deploy"_s);
        const QJsonValue list = bench.broker.get(u"/api/v1/requests"_s, u"approver"_s).json();
        QCOMPARE(list[0][u"pipeline_text"].toString(), text);
    }
};

QTEST_GUILESS_MAIN(TestTrustRoutes)
#include "tst_trust_routes.moc"
