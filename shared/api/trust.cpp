#include "shared/api/trust.h"

#include "shared/core/wording.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace sb::api {

using namespace Qt::StringLiterals;

core::Result<QJsonObject> claimsFrom(const QStringList &pairs)
{
    QJsonObject claims;
    for (const QString &pair : pairs) {
        const qsizetype at = pair.indexOf(u'=');
        if (at <= 0)
            return core::failure(
                core::ErrorCode::InvalidValue,
                u"%1 is no claim. Write NAME=VALUE, such as repository_id=456789."_s.arg(
                    core::quoted(pair)));
        QJsonArray values = claims.value(pair.first(at)).toArray();
        values.append(pair.sliced(at + 1));
        claims.insert(pair.first(at), values);
    }
    return claims;
}

QString claimsText(const QJsonObject &claims)
{
    QStringList parts;
    for (const QString &name : claims.keys())
        parts.append(name + u'=' +
                     core::alternatives(claims.value(name).toVariant().toStringList()));
    return parts.join(u", "_s);
}

core::Result<QJsonObject> keySetFrom(const QByteArray &json)
{
    QJsonObject set = QJsonDocument::fromJson(json).object();
    if (set.value("keys"_L1).toArray().isEmpty())
        return core::failure(core::ErrorCode::InvalidValue,
                             u"This is no key set. A key set is JSON with a list “keys”."_s);
    return set;
}

} // namespace sb::api
