#include "shared/api/name_prefix.h"

#include "shared/api/provider_types.h"
#include "shared/api/store_rules.h"
#include "shared/core/wording.h"

#include <algorithm>
#include <array>

namespace sb::api {

using namespace Qt::StringLiterals;

namespace {

/// True if `text` is a prefix of some valid name. Any such prefix becomes a valid name with one of
/// these endings. The last two are needed for Kubernetes, where names start with a namespace.
bool canBeginName(QStringView providerType, const QString &text)
{
    return std::ranges::any_of(std::array{""_L1, "a"_L1, "/a"_L1, "a/a"_L1},
                               [&](QLatin1StringView ending) {
                                   return validateStoreName(providerType, text + ending).isEmpty();
                               });
}

} // namespace

NamePrefix namePrefixOf(const Scope &rules)
{
    const auto valueOf = [&](const QString &key, const QString &otherwise) {
        return rules.contains(key) ? rules.at(key) : otherwise;
    };
    return {.providerType =
                valueOf(u"provider_type"_s, rules.contains(u"kv_mount"_s) ? u"vault"_s : QString()),
            .text = valueOf(u"secret_ref_prefix"_s, {})};
}

QString validateNamePrefix(const NamePrefix &prefix)
{
    if (canBeginName(prefix.providerType, prefix.text))
        return {};
    const QString slash = validateLeadingSlash(prefix);
    return u"Names in %1 stores cannot start with %2. %3"_s.arg(
        prefix.providerType, core::quoted(prefix.text),
        slash.isEmpty() ? validateStoreName(prefix.providerType, prefix.text)
                        : u"The prefix %1."_s.arg(slash));
}

QString validateLeadingSlash(const NamePrefix &prefix)
{
    const ProviderType &type = factsOf(prefix.providerType);
    if (type.leadingSlash != LeadingSlash::Required || prefix.text.isEmpty() ||
        prefix.text.startsWith(u'/'))
        return {};
    const QString rule = u"must start with a slash in %1"_s.arg(type.label);
    const QString rooted = u'/' + prefix.text;
    return canBeginName(type.name, rooted) ? u"%1. Use %2"_s.arg(rule, core::quoted(rooted)) : rule;
}

QString examplePrefix(const QString &providerType)
{
    const ProviderType &type = factsOf(providerType);
    if (!type.hasFolders)
        return u"shop-"_s;
    return type.leadingSlash == LeadingSlash::Required ? u"/shop/"_s : u"shop/"_s;
}

bool lacksSlash(const NamePrefix &prefix)
{
    return !prefix.text.isEmpty() && !prefix.text.endsWith(u'/') &&
           canBeginName(prefix.providerType, prefix.text + u'/');
}

QString slashCaveat(const NamePrefix &prefix)
{
    QStringList excluded = providerTypeNames();
    excluded.removeIf([&](const QString &type) {
        return !canBeginName(type, prefix.text) || canBeginName(type, prefix.text + u'/');
    });
    if (!prefix.providerType.isEmpty() || excluded.isEmpty())
        return {};
    return u"However, adding the slash excludes all secrets in %1. To include them, keep the "
           u"prefix and specify the store type."_s.arg(core::enumeration(excluded));
}

} // namespace sb::api
