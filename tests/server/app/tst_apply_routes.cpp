// POST /apply: all calls are saved, or none.
#include "server/app/apply_routes.h"
#include "tests/support/broker/played_agent.h"
#include "tests/support/broker/secret_fixture.h"
#include "tests/support/services/request_fixture.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::Reply;

namespace {

const QByteArray addShop =
    R"({"method":"POST","path":"/api/v1/projects","body":{"name":"shop"},"new_id":"11111111-1111-4111-8111-111111111111"})";
const QByteArray addRole = R"({"method":"POST","path":"/api/v1/roles","body":{"name":"leads"}})";

QByteArray callOf(const QByteArray &method, const QString &path, const QByteArray &body = "{}",
                  const QByteArray &more = {})
{
    return R"({"method":")" + method + R"(","path":"/api/v1/)" + path.toUtf8() + R"(","body":)" +
           body + more + "}";
}

class Site : public test::SecretFixture
{
public:
    using SecretFixture::SecretFixture;

    Reply apply(const QByteArrayList &calls, const QByteArray &more = {},
                const QString &who = u"admin"_s, const QByteArray &key = {})
    {
        const QByteArray body = R"({"calls":[)" + calls.join(',') + "]" + more + "}";
        return key.isEmpty() ? post(u"/api/v1/apply"_s, who, body)
                             : post(u"/api/v1/apply"_s, who, body, {{"Idempotency-Key", key}});
    }

    QString make(const QString &path, const QJsonObject &body)
    {
        return create(path, body).value("id"_L1).toString();
    }

    [[nodiscard]] int events(const QByteArray &action, const QByteArray &status = "success") const
    {
        return count("audit_events WHERE action = '" + action + "' AND status = '" + status + "'");
    }
};

QString pointerOf(const Reply &reply)
{
    return reply.json()[u"errors"][0][u"pointer"].toString();
}

} // namespace

class TestApplyRoutes : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void applySavesAllCallsOnlyOncePerIdempotencyKey()
    {
        Site site;
        const QUuid ada = site.addUser(u"ada"_s, {u"admin"_s});
        const QByteArrayList calls{
            addShop,
            callOf("POST", u"environments"_s,
                   R"({"name":"prod","project_id":"11111111-1111-4111-8111-111111111111"})")};
        for (int attempt = 0; attempt < 2; ++attempt) {
            const Reply saved = site.apply(calls, {}, u"ada"_s, "key");
            QVERIFY2(saved.status == 200, saved.body.constData());
            // The environment has no `new_id`.
            QCOMPARE(saved.json()[u"new_ids"].toObject(),
                     (QJsonObject{{u"11111111-1111-4111-8111-111111111111"_s,
                                   site.value("SELECT id FROM projects")}}));
        }
        QCOMPARE(site.count("environments"), 1);
        QCOMPARE(site.events("environment.create"), 1);
        QCOMPARE(site.events("protection.apply"), 1);
        QCOMPARE(site.apply({addRole}, {}, u"ada"_s, "key").error(), u"idempotency_mismatch"_s);
        site.sql("DELETE FROM user_roles WHERE user_id = '" + core::toText(ada).toLatin1() + "'");
        QCOMPARE(site.apply(calls, {}, u"ada"_s, "key").status, 403);
    }

    void failedCallRollsBackAllCalls()
    {
        Site site;
        const QString workflow =
            u"workflows/"_s + site.make(u"/workflows"_s, {{u"name"_s, u"w"_s}});
        const std::vector<std::pair<QByteArray, int>> failing{
            {addShop, 409},
            {callOf("POST", u"roles"_s, R"({"name":7})"), 400},
            {callOf("POST", u"roles"_s, R"({"name":" "})"), 422},
            {callOf("DELETE", u"policies/x"_s), 400},
            {callOf("DELETE", u"policies/11111111-1111-4111-8111-111111111112"_s), 404},
            {callOf("DELETE", workflow, "{}", R"(,"if_match":"\"2\"")"), 412}};
        for (const auto &[call, status] : failing) {
            for (const QByteArray &key : {QByteArray(), QByteArray::number(status)}) {
                const Reply refused = site.apply({addShop, call, addRole}, {}, u"admin"_s, key);
                QVERIFY2(refused.status == status, refused.body.constData());
                QCOMPARE(pointerOf(refused), u"/calls/1"_s);
            }
        }
        QCOMPARE(pointerOf(site.apply({addShop, callOf("POST", u"agents"_s)})), u"/calls/1/path"_s);
        QCOMPARE(pointerOf(site.apply({callOf("DELETE", u"roles/"_s + QString(8192, u'a'))})),
                 u"/calls/0/path"_s);
        QCOMPARE(site.count("projects") + site.count("roles WHERE name = 'leads'"), 0);
        QCOMPARE(site.events("project.create") + site.events("protection.apply"), 0);
        QCOMPARE(site.apply({callOf("DELETE", workflow, "{}", R"(,"if_match":"\"1\"")")}).status,
                 200);
    }

    void eachCallIsAuthorizedSeparately()
    {
        Site site([](config::ServerConfig &config) {
            config.adminFreshLogin = std::chrono::minutes(15);
        });
        site.create(u"/roles"_s,
                    {{u"name"_s, u"editor"_s},
                     {u"permissions"_s, QJsonArray{u"project.edit"_s, u"role.edit"_s}}});
        site.addUser(u"eva"_s, {u"editor"_s});
        const QByteArray addWorkflow = callOf("POST", u"workflows"_s, R"({"name":"w"})");
        QCOMPARE(site.apply({addShop, addWorkflow}, {}, u"eva"_s).error(), u"missing_permission"_s);
        QCOMPARE(site.events("missing_permission", "denied"), 1);
        // Only the service finds this refusal, after the first call has written.
        const QByteArray addPower =
            callOf("POST", u"roles"_s, R"({"name":"power","permissions":["user.edit"]})");
        const int denied = site.count("audit_events WHERE status = 'denied'");
        for (const QByteArray &key : {QByteArray(), "key"_ba})
            QCOMPARE(site.apply({addShop, addPower}, {}, u"eva"_s, key).error(), u"escalation"_s);
        QCOMPARE(site.count("audit_events WHERE status = 'denied'"), denied + 2);

        site.sql("UPDATE sessions SET proven_at = now() - interval '1 hour'");
        QCOMPARE(site.apply({addShop, addRole}).error(), u"fresh_login_required"_s);
        QCOMPARE(site.count("projects"), 0);
    }

    void callerMayRevokeOwnRoleInLastCall()
    {
        Site site;
        const QUuid ada = site.addUser(u"ada"_s, {u"admin"_s});
        const QString grant = site.value("SELECT id FROM user_roles WHERE user_id = '" +
                                         core::toText(ada).toLatin1() + "'");
        const QByteArray resign = callOf("DELETE", u"user-roles/"_s + grant);
        QCOMPARE(site.apply({resign, addShop}, {}, u"ada"_s).status, 403);
        QCOMPARE(site.apply({addShop, resign}, {}, u"ada"_s).status, 200);
    }

    void applyCannotRemoveLastAdminOrGrantRolesWithApiToken()
    {
        Site site;
        const QString role = site.value("SELECT id FROM roles WHERE name = 'admin'");
        const QByteArray disarm =
            callOf("PUT", u"roles/%1/permissions"_s.arg(role), R"({"permissions":["role.edit"]})");
        QCOMPARE(site.apply({addShop, disarm}).error(), u"last_admin"_s);

        const QByteArray grant =
            callOf("POST", u"user-roles"_s,
                   R"({"user_id":")" + core::toText(site.addUser(u"eva"_s)).toLatin1() +
                       R"(","role_id":")" + role.toLatin1() + R"("})");
        const Reply byToken =
            site.http->send({.method = "POST"_ba,
                             .path = u"/api/v1/apply"_s,
                             .body = R"({"calls":[)" + addShop + "," + grant + "]}",
                             .headers = test::bearer(site.makeToken(u"admin"_s))});
        QCOMPARE(byToken.error(), u"forbidden"_s);
        QCOMPARE(site.count("projects"), 0);
    }

    void weakeningIsJudgedOnCombinedEffectOfCalls()
    {
        Site site;
        test::PlayedAgent agent(site, test::servedVault(u"eu"_s, u"kv"_s));
        agent.discover({{u"shop/db"_s, 1}});
        const QString project = site.make(u"/projects"_s, {{u"name"_s, u"shop"_s}});
        const auto targetsOfNew = [&](const QString &name) {
            return u"environments/%1/targets"_s.arg(
                site.make(u"/environments"_s,
                          {{u"name"_s, name}, {u"project_id"_s, project}, {u"type"_s, u"prod"_s}}));
        };
        const QString first = targetsOfNew(u"first"_s);
        const QString second = targetsOfNew(u"second"_s);
        const QString two =
            site.make(u"/workflows"_s, {{u"name"_s, u"two"_s}, {u"min_approvers"_s, 2}});
        site.create(u"/policies"_s,
                    {{u"name"_s, u"production"_s},
                     {u"workflow_id"_s, two},
                     {u"selector"_s, QJsonObject{{u"environment_type"_s, u"prod"_s}}}});
        const QByteArray shop =
            R"({"targets":[{"provider_type":"vault","secret_ref_prefix":"shop/"}]})";
        const QByteArray none = R"({"targets":[]})";
        const QByteArray flag = R"(,"fail_if_weaker":true)";
        QCOMPARE(site.apply({callOf("PUT", first, shop)}, flag).status, 200);
        QCOMPARE(site.apply({callOf("PUT", first, none), callOf("PUT", second, shop)}, flag).status,
                 200);

        const Reply refused = site.apply({addRole, callOf("PUT", second, none)}, flag);
        QCOMPARE(refused.status, 409);
        QCOMPARE(pointerOf(refused), u"/fail_if_weaker"_s);
        QCOMPARE(site.count("environment_targets"), 1);
        QCOMPARE(site.events("protection.apply", "denied"), 1);
        QCOMPARE(site.events("protection.weaken") + site.events("role.create"), 0);

        const Reply saved = site.apply({addRole, callOf("PUT", second, none)});
        QCOMPARE(saved.json()[u"effect"][u"weaker_secrets"].toInt(), 1);
        QCOMPARE(site.events("protection.weaken"), 1);
        QVERIFY(!saved.object().contains(u"new_ids"));
    }

    void weakeningEventNamesRuleOnlyWhenNothingElseChanged()
    {
        Site site;
        site.sql("INSERT INTO stores (provider_type, name) VALUES ('file', 'eu')");
        const auto laxRule = [](const QByteArray &name) {
            const QByteArray id = R"("22222222-2222-4222-8222-222222222222")";
            return QByteArrayList{
                callOf("POST", u"workflows"_s, R"({"min_approvers":0,"name":")" + name + "\"}",
                       R"(,"new_id":)" + id),
                callOf("POST", u"policies"_s,
                       R"({"name":")" + name + R"(","selector":{"secret_ref_prefix":")" + name +
                           R"(/"},"workflow_id":)" + id + '}')};
        };
        QCOMPARE(site.apply(laxRule("alone")).status, 200);
        QCOMPARE(site.apply(laxRule("mixed") << addShop).status, 200);
        QCOMPARE(site.events("protection.weaken"), 2);
        QCOMPARE(
            site.value("SELECT string_agg(p.name, ',') FROM audit_events e JOIN policy_rules p ON "
                       "e.resource = 'policy:' || p.id WHERE e.action = 'protection.weaken'"),
            u"alone"_s);
    }

    void timeoutRollsBackAllCalls()
    {
        test::RequestFixture fixture;
        const auto ada = fixture.as(fixture.addUser(u"Ada"_s, {u"admin"_s}));
        int made = 0;
        const auto slowly = [&](http::Request &) -> core::Result<http::Response> {
            const auto written = fixture.unitOfWork.write(
                ada, [](storage::Transaction &tx) -> core::Result<services::MaybeAudited<int>> {
                    tx.query(u"SELECT pg_sleep(0.6)"_s);
                    return services::MaybeAudited<int>{
                        .value = tx.execute(u"INSERT INTO projects (name) VALUES ('shop')"_s)};
                });
            made += written.value();
            return http::Response::noContent();
        };
        handlers::Routes routes;
        routes.post(contract::routes::roles, {});
        addApplyRoute(routes, {.unitOfWork = fixture.unitOfWork,
                               .check = [](const http::Request &) { return core::Result<void>(); },
                               .perform = slowly,
                               .timeout = std::chrono::milliseconds(500)});
        const http::Request request{.body = R"({"calls":[)" + addRole + "," + addRole + "]}",
                                    .call = ada};
        QVERIFY_THROWS_EXCEPTION(http::Refusal, (void)routes.table.back().handler(request));
        QCOMPARE(made, 1);
        QVERIFY(fixture.unitOfWork.read(
            [](storage::Transaction &tx) { return tx.query(u"SELECT FROM projects"_s).empty(); }));
    }
};

QTEST_GUILESS_MAIN(TestApplyRoutes)
#include "tst_apply_routes.moc"
