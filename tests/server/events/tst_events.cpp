// GET /events: listeners receive each event once and in order, and only events that they may see.
#include "server/platform/transactions/audit_event_repository.h"
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/broker/event_reader.h"
#include "tests/support/broker/metric_value.h"
#include "tests/support/broker/secret_fixture.h"
#include "tests/support/services/own_cluster.h"

#include <algorithm>
#include <limits>
#include <vector>

#include <QDeadlineTimer>
#include <QJsonDocument>
#include <QSignalSpy>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::EventReader;

namespace {

constexpr int quietTime = 700;

EventReader listen(BrokerFixture &fixture, const QString &name, const QByteArray &lastId = {})
{
    return EventReader(fixture.application->url(), fixture.tokenOf(name), lastId);
}

/// Returns the types of the next events, up to the first one of type `last`.
QStringList typesUntil(EventReader &reader, const QByteArray &last)
{
    QStringList types;
    while (const auto event = reader.next()) {
        types.append(QString::fromLatin1(event->type));
        if (event->type == last)
            break;
    }
    return types;
}

/// Returns an audit row like those of the services.
api::AuditEvent aRow(const QString &action)
{
    return {.actor = u"system"_s, .action = action, .resource = u"agent:x"_s};
}

/// The user `outside` approves for another team.
struct TwoTeamsFixture : BrokerFixture
{
    // The count of calls is a write of its own.
    TwoTeamsFixture()
        : BrokerFixture([](config::ServerConfig &config) { config.requestsPerMinute = 0; })
    {
        grant(addUser(u"outside"_s), u"approver"_s, R"({"secret_ref_prefix":"bank/"})");
        (void)asAgent(mintAgent(), "POST", u"/heartbeat"_s,
                      R"({"stores":[{"provider_type":"file"}]})");
        // A login makes every listener check its rights.
        for (const QString &name : {u"developer"_s, u"approver"_s, u"outside"_s})
            (void)tokenOf(name);
    }
};

/// Lets the user approve below `app/`, and returns the status. Unlike a grant in SQL, this creates
/// an event, which makes listeners check their rights again.
int grantThroughApi(BrokerFixture &fixture, const QByteArray &name)
{
    const QString grant = fixture.value(R"(
        SELECT jsonb_build_object('user_id', u.id, 'role_id', r.id, 'scope', '{"secret_ref_prefix":"app/"}'::jsonb)
        FROM users u, roles r WHERE r.name = 'approver' AND u.email = ')" +
                                        name + "@example.org'");
    return fixture.post(u"/api/v1/user-roles"_s, u"admin"_s, grant.toUtf8()).status;
}

bool receivesEventFor(EventReader &reader, const QString &requestId)
{
    while (const auto event = reader.next()) {
        if (event->data.value("request_id"_L1).toString() == requestId)
            return true;
    }
    return false;
}

} // namespace

class TestEvents : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    /// Events wait for open transactions of the whole cluster.
    void initTestCase() { test::useOwnCluster(); }

    void requestEventsReachTheRequester();
    void usersReceiveOnlyWhatTheyMaySee();
    void eventsIncludeSecretIdOnlyIfUserMaySeeRequest();
    void refusalsProduceNoEvents();
    void objectEventsAreFilteredByPermission();
    void missedEventsAreDeliveredOnceAfterReconnect();
    void laterEventsWaitForEarlierOpenTransaction();
    void streamEndsAtNextEventAfterLogoutOrUserIsDisabled();
    void revokedGrantStopsEventDelivery();
    void listenersFromOtherTeamsAddNoDatabaseRoundTrips();
    void newGrantAppliesToOpenStreamImmediately();
    void aLogoutEndsAnIdleStream();
    void apiTokenReceivesPermittedEventsUntilRevoked();
    void unusableLastEventIdCausesResetEvent();
    void invalidTokenOrQueryIsRefused();
    void serverShutdownEndsOpenStream();
    void listenersPerUserAreLimited();
    void streamsCannotUseUpAllConnections();
};

void TestEvents::requestEventsReachTheRequester()
{
    BrokerFixture fixture;
    EventReader reader = listen(fixture, u"developer"_s);
    QVERIFY(reader.isOpen());
    QVERIFY(reader.head().contains("content-type: text/event-stream\r\n"));
    QVERIFY(reader.head().contains("cache-control: no-store\r\n"));
    const QString id = fixture.submitPatch(R"({"PASSWORD":"not-for-events"})");
    fixture.approve(id);
    QByteArray all;
    QStringList types;
    QByteArrayList ids;
    while (!types.contains(u"request.approve"_s)) {
        const auto event = reader.next();
        QVERIFY2(event, qPrintable(types.join(u' ')));
        types.append(QString::fromLatin1(event->type));
        ids.append(event->id);
        const QJsonObject &data = event->data;
        QCOMPARE(data.value("id"_L1).toString().toLatin1(), event->id);
        QCOMPARE(data.value("type"_L1).toString().toLatin1(), event->type);
        QCOMPARE(data.value("request_id"_L1).toString(), id);
        QCOMPARE(QUuid(data.value("requester_id"_L1).toString()), fixture.idOf(u"developer"_s));
        QCOMPARE(data.value("effective_ref"_L1).toString(), u"app/db"_s);
        QVERIFY(data.value("at"_L1).toString().endsWith(u'Z'));
        QVERIFY(data.value("data"_L1).isObject());
        all += QJsonDocument(data).toJson();
    }
    QVERIFY(types.contains(u"request.submit"_s));
    QVERIFY(types.contains(u"wrap.create"_s));
    QCOMPARE(QSet<QByteArray>(ids.begin(), ids.end()).size(), ids.size());
    QVERIFY(!all.contains("not-for-events"));
}

void TestEvents::usersReceiveOnlyWhatTheyMaySee()
{
    BrokerFixture fixture;
    fixture.addUser(u"neighbour"_s, {u"developer"_s});
    fixture.grant(fixture.addUser(u"inside"_s), u"approver"_s, R"({"secret_ref_prefix":"app/"})");
    fixture.grant(fixture.addUser(u"outside"_s), u"approver"_s, R"({"secret_ref_prefix":"bank/"})");
    const std::vector<std::pair<QString, bool>> people{
        {u"developer"_s, true}, {u"neighbour"_s, false}, {u"approver"_s, true},
        {u"inside"_s, true},    {u"outside"_s, false},   {u"auditor"_s, true},
        {u"admin"_s, true},     {u"nobody"_s, false}};
    std::vector<EventReader> readers;
    for (const auto &[name, shouldReceive] : people) {
        readers.push_back(listen(fixture, name));
        QVERIFY(readers.back().isOpen());
    }
    const QString id = fixture.submitPatch();
    for (std::size_t at = 0; at < people.size(); ++at) {
        const auto &[name, shouldReceive] = people[at];
        bool hasReceived = false;
        while (const auto event =
                   readers[at].next(shouldReceive && !hasReceived ? test::deadlineMs : quietTime))
            hasReceived = hasReceived || event->data.value("request_id"_L1).toString() == id;
        QVERIFY2(hasReceived == shouldReceive, qPrintable(name));
    }
}

void TestEvents::eventsIncludeSecretIdOnlyIfUserMaySeeRequest()
{
    test::SecretFixture fixture;
    test::PlayedAgent agent(fixture, test::servedVault(u"eu"_s, u"kv"_s));
    fixture.create(u"/roles"_s,
                   {{u"name"_s, u"operator"_s}, {u"permissions"_s, QJsonArray{u"agent.list"_s}}});
    fixture.grant(fixture.addUser(u"outside"_s, {u"operator"_s}), u"approver"_s,
                  R"({"secret_ref_prefix":"bank/"})");
    EventReader approver = listen(fixture, u"approver"_s);
    EventReader outside = listen(fixture, u"outside"_s);
    QVERIFY(approver.isOpen() && outside.isOpen());
    const QString secretId = fixture.submit(test::SecretFixture::patchOf(u"app/db"_s, {u"K"_s}))
                                 .value("secret_id"_L1)
                                 .toString();
    agent.complete(agent.claim(), {{u"secret"_s, test::secretWith(1, {u"K"_s})}});

    for (QByteArray type; type != "job.complete";) {
        const auto event = approver.next().value();
        type = event.type;
        QCOMPARE(event.data.value("secret_id"_L1).toString(), secretId);
    }
    for (QByteArray type; type != "job.complete";) {
        const auto event = outside.next().value();
        type = event.type;
        QVERIFY(!QJsonDocument(event.data).toJson().contains(secretId.toLatin1()));
    }
}

void TestEvents::refusalsProduceNoEvents()
{
    BrokerFixture fixture;
    const QString id = fixture.submitPatch();
    EventReader reader = listen(fixture, u"admin"_s);
    QVERIFY(reader.isOpen());
    QCOMPARE(fixture.post(u"/api/v1/requests/"_s + id + u"/approve"_s, u"developer"_s).status, 403);
    QCOMPARE(fixture.count("audit_events WHERE status = 'denied'"), 1);
    QCOMPARE(fixture.post(u"/api/v1/requests/"_s + id + u"/cancel"_s, u"developer"_s).status, 200);
    const QStringList types = typesUntil(reader, "request.cancel");
    QVERIFY(types.contains(u"request.cancel"_s));
    QVERIFY(!types.contains(u"request.approve"_s));
}

void TestEvents::objectEventsAreFilteredByPermission()
{
    BrokerFixture fixture;
    EventReader admin = listen(fixture, u"admin"_s);
    EventReader developer = listen(fixture, u"developer"_s);
    EventReader nobody = listen(fixture, u"nobody"_s);
    QVERIFY(admin.isOpen() && developer.isOpen() && nobody.isOpen());
    (void)fixture.mintAgent();
    QVERIFY(typesUntil(admin, "agent.mint").contains(u"agent.mint"_s));
    QVERIFY(typesUntil(developer, "agent.mint").contains(u"agent.mint"_s));
    // Only administrators of users receive the logins of others. Every user receives their own.
    (void)fixture.login(u"auditor"_s);
    (void)fixture.login(u"nobody"_s);
    QVERIFY(typesUntil(admin, "auth.login").contains(u"auth.login"_s));
    QVERIFY(!developer.next(quietTime));
    const auto own = nobody.next();
    QVERIFY(own);
    QCOMPARE(own->data.value("resource"_L1).toString(),
             u"user:"_s + fixture.idOf(u"nobody"_s).toString(QUuid::WithoutBraces));
    QVERIFY(!nobody.next(quietTime));
}

void TestEvents::missedEventsAreDeliveredOnceAfterReconnect()
{
    BrokerFixture fixture;
    QByteArray lastId;
    QStringList received;
    {
        EventReader reader = listen(fixture, u"developer"_s);
        QVERIFY(reader.isOpen());
        const QString id = fixture.submitRead(R"(["K"])");
        const auto event = reader.next();
        QVERIFY(event);
        QCOMPARE(event->data.value("request_id"_L1).toString(), id);
        lastId = reader.lastId();
        reader.abort();
    }
    QStringList missed;
    for (int i = 0; i < 5; ++i)
        missed.append(fixture.submitRead(R"(["K"])"));
    EventReader reader = listen(fixture, u"developer"_s, lastId);
    QVERIFY(reader.isOpen());
    missed.append(fixture.submitRead(R"(["K"])"));
    for (qsizetype i = 0; i < missed.size(); ++i) {
        const auto event = reader.next();
        QVERIFY(event);
        QCOMPARE(event->type, "request.submit"_ba);
        received.append(event->data.value("request_id"_L1).toString());
    }
    QCOMPARE(received, missed);
    QVERIFY(!reader.next(quietTime));
    // A server that has just started has no earlier events in memory.
    const auto another = fixture.startAnother();
    EventReader elsewhere(another->url(), fixture.tokenOf(u"developer"_s), lastId);
    for (const QString &id : missed) {
        const auto event = elsewhere.next();
        QVERIFY(event);
        QCOMPARE(event->data.value("request_id"_L1).toString(), id);
    }
}

void TestEvents::laterEventsWaitForEarlierOpenTransaction()
{
    BrokerFixture fixture;
    EventReader reader = listen(fixture, u"admin"_s);
    QVERIFY(reader.isOpen());
    std::optional<storage::Transaction> slow(std::in_place, fixture.db.database.connection());
    const auto row = aRow(u"test.slow"_s);
    storage::audit_events::insert(*slow, {&row, 1});
    // The insert only travels with the next statement.
    slow->execute(u"SELECT 1"_s);
    // This event is written later but committed first. Listeners continue after the last event that
    // they received. They would miss the other event if this one came first.
    (void)fixture.mintAgent();
    const auto early = reader.next(3000);
    QVERIFY2(!early, early ? early->type.constData() : "");
    slow->commit();
    // The transaction must end before this thread closes its connection below.
    slow.reset();
    const auto first = reader.next();
    QVERIFY(first);
    QCOMPARE(first->type, "test.slow"_ba);
    const auto second = reader.next();
    QVERIFY(second);
    QCOMPARE(second->type, "agent.mint"_ba);
    fixture.db.database.closeThreadConnection();
}

void TestEvents::streamEndsAtNextEventAfterLogoutOrUserIsDisabled()
{
    BrokerFixture fixture;
    fixture.addUser(u"second"_s, {u"admin"_s});
    (void)fixture.tokenOf(u"second"_s);
    EventReader loggedOut = listen(fixture, u"admin"_s);
    EventReader disabled = listen(fixture, u"second"_s);
    QVERIFY(loggedOut.isOpen() && disabled.isOpen());
    QCOMPARE(fixture.post(u"/api/v1/auth/logout"_s, u"admin"_s, "").status, 204);
    fixture.sql("UPDATE users SET enabled = false WHERE email LIKE 'second@%'");
    (void)fixture.login(u"nobody"_s);
    // The streams end at the next event and do not send it.
    QVERIFY(loggedOut.hasEnded());
    QVERIFY(disabled.hasEnded());
    QVERIFY(!loggedOut.next(0));
    QVERIFY(!disabled.next(0));
}

void TestEvents::revokedGrantStopsEventDelivery()
{
    BrokerFixture fixture;
    EventReader reader = listen(fixture, u"approver"_s);
    QVERIFY(reader.isOpen());
    (void)fixture.submitRead(R"(["K"])");
    QVERIFY(reader.next());
    fixture.sql("DELETE FROM user_roles WHERE user_id = (SELECT id FROM users WHERE email LIKE "
                "'approver@%')");
    (void)fixture.submitRead(R"(["K"])");
    QVERIFY(!reader.next(3000));
    QCOMPARE(grantThroughApi(fixture, "approver"), 201);
    const QString id = fixture.submitRead(R"(["K"])");
    auto event = reader.next();
    while (event && !event->data.contains("request_id"_L1))
        event = reader.next();
    QVERIFY(event);
    QCOMPARE(event->data.value("request_id"_L1).toString(), id);
}

void TestEvents::listenersFromOtherTeamsAddNoDatabaseRoundTrips()
{
    constexpr int bystanders = 15;
    TwoTeamsFixture fixture;
    EventReader inside = listen(fixture, u"approver"_s);
    QVERIFY(inside.isOpen());
    // The lowest of three counts leaves out the periodic check of each login.
    const auto countRequest = [&](int streams, int &lowest) {
        for (int round = 0; round < 3; ++round) {
            QVERIFY(test::awaitWaitingCalls(fixture, streams));
            const int before = test::roundTripsOf(fixture);
            QVERIFY(receivesEventFor(inside, fixture.submitRead()));
            QVERIFY(test::awaitWaitingCalls(fixture, streams));
            lowest = std::min(lowest, test::roundTripsOf(fixture) - before);
        }
    };
    int alone = std::numeric_limits<int>::max();
    int amongOthers = alone;
    countRequest(1, alone);
    std::vector<EventReader> others;
    for (int number = 0; number < bystanders; ++number) {
        others.push_back(listen(fixture, u"outside"_s));
        QVERIFY(others.back().isOpen());
    }
    countRequest(1 + bystanders, amongOthers);
    QVERIFY2(alone > 0 && amongOthers - alone < bystanders,
             qPrintable(u"%1 instead of %2"_s.arg(amongOthers).arg(alone)));
}

void TestEvents::newGrantAppliesToOpenStreamImmediately()
{
    TwoTeamsFixture fixture;
    EventReader reader = listen(fixture, u"outside"_s);
    QVERIFY(reader.isOpen());
    QCOMPARE(grantThroughApi(fixture, "outside"), 201);
    QVERIFY(receivesEventFor(reader, fixture.submitRead()));
    QCOMPARE(fixture.count("access_requests WHERE store_id IS NOT NULL"), 1);
}

void TestEvents::aLogoutEndsAnIdleStream()
{
    TwoTeamsFixture fixture;
    EventReader reader = listen(fixture, u"outside"_s);
    QVERIFY(reader.isOpen());
    (void)fixture.submitRead();
    QCOMPARE(fixture.post(u"/api/v1/auth/logout"_s, u"outside"_s, "").status, 204);
    // The periodic check would come after 12 s.
    QVERIFY(reader.hasEnded(10'000));
    QVERIFY(!reader.next(0));
}

void TestEvents::apiTokenReceivesPermittedEventsUntilRevoked()
{
    BrokerFixture fixture;
    fixture.sql(
        "INSERT INTO api_tokens (user_id, name, token_hash, permissions, expires_at) SELECT "
        "id, 't', sha256('sbt_0123456789012345678901234567890123456789012'), "
        "'[\"agent.list\"]', now() + interval '1 hour' FROM users WHERE email LIKE 'admin@%'");
    // Logs in first, because the listener also receives the logins of its own account.
    for (const QString &name : {u"admin"_s, u"developer"_s})
        (void)fixture.tokenOf(name);
    EventReader reader(fixture.application->url(),
                       "sbt_0123456789012345678901234567890123456789012");
    QVERIFY(reader.isOpen());
    // The listener receives only events that the token's permissions allow.
    (void)fixture.submitRead(R"(["K"])");
    (void)fixture.mintAgent();
    const auto event = reader.next();
    QVERIFY(event);
    QCOMPARE(event->type, "agent.mint"_ba);
    fixture.sql("UPDATE api_tokens SET revoked_at = now()");
    (void)fixture.mintAgent();
    QVERIFY(reader.hasEnded());
    QVERIFY(!reader.next(0));
}

void TestEvents::unusableLastEventIdCausesResetEvent()
{
    BrokerFixture fixture;
    EventReader fresh = listen(fixture, u"admin"_s);
    QVERIFY(fresh.isOpen());
    const QByteArray old = fresh.lastId();
    // As after a restore that has lost this event.
    EventReader lost = listen(fixture, u"admin"_s, "1-999");
    const auto resetEvent = lost.next();
    QVERIFY(resetEvent);
    QCOMPARE(resetEvent->type, "reset"_ba);
    fixture.sql("INSERT INTO audit_events (actor, action, resource, status, correlation_id) SELECT "
                "'system', 'test.flood', 'test:x', 'success', gen_random_uuid() FROM "
                "generate_series(1, 10001)");
    for (const QByteArray &id : {old, "garbage"_ba, "999999999999-1"_ba, "1-"_ba, "01-1"_ba,
                                 "99999999999999999999999-1"_ba}) {
        EventReader reader = listen(fixture, u"admin"_s, id);
        QVERIFY(reader.isOpen());
        const auto event = reader.next();
        QVERIFY2(event, id.constData());
        QCOMPARE(event->type, "reset"_ba);
        QCOMPARE(event->data.value("type"_L1).toString(), u"reset"_s);
        // After the reset the stream continues, and listeners can resume from it.
        (void)fixture.mintAgent();
        const auto next = reader.next();
        QVERIFY(next);
        QCOMPARE(next->type, "agent.mint"_ba);
        EventReader again = listen(fixture, u"admin"_s, event->id);
        const auto same = again.next();
        QVERIFY(same);
        QCOMPARE(same->id, next->id);
    }
}

void TestEvents::invalidTokenOrQueryIsRefused()
{
    BrokerFixture fixture;
    EventReader reader(fixture.application->url(), "garbage");
    QCOMPARE(reader.status(), 401);
    QCOMPARE(fixture.get(u"/api/v1/events?a=b"_s, u"admin"_s).error(), u"invalid_query"_s);
}

void TestEvents::serverShutdownEndsOpenStream()
{
    BrokerFixture fixture(
        [](config::ServerConfig &config) { config.shutdownGrace = std::chrono::hours(1); });
    EventReader reader = listen(fixture, u"admin"_s);
    QVERIFY(reader.isOpen());
    const QSignalSpy stopped(fixture.application.get(), &app::Application::stopped);
    fixture.application->stop();
    QVERIFY(reader.hasEnded());
    QTRY_COMPARE(stopped.count(), 1);
}

void TestEvents::listenersPerUserAreLimited()
{
    BrokerFixture fixture([](config::ServerConfig &config) { config.listenersPerUser = 2; });
    const auto opens = [&](const QByteArray &token) {
        EventReader reader(fixture.application->url(), token);
        return reader.status() == 200;
    };
    // The server may notice the end of a stream with a short delay.
    const auto opensSoon = [&](const QByteArray &token) {
        const QDeadlineTimer deadline(test::deadlineMs);
        bool isOpen = false;
        while (!isOpen && !deadline.hasExpired())
            isOpen = opens(token);
        return isOpen;
    };
    // HEAD requests do not count as listeners.
    for (int i = 0; i < 3; ++i)
        QCOMPARE(fixture.call("HEAD", u"/api/v1/events"_s, u"developer"_s).status, 200);
    EventReader first = listen(fixture, u"developer"_s);
    QVERIFY(first.isOpen());
    const QByteArray token = fixture.makeToken(u"developer"_s);
    EventReader second(fixture.application->url(), token);
    QVERIFY(second.isOpen());
    EventReader third = listen(fixture, u"developer"_s);
    QCOMPARE(third.status(), 429);
    QVERIFY2(third.head().contains("retry-after: "), third.head().constData());
    QVERIFY(opens(fixture.tokenOf(u"approver"_s)));

    // A stream no longer counts after either the client or the server has ended it.
    first.abort();
    QVERIFY(opensSoon(token));
    fixture.sql("UPDATE api_tokens SET revoked_at = now()");
    fixture.submitPatch();
    QVERIFY(second.hasEnded());
    EventReader one = listen(fixture, u"developer"_s);
    QVERIFY(one.isOpen() || opensSoon(fixture.tokenOf(u"developer"_s)));
}

void TestEvents::streamsCannotUseUpAllConnections()
{
    BrokerFixture fixture([](config::ServerConfig &config) { config.maxConnections = 12; });
    std::vector<EventReader> readers;
    for (int i = 0; i < 9; ++i) {
        readers.push_back(listen(fixture, i % 2 == 0 ? u"developer"_s : u"approver"_s));
        QVERIFY(readers.back().isOpen());
    }
    EventReader tenth = listen(fixture, u"admin"_s);
    QCOMPARE(tenth.status(), 429);
    QCOMPARE(fixture.get(u"/api/v1/users/me"_s, u"admin"_s).status, 200);
}

QTEST_GUILESS_MAIN(TestEvents)
#include "tst_events.moc"
