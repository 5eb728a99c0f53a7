#include "shared/api/secret_name.h"

#include "shared/api/provider_types.h"
#include "shared/api/store_rules.h"
#include "shared/api/typed_input.h"
#include "shared/core/wording.h"

#include <algorithm>

#include <QRegularExpression>

namespace sb::api {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;

namespace {

/// Leaves room for the longest store, mount and path, even if every byte is percent-encoded.
constexpr qsizetype maxSecretNameLength = 6000;

/// Slashes must be encoded anywhere in a store's name, at the end of a mount, and after another
/// slash in any part.
enum class NamePart { Store, Mount, Path };

QString encodedPart(const QString &part, NamePart kind)
{
    QString text;
    text.reserve(part.size());
    for (qsizetype at = 0; at < part.size(); ++at) {
        const QChar letter = part[at];
        const bool isLast = at == part.size() - 1;
        const bool wouldDivide =
            letter == u'/' && (kind == NamePart::Store || (at > 0 && part[at - 1] == u'/') ||
                               (isLast && kind == NamePart::Mount));
        // Encode spaces that would get lost: forms trim the spaces around a name, and a search
        // splits words at spaces.
        const bool wouldBeLost = letter.isSpace() && (at == 0 || isLast || kind == NamePart::Store);
        if (letter == u':' || letter == u'%' || wouldDivide || wouldBeLost)
            text += QLatin1StringView(QString(letter).toUtf8().toPercentEncoding());
        else
            text += letter;
    }
    return text;
}

/// Decodes percent escapes. A percent sign that isn't followed by two hex digits is kept as is.
QString decodedPart(const QString &part)
{
    static const QRegularExpression escapes(u"(?:%[0-9A-Fa-f]{2})+"_s);
    QString text;
    qsizetype done = 0;
    for (const QRegularExpressionMatch &match : escapes.globalMatch(part)) {
        text += part.sliced(done, match.capturedStart() - done);
        text += QString::fromUtf8(QByteArray::fromPercentEncoding(match.captured().toLatin1()));
        done = match.capturedEnd();
    }
    return text + part.sliced(done);
}

bool isForbiddenInNames(QChar letter)
{
    return letter.category() == QChar::Other_Control || letter == QChar::ReplacementCharacter;
}

bool fitsLimits(const NameParts &parts)
{
    return parts.store.value_or(QString()).toUtf8().size() <= maxClusterBytes &&
           parts.mount.value_or(QString()).toUtf8().size() <= maxMountBytes &&
           parts.path.toUtf8().size() <= maxRefBytes;
}

core::Failure nameTooLong()
{
    return failure(ErrorCode::InvalidTarget,
                   u"This secret name is too long. The limits are 1,024 bytes for the path, 512 "
                   u"for the mount and 253 for the store."_s);
}

/// Returns a sentence that suggests `/shop/db` for `/shop/db:3` or for its ARN. The result is empty
/// or starts with a space.
QString parameterSuggestion(const QString &text)
{
    const bool mayBeParameter =
        text.startsWith("arn:"_L1) ||
        (text.startsWith(u'/') && text.lastIndexOf(u'/') < text.indexOf(u':'));
    const QString intended = mayBeParameter ? intendedName(u"aws-params", text) : QString();
    return intended.isEmpty() ? QString() : u" Did you mean %1?"_s.arg(core::quoted(intended));
}

/// Returns e.g. `vault/eu:`.
QString storeLabelOf(const NameParts &parts)
{
    return writeSecretName({.providerType = parts.providerType, .store = parts.store});
}

} // namespace

QString writeSecretName(const NameParts &parts)
{
    QString name;
    if (parts.store && !parts.providerType.isEmpty())
        name += encodedPart(parts.providerType, NamePart::Store) + u'/';
    if (parts.store)
        name += encodedPart(*parts.store, NamePart::Store) + u':';
    if (parts.mount)
        name += encodedPart(*parts.mount, NamePart::Mount) + u"//"_s;
    return name + encodedPart(parts.path, NamePart::Path);
}

core::Result<NameParts> readSecretName(const QString &text)
{
    if (text.size() > maxSecretNameLength)
        return nameTooLong();
    QString rest = text.trimmed();
    if (std::ranges::any_of(decodedPart(rest), isForbiddenInNames))
        return failure(ErrorCode::InvalidTarget,
                       u"A secret name must be UTF-8 text without control characters."_s);
    NameParts parts;
    bool lacksPart = false;
    if (const qsizetype colon = rest.indexOf(u':'); colon >= 0) {
        const qsizetype slash = rest.first(colon).indexOf(u'/');
        if (slash > 0)
            parts.providerType = decodedPart(rest.first(slash));
        parts.store = decodedPart(rest.first(colon).sliced(slash + 1));
        lacksPart = colon == 0 || slash == 0;
        rest = rest.sliced(colon + 1);
    }
    if (const qsizetype slashes = rest.indexOf("//"_L1); slashes >= 0) {
        parts.mount = decodedPart(rest.first(slashes));
        lacksPart = lacksPart || slashes == 0;
        rest = rest.sliced(slashes + 2);
    }
    if (lacksPart)
        return failure(
            ErrorCode::InvalidTarget,
            u"%1 is not a valid secret name. Use PATH, STORE:PATH or STORE:MOUNT//PATH."_s.arg(
                core::quoted(text.trimmed())) +
                parameterSuggestion(text.trimmed()));
    parts.path = decodedPart(rest);
    // Enforce the limits here, because a lookup takes quadratic time in the path's length.
    if (!fitsLimits(parts) && std::ranges::none_of(readTypedPath(parts).withMount, fitsLimits))
        return nameTooLong();
    return parts;
}

bool isPlainPath(const QString &text)
{
    const auto parts = readSecretName(text);
    return parts && parts->path == text.trimmed();
}

SecretNames::SecretNames(std::vector<NamedStore> stores) : m_stores(std::move(stores))
{
    for (std::size_t at = 0; at < m_stores.size(); ++at) {
        const NamedStore &store = m_stores[at];
        m_byName.insert(store.name, at);
        for (const QString &alias : store.aliases)
            m_byName.insert(alias, at);
        if (!store.isForgotten)
            ++m_currentCount;
    }
}

SecretNames::Stores SecretNames::calledBy(const NameParts &parts) const
{
    Stores found;
    const auto add = [&](const QString &type, const QString &name) {
        for (const std::size_t at : m_byName.values(name)) {
            const NamedStore *store = &m_stores[at];
            if ((type.isEmpty() || store->providerType == type) &&
                !std::ranges::contains(found, store))
                found.push_back(store);
        }
    };
    const QString label = parts.store.value_or(QString());
    add(parts.providerType, label);
    if (parts.providerType.isEmpty())
        add(label, QString());
    return found;
}

SecretNames::Stores SecretNames::ofType(const QString &providerType) const
{
    Stores found;
    for (const NamedStore &store : m_stores) {
        if (!store.isForgotten && (providerType.isEmpty() || store.providerType == providerType))
            found.push_back(&store);
    }
    return found;
}

const NamedStore *SecretNames::storeAt(const Location &location) const
{
    const QString name = location.clusterName.value_or(QString());
    Stores found = calledBy({.providerType = location.providerType, .store = name});
    if (found.empty() && name.isEmpty())
        found = ofType(location.providerType);
    return found.size() == 1 ? found.front() : nullptr;
}

NameParts SecretNames::longPartsOf(const Location &location, const NamedStore *store) const
{
    QString name = store ? store->name : location.clusterName.value_or(QString());
    // Every type can have a store called `default`, so its type identifies it better than its name.
    // If it still awaits its agent, that's only true while the type has no other store.
    if (name == defaultStore &&
        (store ? store->aliases.contains(QString()) : ofType(location.providerType).empty()))
        name.clear();
    NameParts parts{.store = name.isEmpty() ? location.providerType : name,
                    .mount = isEmpty(location.kvMount) ? std::nullopt : location.kvMount,
                    .path = location.effectiveRef};
    const bool meansOthers =
        std::ranges::any_of(calledBy(parts), [&](const NamedStore *one) { return one != store; });
    // Add the type if the name alone would be ambiguous, or would be mistaken for a store type.
    if (meansOthers || findProviderType(name)) {
        parts.providerType = location.providerType;
        parts.store = name;
    }
    return parts;
}

QString SecretNames::nameOf(const Location &location) const
{
    const NamedStore *store = storeAt(location);
    NameParts parts = longPartsOf(location, store);
    if (store && parts.mount == store->defaultMount)
        parts.mount.reset();
    const bool isInDefault = isEmpty(location.clusterName) || *location.clusterName == defaultStore;
    if (store ? m_currentCount == 1 && !store->isForgotten : m_stores.empty() && isInDefault)
        parts.store.reset();
    return writeSecretName(parts);
}

QString SecretNames::nameOf(Location location, const std::optional<QUuid> &storeId) const
{
    const auto store = std::ranges::find(m_stores, storeId.value_or(QUuid()), &NamedStore::id);
    if (store != m_stores.end())
        location.clusterName = store->name;
    // Some requests from earlier versions went to one of several stores, and it's unknown which.
    else if (isEmpty(location.clusterName) && ofType(location.providerType).size() > 1)
        location.clusterName = u"?"_s;
    return nameOf(location);
}

QString SecretNames::longNameOf(const Location &location) const
{
    return writeSecretName(longPartsOf(location, storeAt(location)));
}

core::Result<std::vector<NamedStore>> SecretNames::storesOf(const NameParts &parts) const
{
    Stores found = parts.store ? calledBy(parts) : ofType({});
    const bool mayBeType = parts.store && parts.providerType.isEmpty() &&
                           calledBy({.providerType = *parts.store, .store = QString()}).empty();
    const bool isOnlyType = mayBeType && found.empty();
    for (const NamedStore *store : mayBeType ? ofType(*parts.store) : Stores()) {
        if (!std::ranges::contains(found, store))
            found.push_back(store);
    }
    if (parts.store && !isOnlyType && found.size() > 1) {
        QStringList labels;
        for (const NamedStore *store : found)
            labels.append(core::quoted(
                storeLabelOf({.providerType = store->providerType, .store = store->name})));
        labels.sort();
        return failure(ErrorCode::ClusterAmbiguous,
                       u"%1 matches more than one store. Start the name with %2."_s.arg(
                           core::quoted(*parts.store), core::alternatives(labels)));
    }
    if (found.empty() && parts.store == u"arn"_s && parts.path.startsWith("aws"_L1))
        return failure(
            ErrorCode::InvalidTarget,
            u"This is an ARN. Use the name that AWS shows under “Secret name” instead."_s +
                parameterSuggestion(u"arn:"_s + parts.path));
    if (parts.store && (found.empty() || found.front()->isForgotten))
        return failure(ErrorCode::InvalidTarget,
                       u"Unknown store "_s + core::quoted(storeLabelOf(parts).chopped(1)) +
                           u". If the colon is part of the path, write it as %3A."_s);
    std::vector<NamedStore> stores;
    stores.reserve(found.size());
    for (const NamedStore *store : found)
        stores.push_back(*store);
    return stores;
}

NameSearch SecretNames::searchFor(const QStringList &words) const
{
    NameSearch search{.words = words};
    for (QString &word : search.words) {
        const auto parts = readSecretName(word);
        if (!parts || parts->path.isEmpty())
            continue;
        if (parts->store) {
            // This includes forgotten stores, so that their secrets and requests can still be
            // found.
            const Stores called = calledBy(*parts);
            const bool isType =
                called.empty() && parts->providerType.isEmpty() && findProviderType(*parts->store);
            if ((called.size() != 1 && !isType) || search.providerType)
                continue;
            search.providerType = isType ? *parts->store : called.front()->providerType;
            if (!isType)
                search.storeId = called.front()->id;
        }
        NameParts resolved = *parts;
        // Only treat leading segments as a mount if they are some store's default mount. Otherwise
        // they, and a `data` after them, are more likely folders.
        for (const NameParts &reading : readTypedPath(*parts).withMount) {
            if (std::ranges::contains(m_stores, *reading.mount, &NamedStore::defaultMount))
                resolved = reading;
        }
        word = resolved.mount ? QString(*resolved.mount + u'/' + resolved.path) : resolved.path;
    }
    return search;
}

} // namespace sb::api
