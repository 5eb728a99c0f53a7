#include "tests/support/broker/response_check.h"

#include "server/openapi/api_description.h"
#include "server/openapi/operation_errors.h"
#include "server/platform/http/target.h"
#include "tests/support/broker/seen_responses.h"

#include <map>

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

namespace sb::test {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype maxValues = 20'000'000;
/// RFC 3339.
constexpr auto timePattern = R"(^\d{4}-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01]))"
                             R"(T([01]\d|2[0-3])(:[0-5]\d){2}(\.\d+)?(Z|[+-]\d\d:[0-5]\d)$)"_L1;

/// Clients accept unknown members and enum values. These tests reject them, so that all are
/// documented.
QJsonValue closed(const QJsonValue &value)
{
    if (value.isArray()) {
        QJsonArray items;
        for (const QJsonValue item : value.toArray())
            items.append(closed(item));
        return items;
    }
    if (!value.isObject())
        return value;
    QJsonObject object = value.toObject();
    for (const QString &name : object.keys())
        object.insert(name, closed(object.value(name)));
    // A member can have the name `properties`. In a schema, `properties` is an object.
    if (object.value("properties"_L1).isObject() && !object.contains("additionalProperties"_L1))
        object.insert(u"additionalProperties"_s, false);
    for (const QJsonValue name : object.value("x-ignored"_L1).toArray()) {
        QJsonObject members = object.value("properties"_L1).toObject();
        members.insert(name.toString(), QJsonObject());
        object.insert(u"properties"_s, members);
    }
    if (object.contains("x-extensible-enum"_L1))
        object.insert(u"enum"_s, object.take("x-extensible-enum"_L1));
    // valijson compiles its expression for this format anew for each value, which takes
    // milliseconds. It compiles a pattern once.
    if (object.value("format"_L1) == "date-time"_L1) {
        object.remove("format"_L1);
        object.insert(u"pattern"_s, timePattern);
    }
    return object;
}

http::Method methodOf(const QByteArray &name)
{
    for (const http::Method method : {http::Method::Get, http::Method::Post, http::Method::Put,
                                      http::Method::Delete, http::Method::Patch}) {
        if (http::nameOf(method) == name)
            return method;
    }
    return http::Method::Other;
}

const codec::JsonSchema &schemaOf(const QString &name)
{
    static std::map<QString, std::unique_ptr<const codec::JsonSchema>> compiled;
    auto known = compiled.find(name);
    if (known == compiled.end()) {
        const QJsonObject document = openapi::schemaDocument(openapi::embeddedDescription(), name);
        known = compiled
                    .emplace(name, std::make_unique<const codec::JsonSchema>(
                                       QJsonDocument(closed(document).toObject()).toJson()))
                    .first;
    }
    return *known->second;
}

QString bodyFault(const QByteArray &body, const QString &schema)
{
    const auto document = codec::JsonDocument::parse(body, maxValues);
    if (!document)
        return document.error().message;
    const auto fit = schemaOf(schema).check(document->root());
    if (fit)
        return {};
    QString places;
    for (const core::ErrorDetail &detail : fit.error().details)
        places += u' ' + detail.pointer;
    return u"is no %1 at%2"_s.arg(schema, places);
}

/// Errors of SCIM routes have another format.
bool isError(const Reply &reply)
{
    const QByteArray media = reply.header("content-type");
    return media == "application/problem+json" ||
           (media == "application/scim+json" && reply.status >= 400);
}

QString problemFault(const std::map<int, QStringList> &expected, const Reply &reply,
                     bool isScim = false)
{
    const auto codes = expected.find(reply.status);
    if (codes == expected.end() || !codes->second.contains(reply.error()))
        return u"this error is not documented here"_s;
    if (reply.header("content-type") !=
        (isScim ? "application/scim+json"_ba : "application/problem+json"_ba))
        return u"an error has another format"_s;
    return bodyFault(reply.body, isScim ? u"ScimError"_s : u"Problem"_s);
}

/// Each line must be one item of the documented list, with its position in the stream.
QString linesFault(const QByteArray &body, const QString &schema)
{
    for (const QByteArray &line : body.split('\n')) {
        if (line.isEmpty())
            continue;
        const QString fault = bodyFault(line, schema.chopped(2));
        if (!fault.isEmpty())
            return fault;
        if (!QJsonDocument::fromJson(line).object().contains("position"_L1))
            return u"a line has no position"_s;
    }
    return {};
}

QString successFault(const openapi::Operation &operation, const QString &schema, bool isHead,
                     const Reply &reply)
{
    const QString media = QString::fromLatin1(reply.header("content-type"));
    for (const auto &[other, about] : operation.otherMedia) {
        if (media.startsWith(other))
            return media == "application/x-ndjson"_L1 ? linesFault(reply.body, schema) : QString();
    }
    if (schema.isEmpty())
        return reply.body.isEmpty() ? QString() : u"there is a body"_s;
    if (media != "application/json"_L1)
        return u"this media type is not documented here"_s;
    if (reply.header("preference-applied") == "return=minimal")
        return operation.notes.contains("return=minimal"_L1) &&
                       reply.object().keys() == QStringList{u"id"_s, u"status"_s}
                   ? QString()
                   : u"this minimal response is not documented here"_s;
    return isHead ? QString() : bodyFault(reply.body, schema);
}

} // namespace

QString ResponseCheck::errorTextOf(const Call &call, const Reply &reply) const
{
    const auto target = http::parseTarget(call.path.toLatin1());
    const bool isHead = call.method == "HEAD";
    // An error answer to HEAD has no body and therefore no error code.
    if (reply.status == 0 || !target || (isHead && reply.status >= 400))
        return {};
    // The server redirects paths with double slashes that come from a proxy (http::movedTo).
    if (reply.status == 308)
        return target->hadDoubleSlashes ? QString() : u"there is nothing to mend"_s;
    const http::Method method = methodOf(isHead ? "GET"_ba : call.method);
    const http::Match match = m_router.find(method, *target);
    auto edge = openapi::edgeErrors();
    if (!match.route)
        return problemFault(edge, reply);
    // From here on only the route's own 404 and 405 answers are allowed.
    for (const int found : {404, 405})
        edge.erase(found);
    const openapi::Operation &operation = openapi::embeddedDescription().operations.at(
        http::nameOf(match.route->method) + ' ' + match.route->path);
    const auto response = operation.responses.find(reply.status);
    const bool isScim = match.route->auth == http::AuthClass::Scim;
    if (response != operation.responses.end() && !isError(reply))
        return successFault(operation, response->second, isHead, reply);
    const QString fault = problemFault(openapi::errorsOf(*match.route, operation), reply, isScim);
    return fault.isEmpty() || problemFault(edge, reply, isScim).isEmpty() ? QString() : fault;
}

void ResponseCheck::note(const Call &call, const Reply &reply) const
{
    const auto target = http::parseTarget(call.path.toLatin1());
    if (reply.status == 0 || !target)
        return;
    const http::Match match = m_router.find(methodOf(call.method), *target);
    if (!match.route)
        return;
    noteResponse(responseName(call.method, match.route->path, reply.status,
                              isError(reply) ? reply.error() : QString()));
}

void ResponseCheck::operator()(const Call &call, const Reply &reply) const
{
    const QString fault = errorTextOf(call, reply);
    if (fault.isEmpty())
        return note(call, reply);
    const QString failure = u"%1 %2: %3: %4 %5"_s.arg(QString::fromLatin1(call.method), call.path,
                                                      fault, QString::number(reply.status),
                                                      QString::fromUtf8(reply.body.left(1000)));
    QTest::qFail(qPrintable(failure), __FILE__, __LINE__);
}

} // namespace sb::test
