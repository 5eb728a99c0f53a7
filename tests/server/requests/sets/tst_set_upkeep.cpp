// Sets in the event stream, in redactions, in store merges and in archives.
#include "server/maintenance/archive_repository.h"
#include "server/maintenance/archiver.h"
#include "tests/server/requests/sets/set_broker.h"
#include "tests/support/broker/event_reader.h"
#include "tests/support/services/own_cluster.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test::set_broker;

class TestSetUpkeep : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<SetBroker> m_broker;

    /// Returns the records of the requests that an archive would take, by their IDs.
    QHash<QString, QJsonObject> archivable()
    {
        storage::Transaction tx(m_broker->db.database.connection());
        const storage::ArchiveRepository archive(QDate::currentDate().addDays(2));
        QHash<QString, QJsonObject> records;
        for (const auto &old : archive.list(tx, domain::ArchiveKind::Request, std::nullopt, 100)) {
            const QJsonObject record = QJsonDocument::fromJson(old.record).object();
            records.insert(record.value(u"id").toString(), record);
        }
        return records;
    }

    /// Inserts copies of a request. `changes` are arguments of jsonb_build_object about the row
    /// `r`.
    void copyRequest(const QString &id, int count, const QByteArray &changes = {})
    {
        m_broker->sql("INSERT INTO access_requests SELECT copy.* FROM access_requests r, "
                      "generate_series(1, " +
                      QByteArray::number(count) +
                      ") n, jsonb_populate_record(r, jsonb_build_object('id', "
                      "md5(r.id::text || n)) || jsonb_build_object(" +
                      changes + ")) copy WHERE r.id = '" + id.toLatin1() + "'");
    }

    QStringList withdrawnSet(int size)
    {
        QStringList refs;
        while (refs.size() < size)
            refs.append(u"app/%1"_s.arg(refs.size()));
        const QStringList ids = m_broker->submitSet(refs);
        if (m_broker->cancel(ids[0]).status != 200)
            qFatal("the set wasn't withdrawn");
        return ids;
    }

private Q_SLOTS:

    void initTestCase()
    {
        // In a shared cluster, another test's open transaction would make a new event stream start
        // with earlier events.
        test::useOwnCluster();
        m_broker = std::make_unique<SetBroker>();
    }

    void cleanupTestCase() { m_broker.reset(); }

    void init() { m_broker->forgetRequests(); }

    void eventStreamReportsTransitionsCausedByHiddenMembers()
    {
        test::EventReader stream(m_broker->application->url(), m_broker->tokenOf(partial));
        QVERIFY(stream.isOpen());
        const QStringList ids = m_broker->submitSet({u"app/a"_s, u"other/hidden"_s});
        QCOMPARE(m_broker->reject(ids[1]).status, 200);
        QByteArrayList types;
        while (!types.contains("request.transition")) {
            const auto event = stream.next();
            QVERIFY(event);
            QCOMPARE(event->data.value(u"request_id"), ids[0]);
            QCOMPARE(event->data.value(u"set_id"), ids[0]);
            types.append(event->type);
        }
        QVERIFY(types.contains("request.submit"));
    }

    void redactionAlsoAppliesToOtherMembers()
    {
        m_broker->addUser(u"oncall"_s, {u"oncall"_s});
        const QString single = m_broker->submitId(changeOf(u"app/single"_s));
        const QStringList ids = m_broker->submitSet(twoSecrets);
        QCOMPARE(
            m_broker->decide(u"emergency"_s, ids, u"oncall"_s, {{u"text"_s, u"hunter2"_s}}).status,
            200);
        for (const QString &part : {u"justification"_s, u"emergency"_s})
            QCOMPARE(m_broker->act(u"redact"_s, ids[1], u"admin"_s, {{u"part"_s, part}}).status,
                     204);
        QCOMPARE(m_broker->count("emergencies WHERE reason = 'hunter2'"), 0);
        QCOMPARE(m_broker->value("SELECT string_agg(id::text, ' ') FROM access_requests WHERE "
                                 "justification = 'because'"),
                 single);
    }

    void redactionAlsoAppliesToRepeatRevealsOfOtherMembers()
    {
        m_broker->sql(
            "UPDATE workflow_definitions SET max_access_seconds = 3600 WHERE min_approvers > 0");
        const QStringList ids =
            m_broker->submitSet(twoSecrets, {{u"access_seconds"_s, 3600}}, true);
        for (const QString &id : ids)
            copyRequest(id, 2,
                        "'access_request_id', r.id, 'access_seconds', NULL, 'min_approvers', 0, "
                        "'set_id', NULL, 'set_size', NULL");
        QCOMPARE(m_broker->count("access_requests WHERE justification = 'because'"), 6);
        QCOMPARE(m_broker->act(u"redact"_s, ids[0], u"admin"_s, {{u"part"_s, u"justification"_s}})
                     .status,
                 204);
        QCOMPARE(m_broker->count("access_requests WHERE justification = 'because'"), 0);
    }

    void wholeSetFailsIfOneMemberFailsAfterStoreMerge()
    {
        SetBroker broker;
        const test::PlayedAgent other(broker, test::servedVault(u"us"_s, u"secret"_s));
        const QJsonValue strict =
            broker.value("SELECT id FROM workflow_definitions WHERE name = 'strict'");
        broker.create(u"/policies"_s,
                      {{u"name"_s, u"us"_s},
                       {u"workflow_id"_s, strict},
                       {u"selector"_s, QJsonObject{{u"cluster_name"_s, u"us"_s},
                                                   {u"secret_ref_prefix"_s, u"other/"_s}}}});
        const QStringList ids = broker.submitSet(threeSecrets, {{u"cluster_name"_s, u"eu"_s}});
        QCOMPARE(
            broker.send("POST", u"/agents/%1/revoke"_s.arg(broker.agent.id()), {}).status / 100, 2);
        const QString store = broker.value("SELECT id FROM stores WHERE name = 'eu'");
        const test::Reply merged = broker.send("PUT", u"/stores/%1/name"_s.arg(store),
                                               {{u"name"_s, u"us"_s}, {u"merge"_s, true}});
        QVERIFY2(merged.status == 200, merged.body.constData());
        QCOMPARE(broker.statuses(ids), u"failed failed failed"_s);
        QCOMPARE(broker.request(ids[0]).value(u"failure_reason"),
                 u"Another request in the set failed."_s);
    }

    void setIsArchivedOnlyAfterAllMembersFinish()
    {
        const QString single = m_broker->submitId(changeOf(u"app/single"_s));
        QCOMPARE(m_broker->cancel(single).status, 200);
        const QStringList ids = m_broker->submitApprovedSet(twoSecrets);
        const auto jobs = m_broker->claimAll();
        m_broker->write(jobs[ids[0]]);
        QCOMPARE(archivable().keys(), QStringList{single});
        m_broker->write(jobs[ids[1]]);
        const auto records = archivable();
        QCOMPARE(records.size(), 3);
        QCOMPARE(records[ids[1]].value(u"set_id"), ids[0]);
        // Its line must equal the one in a file that an earlier version has started.
        for (const QStringView column : {u"set_id", u"set_size", u"is_released"})
            QVERIFY(!records[single].contains(column));
    }

    void archivingSkipsOpenSetsAndFindsLaterRequests()
    {
        const QStringList ids = m_broker->submitApprovedSet(twoSecrets);
        m_broker->write(m_broker->claimAll().value(ids[0]));
        const QString single = m_broker->submitId(changeOf(u"app/single"_s));
        QCOMPARE(m_broker->cancel(single).status, 200);
        storage::Transaction tx(m_broker->db.database.connection());
        const storage::ArchiveRepository archive(QDate::currentDate().addDays(2));
        const auto page = archive.list(tx, domain::ArchiveKind::Request, std::nullopt, 1);
        QCOMPARE(page.size(), 1U);
        QCOMPARE(page.front().position.id, QUuid(single));
        for (const auto &event :
             archive.list(tx, domain::ArchiveKind::AuditEvent, std::nullopt, 5000))
            QVERIFY(QJsonDocument::fromJson(event.record)[u"correlation_id"] != ids[0]);
    }

    void archivingCostGrowsLinearlyWithSetSize()
    {
        constexpr int size = 30;
        withdrawnSet(size);
        storage::Transaction tx(m_broker->db.database.connection());
        // Each check of a request reads this table once.
        const auto checks = [&] {
            return tx
                .queryRow(u"SELECT seq_scan + idx_scan AS scans FROM pg_stat_xact_user_tables "
                          "WHERE relid = 'gitops_observations'::regclass"_s)
                .value()
                .integer("scans"_L1);
        };
        const qint64 before = checks();
        const storage::ArchiveRepository archive(QDate::currentDate().addDays(2));
        QCOMPARE(std::ssize(archive.list(tx, domain::ArchiveKind::Request, std::nullopt, 100)),
                 size);
        QCOMPARE_GE(checks() - before, size);
        QCOMPARE_LE(checks() - before, 4 * size);
    }

    void archiveDeletesASetInOneTransaction()
    {
        // The first page of 500 requests ends after the set's first member.
        const QString single = m_broker->submitId(changeOf(u"app/single"_s));
        QCOMPARE(m_broker->cancel(single).status, 200);
        copyRequest(single, 498);
        withdrawnSet(3);
        m_broker->sql(
            "CREATE TABLE deletions (set_id uuid, xid xid8 DEFAULT pg_current_xact_id()); "
            "CREATE FUNCTION note_deletion() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN "
            "INSERT INTO deletions VALUES (OLD.set_id); RETURN NULL; END $$; "
            "CREATE TRIGGER noted AFTER DELETE ON access_requests FOR EACH ROW EXECUTE FUNCTION "
            "note_deletion()");
        const QTemporaryDir folder;
        const services::AuditLog log;
        const storage::Database owner({.url = test::PostgresFixture::ownerUrl(m_broker->db.url)});
        const services::UnitOfWork unitOfWork(owner, log);
        const auto archived = services::Archiver(unitOfWork, QDate::currentDate().addDays(2))
                                  .moveTo({.actor = {.kind = domain::IdentityKind::System},
                                           .correlationId = QUuid::createUuid()},
                                          folder.filePath(u"archive"_s));
        owner.closeThreadConnection();
        QCOMPARE(archived.value().deleted.requests, 502);
        QCOMPARE(m_broker->value("SELECT count(DISTINCT xid) FROM deletions"), u"2"_s);
        QCOMPARE(
            m_broker->value("SELECT count(DISTINCT xid) FROM deletions WHERE set_id IS NOT NULL"),
            u"1"_s);
    }
};

QTEST_GUILESS_MAIN(TestSetUpkeep)
#include "tst_set_upkeep.moc"
