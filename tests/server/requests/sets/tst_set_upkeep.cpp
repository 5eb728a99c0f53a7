// Sets in the event stream, in redactions, in store merges and in archives.
#include "server/maintenance/archive_repository.h"
#include "server/requests/submit/late_placement.h"
#include "tests/server/requests/sets/set_broker.h"
#include "tests/support/broker/event_reader.h"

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

private Q_SLOTS:

    void initTestCase() { m_broker = std::make_unique<SetBroker>(); }

    void cleanupTestCase() { m_broker.reset(); }

    void init() { m_broker->forgetRequests(); }

    void streamReportsWhatOtherMembersCause()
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
        QVERIFY(types.contains("request.set_submitted"));
    }

    void redactionFindsTheCopiesInOtherMembers()
    {
        m_broker->addUser(u"oncall"_s, {u"oncall"_s});
        const QString single = m_broker->submitId(changeOf(u"app/single"_s));
        const QStringList ids = m_broker->submitSet(twoSecrets);
        const QJsonArray members{QJsonObject{{u"id"_s, ids[0]}}, QJsonObject{{u"id"_s, ids[1]}}};
        QCOMPARE(m_broker
                     ->act(u"emergency"_s, ids[0], u"oncall"_s,
                           {{u"reason"_s, u"hunter2"_s}, {u"set_members"_s, members}})
                     .status,
                 200);
        for (const QString &part : {u"justification"_s, u"emergency"_s})
            QCOMPARE(m_broker->act(u"redact"_s, ids[1], u"admin"_s, {{u"part"_s, part}}).status,
                     204);
        QCOMPARE(m_broker->count("emergencies WHERE reason = 'hunter2'"), 0);
        QCOMPARE(m_broker->value("SELECT string_agg(id::text, ' ') FROM access_requests WHERE "
                                 "justification = 'because'"),
                 single);
    }

    void memberThatFailsAfterAMergeEndsItsSet()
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
        const services::AuditLog log;
        services::placeWaitingRequests(services::UnitOfWork(broker.db.database, log),
                                       {.actor = {.kind = domain::IdentityKind::System},
                                        .correlationId = QUuid::createUuid()});
        QCOMPARE(broker.statuses(ids), u"failed failed failed"_s);
        QCOMPARE(broker.request(ids[0]).value(u"failure_reason"),
                 u"Another request in the set failed."_s);
    }

    void archiveTakesASetAsAWhole()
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
};

QTEST_GUILESS_MAIN(TestSetUpkeep)
#include "tst_set_upkeep.moc"
