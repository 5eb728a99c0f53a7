// An approved patch can be stopped until an agent has fetched one of its values. A read can be
// stopped until its value is revealed.
#include "tests/support/services/job_fixture.h"

#include <algorithm>
#include <array>
#include <atomic>
#include <functional>
#include <future>
#include <thread>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using domain::RequestStatus;
using test::codeOf;
using test::JobBench;
using test::quoted;

namespace {

std::size_t countWaiting(storage::Transaction &tx)
{
    // Within a transaction, PostgreSQL keeps its first list of connections.
    tx.execute(u"SELECT pg_stat_clear_snapshot()"_s);
    return tx
        .query(u"SELECT pid FROM pg_locks JOIN pg_stat_activity USING (pid) "
               "WHERE NOT granted AND datname = current_database()"_s)
        .size();
}

/// Runs `work` in a thread and a transaction of its own, without the retry after a deadlock. The
/// result is the database's error, or empty.
std::future<QString> runOnce(JobBench &bench, std::function<void(storage::Transaction &)> work)
{
    return std::async(std::launch::async, [&bench, work = std::move(work)] {
        QString fault;
        try {
            storage::Transaction tx(bench.db.database.connection());
            work(tx);
            tx.commit();
        } catch (const storage::StorageError &error) {
            fault = QString::fromUtf8(error.what());
        }
        bench.db.database.closeThreadConnection();
        return fault;
    });
}

} // namespace

class TestRequestStop : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void theRequesterTakesBackWhatWasApproved();
    void whoApprovedItStopsIt();
    void whatNeededNoVoteIsStopped();
    void whatAnAgentHasFetchedGoesOn();
    void aReadIsStoppedUntilItIsRevealed();
    void ownRequestsAreNotRejected();
    void aRejectionReplacesTheApproval();
    void disablingStopsWhatWasApproved();
    void disablingTakesBackWhatWasRead();
    void nothingIsHandedOutForWhoIsDisabled();
    void anApprovalOnItsWayIsSeenByDisabling();
    void aReadThatEndsMeanwhileIsTakenBack();
    void whatNeedsNoVoteWaitsForDisabling();
    void anAccessThatStartsMeanwhileEndsWithItsEvent();
    void endingSuchAnAccessCausesNoDeadlock();

private:
    static void disable(JobBench &bench, const QUuid &user, services::EndedRequests &stopped);
    static void disableBehind(
        JobBench &bench, storage::Transaction &first, services::EndedRequests &stopped,
        const std::function<void()> &meanwhile = [] {});
};

/// Disables a user and ends their requests in one transaction, like the server.
void TestRequestStop::disable(JobBench &bench, const QUuid &user, services::EndedRequests &stopped)
{
    const auto done = bench.unitOfWork.write(
        bench.as(bench.admin),
        [&](storage::Transaction &tx) -> core::Result<services::MaybeAudited<bool>> {
            tx.execute(u"UPDATE users SET enabled = false WHERE id = ?"_s, {user});
            stopped = services::endRequestsOfDisabled(tx, user);
            return services::MaybeAudited<bool>{.value = true, .events = stopped.events};
        });
    QVERIFY(done);
}

void TestRequestStop::theRequesterTakesBackWhatWasApproved()
{
    JobBench bench;
    const QUuid agent = bench.mint();
    const QUuid request = bench.approvedPatch();
    const auto ended = bench.decision.cancel(bench.as(bench.dora), request);
    QCOMPARE(codeOf(ended), u"none"_s);
    QCOMPARE(ended->status, RequestStatus::Cancelled);
    QVERIFY(ended->finishedAt);
    QCOMPARE(bench.jobStatus(bench.jobOf(request)), u"expired"_s);
    QVERIFY(bench.claim(agent).id.isNull());
    QCOMPARE(bench.count("secret_wraps WHERE encrypted_value IS NOT NULL"), 0);
    QCOMPARE(bench.count("audit_events WHERE action = 'request.cancel' AND status = 'success' AND "
                         "metadata @> '{\"from\": \"approved\", \"job_expired\": true, "
                         "\"shredded_wraps\": 1}'"),
             1);
}

void TestRequestStop::whoApprovedItStopsIt()
{
    JobBench bench;
    const QUuid agent = bench.mint();
    const QUuid request = bench.approvedPatch();
    const QUuid wrap = bench.wrapOf(request);
    const auto decidedAt = bench.stored(request)->decidedAt;
    const auto job = bench.claimed(agent);
    const auto ended = bench.decision.reject(bench.as(bench.abe), request, u"wrong value"_s);
    QCOMPARE(codeOf(ended), u"none"_s);
    QCOMPARE(ended->status, RequestStatus::Rejected);
    QCOMPARE(ended->rejectReason, u"wrong value"_s);
    QCOMPARE(ended->decidedAt, decidedAt);
    QCOMPARE(ended->approvals->size(), 1U);
    QCOMPARE(ended->approvals->at(0).decision, domain::Decision::Reject);
    QCOMPARE(ended->approveCount, 0);
    // All further calls of the agent fail with claim_lost.
    const auto call = JobBench::asAgent(agent);
    QCOMPARE(codeOf(bench.exchange.fetch(call, wrap, job.claimId)), u"claim_lost"_s);
    QCOMPARE(codeOf(bench.queue.renew(call, job.id, *job.claimId)), u"claim_lost"_s);
    QCOMPARE(codeOf(bench.queue.release(call, job.id, *job.claimId)), u"claim_lost"_s);
    QCOMPARE(codeOf(bench.queue.complete(call, job.id, {.succeeded = true})), u"claim_lost"_s);
    QCOMPARE(bench.statusOf(request), u"rejected"_s);
    QCOMPARE(bench.count("audit_events WHERE action = 'request.approve' AND status = 'success'"),
             1);
    QCOMPARE(bench.count("audit_events WHERE action = 'request.reject' AND status = 'success'"), 1);
}

void TestRequestStop::whatNeededNoVoteIsStopped()
{
    JobBench bench;
    bench.setWorkflow("min_approvers = 0");
    const QUuid request = bench.submitted(bench.dora, JobBench::aPatch());
    QCOMPARE(bench.statusOf(request), u"approved"_s);
    const QUuid stranger = bench.addUser(u"Sam"_s, {u"auditor"_s});
    QCOMPARE(codeOf(bench.decision.reject(bench.as(stranger), request, u"no"_s)),
             u"not_eligible"_s);
    QCOMPARE(codeOf(bench.decision.cancel(bench.as(bench.abe), request)), u"forbidden"_s);
    QCOMPARE(codeOf(bench.decision.reject(bench.as(bench.abe), request, u"no"_s)), u"none"_s);
    QCOMPARE(bench.statusOf(request), u"rejected"_s);
}

void TestRequestStop::whatAnAgentHasFetchedGoesOn()
{
    JobBench bench;
    const QUuid agent = bench.mint();
    const QUuid request = bench.approvedPatch({{u"A"_s, "1"}, {u"B"_s, "2"}});
    const auto job = bench.claimed(agent);
    const auto call = JobBench::asAgent(agent);
    QVERIFY(bench.exchange.fetch(call, bench.wrapOf(request, "A"), job.claimId));
    const auto late = bench.decision.cancel(bench.as(bench.dora), request);
    QCOMPARE(codeOf(late), u"not_pending"_s);
    QVERIFY2(late.error().message.contains(u"may have written"_s),
             qPrintable(late.error().message));
    QCOMPARE(codeOf(bench.decision.reject(bench.as(bench.abe), request, u"no"_s)),
             u"not_pending"_s);
    QCOMPARE(bench.query.get(bench.as(bench.dora), request)->approvals->at(0).decision,
             domain::Decision::Approve);
    QVERIFY(bench.exchange.fetch(call, bench.wrapOf(request, "B"), job.claimId));
    QCOMPARE(codeOf(bench.queue.complete(call, job.id, {.succeeded = true})), u"none"_s);
    QCOMPARE(bench.statusOf(request), u"executed"_s);
    QCOMPARE(codeOf(bench.decision.cancel(bench.as(bench.dora), request)), u"not_pending"_s);
}

void TestRequestStop::aReadIsStoppedUntilItIsRevealed()
{
    JobBench bench;
    const QUuid stopped = bench.approvedRead({u"K"_s});
    const QUuid wrap = bench.postWrap(stopped, u"K"_s, "value");
    bench.complete(stopped);
    QCOMPARE(codeOf(bench.decision.reject(bench.as(bench.abe), stopped, u"no"_s)), u"none"_s);
    QCOMPARE(bench.statusOf(stopped), u"rejected"_s);
    QCOMPARE(bench.count("secret_wraps WHERE encrypted_value IS NOT NULL"), 0);
    QCOMPARE(codeOf(bench.reveal.reveal(bench.as(bench.dora), stopped, wrap)), u"wrap_expired"_s);

    const QUuid revealed = bench.approvedRead({u"K"_s, u"L"_s});
    const QUuid first = bench.postWrap(revealed, u"K"_s, "value");
    const QUuid second = bench.postWrap(revealed, u"L"_s, "value");
    bench.complete(revealed);
    QVERIFY(bench.reveal.reveal(bench.as(bench.dora), revealed, first));
    const auto late = bench.decision.cancel(bench.as(bench.dora), revealed);
    QCOMPARE(codeOf(late), u"not_pending"_s);
    QVERIFY2(late.error().message.contains(u"revealed"_s), qPrintable(late.error().message));
    QVERIFY(bench.reveal.reveal(bench.as(bench.dora), revealed, second));
}

void TestRequestStop::ownRequestsAreNotRejected()
{
    JobBench bench;
    bench.grant(bench.dora, u"approver"_s);
    const QUuid request = bench.approvedPatch();
    QCOMPARE(codeOf(bench.decision.reject(bench.as(bench.dora), request, u"no"_s)),
             u"self_approval"_s);
    QCOMPARE(codeOf(bench.decision.cancel(bench.as(bench.dora), request)), u"none"_s);
}

void TestRequestStop::aRejectionReplacesTheApproval()
{
    JobBench bench;
    bench.setWorkflow("min_approvers = 2");
    const QUuid request = bench.submitted(bench.dora, JobBench::aPatch());
    QVERIFY(bench.decision.approve(bench.as(bench.abe), request, u"fine"_s));
    QCOMPARE(codeOf(bench.decision.approve(bench.as(bench.abe), request, {})), u"already_voted"_s);
    const auto rejected = bench.decision.reject(bench.as(bench.abe), request, u"a typo"_s);
    QCOMPARE(codeOf(rejected), u"none"_s);
    QCOMPARE(rejected->status, RequestStatus::Rejected);
    QCOMPARE(rejected->approveCount, 0);
    QCOMPARE(rejected->approvals->size(), 1U);
    QCOMPARE(rejected->approvals->at(0).comment, u"a typo"_s);
    QCOMPARE(bench.count("audit_events WHERE status = 'success' AND action IN ('request.approve', "
                         "'request.reject') AND correlation_id = " +
                         quoted(request)),
             2);
}

void TestRequestStop::disablingStopsWhatWasApproved()
{
    JobBench bench;
    const QUuid agent = bench.mint();
    auto elsewhere = JobBench::aPatch();
    elsewhere.targetSecretRef = u"app/other"_s;
    const QUuid running = bench.approvedPatch();
    const auto job = bench.claimed(agent);
    QVERIFY(bench.exchange.fetch(JobBench::asAgent(agent), bench.wrapOf(running), job.claimId));
    const QUuid queued = bench.submitted(bench.dora, elsewhere);
    QVERIFY(bench.decision.approve(bench.as(bench.abe), queued, {}));
    const QUuid waiting = bench.submitted(bench.dora, elsewhere);
    const QUuid bot = bench.addService(u"Bot"_s, {u"developer"_s});
    const QUuid ofOthers = bench.submitted(bot, elsewhere);
    QVERIFY(bench.decision.approve(bench.as(bench.abe), ofOthers, {}));

    services::EndedRequests stopped;
    disable(bench, bench.dora, stopped);
    QCOMPARE(stopped.stopped, 1);
    QCOMPARE(stopped.tooLate, 1);
    QCOMPARE(bench.statusOf(running), u"approved"_s);
    QCOMPARE(bench.statusOf(queued), u"rejected"_s);
    QCOMPARE(bench.statusOf(waiting), u"pending"_s);
    QCOMPARE(bench.statusOf(ofOthers), u"approved"_s);
    QCOMPARE(bench.jobStatus(bench.jobOf(queued)), u"expired"_s);
    QVERIFY(bench.query.get(bench.as(bench.abe), queued)->rejectReason.contains(u"disabled"_s));
    QCOMPARE(bench.count("audit_events WHERE action = 'request.transition' AND metadata @> "
                         "'{\"target\": \"rejected\", \"cause\": \"requester disabled\"}' AND "
                         "actor = 'user:' || " +
                         quoted(bench.admin) + " AND correlation_id = " + quoted(queued)),
             1);
    // The same rule holds for service accounts.
    disable(bench, bot, stopped);
    QCOMPARE(bench.statusOf(ofOthers), u"rejected"_s);
}

void TestRequestStop::disablingTakesBackWhatWasRead()
{
    JobBench bench;
    const QUuid unseen = bench.approvedRead({u"K"_s});
    (void)bench.postWrap(unseen, u"K"_s, "value");
    bench.complete(unseen);
    const QUuid seen = bench.approvedRead({u"K"_s});
    const QUuid wrap = bench.postWrap(seen, u"K"_s, "value");
    bench.complete(seen);
    QVERIFY(bench.reveal.reveal(bench.as(bench.dora), seen, wrap));
    services::EndedRequests stopped;
    disable(bench, bench.dora, stopped);
    QCOMPARE(bench.statusOf(unseen), u"rejected"_s);
    QCOMPARE(bench.statusOf(seen), u"executed"_s);
    QCOMPARE(bench.count("secret_wraps WHERE encrypted_value IS NOT NULL"), 0);
}

void TestRequestStop::nothingIsHandedOutForWhoIsDisabled()
{
    JobBench bench;
    const QUuid agent = bench.mint();
    (void)bench.approvedPatch();
    bench.sql("UPDATE users SET enabled = false WHERE id = " + quoted(bench.dora));
    QVERIFY(bench.claim(agent).id.isNull());
    bench.sql("UPDATE users SET enabled = true WHERE id = " + quoted(bench.dora));
    (void)bench.claimed(agent);
}

/// Disables Dora in a thread that has to wait for the transaction `first`. Runs `meanwhile` during
/// that wait, then commits `first`.
void TestRequestStop::disableBehind(JobBench &bench, storage::Transaction &first,
                                    services::EndedRequests &stopped,
                                    const std::function<void()> &meanwhile)
{
    const auto aside = [&](const std::function<void()> &work) {
        return std::thread([&bench, work] {
            work();
            bench.db.database.closeThreadConnection();
        });
    };
    std::thread disabling = aside([&] { disable(bench, bench.dora, stopped); });
    const bool hasWaited = QTest::qWaitFor([&] { return countWaiting(first) > 0; });
    aside(meanwhile).join();
    first.commit();
    disabling.join();
    QVERIFY(hasWaited);
}

/// The deciding vote has seen an enabled requester and has not committed yet.
void TestRequestStop::anApprovalOnItsWayIsSeenByDisabling()
{
    JobBench bench;
    const QUuid request = bench.submitted(bench.dora, JobBench::aPatch());
    services::EndedRequests stopped;
    {
        storage::Transaction vote(bench.db.database.connection());
        const auto locked = storage::AccessRequestRepository().findForUpdate(vote, request);
        const auto isNew = storage::ApprovalRepository().insert(
            vote, {.id = QUuid::createUuid(), .requestId = request, .approverId = bench.abe});
        QVERIFY(isNew);
        QVERIFY(services::RequestDispatch().dispatchAtQuorum(vote, locked.value()));
        disableBehind(bench, vote, stopped);
    }
    QCOMPARE(stopped.stopped, 1);
    QCOMPARE(bench.statusOf(request), u"rejected"_s);
}

/// While the disabling waits for one request, an agent completes another one.
void TestRequestStop::aReadThatEndsMeanwhileIsTakenBack()
{
    JobBench bench;
    std::array requests{bench.approvedRead(), bench.approvedRead()};
    // In PostgreSQL's order of UUIDs.
    std::sort(requests.begin(), requests.end(), [](const QUuid &left, const QUuid &right) {
        return left.toString() < right.toString();
    });
    services::EndedRequests stopped;
    {
        storage::Transaction first(bench.db.database.connection());
        QVERIFY(storage::AccessRequestRepository().lock(first, requests[0]));
        disableBehind(bench, first, stopped, [&] {
            (void)bench.postWrap(requests[1], u"K"_s, "value");
            bench.complete(requests[1]);
        });
    }
    QCOMPARE(stopped.stopped, 2);
    QCOMPARE(bench.statusOf(requests[1]), u"rejected"_s);
    QCOMPARE(bench.count("secret_wraps WHERE encrypted_value IS NOT NULL"), 0);
}

/// The disabling has already searched for requests and has not committed yet.
void TestRequestStop::whatNeedsNoVoteWaitsForDisabling()
{
    JobBench bench;
    bench.setWorkflow("min_approvers = 0");
    const auto dora = bench.loggedIn(bench.dora);
    QString outcome;
    std::atomic<bool> isSubmitted = false;
    {
        storage::Transaction disabling(bench.db.database.connection());
        disabling.execute(u"UPDATE users SET enabled = false WHERE id = ?"_s, {bench.dora});
        (void)services::endRequestsOfDisabled(disabling, bench.dora);
        std::thread submitting([&] {
            outcome = codeOf(bench.submission.submit(dora, JobBench::aPatch()));
            isSubmitted = true;
            bench.db.database.closeThreadConnection();
        });
        const bool isSettled =
            QTest::qWaitFor([&] { return isSubmitted || countWaiting(disabling) > 0; });
        disabling.commit();
        submitting.join();
        QVERIFY(isSettled);
    }
    QCOMPARE(outcome, u"unauthenticated"_s);
    QCOMPARE(bench.count("access_requests"), 0);
}

void TestRequestStop::anAccessThatStartsMeanwhileEndsWithItsEvent()
{
    JobBench bench;
    bench.setWorkflow("min_approvers = 0, max_access_seconds = 3600");
    services::Submission read = JobBench::aRead({u"K"_s});
    read.accessSeconds = 3600;
    const QUuid request = bench.submitted(bench.dora, read);
    (void)bench.postWrap(request, u"K"_s, "value");
    bench.complete(request);
    services::EndedRequests stopped;
    {
        storage::Transaction reveal(bench.db.database.connection());
        reveal.execute(
            u"UPDATE secret_wraps SET consumed_at = now(), consumed_by_user = ?, encrypted_value = NULL, shredded_at = now()"_s,
            {bench.dora});
        disableBehind(bench, reveal, stopped);
    }
    QCOMPARE(std::ssize(stopped.events), stopped.stopped + 1);
    QCOMPARE(stopped.events.back().action, u"request.end_access"_s);
}

/// The disabling has locked the request when its access starts, and an approver ends that access.
void TestRequestStop::endingSuchAnAccessCausesNoDeadlock()
{
    JobBench bench;
    bench.setWorkflow("min_approvers = 0, max_access_seconds = 3600");
    services::Submission read = JobBench::aRead({u"K"_s, u"L"_s});
    read.accessSeconds = 3600;
    const QUuid request = bench.submitted(bench.dora, read);
    (void)bench.postWrap(request, u"K"_s, "value");
    (void)bench.postWrap(request, u"L"_s, "value");
    bench.complete(request);
    const domain::AccessRequest first = bench.stored(request).value();
    const QUuid patch = bench.submitted(bench.dora, JobBench::aPatch());
    services::EndedRequests stopped;
    std::vector<services::AuditEvent> ended;
    const auto disableDora = [&](storage::Transaction &tx) {
        tx.execute(u"UPDATE users SET enabled = false WHERE id = ?"_s, {bench.dora});
        stopped = services::endRequestsOfDisabled(tx, bench.dora);
    };
    const auto endAccess = [&](storage::Transaction &tx) {
        ended = services::RequestStop().endAccess(tx, first, services::AccessEnder::Approver);
    };
    std::future<QString> disabling;
    std::future<QString> ending;
    {
        // Holds the disabling up after it has locked both requests.
        storage::Transaction agent(bench.db.database.connection());
        QVERIFY(storage::SyncJobRepository().findLiveByRequestForUpdate(agent, patch));
        disabling = runOnce(bench, disableDora);
        QVERIFY(QTest::qWaitFor([&] { return countWaiting(agent) == 1; }, 20'000));
        bench.sql("UPDATE secret_wraps SET consumed_at = now(), consumed_by_user = " +
                  quoted(bench.dora) + ", encrypted_value = NULL, shredded_at = now() WHERE id = " +
                  quoted(bench.wrapOf(request)));
        ending = runOnce(bench, endAccess);
        QVERIFY(QTest::qWaitFor([&] { return countWaiting(agent) == 2; }, 20'000));
    }
    QCOMPARE(disabling.get(), QString());
    QCOMPARE(ending.get(), QString());
    QCOMPARE(std::ssize(stopped.events), stopped.stopped + 1);
    QVERIFY(ended.empty());
    QCOMPARE(bench.count("secret_wraps WHERE shredded_at IS NULL"), 0);
}

QTEST_GUILESS_MAIN(TestRequestStop)
#include "tst_request_stop.moc"
