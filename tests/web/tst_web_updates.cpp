// When the pages load what. The test takes the place of their timer.
#include "tests/support/broker/random_requests.h"
#include "tests/support/deadline.h"
#include "tests/web/visitor.h"
#include "tests/web/web_fixture.h"

#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;

namespace {

/// Runs before the scripts of the page. `poll()` lets 30 seconds pass, and `loadsAll()` tells
/// whether the page has begun to load everything since `calls` was emptied.
const QString spy = uR"(
    const [realInterval, realFetch] = [setInterval, fetch];
    Object.assign(window, {calls: [], running: 0, heard: ''});
    window.setInterval = (work, time) => time === 30000 ? void (window.poll = work) : realInterval(work, time);
    window.load = (file) => import(new URL(file, document.querySelector('script[type=module]').src));
    window.loadsAll = () => calls.some(({path}) => path.endsWith('/wanted-values'));
    window.fetch = async (url, options) => {
        const isPlainLook = /requests\/[0-9a-f-]{36}$/.test(url.pathname) && !options.headers.has('Prefer');
        calls.push({path: url.pathname, query: url.search, isPlainLook});
        ++running;
        const reply = await realFetch(url, options).finally(() => --running);
        if (!url.pathname.endsWith('/events')) return reply;
        // The timer runs after the page has read the piece.
        const transform = (piece, page) => {
            page.enqueue(piece);
            setTimeout(() => heard += new TextDecoder().decode(piece));
        };
        return new Response(reply.body.pipeThrough(new TransformStream({transform})), reply);
    };)"_s;

/// The argument is how many minutes the clock is ahead. Returns the request's age in the list and
/// on its page.
const QString pollLater = uR"(
    const [realNow, minutes] = [Date.now, arguments[0]];
    Date.now = () => realNow() + minutes * 60000;
    poll();
    Date.now = realNow;
    return document.querySelector('.row time').innerText + ', ' + document.querySelector('.title time').innerText)"_s;

/// Defines `truncated`, which stands in for an inbox with more requests than fit on a page.
/// `catchUp()` passes it the new events, and returns whether its rows equal those of a full reload.
const QString truncatedList = uR"(
    return Promise.all(['waiting_list.js', 'api.js', 'event_effects.js'].map(load)).then(([{waitingList}, {get}, {isAgentProgress}]) => {
        const truncated = waitingList(5);
        const query = {fold_sets: 'true', may_decide: 'true', with_reviews: 'true', with_summary: 'true'};
        let seen = 0;
        window.asText = (rows) => rows.map((row) => JSON.stringify(row)).sort().join();
        window.catchUp = async () => {
            const events = [...heard.matchAll(/^data: (.*)\n/gm)].map(([, data]) => JSON.parse(data));
            events.slice(seen).filter((event) => !isAgentProgress(event)).forEach(truncated.noteEvent);
            seen = events.length;
            window.expected = await get('requests', query);
            return JSON.stringify((await truncated.load(query)).items) === JSON.stringify(expected.slice(0, 5));
        };
    }))"_s;

} // namespace

class TestWebUpdates : public QObject
{
    Q_OBJECT

    BrokerFixture &broker() { return *m_fixture->broker; }

    /// An approver opens a new request of `requester` on a laptop.
    test::Visitor &openRequest(const QString &requester = u"developer"_s)
    {
        m_id =
            m_fixture->submit(requester, u"shop/prod/db"_s, QJsonObject{{u"PASSWORD"_s, u"new"_s}});
        m_comments = 0;
        test::Visitor &person = *m_person;
        person.startAfresh();
        person.setScreen(1366, 768);
        person.open(m_fixture->directUrl + u"/requests/"_s + m_id);
        person.press(u"Sign in with a password"_s);
        person.type(u"Email address"_s, u"approver@example.org"_s);
        person.type(u"Password"_s, QString::fromUtf8(BrokerFixture::password));
        person.pressKey(u"\uE007"_s);
        person.see(u"wants to change 1 key in "_s);
        person.miss(u"Waiting for an agent to look them up."_s);
        person.expect(u"heard.includes('id: ')"_s);
        return person;
    }

    void moveTheStream()
    {
        const QString path = u"/api/v1/requests/%1/comments"_s.arg(m_id);
        QCOMPARE(broker().post(path, u"developer"_s, R"({"text":"Any news?"})").status, 201);
        m_person->expect(u"heard.split('event: request.comment').length > %1"_s.arg(++m_comments));
    }

    /// The second poll finds the stream where it was. So it loads, and the five minutes begin.
    void beginFiveMinutes()
    {
        // A later event about a job would make the page load early.
        const QByteArray openJobs = "sync_jobs WHERE status IN ('queued', 'claimed')";
        QVERIFY(test::waitUntil([&] { return broker().count(openJobs) == 0; }));
        moveTheStream();
        m_person->browser.evaluate(u"poll(); poll()"_s);
        m_person->expect(u"!(await load('open_lists.js')).mayHave.wanted && running === 0"_s);
        m_person->browser.evaluate(u"calls = []"_s);
    }

    std::unique_ptr<test::WebFixture> m_fixture;
    std::unique_ptr<test::Visitor> m_person;
    QString m_id;
    int m_comments = 0;
    QRandomGenerator m_random;

private Q_SLOTS:

    void initTestCase()
    {
        m_random = test::seededGenerator();
        m_fixture = std::make_unique<test::WebFixture>();
        m_person = std::make_unique<test::Visitor>();
        m_person->browser.command(
            u"/goog/cdp/execute"_s,
            {{u"cmd"_s, u"Page.addScriptToEvaluateOnNewDocument"_s},
             {u"params"_s, QJsonObject{{u"source"_s, QString(u'{' + spy + u'}')}}}});
    }

    void init()
    {
        if (!m_id.isEmpty() && broker().statusOf(m_id) == "pending"_L1)
            QCOMPARE(
                broker().post(u"/api/v1/requests/%1/cancel"_s.arg(m_id), u"developer"_s).status,
                200);
    }

    void cleanupTestCase()
    {
        m_person.reset();
        m_fixture.reset();
    }

    void inboxReloadsEveryFiveMinutesWhileEventsArrive()
    {
        test::Visitor &person = openRequest();
        beginFiveMinutes();
        QVERIFY(!QTest::currentTestFailed());
        for (int polls = 1; polls < 10; ++polls) {
            moveTheStream();
            const QString times = person.browser.evaluate(pollLater, QJsonArray{30}).toString();
            QVERIFY2(times.contains(QRegularExpression(u"^3\\d min, 3\\d minutes ago$"_s)),
                     qPrintable(times));
        }
        moveTheStream();
        person.expect(u"all('.thread .prose').length === 11"_s);
        person.expect(u"!loadsAll()"_s);
        person.browser.evaluate(u"poll()"_s);
        person.expect(u"loadsAll()"_s);
    }

    void requestersPageShowsANewWarningAtTheNextPoll()
    {
        const QJsonObject values{{u"PASSWORD"_s, u"new"_s}};
        test::Visitor &person = openRequest();
        person.signIn(m_fixture->directUrl + u"/requests/"_s + m_id, u"developer"_s);
        person.expect(u"heard.includes('id: ')"_s);
        beginFiveMinutes();
        moveTheStream();
        person.expect(u"all('.thread .prose').length === 2 && running === 0"_s);
        const QString other = m_fixture->submit(u"admin"_s, u"shop/prod/db"_s, values);
        person.expect(u"!poll()"_s);
        person.see(u"Another open request also changes the same key."_s);
        m_fixture->post(other, u"cancel"_s, u"admin"_s);
    }

    void stalledEventStreamKeepsShortPollInterval()
    {
        test::Visitor &person = openRequest();
        beginFiveMinutes();
        moveTheStream();
        QVERIFY(!QTest::currentTestFailed());
        person.browser.evaluate(u"poll(); poll()"_s);
        person.expect(u"loadsAll()"_s);
    }

    void expiredRequestIsReloadedAtNextPoll()
    {
        test::Visitor &person = openRequest();
        beginFiveMinutes();
        moveTheStream();
        QVERIFY(!QTest::currentTestFailed());
        person.browser.evaluate(pollLater, QJsonArray{365 * 24 * 60});
        person.expect(u"loadsAll()"_s);

        const QJsonValue changes = person.browser.evaluate(uR"(
            const [past, later] = ['2000-01-01T00:00:00Z', '2099-01-01T00:00:00Z'];
            return load('event_effects.js').then(({changesUnheard}) => [
                changesUnheard({status: 'approved'}),
                ...[['approved', 'not_before'], ['pending', 'not_before'], ['executed', 'values_expire_at'], ['executed', 'access_ends_at']]
                    .map(([status, name]) => [past, later].map((time) => changesUnheard({status, access_is_running: true, [name]: time})))].join(' ')))"_s);
        QCOMPARE(changes.toString(), u"true true,false true,false true,false true,false"_s);
    }

    void approversAndOutcomeComeFromDetailsWithoutExtraCalls()
    {
        test::Visitor &person = openRequest();
        person.see(u"Needs 1 approval"_s);
        person.see(u"Can approve: "_s);
        person.press(u"Approve…"_s);
        person.expect(u"front.matches('.settled') && running === 0"_s);
        person.expect(u"!calls.some(({path}) => path.endsWith('/explain'))"_s);
        QVERIFY(!QTest::currentTestFailed());
        person.browser.evaluate(u"calls = []"_s);
        person.press(u"Approve"_s);
        person.see(u"An agent wrote 1 value."_s);
        person.expect(u"!calls.some(({isPlainLook}) => isPlainLook)"_s);
    }

    void mineTabShowsCommentBadgeUntilRequesterReplies()
    {
        broker().grant(broker().idOf(u"approver"_s), u"developer"_s,
                       R"({"secret_ref_prefix":"shop/"})");
        broker().addUser(u"carla"_s, {u"approver"_s});
        test::Visitor &person = openRequest(u"approver"_s);
        const QString path = u"/api/v1/requests/%1/comments"_s.arg(std::exchange(m_id, {}));
        const QString count = u"document.querySelector('[data-key=Mine] .count')"_s;
        QCOMPARE(broker().post(path, u"carla"_s, R"({"text":"Why?"})").status, 201);
        person.expect(count + u"?.innerText === '1'"_s);
        person.see(u"needs reply"_s);
        person.checkLayout(u"comment-to-answer"_s);
        QCOMPARE(broker().post(path, u"approver"_s, R"({"text":"It has leaked."})").status, 201);
        person.expect(u'!' + count);
    }

    void rowsMatchAFullReloadAfterRandomEvents()
    {
        test::RandomRequests activity(broker(), m_random);
        test::Visitor &person = openRequest();
        person.browser.evaluate(truncatedList);
        QVERIFY(person.browser.evaluate(u"return catchUp()"_s).toBool());
        // The newest row leaves, so an older one must fill the page.
        QCOMPARE(broker().post(u"/api/v1/requests/%1/cancel"_s.arg(m_id), u"developer"_s).status,
                 200);
        for (int round = 1; round <= 24 && !QTest::currentTestFailed(); ++round) {
            if (round > 1)
                activity.play();
            person.expect(uR"(heard.includes('"id":"%1"'))"_s.arg(activity.lastEventId()));
            QVERIFY(person.browser.evaluate(u"return catchUp()"_s).toBool());
            person.expect(
                u"asText([...new Set((await load('inbox.js')).listedRequests())]) === asText(expected)"_s);
        }
        person.expect(
            u"calls.filter(({query}) => /secret_id=.*limit=1000/.test(query)).length >= 8"_s);
    }

    /// init() cannot withdraw the request of this test, so the test is the last.
    void approvalIsBlockedByWarningThatPageHasNotShown()
    {
        broker().addUser(u"dora"_s, {u"developer"_s});
        test::Visitor &person = openRequest(u"dora"_s);
        QVERIFY(!QTest::currentTestFailed());
        person.press(u"Approve…"_s);
        person.see(u"Approve this request?"_s);
        broker().sql("UPDATE users SET enabled = false WHERE email = 'dora@example.org'");
        person.press(u"Approve"_s);
        person.see(u"This request has a new warning."_s);
        person.see(u"but not until the requester's account is re-enabled."_s);
        QCOMPARE(broker().count("approvals WHERE request_id = '" + m_id.toLatin1() + "'"), 0);
    }
};

QTEST_GUILESS_MAIN(TestWebUpdates)
#include "tst_web_updates.moc"
