// Comparisons of secrets and folders, with an agent that the test plays.
#include "shared/api/comparison.h"
#include "shared/api/object_json.h"
#include "tests/support/broker/metric_value.h"
#include "tests/support/broker/secret_fixture.h"

#include <array>

#include <QTest>
#include <QTimer>
#include <QUrl>

using namespace Qt::StringLiterals;
using namespace sb;
using test::PlayedAgent;
using test::Reply;
using test::SecretFixture;

namespace {

using Values = QMap<QString, QString>;

const QString developer = u"developer"_s;
const QStringList plainKeys{u"LEVEL"_s, u"PORT"_s, u"URL"_s};

/// Returns a line for each row, such as `PORT 80 81 different`.
QStringList rowsOf(const api::Comparison &comparison)
{
    QStringList rows;
    for (const api::ComparisonRow &row : comparison.rows)
        rows.append(
            u"%1 %2 %3 %4"_s.arg(row.label, row.left.text, row.right.text, row.outcome.text()));
    return rows;
}

} // namespace

class TestComparisonRoutes : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void init();

    void cleanupTestCase()
    {
        m_agent.reset();
        m_fixture.reset();
    }

    void onlyPlainValuesAreCompared();
    void valuesNeedPermissionToRequestOrApprove();
    void earlierValuesAreNeverUsed();
    void inspectionClaimedAtTheStartIsRepeated();
    void missingSideHasItsOwnList();
    void foldersMatchSecretsByPath();
    void undiscoveredSecretIsNotReportedMissing();
    void unlistableSecretsAreNotRevealed();
    void unreadSecretsAreUnknownWithReason_data();
    void unreadSecretsAreUnknownWithReason();
    void unlistedSubfolderMakesComparisonIncomplete();
    void invalidSidesAreRefused();
    void callWaitsForAgents();
    void roundTripsDoNotGrowWithFolders();
    void oversizedComparisonsAreRefused();

private:
    /// Puts the secrets in the store, and discovers everything that's in it.
    void discover(const QMap<QString, Values> &secrets, const QJsonObject &more = {})
    {
        m_store.insert(secrets);
        PlayedAgent::Listing listing;
        for (const QString &ref : m_store.keys())
            listing.emplace(ref, 1);
        m_agent->discover(listing, more);
    }

    void finish(const QJsonObject &job)
    {
        const QString ref = job["payload"_L1]["secret_ref"_L1].toString();
        const Values values = m_store.value(ref);
        QJsonArray reported;
        // Sends hidden values too, which the server must drop.
        for (const auto &[key, text] : values.asKeyValueRange())
            reported.append(
                QJsonObject{{u"key_name"_s, key}, {u"text"_s, text}, {u"type"_s, u"string"_s}});
        QJsonObject state = test::secretWith(1, values.keys());
        state.insert(u"plain_values"_s, reported);
        m_agent->complete(job, {{u"secret"_s, m_store.contains(ref) ? state : test::noSecret()}});
    }

    void finishAll()
    {
        for (QJsonObject job = m_agent->claim(); !job.isEmpty(); job = m_agent->claim())
            finish(job);
    }

    Reply start(const QString &left, const QString &right, const QString &who = developer)
    {
        Reply reply = m_fixture->send("POST", u"/comparisons"_s,
                                      {{u"left"_s, left}, {u"right"_s, right}}, who);
        const auto encoded = [](const QString &text) {
            return QString::fromLatin1(QUrl::toPercentEncoding(text));
        };
        m_path = u"/api/v1/comparisons?left=%1&right=%2&since=%3"_s.arg(
            encoded(left), encoded(right),
            reply.json()["since"_L1].toString(u"2020-01-01T00:00:00Z"_s));
        return reply;
    }

    api::Comparison result(const QString &who = developer, const client::HttpHeaders &headers = {})
    {
        const Reply reply = m_fixture->call("GET", m_path, who, {}, headers);
        if (reply.status != 200)
            qFatal("refused: %s", reply.body.constData());
        return api::objectFrom<api::Comparison>(codec::JsonDocument::parse(reply.body)->root())
            .value();
    }

    api::Comparison compare(const QString &left, const QString &right,
                            const QString &who = developer)
    {
        start(left, right, who);
        finishAll();
        return result(who);
    }

    /// Returns the error that both routes respond with.
    QString refusalOf(const QString &left, const QString &right, const QString &who = developer)
    {
        const QString error = start(left, right, who).error();
        return m_fixture->get(m_path, who).error() == error ? error : u"different errors"_s;
    }

    std::unique_ptr<SecretFixture> m_fixture;
    std::unique_ptr<PlayedAgent> m_agent;
    QMap<QString, Values> m_store;
    QString m_path;
    const QString m_test = u"shop/test/app"_s;
    const QString m_prod = u"shop/prod/app"_s;
};

void TestComparisonRoutes::initTestCase()
{
    m_fixture = std::make_unique<SecretFixture>(
        [](config::ServerConfig &config) { config.requestsPerMinute = 0; });
    m_agent = std::make_unique<PlayedAgent>(*m_fixture, test::servedVault(u"eu"_s, u"secret"_s));
    const QJsonObject workflow = m_fixture->create(
        u"/workflows"_s,
        {{u"name"_s, u"shop"_s}, {u"plain_keys"_s, QJsonArray::fromStringList(plainKeys)}});
    m_fixture->create(u"/policies"_s,
                      {{u"name"_s, u"shop"_s},
                       {u"workflow_id"_s, workflow["id"_L1]},
                       {u"selector"_s, QJsonObject{{u"secret_ref_prefix"_s, u"shop/"_s}}}});
    discover(
        {{m_test,
          {{u"LEVEL"_s, u"info"_s},
           {u"PORT"_s, u"80"_s},
           {u"SEARCH_KEY"_s, u"s3arch"_s},
           {u"TOKEN"_s, u"t0ken"_s}}},
         {m_prod, {{u"LEVEL"_s, u"info"_s}, {u"PORT"_s, u"443"_s}, {u"TOKEN"_s, u"t0ken"_s}}}});
}

void TestComparisonRoutes::init()
{
    m_fixture->sql("DELETE FROM agent_locks; DELETE FROM call_rates; "
                   "UPDATE sync_jobs SET not_before = NULL; "
                   "UPDATE agents SET status = 'active'");
    m_agent->serve(test::servedVault(u"eu"_s, u"secret"_s));
    finishAll();
}

void TestComparisonRoutes::onlyPlainValuesAreCompared()
{
    const api::Comparison comparison = compare(m_test, m_prod);
    QCOMPARE(rowsOf(comparison), (QStringList{u"LEVEL info info same"_s, u"PORT 80 443 different"_s,
                                              u"SEARCH_KEY hidden missing different"_s,
                                              u"TOKEN hidden hidden hidden"_s}));
    QCOMPARE(comparison.left.title, u"test"_s);
    QCOMPARE(comparison.summaryText, u"1 plain key is the same. 1 hidden key was not compared."_s);
    QVERIFY(comparison.hasDifference && comparison.isComplete && comparison.notes.isEmpty());
    QCOMPARE(comparison.rows[0].left.value, api::PlainValue{.text = u"info"_s});

    // The response doesn't depend on hidden values at all.
    m_store[m_prod][u"TOKEN"_s] = u"another, longer token"_s;
    QCOMPARE(compare(m_test, m_prod).source, comparison.source);
    QCOMPARE(start(m_test, m_prod).object().keys(), QStringList{u"since"_s});
    QCOMPARE(m_fixture->value("SELECT DISTINCT metadata ->> 'right' FROM audit_events "
                              "WHERE action = 'secret.compare'"),
             m_prod);
    QCOMPARE(m_fixture->count(R"(audit_events WHERE metadata::text ~ '"info"|t0ken')"), 0);
}

void TestComparisonRoutes::valuesNeedPermissionToRequestOrApprove()
{
    QCOMPARE(rowsOf(compare(m_test, m_prod, u"approver"_s)).at(1), u"PORT 80 443 different"_s);
    const api::Comparison audited = result(u"auditor"_s);
    QCOMPARE(rowsOf(audited).first(2),
             (QStringList{u"LEVEL hidden hidden hidden"_s, u"PORT hidden hidden hidden"_s}));
    QVERIFY(!audited.rows[1].left.isListed && !audited.rows[1].left.value);
    QVERIFY(audited.notes.at(0).startsWith(u"No values were compared."));

    const QUuid tess = m_fixture->addUser(u"tess"_s, {u"auditor"_s});
    m_fixture->grant(tess, developer, R"({"secret_ref_prefix":"shop/test/"})");
    QCOMPARE(rowsOf(result(u"tess"_s)).first(2),
             (QStringList{u"LEVEL info hidden hidden"_s, u"PORT 80 hidden hidden"_s}));
}

void TestComparisonRoutes::earlierValuesAreNeverUsed()
{
    QVERIFY(compare(m_test, m_prod).isComplete);
    start(m_test, m_prod);
    api::Comparison waiting = result();
    QCOMPARE(rowsOf(waiting), QStringList{u"(all keys) unknown unknown unknown"_s});
    QVERIFY(waiting.isRefreshing && !waiting.isComplete && !waiting.hasDifference);

    finish(m_agent->claim());
    waiting = result();
    QCOMPARE(waiting.progressText, u"Checked 1 of 2 secrets"_s);
    QVERIFY(rowsOf(waiting).at(0).contains(u"info") && !waiting.hasDifference);
    QCOMPARE(rowsOf(waiting).filter(u" unknown"_s), rowsOf(waiting));
}

void TestComparisonRoutes::inspectionClaimedAtTheStartIsRepeated()
{
    const QString left = u"shop/race/left"_s;
    const QString right = u"shop/race/right"_s;
    discover({{left, {{u"PORT"_s, u"1"_s}}}, {right, {{u"PORT"_s, u"1"_s}}}});
    start(left, right);
    start(left, right);
    // These claims began before the second comparison, but it still saw their jobs as queued.
    const std::array earlyJobs{m_agent->claim(), m_agent->claim()};
    m_fixture->sql("UPDATE sync_jobs SET claimed_at = created_at WHERE status = 'claimed'");
    for (const QJsonObject &job : earlyJobs)
        finish(job);
    const api::Comparison waiting = result();
    QVERIFY(waiting.isRefreshing && !waiting.isComplete);

    m_store[right][u"PORT"_s] = u"2"_s;
    finishAll();
    QCOMPARE(rowsOf(result()), QStringList{u"PORT 1 2 different"_s});
}

void TestComparisonRoutes::missingSideHasItsOwnList()
{
    for (const QString &name : {u"shop/new/app"_s, u"crm/new/app"_s}) {
        const api::Comparison comparison = compare(m_test, name);
        QCOMPARE(rowsOf(comparison).at(1), u"PORT 80 missing different"_s);
        QVERIFY(comparison.isComplete && comparison.left.isKnown && !comparison.right.isKnown);
        QCOMPARE(comparison.rows[1].right.isListed, name.startsWith(u"shop/"));
        QVERIFY(!comparison.rows[3].right.isListed);
        QCOMPARE(comparison.notes.last(), u"“%1” doesn't match any known secret."_s.arg(name));
        QVERIFY(!m_fixture->listed().contains(name));
    }
}

void TestComparisonRoutes::foldersMatchSecretsByPath()
{
    const Values port{{u"PORT"_s, u"25"_s}};
    discover({{u"shop/a/sub/mail-out"_s, port},
              {u"shop/a/only"_s, port},
              {u"shop/ab"_s, port},
              {u"shop/b/sub/MAIL_OUT"_s, port}});
    const api::Comparison comparison = compare(u"shop/a/"_s, u"eu:secret//shop/b/"_s);
    QCOMPARE(rowsOf(comparison),
             (QStringList{u"only/PORT 25 missing different"_s, u"sub/mail-out/PORT 25 25 same"_s}));
    QCOMPARE(comparison.rows[1].secretPath, u"sub/mail-out"_s);
    QCOMPARE(comparison.right.name, u"shop/b/"_s);
    QVERIFY(comparison.isComplete);
}

void TestComparisonRoutes::undiscoveredSecretIsNotReportedMissing()
{
    const Values port{{u"PORT"_s, u"25"_s}};
    discover({{u"shop/c/mail"_s, port}});
    m_store.insert(u"shop/d/mail"_s, port);
    const api::Comparison comparison = compare(u"shop/c/"_s, u"shop/d/"_s);
    QCOMPARE(rowsOf(comparison), QStringList{u"mail/PORT 25 25 same"_s});
    QCOMPARE(comparison.summaryText, u"No differences found. 1 plain key is the same."_s);
    QVERIFY(comparison.notes.at(0).contains(u"since its last discovery"));
}

void TestComparisonRoutes::unlistableSecretsAreNotRevealed()
{
    const Values port{{u"PORT"_s, u"25"_s}};
    discover({{u"shop/e/inner/both"_s, port},
              {u"shop/e/inner/left"_s, port},
              {u"shop/f/inner/both"_s, port},
              {u"shop/f/inner/right"_s, port}});
    m_fixture->watchShop({});
    m_fixture->sql(R"(
        WITH inner_one AS (INSERT INTO environments (project_id, name) SELECT id, 'inner' FROM projects RETURNING id)
        INSERT INTO environment_targets (environment_id, provider_type, secret_ref_prefix) SELECT id, 'vault', 'shop/f/inner/' FROM inner_one)");
    const QString pat = u"pat"_s;
    m_fixture->grant(m_fixture->addUser(pat), developer, R"({"environment":"prod"})");

    const api::Comparison comparison = compare(u"shop/e/"_s, u"shop/f/"_s, pat);
    QCOMPARE(rowsOf(comparison), (QStringList{u"inner/both/PORT 25 unknown unknown"_s,
                                              u"inner/left/PORT 25 unknown unknown"_s}));
    QCOMPARE(comparison.notes.at(0), u"You don't have permission to list “shop/f/inner/both” and "
                                     u"“shop/f/inner/left”."_s);
    QCOMPARE(m_fixture->count("sync_jobs WHERE payload ->> 'secret_ref' LIKE 'shop/f/%'"), 0);
    for (const QString &name : {u"shop/f/inner/both"_s, u"shop/f/inner/left"_s,
                                m_fixture->secretId(u"shop/f/inner/both"_s)})
        QCOMPARE(refusalOf(m_test, name, pat), u"not_found"_s);
    QCOMPARE(refusalOf(u"shop/e/"_s, u"shop/f/inner/"_s, pat), u"not_found"_s);
}

void TestComparisonRoutes::unreadSecretsAreUnknownWithReason_data()
{
    QTest::addColumn<QByteArray>("statement");
    QTest::addColumn<QString>("note");
    QTest::newRow("offline") << "UPDATE agents SET status = 'stale'"_ba
                             << "No agent is online";
    QTest::newRow("no key names") << "UPDATE agents SET abilities = abilities - 'inspect'"_ba
                                  << "SB_REPORT_KEY_NAMES";
    QTest::newRow("locked") << R"(
        UPDATE agents SET abilities = abilities || '["orders"]';
        INSERT INTO agent_locks SELECT id, '{"places": [{"provider_type": "vault", "cluster_name": "eu", "kv_mount": "secret",
                                                         "secret_ref_prefix": "shop/"}]}' FROM agents)"_ba
                            << "Locked secrets";
    QTest::newRow("rate limit") << QByteArray() << "rate limit";
    QTest::newRow("failed") << QByteArray() << "couldn't read";
    QTest::newRow("store is down") << QByteArray() << "couldn't read";
    QTest::newRow("no keys") << QByteArray() << "didn't report the keys";
    QTest::newRow("no values") << QByteArray() << "didn't report the plain values";
    QTest::newRow("too slow") << QByteArray() << "in time";
}

void TestComparisonRoutes::unreadSecretsAreUnknownWithReason()
{
    QFETCH(const QByteArray, statement);
    QFETCH(const QString, note);
    const QByteArrayView cause = QTest::currentDataTag();
    QVERIFY(compare(m_test, m_prod).isComplete);
    if (!statement.isEmpty())
        m_fixture->sql(statement);
    if (cause == "rate limit")
        m_fixture->sql("UPDATE call_rates SET full_again_at = now() + interval '1 hour'");
    QCOMPARE(start(m_test, m_prod).status, 200);
    for (int side = 0; side < 2; ++side) {
        if (cause == "failed")
            m_agent->fail(m_agent->claim(), u"denied"_s);
        if (cause == "no keys")
            m_agent->complete(m_agent->claim());
        if (cause == "no values")
            m_agent->complete(m_agent->claim(), {{u"secret"_s, test::secretWith(2, plainKeys)}});
    }
    if (cause == "store is down")
        m_fixture->sql("UPDATE sync_jobs SET not_before = now() + interval '1 hour'");
    if (cause == "too slow") {
        m_fixture->sql("UPDATE secrets SET keys_read_at = NULL");
        m_path = m_path.section(u"since="_s, 0, 0) + u"since=2020-01-01T00:00:00Z"_s;
    }

    const api::Comparison comparison = result();
    QVERIFY(!comparison.isComplete && !comparison.isRefreshing && !comparison.hasDifference);
    QCOMPARE(comparison.summaryText, u"The comparison is incomplete."_s);
    QVERIFY(rowsOf(comparison).at(0).endsWith(u" unknown unknown unknown"));
    QCOMPARE(comparison.notes.size(), 1);
    QVERIFY2(comparison.notes[0].contains(note), qPrintable(comparison.notes[0]));
}

void TestComparisonRoutes::unlistedSubfolderMakesComparisonIncomplete()
{
    discover({}, {{u"not_listed"_s, QJsonArray{u"shop/prod/closed/"_s}}});
    const api::Comparison comparison = compare(u"shop/test/"_s, u"shop/prod/"_s);
    QVERIFY(!comparison.isComplete);
    QCOMPARE(comparison.notes, QStringList{u"No discovery has listed all of “shop/prod/”, so there "
                                           u"may be more secrets."_s});
}

void TestComparisonRoutes::invalidSidesAreRefused()
{
    const int rows = m_fixture->count("secrets");
    const QString invalid = u"invalid_target"_s;
    QCOMPARE(refusalOf(m_test, u"eu:"_s + m_test), invalid);
    QCOMPARE(refusalOf(m_test, u"shop/prod/"_s), invalid);
    QCOMPARE(refusalOf(u"shop/"_s, u"shop/prod/"_s), invalid);
    QCOMPARE(refusalOf(m_test, u"shop/../crm/app"_s), invalid);
    QCOMPARE(refusalOf(u"shop/test/"_s, u"shop/../crm/"_s), u"not_found"_s);
    QCOMPARE(refusalOf(u"shop/test"_s, u"shop/prod"_s), u"not_found"_s);
    QCOMPARE(m_fixture->get(u"/api/v1/comparisons?left=a&right=b"_s, developer).error(),
             u"invalid_query"_s);
    QCOMPARE(m_fixture->count("secrets"), rows);

    m_fixture->sql("INSERT INTO stores (provider_type, name) VALUES ('vault', 'us')");
    QCOMPARE(refusalOf(u"shop/test/"_s, u"shop/prod/"_s), u"cluster_ambiguous"_s);
    QVERIFY(start(u"shop/test/"_s, u"shop/prod/"_s).body.contains("more than one store"));
    QVERIFY(start(u"shop/tset/"_s, u"shop/prod/"_s).body.contains("no known secrets in"));
    const Reply withoutSlash = start(u"shop/test"_s, u"shop/prod"_s);
    m_fixture->sql("DELETE FROM stores WHERE name = 'us'");
    QVERIFY2(withoutSlash.body.contains("If it's a folder, end its name with a slash."),
             withoutSlash.body.constData());
}

void TestComparisonRoutes::callWaitsForAgents()
{
    start(m_test, m_prod);
    QTimer::singleShot(0, this, [this] {
        QVERIFY(test::awaitWaitingCalls(*m_fixture, 1));
        finishAll();
    });
    QVERIFY(result(developer, {{"Prefer", "wait=30"}}).isComplete);
}

void TestComparisonRoutes::roundTripsDoNotGrowWithFolders()
{
    const auto roundTripsFor = [&](int size) {
        const QString folder = u"shop/size-%1/"_s.arg(size);
        QMap<QString, Values> secrets;
        for (int number = 0; number < size; ++number) {
            const Values port{{u"PORT"_s, QString::number(number)}};
            secrets.insert(folder + u"a/"_s + QString::number(number), port);
            secrets.insert(folder + u"b/"_s + QString::number(number + 1), port);
        }
        discover(secrets);
        const int atStart = test::roundTripsOf(*m_fixture);
        start(folder + u"a/"_s, folder + u"b/"_s);
        const int forStart = test::roundTripsOf(*m_fixture) - atStart;
        finishAll();
        const int atResult = test::roundTripsOf(*m_fixture);
        const bool isComplete = result().isComplete;
        return isComplete ? forStart + test::roundTripsOf(*m_fixture) - atResult : -1;
    };
    const int forFew = roundTripsFor(2);
    const int forMany = roundTripsFor(50);
    // The server sometimes records a session's use at the same time.
    QVERIFY2(forMany > 0 && forMany <= forFew + 3,
             qPrintable(u"%1, then %2"_s.arg(forFew).arg(forMany)));
}

void TestComparisonRoutes::oversizedComparisonsAreRefused()
{
    m_fixture->sql(R"(
        INSERT INTO secrets (store_id, cluster_name, provider_type, secret_ref, provider_config, key_count)
        SELECT id, name, provider_type, folder || number, '{"kvMount": "secret"}', keys
        FROM stores, (VALUES ('big/a/', 1, 501, 1), ('big/b/', 1, 300, 1), ('big/c/', 300, 501, 1), ('big/d/', 1, 21, 1000))
                     AS folders (folder, low, high, keys), generate_series(low, high) AS number)");
    const int jobs = m_fixture->count("sync_jobs");
    QCOMPARE(refusalOf(u"big/a/"_s, u"big/new/"_s), u"invalid_target"_s);
    QCOMPARE(refusalOf(u"big/b/"_s, u"big/c/"_s), u"invalid_target"_s);
    QCOMPARE(refusalOf(u"big/d/"_s, u"big/new/"_s), u"invalid_target"_s);
    QCOMPARE(m_fixture->count("sync_jobs"), jobs);
}

QTEST_GUILESS_MAIN(TestComparisonRoutes)
#include "tst_comparison_routes.moc"
