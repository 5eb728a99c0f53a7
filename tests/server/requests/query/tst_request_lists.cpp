// What lists of single requests find, and how they tell clients which requests are similar.
#include "tests/server/requests/sets/set_broker.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test::set_broker;
using test::eachOf;

class TestRequestLists : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<SetBroker> m_broker;

    QStringList idsOf(const QString &query, const QString &who)
    {
        return eachOf(m_broker->read(u"/requests?"_s + query, who), u"id"_s);
    }

    QString listedKeyOf(const QString &id, const QString &who = approver)
    {
        return m_broker
            ->read(u"/requests?with_summary=true&id_prefix="_s + id,
                   who)[0][u"summary"][u"similarity_key"]
            .toString();
    }

    QString submitIn(const QString &environment, const QByteArray &type, const QString &ref)
    {
        QString id = m_broker->submitId(changeOf(ref));
        m_broker->update(id, "project_id = (SELECT id FROM projects), environment = '" +
                                 environment.toLatin1() + "', environment_type = '" + type + "'");
        return id;
    }

private Q_SLOTS:

    void initTestCase() { m_broker = std::make_unique<SetBroker>(); }

    void cleanupTestCase() { m_broker.reset(); }

    void init() { m_broker->forgetRequests(); }

    void similarRequestsShareKeyForThoseWhoMayDecide()
    {
        m_broker->create(u"/projects"_s, {{u"name"_s, u"shop"_s}});
        const QString first = submitIn(u"dev"_s, "dev", u"strict/a"_s);
        const QString key = listedKeyOf(first);
        QVERIFY(!key.isEmpty());
        QCOMPARE(m_broker->request(first).value(u"summary")[u"similarity_key"], key);
        QCOMPARE(listedKeyOf(submitIn(u"dev"_s, "dev", u"app/b"_s)), key);
        const QString other = listedKeyOf(submitIn(u"test"_s, "dev", u"app/c"_s));
        QVERIFY(!other.isEmpty() && other != key);
        QCOMPARE(listedKeyOf(submitIn(u"live"_s, "prod", u"app/d"_s)), QString());
        QCOMPARE(listedKeyOf(m_broker->submitId(changeOf(u"app/e"_s))), QString());
        QCOMPARE(listedKeyOf(m_broker->submitSet(twoSecrets).first()), QString());
        QCOMPARE(listedKeyOf(first, developer), QString());
        m_broker->approve(first);
        QCOMPARE(listedKeyOf(first), QString());
        QCOMPARE(listedKeyOf(first, colleague), key);
    }

    void searchFindsVisibleRequestByShortOrFullId()
    {
        const QString id = m_broker->submitId(changeOf(u"other/a"_s));
        const QString dated = m_broker->submitId(changeOf(u"app/20270109"_s));
        for (const QString &typed : {id.first(8), id.first(8).toUpper(), id})
            QCOMPARE(idsOf(u"search="_s + typed, approver), QStringList{id});
        QCOMPARE(idsOf(u"search="_s + id.first(8), partial), QStringList());
        QCOMPARE(idsOf(u"status=executed&search="_s + id.first(8), approver), QStringList());
        QCOMPARE(idsOf(u"search="_s + id.first(7), approver), QStringList());
        QCOMPARE(idsOf(u"search=20270109"_s, approver), QStringList{dated});
    }

    void closedReviewCountsAsDecision()
    {
        m_broker->addUser(u"oncall"_s, {u"oncall"_s});
        const QString reviewed = m_broker->submitId(changeOf(u"app/a"_s));
        const QString both = m_broker->submitId(changeOf(u"strict/b"_s));
        const QString voted = m_broker->submitId(changeOf(u"app/c"_s));
        m_broker->approve(both);
        m_broker->approve(voted);
        const QString decided = u"decided_by_me=true"_s;
        for (const QString &id : {reviewed, both})
            QCOMPARE(
                m_broker->act(u"emergency"_s, id, u"oncall"_s, {{u"reason"_s, u"down"_s}}).status,
                200);
        QCOMPARE(idsOf(decided, approver), (QStringList{voted, both}));
        for (const QString &id : {reviewed, both})
            QCOMPARE(m_broker->act(u"review"_s, id, approver, {{u"comment"_s, u"ok"_s}}).status,
                     200);
        QCOMPARE(idsOf(decided, approver), (QStringList{reviewed, voted, both}));
        QCOMPARE(idsOf(decided, colleague), QStringList());
    }

    void endingAccessExpiresUnrevealedValues()
    {
        m_broker->sql("UPDATE workflow_definitions SET max_access_seconds = 3600");
        const QStringList keys{u"K"_s, u"L"_s};
        const QString id = m_broker->submitApproved(SetBroker::readOf(
            u"app/a"_s, keys + QStringList{u"M"_s}, {{u"access_seconds"_s, 3600}}));
        const QJsonObject job = m_broker->agent.claim(u"read"_s);
        for (const QString &key : keys)
            m_broker->agent.sendValue(job, key);
        m_broker->agent.complete(job, {{u"secret"_s, test::secretWith(1, keys)}});
        const QString progress = m_broker->request(id).value(u"progress_text").toString();
        QVERIFY2(progress.startsWith(u"An agent read 2 of 3 values"), qPrintable(progress));

        const QString path = u"/requests/%1/wraps"_s.arg(id);
        const QStringList wraps = eachOf(m_broker->read(path, developer), u"id"_s);
        const auto reveal = [&](const QString &wrap) {
            return m_broker->get(u"/api/v1%1/%2"_s.arg(path, wrap), developer);
        };
        QCOMPARE(reveal(wraps[0]).status, 200);
        const test::Reply ended = m_broker->act(u"end-access"_s, id, approver);
        QCOMPARE(ended.status, 200);
        QVERIFY(!ended.object().contains(u"values_expire_at"));
        QVERIFY(m_broker->read(u"/requests"_s, developer)[0][u"values_expire_at"].isUndefined());
        const QJsonValue unrevealed = m_broker->read(path, developer)[1];
        QCOMPARE(unrevealed[u"consumed"], false);
        QVERIFY(QDateTime::fromString(unrevealed[u"expires_at"].toString(), Qt::ISODate) <=
                QDateTime::currentDateTimeUtc());
        const test::Reply refused = reveal(wraps[1]);
        QCOMPARE(refused.error(), u"wrap_expired"_s);
        QVERIFY(refused.body.contains("Access has ended, and this value was deleted."));
    }
};

QTEST_GUILESS_MAIN(TestRequestLists)
#include "tst_request_lists.moc"
