// What a request tells its approvers about colleagues' comments and about the request it corrects.
#include "server/requests/query/correction_rules.h"
#include "server/requests/query/request_query.h"
#include "server/requests/query/summary_rules.h"
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/broker/event_reader.h"
#include "tests/support/services/own_cluster.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using Request = api::AccessRequest;

namespace {

/// Adds a row that applies `change` to a patch of two keys whose values are both kept.
template <typename Change>
void correctionRow(const char *name, const Change &change, const QStringList &expected,
                   const QStringList &kept = {u"A"_s, u"B"_s})
{
    Request before{.justification = u"typo"_s,
                   .secretName = u"shop/db"_s,
                   .targetKeys = {u"A"_s, u"B"_s},
                   .requiredApprovals = 2};
    Request after = before;
    change(before, after);
    QTest::newRow(name) << before << after << kept << expected;
}

void addKeyRows()
{
    correctionRow("keys",
                  [](Request &, Request &r) {
                      r.targetKeys = {u"A"_s, u"{C"_s};
                  },
                  {u"Added to the request: “{{C”."_s, u"Dropped from the request: “B”."_s});
    correctionRow("entered again", [](Request &, Request &) {}, {u"Value entered again: “B”."_s},
                  {u"A"_s});
    correctionRow(
        "removal",
        [](Request &old, Request &r) {
            old.removedKeys = {u"A"_s};
            r.removedKeys = {u"B"_s};
        },
        {u"Now removed instead of written: “B”."_s, u"Now written instead of removed: “A”."_s}, {});
    correctionRow(
        "random",
        [](Request &old, Request &r) {
            old.generatedValues = {{u"A"_s, QJsonObject{{u"length"_s, 32}}}};
            r.generatedValues = {{u"A"_s, QJsonObject{{u"length"_s, 8}}}, {u"B"_s, QJsonObject()}};
        },
        {u"Now randomly generated: “B”."_s,
         u"Generated with a different length or character set: “A”."_s},
        {});
    correctionRow("asked",
                  [](Request &old, Request &r) {
                      old.askedValues = {{.keyName = u"A"_s}};
                      r.askedValues = {{.keyName = u"A"_s}, {.keyName = u"B"_s}};
                  },
                  {u"New value requested from someone else: “B”."_s}, {});
    correctionRow("read of all keys",
                  [](Request &, Request &r) {
                      r.type = api::RequestType::Read;
                      r.targetKeys.clear();
                  },
                  {u"Request type changed from change to read."_s,
                   u"It now covers the entire secret instead of individual keys."_s});
}

} // namespace

class TestReviewContext : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<test::BrokerFixture> m_fixture;
    QString m_id;

    [[nodiscard]] QString path() const { return u"/api/v1/requests/"_s + m_id; }

    QString comment(const QString &who, const QByteArray &text)
    {
        return m_fixture->post(path() + u"/comments"_s, who, R"({"text":")" + text + "\"}")
            .object()[u"id"]
            .toString();
    }

    /// Returns the text that `who` gets, after checking that the list and the tag agree with it.
    QString colleagueCommentFor(const QString &who)
    {
        const QJsonValue single = m_fixture->get(path(), who).json();
        const QJsonValue listed =
            m_fixture->get(u"/api/v1/requests?with_summary=true"_s, who).json()[0];
        const QString text = single[u"colleague_comment"][u"text"].toString();
        const bool isTagged = single[u"summary"][u"tags"][0][u"code"] == "comment"_L1;
        const bool agrees = listed[u"colleague_comment"] == single[u"colleague_comment"] &&
                            listed[u"summary"] == single[u"summary"] &&
                            isTagged == !text.isEmpty() &&
                            single[u"summary"][u"is_routine"] == text.isEmpty();
        return agrees ? text
                      : QString::fromUtf8(QJsonDocument(QJsonArray{single, listed}).toJson());
    }

    void correct(const QByteArray &members)
    {
        m_id = m_fixture
                   ->post(u"/api/v1/requests"_s, u"developer"_s,
                          R"({"target_provider_type":"file","corrects_id":")" + m_id.toUtf8() +
                              "\"," + members + '}')
                   .object()[u"id"]
                   .toString();
    }

private Q_SLOTS:

    /// Events wait for open transactions of the whole cluster.
    void initTestCase()
    {
        test::useOwnCluster();
        m_fixture = std::make_unique<test::BrokerFixture>();
        m_fixture->addUser(u"zoe"_s, {u"approver"_s});
        m_fixture->sql("UPDATE workflow_definitions SET min_approvers = 2");
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void init()
    {
        m_fixture->sql("DELETE FROM access_requests");
        m_id = m_fixture->submitPatch(R"({"A":"1","B":"2"})");
    }

    void viewerGetsTheNewestCommentByAColleague()
    {
        comment(u"developer"_s, "Urgent");
        QCOMPARE(colleagueCommentFor(u"approver"_s), QString());
        const QJsonValue warnings = m_fixture->get(path(), u"approver"_s).json()[u"warnings"];
        comment(u"zoe"_s, "Why?");
        comment(u"zoe"_s, "Do not approve");
        QCOMPARE(colleagueCommentFor(u"zoe"_s), QString());
        comment(u"approver"_s, "Agreed");
        comment(u"developer"_s, "Please");
        QCOMPARE(colleagueCommentFor(u"approver"_s), u"Do not approve"_s);
        QCOMPARE(colleagueCommentFor(u"zoe"_s), u"Agreed"_s);
        QCOMPARE(m_fixture->get(path(), u"approver"_s).json()[u"warnings"], warnings);
    }

    /// The outbox loads the requests for emails, chats and webhooks this way.
    void requestLoadedForNotificationHasNoColleagueCommentOrTag()
    {
        comment(u"zoe"_s, "Do not approve");
        storage::Transaction tx(m_fixture->db.database.connection());
        auto opened = storage::requests::openMany(tx, {QUuid(m_id)}, true).value(QUuid(m_id));
        services::RequestQuery::addWarnings(opened, domain::KeyVisibility::OwnKeys);
        QCOMPARE(opened.request.commentCount, 1);
        QVERIFY(!opened.request.colleagueComment);
        QVERIFY(domain::summaryOf(opened.request, {}).isRoutine);
    }

    void approvalCommentIsNotShownAsColleagueComment()
    {
        QCOMPARE(m_fixture->post(path() + u"/approve"_s, u"zoe"_s, R"({"comment":"ok"})").status,
                 200);
        QCOMPARE(colleagueCommentFor(u"approver"_s), QString());
    }

    void decidedRequestHasNoColleagueComment()
    {
        comment(u"zoe"_s, "Why?");
        QCOMPARE(m_fixture->post(path() + u"/cancel"_s, u"developer"_s).status, 200);
        QCOMPARE(colleagueCommentFor(u"approver"_s), QString());
    }

    void redactedCommentKeepsItsTagButNotItsText()
    {
        const QString id = comment(u"zoe"_s, "hunter2");
        QVERIFY(m_fixture
                    ->post(path() + u"/redact"_s, u"admin"_s,
                           R"({"comment_id":")" + id.toUtf8() + "\"}")
                    .status < 300);
        QCOMPARE(colleagueCommentFor(u"approver"_s),
                 m_fixture->value("SELECT text FROM request_comments"));
        QVERIFY(!m_fixture->get(path(), u"approver"_s).body.contains("hunter2"));
    }

    void commentSendsEventToOtherApprovers()
    {
        test::EventReader reader(m_fixture->application->url(), m_fixture->tokenOf(u"approver"_s));
        QVERIFY(reader.isOpen());
        comment(u"zoe"_s, "Why?");
        auto event = reader.next(test::deadlineMs);
        while (event && event->type != "request.comment")
            event = reader.next(test::deadlineMs);
        QVERIFY(event);
    }

    void correctionShowsChangesAndEarlierComments()
    {
        comment(u"zoe"_s, "B is wrong");
        correct(R"("target_secret_ref":"app/db","justification":"fixed",)"
                R"("key_values":{"A":{"keep":true},"B":"3"})");
        const QJsonValue correction = m_fixture->get(path(), u"approver"_s).json()[u"correction"];
        QCOMPARE(correction[u"changes"].toVariant().toStringList(),
                 (QStringList{u"Value entered again: “B”."_s, u"Reason changed."_s}));
        QCOMPARE(correction[u"comments"][0][u"text"].toString(), u"B is wrong"_s);
    }

    void correctionsKeepAColleaguesComment()
    {
        const QByteArray members =
            R"("target_secret_ref":"app/db","justification":"fixed","key_values":{"A":"1"})";
        comment(u"zoe"_s, "Do not approve");
        correct(members);
        QCOMPARE(colleagueCommentFor(u"approver"_s), u"Do not approve"_s);
        QCOMPARE(colleagueCommentFor(u"zoe"_s), QString());
        comment(u"developer"_s, "Fixed");
        correct(members);
        QCOMPARE(colleagueCommentFor(u"approver"_s), u"Do not approve"_s);
        comment(u"zoe"_s, "Better");
        QCOMPARE(colleagueCommentFor(u"approver"_s), u"Better"_s);
        correct(members);
        QCOMPARE(colleagueCommentFor(u"approver"_s), u"Better"_s);
    }

    void correctionNeedsAccessToTheCorrectedRequest()
    {
        m_fixture->grant(m_fixture->addUser(u"web"_s), u"approver"_s,
                         R"({"secret_ref_prefix":"web/"})");
        comment(u"zoe"_s, "Wrong secret");
        correct(R"("target_secret_ref":"web/db","justification":"fixed","key_values":{"A":"1"})");
        QVERIFY(m_fixture->get(path(), u"approver"_s).object().contains(u"correction"));
        const test::Reply limited = m_fixture->get(path(), u"web"_s);
        QCOMPARE(limited.status, 200);
        QVERIFY(!limited.object().contains(u"correction"));
        QCOMPARE(colleagueCommentFor(u"approver"_s), u"Wrong secret"_s);
        QCOMPARE(colleagueCommentFor(u"web"_s), QString());
    }

    void correctionListsDifferencesFromOriginal_data()
    {
        QTest::addColumn<Request>("before");
        QTest::addColumn<Request>("after");
        QTest::addColumn<QStringList>("kept");
        QTest::addColumn<QStringList>("expected");
        addKeyRows();
        correctionRow("nothing", [](Request &, Request &) {}, {});
        correctionRow("target",
                      [](Request &, Request &r) {
                          r.secretName = u"shop/prod/db"_s;
                          r.projectId = QUuid::createUuid();
                          r.environment = u"prod"_s;
                          r.requiredApprovals = 1;
                      },
                      {u"Secret changed from “shop/db” to “shop/prod/db”."_s, u"Project changed."_s,
                       u"Environment added: “prod”."_s,
                       u"Required approvals changed from 2 to 1."_s});
        correctionRow("times",
                      [](Request &old, Request &r) {
                          old.notBefore = r.dueAt = core::Timestamp::fromSeconds(1'799'496'000);
                          old.accessSeconds = 3600;
                          r.accessSeconds = 7200;
                      },
                      {u"Scheduled time removed (was {time:2027-01-09T12:00:00Z})."_s,
                       u"Due date added: {time:2027-01-09T12:00:00Z}."_s,
                       u"Access duration changed from 1 hour to 2 hours."_s});
    }

    void correctionListsDifferencesFromOriginal()
    {
        QFETCH(const Request, before);
        QFETCH(const Request, after);
        QFETCH(const QStringList, kept);
        QTEST(domain::correctionChanges(before, after, kept), "expected");
    }

    void valueIsReportedAsPossiblyReenteredIfKeptKeysAreUnknown()
    {
        const Request request{.targetKeys = {u"A"_s}};
        QCOMPARE(domain::correctionChanges(request, request, std::nullopt),
                 QStringList{u"Value may have been entered again: “A”."_s});
    }
};

QTEST_GUILESS_MAIN(TestReviewContext)
#include "tst_review_context.moc"
