#include "shared/api/location.h"

#include "shared/api/provider_types.h"

#include <QRegularExpression>

namespace sb::api {

bool isDefaultStore(const QString &name)
{
    static const QRegularExpression names(QStringLiteral(R"(\Adefault(-[0-9]+)?\z)"));
    return names.match(name).hasMatch();
}

Location locationOf(const QString &providerType, const QString &clusterName,
                    const QJsonObject &providerConfig, const QString &secretRef)
{
    Location location{.providerType = providerType};
    if (!clusterName.isEmpty())
        location.clusterName = clusterName;
    QString name = secretRef;
    for (const ProviderOption &option : providerOptions(providerType)) {
        const QString text = providerConfig.value(option.name).toString();
        if (option.form == OptionForm::Mount && !text.isEmpty())
            location.kvMount = text;
        if (option.form == OptionForm::Prefix && !text.isEmpty())
            name = text + u'/' + secretRef;
    }
    location.effectiveRef = foldedName(providerType, name);
    return location;
}

} // namespace sb::api
