#include "server/config/setting_slips.h"

#include <QHostAddress>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace sb::config {

namespace {

/// Returns whether `name` looks like a misspelled database setting. The pattern is narrow, because
/// Kubernetes creates variables such as DATABASE_PORT for a service named `database`, and those
/// aren't typos.
bool isLikeDatabaseSetting(const QString &name)
{
    static const QRegularExpression like(u"\\ADATABASE_(URL|MAX|CONN)"_s);
    static const QStringList known{u"DATABASE_URL"_s, u"DATABASE_URL_FILE"_s,
                                   u"DATABASE_MAX_CONNS"_s, u"DATABASE_CONN_LIFETIME"_s};
    return like.match(name).hasMatch() && !known.contains(name);
}

/// Warns about entries such as `10.0.0`. Qt parses them as networks, but the operator may have
/// meant a single address.
QStringList shortNetworks(const QString &name, const QString &value)
{
    QStringList found;
    const QStringList entries = value.split(u',', Qt::SkipEmptyParts);
    for (const QString &entry : entries) {
        const auto [address, bits] = QHostAddress::parseSubnet(entry.trimmed());
        if (!address.isNull() && !entry.contains(u'/') && !entry.contains(u':') && bits < 32)
            found.append(
                u"%1 contains %2, which is interpreted as the network %3/%4. If you meant a single "
                u"address, write it out in full."_s.arg(name, entry.trimmed(), address.toString())
                    .arg(bits));
    }
    return found;
}

} // namespace

QStringList slipsIn(const QProcessEnvironment &environment)
{
    QStringList slips;
    for (const QString &name : environment.keys()) {
        if (isLikeDatabaseSetting(name))
            slips.append(u"%1 is not a recognized setting and is ignored."_s.arg(name));
    }
    for (const QString &name : {u"SB_TRUSTED_PROXIES"_s, u"SB_OUTBOUND_ALLOW"_s})
        slips.append(shortNetworks(name, environment.value(name)));
    return slips;
}

} // namespace sb::config
