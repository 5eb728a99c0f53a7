// GET /requests/{id}/timeline: a long timeline has several pages, which together contain every
// event.
#include "tests/support/broker/broker_fixture.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

class TestRequestTimeline : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();

    void cleanup() { m_fixture.reset(); }

    void longTimelineListsAllEventsIncludingNewest();
    void timelineIsPaginatedByLimit();
    void invalidQueryReturns400AndUnauthorizedUserGets404();

private:
    /// Returns the path of the next page, or an empty text on the last page.
    [[nodiscard]] static QString nextOf(const Reply &reply)
    {
        const QString link = QString::fromLatin1(reply.header("link"));
        return link.isEmpty() ? QString() : link.mid(1, link.indexOf(u'>') - 1);
    }

    std::unique_ptr<BrokerFixture> m_fixture;
    QString m_request;
    QString m_path;
};

/// Creates a read with 2,000 additional events, as if 1,000 keys had been posted and revealed.
void TestRequestTimeline::init()
{
    m_fixture = std::make_unique<BrokerFixture>();
    m_request = m_fixture->submitRead();
    m_path = u"/api/v1/requests/"_s + m_request + u"/timeline"_s;
    const QByteArray id = m_request.toLatin1();
    // Events of one transaction have the same time.
    m_fixture->sql("INSERT INTO audit_events (actor, action, resource, status, correlation_id) "
                   "SELECT 'system', 'step.' || n, 'request:" +
                   id + "', 'success', '" + id + "' FROM generate_series(1, 2000) AS n");
    m_fixture->approve(m_request);
}

void TestRequestTimeline::longTimelineListsAllEventsIncludingNewest()
{
    QStringList types;
    int pages = 0;
    for (QString path = m_path; !path.isEmpty(); ++pages) {
        const Reply reply = m_fixture->get(path, u"developer"_s);
        QCOMPARE(reply.status, 200);
        for (const QJsonValue &event : reply.json().toArray())
            types.append(event.toObject().value("type"_L1).toString());
        path = nextOf(reply);
    }
    QCOMPARE(pages, 3);
    QCOMPARE(types.first(), u"request.submit"_s);
    QCOMPARE(types.at(1), u"step.1"_s);
    QCOMPARE(types.at(2000), u"step.2000"_s);
    QVERIFY(types.sliced(2001).contains(u"request.approve"_s));
    QCOMPARE(types.removeDuplicates(), 0);
}

void TestRequestTimeline::timelineIsPaginatedByLimit()
{
    const Reply first = m_fixture->get(m_path + u"?limit=2"_s, u"developer"_s);
    QCOMPARE(first.json().toArray().size(), 2);
    QVERIFY(nextOf(first).contains(u"limit=2"_s));
    const QJsonArray second = m_fixture->get(nextOf(first), u"developer"_s).json().toArray();
    QCOMPARE(second.size(), 2);
    QCOMPARE(second.first().toObject().value("type"_L1).toString(), u"step.2"_s);
}

void TestRequestTimeline::invalidQueryReturns400AndUnauthorizedUserGets404()
{
    for (const QString &query : {u"?limit=0"_s, u"?limit=1001"_s, u"?cursor=x"_s, u"?more=1"_s})
        QCOMPARE(m_fixture->get(m_path + query, u"developer"_s).status, 400);
    QCOMPARE(m_fixture->get(m_path, u"nobody"_s).status, 404);
}

QTEST_GUILESS_MAIN(TestRequestTimeline)
#include "tst_request_timeline.moc"
