// The second factor of a login with a password: how people enable it, what it protects, and how
// they get in without their phone.
#include "server/platform/http/router.h"
#include "tests/support/broker/provider_fixture.h"
#include "tests/support/fakes/authenticator_app.h"
#include "tests/support/fakes/fake_vault.h"

#include <QJsonArray>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test;

namespace {

const QString factorPath = u"/api/v1/auth/second-factor"_s;
const QString confirmPath = factorPath + u"/confirm"_s;
const QString disablePath = factorPath + u"/disable"_s;

/// A function, because the password is initialised in another file.
QByteArray ownPassword()
{
    return R"({"password":")" + BrokerFixture::password + "\"}";
}

QByteArray codeBody(const QByteArray &code)
{
    return R"({"code":")" + code + "\"}";
}

QByteArray passwordAndCode(const QByteArray &code,
                           const QByteArray &password = BrokerFixture::password)
{
    return R"({"password":")" + password + R"(","code":")" + code + "\"}";
}

Reply logIn(BrokerFixture &fixture, const QByteArray &code,
            const QByteArray &password = BrokerFixture::password, const QByteArray &address = {},
            const QByteArray &name = "developer")
{
    const QByteArray more = code.isEmpty() ? QByteArray() : R"(,"code":")" + code + "\"";
    client::HttpHeaders headers;
    if (!address.isEmpty())
        headers.emplace_back("X-Forwarded-For", address);
    return fixture.post(u"/api/v1/auth/login"_s, {},
                        R"({"email":")" + name + R"(@example.org","password":")" + password + "\"" +
                            more + "}",
                        headers);
}

/// Pretends that no code was used yet, so that a test need not wait for the next one.
void resetUsedCodes(const BrokerFixture &fixture)
{
    fixture.sql("UPDATE totp_secrets SET used_steps = '{}'");
}

struct Enabled
{
    AuthenticatorApp app;
    QByteArrayList recoveryCodes = {};
};

Enabled enable(BrokerFixture &fixture, const QString &name = u"developer"_s)
{
    const QJsonObject made = fixture.post(factorPath, name, ownPassword()).object();
    Enabled enabled{.app = AuthenticatorApp(made.value("secret"_L1).toString())};
    const Reply reply = fixture.post(confirmPath, name, codeBody(enabled.app.code()));
    if (reply.status != 200)
        qFatal("second factor: %d %s", reply.status, reply.body.constData());
    for (const QJsonValue &code : reply.object().value("recovery_codes"_L1).toArray())
        enabled.recoveryCodes.append(code.toString().toLatin1());
    resetUsedCodes(fixture);
    return enabled;
}

/// Waits for the end of each short lock of the address.
void guessCodes(BrokerFixture &fixture, const QByteArray &address, int times)
{
    for (int attempt = 1; attempt <= times; ++attempt) {
        const Reply reply = logIn(fixture, "000000", BrokerFixture::password, address);
        if (reply.status != 401)
            qFatal("guess %d: %s", attempt, reply.body.constData());
        fixture.sql("UPDATE login_counters SET failures = 0, locked_until = NULL WHERE place = '" +
                    address + "'");
    }
}

QJsonObject withoutIds(const Reply &reply)
{
    QJsonObject object = reply.object();
    object.remove(u"correlation_id"_s);
    object.remove(u"instance"_s);
    return object;
}

void behindAProxy(config::ServerConfig &config)
{
    config.trustedProxies = {{QHostAddress(QHostAddress::LocalHost), 32}};
}

void requiredForAll(config::ServerConfig &config)
{
    config.requiresSecondFactor = true;
    config.gitops.enabled = true;
}

QString pathOfUser(const BrokerFixture &fixture, const QString &name)
{
    return u"/api/v1/users/%1/second-factor"_s.arg(
        fixture.idOf(name).toString(QUuid::WithoutBraces));
}

} // namespace

class TestSecondFactor : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void loginNeedsACode();
    void enablingSecondFactorRevokesApiTokens();
    void codeWorksOnce();
    void recoveryCodesWorkOnce();
    void wrongPasswordDoesNotRevealSecondFactorOrConsumeCodes();
    void wrongCodesCauseLockout();
    void missingCodesDoNotCountTowardLockout();
    void missingCodesDoNotCountTowardRateLimit();
    void wrongCodesFromManyAddressesLockOutNewAddresses();
    void wrongCodesFromKnownAddressLockOutOnlyThatAddress();
    void addressUsedOnlyBeforeSecondFactorSetupIsTreatedAsNew();
    void secondFactorSetupRequiresPasswordAndCode();
    void setupIsLockedAfterFiveWrongCodes();
    void enablingSecondFactorEndsOtherSessions();
    void disablingRequiresPasswordAndCode();
    void secretsAreStoredEncrypted();
    void mandatorySecondFactorBlocksOtherRoutesUntilSetUp();
    void apiTokensAndProviderLoginsAreExemptFromMandatorySecondFactor();
    void administratorsCanResetSecondFactor();
    void passwordAloneCannotLinkAccountWithSecondFactor();
    void linkingIdentityRemovesSecondFactor();
    void keyServiceOutageReturns503ButRecoveryCodesWork();
    void rewrapMovesTotpSecretsToCurrentKey();
};

void TestSecondFactor::loginNeedsACode()
{
    BrokerFixture fixture;
    QCOMPARE(fixture.get(factorPath, u"developer"_s).object(),
             (QJsonObject{{u"enabled"_s, false},
                          {u"recovery_codes"_s, 0},
                          {u"security_keys"_s, 0},
                          {u"required"_s, false}}));
    const Enabled enabled = enable(fixture);
    QCOMPARE(enabled.recoveryCodes.size(), 10);
    QCOMPARE(fixture.get(factorPath, u"developer"_s).object(),
             (QJsonObject{{u"enabled"_s, true},
                          {u"recovery_codes"_s, 10},
                          {u"security_keys"_s, 0},
                          {u"required"_s, false}}));

    const Reply asked = logIn(fixture, {});
    QCOMPARE(asked.status, 401);
    QCOMPARE(asked.error(), u"second_factor_required"_s);
    QCOMPARE(asked.object().value("errors"_L1)[0][u"pointer"], QJsonValue(u"/code"_s));
    const int before = fixture.count("sessions");
    const Reply wrong = logIn(fixture, "000000");
    QCOMPARE(wrong.status, 401);
    QCOMPARE(wrong.error(), u"invalid_credentials"_s);
    QCOMPARE(wrong.object().value("errors"_L1)[0][u"pointer"], QJsonValue(u"/code"_s));
    QCOMPARE(fixture.count("sessions"), before);
    // As the app shows it.
    QByteArray code = enabled.app.code();
    QCOMPARE(logIn(fixture, code.insert(3, ' ')).status, 200);
    QCOMPARE(fixture.count("audit_events WHERE action = 'auth.login' AND status = 'success' AND "
                           "metadata->>'second_factor' = 'app'"),
             1);
    // Others log in as before.
    QVERIFY(!fixture.login(u"approver"_s).isEmpty());
}

/// Somebody who knew only the password may have created one.
void TestSecondFactor::enablingSecondFactorRevokesApiTokens()
{
    BrokerFixture fixture;
    const QByteArray token = fixture.makeToken(u"developer"_s);
    const QByteArray colleagues = fixture.makeToken(u"approver"_s);
    const QJsonObject made = fixture.post(factorPath, u"developer"_s, ownPassword()).object();
    const AuthenticatorApp app(made.value("secret"_L1).toString());
    const auto statusWith = [&](const QByteArray &credential) {
        return fixture.http->send({.path = u"/api/v1/users/me"_s, .headers = bearer(credential)})
            .status;
    };
    QCOMPARE(statusWith(token), 200);
    QCOMPARE(fixture.post(confirmPath, u"developer"_s, codeBody(app.code())).status, 200);
    QCOMPARE(statusWith(token), 401);
    QCOMPARE(statusWith(colleagues), 200);
    QCOMPARE(fixture.value("SELECT metadata->>'tokens_revoked' FROM audit_events WHERE action = "
                           "'second_factor.enable'"),
             u"1"_s);
}

void TestSecondFactor::codeWorksOnce()
{
    BrokerFixture fixture;
    const Enabled enabled = enable(fixture);
    const QByteArray code = enabled.app.code();
    const Call login{.method = "POST",
                     .path = u"/api/v1/auth/login"_s,
                     .body = R"({"email":"developer@example.org","password":")" +
                             BrokerFixture::password + R"(","code":")" + code + "\"}"};
    int opened = 0;
    for (const Reply &reply : fixture.http->sendAll({login, login, login})) {
        QVERIFY2(reply.status == 200 || reply.error() == u"invalid_credentials",
                 reply.body.constData());
        opened += reply.status == 200 ? 1 : 0;
    }
    QCOMPARE(opened, 1);
    const Reply late = logIn(fixture, code);
    QCOMPARE(late.status, 401);
    QVERIFY2(late.body.contains("already been used"), late.body.constData());
    QCOMPARE(logIn(fixture, enabled.app.code(1)).status, 200);
}

void TestSecondFactor::recoveryCodesWorkOnce()
{
    BrokerFixture fixture;
    const Enabled enabled = enable(fixture);
    const QByteArray code = enabled.recoveryCodes.first();
    QCOMPARE(logIn(fixture, code.toLower().replace('-', ' ')).status, 200);
    QCOMPARE(logIn(fixture, code).error(), u"invalid_credentials"_s);
    QCOMPARE(logIn(fixture, enabled.recoveryCodes.last()).status, 200);
    QCOMPARE(fixture.get(factorPath, u"developer"_s).object().value("recovery_codes"_L1),
             QJsonValue(8));
    QCOMPARE(fixture.count("audit_events WHERE metadata->>'second_factor' = 'recovery code'"), 2);
    // The codes of another user do not help.
    const Enabled other = enable(fixture, u"approver"_s);
    QCOMPARE(logIn(fixture, other.recoveryCodes.first()).error(), u"invalid_credentials"_s);
}

/// Without the password, nobody learns whether an account has a second factor.
void TestSecondFactor::wrongPasswordDoesNotRevealSecondFactorOrConsumeCodes()
{
    BrokerFixture fixture;
    const Reply before = logIn(fixture, {}, "wrong");
    const Enabled enabled = enable(fixture);
    QCOMPARE(withoutIds(logIn(fixture, {}, "wrong")), withoutIds(before));
    QCOMPARE(withoutIds(logIn(fixture, enabled.app.code(), "wrong")), withoutIds(before));
    QCOMPARE(withoutIds(logIn(fixture, enabled.recoveryCodes.first(), "wrong")),
             withoutIds(before));
    // None of these codes was used up.
    QCOMPARE(logIn(fixture, enabled.app.code()).status, 200);
    QCOMPARE(logIn(fixture, enabled.recoveryCodes.first()).status, 200);
}

void TestSecondFactor::wrongCodesCauseLockout()
{
    BrokerFixture fixture;
    const Enabled enabled = enable(fixture);
    for (int attempt = 1; attempt <= 5; ++attempt)
        QCOMPARE(logIn(fixture, "000000").status, 401);
    QCOMPARE(logIn(fixture, enabled.app.code()).error(), u"locked_out"_s);
    QVERIFY(fixture.count("audit_events WHERE action = 'auth.login' AND status = 'denied' AND "
                          "metadata->>'error_kind' = 'wrong_second_factor'") >= 1);
    QCOMPARE(fixture.count("audit_events WHERE action = 'auth.locked'"), 1);
}

/// Programs send the password alone first, to learn whether they need a code.
void TestSecondFactor::missingCodesDoNotCountTowardLockout()
{
    BrokerFixture fixture;
    const Enabled enabled = enable(fixture);
    for (int run = 1; run <= 2; ++run) {
        QCOMPARE(logIn(fixture, {}).error(), u"second_factor_required"_s);
        QCOMPARE(logIn(fixture, "000000").error(), u"invalid_credentials"_s);
        QCOMPARE(logIn(fixture, "000000").error(), u"invalid_credentials"_s);
    }
    QCOMPARE(logIn(fixture, {}).error(), u"second_factor_required"_s);
    QCOMPARE(logIn(fixture, enabled.app.code()).status, 200);
}

/// Many colleagues can share one address.
void TestSecondFactor::missingCodesDoNotCountTowardRateLimit()
{
    BrokerFixture fixture([](config::ServerConfig &config) { config.loginsPerMinute = 2; });
    const Enabled enabled = enable(fixture);
    for (int attempt = 1; attempt <= 4; ++attempt)
        QCOMPARE(logIn(fixture, {}).error(), u"second_factor_required"_s);
    QCOMPARE(logIn(fixture, enabled.app.code()).status, 200);
    for (int attempt = 1; attempt <= 2; ++attempt)
        QCOMPARE(logIn(fixture, "000000").error(), u"invalid_credentials"_s);
    QCOMPARE(logIn(fixture, {}).error(), u"rate_limited"_s);
}

/// Somebody who knows the password can change the address with each guess.
void TestSecondFactor::wrongCodesFromManyAddressesLockOutNewAddresses()
{
    BrokerFixture fixture(behindAProxy);
    const Enabled enabled = enable(fixture);
    const auto from = [&](int address, const QByteArray &code) {
        return logIn(fixture, code, BrokerFixture::password,
                     "192.0.2." + QByteArray::number(address));
    };
    QCOMPARE(from(200, enabled.app.code()).status, 200);
    resetUsedCodes(fixture);
    for (int address = 1; address <= 20; ++address)
        QCOMPARE(from(address, "000000").status, 401);
    const Reply locked = from(21, enabled.app.code());
    QCOMPARE(locked.error(), u"locked_out"_s);
    QVERIFY(locked.header("retry-after").toInt() > 23 * 3600);
    QCOMPARE(fixture.count("audit_events WHERE action = 'auth.locked' AND metadata->>'locked' = "
                           "'codes'"),
             1);
    // The owner is not locked out.
    QCOMPARE(from(200, enabled.app.code()).status, 200);
    QCOMPARE(from(22, enabled.recoveryCodes.first()).status, 200);
}

/// The owner may share this address with the thief of the password.
void TestSecondFactor::wrongCodesFromKnownAddressLockOutOnlyThatAddress()
{
    BrokerFixture fixture(behindAProxy);
    const Enabled enabled = enable(fixture);
    const QByteArray office = "192.0.2.1";
    const QByteArray home = "192.0.2.2";
    const auto from = [&](const QByteArray &address, const QByteArray &code) {
        return logIn(fixture, code, BrokerFixture::password, address);
    };
    QCOMPARE(from(office, enabled.app.code()).status, 200);
    resetUsedCodes(fixture);
    QCOMPARE(from(home, enabled.app.code()).status, 200);
    resetUsedCodes(fixture);
    guessCodes(fixture, office, 20);
    const Reply locked = from(office, enabled.app.code());
    QCOMPARE(locked.error(), u"locked_out"_s);
    QVERIFY(locked.header("retry-after").toInt() > 23 * 3600);
    QCOMPARE(from(home, enabled.app.code()).status, 200);
    QCOMPARE(from(office, enabled.recoveryCodes.first()).status, 200);
}

/// Otherwise a thief could prepare many addresses, and guess codes from each of them later.
void TestSecondFactor::addressUsedOnlyBeforeSecondFactorSetupIsTreatedAsNew()
{
    BrokerFixture fixture(behindAProxy);
    const QByteArray thief = "192.0.2.1";
    QCOMPARE(logIn(fixture, {}, BrokerFixture::password, thief).status, 200);
    const Enabled enabled = enable(fixture);
    guessCodes(fixture, thief, 20);
    // The lock is that of all new addresses.
    QCOMPARE(logIn(fixture, enabled.app.code(), BrokerFixture::password, "192.0.2.2").error(),
             u"locked_out"_s);
}

void TestSecondFactor::secondFactorSetupRequiresPasswordAndCode()
{
    BrokerFixture fixture;
    const QString developer = u"developer"_s;
    QCOMPARE(fixture.post(confirmPath, developer, R"({"code":"000000"})").error(),
             u"wrong_state"_s);
    const Reply wrong = fixture.post(factorPath, developer, R"({"password":"wrong"})");
    QCOMPARE(wrong.error(), u"invalid_credentials"_s);
    QCOMPARE(wrong.object().value("errors"_L1)[0][u"pointer"], QJsonValue(u"/password"_s));
    // A second key replaces the first one, which nobody has confirmed.
    const AuthenticatorApp lost(
        fixture.post(factorPath, developer, ownPassword()).object().value("secret"_L1).toString());
    const QJsonObject made = fixture.post(factorPath, developer, ownPassword()).object();
    const QString start = u"otpauth://totp/Secret%20Broker:developer%40example.org?secret="_s;
    QVERIFY(made.value("url"_L1).toString().startsWith(start));
    QCOMPARE(fixture.post(confirmPath, developer, codeBody(lost.code())).error(),
             u"invalid_value"_s);
    QCOMPARE(logIn(fixture, {}).status, 200);
    const AuthenticatorApp app(made.value("secret"_L1).toString());
    const Call confirm{.method = "POST",
                       .path = confirmPath,
                       .body = codeBody(app.code()),
                       .headers = bearer(fixture.tokenOf(developer))};
    int confirmed = 0;
    for (const Reply &reply : fixture.http->sendAll({confirm, confirm}))
        confirmed += reply.status == 200 ? 1 : 0;
    QCOMPARE(confirmed, 1);
    QCOMPARE(fixture.count("recovery_codes"), 10);
    // The code that confirmed the key cannot open a session.
    QCOMPARE(logIn(fixture, app.code()).error(), u"invalid_credentials"_s);
    QCOMPARE(fixture.post(factorPath, developer, ownPassword()).error(), u"wrong_state"_s);
    for (int attempt = 1; attempt <= 5; ++attempt)
        QCOMPARE(fixture.post(disablePath, developer, passwordAndCode("000000", "guess")).status,
                 401);
    QCOMPARE(fixture.post(disablePath, developer, passwordAndCode(app.code(1))).error(),
             u"locked_out"_s);
}

/// Otherwise a stolen session could enable a second factor that its owner has begun and given up.
void TestSecondFactor::setupIsLockedAfterFiveWrongCodes()
{
    BrokerFixture fixture;
    const QString developer = u"developer"_s;
    const auto begin = [&] {
        const QJsonObject made = fixture.post(factorPath, developer, ownPassword()).object();
        return AuthenticatorApp(made.value("secret"_L1).toString());
    };
    const AuthenticatorApp givenUp = begin();
    for (int attempt = 1; attempt <= 5; ++attempt)
        QCOMPARE(fixture.post(confirmPath, developer, codeBody("000000")).error(),
                 u"invalid_value"_s);
    QCOMPARE(fixture.post(confirmPath, developer, codeBody(givenUp.code())).error(),
             u"locked_out"_s);
    const AuthenticatorApp app = begin();
    QCOMPARE(fixture.post(confirmPath, developer, codeBody(app.code())).status, 200);
    // It hashes no password, and waits for the key service. Logins must not wait behind it.
    for (const http::Route &route : fixture.application->routes())
        QVERIFY(route.path != confirmPath.toLatin1() ||
                route.workerPool == http::WorkerPool::Normal);
}

/// A thief who knows the password can log in before the owner sets up the second factor.
void TestSecondFactor::enablingSecondFactorEndsOtherSessions()
{
    BrokerFixture fixture(requiredForAll);
    const QString requests = u"/api/v1/requests"_s;
    const QByteArray stolen = fixture.login(u"developer"_s);
    const auto errorOf = [&](const QByteArray &token) {
        return fixture.http->send({.path = requests, .headers = bearer(token)}).error();
    };
    QCOMPARE(errorOf(stolen), u"second_factor_setup_required"_s);
    enable(fixture);
    QCOMPARE(errorOf(stolen), u"unauthenticated"_s);
    QCOMPARE(fixture.get(requests, u"developer"_s).status, 200);
    QCOMPARE(fixture.value("SELECT metadata->>'sessions_ended' FROM audit_events WHERE action = "
                           "'second_factor.enable'"),
             u"1"_s);
}

void TestSecondFactor::disablingRequiresPasswordAndCode()
{
    BrokerFixture fixture;
    const QString developer = u"developer"_s;
    QCOMPARE(fixture.post(disablePath, developer, passwordAndCode("000000")).error(),
             u"wrong_state"_s);
    const Enabled enabled = enable(fixture);
    const Reply wrong = fixture.post(disablePath, developer, passwordAndCode("000000"));
    QCOMPARE(wrong.error(), u"invalid_credentials"_s);
    QCOMPARE(wrong.object().value("errors"_L1)[0][u"pointer"], QJsonValue(u"/code"_s));
    QCOMPARE(
        fixture.post(disablePath, developer, passwordAndCode(enabled.app.code(), "wrong")).status,
        401);
    QCOMPARE(fixture.post(disablePath, developer, passwordAndCode(enabled.app.code())).status, 204);
    QCOMPARE(fixture.count("totp_secrets") + fixture.count("recovery_codes"), 0);
    QCOMPARE(logIn(fixture, {}).status, 200);
    QCOMPARE(fixture.value("SELECT string_agg(action, ' ' ORDER BY seq) FROM audit_events WHERE "
                           "action LIKE 'second_factor.%' AND status = 'success'"),
             u"second_factor.begin second_factor.enable second_factor.disable"_s);
}

void TestSecondFactor::secretsAreStoredEncrypted()
{
    BrokerFixture fixture;
    const QString developer = u"developer"_s;
    const Reply made = fixture.post(factorPath, developer, ownPassword());
    const QByteArray key = made.object().value("secret"_L1).toString().toLatin1();
    const AuthenticatorApp app(QString::fromLatin1(key));
    const Reply confirmed = fixture.post(confirmPath, developer, codeBody(app.code()));
    const QByteArray recovery =
        confirmed.object().value("recovery_codes"_L1)[0].toString().toLatin1();
    QVERIFY(!recovery.isEmpty());
    for (const char *table : {"audit_events", "totp_secrets", "recovery_codes", "users"}) {
        for (const QByteArray &secret : {key, app.secret().toHex(), recovery, recovery.toHex(),
                                         QByteArray(recovery).remove(4, 1).toHex()})
            QCOMPARE(
                fixture.count(table + QByteArray(" AS t WHERE t::text LIKE '%") + secret + "%'"),
                0);
    }
    // A writer to the database cannot give a user the key of another one.
    enable(fixture, u"approver"_s);
    fixture.sql(
        "UPDATE totp_secrets t SET ciphertext = o.ciphertext, nonce = o.nonce, "
        "data_key_ciphertext = o.data_key_ciphertext FROM totp_secrets o WHERE t.id <> o.id "
        "AND t.user_id = (SELECT id FROM users WHERE email LIKE 'approver@%')");
    QCOMPARE(logIn(fixture, app.code(1), BrokerFixture::password, {}, "approver").status, 500);
}

void TestSecondFactor::mandatorySecondFactorBlocksOtherRoutesUntilSetUp()
{
    BrokerFixture fixture(requiredForAll);
    const QString developer = u"developer"_s;
    const QString me = u"/api/v1/users/me"_s;
    QCOMPARE(fixture.get(me, developer).object().value("must_set_up_second_factor"_L1),
             QJsonValue(true));
    const QByteArrayList open{"/api/v1/users/me",
                              "/api/v1/auth/logout",
                              "/api/v1/auth/password",
                              "/api/v1/auth/second-factor",
                              "/api/v1/auth/second-factor/confirm",
                              "/api/v1/auth/second-factor/disable"};
    int refused = 0;
    for (const http::Route &route : fixture.application->routes()) {
        const bool isForPeople =
            route.auth == http::AuthClass::Bearer || route.auth == http::AuthClass::Session;
        if (!isForPeople || open.contains(route.path))
            continue;
        QString path = QString::fromLatin1(route.path);
        path.replace(QRegularExpression(u"\\{[a-z_]+\\}"_s),
                     u"00000000-0000-4000-8000-000000000001"_s);
        const Reply reply = fixture.call(http::nameOf(route.method), path, developer,
                                         route.method == http::Method::Get ? "" : "{}");
        QVERIFY2(reply.error() == u"second_factor_setup_required",
                 (route.path + reply.body).constData());
        ++refused;
    }
    QVERIFY(refused > 70);
    // The same login can do everything as soon as the second factor is enabled.
    const Enabled enabled = enable(fixture);
    QCOMPARE(fixture.get(u"/api/v1/requests"_s, developer).status, 200);
    QCOMPARE(fixture.get(me, developer).object().value("must_set_up_second_factor"_L1),
             QJsonValue(false));
    QCOMPARE(fixture.post(disablePath, developer, passwordAndCode(enabled.app.code())).status, 204);
    QCOMPARE(fixture.get(u"/api/v1/requests"_s, developer).error(),
             u"second_factor_setup_required"_s);
}

/// API tokens and people who log in with the identity provider.
void TestSecondFactor::apiTokensAndProviderLoginsAreExemptFromMandatorySecondFactor()
{
    ProviderFixture fixture;
    const QByteArray token = fixture.broker().makeToken(u"developer"_s);
    fixture.broker().sql("UPDATE users SET second_factor = false");
    fixture.adjust = requiredForAll;
    fixture.restart();
    const QString requests = u"/api/v1/requests"_s;
    QCOMPARE(fixture.broker().http->send({.path = requests, .headers = bearer(token)}).status, 200);
    QCOMPARE(fixture.broker().get(requests, u"developer"_s).status, 403);
    const Reply session = fixture.sessionOf(
        {{u"sub"_s, u"ada-1"_s}, {u"email"_s, u"ada@corp.example"_s}, {u"name"_s, u"Ada"_s}});
    QCOMPARE(session.status, 200);
    QCOMPARE(fixture.callWith(session, requests).status, 200);
    // This account has no password that a second factor could protect.
    const Reply begun = fixture.broker().http->send(
        {.method = "POST",
         .path = factorPath,
         .body = ownPassword(),
         .headers = bearer(session.object().value("token"_L1).toString().toLatin1())});
    QCOMPARE(begun.error(), u"wrong_state"_s);
}

void TestSecondFactor::administratorsCanResetSecondFactor()
{
    BrokerFixture fixture;
    fixture.sql("INSERT INTO roles (name, permissions) VALUES ('helpdesk', '[\"user.edit\"]')");
    fixture.addUser(u"helper"_s, {u"helpdesk"_s});
    enable(fixture);
    const QString path = pathOfUser(fixture, u"developer"_s);
    const auto reset = [&](const QString &who, const QString &whose) {
        return fixture.call("DELETE", whose, who);
    };
    QCOMPARE(reset(u"approver"_s, path).error(), u"missing_permission"_s);
    QCOMPARE(reset(u"helper"_s, path).error(), u"escalation"_s);
    // A group of the identity provider can give roles to a linked user at any time.
    const QString linked = pathOfUser(fixture, u"nobody"_s);
    QCOMPARE(reset(u"helper"_s, linked).status, 204);
    fixture.sql("INSERT INTO user_identities (user_id, issuer, subject) "
                "SELECT id, 'https://idp.example', 'n' FROM users WHERE email LIKE 'nobody@%'");
    QCOMPARE(reset(u"helper"_s, linked).error(), u"escalation"_s);
    QCOMPARE(reset(u"admin"_s, pathOfUser(fixture, u"admin"_s)).error(), u"forbidden"_s);
    QCOMPARE(logIn(fixture, {}).error(), u"second_factor_required"_s);
    const auto isShown = [&] {
        const QJsonObject user =
            fixture.get(path.chopped(QStringView(u"/second-factor").size()), u"admin"_s).object();
        return user.value("has_second_factor"_L1).toBool();
    };
    QVERIFY(isShown());
    QCOMPARE(reset(u"admin"_s, path).status, 204);
    QVERIFY(!isShown());
    QCOMPARE(fixture.get(u"/api/v1/users/me"_s, u"developer"_s).status, 401);
    QCOMPARE(logIn(fixture, {}).status, 200);
    QCOMPARE(reset(u"admin"_s, path).status, 204);
    QCOMPARE(
        fixture.count("audit_events WHERE action = 'second_factor.reset' AND status = 'success' "
                      "AND metadata->>'email' = 'developer@example.org'"),
        1);
}

/// Otherwise a stolen password and any account at the provider would get around the second factor.
void TestSecondFactor::passwordAloneCannotLinkAccountWithSecondFactor()
{
    ProviderFixture fixture;
    enable(fixture.broker());
    fixture.provider.behave(
        {.person = {{u"sub"_s, u"thief"_s}, {u"email"_s, u"developer@example.org"_s}}});
    const QString code = valueIn(fixture.logIn(), u"code"_s);
    QCOMPARE(fixture.exchange(code).error(), u"conflict"_s);
    const Reply linked = fixture.exchange(code, ProviderFixture::verifier, BrokerFixture::password);
    QCOMPARE(linked.error(), u"conflict"_s);
    // Without passwords, only an administrator can help.
    QVERIFY2(linked.body.contains("sbctl user reset-second-factor"), linked.body.constData());
    QCOMPARE(fixture.broker().count("user_identities"), 0);
}

/// Otherwise its owner could neither disable it nor use it.
void TestSecondFactor::linkingIdentityRemovesSecondFactor()
{
    ProviderFixture fixture;
    BrokerFixture &broker = fixture.broker();
    enable(broker);
    const QString developer =
        u"/api/v1/users/"_s + broker.idOf(u"developer"_s).toString(QUuid::WithoutBraces);
    QCOMPARE(
        broker.call("PUT", developer + u"/identity"_s, u"admin"_s, R"({"subject":"dev-1"})").status,
        204);
    QCOMPARE(broker.get(developer, u"admin"_s).object().value("has_second_factor"_L1),
             QJsonValue(false));
    QCOMPARE(broker.count("totp_secrets") + broker.count("recovery_codes"), 0);
}

void TestSecondFactor::keyServiceOutageReturns503ButRecoveryCodesWork()
{
    FakeVault vault;
    BrokerFixture fixture([&](config::ServerConfig &config) {
        config.kms.backend = config::KmsBackend::VaultTransit;
        config.kms.vault.address = vault.url();
        config.kms.vault.login.token = core::SecretBytes::copyOf("s.token");
        config.kms.vault.key = u"broker"_s;
        config.kms.timeout = std::chrono::seconds(1);
    });
    const Enabled enabled = enable(fixture);
    vault.mood = FakeVault::Mood::Sealed;
    for (int attempt = 1; attempt <= 6; ++attempt)
        QCOMPARE(logIn(fixture, enabled.app.code()).status, 503);
    // Nobody could check these codes, so none of them counts as wrong.
    QCOMPARE(fixture.count("login_counters WHERE failures > 0"), 0);
    QCOMPARE(logIn(fixture, enabled.recoveryCodes.first()).status, 200);
    vault.mood = FakeVault::Mood::Well;
    // After a failure, the server does not ask the key service for two seconds.
    QTest::qWait(2'500);
    QCOMPARE(logIn(fixture, enabled.app.code()).status, 200);
}

void TestSecondFactor::rewrapMovesTotpSecretsToCurrentKey()
{
    FakeVault vault;
    BrokerFixture fixture([&](config::ServerConfig &config) {
        config.kms.backend = config::KmsBackend::VaultTransit;
        config.kms.vault.address = vault.url();
        config.kms.vault.login.token = core::SecretBytes::copyOf("s.token");
        config.kms.vault.key = u"broker"_s;
    });
    const QStringList people{u"developer"_s, u"approver"_s, u"auditor"_s};
    std::vector<Enabled> enabled;
    for (const QString &name : people)
        enabled.push_back(enable(fixture, name));
    fixture.submitPatch(R"({"A":"1","B":"2","C":"3"})");
    vault.version = 2;
    const QString rewrap = u"/api/v1/kms/rewrap"_s;
    QByteArray body = R"({"limit":2})";
    int moved = 0;
    for (int batches = 0; batches < 10; ++batches) {
        const QJsonObject batch = fixture.post(rewrap, u"admin"_s, body).object();
        moved += batch.value("second_factors"_L1).toInt() + batch.value("wraps"_L1).toInt();
        if (!batch.contains("next"_L1)) {
            QCOMPARE(batch.value("remaining"_L1), QJsonValue(0));
            break;
        }
        body = R"({"limit":2,"after":")" + batch.value("next"_L1).toString().toLatin1() + "\"}";
    }
    QCOMPARE(moved, 6);
    QCOMPARE(fixture.count("totp_secrets WHERE data_key_ciphertext LIKE 'vault:v2:%'"), 3);
    QCOMPARE(logIn(fixture, enabled.front().app.code()).status, 200);
}

QTEST_GUILESS_MAIN(TestSecondFactor)
#include "tst_second_factor.moc"
