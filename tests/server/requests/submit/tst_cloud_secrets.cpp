// Azure takes a name in any case for one secret. There and at Google, the key `value` is the whole
// secret.
#include "tests/support/broker/secret_fixture.h"
#include "tests/support/json_text.h"

#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::PlayedAgent;
using test::SecretFixture;

namespace {

QJsonObject storeOf(const QString &type)
{
    return {{u"provider_type"_s, type}, {u"cluster_name"_s, u"eu"_s}};
}

QJsonObject in(const QString &type, QJsonObject body)
{
    body.insert(u"target_provider_type"_s, type);
    return body;
}

QJsonObject inAzure(const QString &name, const QStringList &keys = {u"value"_s})
{
    return in(u"azure-kv"_s, SecretFixture::patchOf(name, keys));
}

QJsonObject plainSecret(int version)
{
    QJsonObject state = test::secretWith(version, {u"value"_s});
    state.insert(u"form"_s, u"text"_s);
    return state;
}

} // namespace

class TestCloudSecrets : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void azureNamesAreCaseInsensitive();
    void sizeLimitAppliesToSerializedValues();
    void customStoreTypeSupportsChangeAndUndo();
    void prefixesIgnoreCaseOnlyInAzure_data();
    void prefixesIgnoreCaseOnlyInAzure();
    void azureTargetPrefixMustBeLowercase();
    void namesAndValuesUnsupportedByStoreAreRejected_data();
    void namesAndValuesUnsupportedByStoreAreRejected();
    void warnsIfKeyNamedValueWouldReplaceWholeJsonSecret();
    void awsPlainValueOverwrittenWithJsonIsShownAsReplaced();
};

void TestCloudSecrets::azureNamesAreCaseInsensitive()
{
    SecretFixture fixture;
    PlayedAgent agent(fixture, storeOf(u"azure-kv"_s));
    agent.discover({{u"Prod-Db"_s, 1}});
    QCOMPARE(fixture.listed(u"ref_prefix=PROD-"_s), QStringList{u"prod-db"_s});
    for (const QString &name : {u"prod-db"_s, u"PROD-DB"_s, u"Prod-Db"_s}) {
        const QJsonObject request = fixture.submit(inAzure(name));
        QCOMPARE(request["secret_id"_L1].toString(), fixture.secretId(u"prod-db"_s));
        QCOMPARE(request["target_secret_ref"_L1].toString(), u"prod-db"_s);
    }
    QCOMPARE(fixture.count("secrets"), 1);
}

void TestCloudSecrets::prefixesIgnoreCaseOnlyInAzure_data()
{
    QTest::addColumn<QString>("type");
    QTest::addColumn<QByteArray>("rule");
    QTest::addColumn<QString>("name");
    QTest::addColumn<bool>("matches");
    const QByteArray lower = R"({"secret_ref_prefix":"prod-"})";
    const QByteArray upper = R"({"secret_ref_prefix":"Prod-"})";
    QTest::newRow("name in upper case") << u"azure-kv"_s << lower << u"PROD-db"_s << true;
    QTest::newRow("rule in upper case") << u"azure-kv"_s << upper << u"prod-db"_s << true;
    QTest::newRow("rule for Azure")
        << u"azure-kv"_s << R"({"secret_ref_prefix":"PROD-","provider_type":"azure-kv"})"_ba
        << u"Prod-db"_s << true;
    QTest::newRow("rule for Google")
        << u"azure-kv"_s << R"({"secret_ref_prefix":"PROD-","provider_type":"gcp-sm"})"_ba
        << u"PROD-db"_s << false;
    QTest::newRow("another name") << u"azure-kv"_s << upper << u"dev-db"_s << false;
    QTest::newRow("Google, same case") << u"gcp-sm"_s << upper << u"Prod-db"_s << true;
    QTest::newRow("Google, other case") << u"gcp-sm"_s << upper << u"prod-db"_s << false;
}

void TestCloudSecrets::prefixesIgnoreCaseOnlyInAzure()
{
    QFETCH(const QString, type);
    QFETCH(const QByteArray, rule);
    QFETCH(const QString, name);
    QFETCH(const bool, matches);
    SecretFixture fixture;
    PlayedAgent agent(fixture, storeOf(type));
    agent.discover({{name, 1}});
    fixture.grant(fixture.addUser(u"dora"_s), u"developer"_s, rule);
    fixture.grant(fixture.addUser(u"ada"_s), u"approver"_s, rule);
    const QJsonValue strict =
        fixture.create(u"/workflows"_s, {{u"name"_s, u"strict"_s}, {u"min_approvers"_s, 2}})
            .value("id"_L1);
    fixture.create(u"/policies"_s, {{u"name"_s, u"prod"_s},
                                    {u"workflow_id"_s, strict},
                                    {u"selector"_s, QJsonDocument::fromJson(rule).object()}});

    const QJsonObject body = in(type, SecretFixture::patchOf(name, {u"K"_s}));
    const QJsonObject request = fixture.submit(body);
    QCOMPARE(request["workflow_id"_L1] == strict, matches);
    const QString id = request["id"_L1].toString();
    QCOMPARE(
        test::eachOf(fixture.read(u"/requests?may_decide=true"_s, u"ada"_s), u"id"_s).contains(id),
        matches);
    QCOMPARE(fixture.send("POST", u"/requests/%1/approve"_s.arg(id), {}, u"ada"_s).status == 200,
             matches);
    QCOMPARE(fixture.trySubmit(body, u"dora"_s).status, matches ? 201 : 403);
    QCOMPARE(fixture.listed({}, u"dora"_s).size(), matches ? 1 : 0);
}

void TestCloudSecrets::azureTargetPrefixMustBeLowercase()
{
    SecretFixture fixture;
    const QString project =
        fixture.create(u"/projects"_s, {{u"name"_s, u"shop"_s}})["id"_L1].toString();
    const QString environment = fixture
                                    .create(u"/environments"_s, {{u"project_id"_s, project},
                                                                 {u"name"_s, u"prod"_s}})["id"_L1]
                                    .toString();
    const auto claiming = [&](const QString &prefix) {
        const QJsonObject target{{u"provider_type"_s, u"azure-kv"_s},
                                 {u"secret_ref_prefix"_s, prefix}};
        return fixture.send("PUT", u"/environments/%1/targets"_s.arg(environment),
                            {{u"targets"_s, QJsonArray{target}}});
    };
    const test::Reply refused = claiming(u"Prod-"_s);
    QCOMPARE(refused.status, 422);
    QVERIFY2(refused.body.contains("Use “prod-”"), refused.body.constData());
    QCOMPARE(claiming(u"prod-"_s).status, 204);
    QCOMPARE(
        fixture.submit(inAzure(u"PROD-db"_s)).value("target_scope"_L1)["environment"_L1].toString(),
        u"prod"_s);
}

void TestCloudSecrets::namesAndValuesUnsupportedByStoreAreRejected_data()
{
    QTest::addColumn<QJsonObject>("body");
    QTest::addColumn<QByteArray>("cause");
    const auto withValues = [](const QString &member, const QString &value) {
        return in(u"azure-kv"_s, SecretFixture::patchOf(
                                     u"db"_s, {}, {{member, QJsonObject{{u"value"_s, value}}}}));
    };
    QTest::newRow("name in Azure") << inAzure(u"shop_db"_s) << "Azure does not accept this name"_ba;
    QTest::newRow("Kelvin sign") << inAzure(u"\u212Aey"_s) << "Azure does not accept this name"_ba;
    QTest::newRow("name at Google")
        << in(u"gcp-sm"_s, SecretFixture::patchOf(u"shop/db"_s, {u"K"_s}))
        << "Google does not accept this name"_ba;
    QTest::newRow("value beside a key")
        << inAzure(u"db"_s, {u"value"_s, u"K"_s}) << "cannot be combined with other keys"_ba;
    QTest::newRow("the same in a read")
        << in(u"gcp-sm"_s, SecretFixture::readOf(u"db"_s, {u"K"_s, u"value"_s}))
        << "cannot be combined with other keys"_ba;
    QTest::newRow("removal of value")
        << in(u"gcp-sm"_s, SecretFixture::patchOf(u"db"_s, {}, SecretFixture::removing(u"value"_s)))
        << "cannot be removed"_ba;
    QTest::newRow("too long") << withValues(u"key_values"_s, QString(25'601, u'x'))
                              << "The store's limit is"_ba;
    QTest::newRow("bytes in Azure") << withValues(u"key_values_b64"_s, u"/w=="_s)
                                    << "Azure Key Vault can't store binary data"_ba;
}

void TestCloudSecrets::namesAndValuesUnsupportedByStoreAreRejected()
{
    QFETCH(const QJsonObject, body);
    QFETCH(const QByteArray, cause);
    SecretFixture fixture;
    const test::Reply reply = fixture.trySubmit(body);
    QCOMPARE(reply.status, 422);
    QVERIFY2(reply.body.contains(cause), reply.body.constData());
}

void TestCloudSecrets::customStoreTypeSupportsChangeAndUndo()
{
    SecretFixture fixture;
    PlayedAgent agent(fixture, storeOf(u"other"_s));
    agent.discover({{u"team/db"_s, 1}});
    QCOMPARE(test::eachOf(fixture.read(u"/stores"_s), u"provider_type"_s), QStringList{u"other"_s});
    const QString change =
        fixture.change(agent, in(u"other"_s, SecretFixture::patchOf(u"team/db"_s, {u"K"_s})),
                       test::secretWith(1, {u"K"_s}), test::secretWith(2, {u"K"_s}));
    const test::Reply undo = fixture.send("POST", u"/requests/%1/undo"_s.arg(change),
                                          {{u"justification"_s, u"back"_s}}, u"developer"_s);
    QVERIFY2(undo.status == 201, undo.body.constData());
}

void TestCloudSecrets::sizeLimitAppliesToSerializedValues()
{
    SecretFixture fixture;
    const auto statusOf = [&](const QString &type, const QJsonObject &values) {
        const QString name = type == u"kubernetes" ? u"shop/ca"_s : u"ca"_s;
        return fixture
            .trySubmit(in(type, SecretFixture::patchOf(name, {}, {{u"key_values"_s, values}})))
            .status;
    };
    for (const auto &[type, most] : {std::pair(u"aws-sm"_s, 65'536), std::pair(u"gcp-sm"_s, 65'536),
                                     std::pair(u"azure-kv"_s, 25'600)}) {
        QJsonObject values{{u"CA"_s, u"a\r\n\"ü\\\x01"_s}, {u"PAD"_s, QString()}};
        const qsizetype room = most - QJsonDocument(values).toJson(QJsonDocument::Compact).size();
        values[u"PAD"] = QString(room, u'x');
        QCOMPARE(statusOf(type, values), 201);
        values[u"PAD"] = QString(room + 1, u'x');
        QCOMPARE(statusOf(type, values), 422);
        // These may be written as they are.
        QCOMPARE(statusOf(type, {{u"value"_s, QString(most, u'\n')}}), 201);
        QCOMPARE(statusOf(type, {{u"LIST"_s, QString(u'[' + QString(most - 20, u'\n') + u']')}}),
                 201);
    }
    const QString half(512 * 1024, u'\n');
    QCOMPARE(statusOf(u"kubernetes"_s, {{u"A"_s, half}, {u"B"_s, half}}), 201);
    QCOMPARE(statusOf(u"kubernetes"_s, {{u"A"_s, half}, {u"B"_s, QString(half + u'x')}}), 422);
}

void TestCloudSecrets::warnsIfKeyNamedValueWouldReplaceWholeJsonSecret()
{
    SecretFixture fixture;
    PlayedAgent agent(fixture, storeOf(u"azure-kv"_s));
    const auto shown = [&](const QString &name) {
        return fixture.request(fixture.submit(inAzure(name))["id"_L1].toString());
    };
    const auto stateOf = [](const QJsonObject &request) {
        return test::eachOf(request["key_changes"_L1]["keys"_L1], u"state"_s);
    };
    const auto warns = [](const QJsonObject &request) {
        return test::textsOf(request["warnings"_L1]).contains(u"replaces_whole_secret"_s);
    };
    fixture.change(agent, inAzure(u"plain"_s), plainSecret(1), plainSecret(2));
    const QString done = fixture.change(agent, inAzure(u"object"_s), test::secretWith(1, {u"A"_s}),
                                        test::secretWith(2, {u"B"_s, u"C"_s}));
    QCOMPARE(stateOf(fixture.request(done)), QStringList{u"replaced"_s});

    const QJsonObject plain = shown(u"plain"_s);
    const QJsonObject object = shown(u"object"_s);
    for (const QJsonObject &request : {plain, object, shown(u"unknown"_s)})
        QVERIFY2(request["key_changes"_L1]["summary_text"_L1].toString().startsWith(
                     u"The key “value” represents the whole secret."_s),
                 test::jsonText(request).constData());
    QCOMPARE(stateOf(plain), QStringList{u"replaced"_s});
    QCOMPARE(stateOf(object), QStringList{u"replaced"_s});
    QVERIFY(!warns(plain));
    QVERIFY(warns(object));
    QCOMPARE(fixture
                 .send("POST", u"/requests/%1/undo"_s.arg(done),
                       {{u"justification"_s, u"wrong file"_s}}, u"developer"_s)
                 .status,
             201);
}

void TestCloudSecrets::awsPlainValueOverwrittenWithJsonIsShownAsReplaced()
{
    SecretFixture fixture;
    PlayedAgent agent(fixture, storeOf(u"aws-sm"_s));
    const QString done =
        fixture.change(agent, in(u"aws-sm"_s, SecretFixture::patchOf(u"plain"_s, {u"value"_s})),
                       plainSecret(1), test::secretWith(2, {u"A"_s, u"B"_s}));
    QCOMPARE(test::eachOf(fixture.request(done).value("key_changes"_L1)["keys"_L1], u"state"_s),
             QStringList{u"replaced"_s});
}

QTEST_GUILESS_MAIN(TestCloudSecrets)
#include "tst_cloud_secrets.moc"
