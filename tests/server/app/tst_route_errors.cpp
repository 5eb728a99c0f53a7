// Invalid input on every route: the response names the invalid part, and the data stays unchanged.
#include "server/app/exception_response.h"
#include "server/platform/database/database.h"
#include "server/platform/database/storage_error.h"
#include "server/platform/http/router.h"
#include "tests/server/app/route_bodies.h"
#include "tests/support/broker/broker_fixture.h"

#include <new>
#include <stdexcept>

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::bodies;
using test::bodiless;
using test::BodyMember;
using test::BrokerFixture;
using test::Reply;
using test::wrongFor;

namespace {

QByteArray textOf(const QJsonObject &object)
{
    return QJsonDocument(object).toJson(QJsonDocument::Compact);
}

QByteArray titleOf(const http::Route &route)
{
    return http::nameOf(route.method) + " " + route.path;
}

} // namespace

class TestRouteErrors : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void bodyTableCoversEveryWriteRoute();
    void malformedJsonReturns400();
    void wrongMemberTypeReturns400();
    void missingRequiredMemberReturns400();
    void unknownMemberReturns400();
    void malformedPathIdReturns400();
    void unknownQueryParameterReturns400();
    void malformedQueryValueReturns400();
    void wrongMethodReturns405AndUnknownPath404();
    void requestIdIsEchoed();
    void outOfMemoryIsReportedAsRetryable();
    void statementTimeoutIsReportedAsSlownessNotOutage();
    void cleanupTestCase();

private:
    Reply send(const http::Route &route, const QByteArray &body, const QString &badId = {},
               const QString &query = {});
    void checkProblem(const Reply &reply, int status, const QByteArray &what);
    QString fingerprint();

    std::unique_ptr<BrokerFixture> m_fixture;
    BrokerFixture::BenchAgent m_agent;
    QString m_request;
    QString m_fingerprint;
    int m_tried = 0;
};

void TestRouteErrors::initTestCase()
{
    m_fixture = std::make_unique<BrokerFixture>(
        [](config::ServerConfig &config) { config.gitops.enabled = true; });
    m_agent = m_fixture->mintAgent();
    m_request = m_fixture->submitPatch();
    m_fixture->tokenOf(u"admin"_s);
    m_fingerprint = fingerprint();
}

/// Summary of the data that invalid input must not change.
QString TestRouteErrors::fingerprint()
{
    return m_fixture->value(
        "SELECT concat_ws('|', (SELECT string_agg(r::text, ',') FROM access_requests r),"
        "(SELECT count(*) FROM approvals), (SELECT string_agg(w::text, ',') FROM secret_wraps w),"
        "(SELECT count(*) FROM sync_jobs), (SELECT count(*) FROM issued_deks),"
        "(SELECT string_agg(concat(a.id, a.name, a.status, a.public_key), ',') FROM agents a),"
        "(SELECT count(*) FROM idempotency_keys),"
        "(SELECT count(*) FROM audit_events WHERE status = 'success'),"
        "(SELECT string_agg(u::text, ',') FROM users u), (SELECT count(*) FROM sessions),"
        "(SELECT count(*) FROM api_tokens), (SELECT string_agg(r::text, ',') FROM roles r), "
        "(SELECT count(*) FROM user_roles),"
        "(SELECT count(*) FROM argocd_endpoints), (SELECT count(*) FROM gitops_app_mappings))");
}

Reply TestRouteErrors::send(const http::Route &route, const QByteArray &body, const QString &badId,
                            const QString &query)
{
    QString path = QString::fromLatin1(route.path);
    const bool isAgents = route.auth == http::AuthClass::Agent;
    const bool aboutAgent = route.path.startsWith("/api/v1/agents/");
    path.replace(u"{id}"_s, aboutAgent ? m_agent.id : m_request);
    path.replace(QRegularExpression(u"\\{[a-z_]+\\}"_s),
                 badId.isEmpty() ? u"00000000-0000-4000-8000-00000000000a"_s : badId);
    if (!badId.isEmpty() && !isAgents)
        path.replace(aboutAgent ? m_agent.id : m_request, badId);
    client::HttpHeaders headers;
    if (isAgents)
        headers.emplace_back("X-Agent-Secret", m_agent.secret);
    else if (route.auth == http::AuthClass::Scim)
        headers = test::bearer(m_fixture->scimToken());
    else if (route.auth != http::AuthClass::Public)
        headers = test::bearer(m_fixture->tokenOf(u"admin"_s));
    else
        headers.emplace_back("X-Secret-Broker", "1");
    headers.emplace_back("X-Request-Id", "error-" + QByteArray::number(++m_tried));
    return m_fixture->http->send({.method = http::nameOf(route.method),
                                  .path = path + query,
                                  .body = body,
                                  .headers = std::move(headers)});
}

/// Checks the fields of an error response (RFC 9457).
void TestRouteErrors::checkProblem(const Reply &reply, int status, const QByteArray &what)
{
    const QByteArray failureText =
        what + ": " + QByteArray::number(reply.status) + " " + reply.body;
    QVERIFY2(reply.status == status, failureText.constData());
    QVERIFY2(reply.header("content-type") == "application/problem+json", failureText.constData());
    const QJsonObject object = reply.object();
    const QString code = object.value("error"_L1).toString();
    const QString id = u"error-"_s + QString::number(m_tried);
    QVERIFY2(!code.isEmpty(), failureText.constData());
    QCOMPARE(object.value("type"_L1).toString(), u"urn:sb:error:"_s + code);
    QVERIFY2(!object.value("title"_L1).toString().isEmpty(), failureText.constData());
    QCOMPARE(object.value("status"_L1).toInt(), status);
    QVERIFY2(!object.value("detail"_L1).toString().isEmpty(), failureText.constData());
    QCOMPARE(object.value("message"_L1), object.value("detail"_L1));
    QCOMPARE(object.value("instance"_L1).toString(), u"urn:sb:request-id:"_s + id);
    QCOMPARE(object.value("correlation_id"_L1).toString(), id);
    QCOMPARE(reply.header("x-request-id"), id.toLatin1());
}

void TestRouteErrors::bodyTableCoversEveryWriteRoute()
{
    std::size_t known = 0;
    for (const http::Route &route : m_fixture->application->routes()) {
        if (route.method == http::Method::Get || route.method == http::Method::Delete)
            continue;
        const QByteArray title = titleOf(route);
        QVERIFY2(bodies().contains(title) != bodiless().contains(title), title.constData());
        ++known;
    }
    QCOMPARE(known, bodies().size() + bodiless().size());
}

void TestRouteErrors::malformedJsonReturns400()
{
    const std::vector<std::pair<const char *, QByteArray>> broken{
        {"half an object", "{"},
        {"a list", "[]"},
        {"a text", "\"x\""},
        {"a number", "1"},
        {"null", "null"},
        {"trailing comma", R"({"a":1,})"},
        {"trailing bytes", "{} x"},
        {"two objects", "{}{}"},
        {"single quotes", "{'a':1}"},
        {"comment", "{/*x*/}"},
        {"twice the same name", R"({"a":1,"a":1})"},
        {"the same name, escaped", R"({"a":1,"\u0061":1})"},
        {"lone surrogate", R"({"a":"\ud800"})"},
        {"swapped surrogates", R"({"a":"\udc00\ud800"})"},
        {"U+0000", R"({"a":"x\u0000y"})"},
        {"U+0000 in a name", R"({"a\u0000":1})"},
        {"raw control character", "{\"a\":\"x\ny\"}"},
        {"not UTF-8", "{\"a\":\"\xff\xfe\"}"},
        {"overlong UTF-8", "{\"a\":\"\xc0\xaf\"}"},
        {"byte order mark", "\xef\xbb\xbf{}"},
        {"huge number", R"({"a":1e999})"},
        {"NaN", R"({"a":NaN})"},
        {"leading zero", R"({"a":01})"},
        {"33 deep", R"({"a":)" + QByteArray(33, '[') + QByteArray(33, ']') + "}"},
        {"100,000 deep", R"({"a":)" + QByteArray(50'000, '[')},
    };
    for (const http::Route &route : m_fixture->application->routes()) {
        if (!bodies().contains(titleOf(route)))
            continue;
        for (const auto &[name, body] : broken) {
            // Some clients send `null` instead of no body.
            if (body == "null" && bodies().at(titleOf(route)).mayBeEmpty)
                continue;
            const QByteArray what = titleOf(route) + ": " + name;
            const Reply reply = send(route, body);
            checkProblem(reply, 400, what);
            const QString code = reply.error();
            QVERIFY2(code == u"invalid_json" || code == u"invalid_field", what.constData());
        }
        if (!bodies().at(titleOf(route)).mayBeEmpty)
            checkProblem(send(route, {}), 400, titleOf(route) + ": empty");
    }
}

void TestRouteErrors::wrongMemberTypeReturns400()
{
    int rows = 0;
    for (const http::Route &route : m_fixture->application->routes()) {
        const auto body = bodies().find(titleOf(route));
        if (body == bodies().end())
            continue;
        for (const BodyMember &member : body->second.members) {
            for (const QJsonValue &value : wrongFor(member.kind)) {
                QJsonObject object = body->second.valid;
                object.insert(QLatin1StringView(member.name), value);
                const QByteArray text = textOf(object);
                const Reply reply = send(route, text);
                const QByteArray what = titleOf(route) + " " + text;
                checkProblem(reply, 400, what);
                const QByteArray pointer = "\"/" + QByteArray(member.name);
                QVERIFY2(reply.body.contains(pointer), (what + reply.body).constData());
                ++rows;
            }
        }
    }
    QVERIFY(rows > 200);
}

void TestRouteErrors::missingRequiredMemberReturns400()
{
    for (const http::Route &route : m_fixture->application->routes()) {
        const auto body = bodies().find(titleOf(route));
        if (body == bodies().end())
            continue;
        for (const BodyMember &member : body->second.members) {
            if (!member.isRequired)
                continue;
            QJsonObject object = body->second.valid;
            object.remove(QLatin1StringView(member.name));
            const Reply reply = send(route, textOf(object));
            const QByteArray what = titleOf(route) + " without " + member.name;
            checkProblem(reply, 400, what);
            QVERIFY2(reply.body.contains("\"/" + QByteArray(member.name) + "\""), what.constData());
            object.insert(QLatin1StringView(member.name), QJsonValue::Null);
            checkProblem(send(route, textOf(object)), 400, what + " (null)");
        }
    }
}

void TestRouteErrors::unknownMemberReturns400()
{
    for (const http::Route &route : m_fixture->application->routes()) {
        const auto body = bodies().find(titleOf(route));
        if (body == bodies().end() || body->second.isLenient)
            continue;
        QJsonObject object = body->second.valid;
        object.insert(u"~sur/prise"_s, 1);
        const Reply reply = send(route, textOf(object));
        checkProblem(reply, 400, titleOf(route));
        // The pointer uses the escapes of RFC 6901.
        QVERIFY2(reply.body.contains("\"/~0sur~1prise\""), reply.body.constData());
    }
}

void TestRouteErrors::malformedPathIdReturns400()
{
    int rows = 0;
    for (const http::Route &route : m_fixture->application->routes()) {
        // For SCIM, such an ID is only unknown.
        if (!route.path.contains("{") || route.auth == http::AuthClass::Scim ||
            (route.auth == http::AuthClass::Agent && route.path.count("{") == 1))
            continue;
        const auto body = bodies().find(titleOf(route));
        for (const QString &bad :
             {u"1"_s, u"00000000-0000-4000-8000-00000000000"_s,
              u"%7B00000000-0000-4000-8000-00000000000a%7D"_s, u"%27%20OR%201%3D1"_s,
              u"00000000-0000-4000-8000-00000000000g"_s}) {
            const Reply reply = send(
                route, body == bodies().end() ? QByteArray() : textOf(body->second.valid), bad);
            const QByteArray what = titleOf(route) + " " + bad.toLatin1();
            checkProblem(reply, 400, what);
            QVERIFY2(reply.error() == u"invalid_id", (what + reply.body).constData());
            ++rows;
        }
    }
    QVERIFY(rows > 60);
}

void TestRouteErrors::unknownQueryParameterReturns400()
{
    for (const http::Route &route : m_fixture->application->routes()) {
        // Identity providers add parameters of their own.
        if (route.anyQuery && route.path.startsWith("/api/"))
            continue;
        const Reply reply = send(route, {}, {}, u"?surprise=1"_s);
        if (!route.path.startsWith("/api/")) {
            QVERIFY2(reply.status == 200, route.path.constData());
            continue;
        }
        checkProblem(reply, 400, titleOf(route));
        QCOMPARE(reply.error(), u"invalid_query"_s);
        QVERIFY2(reply.body.contains("\"surprise\""), reply.body.constData());
    }
}

void TestRouteErrors::malformedQueryValueReturns400()
{
    // Parameters that are not listed here accept any text.
    const std::map<QString, QString> malformed{
        {u"agent_id"_s, u"x"_s},     {u"correlation_id"_s, u"x"_s}, {u"cursor"_s, u"x"_s},
        {u"job_type"_s, u"bogus"_s}, {u"limit"_s, u"0"_s},          {u"may_decide"_s, u"perhaps"_s},
        {u"offset"_s, u"-1"_s},      {u"project_id"_s, u"x"_s},     {u"request_id"_s, u"x"_s},
        {u"requester_id"_s, u"x"_s}, {u"since"_s, u"yesterday"_s},  {u"status"_s, u"bogus"_s},
        {u"type"_s, u"bogus"_s},     {u"until"_s, u"yesterday"_s},  {u"id_prefix"_s, u"x"_s},
    };
    int rows = 0;
    for (const http::Route &route : m_fixture->application->routes()) {
        for (const QString &name : route.query) {
            const auto value = malformed.find(name);
            if (value == malformed.end())
                continue;
            const QString query = u'?' + name + u'=' + value->second;
            const QByteArray what = titleOf(route) + query.toLatin1();
            const Reply reply = send(route, {}, {}, query);
            checkProblem(reply, 400, what);
            QVERIFY2(reply.error() == u"invalid_query", (what + reply.body).constData());
            ++rows;
        }
    }
    QVERIFY(rows > 40);
}

void TestRouteErrors::wrongMethodReturns405AndUnknownPath404()
{
    for (const http::Route &route : m_fixture->application->routes()) {
        http::Route other = route;
        // Only SCIM has PATCH, and there is no POST below its lists.
        const bool hasPatch = route.auth == http::AuthClass::Scim && route.path.contains("{");
        other.method = hasPatch ? http::Method::Post : http::Method::Patch;
        const Reply wrongMethod = send(other, {});
        checkProblem(wrongMethod, 405, titleOf(other));
        QVERIFY2(wrongMethod.header("allow").contains(http::nameOf(route.method)),
                 titleOf(other).constData());
        other = route;
        other.path += "/";
        checkProblem(send(other, {}), 404, titleOf(other));
        other.path = route.path.toUpper()
                         .replace("ID}", "id}")
                         .replace("{JOB_", "{job_")
                         .replace("{TRUST_", "{trust_")
                         .replace("{NAME}", "{name}")
                         .replace("{WRAP_", "{wrap_")
                         .replace("{TOKEN_", "{token_")
                         .replace("{SESSION_", "{session_");
        checkProblem(send(other, {}), 404, titleOf(other));
    }
    http::Route nowhere;
    for (const QByteArray path : {"/api", "/api/v1", "/api/v1/nothing", "/api/v2/requests",
                                  "/api/v1/requests/read/more/of/it", "/index.html"}) {
        nowhere.path = path;
        checkProblem(send(nowhere, {}), 404, path);
    }
    // Repeated slashes count as one.
    nowhere.path = "//api///v1//users/me";
    QCOMPARE(send(nowhere, {}).status, 200);
}

void TestRouteErrors::requestIdIsEchoed()
{
    const auto idOf = [&](const QByteArray &sent) {
        return m_fixture->http
            ->send({.path = u"/healthz"_s, .headers = {{"X-Request-Id"_ba, sent}}})
            .header("x-request-id");
    };
    QCOMPARE(idOf("abc"), "abc"_ba);
    QCOMPARE(idOf(QByteArray(128, 'x')), QByteArray(128, 'x'));
    static const QRegularExpression made(u"^[0-9a-f]{32}$"_s);
    for (const QByteArray &bad : {""_ba, QByteArray(129, 'x')})
        QVERIFY(made.match(QString::fromLatin1(idOf(bad))).hasMatch());
}

/// Clients retry a call after a 503, but not after a 500.
void TestRouteErrors::outOfMemoryIsReportedAsRetryable()
{
    const core::Error error = app::faultResponse(std::bad_alloc(), {});
    QCOMPARE(error.code, core::ErrorCode::Unavailable);
    QVERIFY(error.retryAfterSeconds >= 1);
    QCOMPARE(app::faultResponse(std::runtime_error("x"), {}).code, core::ErrorCode::Internal);
}

void TestRouteErrors::statementTimeoutIsReportedAsSlownessNotOutage()
{
    const test::TestDatabase db;
    const storage::Database database({.url = db.url});
    core::Error error;
    try {
        storage::Transaction tx(database.connection(), storage::Access::ReadOnly);
        (void)tx.query(u"SELECT set_config('statement_timeout', '1', true)"_s);
        (void)tx.query(u"SELECT FROM pg_sleep(60)"_s);
    } catch (const storage::StorageError &fault) {
        error = app::faultResponse(fault, {});
    }
    QCOMPARE(error.code, core::ErrorCode::Unavailable);
    QCOMPARE(error.retryAfterSeconds, 2);
    QVERIFY2(error.message.contains(u"took too long"), qPrintable(error.message));
}

void TestRouteErrors::cleanupTestCase()
{
    QVERIFY(m_tried > 500);
    QCOMPARE(fingerprint(), m_fingerprint);
    m_fixture.reset();
}

QTEST_GUILESS_MAIN(TestRouteErrors)
#include "tst_route_errors.moc"
