// Failed logins and agent calls add at most one audit row per subject, address and minute. A lock
// adds another. The limit matters because audit rows cannot be deleted.
#include "tests/support/broker/broker_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

namespace {

Reply login(BrokerFixture &fixture, const QByteArray &email, const QByteArray &password)
{
    return fixture.post(u"/api/v1/auth/login"_s, {},
                        R"({"email":")" + email + R"(","password":")" + password + R"("})");
}

BrokerFixture::BenchAgent madeUpAgent()
{
    return {.id = QUuid::createUuid().toString(QUuid::WithoutBraces),
            .secret = QByteArray(43, 'A')};
}

/// Returns true for one row, or for two because the minute can change in between.
bool isOneAMinute(int rows)
{
    return rows == 1 || rows == 2;
}

/// Adds the attempts recorded in the given audit rows to those not yet audited. When the minute
/// changes, the count moves from the table of attempts to the next audit row.
int attemptsOf(const BrokerFixture &fixture, const QByteArray &auditRows)
{
    const QString audited = fixture.value(
        "SELECT sum(1 + coalesce((metadata->>'attempts_before')::int, 0)) FROM " + auditRows);
    return audited.toInt() + fixture.value("SELECT sum(attempts - 1) FROM failed_attempts").toInt();
}

} // namespace

class TestFailedAttempts : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void failedLoginsAreAuditedOncePerMinute();
    void lockoutIsAuditedOnce_data();
    void lockoutIsAuditedOnce();
    void loginAttemptsDuringLockoutAreAudited();
    void failuresOfUnknownAgentsShareOneAuditEvent();
    void failuresOfKnownAgentsAreAuditedPerAgent();
};

void TestFailedAttempts::failedLoginsAreAuditedOncePerMinute()
{
    BrokerFixture fixture;
    for (int attempt = 0; attempt < 4; ++attempt)
        QCOMPARE(login(fixture, "developer@example.org", "wrong").status, 401);
    const int rows = fixture.count("audit_events WHERE action = 'auth.login' AND status = 'denied' "
                                   "AND actor = 'anonymous' AND resource = 'auth:login' AND "
                                   "metadata->>'error_kind' = 'wrong_password'");
    QVERIFY2(isOneAMinute(rows), qPrintable(QString::number(rows)));
    QCOMPARE(fixture.count("audit_events WHERE metadata::text LIKE '%developer@example.org%'"), 0);
    // The account itself is named.
    QCOMPARE(fixture.count("audit_events WHERE action = 'auth.login' AND status = 'denied' AND "
                           "metadata->>'user_id' = '" +
                           fixture.idOf(u"developer"_s).toByteArray(QUuid::WithoutBraces) + "'"),
             rows);
}

void TestFailedAttempts::lockoutIsAuditedOnce_data()
{
    QTest::addColumn<QByteArray>("email");
    QTest::addColumn<QByteArray>("last");
    QTest::addColumn<int>("locks");
    QTest::newRow("somebody") << "developer@example.org"_ba
                              << "wrong"_ba << 1;
    QTest::newRow("nobody") << "stranger@example.org"_ba
                            << "wrong"_ba << 1;
    QTest::newRow("right in the end") << "developer@example.org"_ba << BrokerFixture::password << 0;
}

void TestFailedAttempts::lockoutIsAuditedOnce()
{
    QFETCH(QByteArray, email);
    QFETCH(QByteArray, last);
    QFETCH(int, locks);
    BrokerFixture fixture;
    for (int attempt = 1; attempt <= 4; ++attempt)
        QCOMPARE(login(fixture, email, "wrong").status, 401);
    QCOMPARE(fixture.count("audit_events WHERE action = 'auth.locked'"), 0);
    QCOMPARE(login(fixture, email, last).status, locks ? 401 : 200);
    const QByteArray resource =
        email.startsWith("developer")
            ? "user:" + fixture.idOf(u"developer"_s).toByteArray(QUuid::WithoutBraces)
            : "auth:login"_ba;
    QCOMPARE(fixture.count("audit_events WHERE action = 'auth.locked' AND actor = 'anonymous' AND "
                           "metadata->>'address' = '127.0.0.1' AND resource = '" +
                           resource + "'"),
             locks);
    QCOMPARE(login(fixture, email, BrokerFixture::password).status, locks ? 429 : 200);
    QCOMPARE(fixture.count("audit_events WHERE action = 'auth.locked'"), locks);
}

/// Attempts on a locked account are counted and audited, too.
void TestFailedAttempts::loginAttemptsDuringLockoutAreAudited()
{
    BrokerFixture fixture;
    for (int attempt = 1; attempt <= 5; ++attempt)
        QCOMPARE(login(fixture, "developer@example.org", "wrong").status, 401);
    // Removes the earlier attempts, as if they were minutes old.
    fixture.sql("DELETE FROM failed_attempts");
    const QByteArray lockedOutRows =
        "audit_events WHERE action = 'auth.login' AND status = 'denied' AND "
        "metadata->>'error_kind' = 'locked_out'";
    QCOMPARE(fixture.count(lockedOutRows), 0);
    for (int attempt = 1; attempt <= 3; ++attempt)
        QCOMPARE(login(fixture, "developer@example.org", "wrong").status, 429);
    const int rows = fixture.count(lockedOutRows);
    QVERIFY2(isOneAMinute(rows), qPrintable(QString::number(rows)));
    // The owner asks an administrator for help, who looks for the account.
    QCOMPARE(fixture.count(lockedOutRows + " AND metadata->>'user_id' = '" +
                           fixture.idOf(u"developer"_s).toByteArray(QUuid::WithoutBraces) + "'"),
             rows);
    QCOMPARE(attemptsOf(fixture, lockedOutRows), 3);
}

/// All unknown agent ids share one subject, because a client can invent any number of them.
void TestFailedAttempts::failuresOfUnknownAgentsShareOneAuditEvent()
{
    BrokerFixture fixture;
    for (int call = 0; call < 20; ++call)
        QCOMPARE(fixture.asAgent(madeUpAgent(), "POST", u"/heartbeat"_s).status, 401);
    QVERIFY(isOneAMinute(fixture.count("audit_events WHERE action = 'agent.auth'")));
    QVERIFY(isOneAMinute(fixture.count("audit_events WHERE resource = 'auth:agent' AND status = "
                                       "'denied' AND actor = 'anonymous'")));
    QCOMPARE(attemptsOf(fixture, "audit_events WHERE action = 'agent.auth'"), 20);
}

void TestFailedAttempts::failuresOfKnownAgentsAreAuditedPerAgent()
{
    BrokerFixture fixture;
    auto first = fixture.mintAgent();
    auto second = fixture.mintAgent();
    first.secret = second.secret = "wrong";
    for (int call = 0; call < 3; ++call) {
        QCOMPARE(fixture.asAgent(first, "POST", u"/heartbeat"_s).status, 401);
        QCOMPARE(fixture.asAgent(second, "POST", u"/heartbeat"_s).status, 401);
        QCOMPARE(fixture.asAgent(madeUpAgent(), "POST", u"/heartbeat"_s).status, 401);
    }
    for (const auto &agent : {first, second})
        QVERIFY(
            isOneAMinute(fixture.count("audit_events WHERE action = 'agent.auth' AND resource = "
                                       "'agent:" +
                                       agent.id.toLatin1() + "'")));
}

QTEST_GUILESS_MAIN(TestFailedAttempts)
#include "tst_failed_attempts.moc"
