// Locks after wrong passwords. They lock the address that sent them. Failures from many addresses
// lock the account only for addresses without an earlier login.
#include "tests/support/broker/broker_fixture.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;

namespace {

const QByteArray developer = "developer@example.org";
const QString passwordPath = u"/api/v1/auth/password"_s;

QByteArray changeBody(const QByteArray &current)
{
    return R"({"current_password":")" + current + R"(","new_password":"another long password"})";
}

/// Server that trusts the proxy's header for client addresses.
struct Fixture : BrokerFixture
{
    explicit Fixture(int failureLimit = 100)
        : BrokerFixture([=](config::ServerConfig &config) {
              config.loginFailureLimit = failureLimit;
              config.trustedProxies = {{QHostAddress(QHostAddress::LocalHost), 32}};
          })
    {}

    using BrokerFixture::login;

    int login(const QByteArray &address, const QByteArray &email, const QByteArray &tried)
    {
        return post(u"/api/v1/auth/login"_s, {},
                    R"({"email":")" + email + R"(","password":")" + tried + "\"}",
                    {{"X-Forwarded-For"_ba, address}})
            .status;
    }

    /// Sends wrong passwords from `address` and returns the statuses.
    std::vector<int> guess(const QByteArray &address, const QByteArray &email, int times)
    {
        std::vector<int> statuses;
        for (int attempt = 0; attempt < times; ++attempt)
            statuses.push_back(login(address, email, "wrong"));
        return statuses;
    }
};

const std::vector<int> fiveThenLocked{401, 401, 401, 401, 401, 429};

} // namespace

class TestLoginLocks : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void lockoutOfOneAddressDoesNotAffectOthers();
    void ipv6NetworkCountsAsOneAddress();
    void failuresFromManyAddressesLockOutOnlyNewAddresses_data();
    void failuresFromManyAddressesLockOutOnlyNewAddresses();
    void knownAddressIsLockedOutAfterItsOwnFailures();
    void failuresOlderThanOneHourDoNotCount();
    void passwordChangeFailuresAreCountedPerSession();
    void unlockClearsLockoutsOfAllAddresses();
};

void TestLoginLocks::lockoutOfOneAddressDoesNotAffectOthers()
{
    Fixture fixture;
    QCOMPARE(fixture.guess("192.0.2.1", developer, 6), fiveThenLocked);
    QCOMPARE(fixture.login("192.0.2.2", developer, BrokerFixture::password), 200);
    QCOMPARE(fixture.login("192.0.2.1", developer, BrokerFixture::password), 429);
}

void TestLoginLocks::ipv6NetworkCountsAsOneAddress()
{
    Fixture fixture;
    for (int host = 1; host <= 5; ++host)
        QCOMPARE(fixture.login("2001:db8::" + QByteArray::number(host), developer, "wrong"), 401);
    QCOMPARE(fixture.login("2001:db8::6", developer, BrokerFixture::password), 429);
    QCOMPARE(fixture.login("2001:db8:0:1::6", developer, BrokerFixture::password), 200);
}

void TestLoginLocks::failuresFromManyAddressesLockOutOnlyNewAddresses_data()
{
    QTest::addColumn<QByteArray>("email");
    QTest::newRow("somebody") << developer;
    QTest::newRow("nobody") << "stranger@example.org"_ba;
}

void TestLoginLocks::failuresFromManyAddressesLockOutOnlyNewAddresses()
{
    QFETCH(QByteArray, email);
    Fixture fixture(12);
    const bool exists = email == developer;
    QCOMPARE(fixture.login("192.0.2.99", email, BrokerFixture::password), exists ? 200 : 401);
    fixture.sql("UPDATE login_counters SET failures = 0");
    for (int address = 1; address <= 3; ++address)
        QCOMPARE(fixture.guess("192.0.2." + QByteArray::number(address), email, 4),
                 std::vector<int>(4, 401));
    QCOMPARE(fixture.login("192.0.2.4", email, BrokerFixture::password), 429);
    QCOMPARE(fixture.count("audit_events WHERE action = 'auth.locked' AND metadata ->> 'locked' = "
                           "'new addresses'"),
             1);
    QCOMPARE(fixture.login("192.0.2.99", email, BrokerFixture::password), exists ? 200 : 429);
    // A login from a known address does not reset the lock for new addresses.
    QCOMPARE(fixture.login("192.0.2.4", email, BrokerFixture::password), 429);
    // The server did not check these passwords, so they do not count for the address.
    QCOMPARE(fixture.count("login_counters WHERE place = '192.0.2.4'"), 0);
}

void TestLoginLocks::knownAddressIsLockedOutAfterItsOwnFailures()
{
    Fixture fixture;
    QCOMPARE(fixture.login("192.0.2.1", developer, BrokerFixture::password), 200);
    QCOMPARE(fixture.guess("192.0.2.1", developer, 6), fiveThenLocked);
}

void TestLoginLocks::failuresOlderThanOneHourDoNotCount()
{
    Fixture fixture(12);
    QCOMPARE(fixture.guess("192.0.2.1", developer, 4), std::vector<int>(4, 401));
    QCOMPARE(fixture.guess("192.0.2.2", developer, 4), std::vector<int>(4, 401));
    fixture.sql("UPDATE login_counters SET counted_since = now() - interval '61 minutes'");
    QCOMPARE(fixture.guess("192.0.2.3", developer, 4), std::vector<int>(4, 401));
    QCOMPARE(fixture.login("192.0.2.4", developer, BrokerFixture::password), 200);
}

void TestLoginLocks::passwordChangeFailuresAreCountedPerSession()
{
    Fixture fixture;
    const auto change = [&](const QByteArray &token, const QByteArray &body) {
        return fixture.http
            ->send({.method = "POST",
                    .path = passwordPath,
                    .body = body,
                    .headers = test::bearer(token)})
            .status;
    };
    const QByteArray stolen = fixture.login(u"developer"_s);
    const QByteArray own = fixture.login(u"developer"_s);
    QCOMPARE(fixture.guess("127.0.0.1", developer, 6), fiveThenLocked);
    for (const int expected : fiveThenLocked)
        QCOMPARE(change(stolen, changeBody("wrong")), expected);
    QCOMPARE(change(stolen, changeBody(BrokerFixture::password)), 429);
    // The locks of other addresses and sessions do not keep the owner from changing the password.
    QCOMPARE(change(own, changeBody(BrokerFixture::password)), 204);
    QCOMPARE(fixture.login("192.0.2.1", developer, "another long password"), 200);
}

void TestLoginLocks::unlockClearsLockoutsOfAllAddresses()
{
    Fixture fixture(10);
    const auto isLocked = [&] {
        for (const QJsonValue &user :
             fixture.get(u"/api/v1/users"_s, u"admin"_s).json().toArray()) {
            if (user[u"email"].toString() == u"developer@example.org")
                return user.toObject().contains("locked_until"_L1);
        }
        return false;
    };
    QVERIFY(!isLocked());
    QCOMPARE(fixture.guess("192.0.2.1", developer, 6), fiveThenLocked);
    QVERIFY(isLocked());
    QCOMPARE(fixture.guess("192.0.2.2", developer, 6), fiveThenLocked);
    QCOMPARE(fixture.login("192.0.2.3", developer, BrokerFixture::password), 429);
    const QString unlock = u"/api/v1/users/%1/unlock"_s.arg(
        fixture.idOf(u"developer"_s).toString(QUuid::WithoutBraces));
    QCOMPARE(fixture.post(unlock, u"admin"_s, {}).status, 204);
    QVERIFY(!isLocked());
    for (const QByteArray &address : {"192.0.2.1"_ba, "192.0.2.2"_ba, "192.0.2.3"_ba})
        QCOMPARE(fixture.login(address, developer, BrokerFixture::password), 200);
}

QTEST_GUILESS_MAIN(TestLoginLocks)
#include "tst_login_locks.moc"
