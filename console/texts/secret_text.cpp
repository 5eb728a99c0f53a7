#include "console/texts/secret_text.h"

#include "shared/core/uuid_text.h"

namespace sb::console {

using namespace Qt::StringLiterals;

QString mountOf(const api::DiscoveredSecret &secret)
{
    return secret.providerConfig.value("kvMount"_L1).toString();
}

QString secretArgument(const QUuid &id, const QString &path)
{
    return core::toText(id) + u' ' + path;
}

QString labelsText(const QJsonObject &labels)
{
    QStringList parts;
    for (auto label = labels.begin(); label != labels.end(); ++label)
        parts.append(u"%1:%2"_s.arg(label.key(), label.value().toString()));
    return parts.join(u", "_s);
}

} // namespace sb::console
