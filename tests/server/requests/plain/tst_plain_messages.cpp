// Notifications, events and archives contain no values, not even those of plain keys, and no
// digests or lengths.
#include "server/maintenance/archive_repository.h"
#include "server/notifications/notification_outbox.h"
#include "server/notifications/notification_text.h"
#include "shared/crypto/sha256.h"
#include "tests/e2e/canary_search.h"
#include "tests/server/requests/confirm/decision_broker.h"
#include "tests/support/broker/event_reader.h"
#include "tests/support/broker/notified_workflows.h"
#include "tests/support/services/own_cluster.h"

#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test::set_broker;

namespace {

/// Every value contains this.
const QString marker = u"canary"_s;
constexpr int hiddenLength = 213'947;
const QString newValue = u"new-%1"_s.arg(marker);
const QString storedValue = u"stored-%1"_s.arg(marker);
const QString hiddenValue = marker.leftJustified(hiddenLength, u'x');

QJsonObject settingsOf(const QString &ref, QJsonObject more = {})
{
    more.insert(u"key_values"_s, QJsonObject{{u"LEVEL"_s, newValue}, {u"TOKEN"_s, hiddenValue}});
    return test::SecretFixture::patchOf(ref, {}, more);
}

QJsonObject reportOf(int version)
{
    QJsonObject secret = test::secretWith(version, {u"LEVEL"_s, u"TOKEN"_s});
    secret.insert(u"plain_values"_s, QJsonArray{QJsonObject{{u"key_name"_s, u"LEVEL"_s},
                                                            {u"text"_s, storedValue},
                                                            {u"type"_s, u"string"_s}}});
    return secret;
}

/// Delivers the due messages, and adds each of them to `places` in every format.
void deliverTo(QMap<QString, QString> &places, SetBroker &broker)
{
    const services::AuditLog log;
    const services::UnitOfWork unitOfWork(broker.db.database, log);
    const services::NotificationOutbox outbox(unitOfWork, std::chrono::hours(24));
    const domain::CallContext system{.actor = {.kind = domain::IdentityKind::System},
                                     .correlationId = QUuid::createUuid()};
    const notify::OwnAddresses own{.pages = u"https://broker.example"_s};
    for (;;) {
        const auto claimed = outbox.claimDue(system, {.overall = 9, .each = 9});
        if (claimed.notifications.empty())
            return;
        for (const domain::Notification &one : claimed.notifications) {
            outbox.markDelivered(system, claimed.claimId, one);
            places[u"emails"_s] += notify::subjectOf(one) + notify::mailTextOf(one, own) +
                                   notify::mailHtmlOf(one, own);
            places[u"webhooks"_s] += QString::fromUtf8(notify::webhookBodyOf(one, own));
            places[u"Slack"_s] += QString::fromUtf8(notify::slackBodyOf(one, own));
            places[u"Teams"_s] += QString::fromUtf8(notify::teamsBodyOf(one, own));
        }
    }
}

QString archiveOf(SetBroker &broker)
{
    storage::Transaction tx(broker.db.database.connection());
    const storage::ArchiveRepository archive(QDate::currentDate().addDays(2));
    QByteArray text;
    for (const domain::ArchiveKind kind : domain::archiveKinds) {
        for (const auto &one : archive.list(tx, kind, {}, 1000))
            text += one.record;
    }
    return QString::fromUtf8(text);
}

} // namespace

class TestPlainMessages : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void initTestCase() { test::useOwnCluster(); }

    void changesSetsUndosAndCorrectionsLeakNoValues()
    {
        SetBroker broker;
        broker.sql(R"(UPDATE workflow_definitions SET plain_keys = '["LEVEL"]')");
        test::setChannels(broker, {u"slack:https://chat.example/hook"_s, u"email:approvers"_s,
                                   u"email:requester"_s, u"webhook:https://hooks.example/hook"_s});
        test::EventReader stream(broker.application->url(), broker.tokenOf(u"admin"_s));
        QVERIFY(stream.isOpen());
        QMap<QString, QString> places;
        QStringList all;
        int version = 1;
        const auto carryOut = [&](const QStringList &ids) {
            deliverTo(places, broker);
            for (const QString &id : ids) {
                QVERIFY(broker.get(u"/api/v1/requests/"_s + id, approver)
                            .body.contains(marker.toLatin1()));
                broker.approve(id);
            }
            for (const auto jobs = broker.claimAll(); const QJsonObject &job : jobs)
                broker.agent.write(job, reportOf(version), reportOf(version + 1));
            ++version;
            deliverTo(places, broker);
            all += ids;
        };

        const QString single = broker.submitId(settingsOf(u"app/a"_s));
        carryOut({single});
        const QJsonObject reason{{u"justification"_s, u"broken"_s}};
        carryOut({successOf(broker.act(u"undo"_s, single, developer, reason))[u"id"].toString()});
        carryOut(broker.submitMembers({settingsOf(u"app/a"_s), settingsOf(u"app/b"_s)}));
        const QString corrected = broker.submitId(settingsOf(u"app/a"_s));
        deliverTo(places, broker);
        carryOut({broker.submitId(settingsOf(u"app/a"_s, {{u"corrects_id"_s, corrected}}))});

        places[u"archive"_s] = archiveOf(broker);
        // The events of a later request show that the stream has caught up.
        const QString last = broker.submitId(changeOf(u"app/last"_s));
        while (!places[u"events"_s].contains(last)) {
            const auto event = stream.next();
            QVERIFY(event);
            places[u"events"_s] += QString::fromUtf8(QJsonDocument(event->data).toJson());
        }

        QCOMPARE(places.size(), 6);
        QCOMPARE(all.size(), 5);
        // The message about a set may link to only one of its members.
        all.removeAt(3);
        test::CanarySearch digests;
        for (const QString &value : {newValue, storedValue, hiddenValue})
            digests.watch(u"digest of "_s + value.left(20), crypto::sha256(value.toUtf8()));
        const QByteArray planted = " " + QByteArray::number(hiddenLength) + " " +
                                   crypto::sha256(hiddenValue.toUtf8()).toHex();
        for (const auto &[place, text] : places.asKeyValueRange()) {
            QVERIFY2(!text.contains(marker), qPrintable(place));
            const QByteArray bytes = text.toUtf8();
            QCOMPARE(digests.in(place, bytes), QStringList());
            QVERIFY2(!test::mentionsLength(bytes, hiddenLength), qPrintable(place));
            QVERIFY(!digests.in(place, bytes + planted).isEmpty());
            QVERIFY(test::mentionsLength(bytes + planted, hiddenLength));
            for (const QString &id : std::as_const(all))
                QVERIFY2(text.contains(id), qPrintable(place + u" lacks "_s + id));
        }
    }
};

QTEST_GUILESS_MAIN(TestPlainMessages)
#include "tst_plain_messages.moc"
