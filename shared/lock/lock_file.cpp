#include "shared/lock/lock_file.h"

#include "shared/api/name_prefix.h"
#include "shared/api/provider_types.h"
#include "shared/core/base64_text.h"
#include "shared/core/wording.h"
#include "shared/crypto/x25519.h"
#include "shared/lock/order.h"

#include <algorithm>

#include <QJsonArray>
#include <QRegularExpression>

namespace sb::lock {

using namespace Qt::StringLiterals;

namespace {

/// Returns a key for comparing places. Two places overlap if one's key is a prefix of the other's.
QString foldedPlace(const Place &place)
{
    const api::Location &where = place.where;
    return QStringList{where.providerType, where.clusterName.value_or(QString()),
                       where.kvMount.value_or(QString()), where.effectiveRef}
        .join(u'\n')
        .toCaseFolded();
}

bool isEitherPrefixOfOther(const QString &left, const QString &right)
{
    return left.startsWith(right) || right.startsWith(left);
}

/// Records only the first error, and carries on with empty values. `at` is the path to the current
/// object, such as `places[0].`.
class LockReader
{
public:
    core::Result<LockFile> read(const QJsonObject &source)
    {
        m_file.source = source;
        allowOnly(source, {}, {u"agent"_s, u"people"_s, u"places"_s});
        readPeople(source.value("people"_L1));
        const QJsonArray places = source.value("places"_L1).toArray();
        if (places.isEmpty() || places.size() > maxPlaces)
            fault(u"places"_s, u"must be a list of 1 to 1,000 locations"_s);
        for (qsizetype i = 0; i < places.size() && m_fault.isEmpty(); ++i)
            addPlace(places[i].toObject(), u"places[%1]."_s.arg(i));
        readAgent(source);
        if (!m_fault.isEmpty())
            return core::failure(core::ErrorCode::InvalidValue, m_fault);
        return m_file;
    }

private:
    static constexpr qsizetype maxPlaces = 1000;

    void fault(const QString &member, const QString &rule)
    {
        if (m_fault.isEmpty())
            m_fault = member + u' ' + rule + u'.';
    }

    void allowOnly(const QJsonObject &object, const QString &at, const QStringList &names)
    {
        for (const QString &name : object.keys()) {
            if (!names.contains(name))
                fault(at + core::quoted(name),
                      u"is not recognized here. Use "_s + core::alternatives(names));
        }
    }

    QString textIn(const QJsonValue &value, const QString &member)
    {
        QString text = value.toString();
        if (!validateOrderText(text).isEmpty())
            fault(
                member,
                u"must be a string with no invisible characters and no leading or trailing spaces"_s);
        return text;
    }

    std::optional<QString> textAt(const QJsonObject &object, const QString &at, const QString &name)
    {
        return object.contains(name) ? std::optional(textIn(object.value(name), at + name))
                                     : std::nullopt;
    }

    /// Reads a list of strings, where a single string counts as a list of one. Entries are trimmed,
    /// because a key written in YAML's folded style (`>`) ends with a line break.
    QStringList listIn(const QJsonValue &value, const QString &member)
    {
        QStringList texts;
        if (value.isUndefined() || value.isNull())
            return texts;
        for (const QJsonValue entry : value.isArray() ? value.toArray() : QJsonArray{value})
            texts.append(textIn(entry.toString().trimmed(), member));
        return texts;
    }

    void readAgent(const QJsonObject &source)
    {
        if (!source.contains("agent"_L1) && !m_file.hasLockedPlace())
            return;
        const QString text = source.value("agent"_L1).toString().trimmed();
        const auto key = core::bytesFromBase64(text.toStdString());
        if (key && key->size() == crypto::x25519KeyBytes)
            m_file.agent = viewOf(*key).toByteArray();
        else
            fault(u"agent"_s, u"must be the key printed by “sb-agent --print-key”"_s);
    }

    void readPeople(const QJsonValue &value)
    {
        if (!value.isObject() && !value.isUndefined() && !value.isNull())
            fault(u"people"_s,
                  u"must contain entries such as “ana@example.org: [ssh-ed25519 AAAA…]”"_s);
        const QJsonObject people = value.toObject();
        // Each key must have one owner. Otherwise, one person could both request and approve under
        // two names.
        QMap<QByteArray, QString> owners;
        for (const QString &typed : people.keys()) {
            const QString member = u"people."_s + core::quoted(typed);
            const QString name = textIn(typed, member).toLower();
            if (m_file.people.contains(name))
                fault(member, u"is listed twice"_s);
            std::vector<SshKey> &keys = m_file.people[name];
            for (const QString &line : listIn(people.value(typed), member)) {
                const auto key = sshKeyFrom(line);
                if (!key)
                    return fault(member, key.error().message);
                if (const QString owner = owners.value(key->point, name); owner != name)
                    fault(member, u"has a key that belongs to "_s + core::quoted(owner));
                owners.insert(key->point, name);
                keys.push_back(*key);
            }
        }
    }

    QStringList namesAt(const QJsonObject &object, const QString &at, const QString &list)
    {
        QStringList names;
        for (const QString &name : listIn(object.value(list), at + list)) {
            if (!m_file.people.contains(name.toLower()))
                fault(at + list,
                      u"includes %1, who is not listed in “people”"_s.arg(core::quoted(name)));
            names.append(name.toLower());
        }
        names.removeDuplicates();
        return names;
    }

    api::Location whereOf(const QJsonObject &object, const QString &at)
    {
        const QString type = object.value("provider_type"_L1).toString();
        if (!api::findProviderType(type))
            fault(at + u"provider_type"_s,
                  u"must be "_s + core::alternatives(api::providerTypeNames()));
        if (api::factsOf(type).createsDatabaseUsers)
            fault(at + u"provider_type"_s,
                  u"can't be %1, because lock files don't support temporary database users"_s.arg(
                      type));
        // The mount must be explicit, because the agent's default mount can change, and clients
        // don't know it.
        const bool hasMounts = api::hasMounts(type);
        if (hasMounts != object.contains("kv_mount"_L1))
            fault(at + u"kv_mount"_s, hasMounts ? u"is required for this store type"_s
                                                : u"is not supported for this store type"_s);
        const QString prefix = textAt(object, at, u"secret_ref_prefix"_s).value_or(QString());
        if (prefix.contains(u'*'))
            fault(at + u"secret_ref_prefix"_s, u"must be a name prefix, without “*”"_s);
        if (const QString slash = api::validateLeadingSlash({.providerType = type, .text = prefix});
            !slash.isEmpty())
            fault(at + u"secret_ref_prefix"_s, slash);
        return {.providerType = type,
                .clusterName = textAt(object, at, u"cluster_name"_s),
                .kvMount = textAt(object, at, u"kv_mount"_s),
                .effectiveRef = api::foldedName(type, prefix)};
    }

    void readSigners(const QJsonObject &object, const QString &at, Place &place)
    {
        place.request = namesAt(object, at, u"request"_s);
        place.approve = namesAt(object, at, u"approve"_s);
        place.emergency = namesAt(object, at, u"emergency"_s);
        bool isNumber = false;
        place.approvals = object.value("approvals"_L1).toVariant().toString().toInt(&isNumber);
        if (!isNumber || place.approvals < 0 || place.approvals > place.approve.size())
            fault(at + u"approvals"_s, u"must be between 0 and the number of names in “approve”"_s);
    }

    void addPlace(const QJsonObject &object, const QString &at)
    {
        const QStringList ofAll{u"provider_type"_s, u"cluster_name"_s, u"kv_mount"_s,
                                u"secret_ref_prefix"_s};
        const QStringList ofLocked{u"request"_s, u"approve"_s, u"approvals"_s, u"emergency"_s};
        const QString unsignedName = u"unsigned"_s;
        const bool isUnsigned = object.contains(unsignedName);
        allowOnly(object, at, ofAll + (isUnsigned ? QStringList{unsignedName} : ofLocked));
        Place place{.where = whereOf(object, at),
                    .unsignedJobs = listIn(object.value(unsignedName), at + unsignedName)};
        const auto isKind = [](const QString &word) {
            return word == "patch"_L1 || word == "read"_L1;
        };
        if (!isUnsigned)
            readSigners(object, at, place);
        else if (place.unsignedJobs.isEmpty() || !std::ranges::all_of(place.unsignedJobs, isKind))
            fault(at + unsignedName, u"must contain patch, read or both"_s);
        const QString folded = foldedPlace(place);
        for (qsizetype other = 0; other < m_folded.size(); ++other) {
            if (isEitherPrefixOfOther(folded, m_folded.at(other)))
                fault(at + u"secret_ref_prefix"_s,
                      u"overlaps with the prefix in places[%1]"_s.arg(other));
        }
        m_folded.append(folded);
        m_file.places.push_back(std::move(place));
    }

    LockFile m_file;
    QStringList m_folded;
    QString m_fault;
};

} // namespace

bool LockFile::hasLockedPlace() const
{
    return std::ranges::any_of(places, &Place::isLocked);
}

const Place *LockFile::placeOf(const api::Location &secret) const
{
    const auto found = std::ranges::find_if(places, [&](const Place &place) {
        const api::Location &where = place.where;
        return where.providerType == secret.providerType &&
               where.clusterName == secret.clusterName && where.kvMount == secret.kvMount &&
               secret.effectiveRef.startsWith(where.effectiveRef);
    });
    return found == places.end() ? nullptr : &*found;
}

QString LockFile::nameOf(const SshKey &key) const
{
    for (auto person = people.begin(); person != people.end(); ++person) {
        if (std::ranges::contains(*person, key))
            return person.key();
    }
    return {};
}

core::Result<LockFile> lockFileFrom(const QJsonObject &source)
{
    return LockReader().read(source);
}

bool overlaps(const Place &left, const Place &right)
{
    return isEitherPrefixOfOther(foldedPlace(left), foldedPlace(right));
}

QString placeText(const api::Location &where)
{
    QStringList parts{where.providerType};
    if (where.clusterName)
        parts.append(*where.clusterName);
    const QString path =
        where.kvMount ? QString(*where.kvMount + u'/' + where.effectiveRef) : where.effectiveRef;
    if (!path.isEmpty())
        parts.append(path);
    std::ranges::transform(parts, parts.begin(), nameText);
    return parts.join(u' ');
}

QString nameText(const QString &name)
{
    static const QRegularExpression usual(u"\\A[A-Za-z0-9_.+=@:/-]+\\z"_s);
    if (usual.match(name).hasMatch())
        return name;
    return u'"' + QString(name).replace(u'\\', u"\\\\"_s).replace(u'"', u"\\\""_s) + u'"';
}

} // namespace sb::lock
