#include "cli/config/config_document.h"

#include "cli/terminal/suggestion.h"
#include "cli/terminal/time_input.h"
#include "shared/api/later_text.h"
#include "shared/api/workflow.h"
#include "shared/core/json_pointer.h"
#include "shared/core/timestamp_text.h"
#include "shared/core/wording.h"

#include <stdexcept>
#include <type_traits>
#include <vector>

#include <QRegularExpression>

namespace sb::cli {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::jsonPointer;
using core::quoted;
using core::Result;

namespace {

/// The type of a member's value. `Prose` is for names and descriptions, which the server trims
/// (removing, for example, the line break that ends a YAML block). We trim them too, or every diff
/// would show a change.
enum class ValueForm {
    Prose,
    Text,
    Word,
    Integer,
    /// A number of seconds, or a duration.
    Seconds,
    /// A time with a time zone, or `never`.
    End,
    Flag,
    TextList,
    Emails,
    Channels,
    Selector,
    Environments,
    Targets,
    Groups,
    Watch
};

struct Member
{
    QString name = {};
    ValueForm form = ValueForm::Prose;
    /// Undefined if the member is required. Null if omitting it keeps the server's current value.
    QJsonValue byDefault = QJsonValue(QJsonValue::Undefined);
    /// For a Word, the allowed values (case-insensitive). For a Selector or scope, the allowed
    /// keys.
    QStringList words = {};
    /// If set, computes the default from the preceding members.
    QJsonValue (*defaultAfter)(const QJsonObject &object) = nullptr;

    [[nodiscard]] QJsonValue defaultIn(const QJsonObject &object) const
    {
        return defaultAfter ? defaultAfter(object) : byDefault;
    }
};

using Members = std::vector<Member>;

const Members &roleMembers()
{
    static const Members members{{u"name"_s},
                                 {u"description"_s, ValueForm::Prose, u""_s},
                                 {u"permissions"_s, ValueForm::TextList, QJsonArray{}}};
    return members;
}

QJsonValue defaultRevealTtl(const QJsonObject &workflow)
{
    const qint64 approved = workflow.value("wrap_ttl_approved_seconds"_L1).toInteger();
    return static_cast<qint64>(api::defaultRevealTtl(approved));
}

/// Describes a workflow member, with the same default as POST /workflows.
template <typename Value> Member workflowMember(const QString &name, const Value &byDefault)
{
    if constexpr (std::is_same_v<Value, QString>)
        return {name, ValueForm::Prose, byDefault};
    else if constexpr (std::is_same_v<Value, int>)
        return {name, ValueForm::Integer, byDefault};
    else if constexpr (std::is_same_v<Value, bool>)
        return {name, ValueForm::Flag, byDefault};
    else if constexpr (std::is_same_v<Value, std::int64_t>)
        return {name, ValueForm::Seconds, qint64(byDefault)};
    else if constexpr (std::is_same_v<Value, QStringList>)
        return {name, name.endsWith("_channels"_L1) ? ValueForm::Channels : ValueForm::TextList,
                QJsonArray{}};
    else if constexpr (std::is_same_v<Value, std::optional<std::int64_t>>)
        return {name, ValueForm::Seconds, 86400, {}, defaultRevealTtl};
    else if constexpr (std::is_same_v<Value, api::ApproverGroups>)
        return {name, ValueForm::Groups, QJsonArray{}};
    else if constexpr (std::is_same_v<Value, std::optional<QUuid>>)
        return {name.chopped(u"_id"_s.size()), ValueForm::Prose, u""_s};
    else
        throw std::logic_error("no form for " + name.toStdString());
}

/// Derived from the API's list of settable fields, so that exports automatically include new ones.
const Members &workflowMembers()
{
    static const Members members = [] {
        Members all;
        api::forEachField<api::Workflow>([&](const auto &field) {
            if (field.isCreatable())
                all.push_back(workflowMember(field.name, api::Workflow().*field.member));
            if (field.creating == api::Creating::Required)
                all.back().byDefault = QJsonValue::Undefined;
        });
        return all;
    }();
    return members;
}

/// The keys that policies and mappings use to select requests. A project is given by name or ID.
const QStringList &placeKeys()
{
    static const QStringList keys{u"project"_s,       u"project_id"_s,   u"environment"_s,
                                  u"provider_type"_s, u"cluster_name"_s, u"secret_ref_prefix"_s};
    return keys;
}

const Members &policyMembers()
{
    static const Members members{
        {u"name"_s},
        {u"workflow"_s},
        {u"selector"_s, ValueForm::Selector, QJsonObject{},
         placeKeys() + QStringList{u"environment_type"_s, u"kv_mount"_s, u"type"_s}},
        {u"priority"_s, ValueForm::Integer, 100},
        {u"enabled"_s, ValueForm::Flag, true}};
    return members;
}

const Members &projectMembers()
{
    static const Members members{
        {u"name"_s},
        {u"owner_team_id"_s, ValueForm::Prose, u""_s},
        {u"status"_s, ValueForm::Word, u"active"_s, {u"active"_s, u"archived"_s}},
        {u"environments"_s, ValueForm::Environments, QJsonArray{}}};
    return members;
}

const Members &watchMembers()
{
    static const Members members{{u"max_age_seconds"_s, ValueForm::Seconds, 0},
                                 {u"outside_changes"_s, ValueForm::Flag, false},
                                 {u"notification_channels"_s, ValueForm::Channels, QJsonArray{}}};
    return members;
}

const Members &storeMembers()
{
    static const Members members{{u"provider_type"_s},
                                 {u"name"_s, ValueForm::Text, u""_s},
                                 {u"auto_discover"_s, ValueForm::Flag}};
    return members;
}

const Members &environmentMembers()
{
    static const Members members{{u"name"_s},
                                 {u"type"_s,
                                  ValueForm::Word,
                                  u"other"_s,
                                  {u"dev"_s, u"staging"_s, u"uat"_s, u"prod"_s, u"other"_s}},
                                 {u"targets"_s, ValueForm::Targets, QJsonArray{}},
                                 {u"watch"_s, ValueForm::Watch, QJsonValue::Null}};
    return members;
}

const Members &mappingMembers()
{
    static const Members members{
        {u"endpoint"_s},
        {u"application_name"_s},
        {u"application_namespace"_s, ValueForm::Text, u""_s},
        {u"project_name"_s, ValueForm::Text, u""_s},
        {u"selector"_s, ValueForm::Selector, QJsonValue(QJsonValue::Undefined), placeKeys()}};
    return members;
}

/// Grants `role` to `users`. An empty scope means everywhere.
const Members &grantMembers()
{
    static const Members members{{u"role"_s},
                                 {u"users"_s, ValueForm::Emails},
                                 {u"until"_s, ValueForm::End, u""_s},
                                 {u"scope"_s, ValueForm::Selector, QJsonObject{},
                                  placeKeys() + QStringList{u"environment_type"_s, u"kv_mount"_s}}};
    return members;
}

/// Grants `role` to the identity provider's `groups`. Group names must match exactly.
const Members &groupRoleMembers()
{
    static const Members members{{u"role"_s},
                                 {u"groups"_s, ValueForm::TextList},
                                 {u"scope"_s, ValueForm::Selector, QJsonObject{},
                                  placeKeys() + QStringList{u"environment_type"_s, u"kv_mount"_s}}};
    return members;
}

/// An omitted store or mount is represented as an empty string.
const Members &targetMembers()
{
    static const Members members{{u"provider_type"_s},
                                 {u"cluster_name"_s, ValueForm::Text, u""_s},
                                 {u"kv_mount"_s, ValueForm::Text, u""_s},
                                 {u"secret_ref_prefix"_s, ValueForm::Text}};
    return members;
}

const Members &approverGroupMembers()
{
    static const Members members{{u"role"_s}, {u"min_approvers"_s, ValueForm::Integer, 1}};
    return members;
}

/// Returns the members of each element if `form` is a list of objects, or nullptr otherwise.
const Members *membersInside(ValueForm form)
{
    return form == ValueForm::Environments ? &environmentMembers()
           : form == ValueForm::Targets    ? &targetMembers()
           : form == ValueForm::Groups     ? &approverGroupMembers()
                                           : nullptr;
}

/// Converts `value` to an integer. Also accepts forms that the YAML reader leaves as strings: +5,
/// 007, 0x1F, 0o17.
std::optional<qint64> integerFrom(const QJsonValue &value)
{
    if (value.isDouble()) {
        const qint64 number = value.toInteger();
        return value == QJsonValue(number) ? std::optional(number) : std::nullopt;
    }
    static const QRegularExpression spelling(
        u"^(?:0o(?<octal>[0-7]+)|0x(?<hex>[0-9A-Fa-f]+)|(?<decimal>[-+]?[0-9]+))$"_s);
    const auto match = spelling.match(value.toString());
    bool fits = false;
    qint64 number = 0;
    if (match.hasCaptured(u"octal"_s))
        number = match.captured(u"octal"_s).toLongLong(&fits, 8);
    else if (match.hasCaptured(u"hex"_s))
        number = match.captured(u"hex"_s).toLongLong(&fits, 16);
    else
        number = match.captured(u"decimal"_s).toLongLong(&fits, 10);
    return fits ? std::optional(number) : std::nullopt;
}

QStringList namesOf(const Members &members)
{
    QStringList names;
    for (const Member &member : members)
        names.append(member.name);
    return names;
}

class Reader
{
public:
    QJsonObject object(const QJsonValue &value, const Members &members, const QString &pointer)
    {
        if (!value.isObject()) {
            fault(pointer,
                  u"This must be an object with the key %1."_s.arg(quoted(members.front().name)));
            return {};
        }
        const QJsonObject given = value.toObject();
        QJsonObject read;
        for (const Member &member : members) {
            const QString place = jsonPointer(pointer, member.name);
            if (given.contains(member.name))
                read.insert(member.name, form(given.value(member.name), member, place));
            else if (member.byDefault.isUndefined())
                fault(place, quoted(member.name) + u" is missing."_s);
            else if (!member.byDefault.isNull())
                read.insert(member.name, member.defaultIn(read));
        }
        checkKeys(given, namesOf(members), pointer);
        return read;
    }

    QJsonArray list(const QJsonValue &value, const Members &members, const QString &name,
                    const QString &pointer)
    {
        QJsonArray read;
        if (!value.isArray()) {
            fault(pointer,
                  quoted(name) + (value.isNull() ? u" has no value. For an empty list, use []."_s
                                                 : u" must be a list."_s));
            return read;
        }
        const QJsonArray given = value.toArray();
        for (qsizetype at = 0; at < given.size(); ++at)
            read.append(object(given[at], members, jsonPointer(pointer, QString::number(at))));
        return read;
    }

    void fault(const QString &pointer, const QString &detail)
    {
        m_error.details.push_back({pointer, detail});
    }

    void checkKeys(const QJsonObject &given, const QStringList &known, const QString &pointer)
    {
        for (const QString &name : given.keys()) {
            if (known.contains(name))
                continue;
            const QString suggestion = didYouMean(name, known);
            fault(jsonPointer(pointer, name),
                  u"Unknown key %1."_s.arg(quoted(name)) +
                      (suggestion.isEmpty() ? u" Use %1."_s.arg(core::alternatives(known))
                                            : suggestion));
        }
    }

    [[nodiscard]] const core::Error &error() const { return m_error; }

private:
    QJsonValue form(const QJsonValue &value, const Member &member, const QString &pointer)
    {
        const auto fitting = [&](const QJsonValue &read, bool fits, const QString &rule) {
            if (!fits)
                fault(pointer, quoted(member.name) + u' ' + rule);
            return read;
        };
        const auto texts = [&] {
            return fitting(value, value.isArray() && isTexts(value.toArray()),
                           u"must be a list of strings."_s);
        };
        if (value.isNull() && !membersInside(member.form))
            return fitting(value, false, u"has no value. Add one, or remove this line."_s);
        switch (member.form) {
        case ValueForm::Prose:
        case ValueForm::Text:
            return fitting(member.form == ValueForm::Prose ? QJsonValue(value.toString().trimmed())
                                                           : value,
                           value.isString(), u"must be a string. Put numbers in quotes."_s);
        case ValueForm::Word: {
            const QString word = value.toString().trimmed().toLower();
            return fitting(word, member.words.contains(word),
                           u"must be "_s + core::alternatives(member.words) + u'.');
        }
        case ValueForm::Integer: {
            const auto number = integerFrom(value);
            return fitting(number ? QJsonValue(*number) : value, number.has_value(),
                           u"must be a whole number."_s);
        }
        case ValueForm::Seconds: {
            const auto number = integerFrom(value);
            const auto duration = durationFromInput(value.toString());
            return fitting(number     ? QJsonValue(*number)
                           : duration ? QJsonValue(qint64(duration->count()))
                                      : value,
                           number || duration,
                           u"must be a number of seconds, or a duration such as 2h or 14d."_s);
        }
        case ValueForm::End: {
            // Require a time zone, because people in different time zones may apply the same file.
            const auto time = api::zonedTimeFromText(value.toString());
            return fitting(
                time ? QJsonValue(QString::fromLatin1(core::toTextTs(*time))) : value,
                time || value == "never"_L1,
                u"must be a time with a time zone, such as 2027-01-10T18:00:00+01:00, or never."_s);
        }
        case ValueForm::Flag:
            return fitting(value, value.isBool(), u"must be true or false."_s);
        case ValueForm::TextList:
            return texts();
        case ValueForm::Emails:
            return emails(texts());
        case ValueForm::Channels:
            return channels(texts());
        case ValueForm::Selector:
            if (value.isObject() && isTexts(value.toObject()))
                return selector(value.toObject(), member.words, pointer);
            return fitting(value, false,
                           u"must be an object with string values. Put numbers in quotes."_s);
        case ValueForm::Watch:
            return completeWatch(object(value, watchMembers(), pointer));
        case ValueForm::Environments:
        case ValueForm::Targets:
        case ValueForm::Groups:
            return list(value, *membersInside(member.form), member.name, pointer);
        }
        return value;
    }

    QJsonValue selector(QJsonObject chosen, const QStringList &keys, const QString &pointer)
    {
        checkKeys(chosen, keys, pointer);
        for (const QString &key : chosen.keys()) {
            if (chosen.value(key) == QJsonValue(QString()))
                fault(jsonPointer(pointer, key),
                      quoted(key) + u" is empty. Remove it to match everything."_s);
        }
        if (chosen.contains("type"_L1)) {
            const QString type = chosen.value("type"_L1).toString().toLower();
            chosen.insert(u"type"_s, type);
            if (type != "patch"_L1 && type != "read"_L1)
                fault(jsonPointer(pointer, u"type"_s), u"“type” must be patch or read."_s);
        }
        return chosen;
    }

    /// Normalizes an email address the same way as the server.
    static QString email(const QString &text) { return text.trimmed().toLower(); }

    static QJsonValue emails(const QJsonValue &given)
    {
        QJsonArray normal;
        for (const QJsonValue &value : given.toArray())
            normal.append(email(value.toString()));
        return normal;
    }

    static QJsonValue channels(const QJsonValue &given)
    {
        QJsonArray normal;
        for (const QJsonValue &value : given.toArray()) {
            const QString text = value.toString();
            const bool isEmail = text.startsWith("email:"_L1);
            normal.append(isEmail ? u"email:"_s + email(text.sliced(6)) : text);
        }
        return normal;
    }

    template <typename Container> static bool isTexts(const Container &values)
    {
        for (const QJsonValue &value : values) {
            if (!value.isString())
                return false;
        }
        return true;
    }

    core::Error m_error{.code = ErrorCode::InvalidValue,
                        .message = u"This is not a valid configuration file."_s};
};

/// Removes members that have their default value.
QJsonObject sparse(const QJsonObject &object, const Members &members)
{
    QJsonObject nonDefaults;
    for (const Member &member : members) {
        QJsonValue value = object.value(member.name);
        if (value.isUndefined() || value == member.defaultIn(object))
            continue;
        if (const Members *inside = membersInside(member.form)) {
            QJsonArray inner;
            for (const QJsonValue &one : value.toArray())
                inner.append(sparse(one.toObject(), *inside));
            value = inner;
        }
        if (member.form == ValueForm::Watch)
            value = sparse(value.toObject(), watchMembers());
        if (member.form != ValueForm::Watch || !value.toObject().isEmpty())
            nonDefaults.insert(member.name, value);
    }
    return nonDefaults;
}

const Members &membersOf(StepObject object)
{
    switch (object) {
    case StepObject::Role:
        return roleMembers();
    case StepObject::Workflow:
        return workflowMembers();
    case StepObject::Policy:
        return policyMembers();
    case StepObject::Project:
        return projectMembers();
    case StepObject::Mapping:
        return mappingMembers();
    case StepObject::Grant:
        return grantMembers();
    case StepObject::GroupRole:
        return groupRoleMembers();
    case StepObject::Store:
        return storeMembers();
    case StepObject::Environment:
        break;
    }
    return environmentMembers();
}

} // namespace

const std::vector<ConfigSection> &configSections()
{
    static const std::vector<ConfigSection> all{
        {u"roles"_s, StepObject::Role, &ConfigDocument::roles},
        {u"workflows"_s, StepObject::Workflow, &ConfigDocument::workflows},
        {u"policies"_s, StepObject::Policy, &ConfigDocument::policies},
        {u"projects"_s, StepObject::Project, &ConfigDocument::projects},
        {u"gitops_mappings"_s, StepObject::Mapping, &ConfigDocument::mappings},
        {u"grants"_s, StepObject::Grant, &ConfigDocument::grants},
        {u"group_roles"_s, StepObject::GroupRole, &ConfigDocument::groupRoles},
        {u"stores"_s, StepObject::Store, &ConfigDocument::stores},
    };
    return all;
}

Result<ConfigDocument> configFrom(const QJsonValue &file)
{
    Reader reader;
    ConfigDocument document;
    QStringList names;
    for (const ConfigSection &section : configSections())
        names.append(section.name);
    if (!file.isObject())
        return failure(
            ErrorCode::InvalidValue,
            u"The file must contain sections, such as %1."_s.arg(core::alternatives(names)));
    const QJsonObject given = file.toObject();
    for (const ConfigSection &section : configSections()) {
        if (given.contains(section.name))
            document.*section.list =
                reader.list(given.value(section.name), membersOf(section.object), section.name,
                            u'/' + section.name);
    }
    reader.checkKeys(given, names, {});
    if (!reader.error().details.empty())
        return failure(reader.error());
    return document;
}

QJsonObject withoutDefaults(StepObject kind, const QJsonObject &object)
{
    return sparse(object, membersOf(kind));
}

QStringList memberNames(StepObject kind)
{
    return namesOf(membersOf(kind));
}

QJsonObject completeWatch(QJsonObject watch)
{
    for (const Member &member : watchMembers()) {
        if (!watch.contains(member.name))
            watch.insert(member.name, member.byDefault);
    }
    QStringList channels = watch.value("notification_channels"_L1).toVariant().toStringList();
    channels.sort();
    watch.insert(u"notification_channels"_s, QJsonArray::fromStringList(channels));
    return watch;
}

QJsonObject fileFrom(const ConfigDocument &document)
{
    QJsonObject file;
    for (const ConfigSection &section : configSections()) {
        const auto &objects = document.*section.list;
        if (!objects)
            continue;
        QJsonArray list;
        for (const QJsonValue &object : *objects)
            list.append(withoutDefaults(section.object, object.toObject()));
        file.insert(section.name, list);
    }
    return file;
}

} // namespace sb::cli
