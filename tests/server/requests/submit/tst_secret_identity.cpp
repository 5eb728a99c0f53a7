// However a request spells its secret, it gets the same ID, workflow and rights.
#include "tests/support/broker/secret_fixture.h"
#include "tests/support/json_text.h"

#include <QRandomGenerator>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::PlayedAgent;
using test::SecretFixture;
using test::servedVault;

namespace {

/// Returns a patch of shop/prod/db in the store "eu" and the mount "secret".
QJsonObject spelling(bool namesStore, bool namesMount, int foldersInPrefix)
{
    const QStringList parts{u"shop"_s, u"prod"_s, u"db"_s};
    QJsonObject config;
    if (namesMount)
        config.insert(u"kvMount"_s, u"secret"_s);
    if (foldersInPrefix > 0)
        config.insert(u"kvPrefix"_s, parts.mid(0, foldersInPrefix).join(u'/'));
    QJsonObject more{{u"target_provider_config"_s, config}};
    if (namesStore)
        more.insert(u"cluster_name"_s, u"eu"_s);
    return SecretFixture::patchOf(parts.mid(foldersInPrefix).join(u'/'), {u"K"_s}, more);
}

std::vector<QJsonObject> allSpellings()
{
    std::vector<QJsonObject> all;
    for (int bits = 0; bits < 12; ++bits)
        all.push_back(spelling((bits & 1) != 0, (bits & 2) != 0, bits / 4));
    return all;
}

bool warns(const QJsonObject &request, const QString &code)
{
    return test::textsOf(request["warnings"_L1]).contains(code);
}

} // namespace

class TestSecretIdentity : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void equivalentNamesResolveToSameIdAndWorkflow();
    void scopesCoverEquivalentNamesButNotOtherMounts_data();
    void scopesCoverEquivalentNamesButNotOtherMounts();
    void discoveryReusesSecretIdCreatedByRequest();
    void failedSubmitListsOnlyPermittedStoresAndCreatesNoSecret();
    void provisionalSecretIsMergedAndBothIdsWork();
    void mergingProvisionalSecretPreservesWriteOrder();
    void provisionalSecretDoesNotShowHistoryOfOtherMount();
};

void TestSecretIdentity::equivalentNamesResolveToSameIdAndWorkflow()
{
    SecretFixture fixture;
    PlayedAgent agent(fixture, servedVault(u"eu"_s, u"secret"_s));
    const QJsonValue strict =
        fixture.create(u"/workflows"_s, {{u"name"_s, u"strict"_s}, {u"min_approvers"_s, 2}})
            .value("id"_L1);
    const QJsonObject selector{{u"cluster_name"_s, u"eu"_s},
                               {u"kv_mount"_s, u"secret"_s},
                               {u"secret_ref_prefix"_s, u"shop/prod/"_s}};
    fixture.create(u"/policies"_s,
                   {{u"name"_s, u"prod"_s}, {u"workflow_id"_s, strict}, {u"selector"_s, selector}});

    QRandomGenerator random(static_cast<quint32>(qEnvironmentVariableIntValue("SB_TEST_SEED")));
    std::vector<QJsonObject> bodies = allSpellings();
    std::shuffle(bodies.begin(), bodies.end(), random);
    const auto discoveryAt = random.bounded(static_cast<int>(bodies.size()));
    QSet<QString> ids;
    for (int at = 0; const QJsonObject &body : bodies) {
        if (at++ == discoveryAt)
            agent.discover({{u"shop/prod/db"_s, 1}});
        const QJsonObject request = fixture.submit(body);
        QVERIFY2(request["workflow_id"_L1] == strict, test::jsonText(body).constData());
        QCOMPARE(warns(request, u"other_request_waits"_s), at > 1);
        ids.insert(request["secret_id"_L1].toString());
    }
    QCOMPARE(ids, QSet{fixture.secretId(u"shop/prod/db"_s)});
    QCOMPARE(fixture.count("secrets"), 1);

    const QJsonObject other = fixture.submit(
        SecretFixture::patchOf(u"shop/prod/db"_s, {u"K"_s}, SecretFixture::inMount(u"hr"_s)));
    QVERIFY(other["workflow_id"_L1] != strict);
    QVERIFY(!ids.contains(other["secret_id"_L1].toString()));
    QVERIFY(!warns(other, u"other_request_waits"_s));
}

void TestSecretIdentity::scopesCoverEquivalentNamesButNotOtherMounts_data()
{
    QTest::addColumn<QByteArray>("scope");
    QTest::addColumn<bool>("coversDefault");
    QTest::addColumn<bool>("coversOther");
    QTest::newRow("prefix") << R"({"secret_ref_prefix":"shop/"})"_ba << true << false;
    QTest::newRow("store") << R"({"cluster_name":"eu"})"_ba << true << false;
    QTest::newRow("type") << R"({"provider_type":"vault"})"_ba << true << false;
    QTest::newRow("default mount") << R"({"kv_mount":"secret"})"_ba << true << false;
    QTest::newRow("other mount") << R"({"kv_mount":"hr"})"_ba << false << true;
    QTest::newRow("other store") << R"({"cluster_name":"us"})"_ba << false << false;
    QTest::newRow("everything") << "{}"_ba << true << true;
}

void TestSecretIdentity::scopesCoverEquivalentNamesButNotOtherMounts()
{
    QFETCH(const QByteArray, scope);
    QFETCH(const bool, coversDefault);
    QFETCH(const bool, coversOther);
    SecretFixture fixture;
    PlayedAgent agent(fixture, servedVault(u"eu"_s, u"secret"_s));
    agent.discover({{u"shop/prod/db"_s, 1}});
    fixture.grant(fixture.addUser(u"dora"_s), u"developer"_s, scope);
    fixture.grant(fixture.addUser(u"ada"_s), u"approver"_s, scope);
    fixture.sql(R"(INSERT INTO roles (name, permissions) VALUES ('oncall', '["secret.approve"]'))");
    fixture.sql("UPDATE workflow_definitions SET min_approvers = 2, emergency_role_id = (SELECT id "
                "FROM roles WHERE name = 'oncall')");
    fixture.grant(fixture.addUser(u"otto"_s), u"oncall"_s, scope);

    const auto check = [&](const QJsonObject &body, bool isCovered) {
        const QByteArray text = test::jsonText(body);
        QVERIFY2(fixture.trySubmit(body, u"dora"_s).status == (isCovered ? 201 : 403),
                 text.constData());
        const QJsonObject request = fixture.submit(body);
        const QString id = request["id"_L1].toString();
        const QString path = u"/requests/"_s + id;
        // The list of requests decides in SQL, the rest in C++.
        QCOMPARE(test::eachOf(fixture.read(u"/requests?may_decide=true"_s, u"ada"_s), u"id"_s)
                     .contains(id),
                 isCovered);
        QCOMPARE(fixture.send("POST", path + u"/approve"_s, {}, u"ada"_s).status == 200, isCovered);
        QCOMPARE(fixture.send("POST", path + u"/emergency"_s,
                              {{u"reason"_s, u"The shop is down."_s}}, u"otto"_s)
                         .status == 200,
                 isCovered);
        QCOMPARE(
            fixture.get(u"/api/v1/secrets/%1/details"_s.arg(request["secret_id"_L1].toString()),
                        u"dora"_s)
                    .status == 200,
            isCovered);
    };
    for (const QJsonObject &body : allSpellings())
        check(body, coversDefault);
    check(SecretFixture::patchOf(u"shop/prod/db"_s, {u"K"_s}, SecretFixture::inMount(u"hr"_s)),
          coversOther);
    QCOMPARE(fixture.listed({}, u"dora"_s).size(), coversDefault ? 1 : 0);
}

void TestSecretIdentity::discoveryReusesSecretIdCreatedByRequest()
{
    SecretFixture fixture;
    PlayedAgent agent(fixture, servedVault(u"eu"_s, u"secret"_s));
    const QString id = fixture.submit(spelling(false, false, 0)).value("secret_id"_L1).toString();
    QCOMPARE(fixture.listed(), QStringList());
    QCOMPARE(fixture.get(u"/api/v1/secrets/"_s + id, u"admin"_s).status, 404);
    QCOMPARE(fixture.details(id).value("state"_L1).toString(), u"unknown"_s);
    agent.discover({{u"shop/prod/db"_s, 1}});
    QCOMPARE(fixture.secretId(u"shop/prod/db"_s), id);

    fixture.change(agent, SecretFixture::patchOf(u"shop/new"_s, {u"K"_s}), test::noSecret(),
                   test::secretWith(1, {u"K"_s}));
    QCOMPARE(fixture.listed(), (QStringList{u"shop/new"_s, u"shop/prod/db"_s}));
}

void TestSecretIdentity::failedSubmitListsOnlyPermittedStoresAndCreatesNoSecret()
{
    SecretFixture fixture;
    const PlayedAgent europe(fixture, servedVault(u"eu"_s, u"secret"_s));
    const PlayedAgent america(fixture, servedVault(u"us"_s, u"kv"_s));
    fixture.grant(fixture.addUser(u"dora"_s), u"developer"_s, R"({"cluster_name":"eu"})");
    fixture.grant(fixture.addUser(u"theo"_s), u"developer"_s, R"({"secret_ref_prefix":"hr/"})");
    const QJsonObject body = spelling(false, false, 0);
    QVERIFY(fixture.trySubmit(body).body.contains("“eu” or “us”"));
    const test::Reply ofDora = fixture.trySubmit(body, u"dora"_s);
    QCOMPARE(ofDora.error(), u"cluster_ambiguous"_s);
    QVERIFY2(ofDora.body.contains("“eu”") && !ofDora.body.contains("“us”"),
             ofDora.body.constData());
    QCOMPARE(fixture.trySubmit(body, u"theo"_s).error(), u"missing_permission"_s);
    QJsonObject unexplained = spelling(true, false, 0);
    unexplained.remove("justification"_L1);
    QCOMPARE(fixture.trySubmit(unexplained).status / 100, 4);
    QCOMPARE(fixture.count("secrets"), 0);

    // Otherwise a requester could decide where the next request without a store goes.
    fixture.submit(spelling(true, false, 0));
    QCOMPARE(fixture.trySubmit(body).error(), u"cluster_ambiguous"_s);
}

void TestSecretIdentity::provisionalSecretIsMergedAndBothIdsWork()
{
    SecretFixture fixture;
    PlayedAgent agent(fixture, servedVault(u"eu"_s, {}));
    const QJsonObject vague = fixture.submit(spelling(false, false, 0));
    const QJsonObject exact = fixture.submit(spelling(true, true, 0));
    const QStringList ids{vague["secret_id"_L1].toString(), exact["secret_id"_L1].toString()};
    QVERIFY(ids.first() != ids.last());
    QVERIFY(warns(exact, u"other_request_waits"_s));

    agent.serve(servedVault(u"eu"_s, u"secret"_s));
    agent.discover({{u"shop/prod/db"_s, 1}});
    const QString main = fixture.secretId(u"shop/prod/db"_s);
    QVERIFY(ids.contains(main));
    for (const QString &id : ids) {
        QCOMPARE(fixture.details(id).value("id"_L1).toString(), main);
        QCOMPARE(fixture.read(u"/secrets/"_s + id)["id"_L1].toString(), main);
        QCOMPARE(fixture.read(u"/requests?secret_id="_s + id).toArray().size(), 2);
    }
    // Rights and the job go by the place that the approvers have seen.
    QCOMPARE(fixture.request(vague["id"_L1].toString()).value("location"_L1), vague["location"_L1]);
    fixture.approve(vague["id"_L1].toString());
    const QJsonValue job = agent.claim(u"patch"_s);
    QVERIFY(job["payload"_L1]["target_provider_config"_L1]["kvMount"_L1].isUndefined());
}

void TestSecretIdentity::mergingProvisionalSecretPreservesWriteOrder()
{
    SecretFixture fixture;
    PlayedAgent one(fixture, servedVault(u"eu"_s, {}));
    PlayedAgent two(fixture, servedVault(u"eu"_s, {}));
    fixture.submitApproved(spelling(true, false, 0));
    const QString second = fixture.submitApproved(spelling(true, true, 1));
    const QJsonObject first = one.claim(u"patch"_s);
    one.serve(servedVault(u"eu"_s, u"secret"_s));
    two.serve(servedVault(u"eu"_s, u"secret"_s));
    // Its claim would end the test if it got the second patch, here and after the merge.
    two.discover({{u"shop/prod/db"_s, 1}});
    two.discover({{u"shop/prod/db"_s, 1}});
    one.write(first, test::secretWith(1, {u"K"_s}), test::secretWith(2, {u"K"_s}));
    QCOMPARE(QJsonValue(two.claim(u"patch"_s))["payload"_L1]["request_id"_L1].toString(), second);
}

void TestSecretIdentity::provisionalSecretDoesNotShowHistoryOfOtherMount()
{
    SecretFixture fixture;
    PlayedAgent agent(fixture, servedVault(u"eu"_s, {}));
    const QString other =
        fixture
            .submit(SecretFixture::patchOf(u"shop/db"_s, {u"K"_s}, SecretFixture::inMount(u"hr"_s)))
            .value("secret_id"_L1)
            .toString();
    fixture.watchShop({{u"outside_changes"_s, true}});
    fixture.sql("INSERT INTO outside_changes (secret_id, environment_id, kind, job_id) SELECT "
                "s.id, e.id, 'changed', gen_random_uuid() FROM secrets s, environments e");
    QCOMPARE(fixture.read(u"/secrets/%1/history"_s.arg(other)).toArray().size(), 1);

    fixture.grant(fixture.addUser(u"dora"_s), u"developer"_s, R"({"secret_ref_prefix":"shop/"})");
    const QString own = fixture.submit(SecretFixture::patchOf(u"shop/db"_s, {u"K"_s}), u"dora"_s)
                            .value("secret_id"_L1)
                            .toString();
    QCOMPARE(fixture.read(u"/secrets/%1/history"_s.arg(own), u"dora"_s).toArray().size(), 0);
}

QTEST_GUILESS_MAIN(TestSecretIdentity)
#include "tst_secret_identity.moc"
