#include "cli/core/value_text.h"

#include "cli/terminal/local_time.h"
#include "shared/core/timestamp_text.h"
#include "shared/core/uuid_text.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSet>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

/// Returns whether the member contains a time. We go by the member's name, because free text such
/// as a request's reason could look like a time too.
bool isTime(const QString &name)
{
    return name == "at"_L1 || name.endsWith("_at"_L1) || name.endsWith("_until"_L1) ||
           name.endsWith("_at_source"_L1);
}

/// Returns whether the member may contain an ID. The caller must still check the value.
bool isReference(const QString &name)
{
    return name == "id"_L1 || name.endsWith("_id"_L1) || name.endsWith("_by"_L1);
}

/// Returns whether to show this time exactly, because readers compare it with others, as in an
/// audit trail.
bool isExact(const QString &name)
{
    return name == "at"_L1 || name == "occurred_at"_L1;
}

/// Formats an environment's target, for example as `vault eu:kv//shop/`.
QString placeOfTarget(const QJsonObject &target)
{
    QString text = target[u"provider_type"].toString() + u' ';
    if (const QJsonValue store = target[u"cluster_name"]; store.isString())
        text += store.toString() + u':';
    if (const QJsonValue mount = target[u"kv_mount"]; mount.isString())
        text += mount.toString() + u"//"_s;
    const QString prefix = target[u"secret_ref_prefix"].toString();
    return text + (prefix.isEmpty() ? u"(everything)"_s : prefix);
}

} // namespace

QJsonValue memberOf(const QJsonValue &object, const QString &member)
{
    QJsonValue value;
    for (const QString &path : member.split(u'|')) {
        value = object;
        for (const QString &name : path.split(u'/'))
            value = value.toObject().value(name);
        if (!plainText(value).isEmpty())
            break;
    }
    return value;
}

QString plainText(const QJsonValue &value)
{
    if (value.isString())
        return value.toString();
    if (value.isBool())
        return value.toBool() ? u"yes"_s : u"no"_s;
    if (value.isDouble())
        return QString::number(value.toInteger());
    if (value.isArray()) {
        QStringList texts;
        for (const QJsonValue &element : value.toArray())
            texts.append(plainText(element));
        return texts.join(u", "_s);
    }
    if (value.isObject() && !value.toObject().isEmpty())
        return QString::fromUtf8(QJsonDocument(value.toObject()).toJson(QJsonDocument::Compact));
    return {};
}

void ReadableText::disambiguate(const QStringList &ids)
{
    const auto differ = [&] {
        QSet<QStringView> starts;
        for (const QString &id : ids)
            starts.insert(QStringView(id).first(std::min(m_idLength, id.size())));
        return starts.size() == QSet<QString>(ids.begin(), ids.end()).size();
    };
    while (!differ())
        ++m_idLength;
}

QString ReadableText::of(const QString &member, const QJsonValue &value)
{
    const QString name = member.section(u'|', -1).section(u'/', -1);
    if (value.isString())
        return ofText(name, value.toString());
    QStringList texts;
    if (value.isArray()) {
        for (const QJsonValue &element : value.toArray())
            texts.append(of(name, element));
        const bool hasObjects = !texts.isEmpty() && value.toArray().first().isObject();
        return texts.join(hasObjects ? u"; "_s : u", "_s);
    }
    if (name == "max_age_seconds"_L1 && value == 0)
        return u"none"_s;
    if (value.isDouble() && name.endsWith("_seconds"_L1))
        return durationText(std::chrono::seconds(value.toInteger()));
    if (!value.isObject())
        return plainText(value);
    const QJsonObject object = value.toObject();
    // Use the syntax of --further-group.
    if (name == "further_groups"_L1)
        return object["role_name"_L1].toString() + u'=' + plainText(object["min_approvers"_L1]);
    // Use a compact form for targets in tables. Written as key=value pairs, they would be truncated
    // before the folder is reached.
    if (name == "targets"_L1 && m_layout == Layout::Table && object.contains("provider_type"_L1))
        return placeOfTarget(object);
    for (auto part = object.begin(); part != object.end(); ++part) {
        // Show `project=NAME`, which is the form that commands accept.
        const QString key = part.key() == "project_id"_L1 ? u"project"_s : part.key();
        texts.append(key + u'=' + of(part.key(), part.value()));
    }
    return texts.join(u", "_s);
}

QString withUnnamedStoreInWords(const QString &resource)
{
    return resource == "cluster:"_L1 ? u"store without a name"_s : resource;
}

QString ReadableText::ofText(const QString &name, const QString &text)
{
    if (isTime(name)) {
        const auto time = core::timestampFromText(text);
        return time ? ofTime(name, *time) : text;
    }
    const bool isOneOfSeveralKinds = name == "actor"_L1 || name == "resource"_L1;
    if (!isReference(name) && !isOneOfSeveralKinds)
        return text;
    if (core::uuidFromText(text))
        return ofId(name, text);
    // Handle values such as `user:ID`.
    const QString kind = text.section(u':', 0, 0);
    const QString id = text.section(u':', 1);
    if (!core::uuidFromText(id))
        return name == "resource"_L1 ? withUnnamedStoreInWords(text) : text;
    return name == "resource"_L1 ? kind + u':' + ofId(kind, id) : ofId(kind, id);
}

QString ReadableText::ofId(const QString &name, const QString &id)
{
    if (name == "id"_L1 && m_layout == Layout::Fields)
        return id;
    const QString known = m_names.nameOf(name, id);
    return known.isEmpty() ? id.first(std::min(m_idLength, id.size())) : known;
}

QString ReadableText::ofTime(const QString &name, core::Timestamp time) const
{
    const QString exact = localTime(time);
    // For a grant that ends at midnight, show the previous day, which is the last day on which it's
    // valid.
    const QString relative =
        relativeTime(name == "ends_at"_L1 ? time.plusSeconds(-1) : time, m_now);
    if (m_layout == Layout::Table)
        return isExact(name) ? exact : relative;
    // For distant times, the relative form is just the date, so don't repeat it.
    return exact.startsWith(relative) ? exact : u"%1 (%2)"_s.arg(exact, relative);
}

} // namespace sb::cli
