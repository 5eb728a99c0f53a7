#include "console/session/connection_profile.h"

#include "console/style/tr.h"

#include <array>

#include <QHostAddress>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

const std::array<std::pair<EnvironmentKind, QString>, 4> &environmentKindNames()
{
    static const std::array<std::pair<EnvironmentKind, QString>, 4> table{{
        {EnvironmentKind::Production, u"production"_s},
        {EnvironmentKind::Staging, u"staging"_s},
        {EnvironmentKind::Development, u"development"_s},
        {EnvironmentKind::Other, u"other"_s},
    }};
    return table;
}

} // namespace

core::Result<QUrl> serverFrom(const QString &text)
{
    QString address = text.trimmed();
    if (address.isEmpty())
        return core::failure(core::ErrorCode::InvalidValue, tr("Enter the server address."));
    if (QHostAddress(address).protocol() == QAbstractSocket::IPv6Protocol)
        address = u'[' + address + u']';
    if (!address.contains(u"://"_s))
        address.prepend(u"https://"_s);
    const QUrl url(address, QUrl::StrictMode);
    if (!url.isValid() || url.host().isEmpty())
        return core::failure(core::ErrorCode::InvalidValue,
                             tr("Enter a valid address, like broker.example.org."));
    if (url.scheme() != "https"_L1 && url.scheme() != "http"_L1)
        return core::failure(core::ErrorCode::InvalidValue, tr("Use https:// or http://."));
    if (!url.userInfo().isEmpty() || url.hasQuery() || url.hasFragment())
        return core::failure(core::ErrorCode::InvalidValue,
                             tr("Enter only the host name, port and path."));
    return url;
}

QString environmentKindName(EnvironmentKind kind)
{
    for (const auto &[each, name] : environmentKindNames()) {
        if (each == kind)
            return name;
    }
    return {};
}

EnvironmentKind environmentKindFromName(const QString &name)
{
    for (const auto &[kind, each] : environmentKindNames()) {
        if (each == name)
            return kind;
    }
    return EnvironmentKind::Other;
}

} // namespace sb::console
