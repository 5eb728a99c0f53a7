#include "server/identity/second_factor/security_key_rules.h"

#include "shared/core/base64_text.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QUrl>

namespace sb::domain {

using namespace Qt::StringLiterals;

QString originOf(const QUrl &address)
{
    constexpr int httpPort = 80;
    constexpr int httpsPort = 443;
    QUrl origin;
    origin.setScheme(address.scheme());
    origin.setHost(address.host());
    const int usual = address.scheme() == "https"_L1 ? httpsPort : httpPort;
    if (address.port(usual) != usual)
        origin.setPort(address.port());
    return origin.toString(QUrl::FullyEncoded);
}

std::optional<QByteArray> challengeIn(const QByteArray &clientData, KeyUse use,
                                      const QString &origin)
{
    const QJsonObject data = QJsonDocument::fromJson(clientData).object();
    const auto wanted = use == KeyUse::Create ? "webauthn.create"_L1 : "webauthn.get"_L1;
    if (data.value("type"_L1).toString() != wanted || data.value("crossOrigin"_L1).toBool() ||
        origin.isEmpty() || data.value("origin"_L1).toString() != origin)
        return std::nullopt;
    const std::string text = data.value("challenge"_L1).toString().toStdString();
    const auto challenge = core::bytesFromBase64Url(text);
    return challenge ? std::optional(core::viewOf(*challenge).toByteArray()) : std::nullopt;
}

} // namespace sb::domain
