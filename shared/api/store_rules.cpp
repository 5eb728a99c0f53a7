#include "shared/api/store_rules.h"

#include "shared/api/provider_types.h"
#include "shared/core/wording.h"

#include <algorithm>

#include <QRegularExpression>
#include <QStringDecoder>

namespace sb::api {

using namespace Qt::StringLiterals;

namespace {

bool matchesNamePattern(const ProviderType &type, const QString &name)
{
    return type.namePattern.isEmpty() ||
           QRegularExpression(QRegularExpression::anchoredPattern(type.namePattern))
               .match(name)
               .hasMatch();
}

bool containsTemplate(std::string_view value)
{
    const std::size_t open = value.find("{{");
    return open != std::string_view::npos && value.find("}}", open) != std::string_view::npos;
}

} // namespace

bool isWholeValue(const QJsonObject &providerConfig)
{
    return providerConfig.value(wholeValueOption).toBool();
}

bool isOfWholeSecret(QStringView providerType, const QJsonObject &providerConfig,
                     const QStringList &keys)
{
    return isWholeValue(providerConfig) ||
           (keys.size() == 1 && isValueKey(providerType, keys.front()));
}

bool isKeptForFiles(const QString &directory)
{
    return directory.startsWith(u'.') || directory.endsWith(".json"_L1);
}

bool isKubernetesNamespace(const QString &name)
{
    static const QRegularExpression form(u"\\A[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?\\z"_s);
    return form.match(name).hasMatch();
}

QString intendedName(QStringView providerType, const QString &name)
{
    static const QRegularExpression arnHead(uR"(\Aarn:(?:[^:]*:){4}parameter/)"_s);
    const ProviderType &type = factsOf(providerType);
    // Suggest nothing for a folder, because dropping its trailing slash would name a parameter
    // outside that folder.
    if (type.leadingSlash != LeadingSlash::Required || name.trimmed().endsWith(u'/'))
        return {};
    // Drop any version or label, which follows a colon.
    const QString path = name.trimmed().remove(arnHead).section(u':', 0, 0);
    const QString intended = u'/' + path.split(u'/', Qt::SkipEmptyParts).join(u'/');
    const bool isOtherArn = path.compare("arn"_L1, Qt::CaseInsensitive) == 0 && name.contains(u':');
    return intended != name && !isOtherArn && matchesNamePattern(type, intended) ? intended
                                                                                 : QString();
}

QString validateStoreName(QStringView providerType, const QString &name)
{
    const ProviderType &type = factsOf(providerType);
    if (!matchesNamePattern(type, name)) {
        const QString intended = intendedName(providerType, name);
        const QString rule = type.nameRule.toString();
        return intended.isEmpty() ? rule
                                  : u"%1 Did you mean %2?"_s.arg(rule, core::quoted(intended));
    }
    // A proxy in front of Vault may decode a path one time too many, or treat a backslash as a
    // slash. Such a name could then escape the location that rules and lock files see.
    static const QRegularExpression ambiguous(uR"(%[0-9A-Fa-f]{2}|(\A|[/\\])\.\.?(\z|[/\\]))"_s);
    if (providerType == u"vault" && name.contains(ambiguous))
        return u"A Vault name must not contain percent-encoded characters, and no segment between "
               u"slashes or backslashes can be “.” or “..”. A proxy could rewrite it to a "
               u"different name."_s;
    if (providerType == u"file") {
        const QStringList parts = name.split(u'/');
        if (std::any_of(parts.begin(), parts.end() - 1, isKeptForFiles))
            return u"Directories in a secret name must not start with a dot or end with .json."_s;
    }
    return {};
}

QString validateNameToChange(QStringView providerType, const QString &name)
{
    if (factsOf(providerType).createsDatabaseUsers)
        return u"This is a database role, so it can't be changed or deleted here. You can only "
               "request a temporary database user."_s;
    if (providerType != u"aws-sm" || !name.contains(u'!'))
        return {};
    return u"Secrets with “!” in their name are managed by an AWS service, so requests can only "
           u"read them. Change this secret through that service."_s;
}

QString validateStoreKey(QStringView providerType, const QString &key)
{
    static const QRegularExpression form(u"\\A(?!\\.\\.|\\.\\z)[A-Za-z0-9._-]{1,253}\\z"_s);
    if (providerType != u"kubernetes" || form.match(key).hasMatch())
        return {};
    return u"Kubernetes does not accept the key %1. Use up to 253 letters, digits, “.”, “-” and "
           "“_”."_s.arg(core::quoted(key));
}

QString validateJsonValue(const QString &key, const core::SecretBytes &value)
{
    QStringDecoder decoder(QStringDecoder::Utf8, QStringDecoder::Flag::Stateless);
    QString text = decoder(core::viewOf(value));
    // Our JSON parser, like many others, rejects U+0000.
    const bool isText = !decoder.hasError() && !text.contains(QChar(0));
    core::wipe(text);
    return isText ? QString()
                  : u"The value for %1 must be UTF-8 text because the secret is stored as JSON. "
                    u"Encode binary files as base64."_s.arg(core::quoted(key));
}

QString validateStoreValue(QStringView providerType, const QString &key,
                           const core::SecretBytes &value, qsizetype keyCount)
{
    const bool isWhole = key == keyOfPlainSecret && keyCount == 1;
    const ProviderType &type = factsOf(providerType);
    if (providerType == u"kubernetes" || (isWhole && type.allowsBinarySecrets))
        return {};
    if (type.rejectsEmptyAndTemplates && isWhole && value.isEmpty())
        return u"%1 doesn't accept an empty value."_s.arg(type.label);
    if (type.rejectsEmptyAndTemplates && containsTemplate(value.view()))
        return u"%1 doesn't accept values that contain “{{…}}”. Encode the value, for example in "
               "base64."_s.arg(type.label);
    const QString fault = validateJsonValue(key, value);
    if (!fault.isEmpty() && isValueKey(providerType, key))
        return u"The value must be UTF-8 text, because %1 can't store binary data. Encode binary "
               "files in base64."_s.arg(type.label);
    return fault;
}

} // namespace sb::api
