// GET /secrets and GET /secrets/{id}: filters, pages and visibility.
#include "tests/support/broker/broker_fixture.h"

#include <QJsonArray>
#include <QTest>
#include <QUrl>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

namespace {

const QString secrets = u"/api/v1/secrets"_s;

QStringList refsOf(const Reply &reply)
{
    QStringList refs;
    for (const QJsonValue &item : reply.object().value(u"items").toArray())
        refs.append(item[u"cluster_name"].toString() + u'/' + item[u"secret_ref"].toString());
    return refs;
}

/// Returns path and query of the next page, or an empty text on the last page.
QString nextOf(const Reply &reply)
{
    const QString link = QString::fromLatin1(reply.header("link"));
    return link.isEmpty() ? QString() : link.mid(1, link.indexOf(u'>') - 1);
}

/// Adds seven secrets in two clusters.
void seedSecrets(BrokerFixture &fixture)
{
    fixture.sql(R"(
        INSERT INTO secrets (cluster_name, provider_type, secret_ref, provider_config, labels, version, checksum,
                             created_at_source, status, first_seen_at, last_seen_at)
        VALUES ('eu', 'vault', 'pay/db', '{}', '{"team":"pay","tier":"gold"}', '3', NULL, '2026-01-02T03:04:05.25Z',
                'present', '2026-01-01Z', '2026-01-03Z'),
               ('eu', 'vault', 'pay/queue', '{}', '{"team":"pay","tier":"silver","at":"10:30"}', NULL, 'c', NULL,
                'missing', '2026-01-01Z', '2026-01-03Z'),
               ('eu', 'vault', 'p_y/odd', '{}', '{}', NULL, NULL, NULL, 'present', '2026-01-01Z', '2026-01-03Z'),
               ('eu', 'vault', 'payroll', '{"kvMount":"hr"}', '{"team":"hr"}', NULL, NULL, NULL, 'present',
                '2026-01-01Z', '2026-01-03Z'),
               ('eu', 'file', 'pay/db', '{}', '{}', NULL, NULL, NULL, 'present', '2026-01-01Z', '2026-01-03Z'),
               ('us', 'vault', 'pay/db', '{}', '{"team":"pay"}', NULL, NULL, NULL, 'present', '2026-01-01Z',
                '2026-01-03Z'),
               ('us', 'aws-sm', 'web', '{}', '{}', NULL, NULL, NULL, 'present', '2026-01-01Z', '2026-01-03Z'))");
}

} // namespace

class TestSecretRoutes : public QObject
{
    Q_OBJECT

private:
    /// Seeded server for tests that only read secrets.
    std::unique_ptr<BrokerFixture> m_fixture;

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<BrokerFixture>();
        seedSecrets(*m_fixture);
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void itemHasExactlyTheDocumentedFields();
    void listReturnsSecretsMatchingFilters_data();
    void listReturnsSecretsMatchingFilters();
    void invalidQueriesReturn400_data();
    void invalidQueriesReturn400();
    void paginationHasNoGapsOrDuplicates();
    void searchPagesThroughWidelySpacedMatches();
    void offsetPaginationIsSupported();
    void scopedGrantShowsOnlySecretsInScope_data();
    void scopedGrantShowsOnlySecretsInScope();
    void environmentTargetsDetermineSecretOwnership();
    void unknownIdReturns404AndMalformedIdReturns400();
    void listAndGetRequireLoginAndPermission();
};

void TestSecretRoutes::itemHasExactlyTheDocumentedFields()
{
    BrokerFixture &fixture = *m_fixture;
    const Reply list = fixture.get(secrets + u"?label=tier:gold"_s, u"developer"_s);
    QCOMPARE(list.status, 200);
    QCOMPARE(list.header("cache-control"), "no-store"_ba);
    QCOMPARE(list.object().keys(), (QStringList{u"items"_s, u"total"_s}));
    const QJsonObject item = list.object().value(u"items").toArray().first().toObject();
    const QString id =
        fixture.value("SELECT id FROM secrets WHERE labels @> '{\"tier\":\"gold\"}'");
    QCOMPARE(item,
             (QJsonObject{{u"id"_s, id},
                          {u"cluster_name"_s, u"eu"_s},
                          {u"provider_type"_s, u"vault"_s},
                          {u"secret_ref"_s, u"pay/db"_s},
                          {u"secret_name"_s, u"eu:pay/db"_s},
                          {u"labels"_s, QJsonObject{{u"team"_s, u"pay"_s}, {u"tier"_s, u"gold"_s}}},
                          {u"version"_s, u"3"_s},
                          {u"created_at_source"_s, u"2026-01-02T03:04:05.25Z"_s},
                          {u"status"_s, u"present"_s},
                          {u"first_seen_at"_s, u"2026-01-01T00:00:00Z"_s},
                          {u"last_seen_at"_s, u"2026-01-03T00:00:00Z"_s}}));
    const Reply one = fixture.get(secrets + u'/' + id, u"developer"_s);
    QCOMPARE(one.status, 200);
    QCOMPARE(one.object(), item);
    const Reply begun = fixture.get(secrets + u"?id_prefix="_s + id.first(12), u"developer"_s);
    QCOMPARE(begun.object().value(u"items").toArray(), (QJsonArray{item}));
    // `labels` is always present, `provider_config` only if it has a value.
    const Reply payroll = fixture.get(secrets + u"?ref_prefix=payroll"_s, u"developer"_s);
    QCOMPARE(payroll.object().value(u"items").toArray().first()[u"provider_config"].toObject(),
             (QJsonObject{{u"kvMount"_s, u"hr"_s}}));
    const Reply odd = fixture.get(secrets + u"?ref_prefix=p_y"_s, u"developer"_s);
    QCOMPARE(odd.object().value(u"items").toArray().first()[u"labels"], QJsonValue(QJsonObject()));
}

void TestSecretRoutes::listReturnsSecretsMatchingFilters_data()
{
    QTest::addColumn<QString>("query");
    QTest::addColumn<QStringList>("refs");
    const auto row = [](const char *query, const QStringList &refs) {
        QTest::newRow(query) << QString::fromLatin1(query) << refs;
    };
    const QStringList all{u"eu/p_y/odd"_s, u"eu/pay/db"_s, u"eu/pay/db"_s, u"eu/pay/queue"_s,
                          u"eu/payroll"_s, u"us/pay/db"_s, u"us/web"_s};
    row("", all);
    row("cluster_name=us", {u"us/pay/db"_s, u"us/web"_s});
    row("cluster_name=e", {});
    row("provider=file", {u"eu/pay/db"_s});
    row("status=missing", {u"eu/pay/queue"_s});
    row("ref_prefix=pay/", {u"eu/pay/db"_s, u"eu/pay/db"_s, u"eu/pay/queue"_s, u"us/pay/db"_s});
    // The prefix is plain text, not a pattern.
    row("ref_prefix=p_y", {u"eu/p_y/odd"_s});
    row("ref_prefix=%25", {});
    row("ref_prefix=pay%5C", {});
    row("label=team:pay", {u"eu/pay/db"_s, u"eu/pay/queue"_s, u"us/pay/db"_s});
    row("label=team:pay&label=tier:silver", {u"eu/pay/queue"_s});
    row("label=team:pay&label=team:pay&provider=vault&cluster_name=us", {u"us/pay/db"_s});
    row("label=team:pay&label=team:hr", {});
    // The first colon separates the name of a label from its value.
    row("label=at:10:30", {u"eu/pay/queue"_s});
    row("search=DB", {u"eu/pay/db"_s, u"eu/pay/db"_s, u"us/pay/db"_s});
    // The words may be in any order and in any part of the place.
    row("search=+vault++ay/+us+", {u"us/pay/db"_s});
    row("search=hr", {u"eu/payroll"_s});
    row("search=p_y", {u"eu/p_y/odd"_s});
    row("search=%25", {});
    row("search=%5C", {});
    row("search=", all);
    row("search=pay&status=missing", {u"eu/pay/queue"_s});
    row("label=team:", {});
    row("label=team:pay%22%7D", {});
}

void TestSecretRoutes::listReturnsSecretsMatchingFilters()
{
    QFETCH(QString, query);
    QFETCH(QStringList, refs);
    BrokerFixture &fixture = *m_fixture;
    const Reply reply = fixture.get(secrets + u'?' + query, u"auditor"_s);
    QCOMPARE(reply.status, 200);
    QStringList seen = refsOf(reply);
    seen.sort();
    QStringList wanted = refs;
    wanted.sort();
    QCOMPARE(seen, wanted);
    QCOMPARE(reply.object().value(u"total").toInt(), refs.size());
}

void TestSecretRoutes::invalidQueriesReturn400_data()
{
    QTest::addColumn<QString>("query");
    for (const char *query :
         {"limit=0", "limit=1001", "limit=x", "offset=-1", "offset=x", "cursor=x", "status=gone",
          "label=team", "label=:pay", "name=x", "cursor=AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"})
        QTest::newRow(query) << QString::fromLatin1(query);
}

void TestSecretRoutes::invalidQueriesReturn400()
{
    QFETCH(QString, query);
    BrokerFixture &fixture = *m_fixture;
    const Reply reply = fixture.get(secrets + u'?' + query, u"developer"_s);
    QCOMPARE(reply.status, 400);
    QCOMPARE(reply.error(), u"invalid_query"_s);
    QCOMPARE(reply.object().value(u"errors").toArray().first()[u"pointer"].toString(),
             query.left(query.indexOf(u'=')));
}

void TestSecretRoutes::paginationHasNoGapsOrDuplicates()
{
    BrokerFixture fixture;
    seedSecrets(fixture);
    const QStringList all = refsOf(fixture.get(secrets, u"developer"_s));
    for (const int limit : {1, 2, 3, 6, 7}) {
        QStringList seen;
        QString path = secrets + u"?limit=%1"_s.arg(limit);
        for (int page = 0; !path.isEmpty() && page < 10; ++page) {
            const Reply reply = fixture.get(path, u"developer"_s);
            QCOMPARE(reply.status, 200);
            QCOMPARE(reply.object().value(u"total").toInt(), 7);
            seen += refsOf(reply);
            path = nextOf(reply);
        }
        QCOMPARE(seen, all);
    }
    // The link contains the filter. A secret that is added between two pages is not skipped.
    const Reply first = fixture.get(
        secrets + u"?label=team:pay&label=at:10%3A30&cluster_name=eu&limit=1"_s, u"developer"_s);
    QCOMPARE(refsOf(first), QStringList{u"eu/pay/queue"_s});
    QVERIFY(nextOf(first).isEmpty());
    const Reply page = fixture.get(secrets + u"?label=team:pay&limit=1&offset=1"_s, u"developer"_s);
    QCOMPARE(refsOf(page), QStringList{u"eu/pay/queue"_s});
    fixture.sql("INSERT INTO secrets (cluster_name, provider_type, secret_ref, labels) "
                "VALUES ('eu', 'vault', 'pay/zoo', '{\"team\":\"pay\"}')");
    QVERIFY2(!nextOf(page).contains(u"offset"), qPrintable(nextOf(page)));
    const Reply next = fixture.get(nextOf(page), u"developer"_s);
    QCOMPARE(refsOf(next), QStringList{u"eu/pay/zoo"_s});
    QCOMPARE(refsOf(fixture.get(nextOf(next), u"developer"_s)), QStringList{u"us/pay/db"_s});
    // A cursor cannot be combined with an offset.
    QCOMPARE(fixture.get(nextOf(page) + u"&offset=1"_s, u"developer"_s).status, 400);
}

/// Dense matches and sparse ones take different statements.
void TestSecretRoutes::searchPagesThroughWidelySpacedMatches()
{
    BrokerFixture fixture;
    fixture.sql(R"(INSERT INTO secrets (cluster_name, provider_type, secret_ref)
        SELECT 'eu', 'vault', n || CASE WHEN n < 1025 OR n >= 1980 THEN '/hit' ELSE '/no' END FROM generate_series(1000, 1999) n)");
    QStringList wanted;
    for (int number = 1000; number < 2000; ++number) {
        if (number < 1025 || number >= 1980)
            wanted.append(u"eu/%1/hit"_s.arg(number));
    }
    QString path = secrets + u"?search=hit&limit=10"_s;
    for (qsizetype at = 0; at < wanted.size(); at += 10) {
        const Reply reply = fixture.get(path, u"developer"_s);
        QCOMPARE(refsOf(reply), wanted.mid(at, 10));
        QCOMPARE(reply.object().value(u"total").toInt(), 45);
        path = nextOf(reply);
    }
    QVERIFY(path.isEmpty());
}

void TestSecretRoutes::offsetPaginationIsSupported()
{
    BrokerFixture fixture;
    seedSecrets(fixture);
    const QStringList all = refsOf(fixture.get(secrets, u"developer"_s));
    const Reply reply = fixture.get(secrets + u"?limit=2&offset=4"_s, u"developer"_s);
    QCOMPARE(refsOf(reply), all.mid(4, 2));
    QCOMPARE(reply.object().value(u"total").toInt(), 7);
    QCOMPARE(refsOf(fixture.get(secrets + u"?offset=7"_s, u"developer"_s)), QStringList());
}

void TestSecretRoutes::scopedGrantShowsOnlySecretsInScope_data()
{
    QTest::addColumn<QByteArray>("scope");
    QTest::addColumn<QStringList>("refs");
    const auto row = [](const QByteArray &scope, const QStringList &refs) {
        QTest::newRow(scope.constData()) << scope << refs;
    };
    row(R"({"cluster_name":"us"})", {u"us/pay/db"_s, u"us/web"_s});
    row(R"({"provider_type":"file"})", {u"eu/pay/db"_s});
    row(R"({"secret_ref_prefix":"pay/"})",
        {u"eu/pay/db"_s, u"eu/pay/db"_s, u"eu/pay/queue"_s, u"us/pay/db"_s});
    // A grant without `kv_mount` covers only secrets without a mount.
    row(R"({"secret_ref_prefix":"payroll"})", {});
    row(R"({"kv_mount":"hr"})", {u"eu/payroll"_s});
    row(R"({"kv_mount":"hr","cluster_name":"us"})", {});
    row(R"({"environment":"prod"})", {});
    row(R"({"team":"pay"})", {});
    row(R"({"cluster_name":""})", {});
    row(R"({"cluster_name":7})", {});
}

void TestSecretRoutes::scopedGrantShowsOnlySecretsInScope()
{
    QFETCH(QByteArray, scope);
    QFETCH(QStringList, refs);
    BrokerFixture &fixture = *m_fixture;
    const QString name = u"scoped-"_s + QUuid::createUuid().toString(QUuid::Id128);
    fixture.grant(fixture.addUser(name), u"developer"_s, scope);
    const Reply reply = fixture.get(secrets, name);
    QCOMPARE(reply.status, 200);
    QStringList seen = refsOf(reply);
    seen.sort();
    QCOMPARE(seen, refs);
    QCOMPARE(reply.object().value(u"total").toInt(), refs.size());
    // Secrets that are not listed return 404.
    const QString all = fixture.value("SELECT string_agg(id::text, ' ') FROM secrets");
    int found = 0;
    for (const QString &id : all.split(u' ')) {
        const int status = fixture.get(secrets + u'/' + id, name).status;
        QVERIFY(status == 200 || status == 404);
        found += status == 200 ? 1 : 0;
    }
    QCOMPARE(found, refs.size());
}

/// A secret belongs to the environment with the longest matching prefix. Without a match it belongs
/// to no environment.
void TestSecretRoutes::environmentTargetsDetermineSecretOwnership()
{
    BrokerFixture fixture;
    seedSecrets(fixture);
    const QString project = u"0a000000-0000-4000-8000-00000000000b"_s;
    fixture.sql("INSERT INTO projects (id, name) VALUES ('" + project.toLatin1() + R"(', 'pay');
        INSERT INTO environments (id, project_id, name)
        VALUES ('0a000000-0000-4000-8000-00000000000c', '0a000000-0000-4000-8000-00000000000b', 'prod'),
               ('0a000000-0000-4000-8000-00000000000d', '0a000000-0000-4000-8000-00000000000b', 'dev');
        INSERT INTO environment_targets (environment_id, provider_type, cluster_name, secret_ref_prefix)
        VALUES ('0a000000-0000-4000-8000-00000000000c', 'vault', 'eu', 'pay/'),
               ('0a000000-0000-4000-8000-00000000000d', 'vault', NULL, 'pay/q'))");
    const auto seenWith = [&](const QString &name, const QByteArray &scope) {
        fixture.grant(fixture.addUser(name), u"developer"_s, scope);
        return refsOf(fixture.get(secrets, name));
    };
    QCOMPARE(seenWith(u"prod"_s, R"({"environment":"prod"})"), QStringList{u"eu/pay/db"_s});
    QCOMPARE(seenWith(u"dev"_s, R"({"environment":"dev","cluster_name":"eu"})"),
             QStringList{u"eu/pay/queue"_s});
    QCOMPARE(seenWith(u"project"_s, R"({"project_id":"0a000000-0000-4000-8000-00000000000b"})"),
             (QStringList{u"eu/pay/db"_s, u"eu/pay/queue"_s}));
    QCOMPARE(seenWith(u"other"_s, R"({"project_id":"0a000000-0000-4000-8000-00000000000e"})"),
             QStringList());
    const QJsonArray vault = fixture.get(secrets + u"?provider=vault&search=pay/"_s, u"developer"_s)
                                 .object()[u"items"]
                                 .toArray();
    QStringList environments;
    for (const QJsonValue &item : vault)
        environments.append(item[u"environment"].toString());
    QCOMPARE(environments, (QStringList{u"prod"_s, u"dev"_s, QString()}));
    const QJsonObject first = vault.first().toObject();
    QCOMPARE(first.value("project_id"_L1).toString(), project);
    QCOMPARE(fixture.get(secrets + u'/' + first.value("id"_L1).toString(), u"developer"_s).object(),
             first);
}

void TestSecretRoutes::unknownIdReturns404AndMalformedIdReturns400()
{
    BrokerFixture fixture;
    QCOMPARE(
        fixture.get(secrets + u"/00000000-0000-4000-8000-00000000000a"_s, u"developer"_s).status,
        404);
    const Reply noId = fixture.get(secrets + u"/x"_s, u"developer"_s);
    QCOMPARE(noId.status, 400);
    QCOMPARE(noId.error(), u"invalid_id"_s);
    const Reply empty = fixture.get(secrets, u"developer"_s);
    QCOMPARE(empty.body, R"({"items":[],"total":0})"_ba);
}

void TestSecretRoutes::listAndGetRequireLoginAndPermission()
{
    BrokerFixture fixture;
    fixture.addUser(u"stranger"_s);
    for (const QString &path : {secrets, secrets + u"/00000000-0000-4000-8000-00000000000a"_s}) {
        const Reply refused = fixture.get(path, u"stranger"_s);
        QCOMPARE(refused.status, 403);
        QCOMPARE(refused.error(), u"missing_permission"_s);
        QCOMPARE(fixture.get(path, {}).status, 401);
    }
}

QTEST_GUILESS_MAIN(TestSecretRoutes)
#include "tst_secret_routes.moc"
