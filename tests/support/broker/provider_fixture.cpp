#include "tests/support/broker/provider_fixture.h"

#include "shared/contract/routes.h"
#include "tests/support/broker/response_check.h"

#include <QCryptographicHash>

namespace sb::test {

using namespace Qt::StringLiterals;
namespace routes = contract::routes;

const QString ProviderFixture::publicUrl = u"https://broker.example.org/base"_s;
const QString ProviderFixture::listening = u"&port=4711&state=abc"_s;
const QByteArray ProviderFixture::verifier = "dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk"_ba;

QString valueIn(const QByteArray &address, const QString &name)
{
    return QUrlQuery(QUrl::fromEncoded(address)).queryItemValue(name, QUrl::FullyDecoded);
}

ProviderFixture::ProviderFixture()
    : m_broker(std::make_unique<BrokerFixture>([this](config::ServerConfig &config) {
          config.publicUrl = publicUrl;
          config.providerLogin.client = {.issuer = provider.issuer(),
                                         .clientId = ScriptedProvider::clientId,
                                         .clientSecret = core::SecretBytes::copyOf(
                                             ScriptedProvider::clientSecret.toStdString()),
                                         .timeout = std::chrono::seconds(4)};
          config.providerLogin.name = u"Example Corp"_s;
          config.providerLogin.scopes = u"openid email"_s;
          adjust(config);
      }))
{}

ProviderFixture::~ProviderFixture()
{
    m_fresh.reset();
    m_broker.reset();
}

void ProviderFixture::restart()
{
    m_fresh = m_broker->startAnother();
    m_broker->http = std::make_unique<HttpCaller>(QUrl(m_fresh->url()));
    m_broker->http->observe(ResponseCheck(m_fresh->routes()));
}

QByteArray ProviderFixture::begin(const QString &query, HttpCaller *server)
{
    const QByteArray challenge =
        QCryptographicHash::hash(verifier, QCryptographicHash::Sha256)
            .toBase64(QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals);
    const Reply reply =
        (server ? *server : *m_broker->http)
            .send({.path = QString::fromLatin1(routes::oidcStart) + u"?challenge="_s +
                           QString::fromLatin1(challenge) + query});
    m_cookie = reply.header("set-cookie").split(';').first();
    return reply.header("location");
}

Reply ProviderFixture::comeBack(const QString &callback)
{
    return m_broker->http->send({.path = callback, .headers = {{"Cookie", m_cookie}}});
}

QString ProviderFixture::passProvider(const QByteArray &loginPage) const
{
    const QString issuer = provider.issuer();
    HttpCaller browser{QUrl(issuer)};
    const QByteArray back =
        browser.send({.path = QString::fromLatin1(loginPage.sliced(issuer.size()))})
            .header("location");
    if (!back.startsWith(publicUrl.toLatin1()))
        qFatal("the provider does not send the browser back: %s", loginPage.constData());
    return QString::fromLatin1(back.sliced(publicUrl.size()));
}

QByteArray ProviderFixture::logIn(const QString &query)
{
    return comeBack(passProvider(begin(query))).header("location");
}

Reply ProviderFixture::exchange(const QString &code, const QByteArray &secret,
                                const QByteArray &password)
{
    const QByteArray more = password.isEmpty() ? QByteArray() : R"(,"password":")" + password + '"';
    return m_broker->post(QString::fromLatin1(routes::oidcToken), {},
                          R"({"code":")" + code.toLatin1() + R"(","verifier":")" + secret + '"' +
                              more + '}');
}

Reply ProviderFixture::sessionOf(const QJsonObject &person)
{
    provider.behave({.person = person});
    return exchange(valueIn(logIn(), u"code"_s));
}

Reply ProviderFixture::callWith(const Reply &session, const QString &path)
{
    return m_broker->http->send(
        {.path = path,
         .headers = bearer(session.object().value("token"_L1).toString().toLatin1())});
}

} // namespace sb::test
