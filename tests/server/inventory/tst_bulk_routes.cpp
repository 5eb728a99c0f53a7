// POST /agents/{id}/secrets/bulk: every documented response, and reports of up to 50,000 secrets.
#include "tests/support/broker/broker_fixture.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

namespace {

const QString bulk = u"/secrets/bulk"_s;

QByteArray postOf(const QByteArray &items,
                  const QByteArray &place = R"("cluster_name":"eu","provider_type":"vault")")
{
    return "{" + place + R"(,"items":)" + items + "}";
}

/// Returns `count` items like those in the list of a provider.
QByteArray manyItems(int count, int from = 0)
{
    QByteArray items = "[";
    for (int at = from; at < from + count; ++at) {
        if (at > from)
            items += ',';
        const QByteArray number = QByteArray::number(at);
        items += R"({"secret_ref":"team/)" + number.rightJustified(6, '0') +
                 R"(/db","labels":{"team":"t)" + QByteArray::number(at % 50) +
                 R"(","tier":"gold"},"version":"7","created_at_source":"2026-01-02T03:04:05Z"})";
    }
    return items + "]";
}

QByteArray manyFolders(int count, int from)
{
    QByteArrayList folders;
    for (int at = from; at < from + count; ++at)
        folders.append('"' + QByteArray::number(at) + "/\"");
    return '[' + folders.join(',') + ']';
}

} // namespace

class TestBulkRoutes : public QObject
{
    Q_OBJECT

private:
    /// Server for reports that are rejected.
    std::unique_ptr<BrokerFixture> m_fixture;

private Q_SLOTS:

    void initTestCase() { m_fixture = std::make_unique<BrokerFixture>(); }

    void cleanupTestCase() { m_fixture.reset(); }

    void idsAreReturnedInItemOrder();
    void rediscoveredSecretIsUpdatedInPlace();
    void secretsInUnlistedFoldersAreExemptFromMissingCheck();
    void eachListedFolderRecordsOnlyNeighboringUnlistedPrefixes();
    void nestedFoldersAreStoredOnce();
    void folderLimitAppliesAcrossAllPostsOfJob();
    void oversizedLabelsAreDropped();
    void longVersionsAreStoredAsHashes();
    void duplicateRefsInOnePostAreMerged();
    void emptyReportIsRecordedAsDiscovery_data();
    void emptyReportIsRecordedAsDiscovery();
    void malformedReportsReturn400_data();
    void malformedReportsReturn400();
    void reportIsStoredAtomically();
    void reportOutsideAgentScopeReturns403_data();
    void reportOutsideAgentScopeReturns403();
    void credentialsAreStrippedFromProviderConfig();
    void sameNameInDifferentMountsIsStoredSeparately();
    void acceptsFiftyThousandItemsInOnePost();
    void bodyOver32MibReturns413();
};

void TestBulkRoutes::idsAreReturnedInItemOrder()
{
    BrokerFixture fixture;
    const auto agent = fixture.mintAgent();
    const Reply reply = fixture.asAgent(
        agent, "POST", bulk,
        postOf(
            R"([{"secret_ref":"z/last"},{"secret_ref":"a/first","labels":{"k":"v","n":null},)"
            R"("version":"3","checksum":"c","created_at_source":"2026-01-02T03:04:05.5+02:00",)"
            R"("updated_at_source":null,"mood":1},{"secret_ref":"m"}])",
            R"("cluster_name":"eu","provider_type":"vault","provider_config":{"kvMount":"kv"})"));
    QCOMPARE(reply.status, 200);
    QCOMPARE(reply.object().value(u"count").toInt(), 3);
    QCOMPARE(reply.object().size(), 2);
    const QJsonArray ids = reply.object().value(u"upserted_ids").toArray();
    QCOMPARE(ids.size(), 3);
    const QStringList refs{u"z/last"_s, u"a/first"_s, u"m"_s};
    for (qsizetype at = 0; at < refs.size(); ++at)
        QCOMPARE(fixture.value("SELECT secret_ref FROM secrets WHERE id = '" +
                               ids.at(at).toString().toLatin1() + "'"),
                 refs.at(at));
    QCOMPARE(
        fixture.value(
            "SELECT concat_ws('|', cluster_name, provider_type, provider_config, labels, version, "
            "checksum, extract(epoch FROM created_at_source), updated_at_source IS NULL, status) "
            "FROM secrets WHERE secret_ref = 'a/first'"),
        uR"(eu|vault|{"kvMount": "kv"}|{"k": "v"}|3|c|1767315845.500000|t|present)"_s);
    QCOMPARE(fixture.count("audit_events WHERE action = 'discovery.upsert'"), 1);
    QCOMPARE(
        fixture.value(
            "SELECT actor || ' ' || resource || ' ' || status || ' ' || metadata FROM audit_events "
            "WHERE action = 'discovery.upsert'"),
        u"agent:"_s + agent.id +
            uR"( cluster:eu success {"count": 3, "provider_type": "vault"})"_s);
}

void TestBulkRoutes::rediscoveredSecretIsUpdatedInPlace()
{
    BrokerFixture fixture;
    const auto agent = fixture.mintAgent();
    const auto post = [&](const QByteArray &item) {
        return fixture.asAgent(agent, "POST", bulk, postOf("[" + item + "]"));
    };
    const Reply first = post(
        R"({"secret_ref":"a","labels":{"k":"v"},"version":"1","checksum":"c",)"
        R"("created_at_source":"2026-01-01T00:00:00Z","updated_at_source":"2026-01-02T00:00:00Z"})");
    QCOMPARE(first.status, 200);
    fixture.sql(
        "UPDATE secrets SET status = 'missing', first_seen_at = '2026-01-01Z', last_seen_at "
        "= '2026-01-01Z'");
    const Reply second = post(R"({"secret_ref":"a","updated_at_source":"2026-01-03T00:00:00Z"})");
    QCOMPARE(second.object().value(u"upserted_ids"), first.object().value(u"upserted_ids"));
    QCOMPARE(fixture.value("SELECT concat_ws('|', labels, version IS NULL, checksum IS NULL, "
                           "created_at_source::date, "
                           "updated_at_source::date, status, first_seen_at::date, last_seen_at > "
                           "now() - interval '1 minute') "
                           "FROM secrets"),
             u"{}|t|t|2026-01-01|2026-01-03|present|2026-01-01|t"_s);
    // The same name in another cluster or provider is another secret.
    QCOMPARE(fixture
                 .asAgent(agent, "POST", bulk,
                          postOf(R"([{"secret_ref":"a"}])",
                                 R"("cluster_name":"us","provider_type":"vault")"))
                 .status,
             200);
    QCOMPARE(fixture.count("secrets"), 2);
}

void TestBulkRoutes::secretsInUnlistedFoldersAreExemptFromMissingCheck()
{
    BrokerFixture fixture;
    const auto agent = fixture.mintAgent();
    QCOMPARE(
        fixture
            .asAgent(agent, "POST", bulk, postOf(R"([{"secret_ref":"hr/a"},{"secret_ref":"b"}])"))
            .status,
        200);
    const auto post = [&](const QByteArray &notListed) {
        return fixture.asAgent(
            agent, "POST", bulk,
            postOf("[]",
                   R"("cluster_name":"eu","provider_type":"vault","not_listed":)" + notListed));
    };
    const Reply reply = post(R"(["hr/"])");
    QCOMPARE(reply.status, 200);
    QCOMPARE(reply.object().value(u"count").toInt(), 0);
    QCOMPARE(fixture.value("SELECT secret_ref FROM secrets WHERE excused_at IS NOT NULL"),
             u"hr/a"_s);
    QCOMPARE(fixture.count("audit_events WHERE action = 'discovery.upsert' AND metadata ->> "
                           "'not_listed' = '1'"),
             1);
    QCOMPARE(post(R"([""])").status, 400);
    QCOMPARE(post(R"("hr/")").status, 400);
}

void TestBulkRoutes::eachListedFolderRecordsOnlyNeighboringUnlistedPrefixes()
{
    BrokerFixture fixture;
    const Reply reply = fixture.asAgent(
        fixture.mintAgent(), "POST", bulk,
        postOf("[]", R"("cluster_name":"eu","provider_type":"vault",)"
                     R"("listed_only":["e/","b/1/","b/2/","b/3/","b/2/","c/","c/d/"],)"
                     R"("not_listed":["z","c/z","b/","a/","b/3/x","a/"])"));
    QCOMPARE(reply.status, 200);
    QCOMPARE(
        fixture.value(
            R"(SELECT string_agg(prefix || not_listed::text, ' ' ORDER BY prefix COLLATE "C") FROM discoveries)"),
        uR"(b/1/["a/", "b/"] b/2/["b/"] b/3/["b/", "b/3/x"] c/["b/3/x", "c/z"] e/["c/z", "z"])"_s);
}

void TestBulkRoutes::nestedFoldersAreStoredOnce()
{
    BrokerFixture fixture;
    const Reply reply =
        fixture.asAgent(fixture.mintAgent(), "POST", bulk,
                        postOf("[]", R"("cluster_name":"eu","provider_type":"vault",)"
                                     R"("listed_only":["aaa","a","aa","b/c/1/","b/c/2/","b/c/3/"],)"
                                     R"("not_listed":["aaaa","b/c/","b/"])"));
    QCOMPARE(reply.status, 200);
    QCOMPARE(
        fixture.value(
            R"(SELECT string_agg(prefix || not_listed::text, ' ' ORDER BY prefix COLLATE "C") FROM discoveries)"),
        uR"(a["aaaa", "b/", "b/c/"] b/c/1/["aaaa", "b/", "b/c/"] b/c/2/["b/"] b/c/3/["b/"])"_s);
}

void TestBulkRoutes::folderLimitAppliesAcrossAllPostsOfJob()
{
    BrokerFixture fixture;
    const auto agent = fixture.mintAgent();
    const QByteArray store = R"("cluster_name":"eu","provider_type":"vault")";
    const auto claim = [&] {
        return fixture.asAgent(agent, "POST", u"/jobs/claim"_s, R"({"stores":[{)" + store + "}]}");
    };
    QCOMPARE(claim().status, 204);
    const Reply started = fixture.post(
        u"/api/v1/jobs"_s, u"admin"_s,
        R"({"job_type":"discover","payload":{"target_provider_type":"vault","cluster_name":"eu"}})");
    QVERIFY2(started.status < 300, started.body.constData());
    QCOMPARE(claim().status, 200);
    const auto post = [&](int count, int from) {
        return fixture.asAgent(
            agent, "POST", bulk,
            postOf("[]", store + R"(,"listed_only":)" + manyFolders(count, from)));
    };
    QCOMPARE(post(6000, 0).status, 200);
    // Agents repeat their folders in every post.
    QCOMPARE(post(6000, 4000).status, 200);
    QCOMPARE(post(1, 10'000).status, 400);
    QCOMPARE(fixture.count("sync_jobs WHERE jsonb_array_length(listing -> 'listed_only') = 10000"),
             1);
}

void TestBulkRoutes::longVersionsAreStoredAsHashes()
{
    BrokerFixture fixture;
    const auto agent = fixture.mintAgent();
    const auto stored = [&](const QByteArray &text) {
        const QByteArray items =
            R"([{"secret_ref":"a","version":")" + text + R"(","checksum":")" + text + R"("}])";
        return fixture.asAgent(agent, "POST", bulk, postOf(items)).status == 200
                   ? fixture.value("SELECT version FROM secrets WHERE checksum = version")
                   : QString();
    };
    QCOMPARE(stored(QByteArray(512, 'x')), QString(512, u'x'));
    QCOMPARE(stored(QByteArray(2000, 'x')),
             fixture.value("SELECT 'sha256:' || encode(sha256(repeat('x', 2000)::bytea), 'hex')"));
}

void TestBulkRoutes::oversizedLabelsAreDropped()
{
    BrokerFixture fixture;
    const auto item = [](const QByteArray &ref, qsizetype size) {
        return R"({"secret_ref":")" + ref + R"(","labels":{"k":")" + QByteArray(size - 1, 'x') +
               R"("}})";
    };
    const QByteArray items = '[' + item("fits", 65'536) + ',' + item("large", 65'537) + ']';
    QCOMPARE(fixture.asAgent(fixture.mintAgent(), "POST", bulk, postOf(items)).status, 200);
    QCOMPARE(fixture.count("secrets"), 2);
    QCOMPARE(fixture.value("SELECT secret_ref FROM secrets WHERE labels = '{}'"), u"large"_s);
    QCOMPARE(fixture.count("audit_events WHERE metadata ->> 'oversized_labels' = '1'"), 1);
}

void TestBulkRoutes::duplicateRefsInOnePostAreMerged()
{
    BrokerFixture fixture;
    const Reply reply = fixture.asAgent(
        fixture.mintAgent(), "POST", bulk,
        postOf(R"([{"secret_ref":"a","version":"1","created_at_source":"2026-01-01T00:00:00Z"},)"
               R"({"secret_ref":"b"},{"secret_ref":"a","version":"2"}])"));
    QCOMPARE(reply.status, 200);
    QCOMPARE(reply.object().value(u"count").toInt(), 3);
    const QJsonArray ids = reply.object().value(u"upserted_ids").toArray();
    QCOMPARE(ids.at(0), ids.at(2));
    QVERIFY(ids.at(0) != ids.at(1));
    QCOMPARE(fixture.count("secrets"), 2);
    QCOMPARE(
        fixture.value(
            "SELECT version || ' ' || created_at_source::date FROM secrets WHERE secret_ref = 'a'"),
        u"2 2026-01-01"_s);
}

void TestBulkRoutes::emptyReportIsRecordedAsDiscovery_data()
{
    QTest::addColumn<QByteArray>("body");
    QTest::newRow("empty") << postOf("[]");
    QTest::newRow("null") << postOf("null");
    QTest::newRow("absent") << R"({"cluster_name":"eu","provider_type":"vault"})"_ba;
}

void TestBulkRoutes::emptyReportIsRecordedAsDiscovery()
{
    QFETCH(QByteArray, body);
    BrokerFixture fixture;
    const Reply reply = fixture.asAgent(fixture.mintAgent(), "POST", bulk, body);
    QCOMPARE(reply.status, 200);
    QCOMPARE(reply.body, R"({"upserted_ids":null,"count":0})"_ba);
    // That the store is empty is knowledge, too.
    QCOMPARE(fixture.count("audit_events WHERE action = 'discovery.upsert'"), 1);
    QCOMPARE(fixture.count("stores WHERE name = 'eu' AND last_discovery_at IS NOT NULL"), 1);
    QCOMPARE(fixture.count("secrets"), 0);
}

void TestBulkRoutes::malformedReportsReturn400_data()
{
    QTest::addColumn<QByteArray>("body");
    QTest::addColumn<QString>("pointer");
    const auto row = [](const char *name, const QByteArray &body, const QString &pointer) {
        QTest::newRow(name) << body << pointer;
    };
    row("no json", "[", {});
    row("no cluster", R"({"provider_type":"vault","items":[]})", u"/cluster_name"_s);
    row("no provider", R"({"cluster_name":"eu","items":[]})", u"/provider_type"_s);
    row("empty cluster", postOf("[]", R"("cluster_name":"","provider_type":"vault")"),
        u"/cluster_name"_s);
    row("blank cluster", postOf("[]", R"("cluster_name":" ","provider_type":"vault")"),
        u"/cluster_name"_s);
    row("empty provider", postOf("[]", R"("cluster_name":"eu","provider_type":"")"),
        u"/provider_type"_s);
    row("long cluster",
        postOf("[]", R"("cluster_name":")" + QByteArray(254, 'x') + R"(","provider_type":"vault")"),
        u"/cluster_name"_s);
    row("no ref", postOf(R"([{"secret_ref":"a"},{"version":"1"}])"), u"/items/1/secret_ref"_s);
    row("empty ref", postOf(R"([{"secret_ref":""}])"), u"/items/0/secret_ref"_s);
    row("long ref", postOf(R"([{"secret_ref":")" + QByteArray(1025, 'x') + R"("}])"),
        u"/items/0/secret_ref"_s);
    const QByteArray tooLong = '"' + QByteArray(1025, 'x') + '"';
    const QByteArray store = R"("cluster_name":"eu","provider_type":)";
    row("long mount",
        postOf("[]", store + R"("vault","provider_config":{"kvMount":)" + tooLong + "}"),
        u"/provider_config/kvMount"_s);
    row("long tag",
        postOf("[]", store + R"("aws-sm","provider_config":{"tagFilter":{"a":)" + tooLong + "}}"),
        u"/provider_config/tagFilter"_s);
    row("large options for many items",
        postOf('[' + QByteArray("{},").repeated(33'000) + "{}]",
               store + R"("vault","provider_config":{"kvPrefix":")" + QByteArray(1024, 'x') +
                   "\"}"),
        u"/provider_config"_s);
    const auto places = [&](const QByteArray &member, qsizetype count) {
        return postOf("[]", store + R"("vault",")" + member + R"(":[)" +
                                QByteArray(R"("a/",)").repeated(count - 1) + R"("a/"])");
    };
    row("too many listed folders", places("listed_only", 10'001), u"/listed_only"_s);
    row("too many unlisted places", places("not_listed", 200'001), u"/not_listed"_s);
    row("too many items", postOf('[' + QByteArray("{},").repeated(200'000) + "{}]"), u"/items"_s);
    row("no object", postOf(R"(["a"])"), u"/items/0"_s);
    row("number for a label", postOf(R"([{"secret_ref":"a","labels":{"n":1}}])"),
        u"/items/0/labels/n"_s);
    row("no time", postOf(R"([{"secret_ref":"a","created_at_source":"yesterday"}])"),
        u"/items/0/created_at_source"_s);
}

void TestBulkRoutes::malformedReportsReturn400()
{
    QFETCH(QByteArray, body);
    QFETCH(QString, pointer);
    BrokerFixture &fixture = *m_fixture;
    const Reply reply = fixture.asAgent(fixture.mintAgent(), "POST", bulk, body);
    QCOMPARE(reply.status, 400);
    if (!pointer.isEmpty())
        QCOMPARE(reply.object().value(u"errors").toArray().first()[u"pointer"].toString(), pointer);
    QCOMPARE(fixture.count("secrets"), 0);
}

void TestBulkRoutes::reportIsStoredAtomically()
{
    BrokerFixture fixture;
    const Reply reply = fixture.asAgent(fixture.mintAgent(), "POST", bulk,
                                        postOf(R"([{"secret_ref":"a"},{"secret_ref":"b"},{}])"));
    QCOMPARE(reply.status, 400);
    QCOMPARE(fixture.count("secrets"), 0);
    // Large reports need several statements. An error in the last one rolls back all of them.
    fixture.sql("ALTER TABLE secrets ADD CHECK (secret_ref <> 'team/005001/db')");
    QCOMPARE(fixture.asAgent(fixture.mintAgent(), "POST", bulk, postOf(manyItems(6000))).status,
             500);
    QCOMPARE(fixture.count("secrets"), 0);
    QCOMPARE(fixture.count("audit_events WHERE action = 'discovery.upsert'"), 0);
}

void TestBulkRoutes::reportOutsideAgentScopeReturns403_data()
{
    QTest::addColumn<QByteArray>("scope");
    QTest::addColumn<int>("status");
    QTest::newRow("unbounded") << "{}"_ba << 200;
    QTest::newRow("its cluster") << R"({"cluster":"eu"})"_ba << 200;
    QTest::newRow("among others") << R"({"clusters":["us","eu"],"providers":["file","vault"]})"_ba
                                  << 200;
    QTest::newRow("another cluster") << R"({"cluster_name":"us"})"_ba << 403;
    QTest::newRow("another provider") << R"({"provider":"file"})"_ba << 403;
    QTest::newRow("one of the two") << R"({"cluster":"eu","provider":"file"})"_ba << 403;
}

void TestBulkRoutes::reportOutsideAgentScopeReturns403()
{
    QFETCH(QByteArray, scope);
    QFETCH(int, status);
    BrokerFixture fixture;
    const Reply reply =
        fixture.asAgent(fixture.mintAgent(scope), "POST", bulk, postOf(R"([{"secret_ref":"a"}])"));
    QCOMPARE(reply.status, status);
    QCOMPARE(fixture.count("secrets"), status == 200 ? 1 : 0);
    if (status == 200)
        return;
    QCOMPARE(reply.error(), u"out_of_scope"_s);
    QCOMPARE(fixture.count("audit_events WHERE action = 'discovery.upsert' AND status = 'denied' "
                           "AND resource = 'cluster:eu'"),
             1);
}

/// Every user with secret.list can read the provider configuration, so the server drops credentials
/// from it.
void TestBulkRoutes::credentialsAreStrippedFromProviderConfig()
{
    BrokerFixture fixture;
    QCOMPARE(
        fixture
            .asAgent(fixture.mintAgent(), "POST", bulk,
                     postOf(R"([{"secret_ref":"a"}])",
                            R"("cluster_name":"eu","provider_type":"vault","provider_config":)"
                            R"({"kvPrefix":"p","kvMount":7,"token":"hvs.canary","address":"x"})"))
            .status,
        200);
    QCOMPARE(fixture.value("SELECT provider_config FROM secrets"), uR"({"kvPrefix": "p"})"_s);
}

void TestBulkRoutes::sameNameInDifferentMountsIsStoredSeparately()
{
    BrokerFixture fixture;
    const auto agent = fixture.mintAgent();
    const auto post = [&](const QByteArray &config) {
        return fixture
            .asAgent(agent, "POST", bulk,
                     postOf(R"([{"secret_ref":"app/db"}])",
                            R"("cluster_name":"eu","provider_type":"vault","provider_config":)" +
                                config))
            .status;
    };
    for (int round = 0; round < 2; ++round) {
        for (const char *config : {"{}", R"({"kvMount":"a"})", R"({"kvMount":"b"})"})
            QCOMPARE(post(config), 200);
    }
    QCOMPARE(fixture.count("secrets"), 3);
}

void TestBulkRoutes::acceptsFiftyThousandItemsInOnePost()
{
    BrokerFixture fixture;
    const auto agent = fixture.mintAgent();
    const QByteArray body = postOf(manyItems(50'000));
    QVERIFY2(body.size() > 4 * 1024 * 1024, "more than other routes take");
    for (const char *round : {"new", "again"}) {
        const Reply reply = fixture.asAgent(agent, "POST", bulk, body);
        QVERIFY2(reply.status == 200, round);
        QCOMPARE(reply.object().value(u"count").toInt(), 50'000);
        QCOMPARE(reply.object().value(u"upserted_ids").toArray().size(), 50'000);
    }
    QCOMPARE(fixture.count("secrets"), 50'000);
    QCOMPARE(fixture.count("audit_events WHERE action = 'discovery.upsert'"), 2);
}

void TestBulkRoutes::bodyOver32MibReturns413()
{
    BrokerFixture fixture;
    const auto agent = fixture.mintAgent();
    QByteArray body = postOf(R"([{"secret_ref":"a"}])");
    // Pads the body with white space to the limit of 32 MiB. One more byte is too much.
    const qsizetype limit = 32 * 1024 * 1024;
    body += QByteArray(limit - body.size(), ' ');
    QCOMPARE(fixture.asAgent(agent, "POST", bulk, body).status, 200);
    body += ' ';
    const Reply tooLarge = fixture.asAgent(agent, "POST", bulk, body);
    QCOMPARE(tooLarge.status, 413);
    QCOMPARE(tooLarge.error(), u"payload_too_large"_s);
}

QTEST_GUILESS_MAIN(TestBulkRoutes)
#include "tst_bulk_routes.moc"
