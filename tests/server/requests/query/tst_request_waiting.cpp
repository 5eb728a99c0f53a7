// `Prefer: wait` for requests and sets. The servers only recheck waiting calls after a commit, so a
// lost wake-up fails a test.
#include "tests/server/requests/sets/set_broker.h"
#include "tests/support/broker/metric_value.h"

#include <list>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test::set_broker;
using test::Reply;

namespace {

constexpr int maxConnections = 15;
constexpr int maxWatchers = maxConnections * 2 / 3;

QString pathOfRequest(const QString &id)
{
    return u"/api/v1/requests/"_s + id;
}

QString pathOfSet(const QString &id)
{
    return u"/api/v1/requests?set_id="_s + id;
}

/// A call that runs while the test continues.
class WaitingCall
{
public:
    WaitingCall(const QString &url, const QByteArray &token, const QByteArray &tag, int seconds)
    {
        client::HttpHeaders headers = test::bearer(token);
        headers.emplace_back("Prefer", "wait=" + QByteArray::number(seconds));
        headers.emplace_back("If-None-Match", tag);
        m_client.send({.url = QUrl(url), .headers = headers, .timeout = std::chrono::minutes(5)},
                      &m_context, [this](const client::ApiResult<client::HttpResponse> &response) {
                          m_status = response ? response->status : -1;
                      });
    }

    [[nodiscard]] int status() const
    {
        return test::waitUntil([this] { return m_status != 0; }) ? m_status : 0;
    }

private:
    client::HttpClient m_client{client::TransportSettings()};
    QObject m_context;
    int m_status = 0;
};

} // namespace

class TestRequestWaiting : public QObject
{
    Q_OBJECT

    std::unique_ptr<SetBroker> m_broker;

    Reply fetch(const QString &path, const QByteArray &seen = {}, const QString &who = developer)
    {
        client::HttpHeaders headers{{"Prefer", "wait=0"}};
        if (!seen.isEmpty())
            headers.emplace_back("If-None-Match", seen);
        return m_broker->call("GET", path, who, {}, headers);
    }

    /// Returns whether `action` makes the tag at `path` outdated.
    bool changes(const QString &path, const std::function<void()> &action)
    {
        const QByteArray seen = fetch(path).header("etag");
        if (seen.isEmpty())
            qFatal("%s has no tag", qPrintable(path));
        action();
        return fetch(path, seen).status == 200;
    }

    /// Returns once the call is parked.
    std::unique_ptr<WaitingCall> startWaiting(const QString &path, const QString &who = developer,
                                              int seconds = 30)
    {
        auto call = std::make_unique<WaitingCall>(m_broker->application->url() + path,
                                                  m_broker->tokenOf(who),
                                                  fetch(path, {}, who).header("etag"), seconds);
        if (!test::awaitWaitingCalls(*m_broker, 1))
            qFatal("the call isn't waiting");
        return call;
    }

    void comment(const QString &id)
    {
        QCOMPARE(m_broker->act(u"comments"_s, id, approver, {{u"text"_s, u"Why?"_s}}).status, 201);
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_broker = std::make_unique<SetBroker>([](config::ServerConfig &config) {
            config.waitingCallsRetry = std::chrono::hours(1);
            config.maxConnections = maxConnections;
            config.requestsPerMinute = 0;
        });
    }

    void cleanupTestCase() { m_broker.reset(); }

    void init() { m_broker->forgetRequests(); }

    void onlyCallsThatPreferToWaitAreConditional()
    {
        const QString path = pathOfRequest(m_broker->submitId(changeOf(u"app/a"_s)));
        const QByteArray tag = fetch(path).header("etag");
        const Reply unchanged = fetch(path, tag);
        QCOMPARE(unchanged.status, 304);
        QCOMPARE(unchanged.header("etag"), tag);
        const Reply plain = m_broker->call("GET", path, developer, {}, {{"If-None-Match", tag}});
        QCOMPARE(plain.status, 200);
        QCOMPARE(plain.header("etag"), QByteArray());
    }

    void tagFollowsEachStepOfRequest()
    {
        const QString id = m_broker->submitId(changeOf(u"strict/a"_s));
        const QString path = pathOfRequest(id);
        QVERIFY(!changes(path, [&] { m_broker->submitId(changeOf(u"app/other"_s)); }));
        QVERIFY(changes(path, [&] { m_broker->vote(id); }));
        QVERIFY(changes(path, [&] { m_broker->vote(id, colleague); }));
        QVERIFY(changes(path, [&] { comment(id); }));
        QVERIFY(changes(path, [&] { m_broker->sql("UPDATE sync_jobs SET note = 'sealed'"); }));
        QVERIFY(changes(path, [&] { m_broker->sql("UPDATE sync_jobs SET note = NULL"); }));
        QJsonObject job;
        QVERIFY(!changes(path, [&] { job = m_broker->claimAll().value(id); }));
        QVERIFY(changes(path, [&] { m_broker->write(job); }));
    }

    void claimOfReadKeepsTheTag()
    {
        const QString id = m_broker->submitId(SetBroker::readOf(u"free/a"_s, {u"K"_s}));
        QVERIFY(!changes(pathOfRequest(id), [&] { QVERIFY(m_broker->claimAll().contains(id)); }));
    }

    void tagFollowsEnteredValuesCorrectionsAndExpiry()
    {
        const QJsonObject ask{{u"ask"_s, QJsonObject{{u"email"_s, u"colleague@example.org"_s}}}};
        QJsonObject asking = changeOf(u"app/asked"_s);
        asking.insert(u"key_values"_s, QJsonObject{{u"K"_s, ask}});
        const QString asked = m_broker->submitId(asking);
        QVERIFY(changes(pathOfRequest(asked), [&] {
            m_broker->act(u"values"_s, asked, colleague,
                          {{u"key_name"_s, u"K"_s}, {u"value_b64"_s, u"djR1ZQ=="_s}});
        }));
        QVERIFY(
            changes(pathOfRequest(asked), [&] { m_broker->update(asked, "expires_at = now()"); }));
        const QStringList ids = m_broker->submitSet(twoSecrets);
        QVERIFY(changes(pathOfSet(ids[0]), [&] {
            m_broker->submitId(changeOf(twoSecrets[1], {{u"corrects_id"_s, ids[1]}}));
        }));
    }

    void setIgnoresSuccessesUntilTheLastOne()
    {
        const QStringList ids = m_broker->submitApprovedSet(threeSecrets + twoSecrets);
        const QString path = pathOfSet(ids[0]);
        const auto jobs = m_broker->claimAll();
        // Someone who waits for one member does need to hear about it.
        QVERIFY(!changes(path, [&] {
            QVERIFY(changes(pathOfRequest(ids[0]), [&] { m_broker->write(jobs[ids[0]]); }));
        }));
        QVERIFY(!changes(pathOfRequest(ids[0]), [&] { m_broker->write(jobs[ids[1]]); }));
        QVERIFY(changes(path, [&] { m_broker->agent.fail(jobs[ids[2]], u"denied"_s); }));
        QVERIFY(!changes(path, [&] { m_broker->write(jobs[ids[3]]); }));
        QVERIFY(changes(path, [&] { m_broker->write(jobs[ids[4]]); }));
    }

    void setOfReadsNoticesLostValues()
    {
        const QStringList ids = m_broker->submitSet({u"free/a"_s, u"app/b"_s}, {}, true);
        const QString path = pathOfSet(ids[0]);
        QVERIFY(!changes(path, [&] {
            const QJsonObject job = m_broker->claimAll().value(ids[0]);
            m_broker->agent.sendValue(job, u"K"_s);
            m_broker->agent.complete(job);
        }));
        QVERIFY(
            changes(path, [&] { m_broker->sql("UPDATE secret_wraps SET expires_at = now()"); }));
    }

    void voteOnAnotherServerEndsTheWait()
    {
        const QStringList ids = m_broker->submitSet(twoSecrets);
        const auto other = m_broker->startAnother();
        const auto call = startWaiting(pathOfSet(ids[0]));
        test::HttpCaller caller{QUrl(other->url())};
        QCOMPARE(caller
                     .send({.method = "POST",
                            .path = pathOfRequest(ids[1]) + u"/approve"_s,
                            .body = "{}",
                            .headers = test::bearer(m_broker->tokenOf(approver))})
                     .status,
                 200);
        QCOMPARE(call->status(), 200);
    }

    void oneCallWaitsForSeveralSetsAndRequests()
    {
        const QStringList first = m_broker->submitSet(twoSecrets);
        const QStringList second = m_broker->submitSet(threeSecrets);
        const QString single = m_broker->submitId(changeOf(u"other/single"_s));
        const QString path = u"/api/v1/request-states?set_ids=%1,%2&request_ids=%3"_s.arg(
            first[0], second[0], single);
        const Reply before = fetch(path);
        QCOMPARE(fetch(path, before.header("etag")).status, 304);
        const auto call = startWaiting(path);
        QCOMPARE(m_broker->reject(second[2]).status, 200);
        QCOMPARE(call->status(), 200);
        QStringList changed;
        for (const QJsonValue state : fetch(path).json()[u"states"].toArray()) {
            if (!before.json()[u"states"].toArray().contains(state))
                changed.append(state[u"id"].toString());
        }
        QCOMPARE(changed, QStringList{second[0]});
        QVERIFY(
            !test::eachOf(fetch(path, {}, partial).json()[u"states"], u"id"_s).contains(single));

        const QString tooMany = QStringList(101, single).join(u',');
        for (const QString &ids : {u"nonsense"_s, tooMany})
            QCOMPARE(fetch(u"/api/v1/request-states?request_ids="_s + ids).status, 400);
    }

    void hiddenRequestsAndSetsHaveNoTag()
    {
        const QStringList ids = m_broker->submitSet({u"other/a"_s, u"other/b"_s});
        const QString request = pathOfRequest(ids[0]);
        QCOMPARE(fetch(request, fetch(request).header("etag"), partial).status, 404);
        const QByteArray tag = fetch(pathOfSet(ids[0])).header("etag");
        QCOMPARE(fetch(pathOfSet(ids[0]), tag).status, 304);
        const Reply hidden = fetch(pathOfSet(ids[0]), tag, partial);
        QCOMPARE(hidden.body, "[]");
        QCOMPARE(hidden.header("etag"), QByteArray());
    }

    void accessIsCheckedAgainAfterChange()
    {
        const QString id = m_broker->submitId(changeOf(u"app/a"_s));
        const QByteArray user = m_broker->addUser(u"leaver"_s, {approver}).toByteArray();
        const auto call = startWaiting(pathOfRequest(id), u"leaver"_s);
        m_broker->sql("DELETE FROM user_roles WHERE user_id = '" + user + "'");
        comment(id);
        QCOMPARE(call->status(), 404);
    }

    void timeoutRespondsWith304UnlessSessionHasEnded()
    {
        // Deadlines are checked as often as waiting calls are retried.
        SetBroker broker;
        const QString path = pathOfRequest(broker.submitId(changeOf(u"app/a"_s)));
        const QByteArray tag =
            broker.call("GET", path, approver, {}, {{"Prefer", "wait=0"}}).header("etag");
        const QString url = broker.application->url() + path;
        QCOMPARE(WaitingCall(url, broker.tokenOf(approver), tag, 1).status(), 304);
        const WaitingCall call(url, broker.tokenOf(approver), tag, 5);
        QVERIFY(test::awaitWaitingCalls(broker, 1));
        broker.setEnabled(approver, false);
        QCOMPARE(call.status(), 401);
    }

    void shutdownEndsTheWait()
    {
        SetBroker broker;
        const QString path = pathOfRequest(broker.submitId(changeOf(u"app/a"_s)));
        const WaitingCall call(broker.application->url() + path, broker.tokenOf(developer), "*",
                               30);
        QVERIFY(test::awaitWaitingCalls(broker, 1));
        broker.application->stop();
        QCOMPARE(call.status(), 304);
    }

    void watchersAreLimitedAndShareOneQuery()
    {
        const QString id = m_broker->submitId(changeOf(u"app/a"_s));
        const QString other = m_broker->submitId(changeOf(u"app/b"_s));
        const QString url = m_broker->application->url() + pathOfRequest(id);
        const QByteArray tag = fetch(pathOfRequest(id)).header("etag");
        const auto costOfComment = [&] {
            const int before = test::roundTripsOf(*m_broker);
            comment(other);
            // The wake-up isn't observable, so allow time for any work that it causes.
            QTest::qWait(300);
            return test::roundTripsOf(*m_broker) - before;
        };
        const int costAlone = costOfComment();
        std::list<WaitingCall> calls;
        for (int count = 0; count < maxWatchers; ++count)
            calls.emplace_back(url, m_broker->tokenOf(developer), tag, 30);
        QVERIFY(test::awaitWaitingCalls(*m_broker, maxWatchers));
        QCOMPARE(WaitingCall(url, m_broker->tokenOf(developer), tag, 30).status(), 304);
        QCOMPARE_LT(costOfComment(), costAlone + maxWatchers);
        comment(id);
        for (const WaitingCall &call : calls)
            QCOMPARE(call.status(), 200);
    }
};

QTEST_GUILESS_MAIN(TestRequestWaiting)
#include "tst_request_waiting.moc"
