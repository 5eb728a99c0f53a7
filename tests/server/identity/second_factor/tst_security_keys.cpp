// Security keys as a second factor: how people add them, the codes that they give, and what does
// not count.
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/fakes/authenticator_app.h"
#include "tests/support/fakes/soft_security_key.h"
#include "tests/support/programs/chromium.h"
#include "tests/support/programs/serve_process.h"
#include "tests/support/services/own_cluster.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test;

namespace {

const QString factorPath = u"/api/v1/auth/second-factor"_s;
const QString beginPath = factorPath + u"/security-keys"_s;
const QString addPath = beginPath + u"/confirm"_s;
const QString codePath = beginPath + u"/code"_s;
const QString developer = u"developer"_s;
const QByteArray site = "https://broker.example.org";
const QByteArray siteHost = "broker.example.org";

void withAPublicUrl(config::ServerConfig &config)
{
    config.publicUrl = QString::fromLatin1(site);
}

QByteArray written(const QJsonObject &object)
{
    return QJsonDocument(object).toJson(QJsonDocument::Compact);
}

QByteArray passwordAnd(const QString &code)
{
    QJsonObject body{{u"password"_s, QString::fromLatin1(BrokerFixture::password)}};
    if (!code.isEmpty())
        body.insert(u"code"_s, code);
    return written(body);
}

/// Enables the second factor of the developer and returns the recovery codes.
QStringList enable(BrokerFixture &fixture)
{
    const QJsonObject made = fixture.post(factorPath, developer, passwordAnd({})).object();
    const AuthenticatorApp app(made.value("secret"_L1).toString());
    const Reply enabled = fixture.post(factorPath + u"/confirm"_s, developer,
                                       written({{u"code"_s, QString::fromLatin1(app.code())}}));
    QStringList codes;
    for (const QJsonValue &code : enabled.object().value("recovery_codes"_L1).toArray())
        codes.append(code.toString());
    if (codes.isEmpty())
        qFatal("second factor: %d %s", enabled.status, enabled.body.constData());
    return codes;
}

QString addressFor(BrokerFixture &fixture, const QString &code)
{
    const Reply reply = fixture.post(beginPath, developer, passwordAnd(code));
    if (reply.status != 200)
        qFatal("security key: %d %s", reply.status, reply.body.constData());
    return reply.object().value("url"_L1).toString();
}

/// Returns the challenge for a new key.
QByteArray ticketFor(BrokerFixture &fixture, const QString &code)
{
    return addressFor(fixture, code).section(u'#', 1).section(u'/', 0, 0).toLatin1();
}

/// Returns the challenge for a login.
QByteArray challengeOf(BrokerFixture &fixture)
{
    static const QRegularExpression challenge(u"data-challenge=\"([A-Za-z0-9_-]+)\""_s);
    const Reply page = fixture.get(u"/security-key"_s, {});
    return challenge.match(QString::fromUtf8(page.body)).captured(1).toLatin1();
}

Reply logIn(BrokerFixture &fixture, const QString &code)
{
    QJsonObject body{{u"email"_s, u"developer@example.org"_s},
                     {u"password"_s, QString::fromLatin1(BrokerFixture::password)}};
    if (!code.isEmpty())
        body.insert(u"code"_s, code);
    return fixture.post(u"/api/v1/auth/login"_s, {}, written(body));
}

QString codeIn(const Reply &reply)
{
    return reply.object().value("code"_L1).toString();
}

} // namespace

class TestSecurityKeys : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void registeredKeyProducesLoginCode();
    void windowsHelloRsaKeyProducesLoginCode();
    void wrongOriginHostOrChallengeIsRejected();
    void copiedKeyIsRefused();
    void failedSecurityKeyAttemptsAreRateLimited();
    void addingSecurityKeyRequiresPasswordAndCode();
    void disablingSecondFactorInvalidatesKeys();
    void securityKeysRequirePublicUrl();
    void keyRegistrationAndLoginWorkInBrowser();
    void databaseFailuresAreReported();
};

void TestSecurityKeys::registeredKeyProducesLoginCode()
{
    BrokerFixture fixture(withAPublicUrl);
    const QStringList codes = enable(fixture);
    const QString address = addressFor(fixture, codes.at(0));
    QVERIFY(address.startsWith(u"https://broker.example.org/security-key#"_s));
    QVERIFY(address.endsWith(u"/developer%40example.org"_s));
    const QByteArray ticket = address.section(u'#', 1).section(u'/', 0, 0).toLatin1();
    QVERIFY(!logIn(fixture, {}).body.contains("/security-key"));

    const SoftSecurityKey key(site, siteHost);
    QCOMPARE(fixture.post(addPath, {}, key.added(ticket)).status, 204);
    QCOMPARE(fixture.post(addPath, {}, SoftSecurityKey(site, siteHost).added(ticket)).error(),
             u"wrong_state"_s);
    QVERIFY(logIn(fixture, {}).body.contains("at https://broker.example.org/security-key\""));

    const QByteArray response = key.signedFor(challengeOf(fixture));
    const Reply given = fixture.post(codePath, {}, response);
    QCOMPARE(given.status, 200);
    QCOMPARE(fixture.post(codePath, {}, response).error(), u"invalid_credentials"_s);
    QCOMPARE(logIn(fixture, codeIn(given)).status, 200);
    QCOMPARE(logIn(fixture, codeIn(given)).error(), u"invalid_credentials"_s);
    QCOMPARE(fixture.count("audit_events WHERE action = 'auth.login' AND "
                           "metadata->>'second_factor' = 'security key'"),
             1);

    const Reply late = fixture.post(codePath, {}, key.signedFor(challengeOf(fixture)));
    QCOMPARE(fixture.get(factorPath, developer).object(), (QJsonObject{{u"enabled"_s, true},
                                                                       {u"recovery_codes"_s, 9},
                                                                       {u"security_keys"_s, 1},
                                                                       {u"required"_s, false}}));
    fixture.sql("UPDATE recovery_codes SET expires_at = now() WHERE expires_at IS NOT NULL");
    QCOMPARE(logIn(fixture, codeIn(late)).error(), u"invalid_credentials"_s);
}

/// It has RSA keys only.
void TestSecurityKeys::windowsHelloRsaKeyProducesLoginCode()
{
    BrokerFixture fixture(withAPublicUrl);
    const SoftSecurityKey key(site, siteHost, SoftSecurityKey::Algorithm::Rsa);
    const Reply added =
        fixture.post(addPath, {}, key.added(ticketFor(fixture, enable(fixture).at(0))));
    QVERIFY2(added.status == 204, added.body.constData());
    const Reply given = fixture.post(codePath, {}, key.signedFor(challengeOf(fixture)));
    QCOMPARE(logIn(fixture, codeIn(given)).status, 200);
    SoftSecurityKey impostor(site, siteHost, SoftSecurityKey::Algorithm::Rsa);
    impostor.id = key.id;
    QCOMPARE(fixture.post(codePath, {}, impostor.signedFor(challengeOf(fixture))).error(),
             u"invalid_credentials"_s);
}

void TestSecurityKeys::wrongOriginHostOrChallengeIsRejected()
{
    BrokerFixture fixture(withAPublicUrl);
    const QStringList codes = enable(fixture);
    const QByteArray ticket = ticketFor(fixture, codes.at(0));
    const SoftSecurityKey key(site, siteHost);

    SoftSecurityKey elsewhere = key;
    elsewhere.origin = "https://broker.example.com";
    SoftSecurityKey otherHost = key;
    otherHost.host = "example.org";
    SoftSecurityKey untouched = key;
    untouched.isTouched = false;
    QCOMPARE(fixture.post(addPath, {}, elsewhere.added(ticket)).error(), u"wrong_state"_s);
    QCOMPARE(fixture.post(addPath, {}, otherHost.added(ticket)).error(), u"invalid_value"_s);
    QCOMPARE(fixture.post(addPath, {}, untouched.added(ticket)).error(), u"invalid_value"_s);
    QCOMPARE(fixture.post(addPath, {}, key.added(challengeOf(fixture))).error(), u"wrong_state"_s);
    QCOMPARE(fixture.post(addPath, {}, key.added("AAEC")).error(), u"wrong_state"_s);
    SoftSecurityKey endless = key;
    endless.id = QByteArray(1024, 'x');
    QCOMPARE(fixture.post(addPath, {}, endless.added(ticket)).error(), u"invalid_value"_s);
    QCOMPARE(fixture.post(addPath, {}, key.added(ticket)).status, 204);
    SoftSecurityKey thief(site, siteHost);
    thief.id = key.id;
    QCOMPARE(fixture.post(addPath, {}, thief.added(ticketFor(fixture, codes.at(2)))).error(),
             u"wrong_state"_s);

    SoftSecurityKey impostor(site, siteHost);
    const auto refused = [&](const SoftSecurityKey &tried, const QByteArray &challenge) {
        return fixture.post(codePath, {}, tried.signedFor(challenge)).error() ==
               u"invalid_credentials"_s;
    };
    QVERIFY(refused(impostor, challengeOf(fixture)));
    impostor.id = key.id;
    QVERIFY(refused(impostor, challengeOf(fixture)));
    QVERIFY(refused(elsewhere, challengeOf(fixture)));
    QVERIFY(refused(otherHost, challengeOf(fixture)));
    QVERIFY(refused(untouched, challengeOf(fixture)));
    QVERIFY(refused(key, ticketFor(fixture, codes.at(1))));
    QByteArray changed = challengeOf(fixture);
    changed[30] = changed.at(30) == 'A' ? 'B' : 'A';
    QVERIFY(refused(key, changed));
    QVERIFY(!refused(key, challengeOf(fixture)));
    QVERIFY(fixture.count("audit_events WHERE action = 'second_factor.use_key' AND "
                          "status = 'denied' AND resource LIKE 'user:%'") > 0);
}

/// Two devices with one key do not know how often the other one has signed.
void TestSecurityKeys::copiedKeyIsRefused()
{
    BrokerFixture fixture(withAPublicUrl);
    SoftSecurityKey key(site, siteHost);
    QCOMPARE(fixture.post(addPath, {}, key.added(ticketFor(fixture, enable(fixture).at(0)))).status,
             204);
    const auto statusAt = [&](quint32 count) {
        key.signatureCount = count;
        return fixture.post(codePath, {}, key.signedFor(challengeOf(fixture))).status;
    };
    QCOMPARE(statusAt(7), 200);
    QCOMPARE(statusAt(7), 401);
    QCOMPARE(statusAt(0), 401);
    QCOMPARE(statusAt(8), 200);
}

void TestSecurityKeys::failedSecurityKeyAttemptsAreRateLimited()
{
    BrokerFixture fixture([](config::ServerConfig &config) {
        withAPublicUrl(config);
        config.loginsPerMinute = 10;
    });
    const auto ticket = ticketFor(fixture, enable(fixture).at(0));
    const SoftSecurityKey unknown(site, siteHost);
    QStringList errors;
    for (int attempt = 0; attempt < 11; ++attempt)
        errors.append(fixture.post(codePath, {}, unknown.signedFor(challengeOf(fixture))).error());
    QCOMPARE(errors.first(), u"invalid_credentials"_s);
    QCOMPARE(errors.last(), u"rate_limited"_s);
    QCOMPARE(fixture.post(addPath, {}, unknown.added(ticket)).error(), u"rate_limited"_s);
}

void TestSecurityKeys::addingSecurityKeyRequiresPasswordAndCode()
{
    BrokerFixture fixture(withAPublicUrl);
    QCOMPARE(fixture.post(beginPath, developer, passwordAnd({})).error(), u"wrong_state"_s);
    enable(fixture);
    // An attempt without a code is no failure.
    for (int attempt = 0; attempt < 7; ++attempt)
        QCOMPARE(fixture.post(beginPath, developer, passwordAnd({})).error(),
                 u"second_factor_required"_s);
    const QByteArray wrong = written({{u"password"_s, u"wrong"_s}});
    QCOMPARE(fixture.post(beginPath, developer, wrong).error(), u"invalid_credentials"_s);
    for (int attempt = 0; attempt < 5; ++attempt)
        (void)fixture.post(beginPath, developer, wrong);
    QCOMPARE(fixture.post(beginPath, developer, wrong).error(), u"locked_out"_s);
}

void TestSecurityKeys::disablingSecondFactorInvalidatesKeys()
{
    BrokerFixture fixture(withAPublicUrl);
    const QStringList codes = enable(fixture);
    const SoftSecurityKey key(site, siteHost);
    QCOMPARE(fixture.post(addPath, {}, key.added(ticketFor(fixture, codes.at(0)))).status, 204);
    const QByteArray ticket = ticketFor(fixture, codes.at(1));
    const Reply given = fixture.post(codePath, {}, key.signedFor(challengeOf(fixture)));
    QCOMPARE(given.status, 200);

    fixture.sql("UPDATE users SET enabled = false WHERE email = 'developer@example.org'");
    QCOMPARE(fixture.post(codePath, {}, key.signedFor(challengeOf(fixture))).error(),
             u"invalid_credentials"_s);
    fixture.sql("UPDATE users SET enabled = true WHERE email = 'developer@example.org'");
    QCOMPARE(fixture.post(factorPath + u"/disable"_s, developer, passwordAnd(codes.at(2))).status,
             204);
    enable(fixture);
    QCOMPARE(logIn(fixture, codeIn(given)).error(), u"invalid_credentials"_s);
    QCOMPARE(fixture.post(codePath, {}, key.signedFor(challengeOf(fixture))).error(),
             u"invalid_credentials"_s);
    QCOMPARE(fixture.post(addPath, {}, SoftSecurityKey(site, siteHost).added(ticket)).error(),
             u"wrong_state"_s);
}

void TestSecurityKeys::securityKeysRequirePublicUrl()
{
    BrokerFixture fixture;
    const QStringList codes = enable(fixture);
    QVERIFY(fixture.get(u"/security-key"_s, {}).body.contains("SB_PUBLIC_URL"));
    QCOMPARE(fixture.post(beginPath, developer, passwordAnd(codes.at(0))).error(),
             u"wrong_state"_s);
}

/// Browsers allow security keys on localhost without TLS.
void TestSecurityKeys::keyRegistrationAndLoginWorkInBrowser()
{
    const quint16 port = freePort();
    const QString here = u"http://localhost:%1"_s.arg(port);
    BrokerFixture fixture([&](config::ServerConfig &config) {
        config.listen.port = port;
        config.publicUrl = here;
    });
    const QStringList codes = enable(fixture);
    Chromium browser;
    browser.addSecurityKey();
    // The address also works in a tab that has the page already.
    browser.open(here + u"/security-key"_s);
    browser.open(addressFor(fixture, codes.at(0)));
    QTRY_COMPARE(browser.textOf(u"h1"_s), u"Add a security key"_s);
    browser.click(u"button"_s);
    QTRY_COMPARE(browser.textOf(u"p"_s), u"Your security key is ready. You can close this page."_s);
    browser.open(here + u"/security-key"_s);
    QCOMPARE(browser.textOf(u"h1"_s), u"Log in with a security key"_s);
    browser.click(u"button"_s);
    QTRY_VERIFY(!browser.textOf(u"code"_s).isEmpty());
    QCOMPARE(logIn(fixture, browser.textOf(u"code"_s)).status, 200);
}

void TestSecurityKeys::databaseFailuresAreReported()
{
    useOwnCluster();
    BrokerFixture fixture(withAPublicUrl);
    const QByteArray ticket = ticketFor(fixture, enable(fixture).at(0));
    const SoftSecurityKey key(site, siteHost);
    const auto errors = [&] {
        return QStringList{fixture.post(addPath, {}, key.added(ticket)).error(),
                           fixture.post(codePath, {}, key.signedFor(challengeOf(fixture))).error()};
    };
    fixture.sql("ALTER TABLE security_keys RENAME TO gone");
    QCOMPARE(errors(), (QStringList{u"internal_error"_s, u"internal_error"_s}));
    PostgresFixture::instance().stop();
    QCOMPARE(errors(), (QStringList{u"unavailable"_s, u"unavailable"_s}));
    PostgresFixture::instance().start();
}

QTEST_GUILESS_MAIN(TestSecurityKeys)
#include "tst_security_keys.moc"
