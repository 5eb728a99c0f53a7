// Requests over HTTP: parsing and validation of the input, and the JSON of the answers.
#include "server/platform/rest/routes.h"
#include "server/requests/query/request_watch.h"
#include "server/requests/routes.h"
#include "server/requests/submit/request_undo.h"
#include "tests/support/services/request_fixture.h"

#include <algorithm>

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using core::ErrorCode;
using http::Method;
using test::RequestFixture;
namespace paths = contract::routes;

namespace {

struct HandlerFixture : RequestFixture
{
    HandlerFixture()
    {
        addSubmitRoutes(routes, submission, requestUndo, query, pagesUrl);
        addRequestQueryRoutes(routes, query, explainer, timeline, watch, pagesUrl);
        addDecisionRoutes(routes, decision, query, pagesUrl);
        addRevealRoutes(routes, reveal);
    }

    /// Calls the handler of a route. Returns the error that ended the call, as the pipeline does.
    core::Result<http::Response> handle(Method method, const char *path,
                                        const http::Request &input) const
    {
        const auto route = std::ranges::find_if(routes.table, [&](const http::Route &one) {
            return one.method == method && one.path == path;
        });
        try {
            return route->handler(input);
        } catch (const http::Refusal &refusal) {
            return core::failure(refusal.error());
        }
    }

    const QString pagesUrl;
    services::RequestUndo requestUndo{unitOfWork, submission};
    services::RequestWatch watch{unitOfWork, {1, 1}, {1, 1}};
    handlers::Routes routes;
    QUuid dora = addUser(u"Dora"_s, {u"developer"_s});
    QUuid abe = addUser(u"Abe"_s, {u"approver"_s});

    http::Request request(const QUuid &user, const QByteArray &body = {}, const QUuid &id = {})
    {
        return {.method = Method::Post,
                .path = "/api/v1/requests",
                .pathArguments = {{u"id"_s, id.toString(QUuid::WithoutBraces)}},
                .body = body,
                .call = as(user)};
    }
};

QJsonObject objectOf(const core::Result<http::Response> &response)
{
    return response ? QJsonDocument::fromJson(response->body).object() : QJsonObject{};
}

QByteArray patchBody(const QByteArray &members)
{
    return R"({"target_provider_type":"file","target_secret_ref":"app/db","justification":"because")" +
           members + "}";
}

QByteArray textOf(const QUuid &id)
{
    return id.toByteArray(QUuid::WithoutBraces);
}

} // namespace

class TestRequestRoutes : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void submitReturnsRequestWithoutValues();
    void emptyUnicodeAndBinaryValuesAreStored();
    void nullFieldsAreTreatedAsAbsent();
    void malformedBodiesAreRejected_data();
    void malformedBodiesAreRejected();
    void suppliedUserIdMustMatchAuthenticatedUser_data();
    void suppliedUserIdMustMatchAuthenticatedUser();
    void rejectNeedsReasonAndApproveReturnsJobId();
    void listSupportsFiltersAndPagination();
    void invalidQueryParametersAreRejected_data();
    void invalidQueryParametersAreRejected();
    void explainAndTimelineShowDetailsOnlyToAuthorizedUsers();
    void getRevealsValueOnceAndHeadDoesNotConsumeIt();
};

void TestRequestRoutes::submitReturnsRequestWithoutValues()
{
    HandlerFixture fixture;
    const auto made = fixture.handle(
        Method::Post, paths::requests,
        fixture.request(fixture.dora, patchBody(R"(,"key_values":{"A":"canary-1"})")));
    QVERIFY2(made, qPrintable(made ? QString() : made.error().message));
    QCOMPARE(made->status, 201);
    QVERIFY(!made->body.contains("canary"));
    const QJsonObject object = objectOf(made);
    for (const char *key : {"id",
                            "requester_id",
                            "requester_name",
                            "requester_email",
                            "type",
                            "justification",
                            "status",
                            "workflow_id",
                            "policy_id",
                            "target_provider_type",
                            "target_provider_config",
                            "target_secret_ref",
                            "target_keys",
                            "target_scope",
                            "location",
                            "required_approvals",
                            "approve_count",
                            "may_decide",
                            "warnings",
                            "expires_at",
                            "created_at",
                            "updated_at"})
        QVERIFY2(object.contains(QLatin1StringView(key)), key);
    for (const char *key : {"approvals", "job_id", "reject_reason", "failure_reason"})
        QVERIFY2(!object.contains(QLatin1StringView(key)), key);
    QCOMPARE(object.value(u"status"_s).toString(), u"pending"_s);
    QCOMPARE(object.value(u"target_scope"_s).toObject(),
             (QJsonObject{{u"project_id"_s, u""_s}, {u"environment"_s, u""_s}}));
    QCOMPARE(object.value(u"target_keys"_s).toArray(), QJsonArray{u"A"_s});
    QVERIFY(object.value(u"created_at"_s).toString().endsWith(u'Z'));
}

void TestRequestRoutes::emptyUnicodeAndBinaryValuesAreStored()
{
    HandlerFixture fixture;
    QVERIFY(fixture.handle(
        Method::Post, paths::requests,
        fixture.request(
            fixture.dora,
            patchBody(R"(,"key_values":{"E":"","U":"\u00e4"},"key_values_b64":{"B":"AP8="})")
                .replace("file", "kubernetes"))));
    QCOMPARE(
        fixture.value(
            "SELECT string_agg(key_name || byte_length, ',' ORDER BY key_name) FROM secret_wraps"),
        u"B2,E0,U2"_s);
    const auto twice = fixture.handle(
        Method::Post, paths::requests,
        fixture.request(fixture.dora,
                        patchBody(R"(,"key_values":{"A":"1"},"key_values_b64":{"A":"AA=="})")));
    QCOMPARE(twice.error().code, ErrorCode::InvalidValue);
}

void TestRequestRoutes::nullFieldsAreTreatedAsAbsent()
{
    HandlerFixture fixture;
    const auto made = fixture.handle(
        Method::Post, paths::requestsRead,
        fixture.request(fixture.dora, patchBody(R"(,"cluster_name":null,"environment":null,)"
                                                R"("project_id":null,"target_keys":null)")));
    QVERIFY2(made, qPrintable(made ? QString() : made.error().message));
}

void TestRequestRoutes::malformedBodiesAreRejected_data()
{
    QTest::addColumn<QByteArray>("body");
    QTest::addColumn<ErrorCode>("code");
    QTest::newRow("empty") << QByteArray() << ErrorCode::InvalidJson;
    QTest::newRow("array") << QByteArray("[]") << ErrorCode::InvalidField;
    QTest::newRow("unknown member")
        << patchBody(R"(,"key_values":{"A":"1"},"keyvalues":{})") << ErrorCode::InvalidField;
    QTest::newRow("number as value")
        << patchBody(R"(,"key_values":{"A":1})") << ErrorCode::InvalidField;
    QTest::newRow("null as value")
        << patchBody(R"(,"key_values":{"A":null})") << ErrorCode::InvalidField;
    QTest::newRow("not base64") << patchBody(R"(,"key_values_b64":{"A":"AP8"})")
                                << ErrorCode::InvalidField;
    QTest::newRow("values as list")
        << patchBody(R"(,"key_values":["A"])") << ErrorCode::InvalidField;
    QTest::newRow("no values") << patchBody("") << ErrorCode::InvalidValue;
    QTest::newRow("malformed project")
        << patchBody(R"(,"key_values":{"A":"1"},"project_id":"shop")") << ErrorCode::InvalidField;
    QTest::newRow("no target") << QByteArray(R"({"key_values":{"A":"1"},"justification":"j"})")
                               << ErrorCode::InvalidField;
    QTest::newRow("duplicate key")
        << patchBody(R"(,"key_values":{"A":"1","A":"2"})") << ErrorCode::InvalidJson;
}

void TestRequestRoutes::malformedBodiesAreRejected()
{
    QFETCH(QByteArray, body);
    QFETCH(ErrorCode, code);
    HandlerFixture fixture;
    const auto refused =
        fixture.handle(Method::Post, paths::requests, fixture.request(fixture.dora, body));
    QVERIFY(!refused);
    if (body == "[]")
        QVERIFY(refused.error().code == code || refused.error().code == ErrorCode::InvalidJson);
    else
        QCOMPARE(refused.error().code, code);
    QCOMPARE(fixture.count("access_requests"), 0);
}

void TestRequestRoutes::suppliedUserIdMustMatchAuthenticatedUser_data()
{
    QTest::addColumn<bool>("own");
    QTest::newRow("own") << true;
    QTest::newRow("another's") << false;
}

void TestRequestRoutes::suppliedUserIdMustMatchAuthenticatedUser()
{
    QFETCH(bool, own);
    HandlerFixture fixture;
    const auto claimed = [&](const QUuid &self) {
        return textOf(own ? self : QUuid::createUuid()).toUpper();
    };
    const auto check = [&](const core::Result<http::Response> &response) {
        return own ? response.has_value()
                   : !response && response.error().code == ErrorCode::IdentityMismatch;
    };
    QVERIFY(check(fixture.handle(
        Method::Post, paths::requestsRead,
        fixture.request(fixture.dora,
                        patchBody(",\"requester_id\":\"" + claimed(fixture.dora) + "\"")))));
    const QUuid first = fixture.submitted(fixture.dora, RequestFixture::aRead());
    const QUuid second = fixture.submitted(fixture.dora, RequestFixture::aRead());
    const QUuid third = fixture.submitted(fixture.dora, RequestFixture::aRead());
    QVERIFY(check(fixture.handle(
        Method::Post, paths::requestApprove,
        fixture.request(fixture.abe, "{\"approver_id\":\"" + claimed(fixture.abe) + "\"}",
                        first))));
    QVERIFY(check(fixture.handle(
        Method::Post, paths::requestReject,
        fixture.request(fixture.abe,
                        "{\"reason\":\"no\",\"approver_id\":\"" + claimed(fixture.abe) + "\"}",
                        second))));
    QVERIFY(check(fixture.handle(
        Method::Post, paths::requestCancel,
        fixture.request(fixture.dora, "{\"actor_id\":\"" + claimed(fixture.dora) + "\"}", third))));
    http::Request list = fixture.request(fixture.dora, {}, first);
    list.query = {{u"user_id"_s, QString::fromLatin1(claimed(fixture.dora))}};
    QVERIFY(check(fixture.handle(Method::Get, paths::requestWraps, list)));
}

void TestRequestRoutes::rejectNeedsReasonAndApproveReturnsJobId()
{
    HandlerFixture fixture;
    const QUuid id = fixture.submitted(fixture.dora, RequestFixture::aPatch());
    QCOMPARE(fixture
                 .handle(Method::Post, paths::requestReject,
                         fixture.request(fixture.abe, R"({"reason":"  "})", id))
                 .error()
                 .code,
             ErrorCode::InvalidValue);
    QCOMPARE(
        fixture.handle(Method::Post, paths::requestReject, fixture.request(fixture.abe, "{}", id))
            .error()
            .code,
        ErrorCode::InvalidField);
    const auto approved =
        fixture.handle(Method::Post, paths::requestApprove, fixture.request(fixture.abe, {}, id));
    QVERIFY(approved);
    QCOMPARE(objectOf(approved).value(u"status"_s).toString(), u"approved"_s);
    QVERIFY(objectOf(approved).contains(u"job_id"_s));
    const QJsonObject seen = objectOf(
        fixture.handle(Method::Get, paths::request, fixture.request(fixture.dora, {}, id)));
    QCOMPARE(seen.value(u"approvals"_s).toArray().size(), 1);
    http::Request malformed = fixture.request(fixture.dora);
    malformed.pathArguments = {{u"id"_s, u"{x}"_s}};
    QCOMPARE(fixture.handle(Method::Get, paths::request, malformed).error().code,
             ErrorCode::InvalidId);
    QCOMPARE(fixture
                 .handle(Method::Get, paths::request,
                         fixture.request(fixture.dora, {}, QUuid::createUuid()))
                 .error()
                 .code,
             ErrorCode::NotFound);
}

void TestRequestRoutes::listSupportsFiltersAndPagination()
{
    HandlerFixture fixture;
    const QUuid shop = fixture.addProject(u"shop"_s, {u"prod"_s});
    for (int number = 0; number < 5; ++number)
        (void)fixture.submitted(fixture.dora, RequestFixture::aRead());
    fixture.addTarget(u"prod"_s);
    auto inShop = RequestFixture::aPatch();
    inShop.projectId = shop;
    inShop.environment = u"prod"_s;
    const QUuid patch = fixture.submitted(fixture.dora, inShop);
    const auto listed = [&](const QUuid &user,
                            const std::vector<std::pair<QString, QString>> &query) {
        http::Request request = fixture.request(user);
        request.query = query;
        const auto response = fixture.handle(Method::Get, paths::requests, request);
        return response ? QJsonDocument::fromJson(response->body).array().size() : -1;
    };
    QCOMPARE(listed(fixture.dora, {}), 6);
    QCOMPARE(listed(fixture.dora, {{u"type"_s, u"patch"_s}}), 1);
    QCOMPARE(listed(fixture.dora, {{u"project_id"_s, shop.toString(QUuid::WithoutBraces)},
                                   {u"environment"_s, u"prod"_s}}),
             1);
    QCOMPARE(listed(fixture.dora, {{u"status"_s, u"approved"_s}}), 0);
    QCOMPARE(listed(fixture.dora, {{u"may_decide"_s, u"true"_s}}), 0);
    QCOMPARE(listed(fixture.abe, {{u"may_decide"_s, u"true"_s}}), 6);
    QCOMPARE(listed(fixture.abe, {{u"requester_id"_s, fixture.abe.toString(QUuid::WithoutBraces)}}),
             0);
    QCOMPARE(listed(fixture.dora, {{u"since"_s, u"2999-01-01T00:00:00Z"_s}}), 0);
    QCOMPARE(listed(fixture.dora, {{u"until"_s, u"2999-01-01T00:00:00+05:30"_s}}), 6);
    const QUuid sam = fixture.addUser(u"Sam"_s, {u"developer"_s});
    QCOMPARE(listed(sam, {}), 0);
    const QString begun = patch.toString(QUuid::WithoutBraces).first(12);
    QCOMPARE(listed(fixture.dora, {{u"id_prefix"_s, begun}}), 1);
    QCOMPARE(listed(sam, {{u"id_prefix"_s, begun}}), 0);
    QCOMPARE(listed(fixture.addUser(u"Audrey"_s, {u"auditor"_s}), {}), 6);
    const QUuid olga = fixture.addUser(u"Olga"_s);
    fixture.grant(olga, u"approver"_s, "{\"project_id\": \"" + textOf(shop) + "\"}");
    QCOMPARE(listed(olga, {}), 1);

    http::Request page = fixture.request(fixture.dora);
    page.query = {{u"limit"_s, u"4"_s}};
    const auto first = fixture.handle(Method::Get, paths::requests, page);
    QCOMPARE(QJsonDocument::fromJson(first->body).array().size(), 4);
    QCOMPARE(first->headers.size(), 1U);
    const QByteArray link = first->headers.front().second;
    QVERIFY(link.startsWith("</api/v1/requests?limit=4&cursor=") &&
            link.endsWith(">; rel=\"next\""));
    const qsizetype from = link.indexOf("cursor=") + 7;
    page.query.emplace_back(u"cursor"_s,
                            QString::fromLatin1(link.mid(from, link.indexOf('>') - from)));
    const auto second = fixture.handle(Method::Get, paths::requests, page);
    QCOMPARE(QJsonDocument::fromJson(second->body).array().size(), 2);
    QVERIFY(second->headers.empty());
}

void TestRequestRoutes::invalidQueryParametersAreRejected_data()
{
    QTest::addColumn<QString>("name");
    QTest::addColumn<QString>("value");
    QTest::newRow("limit 0") << u"limit"_s << u"0"_s;
    QTest::newRow("limit 1001") << u"limit"_s << u"1001"_s;
    QTest::newRow("limit text") << u"limit"_s << u"ten"_s;
    QTest::newRow("cursor") << u"cursor"_s << u"abc"_s;
    QTest::newRow("requester") << u"requester_id"_s << u"me"_s;
    QTest::newRow("project") << u"project_id"_s << u"{x}"_s;
    QTest::newRow("since") << u"since"_s << u"yesterday"_s;
    QTest::newRow("may_decide") << u"may_decide"_s << u"1"_s;
}

void TestRequestRoutes::invalidQueryParametersAreRejected()
{
    QFETCH(QString, name);
    QFETCH(QString, value);
    HandlerFixture fixture;
    http::Request request = fixture.request(fixture.dora);
    request.query = {{name, value}};
    const auto refused = fixture.handle(Method::Get, paths::requests, request);
    QVERIFY(!refused);
    QCOMPARE(refused.error().code, ErrorCode::InvalidQuery);
    QCOMPARE(refused.error().details.at(0).pointer, name);
}

void TestRequestRoutes::explainAndTimelineShowDetailsOnlyToAuthorizedUsers()
{
    HandlerFixture fixture;
    const QUuid id =
        fixture.submitted(fixture.dora, RequestFixture::aPatch({{u"K"_s, "canary-2"}}));
    const QJsonObject explained = objectOf(
        fixture.handle(Method::Get, paths::requestExplain, fixture.request(fixture.dora, {}, id)));
    QCOMPARE(explained.value(u"votes"_s).toObject(),
             (QJsonObject{{u"required"_s, 1}, {u"approve"_s, 0}, {u"reject"_s, 0}}));
    QCOMPARE(explained.value(u"eligible_approvers"_s).toArray().size(), 1);
    QCOMPARE(explained.value(u"eligible_approvers"_s)
                 .toArray()
                 .at(0)
                 .toObject()
                 .value(u"via_role"_s)
                 .toString(),
             u"approver"_s);
    QCOMPARE(
        explained.value(u"considered"_s).toArray().at(0).toObject().value(u"outcome"_s).toString(),
        u"matched"_s);
    QCOMPARE(explained.value(u"agents"_s).toObject().value(u"live"_s).toInt(-1), 0);
    QCOMPARE(explained.value(u"warnings"_s).toArray(), QJsonArray{u"no_live_agent"_s});
    fixture.sql("UPDATE policy_rules SET enabled = false; DELETE FROM user_roles WHERE role_id = "
                "(SELECT id FROM roles WHERE name = 'approver')");
    const QJsonArray warnings = objectOf(fixture.handle(Method::Get, paths::requestExplain,
                                                        fixture.request(fixture.dora, {}, id)))
                                    .value(u"warnings"_s)
                                    .toArray();
    QVERIFY(warnings.contains(u"rules_changed"_s));
    QVERIFY(warnings.contains(u"quorum_unreachable"_s));

    // Rows that only share the correlation id do not belong to the timeline.
    fixture.sql("INSERT INTO audit_events (actor, action, resource, status, correlation_id) VALUES "
                "('user:x', 'auth.login', 'auth:login', 'success', '" +
                textOf(id) + "')");
    QVERIFY(
        fixture.handle(Method::Post, paths::requestCancel, fixture.request(fixture.dora, {}, id)));
    const auto timelineResponse =
        fixture.handle(Method::Get, paths::requestTimeline, fixture.request(fixture.dora, {}, id));
    QVERIFY(timelineResponse);
    QVERIFY(!timelineResponse->body.contains("canary"));
    QStringList types;
    for (const QJsonValue &event : QJsonDocument::fromJson(timelineResponse->body).array())
        types.append(event.toObject().value(u"type"_s).toString());
    QCOMPARE(types, (QStringList{u"request.submit"_s, u"wrap.create"_s, u"request.cancel"_s}));
    const QUuid sam = fixture.addUser(u"Sam"_s, {u"developer"_s});
    QCOMPARE(fixture.handle(Method::Get, paths::requestTimeline, fixture.request(sam, {}, id))
                 .error()
                 .code,
             ErrorCode::NotFound);
    QCOMPARE(fixture.handle(Method::Get, paths::requestExplain, fixture.request(sam, {}, id))
                 .error()
                 .code,
             ErrorCode::NotFound);
}

void TestRequestRoutes::getRevealsValueOnceAndHeadDoesNotConsumeIt()
{
    HandlerFixture fixture;
    const QUuid id = fixture.submitted(fixture.dora, RequestFixture::aRead());
    const QUuid wrap = fixture.postWrap(id, u"K"_s, "value");
    fixture.complete(id);
    http::Request request = fixture.request(fixture.dora, {}, id);
    request.pathArguments.emplace_back(u"wrap_id"_s, wrap.toString(QUuid::WithoutBraces));
    request.method = Method::Head;
    QVERIFY(fixture.handle(Method::Get, paths::requestWrap, request));
    request.method = Method::Get;
    const auto revealed = fixture.handle(Method::Get, paths::requestWrap, request);
    QVERIFY(revealed);
    QVERIFY(revealed->secretBody);
    const QJsonObject object = objectOf(revealed);
    QCOMPARE(object.value(u"value"_s).toString(), u"dmFsdWU="_s);
    QCOMPARE(object.value(u"byte_length"_s).toInt(), 5);
    QCOMPARE(object.value(u"algorithm"_s).toString(), u"AES-256-GCM"_s);
    QCOMPARE(object.value(u"content_hash"_s).toString().size(), 64);
    QCOMPARE(fixture.handle(Method::Post, paths::requestWrapConsume, request).error().code,
             ErrorCode::WrapConsumed);
    QCOMPARE(fixture.handle(Method::Get, paths::requestWrap, request).error().code,
             ErrorCode::WrapConsumed);
    const QJsonArray list =
        QJsonDocument::fromJson(
            fixture.handle(Method::Get, paths::requestWraps, fixture.request(fixture.dora, {}, id))
                ->body)
            .array();
    QCOMPARE(list.at(0).toObject().value(u"consumed"_s).toBool(), true);
}

QTEST_GUILESS_MAIN(TestRequestRoutes)
#include "tst_request_routes.moc"
