// Typed request API: long pages, and timelines of several requests.
#include "shared/client/await.h"
#include "shared/client/request_api.h"
#include "shared/core/uuid_text.h"
#include "tests/support/fakes/scripted_http_server.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using client::Page;
using test::ScriptedHttpServer;
using test::ScriptedRequest;
using test::ScriptedResponse;

namespace {

/// Returns a request with every member that the server sends.
QJsonObject aRequest(int number)
{
    const QString id = core::toText(QUuid::createUuid());
    const QString time = u"2026-05-04T09:30:00.123456Z"_s;
    return {{u"id"_s, id},
            {u"requester_id"_s, id},
            {u"requester_name"_s, u"Ada"_s},
            {u"type"_s, u"patch"_s},
            {u"justification"_s, QString(4000, u'j')},
            {u"status"_s, u"executed"_s},
            {u"workflow_id"_s, id},
            {u"policy_id"_s, id},
            {u"target_provider_type"_s, u"vault"_s},
            {u"target_provider_config"_s,
             QJsonObject{{u"kvMount"_s, u"kv"_s}, {u"kvPrefix"_s, u"shop"_s}}},
            {u"target_secret_ref"_s, u"db-%1"_s.arg(number)},
            {u"target_keys"_s, QJsonArray{u"A"_s, u"B"_s, u"C"_s, u"D"_s, u"E"_s}},
            {u"target_scope"_s, QJsonObject{{u"project_id"_s, id}, {u"environment"_s, u"prod"_s}}},
            {u"cluster_name"_s, u"eu"_s},
            {u"location"_s,
             QJsonObject{{u"provider_type"_s, u"vault"_s}, {u"effective_ref"_s, u"shop/db"_s}}},
            {u"job_id"_s, id},
            {u"required_approvals"_s, 2},
            {u"approve_count"_s, 2},
            {u"may_decide"_s, false},
            {u"warnings"_s, QJsonArray()},
            {u"expires_at"_s, time},
            {u"created_at"_s, time},
            {u"updated_at"_s, time}};
}

QByteArray textOf(const QJsonArray &array)
{
    return QJsonDocument(array).toJson(QJsonDocument::Compact);
}

ScriptedResponse shortenedPage(const QByteArray &cursor, int remaining)
{
    return {.headers = {{"Link"_ba, "</api/v1/requests?cursor=" + cursor + ">; rel=\"next\""},
                        {"X-Remaining-Limit"_ba, QByteArray::number(remaining)}},
            .body = textOf({aRequest(remaining)})};
}

struct Fixture
{
    explicit Fixture(ScriptedHttpServer::Handler handler) : server(std::move(handler)) {}

    ScriptedHttpServer server;
    client::HttpClient http{client::TransportSettings{}};
    client::BrokerClient broker{http, server.url()};
    client::RequestApi requests{broker};
};

} // namespace

class TestRequestApi : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void readsMaximumSizePage();
    void clientFetchesRestOfPageThatServerCutShort();
    void listFailsIfRestOfShortenedPageCannotBeFetched_data();
    void listFailsIfRestOfShortenedPageCannotBeFetched();
    void readsAllTimelinePages();
    void timelineFailsIfLaterPageFails();
    void refusedVoteIsNotResent();
    void revealIsRetriedWithSameIdempotencyKeyIfResponseIsLost();
    void revealIsNotRetriedIfServerRejectsIt();
    void revealRejectsPageWithOtherKeys();
};

void TestRequestApi::readsMaximumSizePage()
{
    QJsonArray page;
    for (int number = 0; number < 1000; ++number)
        page.append(aRequest(number));
    const QByteArray body = textOf(page);
    Fixture fixture([&](const ScriptedRequest &) { return ScriptedResponse{.body = body}; });
    const auto typed =
        client::await<Page<api::AccessRequest>>([&](QObject *context, auto callback) {
            fixture.requests.list({}, {.limit = 1000}, context, callback);
        });
    QVERIFY2(typed, qPrintable(typed ? QString() : typed.error().toText()));
    QCOMPARE(typed->items.size(), std::size_t(1000));
    // The untyped call that sbctl uses.
    const auto plain = client::await<client::JsonResponse>([&](QObject *context, auto callback) {
        fixture.broker.get(u"/api/v1/requests"_s, {{u"limit"_s, u"1000"_s}}, context, callback);
    });
    QVERIFY2(plain, qPrintable(plain ? QString() : plain.error().toText()));
    QCOMPARE(plain->value.toArray().size(), 1000);
}

void TestRequestApi::clientFetchesRestOfPageThatServerCutShort()
{
    QList<ScriptedResponse> parts{shortenedPage("a", 2), shortenedPage("b", 1),
                                  shortenedPage("c", 0)};
    Fixture fixture([&](const ScriptedRequest &) { return parts.takeFirst(); });
    const auto page = client::await<Page<api::AccessRequest>>([&](QObject *context, auto callback) {
        fixture.requests.list({.search = u"a&b"_s}, {.limit = 3}, context, callback);
    });
    QVERIFY2(page, qPrintable(page ? QString() : page.error().toText()));
    QCOMPARE(page->items.size(), std::size_t(3));
    QCOMPARE(page->items.front().targetSecretRef, u"db-2"_s);
    QCOMPARE(page->items.back().targetSecretRef, u"db-0"_s);
    QCOMPARE(page->nextCursor, u"c"_s);
    QCOMPARE(fixture.server.requests().back().target,
             "/api/v1/requests?search=a%26b&limit=1&cursor=b"_ba);
}

void TestRequestApi::listFailsIfRestOfShortenedPageCannotBeFetched_data()
{
    QTest::addColumn<ScriptedResponse>("rest");
    QTest::newRow("an error") << ScriptedResponse{.status = 403,
                                                  .body = R"({"error":"forbidden"})"};
    QTest::newRow("not a list") << ScriptedResponse{.body = "{}"};
    QTest::newRow("no progress") << shortenedPage("b", 2);
    QTest::newRow("no cursor") << shortenedPage("", 1);
}

void TestRequestApi::listFailsIfRestOfShortenedPageCannotBeFetched()
{
    QFETCH(ScriptedResponse, rest);
    Fixture fixture([&](const ScriptedRequest &request) {
        return request.target.contains("cursor=") ? rest : shortenedPage("a", 2);
    });
    const auto page = client::await<Page<api::AccessRequest>>([&](QObject *context, auto callback) {
        fixture.requests.list({}, {.limit = 3}, context, callback);
    });
    QVERIFY(!page);
    QCOMPARE(std::ssize(fixture.server.requests()), 2);
}

void TestRequestApi::readsAllTimelinePages()
{
    Fixture fixture([](const ScriptedRequest &request) {
        const bool isFirst = !request.target.contains("cursor=");
        ScriptedResponse response{
            .body = textOf(
                {QJsonObject{{u"type"_s, isFirst ? u"request.submit"_s : u"wrap.reveal"_s}}})};
        if (isFirst)
            response.headers = {
                {"Link"_ba,
                 "</api/v1/requests/x/timeline?limit=1000&cursor=abc>; rel=\"next\""_ba}};
        return response;
    });
    const auto events =
        client::await<Page<api::TimelineEvent>>([&](QObject *context, auto callback) {
            fixture.requests.timeline(QUuid::createUuid(), context, callback);
        });
    QVERIFY2(events, qPrintable(events ? QString() : events.error().toText()));
    QCOMPARE(events->items.size(), std::size_t(2));
    QCOMPARE(events->items.back().type, u"wrap.reveal"_s);
    QCOMPARE(events->nextCursor, QString());
    QVERIFY(fixture.server.requests().at(1).target.contains("cursor=abc"));
}

void TestRequestApi::timelineFailsIfLaterPageFails()
{
    Fixture fixture([](const ScriptedRequest &request) {
        if (request.target.contains("cursor="))
            return ScriptedResponse{.status = 503, .body = R"({"error":"unavailable"})"};
        return ScriptedResponse{.headers = {{"Link"_ba, "</x?cursor=abc>; rel=\"next\""_ba}},
                                .body = R"([{"type":"request.submit"}])"};
    });
    const auto events =
        client::await<Page<api::TimelineEvent>>([&](QObject *context, auto callback) {
            fixture.requests.timeline(QUuid::createUuid(), context, callback);
        });
    QVERIFY(!events);
    QCOMPARE(events.error().status, 503);
}

void TestRequestApi::refusedVoteIsNotResent()
{
    Fixture fixture([](const ScriptedRequest &) {
        return ScriptedResponse{.status = 400,
                                .body = R"({"error":"invalid_field","message":"no",)"
                                        R"("errors":[{"pointer":"/seen","detail":"no"}]})"};
    });
    const auto vote = client::await<Page<api::AccessRequest>>([&](QObject *context, auto callback) {
        fixture.requests.decide({.seen = u"token"_s}, u"key"_s, context, callback);
    });
    QVERIFY(!vote);
    QCOMPARE(fixture.server.requests().size(), std::size_t(1));
}

namespace {

const QString readId = u"7d444840-9dc0-11d1-b245-5ffdce74fad2"_s;

/// In `remaining`, %1 stands for the request's ID.
QByteArray pageOf(const QStringList &keys, const char *remaining)
{
    QStringList values;
    for (const QString &key : keys)
        values.append(
            uR"({"wrap_id":"%1","request_id":"%1","value":"YQ==","type":"number","key_name":")"_s +
            key + uR"("})"_s);
    return QString(uR"({"values":[)"_s + values.join(u',') + uR"(],"remaining":)"_s +
                   QString::fromUtf8(remaining) + u'}')
        .replace(u"%1"_s, readId)
        .toUtf8();
}

client::ApiResult<client::RevealedPage> revealAAndB(Fixture &fixture)
{
    return client::await<client::RevealedPage>([&](QObject *context, auto callback) {
        fixture.broker.reveal({{.requestId = QUuid(readId), .keys = {u"A"_s, u"B"_s}}},
                              client::makeIdempotencyKey(), context, callback);
    });
}

} // namespace

void TestRequestApi::revealRejectsPageWithOtherKeys()
{
    for (const QByteArray &page :
         {pageOf({u"A"_s}, "[]"), pageOf({u"A"_s, u"C"_s}, "[]"), pageOf({u"A"_s, u"A"_s}, "[]"),
          pageOf({u"A"_s, u"B"_s}, R"([{"id":"%1"}])"),
          pageOf({u"A"_s, u"B"_s},
                 R"([{"id":"11111111-9dc0-11d1-b245-5ffdce74fad2","keys":["A"]}])"),
          pageOf({}, R"([{"id":"%1","keys":["A","B"]}])")}) {
        Fixture fixture([&](const ScriptedRequest &) { return ScriptedResponse{.body = page}; });
        const auto revealed = revealAAndB(fixture);
        QVERIFY2(!revealed && revealed.error().kind == client::ApiError::Kind::Malformed,
                 page.constData());
    }
}

void TestRequestApi::revealIsRetriedWithSameIdempotencyKeyIfResponseIsLost()
{
    int calls = 0;
    Fixture fixture([&calls](const ScriptedRequest &) {
        // The connection breaks, then a proxy does not reach the server.
        if (++calls == 1)
            return ScriptedResponse{.cut = true};
        if (calls == 2)
            return ScriptedResponse{.status = 502, .body = "Bad gateway"};
        return ScriptedResponse{.body = pageOf({u"A"_s}, R"([{"id":"%1","keys":["B"]}])")};
    });
    const auto revealed = revealAAndB(fixture);
    QVERIFY2(revealed, qPrintable(revealed ? QString() : revealed.error().toText()));
    QVERIFY(revealed->values.at(0).value.view() == "a");
    QVERIFY(revealed->values.at(0).type == api::ValueType::Number);
    QCOMPARE(revealed->remaining.at(0).keys, QStringList{u"B"_s});
    const auto sent = fixture.server.requests();
    QCOMPARE(sent.size(), std::size_t(3));
    QVERIFY(!sent.at(0).header("idempotency-key").isEmpty());
    for (const ScriptedRequest &each : sent)
        QCOMPARE(each.header("idempotency-key"), sent.at(0).header("idempotency-key"));
}

void TestRequestApi::revealIsNotRetriedIfServerRejectsIt()
{
    Fixture fixture([](const ScriptedRequest &) {
        return ScriptedResponse{.status = 410,
                                .body = R"({"error":"wrap_consumed","message":"revealed"})"};
    });
    const auto revealed = revealAAndB(fixture);
    QCOMPARE(revealed.error().error.code, core::ErrorCode::WrapConsumed);
    QCOMPARE(fixture.server.requests().size(), std::size_t(1));
}

QTEST_GUILESS_MAIN(TestRequestApi)
#include "tst_request_api.moc"
