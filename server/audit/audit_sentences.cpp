#include "server/audit/audit_sentences.h"

#include "server/audit/audit_facts.h"
#include "server/audit/audit_phrases.h"
#include "server/platform/common/sentence_text.h"
#include "shared/core/person_text.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"
#include "shared/model/audit_action.h"

#include <algorithm>

#include <QJsonArray>

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

/// An actor or a resource: `<type>:<id>`.
struct TypedId
{
    explicit TypedId(const QString &text)
        : type(text.section(u':', 0, 0)), rest(text.section(u':', 1)),
          id(core::uuidFromText(rest).value_or(QUuid()))
    {}

    QString type;
    QString rest;
    QUuid id;
};

void collectIds(const QJsonValue &value, QSet<QUuid> &ids)
{
    if (const auto id = core::uuidFromText(value.toString()))
        ids.insert(*id);
    for (const QJsonValue &element : value.toArray())
        collectIds(element, ids);
    for (const QJsonValue &member : value.toObject())
        collectIds(member, ids);
}

/// Returns `change`, `read`, `delete` or `restore`, or an empty string if the members don't
/// identify the operation.
QString operationIn(const QJsonObject &members)
{
    if (members.value("restores_secret"_L1).toBool())
        return u"restore"_s;
    if (members.value("deletes_secret"_L1).toBool())
        return u"delete"_s;
    const QString type =
        members.value("request_type"_L1).toString(members.value("job_type"_L1).toString());
    return type == "patch"_L1 ? u"change"_s : type == "read"_L1 ? type : QString();
}

class EventWriter
{
public:
    EventWriter(const api::AuditEvent &event, const NamedObjects &objects)
        : m_event(event), m_objects(objects), m_actor(event.actor), m_resource(event.resource),
          m_object(known(m_resource.type, m_resource.id)), m_data(event.metadata)
    {
        for (auto member = m_object.request.begin(); member != m_object.request.end(); ++member)
            m_data.insert(member.key(), member.value());
        m_data.insert("deed"_L1, operationIn(m_data));
        m_data.insert("status"_L1, event.status.text());
        m_data.insert("by"_L1, m_actor.type);
        m_data.insert("on"_L1, m_resource.type);
        m_data.insert("own"_L1, event.actor == event.resource);
    }

    void write()
    {
        for (const AuditPhrase &phrase : auditPhrases()) {
            if (phrase.action == m_event.action && allHold(phrase.condition) &&
                writePhrase(phrase.words))
                return;
        }
        restart();
        addActor();
        const QString name = model::auditActionName(m_event.action);
        // A refused call that has no action of its own is recorded with its error code as the
        // action.
        if (isDenied() && m_data.value("error"_L1) == m_event.action)
            text += u" made a call that the server refused."_s;
        else
            text += (isDenied() ? u" attempted the action %1."_s : u" performed the action %1."_s)
                        .arg(core::quoted(name));
    }

    QString text;
    std::vector<api::AuditName> names;
    /// The metadata members that the sentence uses.
    QStringList usedMembers;

private:
    [[nodiscard]] bool isDenied() const { return m_event.status == api::AuditStatus::Denied; }

    /// Returns the object with this ID, or an empty one if it isn't of `kind`. A refused caller may
    /// have passed the ID of a different kind of object.
    [[nodiscard]] NamedObject known(const QString &kind, const QUuid &id) const
    {
        const NamedObject object = m_objects.value(id);
        return object.kind == kind ? object : NamedObject();
    }

    [[nodiscard]] bool holds(QStringView condition) const
    {
        const qsizetype sign = condition.indexOf(u'=');
        if (sign >= 0)
            return m_data.value(condition.first(sign)).toString() == condition.sliced(sign + 1);
        const QJsonValue value = m_data.value(condition);
        return condition.isEmpty() || value.toBool() || value.toInteger() != 0 ||
               !value.toString().isEmpty();
    }

    [[nodiscard]] bool allHold(QStringView conditions) const
    {
        return std::ranges::all_of(conditions.split(u'&'),
                                   [this](QStringView one) { return holds(one); });
    }

    QString take(const QString &member)
    {
        usedMembers.append(member);
        return m_data.value(member).toString();
    }

    void restart()
    {
        text.clear();
        names.clear();
        usedMembers.clear();
    }

    /// Returns false if the event lacks something that the phrase needs.
    bool writePhrase(QStringView words)
    {
        restart();
        const qsizetype bar = words.indexOf(u'|');
        if (bar >= 0) {
            addActor();
            const qsizetype space = words.indexOf(u' ');
            const qsizetype end = space < 0 ? words.size() : space;
            text += isDenied() ? u" tried to "_s : u" "_s;
            text += isDenied() ? words.sliced(bar + 1, end - bar - 1) : words.first(bar);
            words = words.sliced(end);
        } else if (isDenied()) {
            return false;
        }
        for (qsizetype open = words.indexOf(u'{'); open >= 0; open = words.indexOf(u'{')) {
            const qsizetype close = words.indexOf(u'}');
            text += words.first(open);
            if (!fill(words.sliced(open + 1, close - open - 1).toString()))
                return false;
            words = words.sliced(close + 1);
        }
        text += words;
        text += u'.';
        return true;
    }

    bool fill(const QString &place)
    {
        if (place.contains(u':'))
            return addMember(place.section(u':', 0, 0), place.section(u':', 1));
        if (place == "it"_L1)
            addResource();
        else if (place == "request"_L1)
            addRequest();
        else if (place == "secret"_L1)
            addSecret();
        else if (place == "key"_L1)
            addKey();
        else if (place == "job"_L1)
            addJob();
        else
            addStore();
        return true;
    }

    /// Appends a name and records its range. A user-chosen name with spaces could be mistaken for
    /// part of the sentence, so it is quoted.
    void mark(QString name, const QString &kind, const QUuid &id = {})
    {
        if (std::none_of(name.cbegin(), name.cend(), [](QChar each) { return each.isSpace(); }))
            return addRange(name, kind, id);
        for (QChar &each : name) {
            if (each == u'"' || each.category() == QChar::Punctuation_InitialQuote ||
                each.category() == QChar::Punctuation_FinalQuote)
                each = QChar(u'\'');
        }
        text += u'“';
        addRange(name, kind, id);
        text += u'”';
    }

    void addRange(const QString &name, const QString &kind, const QUuid &id = {})
    {
        names.push_back({.start = static_cast<int>(text.size()),
                         .length = static_cast<int>(name.size()),
                         .kind = kind,
                         .id = id});
        text += name;
    }

    /// Appends an object's name. `ownName` is the name recorded in the event. If there is no name
    /// at all, the start of the ID is used.
    void addObject(const QString &kind, const QUuid &id, const QString &ownName)
    {
        const NamedObject object = known(kind, id);
        if (!object.address.isEmpty())
            return addPerson(object, id);
        // Prefer the name in the event, which is what the object was called at the time.
        // Environments are the exception, because their name in the event lacks the project.
        const bool isOwnBetter =
            object.name.isEmpty() || (!ownName.isEmpty() && kind != "environment"_L1);
        const QString name = isOwnBetter ? ownName : object.name;
        mark(name.isEmpty() ? core::toText(id).first(8) : name, kind,
             object.kind.isEmpty() ? QUuid() : id);
    }

    void addPerson(const NamedObject &user, const QUuid &id)
    {
        const QString both = core::personText(user.name, user.address);
        if (both == user.address)
            return addRange(both, user.kind, id);
        const QString address = u'(' + user.address + u')';
        addRange(both.chopped(address.size() + 1), user.kind, id);
        text += u' ';
        addRange(address, u"address"_s);
    }

    void addActor()
    {
        if (m_actor.id.isNull()) {
            text += m_event.actor == "system"_L1      ? u"The server"_s
                    : m_event.actor == "anonymous"_L1 ? u"Someone"_s
                                                      : m_event.actor;
            return;
        }
        if (m_actor.type != "user"_L1)
            text += m_actor.type == "agent"_L1 ? u"The agent "_s : u"The SCIM client "_s;
        addObject(m_actor.type, m_actor.id, {});
    }

    void addResource()
    {
        // The sentence shows a user's current email address. If the event recorded a different
        // address, don't mark `email` as used, so that `addFacts` lists it.
        const QString email = m_data.value("email"_L1).toString();
        if (m_object.address.isEmpty() || m_object.address == email)
            usedMembers.append(u"email"_s);
        const QString name = take(u"name"_s);
        addObject(m_resource.type, m_resource.id, name.isEmpty() ? email : name);
    }

    bool addMember(const QString &first, const QString &second)
    {
        if (first.startsWith(u'#')) {
            const QJsonValue count = m_data.value(first.sliced(1));
            usedMembers.append(first.sliced(1));
            text += countText(count.toInteger(), second);
            return count.isDouble();
        }
        const QString value = take(second);
        if (first == "word"_L1) {
            text += value;
        } else if (second.endsWith("_id"_L1)) {
            addObject(first, QUuid(value), {});
        } else {
            // A name may have its ID in a companion member, such as `role` and `role_id`.
            const QUuid id(take(second + u"_id"_s));
            mark(value, first, known(first, id).kind.isEmpty() ? QUuid() : id);
        }
        return !value.isEmpty();
    }

    [[nodiscard]] QString secretName() const
    {
        const QString own =
            m_data.value("target_secret_ref"_L1).toString(m_data.value("secret_ref"_L1).toString());
        return m_object.name.isEmpty() ? m_data.value("effective_ref"_L1).toString(own)
                                       : m_object.name;
    }

    void addSecret()
    {
        usedMembers += {u"effective_ref"_s, u"target_secret_ref"_s, u"secret_ref"_s};
        if (secretName().isEmpty())
            text += u"a secret"_s;
        else if (m_object.kind == "secret"_L1)
            mark(secretName(), m_object.kind, m_resource.id);
        else
            mark(secretName(), m_resource.type == "secret"_L1 ? u"secret"_s : u"request"_s,
                 m_object.requestId);
    }

    void addRequest()
    {
        const QString operation = m_data.value("deed"_L1).toString();
        if (operation.isEmpty()) {
            text += u"a request"_s;
            return;
        }
        const bool isOfKeys = operation == "change"_L1 || operation == "read"_L1;
        text += operation == "change"_L1
                    ? u"a change to "_s
                    : (isOfKeys ? u"a %1 of "_s : u"a request to %1 "_s).arg(operation);
        addSecret();
    }

    void addKey()
    {
        const QString own = take(u"key_name"_s);
        if (own.isEmpty() && m_object.keyName.isEmpty())
            text += u"a value"_s;
        else
            mark(own.isEmpty() ? m_object.keyName : own, u"key"_s);
    }

    void addJob()
    {
        const bool hasRequest = !m_data.value("deed"_L1).toString().isEmpty();
        text += hasRequest ? u"the job for "_s : u"a job"_s;
        if (hasRequest)
            addRequest();
    }

    void addStore()
    {
        const bool hasId = m_resource.type == "store"_L1;
        const QString name = hasId ? take(u"name"_s) : m_resource.rest;
        if (name.isEmpty()) {
            text += hasId && isDenied() ? u"a store"_s : u"the unnamed store"_s;
            return;
        }
        text += u"the store "_s;
        mark(name, u"store"_s);
    }

    const api::AuditEvent &m_event;
    const NamedObjects &m_objects;
    const TypedId m_actor;
    const TypedId m_resource;
    /// The object that the event's resource refers to. Empty if it is unknown.
    const NamedObject m_object;
    QJsonObject m_data;
};

} // namespace

QSet<QUuid> idsIn(const api::AuditEvent &event)
{
    QSet<QUuid> ids{TypedId(event.actor).id, TypedId(event.resource).id};
    collectIds(event.metadata, ids);
    ids.remove(QUuid());
    return ids;
}

void addWords(api::AuditEvent &event, const NamedObjects &objects)
{
    EventWriter writer(event, objects);
    writer.write();
    event.text = writer.text;
    event.names = writer.names;
    addFacts(event, objects, writer.usedMembers);
}

} // namespace sb::domain
