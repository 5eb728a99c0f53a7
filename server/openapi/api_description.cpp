#include "server/openapi/api_description.h"

#include "server/openapi/object_schemas.h"
#include "shared/api/provider_types.h"

#include <stdexcept>

#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QResource>

/// Keeps the linker from dropping the resources of this static library. The macro does not work
/// inside a namespace, not even an unnamed one.
static void linkDescription()
{
    Q_INIT_RESOURCE(description);
}

namespace sb::openapi {

using namespace Qt::StringLiterals;

namespace {

const QString refPrefix = QStringLiteral("#/components/schemas/");

[[noreturn]] void refuse(const QString &what)
{
    throw std::logic_error("API description: " + what.toStdString());
}

QJsonObject contentOf(const QString &name)
{
    QFile file(u":/openapi/"_s + name);
    if (!file.open(QIODevice::ReadOnly))
        refuse(u"no file "_s + name);
    QJsonParseError fault;
    const QJsonDocument document = QJsonDocument::fromJson(file.readAll(), &fault);
    if (!document.isObject())
        refuse(name + u": "_s + fault.errorString());
    return document.object();
}

QStringList textsOf(const QJsonValue &value)
{
    QStringList texts;
    for (const QJsonValue item : value.toArray())
        texts.append(item.toString());
    return texts;
}

Operation operationFrom(const QJsonObject &object, const QString &group)
{
    static const QStringList known{u"summary"_s, u"notes"_s,   u"body"_s,   u"mayOmitBody"_s,
                                   u"answers"_s, u"media"_s,   u"errors"_s, u"entityTag"_s,
                                   u"ifMatch"_s, u"headers"_s, u"query"_s};
    for (const QString &name : object.keys()) {
        if (!known.contains(name))
            refuse(u"unknown member "_s + name);
    }
    Operation operation{.group = group,
                        .summary = object.value("summary"_L1).toString(),
                        .notes = object.value("notes"_L1).toString(),
                        .body = object.value("body"_L1).toString(),
                        .mayOmitBody = object.value("mayOmitBody"_L1).toBool(),
                        .errors = textsOf(object.value("errors"_L1)),
                        .hasEntityTag = object.value("entityTag"_L1).toBool(),
                        .takesIfMatch = object.value("ifMatch"_L1).toBool(),
                        .headers = textsOf(object.value("headers"_L1)),
                        .query = object.value("query"_L1).toObject()};
    const QJsonObject responses = object.value("answers"_L1).toObject();
    for (auto response = responses.begin(); response != responses.end(); ++response)
        operation.responses.emplace(response.key().toInt(), response.value().toString());
    const QJsonObject media = object.value("media"_L1).toObject();
    for (auto type = media.begin(); type != media.end(); ++type)
        operation.otherMedia.emplace(type.key(), type.value().toString());
    return operation;
}

/// Adds If-None-Match and the 304 response.
void addRevalidation(Operation &operation)
{
    operation.headers.append(u"If-None-Match"_s);
    operation.responses.emplace(304, QString());
}

void mergeInto(QJsonObject &all, const QJsonObject &more)
{
    for (auto member = more.begin(); member != more.end(); ++member) {
        if (all.contains(member.key()))
            refuse(member.key() + u" is said twice"_s);
        all.insert(member.key(), member.value());
    }
}

/// Expands the placeholders `$providerTypes` and `$providerOptions` from the table of provider
/// types.
QJsonValue resolved(const QJsonValue &value)
{
    static const QJsonObject named = [] {
        QStringList options;
        for (const api::ProviderType &type : api::providerTypes)
            options.append(
                u"%1 {%2}"_s.arg(type.name, api::providerOptionNames(type.name, u", "_s)));
        return QJsonObject{
            {u"$providerTypes"_s, QJsonArray::fromStringList(api::providerTypeNames())},
            {u"$providerOptions"_s,
             QString(options.join(u", "_s) +
                     u". A patch for aws-sm can also set `wholeValue`. If true, the patch has a "
                     u"single key, `value`, which replaces the whole secret, even if the secret is "
                     u"a JSON object with other fields. In azure-kv and gcp-sm, `value` always "
                     u"refers to the whole secret."_s)}};
    }();
    return named.contains(value.toString()) ? named.value(value.toString()) : value;
}

/// Merges `patch` into the schema. null removes a member (RFC 7396).
QJsonObject patched(QJsonObject schema, const QJsonObject &patch)
{
    for (auto member = patch.begin(); member != patch.end(); ++member) {
        if (member->isNull())
            schema.remove(member.key());
        else if (member->isObject())
            schema.insert(member.key(),
                          patched(schema.value(member.key()).toObject(), member->toObject()));
        else
            schema.insert(member.key(), resolved(*member));
    }
    return schema;
}

/// Returns the generated schema `name`, patched with its entry in the file. An entry with `extends`
/// patches a copy of the named schema instead, and its `required` list is appended to the copy's,
/// unless it's null.
QJsonObject described(const QString &name, const QJsonObject &generated, const QJsonObject &file)
{
    QJsonObject patch = file.value(name).toObject();
    const QString base = patch.take("extends"_L1).toString();
    if (base.isEmpty())
        return patched(generated.value(name).toObject(), patch);
    QJsonObject schema = described(base, generated, file);
    if (patch.value("required"_L1).isNull())
        return patched(schema, patch);
    QJsonArray required = schema.value("required"_L1).toArray();
    for (const QJsonValue member : patch.take("required"_L1).toArray())
        required.append(member);
    schema.insert("required"_L1, required);
    return patched(schema, patch);
}

ApiDescription readDescription()
{
    linkDescription();
    ApiDescription description;
    const QJsonObject generated = objectSchemas();
    // The numbers at the start of the file names order the groups.
    const QStringList names =
        QDir(u":/openapi"_s).entryList({u"*.json"_s}, QDir::Files, QDir::Name);
    for (const QString &name : names) {
        const QJsonObject file = contentOf(name);
        const QJsonObject patches = file.value("schemas"_L1).toObject();
        QJsonObject schemas;
        for (const QString &schema : patches.keys())
            schemas.insert(schema, described(schema, generated, patches));
        mergeInto(description.schemas, schemas);
        mergeInto(description.query, file.value("query"_L1).toObject());
        mergeInto(description.headers, file.value("headers"_L1).toObject());
        const QString group = file.value("group"_L1).toString();
        if (!group.isEmpty())
            description.groups.emplace_back(group, file.value("about"_L1).toString());
        const QJsonObject operations = file.value("operations"_L1).toObject();
        for (auto operation = operations.begin(); operation != operations.end(); ++operation) {
            const QByteArray title = operation.key().toLatin1();
            Operation described = operationFrom(operation.value().toObject(), group);
            if (described.hasEntityTag && title.startsWith("GET "))
                addRevalidation(described);
            if (!description.operations.emplace(title, std::move(described)).second)
                refuse(operation.key() + u" is said twice"_s);
        }
    }
    for (const QString &name : generated.keys()) {
        if (!description.schemas.contains(name))
            refuse(name + u" has no example"_s);
    }
    return description;
}

/// Adds to `found` all schemas that `value` refers to, directly or indirectly.
void gather(const QJsonValue &value, const QJsonObject &schemas, QJsonObject &found)
{
    if (value.isArray()) {
        for (const QJsonValue item : value.toArray())
            gather(item, schemas, found);
        return;
    }
    const QJsonObject object = value.toObject();
    for (auto member = object.begin(); member != object.end(); ++member) {
        if (member.key() != "$ref"_L1) {
            gather(member.value(), schemas, found);
            continue;
        }
        const QString name = member.value().toString().mid(refPrefix.size());
        if (found.contains(name))
            continue;
        if (!schemas.contains(name))
            refuse(u"no schema "_s + name);
        found.insert(name, schemas.value(name));
        gather(schemas.value(name), schemas, found);
    }
}

} // namespace

const ApiDescription &embeddedDescription()
{
    static const ApiDescription description = readDescription();
    return description;
}

QJsonObject schemaDocument(const ApiDescription &description, const QString &name)
{
    const bool isList = name.endsWith("[]"_L1);
    const QJsonObject ref{{u"$ref"_s, refPrefix + (isList ? name.chopped(2) : name)}};
    QJsonObject document = isList ? QJsonObject{{u"type"_s, u"array"_s}, {u"items"_s, ref}} : ref;
    QJsonObject found;
    gather(document, description.schemas, found);
    document.insert(u"components"_s, QJsonObject{{u"schemas"_s, found}});
    return document;
}

} // namespace sb::openapi
