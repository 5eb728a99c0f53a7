// Votes and emergency approvals on sets, and what each person sees of them.
#include "tests/server/requests/sets/set_broker.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test::set_broker;
using test::Reply;

class TestSetDecisions : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<SetBroker> m_broker;

    Reply emergency(const QStringList &members, const QString &who)
    {
        return m_broker->decide(u"emergency"_s, members, who);
    }

private Q_SLOTS:

    void initTestCase() { m_broker = std::make_unique<SetBroker>(); }

    void cleanupTestCase() { m_broker.reset(); }

    void init() { m_broker->forgetRequests(); }

    void lastApprovalQueuesEveryJob()
    {
        const QStringList ids = m_broker->submitSet(twoSecrets);
        QCOMPARE(m_broker->progressOf(ids[0]),
                 u"Pending. Nothing is written until both secrets are approved."_s);
        QCOMPARE(m_broker->request(ids[0]).value(u"approval_effect"),
                 u"If you approve, this request will wait for the rest of its set. Nothing is "
                 u"written until both secrets are approved."_s);
        const QJsonObject held = m_broker->vote(ids[0]).object();
        QCOMPARE(held.value(u"status"), u"pending"_s);
        QCOMPARE(held.value(u"waits_for_set"), true);
        QCOMPARE(held.value(u"set")[u"needs_approval"], 1);
        QCOMPARE(m_broker->jobCount(), 0);
        QCOMPARE(m_broker->request(ids[1]).value(u"approval_effect"),
                 u"If you approve, the writes for the set's 2 secrets will start immediately."_s);
        QCOMPARE(m_broker->vote(ids[1]).object().value(u"set")[u"counts"][u"approved"], 2);
        QCOMPARE(m_broker->jobCount(), 2);
        for (const QString &id : ids)
            QCOMPARE(
                m_broker->count("audit_events WHERE action = 'job.enqueue' AND correlation_id = '" +
                                id.toLatin1() + "'"),
                1);
        QVERIFY(test::eachOf(m_broker->read(u"/requests/%1/timeline"_s.arg(ids[0])), u"text"_s)
                    .contains(u"Every request in the set was approved."_s));
    }

    void eachMemberNeedsItsOwnApprovals()
    {
        const QStringList ids = m_broker->submitSet({u"free/a"_s, u"app/b"_s, u"strict/c"_s});
        QCOMPARE(m_broker->request(ids[0]).value(u"progress_text"),
                 u"This request needs no approval. It's part of a set. Nothing is written until "
                 u"all 3 are approved."_s);
        QCOMPARE(m_broker->inboxOf(approver), ids.mid(1));
        m_broker->approve(ids[1]);
        m_broker->approve(ids[2]);
        QCOMPARE(m_broker->jobCount(), 0);
        QCOMPARE(m_broker->inboxOf(colleague), QStringList{ids[2]});
        QCOMPARE(m_broker->request(ids[1], colleague).value(u"may_decide"), false);
        QVERIFY(m_broker->request(ids[1], developer)
                    .value(u"reminders")[u"remind_text"]
                    .toString()
                    .contains(u"has all its approvals"));
        // A vote that crosses a colleague's still counts, but only for its own member.
        QCOMPARE(m_broker->vote(ids[1], colleague).status, 200);
        QCOMPARE(m_broker->jobCount(), 0);
        QCOMPARE(m_broker->vote(ids[2], colleague).status, 200);
        QCOMPARE(m_broker->statuses(ids), u"approved approved approved"_s);
    }

    void membersOutsideCallersScopeAreCountedButNotShown()
    {
        const QStringList ids = m_broker->submitSet({u"other/hidden"_s, u"app/b"_s});
        const QJsonArray members = m_broker->members(ids[0], partial);
        QCOMPARE(test::eachOf(members, u"id"_s), QStringList{ids[1]});
        QCOMPARE(members[0][u"set"][u"needs_approval"], 2);
        QVERIFY(!test::jsonText(members[0].toObject()).contains("hidden"));
        QCOMPARE(m_broker->vote(ids[0], partial).status, 404);
        QCOMPARE(m_broker->members(ids[0], u"nobody"_s), QJsonArray());
        QCOMPARE(m_broker->reject(ids[0]).status, 200);
        for (const QString &part : {QString(), u"/timeline"_s}) {
            const Reply shown = m_broker->get(u"/api/v1/requests/"_s + ids[1] + part, partial);
            QCOMPARE(shown.status, 200);
            QVERIFY2(!shown.body.contains("hidden") && !shown.body.contains("wrong release"),
                     shown.body.constData());
        }
    }

    void memberListMatchesIndividualRequests()
    {
        const QStringList ids = m_broker->submitSet(threeSecrets, SetBroker::removing(u"OLD"_s));
        m_broker->submit(changeOf(u"app/b"_s));
        m_broker->approve(ids[0]);
        for (const QString &who : {colleague, developer}) {
            const QJsonArray members = m_broker->members(ids[0], who);
            QCOMPARE(members.size(), 3);
            for (const QJsonValue member : members) {
                const QJsonObject alone = m_broker->request(member[u"id"].toString(), who);
                for (const QStringView name :
                     {u"set", u"waits_for_set", u"may_decide", u"warnings", u"warning_texts",
                      u"warning_levels", u"key_changes", u"may_reject", u"may_cancel", u"may_undo",
                      u"progress_text", u"approval_effect", u"summary"})
                    QCOMPARE(member[name], alone.value(name));
            }
        }
        QVERIFY(test::textsOf(m_broker->members(ids[0], colleague).at(1)[u"warnings"])
                    .contains(u"other_request_waits"_s));
    }

    void disablingVoterBlocksSetAndReturnsTheirRequestToInbox()
    {
        const QStringList ids = m_broker->submitSet(twoSecrets);
        QCOMPARE(m_broker->vote(ids[0], colleague).status, 200);
        m_broker->setEnabled(colleague, false);
        const Reply last = m_broker->vote(ids[1]);
        const QStringList inbox = m_broker->inboxOf(approver);
        m_broker->setEnabled(colleague, true);
        QCOMPARE(last.object().value(u"approve_count"), 1);
        QCOMPARE(last.object().value(u"set")[u"needs_approval"], 1);
        QCOMPARE(inbox, QStringList{ids[0]});
        QCOMPARE(m_broker->jobCount(), 0);
    }

    void memberNeedsApprovalAgainWhileItsVoterIsDisabled()
    {
        const QStringList ids = m_broker->submitSet(threeSecrets);
        QCOMPARE(m_broker->vote(ids[0], colleague).status, 200);
        m_broker->setEnabled(colleague, false);
        const QJsonObject set = m_broker->setOf(ids[1]);
        m_broker->setEnabled(colleague, true);
        QCOMPARE(set.value(u"needs_approval"), 3);
        QCOMPARE(m_broker->setOf(ids[1]).value(u"needs_approval"), 2);
    }

    void expiredMemberBlocksSetApproval()
    {
        const QStringList ids = m_broker->submitSet(twoSecrets);
        m_broker->approve(ids[0]);
        m_broker->update(ids[0], "expires_at = now()");
        QCOMPARE(m_broker->vote(ids[1]).status, 200);
        QCOMPARE(m_broker->statuses(ids), u"pending pending"_s);
    }

    void quorumCheckOfOlderServerNeverApprovesSetMember()
    {
        const QStringList ids = m_broker->submitSet({u"free/a"_s, u"app/b"_s, u"app/c"_s});
        m_broker->approve(ids[1]);
        QCOMPARE(m_broker->count("access_requests r WHERE sb_has_approvals(r)"), 2);
        QCOMPARE(m_broker->count("access_requests r WHERE sb_is_complete(r)"), 0);
    }

    void failedWriteIsReportedAndOtherWritesContinue()
    {
        const QStringList ids = m_broker->submitApprovedSet(threeSecrets);
        QCOMPARE(m_broker->progressOf(ids[0]),
                 u"Approved. The 3 secrets will be written one by one."_s);
        const auto jobs = m_broker->claimAll();
        m_broker->agent.fail(jobs[ids[0]], u"denied"_s);
        m_broker->write(jobs[ids[1]]);
        QCOMPARE(m_broker->progressOf(ids[0]),
                 u"1 of 3 secrets has been written so far. 1 failed."_s);
        m_broker->write(jobs[ids[2]]);
        QCOMPARE(m_broker->progressOf(ids[0]), u"2 of 3 secrets were written. 1 failed."_s);
        m_broker->update(ids[0], "outcome = 'unknown'");
        QCOMPARE(m_broker->progressOf(ids[0]),
                 u"2 of 3 secrets were written. 1 may have been written."_s);
        QCOMPARE(m_broker->setOf(ids[0]).value(u"counts")[u"failed"], 0);
    }

    void setOfFiftyIsWritten()
    {
        QStringList refs;
        for (int number = 0; number < 50; ++number)
            refs.append(u"app/%1"_s.arg(number));
        const QStringList ids = m_broker->submitApprovedSet(refs);
        QCOMPARE(m_broker->members(ids[0], developer).size(), 50);
        for (QJsonObject job = m_broker->agent.claim(); !job.isEmpty();
             job = m_broker->agent.claim())
            m_broker->write(job);
        QCOMPARE(m_broker->progressOf(ids[0]), u"Done. 50 of 50 secrets were written."_s);
    }

    void readsInSetAreApprovedAndRejectedIndependently()
    {
        const QStringList ids =
            m_broker->submitSet({u"free/a"_s, u"app/b"_s, u"app/c"_s, u"app/d"_s}, {}, true);
        m_broker->approve(ids[1]);
        QCOMPARE(m_broker->reject(ids[2]).status, 200);
        QCOMPARE(m_broker->statuses(ids), u"approved approved rejected pending"_s);
        QCOMPARE(
            m_broker->progressOf(ids[0]),
            u"Pending. 1 of 4 still needs approval. 1 was rejected by approver (approver@example.org). Reason: wrong release"_s);
    }

    void emergencyCoversEveryMemberThatLacksApprovals()
    {
        const QString oncall = u"oncall"_s;
        m_broker->addUser(oncall, {oncall});
        const QStringList ids = m_broker->submitSet({u"app/a"_s, u"strict/b"_s, u"app/c"_s});
        m_broker->approve(ids[1]);
        m_broker->approve(ids[2]);
        const QJsonArray members = m_broker->members(ids[0], oncall);
        QCOMPARE(members.size(), 3);
        QVERIFY(members[0][u"may_use_emergency"].isUndefined());
        QCOMPARE(members[1][u"may_use_emergency"], true);
        QCOMPARE(m_broker->read(u"/requests?may_use_emergency=true"_s, oncall).toArray().size(), 2);
        QCOMPARE(
            m_broker->act(u"emergency"_s, ids[0], oncall, {{u"reason"_s, u"outage"_s}}).error(),
            u"wrong_state"_s);
        for (const QStringList &wrong : {ids.mid(0, 1), ids})
            QCOMPARE(pointerOf(emergency(wrong, oncall)), u"/request_ids"_s);
        QCOMPARE(m_broker->count("emergencies"), 0);
        QCOMPARE(emergency(ids.mid(0, 2), oncall).status, 200);
        QCOMPARE(m_broker->statuses(ids), u"approved approved approved"_s);
        QCOMPARE(m_broker->count("emergencies WHERE reviewed_at IS NULL"), 2);
        QCOMPARE(m_broker->value("SELECT metadata ->> 'approves' FROM audit_events WHERE action = "
                                 "'request.emergency' AND correlation_id = '" +
                                 ids[1].toLatin1() + "'"),
                 u"1"_s);
        QCOMPARE(m_broker->members(ids[0], oncall).size(), 2);
    }

    void emergencyNeedsTheRoleForEachMember()
    {
        const QString who = u"app-oncall"_s;
        m_broker->grant(m_broker->addUser(who), u"oncall"_s, R"({"secret_ref_prefix":"app/"})");
        const QStringList ids = m_broker->submitSet({u"app/a"_s, u"other/hidden"_s});
        const Reply refused = emergency({ids[0]}, who);
        QCOMPARE(refused.error(), u"not_eligible"_s);
        QVERIFY(!refused.body.contains("hidden"));
        m_broker->approve(ids[1]);
        QCOMPARE(emergency({ids[0]}, who).status, 200);
        QCOMPARE(m_broker->jobCount(), 2);
    }

    void expiredMemberBlocksEmergencyApprovalOfSet()
    {
        const QString who = u"responder"_s;
        m_broker->addUser(who, {u"oncall"_s});
        const QStringList ids = m_broker->submitSet({u"app/x"_s, u"app/y"_s});
        m_broker->update(ids[1], "expires_at = now()");
        QCOMPARE(emergency(ids, who).error(), u"not_pending"_s);
        QCOMPARE(m_broker->count("emergencies") + m_broker->jobCount(), 0);
    }
};

QTEST_GUILESS_MAIN(TestSetDecisions)
#include "tst_set_decisions.moc"
