// One claim takes several jobs, within the agent's room and in the order of invariant S2.
#include "shared/core/uuid_text.h"
#include "tests/support/services/job_fixture.h"

#include <thread>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::JobFixture;

class TestClaimSeveral : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<JobFixture> m_fixture;
    QUuid m_agent;

    /// Returns the ID of the request's job.
    QUuid approved(services::Submission submission, const QString &ref)
    {
        submission.targetSecretRef = ref;
        const QUuid id = m_fixture->submitted(m_fixture->dora, submission);
        return m_fixture->jobOf(
            m_fixture->decision.approve(m_fixture->as(m_fixture->abe), id, {}).value().id);
    }

    QUuid patch(const QString &ref, const QString &key = u"K"_s)
    {
        return approved(JobFixture::aPatch({{key, "v"_ba}}), ref);
    }

    QUuid read(const QString &ref) { return approved(JobFixture::aRead(), ref); }

    QList<QUuid> claim(const QUuid &agent, const storage::ClaimRoom &room = {.maxJobs = 16})
    {
        const QJsonArray stores{QJsonObject{{u"provider_type"_s, u"file"_s}}};
        QList<QUuid> ids;
        for (const api::Job &job :
             m_fixture->queue.claimSeveral(JobFixture::asAgent(agent), {.stores = stores}, room)
                 .value())
            ids.append(job.id);
        return ids;
    }

    void complete(const QUuid &job)
    {
        QVERIFY(m_fixture->queue.complete(JobFixture::asAgent(m_agent), job, {.succeeded = true}));
    }

private Q_SLOTS:

    void init()
    {
        m_fixture = std::make_unique<JobFixture>();
        m_agent = m_fixture->mint();
        QVERIFY(claim(m_agent).isEmpty());
    }

    void cleanup() { m_fixture.reset(); }

    void claimTakesTheOldestJobsOfAllKinds()
    {
        const QList<QUuid> jobs{read(u"a"_s),  patch(u"b"_s), read(u"c"_s),
                                patch(u"d"_s), read(u"e"_s),  read(u"f"_s)};
        QCOMPARE(claim(m_agent, {.maxJobs = 4}), jobs.first(4));
        QCOMPARE(claim(m_agent), jobs.sliced(4));
        QCOMPARE(m_fixture->value("SELECT count(DISTINCT claim_id) FROM sync_jobs"), u"6"_s);
        QCOMPARE(m_fixture->count("audit_events WHERE action = 'job.claim'"), 6);
    }

    void readsPassPatchesOfOtherSecretsThatHaveNoRoom()
    {
        const QList<QUuid> patches{patch(u"a"_s), patch(u"b"_s), patch(u"c"_s), patch(u"d"_s)};
        const QUuid other = read(u"e"_s);
        storage::ClaimRoom room{.maxJobs = 16, .maxPatches = 2};
        QCOMPARE(claim(m_agent, room), QList<QUuid>({patches[0], patches[1], other}));
        room.runningPatches = {core::toText(patches[0]), core::toText(patches[1])};
        QVERIFY(claim(m_agent, room).isEmpty());
        complete(patches[1]);
        QCOMPARE(claim(m_agent, room), QList<QUuid>{patches[2]});
    }

    void readWaitsForAChangeThatHasNoRoom()
    {
        const QUuid running = patch(u"other"_s);
        storage::ClaimRoom room{.maxJobs = 16, .maxPatches = 1};
        const QUuid change = patch(u"db"_s);
        const QUuid later = read(u"db"_s);
        QCOMPARE(claim(m_agent, room), QList<QUuid>{running});
        room.runningPatches = {core::toText(running)};
        QVERIFY(claim(m_agent, room).isEmpty());
        complete(running);
        QCOMPARE(claim(m_agent, room), QList<QUuid>{change});
        complete(change);
        QCOMPARE(claim(m_agent, room), QList<QUuid>{later});
        QCOMPARE(m_fixture->count("sync_jobs WHERE has_passed_change"), 0);
    }

    void jobsOfOneSecretAreNotClaimedTogether()
    {
        const QList<QUuid> jobs{patch(u"db"_s, u"A"_s), patch(u"db"_s, u"B"_s), read(u"db"_s)};
        for (const QUuid &job : jobs) {
            QCOMPARE(claim(m_agent), QList<QUuid>{job});
            QVERIFY(claim(m_agent).isEmpty());
            complete(job);
        }
    }

    void jobsOfALostResponseBlockNothingAndComeBack()
    {
        const storage::ClaimRoom room{.maxJobs = 16, .maxPatches = 2};
        const QList<QUuid> lost{patch(u"a"_s), patch(u"b"_s), read(u"c"_s)};
        QCOMPARE(claim(m_agent, room), lost);
        const QUuid next = patch(u"d"_s);
        QCOMPARE(claim(m_agent, room), QList<QUuid>{next});
        m_fixture->lapse();
        QCOMPARE(claim(m_agent, room), lost);
        QCOMPARE(m_fixture->count("sync_jobs WHERE idle_claims = 1"), 3);
    }

    void overtakenChangeFailsAndTheOtherJobsAreHandedOut()
    {
        services::Submission submission = JobFixture::aPatch();
        submission.targetSecretRef = u"db"_s;
        const QUuid older = m_fixture->submitted(m_fixture->dora, submission);
        const QUuid newer = patch(u"db"_s);
        QCOMPARE(claim(m_agent), QList<QUuid>{newer});
        const QUuid before = read(u"a"_s);
        QVERIFY(m_fixture->decision.approve(m_fixture->as(m_fixture->abe), older, {}));
        const QUuid after = patch(u"b"_s);
        complete(newer);
        QCOMPARE(claim(m_agent), QList<QUuid>({before, after}));
        QCOMPARE(m_fixture->statusOf(older), u"failed"_s);
    }

    void twoAgentsNeverGetTheSameJob()
    {
        const QUuid second = m_fixture->mint();
        QVERIFY(claim(second).isEmpty());
        QList<QUuid> all;
        for (int number = 0; number < 12; ++number)
            all << patch(u"p%1"_s.arg(number)) << read(u"r%1"_s.arg(number));
        const auto drain = [this](const QUuid &agent) {
            QList<QUuid> mine;
            for (QList<QUuid> got; !(got = claim(agent, {.maxJobs = 3})).isEmpty();)
                mine += got;
            return mine;
        };
        QList<QUuid> theirs;
        std::jthread other([&] {
            theirs = drain(second);
            m_fixture->db.database.closeThreadConnection();
        });
        QList<QUuid> claimed = drain(m_agent);
        other.join();
        claimed += theirs;
        std::ranges::sort(claimed);
        std::ranges::sort(all);
        QCOMPARE(claimed, all);
    }

    void roundTripsDoNotGrowWithTheJobs()
    {
        for (int number = 0; number < 9; ++number) {
            patch(u"p%1"_s.arg(number));
            read(u"r%1"_s.arg(number));
        }
        const auto tripsFor = [this](int jobs) {
            const quint64 before = m_fixture->db.database.figures().roundTrips;
            if (claim(m_agent, {.maxJobs = jobs}).size() != jobs)
                qFatal("too few jobs were claimed");
            return m_fixture->db.database.figures().roundTrips - before;
        };
        // The first claims prepare their statements. One statement holds 8 audit events.
        tripsFor(1);
        tripsFor(8);
        const quint64 forMany = tripsFor(8);
        QCOMPARE(forMany, tripsFor(1));
    }
};

QTEST_GUILESS_MAIN(TestClaimSeveral)
#include "tst_claim_several.moc"
