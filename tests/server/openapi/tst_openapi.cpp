// Published API description: it matches the route table, and its examples match its schemas. The
// server checks request bodies against it, and docs/api.md is generated from it.
#include "server/openapi/api_description.h"
#include "server/openapi/api_page.h"
#include "server/openapi/open_schemas.h"
#include "server/platform/http/router.h"
#include "tests/architecture/source_tree.h"
#include "tests/server/app/route_bodies.h"
#include "tests/server/app/route_gates.h"
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/broker/response_check.h"
#include "tests/support/services/own_cluster.h"

#include <functional>
#include <set>

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QProcess>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using openapi::embeddedDescription;
using test::BrokerFixture;
using test::MemberKind;
using test::Reply;

namespace {

QByteArray titleOf(const http::Route &route)
{
    return http::nameOf(route.method) + " " + route.path;
}

/// Returns an error if `value` does not match `schema`.
core::Result<void> fit(const codec::JsonSchema &schema, const QJsonValue &value)
{
    const QByteArray text = value.isArray() ? QJsonDocument(value.toArray()).toJson()
                                            : QJsonDocument(value.toObject()).toJson();
    const auto document = codec::JsonDocument::parse(text);
    return document ? schema.check(document->root()) : core::failure(document);
}

/// Adds the keywords of a schema and of all schemas in it. A format is added with its name.
void gatherKeywords(const QJsonValue &value, std::set<QString> &keywords)
{
    for (const QJsonValue item : value.toArray())
        gatherKeywords(item, keywords);
    const QJsonObject object = value.toObject();
    for (auto member = object.begin(); member != object.end(); ++member) {
        const bool isFormat = member.key() == "format"_L1;
        keywords.insert(isFormat ? u"format "_s + member.value().toString() : member.key());
        gatherKeywords(member.value(), keywords);
    }
}

} // namespace

class TestOpenApi : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void everyRouteIsDocumented();
    void authRequirementsAreDocumented();
    void gitopsRoutesAreOmittedWhenDisabled();
    void openApiDocumentIsCacheableByEtag();
    void everyDescriptionFileIsEmbedded();
    void everySchemaHasValidExamples();
    void schemaNamesDoNotClashInGeneratedCode();
    void memberNamesDoNotClashWithGeneratedAccessors();
    void responseSchemasAllowAdditionalProperties();
    void bodySchemasMatchRequestParsers();
    void bodySchemasAvoidExpensiveKeywords();
    void responsesAreValidated();
    void ndjsonExportLinesAreValidated();
    void responseHeadersAreDocumented();
    void apiReferencePageMatchesOpenApiDocument();

    void cleanupTestCase() { m_fixture.reset(); }

private:
    std::unique_ptr<BrokerFixture> m_fixture;
    QJsonObject m_document;
};

void TestOpenApi::initTestCase()
{
    // Exports wait for open transactions of the whole cluster.
    test::useOwnCluster();
    m_fixture = std::make_unique<BrokerFixture>(
        [](config::ServerConfig &config) { config.gitops.enabled = true; });
    const Reply reply = m_fixture->get(u"/api/v1/openapi.json"_s, {});
    QCOMPARE(reply.status, 200);
    m_document = reply.object();
    QCOMPARE(m_document.value("openapi"_L1).toString(), u"3.1.0"_s);
}

void TestOpenApi::everyRouteIsDocumented()
{
    std::set<QByteArray> served;
    for (const http::Route &route : m_fixture->application->routes())
        served.insert(titleOf(route));
    std::set<QByteArray> published;
    const QJsonObject paths = m_document.value("paths"_L1).toObject();
    for (auto path = paths.begin(); path != paths.end(); ++path) {
        for (const QString &method : path.value().toObject().keys())
            published.insert(method.toUpper().toLatin1() + ' ' + path.key().toLatin1());
    }
    QCOMPARE(published, served);
    std::set<QByteArray> described;
    for (const auto &[title, operation] : embeddedDescription().operations) {
        described.insert(title);
        QVERIFY2(operation.summary.endsWith(u'.'), title.constData());
        QVERIFY2(!operation.responses.empty(), title.constData());
    }
    QCOMPARE(described, served);
}

/// Compares the description with the access rules that the authorization matrix tests.
void TestOpenApi::authRequirementsAreDocumented()
{
    const QJsonObject paths = m_document.value("paths"_L1).toObject();
    for (const auto &[title, gate] : test::gates()) {
        const QString method = QString::fromLatin1(title.left(title.indexOf(' '))).toLower();
        const QString path = QString::fromLatin1(title.mid(title.indexOf(' ') + 1));
        const QJsonObject operation = paths.value(path).toObject().value(method).toObject();
        const QString auth = operation.value("x-auth"_L1).toString();
        const QString permission = operation.value("x-permission"_L1).toString();
        QVERIFY2((permission.isEmpty() ? auth : permission) == gate, title.constData());
        QCOMPARE(operation.value("security"_L1).toArray().isEmpty(), auth == "public"_L1);
        const QJsonObject refusals = operation.value("responses"_L1).toObject();
        QCOMPARE(refusals.contains(u"401"_s), auth != "public"_L1 || path.endsWith(u"login"_s) ||
                                                  path.endsWith(u"oidc/token"_s) ||
                                                  path.endsWith(u"security-keys/code"_s) ||
                                                  path.endsWith(u"agents/enroll"_s));
        const QJsonArray forbidden =
            refusals.value("403"_L1).toObject().value("x-errors"_L1).toArray();
        if (!permission.isEmpty())
            QVERIFY2(forbidden.contains(u"missing_permission"_s), title.constData());
    }
}

void TestOpenApi::gitopsRoutesAreOmittedWhenDisabled()
{
    m_fixture.reset();
    {
        BrokerFixture fixture;
        const QJsonObject paths =
            fixture.get(u"/api/v1/openapi.json"_s, {}).object().value("paths"_L1).toObject();
        QVERIFY(paths.contains(u"/api/v1/requests"_s));
        QVERIFY(!paths.contains(u"/api/v1/argocd-endpoints"_s));
    }
    initTestCase();
}

void TestOpenApi::openApiDocumentIsCacheableByEtag()
{
    const QString path = u"/api/v1/openapi.json"_s;
    const Reply whole = m_fixture->get(path, {});
    const QByteArray tag = whole.header("etag");
    QVERIFY(tag.startsWith('"') && tag.size() > 10);
    QCOMPARE(whole.header("cache-control"), "no-cache"_ba);
    for (const QByteArray &known : {tag, "W/" + tag, "\"x\", " + tag, "*"_ba}) {
        const Reply same = m_fixture->call("GET", path, {}, {}, {{"If-None-Match", known}});
        QCOMPARE(same.status, 304);
        QVERIFY(same.body.isEmpty());
        QCOMPARE(same.header("etag"), tag);
        // A 304 has no length, and the connection must still work after it.
        QCOMPARE(m_fixture->get(u"/healthz"_s, {}).status, 200);
    }
    const Reply other = m_fixture->call("GET", path, {}, {}, {{"If-None-Match", "\"x\""}});
    QCOMPARE(other.status, 200);
    QCOMPARE(other.body, whole.body);
    QCOMPARE(m_fixture->call("HEAD", path, {}).header("etag"), tag);
}

void TestOpenApi::everyDescriptionFileIsEmbedded()
{
    const QString folder = test::sourceRoot() + u"/server/openapi/description"_s;
    const QStringList names = QDir(folder).entryList({u"*.json"_s}, QDir::Files);
    QCOMPARE(QDir(u":/openapi"_s).entryList(QDir::Files), names);
    QVERIFY(names.size() > 5);
}

void TestOpenApi::everySchemaHasValidExamples()
{
    const QJsonObject schemas = embeddedDescription().schemas;
    QCOMPARE(m_document.value("components"_L1).toObject().value("schemas"_L1).toObject(),
             openapi::openSchemas(schemas));
    for (const QString &name : schemas.keys()) {
        const QJsonObject document = openapi::schemaDocument(embeddedDescription(), name);
        const codec::JsonSchema schema(QJsonDocument(document).toJson());
        const QJsonArray examples = schemas.value(name).toObject().value("examples"_L1).toArray();
        QVERIFY2(!examples.isEmpty(), qPrintable(name));
        for (const QJsonValue example : examples) {
            if (example.isString())
                continue;
            const auto fits = fit(schema, example);
            QVERIFY2(fits, qPrintable(name + (fits ? u""_s : fits.error().details[0].pointer)));
        }
    }
}

/// Generators build the type name of a field from the names of schema and field. Go generators also
/// add a function `NewName` for each schema. Another schema with such a name breaks the generated
/// client.
void TestOpenApi::schemaNamesDoNotClashInGeneratedCode()
{
    const QJsonObject schemas = embeddedDescription().schemas;
    for (const QString &name : schemas.keys()) {
        QVERIFY2(!name.startsWith("New"_L1), qPrintable(name));
        for (const QString &member :
             schemas.value(name).toObject().value("properties"_L1).toObject().keys()) {
            QString joined = name;
            for (const QString &word : member.split(u'_'))
                joined += word.left(1).toUpper() + word.mid(1);
            QVERIFY2(!schemas.contains(joined), qPrintable(joined));
        }
    }
}

/// Go generators give each member the methods `GetName`, `GetNameOk` and `SetName`, and an optional
/// one `HasName`. A member with such a name keeps the client from compiling.
void TestOpenApi::memberNamesDoNotClashWithGeneratedAccessors()
{
    const QJsonObject schemas = embeddedDescription().schemas;
    for (const QString &name : schemas.keys()) {
        const QJsonObject schema = schemas.value(name).toObject();
        const QStringList members = schema.value("properties"_L1).toObject().keys();
        for (const QString &member : members) {
            QStringList methods{u"get_"_s + member, u"get_%1_ok"_s.arg(member), u"set_"_s + member};
            if (!schema.value("required"_L1).toArray().contains(member))
                methods.append(u"has_"_s + member);
            for (const QString &method : methods)
                QVERIFY2(!members.contains(method), qPrintable(name + u'.' + method));
        }
    }
}

/// Some generators forbid additional fields if the schema does not allow them explicitly.
void TestOpenApi::responseSchemasAllowAdditionalProperties()
{
    int seen = 0;
    const std::function<void(const QJsonValue &)> check = [&](const QJsonValue &value) {
        const QJsonObject object = value.toObject();
        if (object.value("properties"_L1).isObject()) {
            QCOMPARE(object.value("additionalProperties"_L1), QJsonValue(true));
            ++seen;
        }
        for (const QJsonValue inner : object)
            check(inner);
    };
    const QJsonObject published =
        m_document.value("components"_L1).toObject().value("schemas"_L1).toObject();
    for (const auto &[title, operation] : embeddedDescription().operations) {
        for (const auto &[status, response] : operation.responses) {
            if (response.isEmpty())
                continue;
            const QString name = response.endsWith("[]"_L1) ? response.chopped(2) : response;
            const QJsonObject parts = openapi::schemaDocument(embeddedDescription(), name)
                                          .value("components"_L1)
                                          .toObject()
                                          .value("schemas"_L1)
                                          .toObject();
            for (const QString &part : parts.keys())
                check(published.value(part));
        }
    }
    QVERIFY(seen > 50);
}

/// The schemas reject every value that the body readers reject. Base64 is the exception, because
/// JSON Schema does not check it.
void TestOpenApi::bodySchemasMatchRequestParsers()
{
    int refused = 0;
    for (const http::Route &route : m_fixture->application->routes()) {
        const QByteArray title = titleOf(route);
        const auto body = test::bodies().find(title);
        QCOMPARE(body != test::bodies().end(), route.bodySchema != nullptr);
        if (!route.bodySchema)
            continue;
        QVERIFY2(fit(*route.bodySchema, body->second.valid), title.constData());
        for (const test::BodyMember &member : body->second.members) {
            const auto name = QLatin1StringView(member.name);
            QJsonObject without = body->second.valid;
            without.remove(name);
            if (member.isRequired)
                QVERIFY2(!fit(*route.bodySchema, without),
                         (title + " without " + member.name).constData());
            for (const QJsonValue &wrong : test::wrongFor(member.kind)) {
                if (member.kind == MemberKind::Base64 && wrong.isString())
                    continue;
                // MemberKind::List covers lists of objects and lists of texts.
                QJsonObject object = body->second.valid;
                object.insert(name, wrong);
                // Some schemas also accept an empty text as project.
                const bool isLoose = member.kind == MemberKind::Uuid && wrong.isString() &&
                                     qstrcmp(member.name, "project_id") == 0;
                if (isLoose)
                    continue;
                QVERIFY2(!fit(*route.bodySchema, object),
                         (title + ' ' + QJsonDocument(object).toJson()).constData());
                ++refused;
            }
        }
        QJsonObject unknown = body->second.valid;
        unknown.insert(u"surprise"_s, 1);
        QCOMPARE(bool(fit(*route.bodySchema, unknown)), body->second.isLenient);
    }
    QVERIFY(refused > 500);
}

/// std::regex uses stack space for long texts, and the client chooses the length.
void TestOpenApi::bodySchemasAvoidExpensiveKeywords()
{
    std::set<QString> keywords;
    for (const auto &[title, operation] : embeddedDescription().operations) {
        if (!operation.body.isEmpty())
            gatherKeywords(openapi::schemaDocument(embeddedDescription(), operation.body),
                           keywords);
    }
    QVERIFY(keywords.contains(u"format uuid"_s));
    for (const QString &costly : {u"pattern"_s, u"patternProperties"_s, u"uniqueItems"_s,
                                  u"format date"_s, u"format time"_s, u"format date-time"_s})
        QVERIFY2(!keywords.contains(costly), qPrintable(costly));
}

/// ResponseCheck checks every response in these tests, so it must find deviations from the
/// description.
void TestOpenApi::responsesAreValidated()
{
    const test::ResponseCheck check(m_fixture->application->routes());
    const test::Call call{.path = u"/api/v1/permissions"_s};
    const auto errorTextOf = [&](int status, const QByteArray &body, const QByteArray &media) {
        return check.errorTextOf(
            call, {.status = status, .headers = {{"content-type"_ba, media}}, .body = body});
    };
    const QByteArray good = R"([{"key":"a","group":"b","description":"c"}])";
    QCOMPARE(errorTextOf(200, good, "application/json"), QString());
    QVERIFY(!errorTextOf(201, good, "application/json").isEmpty());
    QVERIFY(!errorTextOf(200, good, "text/html").isEmpty());
    QVERIFY(!errorTextOf(200, R"([{"key":"a","group":"b"}])", "application/json").isEmpty());
    QVERIFY(!errorTextOf(200, QByteArray(good).replace("]", ",{}]"), "application/json").isEmpty());
    QVERIFY(!errorTextOf(200, R"([{"key":"a","group":"b","description":"c","more":1}])",
                         "application/json")
                 .isEmpty());
    const test::Call listRoles{.path = u"/api/v1/roles"_s};
    Reply roles = m_fixture->get(listRoles.path, u"admin"_s);
    roles.body.replace("Z\"", "\"");
    QVERIFY(check.errorTextOf(listRoles, roles).contains("/created_at"_L1));
    const Reply refused = m_fixture->get(call.path, {});
    QCOMPARE(refused.status, 401);
    const QByteArray problem = "application/problem+json";
    QCOMPARE(errorTextOf(401, refused.body, problem), QString());
    QVERIFY(!errorTextOf(418, refused.body, problem).isEmpty());
    QVERIFY(!errorTextOf(401,
                         QByteArray(refused.body).replace("\"unauthenticated\"", "\"not_found\""),
                         problem)
                 .isEmpty());
    // An unknown path returns this 404. An existing route may return it only if its description
    // lists it.
    const QByteArray missing = m_fixture->get(u"/api/v1/nothing"_s, {}).body;
    QVERIFY(!errorTextOf(404, missing, problem).isEmpty());
}

void TestOpenApi::ndjsonExportLinesAreValidated()
{
    const test::ResponseCheck check(m_fixture->application->routes());
    const auto errorTextOf = [&](const QByteArray &lines) {
        return check.errorTextOf({.path = u"/api/v1/audit-events"_s},
                                 {.status = 200,
                                  .headers = {{"content-type"_ba, "application/x-ndjson"_ba}},
                                  .body = lines});
    };
    const QByteArray line = m_fixture
                                ->call("GET", u"/api/v1/audit-events?limit=1"_s, u"auditor"_s, {},
                                       {{"Accept"_ba, "application/x-ndjson"_ba}})
                                .body;
    QVERIFY(line.contains("\"position\""));
    QCOMPARE(errorTextOf(line + line), QString());
    QVERIFY(!errorTextOf(line + "{}\n").isEmpty());
    QVERIFY(!errorTextOf(QByteArray(line).replace("\"position\"", "\"place\"")).isEmpty());
}

void TestOpenApi::responseHeadersAreDocumented()
{
    const auto responses = [&](const QString &path) {
        const QJsonObject paths = m_document.value("paths"_L1).toObject();
        return paths.value(path).toObject().value("post"_L1).toObject().value("responses"_L1);
    };
    const auto headers = [&](const QString &path, const QString &status) {
        const QJsonObject response = responses(path).toObject().value(status).toObject();
        return response.value("headers"_L1).toObject().keys();
    };
    const QStringList rate{u"RateLimit"_s, u"RateLimit-Policy"_s};
    QCOMPARE(headers(u"/api/v1/requests"_s, u"201"_s),
             QStringList({u"Idempotency-Replayed"_s, u"Location"_s}) + rate);
    QCOMPARE(headers(u"/api/v1/requests"_s, u"429"_s), rate + QStringList{u"Retry-After"_s});
    // The response has a secret and is never replayed.
    QCOMPARE(headers(u"/api/v1/agents"_s, u"201"_s), QStringList{u"Location"_s} + rate);
    QCOMPARE(headers(u"/api/v1/auth/login"_s, u"429"_s), QStringList{u"Retry-After"_s});
    QCOMPARE(headers(u"/api/v1/agents/{id}/jobs/claim"_s, u"200"_s), QStringList());
}

void TestOpenApi::apiReferencePageMatchesOpenApiDocument()
{
    const QByteArray page = openapi::apiPage(m_document).trimmed();
    const bool isCurrent = test::sourceText(u"docs/api.md"_s).toUtf8().trimmed() == page;
    QVERIFY2(isCurrent, "run: sb-server openapi --markdown > docs/api.md");
    const auto outputOf = [](const QStringList &arguments) {
        QProcess program;
        program.start(qEnvironmentVariable("SB_BINARY_DIR") + u"/sb-server"_s, arguments);
        if (!program.waitForFinished(test::deadlineMs) || program.exitCode() != 0)
            return QByteArray();
        return program.readAllStandardOutput().trimmed();
    };
    QCOMPARE(outputOf({u"openapi"_s, u"--markdown"_s}), page);
    // The server inside of a test knows no commit.
    QJsonObject printed = QJsonDocument::fromJson(outputOf({u"openapi"_s})).object();
    QJsonObject info = printed.value("info"_L1).toObject();
    info.insert(u"x-commit"_s, QString());
    printed.insert(u"info"_s, info);
    QCOMPARE(printed, m_document);
}

QTEST_GUILESS_MAIN(TestOpenApi)
#include "tst_openapi.moc"
