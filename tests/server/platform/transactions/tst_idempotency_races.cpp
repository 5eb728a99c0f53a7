// Concurrent calls with the same Idempotency-Key, where a second effect would do most harm: votes
// and new secrets.
#include "tests/support/broker/broker_fixture.h"

#include <set>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

namespace {

constexpr int rounds = 10;
constexpr int racers = 6;

std::vector<Reply> race(BrokerFixture &fixture, const QString &who, const QString &path,
                        const QByteArray &body, int round)
{
    client::HttpHeaders headers = test::bearer(fixture.tokenOf(who));
    headers.emplace_back("Idempotency-Key", "race-" + QByteArray::number(round));
    return fixture.http->sendAll(std::vector<test::Call>(
        racers, {.method = "POST", .path = path, .body = body, .headers = headers}));
}

} // namespace

class TestIdempotencyRaces : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void concurrentRetriesCastOneVote();
    void concurrentRetriesIssueOneCredential_data();
    void concurrentRetriesIssueOneCredential();
};

void TestIdempotencyRaces::concurrentRetriesCastOneVote()
{
    BrokerFixture fixture;
    for (int round = 0; round < rounds; ++round) {
        const QString path = u"/api/v1/requests/%1/approve"_s.arg(fixture.submitPatch());
        std::set<QByteArray> responses;
        int fresh = 0;
        for (const Reply &reply : race(fixture, u"approver"_s, path, "{}", round)) {
            QVERIFY2(reply.status == 200, reply.body.constData());
            responses.insert(reply.body);
            fresh += reply.header("idempotency-replayed").isEmpty() ? 1 : 0;
        }
        QCOMPARE(responses.size(), std::size_t(1));
        QCOMPARE(fresh, 1);
    }
    QCOMPARE(fixture.count("approvals"), rounds);
    QCOMPARE(fixture.count("sync_jobs"), rounds);
    QCOMPARE(fixture.count("audit_events WHERE action = 'request.approve'"), rounds);
}

void TestIdempotencyRaces::concurrentRetriesIssueOneCredential_data()
{
    QTest::addColumn<QString>("path");
    QTest::addColumn<QByteArray>("body");
    QTest::addColumn<QByteArray>("table");
    QTest::newRow("agent") << u"/api/v1/agents"_s << R"({"name":"edge%1"})"_ba
                           << "agents"_ba;
    QTest::newRow("token") << u"/api/v1/users/%1/tokens"_s
                           << R"({"name":"ci%1","expires_in_seconds":60})"_ba
                           << "api_tokens"_ba;
}

/// One call gets the secret. The others get 409 `already_done`.
void TestIdempotencyRaces::concurrentRetriesIssueOneCredential()
{
    QFETCH(QString, path);
    QFETCH(QByteArray, body);
    QFETCH(QByteArray, table);
    BrokerFixture fixture;
    path.replace(u"%1"_s, fixture.idOf(u"admin"_s).toString(QUuid::WithoutBraces));
    for (int round = 0; round < rounds; ++round) {
        int given = 0;
        const QByteArray named = QByteArray(body).replace("%1", QByteArray::number(round));
        for (const Reply &reply : race(fixture, u"admin"_s, path, named, round)) {
            given += reply.status == 201 ? 1 : 0;
            if (reply.status != 201)
                QCOMPARE(reply.error(), u"already_done"_s);
        }
        QCOMPARE(given, 1);
        QCOMPARE(fixture.count(table), round + 1);
    }
}

QTEST_GUILESS_MAIN(TestIdempotencyRaces)
#include "tst_idempotency_races.moc"
