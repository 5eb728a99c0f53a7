#include "server/openapi/openapi_document.h"

#include "server/openapi/open_schemas.h"
#include "server/openapi/operation_errors.h"
#include "server/platform/http/router.h"
#include "shared/contract/pages.h"
#include "shared/core/build_version.h"
#include "shared/core/version.h"

#include <stdexcept>

#include <QJsonArray>
#include <QRegularExpression>

namespace sb::openapi {

using namespace Qt::StringLiterals;
using http::AuthClass;
using http::Idempotency;
using http::Route;

namespace {

QJsonObject refTo(const QString &schema)
{
    return {{u"$ref"_s, u"#/components/schemas/"_s + schema}};
}

QJsonObject schemaOf(const QString &name)
{
    if (!name.endsWith("[]"_L1))
        return refTo(name);
    return {{u"type"_s, u"array"_s}, {u"items"_s, refTo(name.chopped(2))}};
}

QJsonObject contentOf(const QString &media, const QJsonObject &schema)
{
    return {{media, QJsonObject{{u"schema"_s, schema}}}};
}

QJsonArray securityOf(AuthClass auth)
{
    switch (auth) {
    case AuthClass::Public:
        return {};
    case AuthClass::Bearer:
        return {QJsonObject{{u"session"_s, QJsonArray()}},
                QJsonObject{{u"apiToken"_s, QJsonArray()}}};
    case AuthClass::Session:
        return {QJsonObject{{u"session"_s, QJsonArray()}}};
    case AuthClass::Scim:
        return {QJsonObject{{u"scimToken"_s, QJsonArray()}}};
    case AuthClass::Agent:
        break;
    }
    return {QJsonObject{{u"agent"_s, QJsonArray()}}};
}

QJsonObject parameter(const QString &name, const QString &place, bool isRequired,
                      const QJsonObject &about)
{
    QJsonObject object{{u"name"_s, name},
                       {u"in"_s, place},
                       {u"required"_s, isRequired},
                       {u"schema"_s, about.value("schema"_L1)}};
    if (about.contains("description"_L1))
        object.insert(u"description"_s, about.value("description"_L1));
    return object;
}

QJsonObject aboutOf(const QJsonObject &all, const QString &name)
{
    if (!all.contains(name))
        throw std::logic_error("a parameter is not described: " + name.toStdString());
    return all.value(name).toObject();
}

/// Every path argument is a UUID, except `name`.
QJsonArray parametersOf(const Route &route, const Operation &operation,
                        const ApiDescription &description)
{
    static const QRegularExpression argument(u"\\{([a-z_]+)\\}"_s);
    QJsonArray all;
    auto found = argument.globalMatch(QString::fromLatin1(route.path));
    while (found.hasNext()) {
        const QString name = found.next().captured(1);
        const QJsonObject schema =
            name == "name"_L1 ? QJsonObject{{u"type"_s, u"string"_s}} : refTo(u"Id"_s);
        all.append(parameter(name, u"path"_s, true, {{u"schema"_s, schema}}));
    }
    for (const QString &name : route.query) {
        const QJsonObject &source =
            operation.query.contains(name) ? operation.query : description.query;
        all.append(parameter(name, u"query"_s, false, aboutOf(source, name)));
    }
    QStringList headers = operation.headers;
    if (route.idempotency != Idempotency::None)
        headers.append(u"Idempotency-Key"_s);
    if (operation.takesIfMatch)
        headers.append(u"If-Match"_s);
    for (const QString &name : headers) {
        const QJsonObject about = aboutOf(description.headers, name);
        all.append(parameter(name, u"header"_s, false, about));
    }
    return all;
}

QJsonObject headerObject(const QString &text)
{
    return {{u"description"_s, text}, {u"schema"_s, QJsonObject{{u"type"_s, u"string"_s}}}};
}

/// Returns the response headers with the caller's quota. The server sends them if SB_RATE_LIMIT is
/// set.
QJsonObject rateHeaders(const Route &route)
{
    const bool isCounted = route.auth != AuthClass::Public && route.auth != AuthClass::Agent;
    if (!isCounted || route.overRate != http::OverRate::Refuse)
        return {};
    return {
        {u"RateLimit"_s, headerObject(u"`\"default\";r=…;t=…`: the number of calls remaining, and "
                                      u"the seconds until the quota fully resets."_s)},
        {u"RateLimit-Policy"_s,
         headerObject(u"`\"default\";q=…;w=60`: the number of calls allowed per 60 seconds."_s)}};
}

QJsonObject successOf(int status, const QString &schema, const Route &route,
                      const Operation &operation)
{
    QJsonObject response{
        {u"description"_s, schema.isEmpty() ? u"Success, with no response body."_s : schema}};
    if (status == 304)
        response.insert(u"description"_s, u"Not modified. You already have this version."_s);
    QJsonObject content;
    if (!schema.isEmpty())
        content = contentOf(u"application/json"_s, schemaOf(schema));
    const bool hasContent = status != 204 && status / 100 != 3;
    if (hasContent) {
        for (const auto &[media, about] : operation.otherMedia) {
            content.insert(media,
                           QJsonObject{{u"schema"_s, QJsonObject{{u"type"_s, u"string"_s},
                                                                 {u"description"_s, about}}}});
            if (schema.isEmpty())
                response.insert(u"description"_s, about);
        }
    }
    if (!content.isEmpty())
        response.insert(u"content"_s, content);
    QJsonObject headers = rateHeaders(route);
    if (route.idempotency == Idempotency::Replay)
        headers.insert(
            u"Idempotency-Replayed"_s,
            headerObject(u"`true` if this is the stored response from an earlier call."_s));
    if (operation.hasEntityTag)
        headers.insert(u"ETag"_s, headerObject(u"The version of the object."_s));
    if (status == 201 && !route.itemsAt.isEmpty())
        headers.insert(u"Location"_s, headerObject(u"The path of the new object."_s));
    if (route.query.contains(u"cursor"_s)) {
        headers.insert(u"Link"_s, headerObject(u"`rel=\"next\"` if there are more results."_s));
        headers.insert(QLatin1StringView(contract::remainingLimitHeader),
                       headerObject(u"The `limit` for the remaining results, if the page ended "
                                    u"early to stay within 4 MiB."_s));
    }
    if (!headers.isEmpty())
        response.insert(u"headers"_s, headers);
    return response;
}

QJsonObject failureOf(int status, const QStringList &codes, const Route &route)
{
    const bool isScim = route.auth == AuthClass::Scim;
    QJsonObject response{
        {u"description"_s, u"`"_s + codes.join(u"`, `"_s) + u"`"_s},
        {u"content"_s, isScim ? contentOf(u"application/scim+json"_s, refTo(u"ScimError"_s))
                              : contentOf(u"application/problem+json"_s, refTo(u"Problem"_s))},
        {u"x-errors"_s, QJsonArray::fromStringList(codes)}};
    QJsonObject headers = status == 429 ? rateHeaders(route) : QJsonObject();
    if (status == 429 || status == 503)
        headers.insert(u"Retry-After"_s, headerObject(u"Seconds to wait before retrying."_s));
    if (status == 401)
        headers.insert(u"WWW-Authenticate"_s,
                       headerObject(u"The authentication challenge (RFC 9110)."_s));
    if (!headers.isEmpty())
        response.insert(u"headers"_s, headers);
    return response;
}

QJsonObject responsesOf(const Route &route, const Operation &operation)
{
    QJsonObject responses;
    for (const auto &[status, codes] : errorsOf(route, operation))
        responses.insert(QString::number(status), failureOf(status, codes, route));
    // If the route has its own response for a status, such as 503 for readiness, that response
    // replaces the generic problem document.
    for (const auto &[status, schema] : operation.responses)
        responses.insert(QString::number(status), successOf(status, schema, route, operation));
    return responses;
}

QString operationId(const Route &route)
{
    QString id = QString::fromLatin1(http::nameOf(route.method).toLower() + route.path);
    return id.remove(u"/api/v1"_s)
        .remove(u'{')
        .remove(u'}')
        .replace(u'/', u'_')
        .replace(u'-', u'_');
}

QJsonObject operationObject(const Route &route, const Operation &operation,
                            const ApiDescription &description)
{
    QJsonObject object{{u"operationId"_s, operationId(route)},
                       {u"tags"_s, QJsonArray{operation.group}},
                       {u"summary"_s, operation.summary},
                       {u"security"_s, securityOf(route.auth)},
                       {u"x-auth"_s, nameOf(route.auth)},
                       {u"parameters"_s, parametersOf(route, operation, description)},
                       {u"responses"_s, responsesOf(route, operation)}};
    if (!operation.notes.isEmpty())
        object.insert(u"description"_s, operation.notes);
    if (!route.permission.isEmpty())
        object.insert(u"x-permission"_s, route.permission);
    if (!operation.body.isEmpty()) {
        object.insert(
            u"requestBody"_s,
            QJsonObject{{u"required"_s, !operation.mayOmitBody},
                        {u"content"_s, contentOf(u"application/json"_s, refTo(operation.body))}});
        object.insert(u"x-body-limit"_s, route.bodyLimit);
    }
    return object;
}

QJsonObject securitySchemes()
{
    const auto bearer = [](const QString &about) {
        return QJsonObject{
            {u"type"_s, u"http"_s}, {u"scheme"_s, u"bearer"_s}, {u"description"_s, about}};
    };
    return {{u"session"_s, bearer(u"The token from POST /api/v1/auth/login."_s)},
            {u"apiToken"_s, bearer(u"An API token (`sbt_…`) for a person or service account."_s)},
            {u"scimToken"_s, bearer(u"A SCIM token (`sbs_…`) for an identity provider."_s)},
            {u"agent"_s, QJsonObject{{u"type"_s, u"apiKey"_s},
                                     {u"in"_s, u"header"_s},
                                     {u"name"_s, u"X-Agent-Secret"_s},
                                     {u"description"_s, u"An agent's secret."_s}}}};
}

QJsonObject infoObject()
{
    return {{u"title"_s, u"Secret Broker"_s},
            {u"version"_s, QString::fromLatin1(core::version)},
            {u"x-commit"_s, core::commit()},
            {u"description"_s, uR"(- **Format:** request and response bodies are UTF-8 encoded JSON.
- **Additional fields:** responses can include fields that aren't in their schema, and later versions will add more.
  A request body can include additional fields only if its schema allows them.
- **Enums** in responses list their values in `x-extensible-enum`, because later versions can add more.
- **Request bodies:** `null` is the same as omitting the field. You can send back an object that GET returned, because
  read-only fields are ignored.
- **Names** are stored as sent. Two names are considered equal if they differ only in invisible characters or in the
  Unicode form of accents. Secret paths are compared byte by byte and must not contain invisible characters.
- **Times** are in UTC (RFC 3339).
- **Lists** are paginated. A page can have fewer results than `limit`, so follow the `Link` header until a response
  has none. A page ends early if the next result would take it past 4 MiB, but it still has at least one result. The
  `X-Remaining-Limit` header then contains the `limit` to use for the remaining results.
- **Errors** are problem documents (RFC 9457) with a stable code in `error`.
- **OpenAPI extensions:** `x-auth` is the type of credential that an endpoint requires, and `x-permission` is the
  required permission. `x-edge-errors` lists the errors that any endpoint can return. `x-ignored` lists additional
  fields that a request or response body can contain.)"_s}};
}

} // namespace

QString nameOf(AuthClass auth)
{
    switch (auth) {
    case AuthClass::Public:
        return u"public"_s;
    case AuthClass::Session:
        return u"session"_s;
    case AuthClass::Agent:
        return u"agent"_s;
    case AuthClass::Scim:
        return u"scim"_s;
    case AuthClass::Bearer:
        break;
    }
    return u"bearer"_s;
}

QJsonObject openApiDocument(const http::RouteTable &table, const ApiDescription &description)
{
    QJsonObject paths;
    for (const Route &route : table) {
        const QByteArray method = http::nameOf(route.method);
        const auto operation = description.operations.find(method + ' ' + route.path);
        if (operation == description.operations.end())
            throw std::logic_error("a route is not described: " + route.path.toStdString());
        const QString path = QString::fromLatin1(route.path);
        QJsonObject item = paths.value(path).toObject();
        item.insert(QString::fromLatin1(method.toLower()),
                    operationObject(route, operation->second, description));
        paths.insert(path, item);
    }
    QJsonArray tags;
    for (const auto &[name, about] : description.groups)
        tags.append(QJsonObject{{u"name"_s, name}, {u"description"_s, about}});
    QJsonObject edge;
    for (const auto &[status, codes] : edgeErrors())
        edge.insert(QString::number(status), QJsonArray::fromStringList(codes));
    return {{u"openapi"_s, u"3.1.0"_s},
            {u"info"_s, infoObject()},
            {u"servers"_s, QJsonArray{QJsonObject{{u"url"_s, u"/"_s}}}},
            {u"tags"_s, tags},
            {u"paths"_s, paths},
            {u"x-edge-errors"_s, edge},
            {u"components"_s, QJsonObject{{u"schemas"_s, openSchemas(description.schemas)},
                                          {u"securitySchemes"_s, securitySchemes()}}}};
}

} // namespace sb::openapi
