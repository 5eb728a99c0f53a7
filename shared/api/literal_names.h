// Secret names that not every agent can handle.
#pragma once

#include <algorithm>

#include <QString>
#include <QStringView>

namespace sb::api {

/// An agent with this ability passes every character of a name to its store literally.
inline constexpr QStringView anyNamesAbility = u"any_names";

/// True for a name that needs the `any_names` ability. An agent without it either rejects such a
/// name, or may put it in a URL unencoded and so reach a different secret.
[[nodiscard]] inline bool needsAnyNames(QStringView providerType, QStringView name)
{
    const QStringView special =
        providerType == u"aws-sm" ? QStringView(u"!") : QStringView(u"%?#\\");
    return std::ranges::any_of(name, [&](QChar unit) { return special.contains(unit); });
}

/// Returns a job's space-separated `abilities`, plus `any_names` if the name requires it.
[[nodiscard]] inline QString withAbilityForName(const QString &abilities, QStringView providerType,
                                                QStringView name)
{
    return needsAnyNames(providerType, name) ? abilities + u' ' + anyNamesAbility.toString()
                                             : abilities;
}

} // namespace sb::api
