#include "server/requests/request_state.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::domain;

namespace {

const QList<RequestStatus> everyStatus{RequestStatus::Pending,  RequestStatus::Approved,
                                       RequestStatus::Rejected, RequestStatus::Cancelled,
                                       RequestStatus::Executed, RequestStatus::Failed,
                                       RequestStatus::Expired};

} // namespace

class TestRequestState : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void onlyValidStatusTransitionsAreAllowed_data()
    {
        QTest::addColumn<int>("from");
        QTest::addColumn<int>("to");
        QTest::addColumn<bool>("patch");
        QTest::addColumn<bool>("read");
        const QSet<QString> allowed{
            u"pending>approved"_s, u"pending>rejected"_s,  u"pending>cancelled"_s,
            u"pending>expired"_s,  u"approved>executed"_s, u"approved>failed"_s,
            u"approved>expired"_s, u"approved>rejected"_s, u"approved>cancelled"_s};
        const QSet<QString> ofReads{u"executed>rejected"_s, u"executed>cancelled"_s};
        for (const RequestStatus from : everyStatus) {
            for (const RequestStatus to : everyStatus) {
                const QString name = toName(from) + u'>' + toName(to);
                QTest::newRow(qPrintable(name))
                    << int(from) << int(to) << allowed.contains(name)
                    << (allowed.contains(name) || ofReads.contains(name));
            }
        }
    }

    void onlyValidStatusTransitionsAreAllowed()
    {
        QFETCH(int, from);
        QFETCH(int, to);
        QTEST(mayTransition(RequestType::Patch, RequestStatus(from), RequestStatus(to)), "patch");
        QTEST(mayTransition(RequestType::Read, RequestStatus(from), RequestStatus(to)), "read");
    }

    void requestCanBeStoppedOnlyBeforeValuesAreUsed_data()
    {
        QTest::addColumn<int>("type");
        QTest::addColumn<int>("status");
        QTest::addColumn<bool>("used");
        QTest::addColumn<bool>("kept");
        QTest::addColumn<QString>("whyNot");
        const auto row = [](const char *what, RequestType type, RequestStatus status, bool used,
                            bool kept, const QString &whyNot) {
            QTest::newRow(what) << int(type) << int(status) << used << kept << whyNot;
        };
        using enum RequestStatus;
        const RequestType patch = RequestType::Patch;
        const RequestType read = RequestType::Read;
        row("waits", patch, Pending, false, true, {});
        row("approved", patch, Approved, false, true, {});
        row("approved, fetched", patch, Approved, true, true, u"may have written it"_s);
        row("written", patch, Executed, true, false, u"its values have been written"_s);
        row("failed before it began", patch, Failed, false, false, u"has already failed"_s);
        row("failed on the way", patch, Failed, true, false, u"may have been written"_s);
        row("rejected", patch, Rejected, false, false, u"already rejected"_s);
        row("cancelled", patch, Cancelled, false, false, u"already withdrawn"_s);
        row("expired", patch, Expired, false, false, u"has expired"_s);
        row("read approved", read, Approved, false, false, {});
        row("read, some collected", read, Approved, false, true, {});
        row("read, waiting to be revealed", read, Executed, false, true, {});
        row("read, one revealed", read, Executed, true, true, u"has already been revealed"_s);
        row("read, never revealed in time", read, Executed, false, false,
            u"already been deleted"_s);
        row("read that failed", read, Failed, false, false, u"has already failed"_s);
    }

    void requestCanBeStoppedOnlyBeforeValuesAreUsed()
    {
        QFETCH(int, type);
        QFETCH(int, status);
        QFETCH(bool, used);
        QFETCH(bool, kept);
        QFETCH(QString, whyNot);
        const AccessRequest request{{.type = RequestType(type), .status = RequestStatus(status)}};
        const auto canBe = checkCanBeEnded(request, {.areUsed = used, .areKept = kept});
        QCOMPARE(canBe.has_value(), whyNot.isEmpty());
        if (!canBe) {
            QCOMPARE(canBe.error().code, core::ErrorCode::NotPending);
            QVERIFY2(canBe.error().message.contains(whyNot), qPrintable(canBe.error().message));
        }
    }

    void onlyRequesterMayCancel_data()
    {
        QTest::addColumn<int>("kind");
        QTest::addColumn<bool>("requester");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char *what, IdentityKind kind, bool requester,
                            const QString &expected) {
            QTest::newRow(what) << int(kind) << requester << expected;
        };
        const QString forbidden = u"forbidden"_s;
        row("requester", IdentityKind::Person, true, u"ok"_s);
        row("service account that asked", IdentityKind::Service, true, u"ok"_s);
        row("somebody else", IdentityKind::Person, false, forbidden);
        row("agent of the same id", IdentityKind::Agent, true, forbidden);
        row("system", IdentityKind::System, true, forbidden);
    }

    void onlyRequesterMayCancel()
    {
        QFETCH(int, kind);
        QFETCH(bool, requester);
        const QUuid id = QUuid::createUuid();
        const AccessRequest request{{.requesterId = id}};
        const Caller actor{.kind = IdentityKind(kind), .id = requester ? id : QUuid::createUuid()};
        const auto checked = checkMayCancel(request, actor);
        const QString actual =
            checked ? u"ok"_s : core::errorCodeName(checked.error().code).toString();
        QTEST(actual, "expected");
    }
};

QTEST_APPLESS_MAIN(TestRequestState)
#include "tst_request_state.moc"
