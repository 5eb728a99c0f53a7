#include "server/identity/scim/scim_text.h"

#include "shared/core/wording.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

namespace sb::domain {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

/// Each operation on a group queries the database while all logins are blocked, so we limit the
/// number of operations.
constexpr qsizetype maxOperations = 1000;

/// Returns `text`, or an empty string if it is so long that the regular expressions would be slow.
QString unlessLong(QStringView text)
{
    constexpr qsizetype maxPathLength = 1000;
    return text.size() > maxPathLength ? QString() : text.toString();
}

core::Failure malformedPath(QStringView text)
{
    return failure(ErrorCode::InvalidField, u"The path %1 is not valid."_s.arg(core::quoted(text)));
}

/// Strips the schema prefix from core attributes. Extension attributes keep theirs.
QStringView withoutSchema(QStringView text)
{
    for (const QStringView schema :
         {QStringView(u"urn:ietf:params:scim:schemas:core:2.0:User:"),
          QStringView(u"urn:ietf:params:scim:schemas:core:2.0:Group:")}) {
        if (text.startsWith(schema, Qt::CaseInsensitive))
            return text.sliced(schema.size());
    }
    return text;
}

/// Returns a filter's value, which is a JSON string or, with some providers, a bare word.
QString valueIn(const QString &text)
{
    if (!text.startsWith(u'"'))
        return text;
    // Prepend a dummy character, or Qt would treat a leading U+FEFF as a byte order mark.
    const QByteArray list = "[\"_" + text.sliced(1).toUtf8() + ']';
    return QJsonDocument::fromJson(list).array().at(0).toString().mid(1);
}

Result<ScimFilter> comparisonFrom(QStringView text)
{
    static const QRegularExpression comparison(
        uR"(\A\s*(\S.*?)\s+eq\s+("(?:[^"\\]|\\.)*"|[^\s"()]+)\s*\z)"_s,
        QRegularExpression::CaseInsensitiveOption);
    const auto match = comparison.match(unlessLong(text));
    const auto path = match.hasMatch() ? scimPathFrom(match.capturedView(1))
                                       : Result<ScimPath>(malformedPath(text));
    if (!path)
        return failure(ErrorCode::InvalidQuery,
                       u"The filter must be in the form ATTRIBUTE eq \"VALUE\"."_s, u"filter"_s);
    return ScimFilter{.attribute = path->part.isEmpty() ? path->attribute
                                                        : path->attribute + u'.' + path->part,
                      .value = valueIn(match.captured(2))};
}

/// Returns whether the attribute refers to other resources. `manager` is matched by suffix, because
/// it is prefixed with an extension's schema.
bool isReference(const QString &attribute)
{
    return attribute == "members"_L1 || attribute == "members.value"_L1 ||
           attribute.endsWith("manager"_L1) || attribute.endsWith("manager.value"_L1);
}

std::optional<ScimAction> actionFrom(const QString &word)
{
    for (const auto &[name, action] :
         {std::pair("add"_L1, ScimAction::Add), std::pair("replace"_L1, ScimAction::Replace),
          std::pair("remove"_L1, ScimAction::Remove)}) {
        if (word.compare(name, Qt::CaseInsensitive) == 0)
            return action;
    }
    return std::nullopt;
}

/// Appends an operation for each member. Names that aren't valid paths belong to extensions, and
/// are skipped.
void appendMembers(std::vector<ScimOperation> &all, ScimAction action, const QJsonObject &members)
{
    for (auto member = members.begin(); member != members.end(); ++member) {
        const auto path = scimPathFrom(member.key());
        if (path && !member.value().isNull())
            all.push_back({.action = action, .path = *path, .value = member.value()});
    }
}

} // namespace

QJsonValue scimMember(const QJsonObject &object, QStringView name)
{
    for (auto member = object.begin(); member != object.end(); ++member) {
        if (QStringView(member.key()).compare(name, Qt::CaseInsensitive) == 0)
            return member.value();
    }
    return QJsonValue(QJsonValue::Undefined);
}

Result<ScimFilter> scimFilterFrom(QStringView text)
{
    static const QRegularExpression two(uR"(\A\s*(\S+\s+eq\s+\S+)\s+and\s+(\S+\s+eq\s+\S+)\s*\z)"_s,
                                        QRegularExpression::CaseInsensitiveOption);
    const auto whole = comparisonFrom(text);
    const auto match = two.match(unlessLong(text));
    if (whole || !match.hasMatch())
        return whole;
    auto id = comparisonFrom(match.capturedView(1));
    auto reference = comparisonFrom(match.capturedView(2));
    if (!id || !reference)
        return whole;
    if (reference->attribute == "id"_L1)
        std::swap(*id, *reference);
    if (id->attribute != "id"_L1 || id->value.isEmpty() || !isReference(reference->attribute))
        return whole;
    reference->id = id->value;
    return reference;
}

Result<ScimPath> scimPathFrom(QStringView text)
{
    static const QRegularExpression form(
        uR"(\A([A-Za-z$][\w$:-]*(?:\.\d[\w:-]*)?)(?:\[([^\[\]]*)\])?(?:\.([A-Za-z$][\w$-]*))?\z)"_s);
    const QStringView plain = withoutSchema(text.trimmed());
    const auto match = form.match(unlessLong(plain));
    if (!match.hasMatch())
        return malformedPath(text);
    ScimPath path{.attribute = match.captured(1).toLower(), .part = match.captured(3).toLower()};
    if (match.capturedStart(2) >= 0) {
        auto where = comparisonFrom(match.capturedView(2));
        if (!where)
            return malformedPath(text);
        path.where = std::move(*where);
    }
    return path;
}

Result<std::vector<ScimOperation>> scimOperationsFrom(const QJsonObject &body)
{
    const QJsonValue operations = scimMember(body, u"Operations");
    if (!operations.isArray())
        return failure(ErrorCode::InvalidField, u"The body must contain an “Operations” list."_s);
    if (operations.toArray().size() > maxOperations)
        return failure(ErrorCode::InvalidField,
                       u"The body has more than 1,000 operations. You can add or remove multiple "
                       u"members in a single operation."_s);
    std::vector<ScimOperation> all;
    for (const QJsonValue each : operations.toArray()) {
        const QJsonObject operation = each.toObject();
        const QString word = scimMember(operation, u"op").toString();
        const auto action = actionFrom(word);
        if (!action)
            return failure(ErrorCode::InvalidField,
                           core::unknownWord(u"op", word, {u"add"_s, u"replace"_s, u"remove"_s}));
        const QJsonValue value = scimMember(operation, u"value");
        const QString target = scimMember(operation, u"path").toString();
        if (target.isEmpty()) {
            if (!value.isObject() || action == ScimAction::Remove)
                return failure(ErrorCode::InvalidField,
                               u"An operation without a path must have an object as its value."_s);
            appendMembers(all, *action, value.toObject());
            continue;
        }
        const auto path = scimPathFrom(target);
        if (!path)
            return failure(path);
        all.push_back({.action = *action, .path = *path, .value = value});
    }
    return all;
}

std::vector<ScimOperation> scimOperationsOf(const QJsonObject &resource)
{
    std::vector<ScimOperation> all;
    appendMembers(all, ScimAction::Replace, resource);
    return all;
}

} // namespace sb::domain
