// Changes of one secret are written in the order in which they become due, and a read comes after
// them (invariant S2).
#include "shared/core/clock.h"
#include "tests/support/services/job_fixture.h"
#include "tests/support/services/secret_rows.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using services::Submission;
using test::JobFixture;
using test::quoted;

namespace {

Submission vaultPatch(const QString &store = {}, const QString &mount = {})
{
    Submission submission = JobFixture::aPatch();
    submission.targetProviderType = u"vault"_s;
    if (!store.isEmpty())
        submission.clusterName = store;
    if (!mount.isEmpty())
        submission.targetProviderConfig.insert(u"kvMount"_s, mount);
    return submission;
}

Submission patchAt(core::Timestamp time)
{
    Submission submission = vaultPatch();
    submission.notBefore = time;
    return submission;
}

Submission vaultRead(const QString &mount = {})
{
    Submission submission = JobFixture::aRead();
    submission.targetProviderType = u"vault"_s;
    if (!mount.isEmpty())
        submission.targetProviderConfig.insert(u"kvMount"_s, mount);
    return submission;
}

/// `more` has further members, in JSON.
QJsonArray unnamedVault(const QByteArray &more = {})
{
    const QByteArray text = R"([{"provider_type":"vault")" + more + "}]";
    return QJsonDocument::fromJson(text).array();
}

core::Timestamp inHours(qint64 hours)
{
    return core::SystemClock().now().plusSeconds(hours * 3600);
}

} // namespace

class TestChangeOrder : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<JobFixture> m_fixture;
    QUuid m_agent;

    /// A change would otherwise fail after a later one has written the same key.
    void giveEachRequestItsOwnKey()
    {
        m_fixture->sql("UPDATE access_requests SET target_keys = jsonb_build_array(id)");
    }

    QUuid approve(const QUuid &id)
    {
        return m_fixture->decision.approve(m_fixture->as(m_fixture->abe), id, {}).value().id;
    }

    QUuid approved(const Submission &submission)
    {
        return approve(m_fixture->submitted(m_fixture->dora, submission));
    }

    /// Returns the request whose job an agent with these Vaults gets. An empty name is none.
    QUuid next(const QStringList &names = {QString()})
    {
        QJsonArray stores;
        for (const QString &name : names) {
            QJsonObject store{{u"provider_type"_s, u"vault"_s}};
            if (!name.isEmpty())
                store.insert(u"cluster_name"_s, name);
            stores.append(store);
        }
        if (!m_fixture->lifecycle.heartbeat(JobFixture::asAgent(m_agent), {.stores = stores}))
            qFatal("the heartbeat has failed");
        const auto job = m_fixture->queue.claim(JobFixture::asAgent(m_agent), {.stores = stores});
        return job.value() ? (*job)->requestId.value() : QUuid();
    }

    QStringList warningsOf(const QUuid &id)
    {
        return m_fixture->query.get(m_fixture->as(m_fixture->dora), id).value().warnings;
    }

    /// The named times have come.
    void makeDue()
    {
        m_fixture->sql("UPDATE sync_jobs SET not_before = now(), created_at = now() "
                       "WHERE not_before IS NOT NULL");
    }

private Q_SLOTS:

    void init()
    {
        m_fixture = std::make_unique<JobFixture>();
        m_agent = m_fixture->mint();
    }

    void cleanup() { m_fixture.reset(); }

    void claimDoesNotSkipOlderChangeLockedByAnotherAgent()
    {
        QVERIFY(next().isNull());
        const QUuid older = approved(vaultPatch());
        approved(vaultPatch());
        static const QString lockJob = u"SELECT FROM sync_jobs WHERE request_id = ? FOR UPDATE"_s;
        const storage::Database other({.url = m_fixture->db.url, .applicationName = u"other"_s});
        {
            storage::Transaction tx(other.connection());
            QVERIFY(tx.queryRow(lockJob, {older}));
            QVERIFY(next().isNull());
        }
        QCOMPARE(next(), older);
    }

    void changesScheduledForSameTimeRunInApprovalOrder()
    {
        const core::Timestamp time = inHours(1);
        QList<QUuid> ids;
        for (int count = 0; count < 8; ++count)
            ids.prepend(m_fixture->submitted(m_fixture->dora, patchAt(time)));
        giveEachRequestItsOwnKey();
        for (const QUuid &id : ids)
            approve(id);
        makeDue();
        for (const QUuid &id : ids) {
            QCOMPARE(next(), id);
            QVERIFY(next().isNull());
            m_fixture->complete(id);
        }
    }

    void scheduledChangeDoesNotBlockOthersUntilDue()
    {
        const QUuid later = approved(patchAt(inHours(1)));
        const QUuid now = approved(vaultPatch());
        giveEachRequestItsOwnKey();
        QCOMPARE(next(), now);
        m_fixture->complete(now);
        QVERIFY(next().isNull());
        // It is due before this one is approved.
        makeDue();
        approved(vaultPatch());
        QCOMPARE(next(), later);
    }

    void equivalentNamesOfSecretShareOneQueue_data()
    {
        QTest::addColumn<QStringList>("stores");
        QTest::addColumn<QString>("older");
        QTest::addColumn<QString>("newer");
        QTest::addColumn<bool>("waits");
        const auto row = [](const char *what, const QStringList &stores, const char *older,
                            const char *newer, bool waits) {
            QTest::newRow(what) << stores << QString::fromLatin1(older)
                                << QString::fromLatin1(newer) << waits;
        };
        const QStringList eu{u"eu"_s};
        row("with and without the mount", eu, "eu:kv", "eu:", true);
        row("two mounts", eu, "eu:kv", "eu:other", false);
        row("with and without the store", eu, ":", "eu:", true);
        row("two stores", {u"eu"_s, u"us"_s}, "eu:", "us:", false);
        row("the default store beside a named one", {QString(), u"eu"_s}, "default:", "eu:", false);
    }

    void equivalentNamesOfSecretShareOneQueue()
    {
        QFETCH(QStringList, stores);
        QFETCH(QString, older);
        QFETCH(QString, newer);
        QFETCH(bool, waits);
        QVERIFY(next(stores).isNull());
        const QUuid first = approved(vaultPatch(older.section(u':', 0, 0), older.section(u':', 1)));
        const QUuid second =
            approved(vaultPatch(newer.section(u':', 0, 0), newer.section(u':', 1)));
        QCOMPARE(next(stores), first);
        QCOMPARE(next(stores), waits ? QUuid() : second);
        m_fixture->complete(first);
        QCOMPARE(next(stores), waits ? second : QUuid());
    }

    void blockedChangeWarnsAboutEarlierChange()
    {
        const QUuid older = approved(vaultPatch());
        const QUuid newer = approved(vaultPatch());
        const auto isHeld = [&](const QUuid &id) {
            return m_fixture->query.get(m_fixture->as(m_fixture->dora), id)
                ->warnings.contains(u"earlier_change_waits"_s);
        };
        QVERIFY(!isHeld(newer));
        m_fixture->sql("UPDATE sync_jobs SET created_at = created_at - interval '1 hour'");
        QVERIFY(isHeld(newer));
        QVERIFY(!isHeld(older));
    }

    void readWaitsForEarlierChanges()
    {
        QVERIFY(next().isNull());
        const QList<QUuid> changes{approved(vaultPatch({}, u"kv"_s)),
                                   approved(vaultPatch({}, u"kv"_s))};
        const QUuid read = approved(vaultRead(u"kv"_s));
        const QUuid elsewhere = approved(vaultRead(u"team"_s));
        QCOMPARE(next(), changes.front());
        QCOMPARE(next(), elsewhere);
        QVERIFY(next().isNull());
        m_fixture->complete(changes.front());
        QVERIFY(warningsOf(read).contains(u"earlier_change_waits"_s));
        QCOMPARE(next(), changes.back());
        QVERIFY(next().isNull());
        m_fixture->complete(changes.back());
        QCOMPARE(warningsOf(read), QStringList());
        QCOMPARE(next(), read);

        const services::JobOutcome done{.succeeded = true,
                                        .secret = domain::SecretState{.version = u"7"_s}};
        QVERIFY(
            m_fixture->queue.complete(JobFixture::asAgent(m_agent), m_fixture->jobOf(read), done));
        const auto executed = m_fixture->query.get(m_fixture->as(m_fixture->dora), read).value();
        QCOMPARE(executed.versionRead, u"7"_s);
        QVERIFY2(executed.progressText.contains(u"from version 7."_s),
                 qPrintable(executed.progressText));
        QCOMPARE(executed.warnings, QStringList());
    }

    void readDoesNotWaitForChangeScheduledLater()
    {
        QVERIFY(next().isNull());
        const QUuid scheduled = approved(patchAt(inHours(1)));
        const QUuid first = approved(vaultRead());
        QCOMPARE(next(), first);
        makeDue();
        approved(vaultRead());
        QCOMPARE(next(), scheduled);
        QVERIFY(next().isNull());
    }

    void readOvertakesChangeOnlyIfNoAgentCanClaimChange_data()
    {
        QTest::addColumn<QByteArray>("change");
        QTest::addColumn<QByteArray>("claim");
        QTest::addColumn<bool>("passes");
        const auto row = [](const char *what, const QByteArray &change, bool passes,
                            const QByteArray &claim = {}) {
            QTest::newRow(what) << change << claim << passes;
        };
        const auto first = [](const QByteArray &set) -> QByteArray {
            return "UPDATE sync_jobs SET " + set +
                   " WHERE created_at = (SELECT min(created_at) FROM sync_jobs);";
        };
        const auto other = [](const QByteArray &set) -> QByteArray {
            return "UPDATE agents SET " + set + " WHERE agent_version = 'other';";
        };
        const QByteArray removal = first("required_ability = 'remove'");
        const QByteArray able = other(R"(abilities = '["remove"]')");
        const QByteArray offline = other("status = 'stale'");
        const QByteArray trouble =
            R"(stores = '[{"provider_type": "vault", "trouble": "sealed"}]')";
        const QByteArray order =
            first("scope_agent = (SELECT id FROM agents WHERE agent_version = 'other')");
        const QByteArray readOnly = R"(,"paused":"patches")";
        row("the store works again, and the last heartbeats do not say so",
            first("not_before = now() + interval '1 minute'") + "UPDATE agents SET " + trouble,
            false);
        row("the agents are too old", removal, true);
        row("another agent can do it", removal + able, false);
        row("that agent is offline", removal + able + offline, true);
        row("that agent cannot use the store", removal + able + other(trouble), true);
        row("no agent makes values", first("generates = true"), true);
        row("no agent can look for a lost write", first("write_version = '3'"), true);
        row("an order for another agent", order, false);
        row("an order for an agent that is offline", order + offline, true);
        row("only this agent cannot write", {}, false, readOnly);
        row("no agent can write", other(trouble), true, readOnly);
    }

    void readOvertakesChangeOnlyIfNoAgentCanClaimChange()
    {
        QFETCH(const QByteArray, change);
        QFETCH(const QByteArray, claim);
        QFETCH(const bool, passes);
        QVERIFY(next().isNull());
        const QUuid other = m_fixture->mint();
        QVERIFY(
            m_fixture->lifecycle.heartbeat(JobFixture::asAgent(other), {.stores = unnamedVault()}));
        approved(vaultPatch());
        // Any agent could take this one, but the first holds it up.
        approved(vaultPatch());
        const QUuid read = approved(vaultRead());
        m_fixture->sql("UPDATE agents SET agent_version = 'other' WHERE id = " + quoted(other) +
                       ';' + change);
        const auto job =
            m_fixture->queue.claim(JobFixture::asAgent(m_agent), {.stores = unnamedVault(claim)})
                .value();
        QCOMPARE(job ? job->requestId.value() : QUuid(), passes ? read : QUuid());
        if (!passes)
            return;
        m_fixture->complete(read);
        QCOMPARE(warningsOf(read), QStringList{u"read_before_change"_s});
    }

    /// The statistics do not know of the burst yet. Counts rows, because times depend on the
    /// machine.
    void claimReadsBoundedRowsWithLargeBacklog()
    {
        QVERIFY(next().isNull());
        const QUuid first = approved(vaultPatch());
        m_fixture->sql(R"(
            CREATE TEMP TABLE ids AS SELECT gen_random_uuid() AS id, n FROM generate_series(1, 1000) n;
            INSERT INTO access_requests SELECT (jsonb_populate_record(r, jsonb_build_object('id', ids.id, 'job_id', NULL,
                'effective_ref', r.effective_ref || n))).*
            FROM access_requests r, ids;
            INSERT INTO sync_jobs SELECT (jsonb_populate_record(j, jsonb_build_object('id', ids.id, 'request_id', ids.id,
                'created_at', now()))).*
            FROM sync_jobs j, ids)" +
                       test::linkSecrets);
        static const QString countRows = uR"(
            SELECT seq_tup_read + idx_tup_fetch AS how_many FROM pg_stat_xact_user_tables WHERE relname = 'sync_jobs')"_s;
        storage::Transaction tx(m_fixture->db.database.connection());
        const qint64 before = tx.queryRow(countRows).value().integer("how_many"_L1);
        const auto claimed = storage::jobs::claim(
            tx, {.agentId = m_agent, .room = {.maxJobs = 16, .maxPatches = 4}});
        QCOMPARE(claimed.size(), 4U);
        QCOMPARE(claimed.front().requestId, first);
        const qint64 read = tx.queryRow(countRows).value().integer("how_many"_L1) - before;
        QVERIFY2(read > 0 && read < 5000, qPrintable(QString::number(read)));
    }

    void autoApprovedChangeCannotBeScheduledPastGrantExpiry()
    {
        const QUuid guest = m_fixture->addUser(u"Gil"_s);
        m_fixture->sql(
            "INSERT INTO user_roles (user_id, role_id, scope, ends_at) SELECT " + quoted(guest) +
            ", id, '{}', now() + interval '2 hours' FROM roles WHERE name = 'developer'");
        const auto tried = [&](qint64 hours) {
            return test::codeOf(
                m_fixture->submission.submit(m_fixture->as(guest), patchAt(inHours(hours))));
        };
        QCOMPARE(tried(3), u"none"_s);
        m_fixture->setWorkflow("min_approvers = 0");
        QCOMPARE(tried(1), u"none"_s);
        QCOMPARE(tried(3), u"invalid_value"_s);
    }
};

QTEST_GUILESS_MAIN(TestChangeOrder)
#include "tst_change_order.moc"
