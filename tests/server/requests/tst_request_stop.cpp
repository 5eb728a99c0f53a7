// An approved patch can be stopped until an agent has fetched one of its values. A read can be
// stopped until its value is revealed.
#include "server/requests/decide/approval_repository.h"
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
using test::JobFixture;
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
std::future<QString> runOnce(JobFixture &fixture, std::function<void(storage::Transaction &)> work)
{
    return std::async(std::launch::async, [&fixture, work = std::move(work)] {
        QString fault;
        try {
            storage::Transaction tx(fixture.db.database.connection());
            work(tx);
            tx.commit();
        } catch (const storage::StorageError &error) {
            fault = QString::fromUtf8(error.what());
        }
        fixture.db.database.closeThreadConnection();
        return fault;
    });
}

} // namespace

class TestRequestStop : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void requesterCanCancelApprovedRequest();
    void approverCanRejectAfterApproving();
    void approverCanRejectAutoApprovedRequest();
    void changeCannotBeStoppedAfterAgentFetchesValue();
    void readCanBeStoppedUntilFirstReveal();
    void requesterCannotRejectOwnRequest();
    void rejectionReplacesSameVotersEarlierApproval();
    void disablingRequesterRejectsApprovedRequests();
    void disablingRequesterErasesUnrevealedValues();
    void jobsOfDisabledRequesterAreNotClaimed();
    void disablingRequesterStopsConcurrentlyApprovedRequest();
    void disablingRequesterStopsConcurrentlyCompletedRead();
    void autoApprovedSubmissionFailsWhileRequesterIsBeingDisabled();
    void disablingRequesterEndsAndAuditsConcurrentlyStartedAccess();
    void concurrentDisablingAndEndingAccessDoNotDeadlock();
    void completingJobLocksRequestBeforeLockingJob();

private:
    static void disable(JobFixture &fixture, const QUuid &user, services::EndedRequests &stopped);
    static void disableBehind(
        JobFixture &fixture, storage::Transaction &first, services::EndedRequests &stopped,
        const std::function<void()> &meanwhile = [] {});
};

/// Disables a user and ends their requests in one transaction, like the server.
void TestRequestStop::disable(JobFixture &fixture, const QUuid &user,
                              services::EndedRequests &stopped)
{
    const auto done = fixture.unitOfWork.write(
        fixture.as(fixture.admin),
        [&](storage::Transaction &tx) -> core::Result<services::MaybeAudited<bool>> {
            tx.execute(u"UPDATE users SET enabled = false WHERE id = ?"_s, {user});
            stopped = services::endRequestsOfDisabled(tx, user);
            return services::MaybeAudited<bool>{.value = true, .events = stopped.events};
        });
    QVERIFY(done);
}

void TestRequestStop::requesterCanCancelApprovedRequest()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const QUuid request = fixture.approvedPatch();
    const auto ended = fixture.decision.cancel(fixture.as(fixture.dora), request);
    QCOMPARE(codeOf(ended), u"none"_s);
    QCOMPARE(ended->status, RequestStatus::Cancelled);
    QVERIFY(ended->finishedAt);
    QCOMPARE(fixture.jobStatus(fixture.jobOf(request)), u"expired"_s);
    QVERIFY(fixture.claim(agent).id.isNull());
    QCOMPARE(fixture.count("secret_wraps WHERE encrypted_value IS NOT NULL"), 0);
    QCOMPARE(
        fixture.count("audit_events WHERE action = 'request.cancel' AND status = 'success' AND "
                      "metadata @> '{\"from\": \"approved\", \"job_expired\": true, "
                      "\"shredded_wraps\": 1}'"),
        1);
}

void TestRequestStop::approverCanRejectAfterApproving()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const QUuid request = fixture.approvedPatch();
    const QUuid wrap = fixture.wrapOf(request);
    const auto decidedAt = fixture.stored(request)->decidedAt;
    const auto job = fixture.claimed(agent);
    const auto ended = fixture.decision.reject(fixture.as(fixture.abe), request, u"wrong value"_s);
    QCOMPARE(codeOf(ended), u"none"_s);
    QCOMPARE(ended->status, RequestStatus::Rejected);
    QCOMPARE(ended->rejectReason, u"wrong value"_s);
    QCOMPARE(ended->decidedAt, decidedAt);
    QCOMPARE(ended->approvals->size(), 1U);
    QCOMPARE(ended->approvals->at(0).decision, domain::Decision::Reject);
    QCOMPARE(ended->approveCount, 0);
    // All further calls of the agent fail with claim_lost.
    const auto call = JobFixture::asAgent(agent);
    QCOMPARE(codeOf(fixture.exchange.fetch(call, wrap, job.claimId)), u"claim_lost"_s);
    QCOMPARE(codeOf(fixture.queue.renew(call, job.id, *job.claimId)), u"claim_lost"_s);
    QCOMPARE(codeOf(fixture.queue.release(call, job.id, *job.claimId)), u"claim_lost"_s);
    QCOMPARE(codeOf(fixture.queue.complete(call, job.id, {.succeeded = true})), u"claim_lost"_s);
    QCOMPARE(fixture.statusOf(request), u"rejected"_s);
    QCOMPARE(fixture.count("audit_events WHERE action = 'request.approve' AND status = 'success'"),
             1);
    QCOMPARE(fixture.count("audit_events WHERE action = 'request.reject' AND status = 'success'"),
             1);
}

void TestRequestStop::approverCanRejectAutoApprovedRequest()
{
    JobFixture fixture;
    fixture.setWorkflow("min_approvers = 0");
    const QUuid request = fixture.submitted(fixture.dora, JobFixture::aPatch());
    QCOMPARE(fixture.statusOf(request), u"approved"_s);
    const QUuid stranger = fixture.addUser(u"Sam"_s, {u"auditor"_s});
    QCOMPARE(codeOf(fixture.decision.reject(fixture.as(stranger), request, u"no"_s)),
             u"not_eligible"_s);
    QCOMPARE(codeOf(fixture.decision.cancel(fixture.as(fixture.abe), request)), u"forbidden"_s);
    QCOMPARE(codeOf(fixture.decision.reject(fixture.as(fixture.abe), request, u"no"_s)), u"none"_s);
    QCOMPARE(fixture.statusOf(request), u"rejected"_s);
}

void TestRequestStop::changeCannotBeStoppedAfterAgentFetchesValue()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const QUuid request = fixture.approvedPatch({{u"A"_s, "1"}, {u"B"_s, "2"}});
    const auto job = fixture.claimed(agent);
    const auto call = JobFixture::asAgent(agent);
    QVERIFY(fixture.exchange.fetch(call, fixture.wrapOf(request, "A"), job.claimId));
    const auto late = fixture.decision.cancel(fixture.as(fixture.dora), request);
    QCOMPARE(codeOf(late), u"not_pending"_s);
    QVERIFY2(late.error().message.contains(u"may have written"_s),
             qPrintable(late.error().message));
    QCOMPARE(codeOf(fixture.decision.reject(fixture.as(fixture.abe), request, u"no"_s)),
             u"not_pending"_s);
    QCOMPARE(fixture.query.get(fixture.as(fixture.dora), request)->approvals->at(0).decision,
             domain::Decision::Approve);
    QVERIFY(fixture.exchange.fetch(call, fixture.wrapOf(request, "B"), job.claimId));
    QCOMPARE(codeOf(fixture.queue.complete(call, job.id, {.succeeded = true})), u"none"_s);
    QCOMPARE(fixture.statusOf(request), u"executed"_s);
    QCOMPARE(codeOf(fixture.decision.cancel(fixture.as(fixture.dora), request)), u"not_pending"_s);
}

void TestRequestStop::readCanBeStoppedUntilFirstReveal()
{
    JobFixture fixture;
    const QUuid stopped = fixture.approvedRead({u"K"_s});
    const QUuid wrap = fixture.postWrap(stopped, u"K"_s, "value");
    fixture.complete(stopped);
    QCOMPARE(codeOf(fixture.decision.reject(fixture.as(fixture.abe), stopped, u"no"_s)), u"none"_s);
    QCOMPARE(fixture.statusOf(stopped), u"rejected"_s);
    QCOMPARE(fixture.count("secret_wraps WHERE encrypted_value IS NOT NULL"), 0);
    QCOMPARE(codeOf(fixture.reveal.reveal(fixture.as(fixture.dora), stopped, wrap)),
             u"wrap_expired"_s);

    const QUuid revealed = fixture.approvedRead({u"K"_s, u"L"_s});
    const QUuid first = fixture.postWrap(revealed, u"K"_s, "value");
    const QUuid second = fixture.postWrap(revealed, u"L"_s, "value");
    fixture.complete(revealed);
    QVERIFY(fixture.reveal.reveal(fixture.as(fixture.dora), revealed, first));
    const auto late = fixture.decision.cancel(fixture.as(fixture.dora), revealed);
    QCOMPARE(codeOf(late), u"not_pending"_s);
    QVERIFY2(late.error().message.contains(u"revealed"_s), qPrintable(late.error().message));
    QVERIFY(fixture.reveal.reveal(fixture.as(fixture.dora), revealed, second));
}

void TestRequestStop::requesterCannotRejectOwnRequest()
{
    JobFixture fixture;
    fixture.grant(fixture.dora, u"approver"_s);
    const QUuid request = fixture.approvedPatch();
    QCOMPARE(codeOf(fixture.decision.reject(fixture.as(fixture.dora), request, u"no"_s)),
             u"self_approval"_s);
    QCOMPARE(codeOf(fixture.decision.cancel(fixture.as(fixture.dora), request)), u"none"_s);
}

void TestRequestStop::rejectionReplacesSameVotersEarlierApproval()
{
    JobFixture fixture;
    fixture.setWorkflow("min_approvers = 2");
    const QUuid request = fixture.submitted(fixture.dora, JobFixture::aPatch());
    QVERIFY(fixture.decision.approve(fixture.as(fixture.abe), request, u"fine"_s));
    QCOMPARE(codeOf(fixture.decision.approve(fixture.as(fixture.abe), request, {})),
             u"already_voted"_s);
    const auto rejected = fixture.decision.reject(fixture.as(fixture.abe), request, u"a typo"_s);
    QCOMPARE(codeOf(rejected), u"none"_s);
    QCOMPARE(rejected->status, RequestStatus::Rejected);
    QCOMPARE(rejected->approveCount, 0);
    QCOMPARE(rejected->approvals->size(), 1U);
    QCOMPARE(rejected->approvals->at(0).comment, u"a typo"_s);
    QCOMPARE(
        fixture.count("audit_events WHERE status = 'success' AND action IN ('request.approve', "
                      "'request.reject') AND correlation_id = " +
                      quoted(request)),
        2);
}

void TestRequestStop::disablingRequesterRejectsApprovedRequests()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    auto elsewhere = JobFixture::aPatch();
    elsewhere.targetSecretRef = u"app/other"_s;
    const QUuid running = fixture.approvedPatch();
    const auto job = fixture.claimed(agent);
    QVERIFY(
        fixture.exchange.fetch(JobFixture::asAgent(agent), fixture.wrapOf(running), job.claimId));
    const QUuid queued = fixture.submitted(fixture.dora, elsewhere);
    QVERIFY(fixture.decision.approve(fixture.as(fixture.abe), queued, {}));
    const QUuid waiting = fixture.submitted(fixture.dora, elsewhere);
    const QUuid bot = fixture.addService(u"Bot"_s, {u"developer"_s});
    const QUuid ofOthers = fixture.submitted(bot, elsewhere);
    QVERIFY(fixture.decision.approve(fixture.as(fixture.abe), ofOthers, {}));

    services::EndedRequests stopped;
    disable(fixture, fixture.dora, stopped);
    QCOMPARE(stopped.stopped, 1);
    QCOMPARE(stopped.tooLate, 1);
    QCOMPARE(fixture.statusOf(running), u"approved"_s);
    QCOMPARE(fixture.statusOf(queued), u"rejected"_s);
    QCOMPARE(fixture.statusOf(waiting), u"pending"_s);
    QCOMPARE(fixture.statusOf(ofOthers), u"approved"_s);
    QCOMPARE(fixture.jobStatus(fixture.jobOf(queued)), u"expired"_s);
    QVERIFY(
        fixture.query.get(fixture.as(fixture.abe), queued)->rejectReason.contains(u"disabled"_s));
    QCOMPARE(fixture.count("audit_events WHERE action = 'request.transition' AND metadata @> "
                           "'{\"target\": \"rejected\", \"cause\": \"requester disabled\"}' AND "
                           "actor = 'user:' || " +
                           quoted(fixture.admin) + " AND correlation_id = " + quoted(queued)),
             1);
    // The same rule holds for service accounts.
    disable(fixture, bot, stopped);
    QCOMPARE(fixture.statusOf(ofOthers), u"rejected"_s);
}

void TestRequestStop::disablingRequesterErasesUnrevealedValues()
{
    JobFixture fixture;
    const QUuid unseen = fixture.approvedRead({u"K"_s});
    (void)fixture.postWrap(unseen, u"K"_s, "value");
    fixture.complete(unseen);
    const QUuid seen = fixture.approvedRead({u"K"_s});
    const QUuid wrap = fixture.postWrap(seen, u"K"_s, "value");
    fixture.complete(seen);
    QVERIFY(fixture.reveal.reveal(fixture.as(fixture.dora), seen, wrap));
    services::EndedRequests stopped;
    disable(fixture, fixture.dora, stopped);
    QCOMPARE(fixture.statusOf(unseen), u"rejected"_s);
    QCOMPARE(fixture.statusOf(seen), u"executed"_s);
    QCOMPARE(fixture.count("secret_wraps WHERE encrypted_value IS NOT NULL"), 0);
}

void TestRequestStop::jobsOfDisabledRequesterAreNotClaimed()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    (void)fixture.approvedPatch();
    fixture.sql("UPDATE users SET enabled = false WHERE id = " + quoted(fixture.dora));
    QVERIFY(fixture.claim(agent).id.isNull());
    fixture.sql("UPDATE users SET enabled = true WHERE id = " + quoted(fixture.dora));
    (void)fixture.claimed(agent);
}

/// Disables Dora in a thread that has to wait for the transaction `first`. Runs `meanwhile` during
/// that wait, then commits `first`.
void TestRequestStop::disableBehind(JobFixture &fixture, storage::Transaction &first,
                                    services::EndedRequests &stopped,
                                    const std::function<void()> &meanwhile)
{
    const auto aside = [&](const std::function<void()> &work) {
        return std::thread([&fixture, work] {
            work();
            fixture.db.database.closeThreadConnection();
        });
    };
    std::thread disabling = aside([&] { disable(fixture, fixture.dora, stopped); });
    const bool hasWaited = test::waitUntil([&] { return countWaiting(first) > 0; });
    aside(meanwhile).join();
    first.commit();
    disabling.join();
    QVERIFY(hasWaited);
}

/// The deciding vote has seen an enabled requester and has not committed yet.
void TestRequestStop::disablingRequesterStopsConcurrentlyApprovedRequest()
{
    JobFixture fixture;
    const QUuid request = fixture.submitted(fixture.dora, JobFixture::aPatch());
    services::EndedRequests stopped;
    {
        storage::Transaction vote(fixture.db.database.connection());
        const auto locked = storage::requests::findForUpdate(vote, request);
        const auto isNew = storage::approvals::insert(
            vote, {.id = QUuid::createUuid(), .requestId = request, .approverId = fixture.abe});
        QVERIFY(isNew);
        QVERIFY(!services::RequestDispatch().dispatchAtQuorum(vote, locked.value()).empty());
        disableBehind(fixture, vote, stopped);
    }
    QCOMPARE(stopped.stopped, 1);
    QCOMPARE(fixture.statusOf(request), u"rejected"_s);
}

/// While the disabling waits for one request, an agent completes another one.
void TestRequestStop::disablingRequesterStopsConcurrentlyCompletedRead()
{
    JobFixture fixture;
    std::array requests{fixture.approvedRead(), fixture.approvedRead()};
    // In PostgreSQL's order of UUIDs.
    std::sort(requests.begin(), requests.end(), [](const QUuid &left, const QUuid &right) {
        return left.toString() < right.toString();
    });
    services::EndedRequests stopped;
    {
        storage::Transaction first(fixture.db.database.connection());
        QVERIFY(storage::requests::lock(first, requests[0]));
        disableBehind(fixture, first, stopped, [&] {
            (void)fixture.postWrap(requests[1], u"K"_s, "value");
            fixture.complete(requests[1]);
        });
    }
    QCOMPARE(stopped.stopped, 2);
    QCOMPARE(fixture.statusOf(requests[1]), u"rejected"_s);
    QCOMPARE(fixture.count("secret_wraps WHERE encrypted_value IS NOT NULL"), 0);
}

/// The disabling has already searched for requests and has not committed yet.
void TestRequestStop::autoApprovedSubmissionFailsWhileRequesterIsBeingDisabled()
{
    JobFixture fixture;
    fixture.setWorkflow("min_approvers = 0");
    const auto dora = fixture.loggedIn(fixture.dora);
    QString outcome;
    std::atomic<bool> isSubmitted = false;
    {
        storage::Transaction disabling(fixture.db.database.connection());
        disabling.execute(u"UPDATE users SET enabled = false WHERE id = ?"_s, {fixture.dora});
        (void)services::endRequestsOfDisabled(disabling, fixture.dora);
        std::thread submitting([&] {
            outcome = codeOf(fixture.submission.submit(dora, JobFixture::aPatch()));
            isSubmitted = true;
            fixture.db.database.closeThreadConnection();
        });
        const bool isSettled =
            test::waitUntil([&] { return isSubmitted || countWaiting(disabling) > 0; });
        disabling.commit();
        submitting.join();
        QVERIFY(isSettled);
    }
    QCOMPARE(outcome, u"unauthenticated"_s);
    QCOMPARE(fixture.count("access_requests"), 0);
}

void TestRequestStop::disablingRequesterEndsAndAuditsConcurrentlyStartedAccess()
{
    JobFixture fixture;
    fixture.setWorkflow("min_approvers = 0, max_access_seconds = 3600");
    services::Submission read = JobFixture::aRead({u"K"_s});
    read.accessSeconds = 3600;
    const QUuid request = fixture.submitted(fixture.dora, read);
    (void)fixture.postWrap(request, u"K"_s, "value");
    fixture.complete(request);
    services::EndedRequests stopped;
    {
        storage::Transaction reveal(fixture.db.database.connection());
        reveal.execute(
            u"UPDATE secret_wraps SET consumed_at = now(), consumed_by_user = ?, encrypted_value = NULL, shredded_at = now()"_s,
            {fixture.dora});
        disableBehind(fixture, reveal, stopped);
    }
    QCOMPARE(std::ssize(stopped.events), stopped.stopped + 1);
    QCOMPARE(stopped.events.back().action, u"request.end_access"_s);
}

/// The disabling has locked the request when its access starts, and an approver ends that access.
void TestRequestStop::concurrentDisablingAndEndingAccessDoNotDeadlock()
{
    JobFixture fixture;
    fixture.setWorkflow("min_approvers = 0, max_access_seconds = 3600");
    services::Submission read = JobFixture::aRead({u"K"_s, u"L"_s});
    read.accessSeconds = 3600;
    const QUuid request = fixture.submitted(fixture.dora, read);
    (void)fixture.postWrap(request, u"K"_s, "value");
    (void)fixture.postWrap(request, u"L"_s, "value");
    fixture.complete(request);
    const domain::AccessRequest first = fixture.stored(request).value();
    const QUuid patch = fixture.submitted(fixture.dora, JobFixture::aPatch());
    services::EndedRequests stopped;
    std::vector<services::AuditEvent> ended;
    const auto disableDora = [&](storage::Transaction &tx) {
        tx.execute(u"UPDATE users SET enabled = false WHERE id = ?"_s, {fixture.dora});
        stopped = services::endRequestsOfDisabled(tx, fixture.dora);
    };
    const auto endAccess = [&](storage::Transaction &tx) {
        ended = services::RequestStop().endAccess(tx, first, services::AccessEnder::Approver);
    };
    std::future<QString> disabling;
    std::future<QString> ending;
    {
        // Holds the disabling up after it has locked both requests.
        storage::Transaction agent(fixture.db.database.connection());
        QVERIFY(storage::jobs::findLiveByRequestForUpdate(agent, patch));
        disabling = runOnce(fixture, disableDora);
        QVERIFY(test::waitUntil([&] { return countWaiting(agent) == 1; }));
        fixture.sql("UPDATE secret_wraps SET consumed_at = now(), consumed_by_user = " +
                    quoted(fixture.dora) +
                    ", encrypted_value = NULL, shredded_at = now() WHERE id = " +
                    quoted(fixture.wrapOf(request)));
        ending = runOnce(fixture, endAccess);
        QVERIFY(test::waitUntil([&] { return countWaiting(agent) == 2; }));
    }
    QCOMPARE(disabling.get(), QString());
    QCOMPARE(ending.get(), QString());
    QCOMPARE(std::ssize(stopped.events), stopped.stopped + 1);
    QVERIFY(ended.empty());
    QCOMPARE(fixture.count("secret_wraps WHERE shredded_at IS NULL"), 0);
}

void TestRequestStop::completingJobLocksRequestBeforeLockingJob()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const QUuid request = fixture.approvedPatch();
    const QUuid job = fixture.claimed(agent).id;
    std::optional<api::Job> seen;
    std::future<QString> completing;
    {
        storage::Transaction stop(fixture.db.database.connection());
        const auto locked = storage::requests::findForUpdate(stop, request).value();
        completing = runOnce(fixture, [&](storage::Transaction &tx) {
            seen = storage::jobs::lockWithRequest(tx, job);
        });
        QVERIFY(test::waitUntil([&] { return countWaiting(stop) == 1; }));
        QVERIFY(services::RequestStop().end(stop, locked, RequestStatus::Cancelled));
        stop.commit();
    }
    QCOMPARE(completing.get(), QString());
    QCOMPARE(seen.value().status.text(), u"expired"_s);
}

QTEST_GUILESS_MAIN(TestRequestStop)
#include "tst_request_stop.moc"
