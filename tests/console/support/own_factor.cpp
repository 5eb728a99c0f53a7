#include "tests/console/support/own_factor.h"

#include <QJsonArray>
#include <QRegularExpression>

namespace sb::test {

using namespace Qt::StringLiterals;

namespace {

Reply accepted(const Reply &reply)
{
    if (reply.status >= 300)
        qFatal("security key: %d %s", reply.status, reply.body.constData());
    return reply;
}

} // namespace

OwnFactor enableSecondFactor(BrokerFixture &broker, const QString &name)
{
    const QString path = u"/api/v1/auth/second-factor"_s;
    const Reply key =
        broker.post(path, name, R"({"password":")" + BrokerFixture::password + R"("})");
    OwnFactor factor{.app = AuthenticatorApp(key.object().value("secret"_L1).toString())};
    const Reply codes =
        broker.post(path + u"/confirm"_s, name, R"({"code":")" + factor.app.code() + R"("})");
    if (codes.status != 200)
        qFatal("second factor: %d %s", codes.status, codes.body.constData());
    for (const QJsonValue &code : codes.object().value("recovery_codes"_L1).toArray())
        factor.recoveryCodes.append(code.toString());
    forgetUsedCodes(broker);
    return factor;
}

void forgetUsedCodes(const BrokerFixture &broker)
{
    broker.sql("UPDATE totp_secrets SET used_steps = '{}'");
}

SoftSecurityKey addSecurityKey(BrokerFixture &broker, const QString &name, const QUrl &site,
                               const QString &recoveryCode)
{
    const Reply begun =
        accepted(broker.post(u"/api/v1/auth/second-factor/security-keys"_s, name,
                             R"({"password":")" + BrokerFixture::password + R"(","code":")" +
                                 recoveryCode.toLatin1() + R"("})"));
    const QString challenge =
        begun.object().value("url"_L1).toString().section(u'#', 1).section(u'/', 0, 0);
    SoftSecurityKey key(site.toEncoded(), site.host().toLatin1());
    accepted(broker.post(u"/api/v1/auth/second-factor/security-keys/confirm"_s, {},
                         key.added(challenge.toLatin1())));
    return key;
}

QByteArray codeOf(BrokerFixture &broker, const SoftSecurityKey &key)
{
    static const QRegularExpression challenge(u"data-challenge=\"([A-Za-z0-9_-]+)\""_s);
    const Reply page = accepted(broker.get(u"/security-key"_s, {}));
    const QByteArray asked = challenge.match(QString::fromUtf8(page.body)).captured(1).toLatin1();
    return accepted(broker.post(u"/api/v1/auth/second-factor/security-keys/code"_s, {},
                                key.signedFor(asked)))
        .object()
        .value("code"_L1)
        .toString()
        .toLatin1();
}

} // namespace sb::test
