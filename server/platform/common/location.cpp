#include "server/platform/common/location.h"

#include "server/platform/common/name_rules.h"
#include "server/platform/common/visible_text.h"
#include "shared/api/name_prefix.h"
#include "shared/api/provider_types.h"
#include "shared/api/store_rules.h"
#include "shared/api/typed_input.h"
#include "shared/core/json_pointer.h"
#include "shared/core/wording.h"

#include <algorithm>
#include <vector>

using namespace Qt::StringLiterals;

namespace sb::domain {

namespace {

using api::maxClusterBytes;
using api::maxMountBytes;
using api::maxRefBytes;

QString validateSegments(const QStringList &segments)
{
    for (const QString &segment : segments) {
        if (segment.isEmpty())
            return u"must not begin or end with a slash, or contain consecutive slashes"_s;
        if (segment == u"."_s || segment == u".."_s)
            return u"must not contain “.” or “..” as a path segment"_s;
    }
    return {};
}

QString validateCharacters(const QString &path, qsizetype maxBytes)
{
    if (path.isEmpty())
        return u"must not be empty"_s;
    if (path.toUtf8().size() > maxBytes)
        return u"must be at most %1 bytes"_s.arg(maxBytes);
    if (containsControlCharacter(path))
        return u"must not contain control characters"_s;
    return {};
}

/// Returns what is wrong with a slash-separated path, or an empty string.
QString validatePath(const QString &path, qsizetype maxBytes)
{
    const QString fault = validateCharacters(path, maxBytes);
    return fault.isEmpty() ? validateSegments(path.split(u'/')) : fault;
}

bool allowsLeadingSlash(const QString &providerType)
{
    return api::factsOf(providerType).leadingSlash != api::LeadingSlash::Never;
}

QString validateName(const QString &providerType, const QString &secretRef)
{
    const bool isRooted =
        allowsLeadingSlash(providerType) && secretRef.size() > 1 && secretRef[0] == u'/';
    const QString fault = validateCharacters(secretRef, maxRefBytes);
    return fault.isEmpty() ? validatePath(secretRef.sliced(isRooted ? 1 : 0), maxRefBytes) : fault;
}

/// Requires the canonical spelling of a name. AWS also accepts ARNs and other spellings, which
/// would give one secret two refs, and access rules might match only one of them.
QString validateSpelling(const QString &providerType, const QString &secretRef)
{
    if (api::factsOf(providerType).hasFolders && secretRef.trimmed().endsWith(u'/'))
        return u"%1 is a folder. Name a secret in it."_s.arg(core::quoted(secretRef));
    if (const QString intended = api::intendedName(providerType, secretRef); !intended.isEmpty())
        return u"must be written as "_s + core::quoted(intended);
    if (api::factsOf(providerType).hasArns && secretRef.startsWith(u"arn:"_s, Qt::CaseInsensitive))
        return u"must be the name of the secret, not its ARN"_s;
    return {};
}

QString validateUnknownOption(const QString &providerType, const QString &key)
{
    QStringList names;
    for (const api::ProviderOption &option : api::providerOptions(providerType))
        names.append(option.name.toString());
    return names.isEmpty() ? u"Store type %1 has no options."_s.arg(providerType)
                           : core::unknownWord(u"option", key, names);
}

QString validateOption(const QString &providerType, const QString &key, const QJsonValue &value)
{
    if (key == api::wholeValueOption && api::isValueKey(providerType, api::valueKey))
        return u"In this store, the key “value” already refers to the whole secret, so no option "
               u"is needed."_s;
    if (key == api::wholeValueOption && providerType != api::typeWithWholeValues)
        return u"This store does not support secrets that consist of a single value. Specify the "
               u"keys to change."_s;
    if (key == api::wholeValueOption)
        return value.toBool() ? QString() : u"must be true or omitted"_s;
    const api::ProviderOption *option = api::findProviderOption(providerType, key);
    if (!option)
        return validateUnknownOption(providerType, key);
    if (option->form == api::OptionForm::Texts)
        return validateTags(value);
    if (!value.isString())
        return u"must be a string"_s;
    return option->form == api::OptionForm::Mount ? validateMountPath(value.toString())
                                                  : validatePath(value.toString(), maxRefBytes);
}

/// Returns `fault` if it isn't empty, and otherwise checks `text` for invisible characters. Those
/// could make one location look like another, so that approvers approve the wrong one.
QString validateVisibleText(const QString &fault, const QString &text)
{
    return fault.isEmpty() ? validateVisible(text) : fault;
}

} // namespace

QString validateRefPrefix(const QString &prefix, const QString &providerType)
{
    const QString fault = validateCharacters(prefix, maxRefBytes);
    if (!fault.isEmpty())
        return fault;
    if (QString slash = api::validateLeadingSlash({.providerType = providerType, .text = prefix});
        !slash.isEmpty())
        return slash;
    const bool mayBeRooted = providerType.isEmpty() || allowsLeadingSlash(providerType);
    const QString path = prefix.sliced(mayBeRooted && prefix.startsWith(u'/') ? 1 : 0);
    if (validateSegments(path.split(u'/').sliced(0, path.count(u'/'))).isEmpty())
        return {};
    if (api::factsOf(providerType).leadingSlash == api::LeadingSlash::Required)
        return u"must not contain “//”, or “.” or “..” between slashes"_s;
    const QString rule =
        u"must not begin with a slash, contain “//”, or have “.” or “..” as a path segment"_s;
    const QString plain = api::readTypedPath({.path = prefix}).plain;
    return plain.isEmpty() || !validateSegments(plain.split(u'/', Qt::SkipEmptyParts)).isEmpty()
               ? rule
               : u"%1. Use %2"_s.arg(rule, core::quoted(plain));
}

QString validateMountPath(const QString &mount)
{
    // Path segments that Vault's KV API puts between the mount and the secret's name. If a mount
    // could contain one, a secret would have a second location that access rules don't match.
    static const QStringList parts{u"data"_s,     u"metadata"_s, u"delete"_s,
                                   u"undelete"_s, u"destroy"_s,  u"subkeys"_s};
    const QString fault = validatePath(mount, maxMountBytes);
    if (!fault.isEmpty())
        return fault;
    if (std::any_of(mount.begin(), mount.end(), [](QChar c) { return u"%?#\\"_s.contains(c); }))
        return u"must not contain %, ?, # or \\"_s;
    const QStringList below = mount.split(u'/').sliced(1);
    const auto part = std::find_if(below.begin(), below.end(),
                                   [&](const QString &segment) { return parts.contains(segment); });
    return part == below.end() ? QString()
                               : u"must be just the mount, without the trailing “/%1”"_s.arg(*part);
}

QString validateClusterName(const QString &cluster)
{
    if (cluster.trimmed().isEmpty())
        return u"must not be blank"_s;
    if (cluster.toUtf8().size() > maxClusterBytes)
        return u"must be at most %1 bytes"_s.arg(maxClusterBytes);
    if (containsControlCharacter(cluster))
        return u"must not contain control characters"_s;
    return {};
}

QString validateTags(const QJsonValue &value)
{
    constexpr qsizetype maxTags = 50;
    constexpr qsizetype maxKeyCharacters = 128;
    constexpr qsizetype maxValueCharacters = 256;
    const QJsonObject tags = value.toObject();
    // Don't look up a null QString, which crashes Qt 6.8.2 if the first key isn't ASCII.
    if (!value.isObject() || tags.contains(u""_s) ||
        !std::all_of(tags.begin(), tags.end(),
                     [](const QJsonValue &tag) { return tag.isString(); }))
        return u"must be an object with string values"_s;
    if (tags.size() > maxTags)
        return u"must have at most %1 tags"_s.arg(maxTags);
    for (auto tag = tags.begin(); tag != tags.end(); ++tag) {
        if (characterCount(tag.key()) > maxKeyCharacters)
            return u"must have keys of at most %1 characters"_s.arg(maxKeyCharacters);
        if (characterCount(tag.value().toString()) > maxValueCharacters)
            return u"must have values of at most %1 characters"_s.arg(maxValueCharacters);
    }
    return {};
}

core::Result<Location> locationOf(const Target &target)
{
    std::vector<core::ErrorDetail> faults;
    const auto judge = [&](const QString &pointer, const QString &fault) {
        if (!fault.isEmpty())
            faults.push_back({pointer, fault});
    };

    const bool supported = api::providerTypeNames().contains(target.providerType);
    if (!supported)
        judge(u"/target_provider_type"_s, api::unknownProviderType(target.providerType));
    const QString spelling = validateSpelling(target.providerType, target.secretRef);
    judge(u"/target_secret_ref"_s,
          !spelling.isEmpty()
              ? spelling
              : validateVisibleText(validateName(target.providerType, target.secretRef),
                                    target.secretRef));
    if (target.clusterName)
        judge(u"/cluster_name"_s,
              validateVisibleText(validateClusterName(*target.clusterName), *target.clusterName));
    // The valid options depend on the provider type, so they are checked only if it is supported.
    for (auto option = target.providerConfig.begin();
         supported && option != target.providerConfig.end(); ++option)
        judge(core::jsonPointer(u"/target_provider_config"_s, option.key()),
              validateVisibleText(validateOption(target.providerType, option.key(), option.value()),
                                  option.value().toString()));

    Location location = api::locationOf(target.providerType, target.clusterName.value_or(QString()),
                                        target.providerConfig, target.secretRef);
    if (faults.empty())
        judge(u"/target_secret_ref"_s, validateName(target.providerType, location.effectiveRef));

    if (!faults.empty())
        return core::failure(
            core::Error{.code = core::ErrorCode::InvalidTarget, .details = std::move(faults)});
    return location;
}

} // namespace sb::domain
