// Corrections replace a request in one step, and later changes wait for their time (invariant S13).
#include "server/maintenance/metrics_repository.h"
#include "server/platform/crypto/storage_envelope.h"
#include "server/requests/values/secret_wrap_repository.h"
#include "shared/core/clock.h"
#include "tests/support/services/job_fixture.h"
#include "tests/support/services/race.h"
#include "tests/support/services/secret_rows.h"

#include <atomic>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using services::Submission;
using test::codeOf;
using test::JobFixture;
using test::quoted;

namespace {

constexpr qint64 hour = 3600;
constexpr qint64 day = 24 * hour;

/// Returns a correction that keeps the value of `key`.
Submission keeping(const QUuid &corrected, const QString &key = u"K"_s)
{
    Submission submission = JobFixture::aPatch({});
    submission.correctsId = corrected;
    submission.values.push_back({.keyName = key, .isKept = true});
    return submission;
}

Submission patchIn(qint64 seconds)
{
    Submission submission = JobFixture::aPatch();
    submission.notBefore = core::SystemClock().now().plusSeconds(seconds);
    return submission;
}

} // namespace

class TestCorrections : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<JobFixture> m_fixture;

    QString tried(const Submission &submission, const QUuid &who = {})
    {
        return codeOf(m_fixture->submission.submit(
            m_fixture->as(who.isNull() ? m_fixture->dora : who), submission));
    }

    QByteArray storedValue(const QUuid &request, const QByteArray &key)
    {
        storage::Transaction tx(m_fixture->db.database.connection());
        const auto wrap = storage::wraps::find(tx, m_fixture->wrapOf(request, key)).value();
        const auto value = crypto::openFromStorage(
            m_fixture->kms, {.wrapId = wrap.id, .requestId = request, .keyName = wrap.keyName},
            {wrap.encryptedValue, wrap.nonce, wrap.dataKeyCiphertext, wrap.kmsKeyId});
        return QByteArray::fromStdString(std::string(value.value().view()));
    }

    /// Returns the minutes from the named time until the request expires, and until its values do.
    QString minutesAfterItsTime(const QUuid &id)
    {
        return m_fixture->value(
            "SELECT round(extract(epoch FROM r.expires_at - r.not_before) / 60) || ' ' || "
            "round(extract(epoch FROM w.expires_at - r.not_before) / 60) FROM access_requests r "
            "JOIN secret_wraps w ON w.request_id = r.id WHERE r.id = " +
            quoted(id));
    }

    /// Makes the workflow need one approver and one from security. Two of the five are in security.
    std::vector<domain::CallContext> votersOfTwoGroups()
    {
        const QUuid security = m_fixture->addRole(u"security"_s, {u"secret.approve"_s});
        m_fixture->setWorkflow(R"(further_groups = '[{"role_id":")" +
                               security.toByteArray(QUuid::WithoutBraces) +
                               R"(","role_name":"security","min_approvers":1}]')");
        std::vector<domain::CallContext> voters;
        for (const QString &name : {u"Guard1"_s, u"Guard2"_s})
            voters.push_back(m_fixture->as(m_fixture->addUser(name, {u"security"_s})));
        for (const QString &name : {u"Mate1"_s, u"Mate2"_s, u"Mate3"_s})
            voters.push_back(m_fixture->as(m_fixture->addUser(name, {u"approver"_s})));
        return voters;
    }

private Q_SLOTS:

    void initTestCase() { m_fixture = std::make_unique<JobFixture>(); }

    void cleanupTestCase() { m_fixture.reset(); }

    void init()
    {
        m_fixture->sql("DELETE FROM access_requests");
        m_fixture->setWorkflow("min_approvers = 1, further_groups = '[]'");
        m_fixture->kms.available = true;
    }

    void correctionKeepsValuesButResetsVotes()
    {
        JobFixture &fixture = *m_fixture;
        fixture.setWorkflow("min_approvers = 2");
        const QUuid first = fixture.submitted(
            fixture.dora,
            JobFixture::aPatch({{u"K"_s, "kept"}, {u"L"_s, "typo"}, {u"M"_s, "gone"}}));
        QVERIFY(fixture.decision.approve(fixture.as(fixture.abe), first, {}));
        fixture.setWorkflow("min_approvers = 1");
        Submission better = JobFixture::aPatch({{u"L"_s, "right"}});
        better.correctsId = first;
        better.values.push_back({.keyName = u"K"_s, .isKept = true});
        const auto second = fixture.submission.submit(fixture.as(fixture.dora), better).value();

        QVERIFY(second.isPending() && second.correctsId == first);
        QCOMPARE(std::pair(second.approveCount, second.requiredApprovals), std::pair(0, 1));
        QVERIFY(!second.warnings.contains(u"other_request_waits"_s));
        QCOMPARE(storedValue(second.id, "K") + storedValue(second.id, "L"), "keptright"_ba);
        QCOMPARE(fixture.count("secret_wraps WHERE shredded_at IS NULL"), 2);
        QCOMPARE(fixture.statusOf(first), u"cancelled"_s);
        QVERIFY(fixture.stored(first)->correctedById == second.id);
        QCOMPARE(fixture.value("SELECT metadata ->> 'kept_keys' FROM audit_events WHERE action = "
                               "'request.cancel' AND correlation_id = " +
                               quoted(first)),
                 uR"(["K"])"_s);
        QCOMPARE(tried(keeping(first)), u"not_pending"_s);
        const auto late = fixture.decision.approve(fixture.as(fixture.admin), first, {});
        QVERIFY(!late && late.error().message.contains(second.id.toString(QUuid::WithoutBraces)));
    }

    void failedCorrectionLeavesOriginalUnchanged()
    {
        JobFixture &fixture = *m_fixture;
        Submission asked = JobFixture::aPatch();
        asked.values.push_back({.keyName = u"RANDOM"_s, .generate = api::GeneratedValue()});
        const QUuid first = fixture.submitted(fixture.dora, asked);
        fixture.sql(test::awaitingStore("dev", "file"));
        const std::vector<std::function<void(Submission &)>> moves{
            [](Submission &to) { to.targetSecretRef = u"app/mine"_s; },
            [](Submission &to) { to.targetProviderType = u"vault"_s; },
            [](Submission &to) { to.clusterName = u"dev"_s; },
            [](Submission &to) { to.values[0].keyName = u"OTHER"_s; },
            [](Submission &to) { to.values[0].keyName = u"RANDOM"_s; },
            [](Submission &to) { to.correctsId.reset(); },
            [](Submission &to) { to.justification.clear(); }};
        for (const auto &move : moves) {
            Submission moved = keeping(first);
            move(moved);
            QCOMPARE(tried(moved), u"invalid_value"_s);
        }
        QCOMPARE(tried(keeping(first), fixture.admin), u"forbidden"_s);
        QCOMPARE(tried(keeping(first), fixture.addUser(u"Nosy"_s, {u"developer"_s})),
                 u"not_found"_s);
        fixture.kms.available = false;
        QCOMPARE(tried(keeping(first)), u"unavailable"_s);
        fixture.kms.available = true;
        QCOMPARE(fixture.count("access_requests"), 1);
        QCOMPARE(fixture.statusOf(first), u"pending"_s);
        QCOMPARE(storedValue(first, "K"), "v"_ba);
    }

    void keptValuesCountTowardStoreSizeLimit()
    {
        constexpr qsizetype half = qsizetype{32} * 1024;
        const auto inAws = [](const QString &key, qsizetype size) {
            Submission submission = JobFixture::aPatch({{key, QByteArray(size, 'x')}});
            submission.targetProviderType = u"aws-sm"_s;
            return submission;
        };
        const QUuid first = m_fixture->submitted(m_fixture->dora, inAws(u"K"_s, half));
        const auto adding = [&](qsizetype size) {
            Submission submission = inAws(u"L"_s, size);
            submission.correctsId = first;
            submission.values.push_back({.keyName = u"K"_s, .isKept = true});
            return tried(submission);
        };
        const qsizetype room = half - QByteArrayView(R"({"K":"","L":""})").size();
        QCOMPARE(adding(room + 1), u"invalid_value"_s);
        QCOMPARE(adding(room), u"none"_s);
    }

    /// Otherwise a requester could copy a value without revealing it.
    void correctionCannotKeepValuesFromRead()
    {
        const QUuid read = m_fixture->approvedRead();
        (void)m_fixture->postWrap(read, u"K"_s, "from the store");
        QCOMPARE(tried(keeping(read)), u"invalid_value"_s);
    }

    void approvedChangeCanBeCorrectedUntilAgentFetchesValue()
    {
        JobFixture &fixture = *m_fixture;
        const QUuid first = fixture.approvedPatch();
        const QUuid second = fixture.submitted(fixture.dora, keeping(first));
        QCOMPARE(fixture.jobStatus(fixture.jobOf(first)), u"expired"_s);
        QVERIFY(fixture.decision.approve(fixture.as(fixture.abe), second, {}));
        const QUuid agent = fixture.mint();
        const api::Job job = fixture.claimed(agent);
        QVERIFY(fixture.exchange.fetch(JobFixture::asAgent(agent), fixture.wrapOf(second),
                                       job.claimId));
        QCOMPARE(tried(keeping(second)), u"not_pending"_s);
        QCOMPARE(fixture.statusOf(second), u"approved"_s);
    }

    /// An approval ends nothing: a correction or a rejection may still follow it.
    void raceOfVotesCorrectionsAndExpiryHasOneWinner()
    {
        JobFixture &fixture = *m_fixture;
        const auto voters = votersOfTwoGroups();
        const auto dora = fixture.as(fixture.dora);
        const auto abe = fixture.as(fixture.abe);
        std::vector<QUuid> requests;
        for (int round = 0; round < test::rounds; ++round) {
            requests.push_back(fixture.submitted(fixture.dora, JobFixture::aPatch()));
            // In every second round, one vote from security is enough.
            QVERIFY(round % 2 == 0 || fixture.decision.approve(voters.back(), requests.back(), {}));
        }
        std::vector<std::atomic<int>> winners(requests.size());
        std::atomic<int> corrections = 0;
        std::atomic<int> strange = 0;
        test::race(fixture, [&](int racer, int round) {
            const QUuid id = requests[static_cast<std::size_t>(round)];
            QString code;
            // In every third round, nobody is against the corrections.
            const int part = racer % (round % 3 == 0 ? 2 : 4);
            if (part == 0) {
                code = codeOf(fixture.submission.submit(dora, keeping(id)));
                corrections += code == u"none"_s ? 1 : 0;
            } else if (part == 1) {
                const auto &voter = voters[static_cast<std::size_t>(racer) % voters.size()];
                (void)fixture.decision.approve(voter, id, {});
                return;
            } else if (part == 2) {
                code = codeOf(fixture.decision.reject(abe, id, u"no"_s));
            } else {
                storage::Transaction tx(fixture.db.database.connection());
                tx.execute(
                    u"UPDATE access_requests SET expires_at = now() - interval '1 hour' WHERE id = ?"_s,
                    {id});
                tx.commit();
                code = fixture.expiry.expireOverdue(JobFixture::asSystem(), 1) == 1
                           ? u"none"_s
                           : u"not_pending"_s;
            }
            if (code == u"none"_s)
                ++winners[static_cast<std::size_t>(round)];
            else if (code != u"not_pending"_s)
                ++strange;
        });
        QCOMPARE(strange.load(), 0);
        for (const auto &count : winners)
            QCOMPARE(count.load(), 1);
        QVERIFY(corrections > 0);
        QCOMPARE(fixture.count("access_requests WHERE status IN ('pending', 'approved')"),
                 corrections.load());
        QCOMPARE(
            fixture.count("access_requests n JOIN access_requests o ON o.id = n.corrects_id AND "
                          "o.corrected_by_id = n.id "
                          "WHERE o.status = 'cancelled'"),
            corrections.load());
        QCOMPARE(fixture.count("secret_wraps WHERE shredded_at IS NULL"), corrections.load());
        QCOMPARE(fixture.count("sync_jobs WHERE status = 'queued'"), 0);
        // Exactly the requests whose groups were complete in time have had a job, and only one.
        QCOMPARE(fixture.count(R"(access_requests r
            WHERE (SELECT count(*) FROM sync_jobs j WHERE j.request_id = r.id) <> (
                SELECT (count(*) >= 2 AND count(*) FILTER (WHERE u.display_name LIKE 'Guard%') >= 1)::int
                FROM approvals a JOIN users u ON u.id = a.approver_id WHERE a.request_id = r.id AND a.decision = 'approve'))"),
                 0);
    }

    void scheduledTimeMustBeWithinThirtyDays()
    {
        QCOMPARE(tried(patchIn(-1)), u"invalid_value"_s);
        QCOMPARE(tried(patchIn(30 * day + hour)), u"invalid_value"_s);
        QCOMPARE(tried(patchIn(30 * day)), u"none"_s);
        Submission read = JobFixture::aRead();
        read.notBefore = patchIn(hour).notBefore;
        QCOMPARE(tried(read), u"invalid_value"_s);
    }

    void scheduledChangeWaitsWithoutBlockingOthers()
    {
        JobFixture &fixture = *m_fixture;
        const QUuid agent = fixture.mint();
        const QUuid later = fixture.submitted(fixture.dora, patchIn(20 * day));
        QCOMPARE(minutesAfterItsTime(later), u"10080 10080"_s);
        QVERIFY(fixture.decision.approve(fixture.as(fixture.abe), later, {}));
        QCOMPARE(minutesAfterItsTime(later), u"60 60"_s);
        QVERIFY(fixture.claim(agent).id.isNull());
        const QUuid urgent = fixture.approvedPatch();
        QCOMPARE(fixture.claim(agent).id, fixture.jobOf(urgent));
        {
            storage::Transaction tx(fixture.db.database.connection());
            QCOMPARE(storage::stats::read(tx).oldestJobs.at(0).count, 0);
        }
        QVERIFY(fixture.decision.cancel(fixture.as(fixture.dora), later));
        QCOMPARE(fixture.jobStatus(fixture.jobOf(later)), u"expired"_s);
    }

    void autoApprovedChangeWaitsForScheduledTime()
    {
        m_fixture->setWorkflow("min_approvers = 0");
        const QUuid later = m_fixture->submitted(m_fixture->dora, patchIn(day));
        QCOMPARE(minutesAfterItsTime(later), u"60 60"_s);
        QVERIFY(m_fixture->claim(m_fixture->mint()).id.isNull());
    }

    void changeApprovedAfterScheduledTimeRunsImmediately()
    {
        JobFixture &fixture = *m_fixture;
        const QUuid later = fixture.submitted(fixture.dora, patchIn(hour));
        fixture.sql("UPDATE access_requests SET not_before = now() - interval '2 hours'");
        QVERIFY(fixture.decision.approve(fixture.as(fixture.abe), later, {}));
        QCOMPARE(minutesAfterItsTime(later), u"180 180"_s);
        QCOMPARE(fixture.claim(fixture.mint()).id, fixture.jobOf(later));
    }
};

QTEST_GUILESS_MAIN(TestCorrections)
#include "tst_corrections.moc"
