// Which events make the console load what.
#include "console/requests/decide/decision_dialog.h"
#include "console/requests/inbox/inbox_page.h"
#include "console/session/event_effects.h"
#include "shared/core/uuid_text.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/scripted_broker.h"
#include "tests/console/support/settle.h"
#include "tests/support/broker/random_requests.h"

#include <memory>
#include <utility>

#include <QJsonDocument>
#include <QNetworkAccessManager>
#include <QNetworkReply>
#include <QSignalSpy>
#include <QTest>
#include <QTimer>

using namespace Qt::StringLiterals;
using namespace sb;
using test::ConsoleFixture;

namespace {

/// Notes the calls of a console that is signed in.
class CallRecorder : public QObject
{
public:
    explicit CallRecorder(console::Session &session) : m_session(session)
    {
        for (auto *network : session.apis().http.findChildren<QNetworkAccessManager *>())
            connect(
                network, &QNetworkAccessManager::finished, this,
                [this](const QNetworkReply *reply) { m_calls.append(reply->url().toString()); });
        connect(&session, &console::Session::refreshDue, this,
                [this](const console::ReceivedEvents &events) {
                    for (const client::ChangeNotice &event : events)
                        m_types << event.type << event.id;
                });
    }

    /// Waits for the event with this type or ID, and for all loads. Returns the addresses of the
    /// calls since last time.
    QStringList callsAfter(const QString &type)
    {
        if (!ConsoleFixture::waitFor([&] { return m_types.contains(type); }))
            qFatal("no event %s", qPrintable(type));
        m_types.clear();
        return calls();
    }

    QStringList calls()
    {
        for (qsizetype before = -1; before != m_calls.size();) {
            before = m_calls.size();
            // This ends the rests of all views.
            Q_EMIT m_session.reachabilityChanged();
            test::settle(m_session);
        }
        return std::exchange(m_calls, {});
    }

private:
    console::Session &m_session;
    QStringList m_calls;
    QStringList m_types;
};

QString askForOtherSecret(test::BrokerFixture &broker)
{
    return broker
        .post(u"/api/v1/requests/read"_s, u"developer"_s,
              R"({"target_provider_type":"file","target_secret_ref":"app/other",)"
              R"("justification":"because","target_keys":[]})")
        .object()
        .value("id"_L1)
        .toString();
}

/// The inbox of an approver with one request, and a clock that only the test moves.
class WatchedInbox
{
public:
    WatchedInbox()
    {
        fixture.signIn(u"approver"_s);
        inbox = fixture.page<console::InboxPage>(u"inbox"_s);
        if (!ConsoleFixture::waitFor([this] {
                return fixture.session().isLive() && core::toText(inbox->detail().shownId()) == id;
            }))
            qFatal("the inbox does not show its request");
        recorder = std::make_unique<CallRecorder>(fixture.session());
        // The second poll finds the stream where it was. So it loads, and the five minutes begin.
        (void)loadsAfterAMinute();
        (void)loadsAfterAMinute();
        recorder->calls();
    }

    /// Lets a minute pass at once. Returns whether the console then loads all that it shows.
    bool loadsAfterAMinute()
    {
        bool loads = false;
        const QObject listener;
        QObject::connect(&fixture.session(), &console::Session::refreshDue, &listener,
                         [&](const console::ReceivedEvents &events) { loads = events.empty(); });
        if (!QMetaObject::invokeMethod(fixture.session().findChild<QTimer *>(u"poll"_s), "timeout"))
            qFatal("the session has no timer");
        return loads;
    }

    /// The same for a minute in which the stream moves on.
    bool loadsAfterAnEvent()
    {
        const test::Reply made = fixture.broker.post(u"/api/v1/requests/%1/comments"_s.arg(id),
                                                     u"developer"_s, R"({"text":"Any news?"})");
        if (made.status != 201)
            qFatal("no comment: %s", made.body.constData());
        recorder->callsAfter(u"request.comment"_s);
        return loadsAfterAMinute();
    }

    ConsoleFixture fixture;
    const QString id = fixture.broker.submitPatch();
    console::InboxPage *inbox = nullptr;
    std::unique_ptr<CallRecorder> recorder;
};

const client::RequestFilter waitingFilter{
    .mayDecide = true, .withReviews = true, .withSummary = true, .foldsSets = true};

console::WaitingList::Rows fetchFrom(console::WaitingList &list, const client::PageRequest &page)
{
    QObject context;
    std::optional<console::WaitingList::Rows> rows;
    list.fetch(waitingFilter, page, &context,
               [&](const auto &response) { rows = response.value(); });
    if (!ConsoleFixture::waitFor([&] { return rows.has_value(); }))
        qFatal("the list did not load");
    return *rows;
}

std::vector<api::AccessRequest> fullReload(console::Session &session, int limit)
{
    console::WaitingList uncached(session);
    return fetchFrom(uncached, {.limit = limit}).items;
}

} // namespace

class TestEventEffects : public QObject
{
    Q_OBJECT

    /// Seeded before any server starts, because a server silences the message with the seed.
    QRandomGenerator m_random = test::seededGenerator();

private Q_SLOTS:

    void eventInvalidatesOnlyAffectedViews_data()
    {
        QTest::addColumn<QString>("type");
        QTest::addColumn<QByteArray>("members");
        QTest::addColumn<QString>("views");
        const QByteArray own = "'request_id':'" + test::requestId(1) + "','effective_ref':'a'";
        const QByteArray old = "'request_id':'" + test::requestId(2) + '\'';
        const QByteArray rival = old + ",'effective_ref':'a'";
        const QByteArray other = old + ",'effective_ref':'b'";
        const QByteArray executed = ",'data':{'target':'executed'}";
        const auto row = [](const char *name, const char *type, const QByteArray &members,
                            const char *views) {
            QTest::newRow(name) << QString::fromLatin1(type) << members
                                << QString::fromLatin1(views);
        };
        row("no request", "user_role.create", "", "request list queue emergency");
        row("own step", "job.claim", own, "request");
        row("step of a rival", "job.claim", rival, "");
        row("rival", "request.submit", rival, "request list queue emergency");
        row("other secret", "request.submit", other, "list queue emergency");
        row("no secret in the event", "request.approve", old, "request list queue");
        row("last value", "value.enter", other, "list queue emergency");
        row("rival executed", "request.transition", rival + executed, "request list queue");
        row("other executed", "request.transition", other + executed, "list");
        row("other stopped", "request.transition", other + ",'data':{'target':'rejected'}",
            "list queue");
        row("agent fetches", "wrap.retrieve", other + ",'actor':'agent:1'", "");
        row("user reveals", "wrap.retrieve", other + ",'actor':'user:1'", "list");
        row("values expire", "wrap.expire", other, "list");
        row("later version", "request.new", other, "list queue");
    }

    void eventInvalidatesOnlyAffectedViews()
    {
        QFETCH(const QString, type);
        QFETCH(const QByteArray, members);
        QFETCH(const QString, views);
        api::AccessRequest shown;
        shown.id = QUuid(QString::fromLatin1(test::requestId(1)));
        shown.effectiveRef = u"a"_s;
        const client::ChangeNotice event{
            .type = type,
            .content = QJsonDocument::fromJson(test::json('{' + members + '}')).object()};
        const console::ReceivedEvents events(1, event);
        QStringList changed;
        if (console::mayChangeRequest(events, shown))
            changed.append(u"request"_s);
        if (console::mayChangeList(events))
            changed.append(u"list"_s);
        if (console::mayChangeQueue(events, {shown}))
            changed.append(u"queue"_s);
        if (console::mayAddEmergency(events))
            changed.append(u"emergency"_s);
        QCOMPARE(changed.join(u' '), views);
    }

    void submitAndApproveEventsAreRecognizedAsUsersOwnActions()
    {
        const QUuid user(QString::fromLatin1(test::requestId(1)));
        const QString me = core::toText(user);
        const auto isKnown = [&](const QString &type, const QString &actor,
                                 const QString &requester) {
            const QJsonObject content{{u"actor"_s, QString(u"user:"_s + actor)},
                                      {u"requester_id"_s, requester}};
            return console::isOwnAction({.type = type, .content = content}, user);
        };
        QVERIFY(isKnown(u"request.submit"_s, me, me));
        QVERIFY(isKnown(u"request.approve"_s, me, u"other"_s));
        QVERIFY(!isKnown(u"request.approve"_s, me, me));
        QVERIFY(!isKnown(u"request.approve"_s, u"third"_s, u"other"_s));
        QVERIFY(!isKnown(u"request.reject"_s, me, u"other"_s));
    }

    void requestsThatCanChangeWithoutEventAreDetected()
    {
        using Status = api::RequestStatus;
        const core::Timestamp past{1};
        const core::Timestamp now{2};
        const core::Timestamp later{3};
        const auto changes = [&](Status status,
                                 std::optional<core::Timestamp> api::AccessRequest::*member,
                                 std::optional<core::Timestamp> time) {
            api::AccessRequest request;
            request.status = status;
            request.expiresAt = later;
            request.accessIsRunning = true;
            request.*member = time;
            return console::changesUnheard(request, now);
        };
        QVERIFY(changes(Status::Approved, &api::AccessRequest::notBefore, std::nullopt));
        QVERIFY(!changes(Status::Pending, &api::AccessRequest::notBefore, std::nullopt));
        for (const auto &[status, member] :
             {std::pair(Status::Pending, &api::AccessRequest::notBefore),
              std::pair(Status::Approved, &api::AccessRequest::notBefore),
              std::pair(Status::Executed, &api::AccessRequest::valuesExpireAt),
              std::pair(Status::Executed, &api::AccessRequest::accessEndsAt)}) {
            QVERIFY(changes(status, member, past));
            QVERIFY(!changes(status, member, later));
        }
        api::AccessRequest overdue;
        overdue.expiresAt = past;
        QVERIFY(console::changesUnheard(overdue, now));
        overdue.status = Status::Expired;
        QVERIFY(!console::changesUnheard(overdue, now));
    }

    void inboxReloadsEveryFiveMinutesWhileEventsArrive()
    {
        WatchedInbox watched;
        for (int minute = 1; minute <= 10; ++minute)
            QCOMPARE(watched.loadsAfterAnEvent(), minute % 5 == 0);
        QVERIFY(!watched.loadsAfterAnEvent());
        // The stream stands still, as it does while events are held back.
        QVERIFY(watched.loadsAfterAMinute());
    }

    void viewsThatChangeWithoutEventsReloadEveryMinute()
    {
        WatchedInbox watched;
        ConsoleFixture &fixture = watched.fixture;
        test::clickOn(watched.inbox, u"approve"_s);
        auto *dialog = fixture.dialog<console::DecisionDialog>();
        QVERIFY(watched.loadsAfterAnEvent());
        dialog->reject();
        QVERIFY(!watched.loadsAfterAnEvent());

        fixture.window().showPage(u"secrets"_s);
        QVERIFY(watched.loadsAfterAnEvent());
        fixture.window().showPage(u"inbox"_s);
        QVERIFY(!watched.loadsAfterAnEvent());

        // No agent takes the request.
        fixture.broker.approve(watched.id);
        watched.recorder->callsAfter(u"request.approve"_s);
        QVERIFY(watched.loadsAfterAnEvent());
    }

    void nonFinalVoteDoesNotFetchRequestForNotification()
    {
        WatchedInbox watched;
        test::BrokerFixture &broker = watched.fixture.broker;
        broker.sql("UPDATE workflow_definitions SET min_approvers = 2");
        const QString other = askForOtherSecret(broker);
        watched.recorder->callsAfter(u"request.submit"_s);
        QCOMPARE(broker.post(u"/api/v1/requests/%1/approve"_s.arg(other), u"admin"_s).status, 200);
        QCOMPARE(watched.recorder->callsAfter(u"request.approve"_s).filter(other), QStringList());
    }

    void afterAVoteTheNextRequestIsFetchedOnce()
    {
        WatchedInbox watched;
        const QString next = askForOtherSecret(watched.fixture.broker);
        watched.recorder->callsAfter(u"request.submit"_s);
        test::clickOn(watched.inbox, u"approve"_s);
        auto *dialog = watched.fixture.dialog<console::DecisionDialog>();
        QTRY_VERIFY(ConsoleFixture::child<QPushButton>(dialog, u"send"_s)->isEnabled());
        test::clickOn(dialog, u"send"_s);
        const QStringList calls = watched.recorder->callsAfter(u"request.approve"_s);
        QCOMPARE(calls.filter(next + u"/timeline"_s).size(), 1);
    }

    void theInboxLoadsOnlyWhatHasChanged()
    {
        ConsoleFixture fixture;
        const QString shown = fixture.broker.submitPatch();
        fixture.signIn(u"approver"_s);
        auto *inbox = fixture.page<console::InboxPage>(u"inbox"_s);
        QVERIFY(ConsoleFixture::waitFor([&] {
            return fixture.session().isLive() && core::toText(inbox->detail().shownId()) == shown;
        }));
        CallRecorder recorder(fixture.session());
        test::settle(fixture.session());
        recorder.calls();

        const QString other = askForOtherSecret(fixture.broker);
        QStringList calls = recorder.callsAfter(u"request.submit"_s);
        QCOMPARE(inbox->panel().filter().rowCount(), 2);
        QCOMPARE(calls.filter(shown), QStringList());
        QCOMPARE(calls.filter(u"wanted-values"_s), QStringList());
        QCOMPARE(calls.filter(u"may_use_emergency"_s).size(), 1);
        // For the notification.
        QCOMPARE(calls.filter(other).size(), 1);

        QCOMPARE(
            fixture.broker.post(u"/api/v1/requests/%1/approve"_s.arg(other), u"admin"_s).status,
            200);
        calls = recorder.callsAfter(u"request.approve"_s);
        QCOMPARE(inbox->panel().filter().rowCount(), 1);
        QCOMPARE(calls, calls.filter(u"may_decide"_s));

        fixture.broker.submitPatch();
        calls = recorder.callsAfter(u"request.submit"_s);
        QVERIFY(inbox->detail().request().warnings.contains(u"other_request_waits"_s));
        QCOMPARE(calls.filter(u"/explain"_s), QStringList());
        ConsoleFixture::click(ConsoleFixture::child<QPushButton>(inbox, u"details"_s));
        QCOMPARE(recorder.calls().filter(shown + u"/explain"_s).size(), 1);
    }

    void rowsMatchAFullReloadAfterRandomEvents()
    {
        WatchedInbox watched;
        console::Session &session = watched.fixture.session();
        const auto *model =
            static_cast<console::InboxModel *>(watched.inbox->panel().filter().sourceModel());
        // Stands in for an inbox with more requests than fit on a page.
        console::WaitingList truncated(session);
        const QObject listener;
        connect(&session, &console::Session::refreshDue, &listener,
                [&](const console::ReceivedEvents &events) { truncated.noteEvents(events); });
        test::RandomRequests activity(watched.fixture.broker, m_random);
        qsizetype partialLoads = 0;
        for (int round = 1; round <= 30; ++round) {
            activity.play();
            partialLoads +=
                watched.recorder->callsAfter(activity.lastEventId()).filter(u"secret_id="_s).size();
            auto expected = fullReload(session, 1000);
            QVERIFY(model->rows() == expected);

            auto page = fetchFrom(truncated, {.limit = 5});
            const bool scrolls = round % 10 == 0 && !page.nextCursor.isEmpty();
            if (scrolls) {
                std::ranges::move(fetchFrom(truncated, {.cursor = page.nextCursor}).items,
                                  std::back_inserter(page.items));
                truncated.invalidate();
            } else if (expected.size() > 5) {
                expected.resize(5);
            }
            QVERIFY(page.items == expected);
            watched.recorder->calls();
        }
        QVERIFY(partialLoads >= 10);
    }

    void waitingListFullyReloadsOnlyIfChangeMayAffectOtherSecrets()
    {
        WatchedInbox watched;
        console::WaitingList list(watched.fixture.session());
        const QString secretId = core::toText(fetchFrom(list, {}).items.at(0).secretId.value());
        const auto note = [&](const QString &type, const QString &secret) {
            return list.noteEvents(
                console::ReceivedEvents(1, {.type = type, .content = {{u"secret_id"_s, secret}}}));
        };
        const auto reloadsAll = [&] {
            watched.recorder->calls();
            fetchFrom(list, {});
            const QStringList calls = watched.recorder->calls().filter(u"may_decide"_s);
            return calls != calls.filter(secretId);
        };
        QVERIFY(!note(u"dek.issue"_s, {}));
        QVERIFY(!note(u"job.claim"_s, secretId));
        QVERIFY(note(u"job.complete"_s, secretId) && !reloadsAll());
        QVERIFY(note(u"job.complete"_s, {}) && reloadsAll());
        QVERIFY(note(u"request.place"_s, secretId) && reloadsAll());
        QVERIFY(list.noteEvents({}) && reloadsAll());

        // An abandoned fetch must not lose the change.
        note(u"job.complete"_s, secretId);
        list.fetch(waitingFilter, {}, std::make_unique<QObject>().get(), [](const auto &) {});
        QVERIFY(reloadsAll());
    }

    void waitingCountIsUpdatedByFetchingOnlyAffectedSecret()
    {
        WatchedInbox watched;
        watched.inbox->showView(console::InboxPage::View::Decided);
        watched.recorder->calls();
        const QSignalSpy counts(watched.inbox, &console::Page::countChanged);
        askForOtherSecret(watched.fixture.broker);
        const QStringList calls = watched.recorder->callsAfter(u"request.submit"_s);
        QCOMPARE(calls.filter(u"may_decide"_s), calls.filter(u"secret_id="_s));
        QTRY_VERIFY(!counts.isEmpty() && counts.last().first() == 2);
    }

    void approversAreShownWithoutCallingExplainEndpoint_data()
    {
        QTest::addColumn<bool>("hasGroups");
        QTest::newRow("one group") << false;
        QTest::newRow("two groups") << true;
    }

    void approversAreShownWithoutCallingExplainEndpoint()
    {
        QFETCH(const bool, hasGroups);
        ConsoleFixture fixture;
        if (hasGroups)
            fixture.broker.sql(R"(UPDATE workflow_definitions SET further_groups = (
                SELECT jsonb_build_array(jsonb_build_object('role_id', id, 'role_name', name, 'min_approvers', 1))
                FROM roles WHERE name = 'admin'))");
        fixture.signIn(u"approver"_s);
        auto *inbox = fixture.page<console::InboxPage>(u"inbox"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return fixture.session().isLive(); }));
        CallRecorder recorder(fixture.session());
        const QString id = fixture.broker.submitPatch();
        QCOMPARE(recorder.callsAfter(u"request.submit"_s).filter(u"/explain"_s), QStringList());
        QVERIFY(test::approversIn(inbox).contains(u"approver"_s));

        // A changed row has the details read again.
        recorder.calls();
        fixture.broker.sql("UPDATE access_requests SET updated_at = now()");
        inbox->TablePage::refreshAll();
        QVERIFY(!recorder.calls().filter(id).isEmpty());
    }

    void requestForValueShowsBannerImmediately()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"approver"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return fixture.session().isLive(); }));
        CallRecorder recorder(fixture.session());
        recorder.calls();
        const auto *banner =
            ConsoleFixture::child<console::Banner>(&fixture.window(), u"wantedValues"_s);
        const QString id =
            fixture.broker.submitPatch(R"({"K":{"ask":{"email":"approver@example.org"}}})");
        recorder.callsAfter(u"value.ask"_s);
        QVERIFY(banner->isVisible());
        QCOMPARE(
            fixture.broker.post(u"/api/v1/requests/%1/cancel"_s.arg(id), u"developer"_s).status,
            200);
        recorder.callsAfter(u"request.cancel"_s);
        QVERIFY(!banner->isVisible());
    }
};

QTEST_MAIN(TestEventEffects)
#include "tst_event_effects.moc"
