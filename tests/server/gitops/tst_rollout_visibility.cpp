// Access to the rollout of a patch: GET /requests/{id}/gitops, the timeline and the event stream.
#include "tests/support/broker/event_reader.h"
#include "tests/support/broker/gitops_fixture.h"
#include "tests/support/services/own_cluster.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::GitopsFixture;
using test::Reply;

namespace {

QString watched(GitopsFixture &fixture)
{
    fixture.addMapping(fixture.addEndpoint());
    return fixture.executedPatch();
}

QStringList timeline(GitopsFixture &fixture, const QString &request,
                     const QString &reader = u"developer"_s)
{
    QStringList types;
    for (const QJsonValue &event :
         fixture.get(u"/api/v1/requests/"_s + request + u"/timeline"_s, reader).json().toArray())
        types.append(event.toObject().value("type"_L1).toString());
    return types;
}

} // namespace

class TestRolloutVisibility : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    /// Events wait for open transactions of the whole cluster.
    void initTestCase() { test::useOwnCluster(); }

    void onlyRequesterMayViewRollout();
    void onlyRequesterSeesRolloutEvents();
};

void TestRolloutVisibility::onlyRequesterMayViewRollout()
{
    GitopsFixture fixture;
    const QString id = watched(fixture);
    const QString path = u"/api/v1/requests/"_s + id + u"/gitops"_s;
    const QString developer = fixture.idOf(u"developer"_s).toString(QUuid::WithoutBraces);
    QCOMPARE(fixture.get(path + u"?user_id="_s + developer, u"developer"_s).status, 200);
    const Reply claimed =
        fixture.get(path + u"?user_id="_s + fixture.idOf(u"admin"_s).toString(QUuid::WithoutBraces),
                    u"developer"_s);
    QCOMPARE(claimed.status, 403);
    QCOMPARE(claimed.error(), u"identity_mismatch"_s);
    QCOMPARE(fixture.get(path, u"admin"_s).status, 403);
    QCOMPARE(fixture.count("audit_events WHERE action = 'request.gitops' AND status = 'denied'"),
             1);
    QCOMPARE(fixture.get(path, u"nobody"_s).status, 404);
    // A token of the requester needs secret.request.
    const auto statusWith = [&](const QByteArray &permissions) {
        const QByteArray token = fixture.makeToken(u"developer"_s, permissions);
        return fixture.http->send({.path = path, .headers = test::bearer(token)}).status;
    };
    QCOMPARE(statusWith(R"(["secret.request"])"), 200);
    QCOMPARE(statusWith(R"(["secret.list"])"), 404);
    fixture.grant(fixture.idOf(u"developer"_s), u"approver"_s, "{}");
    QCOMPARE(statusWith(R"(["secret.approve"])"), 403);
    QCOMPARE(fixture.get(u"/api/v1/requests/x/gitops"_s, u"developer"_s).status, 400);
    QCOMPARE(fixture.get(path + u"?id=1"_s, u"developer"_s).status, 400);
    QCOMPARE(
        fixture
            .get(u"/api/v1/requests/00000000-0000-4000-8000-00000000000a/gitops"_s, u"developer"_s)
            .status,
        404);
}

/// The timeline and the event stream follow the same rule. Other users see only the remaining
/// events.
void TestRolloutVisibility::onlyRequesterSeesRolloutEvents()
{
    GitopsFixture fixture;
    fixture.grant(fixture.idOf(u"developer"_s), u"approver"_s, "{}");
    const QByteArray narrow = fixture.makeToken(u"developer"_s, R"(["secret.approve"])");
    const QString url = fixture.application->url();
    test::EventReader own(url, fixture.tokenOf(u"developer"_s));
    test::EventReader narrowed(url, narrow);
    test::EventReader approver(url, fixture.tokenOf(u"approver"_s));
    QVERIFY(own.isOpen() && narrowed.isOpen() && approver.isOpen());
    const QString id = watched(fixture);
    QVERIFY(timeline(fixture, id).contains(u"request.gitops_observation_started"_s));
    for (const QString &other : {u"approver"_s, u"admin"_s, u"auditor"_s}) {
        const QStringList events = timeline(fixture, id, other);
        QVERIFY(events.contains(u"request.transition"_s));
        QVERIFY2(events.filter(u"gitops"_s).isEmpty(), qPrintable(other));
    }
    const auto receivedTypes = [](test::EventReader &reader, int timeout) {
        QStringList types;
        while (const auto event = reader.next(
                   types.contains(u"request.transition"_s) ? timeout : test::deadlineMs)) {
            types.append(QString::fromLatin1(event->type));
            if (event->type == "request.gitops_observation_started")
                break;
        }
        return types;
    };
    QVERIFY(receivedTypes(own, test::deadlineMs).contains(u"request.gitops_observation_started"_s));
    for (test::EventReader *reader : {&narrowed, &approver}) {
        const QStringList types = receivedTypes(*reader, 700);
        QVERIFY(types.contains(u"request.transition"_s));
        QVERIFY2(types.filter(u"gitops"_s).isEmpty(), qPrintable(types.join(u' ')));
    }
}

QTEST_GUILESS_MAIN(TestRolloutVisibility)
#include "tst_rollout_visibility.moc"
