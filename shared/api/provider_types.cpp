#include "shared/api/provider_types.h"

#include "shared/core/wording.h"

#include <algorithm>

namespace sb::api {

using namespace Qt::StringLiterals;

const QStringList &providerTypeNames()
{
    static const QStringList names = [] {
        QStringList all;
        for (const ProviderType &type : providerTypes)
            all.append(type.name.toString());
        return all;
    }();
    return names;
}

QStringList providerTypesWith(bool ProviderType::*fact)
{
    QStringList names = providerTypeNames();
    names.removeIf([&](const QString &name) { return !(factsOf(name).*fact); });
    return names;
}

QString unknownProviderType(QStringView type)
{
    for (const ProviderType &known : providerTypes) {
        if (known.mistakenNames.split(u' ', Qt::SkipEmptyParts).contains(type))
            return core::unknownWord(u"provider type", type, {}) +
                   u" For %1, use %2."_s.arg(known.label, known.name);
    }
    return core::unknownWord(u"provider type", type, providerTypeNames());
}

const ProviderType *findProviderType(QStringView type)
{
    const auto *row = std::find_if(providerTypes.begin(), providerTypes.end(),
                                   [&](const ProviderType &known) { return known.name == type; });
    return row == providerTypes.end() ? nullptr : row;
}

const ProviderType &factsOf(QStringView type)
{
    static constexpr ProviderType unknown{};
    const ProviderType *row = findProviderType(type);
    return row ? *row : unknown;
}

bool hasMounts(QStringView type)
{
    return findProviderOption(type, u"kvMount") != nullptr;
}

bool isValueKey(QStringView type, QStringView key)
{
    return factsOf(type).hasValueKey && key == valueKey;
}

QString foldedName(QStringView type, const QString &name)
{
    if (!factsOf(type).ignoresCase)
        return name;
    // Fold only ASCII letters, because toLower() would turn the Kelvin sign into a `k`, and
    // PostgreSQL might not.
    QString folded = name;
    for (QChar &letter : folded) {
        if (letter >= u'A' && letter <= u'Z')
            letter = letter.toLower();
    }
    return folded;
}

std::span<const ProviderOption> providerOptions(QStringView type)
{
    return factsOf(type).options;
}

const ProviderOption *findProviderOption(QStringView type, QStringView name)
{
    for (const ProviderOption &option : providerOptions(type)) {
        if (option.name == name)
            return &option;
    }
    return nullptr;
}

QString providerOptionNames(QStringView type, const QString &separator)
{
    QStringList names;
    for (const ProviderOption &option : providerOptions(type))
        names.append(option.name.toString());
    return names.join(separator);
}

} // namespace sb::api
