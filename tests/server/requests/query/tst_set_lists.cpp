// Sets as people see them: one entry in lists, with one status, one summary and one rejection.
#include "server/requests/sets/set_sentences.h"
#include "tests/server/requests/sets/set_broker.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test::set_broker;
using test::eachOf;
using test::Reply;

namespace {

const QString admin = u"admin"_s;
const QString byApprover = u"Rejected by approver (approver@example.org)."_s;

/// Returns each entry's set ID, or its own ID if it isn't in a set.
QStringList rowIdsOf(const QJsonArray &entries)
{
    QStringList ids;
    for (const QJsonValue entry : entries)
        ids.append(entry[u"set"][u"id"].toString(entry[u"id"].toString()));
    return ids;
}

QString nextPathOf(const Reply &reply)
{
    const QString link = QString::fromUtf8(reply.header("link"));
    return link.section(u'<', 1).section(u'>', 0, 0);
}

} // namespace

class TestSetLists : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<SetBroker> m_broker;

    QJsonArray list(const QString &query, const QString &who)
    {
        return m_broker->read(u"/requests?"_s + query, who).toArray();
    }

    QJsonArray allPages(const QString &query, const QString &who)
    {
        QJsonArray entries;
        for (QString path = u"/api/v1/requests?"_s + query; !path.isEmpty();) {
            const Reply reply = m_broker->get(path, who);
            for (const QJsonValue entry : reply.json().toArray())
                entries.append(entry);
            path = nextPathOf(reply);
        }
        return entries;
    }

    QJsonValue foldedSummary(const QString &who)
    {
        return list(u"fold_sets=true&with_summary=true"_s, who).at(0)[u"summary"];
    }

    QString progressOfMember(const QString &id, const QString &who)
    {
        return m_broker->request(id, who).value(u"progress_text").toString();
    }

    /// Submits three sets and two single requests, and shuffles their times so that the sets'
    /// members alternate. Some are corrected, approved or rejected.
    void submitMixture()
    {
        const QStringList changes = m_broker->submitSet(threeSecrets);
        const QString single = m_broker->submitId(changeOf(u"app/single"_s));
        const QStringList reads = m_broker->submitSet(threeSecrets + twoSecrets, {}, true);
        const QStringList strict = m_broker->submitSet({u"strict/a"_s, u"app/z"_s, u"other/z"_s});
        m_broker->submitId(changeOf(u"other/single"_s));
        m_broker->submitId(changeOf(u"app/b"_s, {{u"corrects_id"_s, changes[1]}}));
        for (const QString &id : {reads[0], strict[0], single, reads[3], changes[0], strict[1]})
            m_broker->approve(id);
        QCOMPARE(m_broker->reject(reads[1]).status, 200);
        m_broker->sql("UPDATE access_requests SET created_at = now() - get_byte(uuid_send(id), 0) "
                      "% 5 * interval '1 minute'");
    }

private Q_SLOTS:

    void initTestCase() { m_broker = std::make_unique<SetBroker>(); }

    void cleanupTestCase() { m_broker.reset(); }

    void init() { m_broker->forgetRequests(); }

    void foldedPagesListEachMatchingSetOnce()
    {
        submitMixture();
        for (const QString &who : {developer, approver, partial, admin}) {
            for (const QString &filter :
                 {u"open=false"_s, u"status=pending"_s, u"status=cancelled"_s, u"type=read"_s,
                  u"may_decide=true&with_reviews=true"_s, u"decided_by_me=true"_s, u"open=true"_s,
                  u"search=other"_s}) {
                QStringList expected = rowIdsOf(list(filter, who));
                expected.removeDuplicates();
                for (const int limit : {1, 2, 100}) {
                    const QString query = u"%1&fold_sets=true&limit=%2"_s.arg(filter).arg(limit);
                    QVERIFY2(rowIdsOf(allPages(query, who)) == expected,
                             qPrintable(who + u' ' + query));
                    QCOMPARE(list(query, who).size(), std::min<qsizetype>(limit, expected.size()));
                }
            }
        }
        QCOMPARE(list(u"fold_sets=true"_s, developer).size(), 5);
        QCOMPARE(list(u"limit=100"_s, developer).size(), 14);
    }

    void summaryNamesCommonFolderOrVisibleSecrets()
    {
        m_broker->submitSet(twoSecrets);
        QCOMPARE(foldedSummary(approver)[u"action"], u"change 2 secrets"_s);
        QCOMPARE(foldedSummary(approver)[u"place"], u"app/"_s);
        QCOMPARE(foldedSummary(approver)[u"sentence"],
                 u"developer wants to change 2 secrets in app/."_s);
        m_broker->submitSet(threeSecrets + QStringList{u"other/d"_s});
        QCOMPARE(foldedSummary(approver)[u"sentence"],
                 u"developer wants to change 4 secrets: app/a, app/b, other/c and 1 more."_s);
        QCOMPARE(foldedSummary(partial)[u"place"], u"app/a, app/b and 2 more"_s);
    }

    void summaryHasEachTagOfVisibleMembersOnce()
    {
        const QStringList ids = m_broker->submitSet({u"other/c"_s, u"app/a"_s, u"app/b"_s});
        QCOMPARE(m_broker->act(u"comments"_s, ids[0], colleague, {{u"text"_s, u"No."_s}}).status,
                 201);
        m_broker->approve(ids[1]);
        m_broker->submitId(changeOf(u"app/a"_s));
        m_broker->submitId(changeOf(u"app/b"_s));
        const auto tagsFor = [&](const QString &who) {
            const QJsonArray rows = list(u"fold_sets=true&with_summary=true"_s, who);
            return eachOf(rows.last()[u"summary"][u"tags"], u"text"_s);
        };
        QCOMPARE(tagsFor(approver), (QStringList{u"competing request"_s, u"comment"_s}));
        QCOMPARE(tagsFor(partial), QStringList{u"competing request"_s});
    }

    void hundredFullSetsFitOnOnePageAndMoreEndItEarly()
    {
        QStringList refs;
        for (int number = 0; number < 50; ++number)
            refs.append(u"app/many/%1"_s.arg(number));
        m_broker->submitSet(refs);
        m_broker->sql(R"(
            INSERT INTO access_requests
            SELECT copy.* FROM access_requests r, generate_series(1, 100) n, jsonb_populate_record(r, jsonb_build_object(
                'id', md5(r.id || ' ' || n)::uuid, 'set_id', md5(r.set_id || ' ' || n)::uuid,
                'created_at', r.created_at - n * interval '1 minute')) AS copy;
            ANALYZE access_requests)");
        const Reply first = m_broker->get(
            u"/api/v1/requests?may_decide=true&fold_sets=true&with_summary=true&limit=200"_s,
            approver);
        QCOMPARE(first.json().toArray().size(), 100);
        QCOMPARE(first.json()[99][u"summary"][u"place"], u"app/many/"_s);
        QCOMPARE(m_broker->get(nextPathOf(first), approver).json().toArray().size(), 1);
    }

    void setHasOverallStatus_data()
    {
        QTest::addColumn<QStringList>("members");
        QTest::addColumn<QString>("status");
        QTest::addColumn<QString>("label");
        const auto row = [](const char *members, const QString &status, const QString &label = {}) {
            QTest::newRow(members) << QString::fromLatin1(members).split(u' ') << status << label;
        };
        row("pending pending", u"pending"_s);
        row("executed approved", u"approved"_s);
        row("executed executed", u"executed"_s);
        row("cancelled expired", u"cancelled"_s);
        row("failed approved", u"approved"_s, u"0 of 2 written"_s);
        row("executed failed", u"failed"_s, u"1 of 2 written"_s);
        row("executed rejected", u"rejected"_s, u"1 of 2 written"_s);
        row("executed expired", u"expired"_s, u"1 of 2 written"_s);
    }

    void setHasOverallStatus()
    {
        QFETCH(const QStringList, members);
        domain::StoredSet stored{.size = 2, .isOfChanges = true};
        for (const QString &status : members)
            stored.members.push_back({.status = api::fromName<api::RequestStatus>(status).value()});
        const api::RequestSet set = domain::describeSet(stored, {});
        QTEST(set.status.text(), "status");
        QTEST(set.statusText, "label");
    }

    void everyMemberShowsRejectionToThoseWhoMaySeeTheVote()
    {
        const QStringList ids = m_broker->submitSet(threeSecrets);
        QCOMPARE(m_broker->act(u"reject"_s, ids[2], approver, {{u"reason"_s, u"{bad}"_s}}).status,
                 200);
        const QString text = byApprover + u" Reason: {{bad}"_s;
        QCOMPARE(progressOfMember(ids[0], developer), text);
        QCOMPARE(eachOf(m_broker->members(ids[0], colleague), u"progress_text"_s),
                 QStringList(3, text));
        QCOMPARE(m_broker->progressOf(ids[0]),
                 byApprover + u" Nothing was written. Reason: {{bad}"_s);
        QCOMPARE(list(u"fold_sets=true"_s, developer).at(0)[u"set"], m_broker->setOf(ids[0]));

        for (const QString &path : {u"/%1"_s.arg(ids[0]), u"?with_summary=true&fold_sets=true"_s,
                                    u"?with_summary=true&set_id=%1"_s.arg(ids[0])}) {
            const QByteArray hidden = m_broker->get(u"/api/v1/requests"_s + path, partial).body;
            QVERIFY(hidden.contains("Rejected. Nothing was written."));
            QVERIFY(!hidden.contains("{bad}") && !hidden.contains("approver@"));
        }
    }

    void redactingRejectionThroughAnyMemberRemovesReason_data()
    {
        QTest::addColumn<int>("through");
        QTest::newRow("the member with the vote") << 0;
        QTest::newRow("another member") << 1;
    }

    void redactingRejectionThroughAnyMemberRemovesReason()
    {
        QFETCH(const int, through);
        const QStringList ids = m_broker->submitSet(twoSecrets);
        QCOMPARE(m_broker->reject(ids[0]).status, 200);
        QCOMPARE(
            m_broker->act(u"redact"_s, ids[through], admin, {{u"part"_s, u"rejection"_s}}).status,
            204);
        for (const QString &id : ids) {
            QCOMPARE(progressOfMember(id, developer),
                     byApprover + u" Reason: [Removed by an administrator]"_s);
            QVERIFY(!m_broker->get(u"/api/v1/requests/"_s + id, developer).body.contains("wrong"));
        }
    }

    void setOfReadsNamesRejecterOnlyIfOneRejectedThemAll()
    {
        const QStringList ids = m_broker->submitSet(threeSecrets, {}, true);
        QCOMPARE(m_broker->reject(ids[0]).status, 200);
        QCOMPARE(m_broker->reject(ids[2]).status, 200);
        const QString counts = u"Pending. 1 of 3 still needs approval. 2 were rejected"_s;
        QCOMPARE(m_broker->progressOf(ids[0]),
                 counts + u" by approver (approver@example.org). Reason: wrong release"_s);
        QCOMPARE(m_broker->request(ids[0], partial).value(u"set")[u"progress_text"],
                 QString(counts + u'.'));
        QCOMPARE(m_broker->reject(ids[1], colleague).status, 200);
        QCOMPARE(m_broker->progressOf(ids[0]), u"Rejected. Nothing was read."_s);
        QCOMPARE(progressOfMember(ids[0], developer), byApprover + u" Reason: wrong release"_s);
    }

    void openUndoIsShownToThoseWhoMaySeeIt()
    {
        const QStringList ids = m_broker->submitApprovedSet(threeSecrets);
        for (const QJsonObject &job : m_broker->claimAll())
            m_broker->write(job);
        QVERIFY(!m_broker->setOf(ids[0]).contains(u"open_undo_id"));
        const QJsonValue undo =
            m_broker->act(u"undo"_s, ids[2], developer, {{u"justification"_s, u"broken"_s}})
                .object()
                .value(u"id");
        QVERIFY(undo.isString());
        QCOMPARE(m_broker->setOf(ids[0]).value(u"open_undo_id"), undo);
        QCOMPARE(m_broker->members(ids[0], approver).at(0)[u"set"][u"open_undo_id"], undo);
        QVERIFY(m_broker->request(ids[0], partial).value(u"set")[u"open_undo_id"].isUndefined());
        QCOMPARE(m_broker->cancel(undo.toString()).status, 200);
        QVERIFY(!m_broker->setOf(ids[0]).contains(u"open_undo_id"));
    }
};

QTEST_GUILESS_MAIN(TestSetLists)
#include "tst_set_lists.moc"
