// Refused calls in the audit trail.
#include "server/platform/http/error_mapping.h"
#include "tests/support/services/request_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::RequestFixture;

class TestAuditedRefusals : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void only403ErrorsAreAudited()
    {
        QStringList names;
#define SB_ERROR_NAME(enumerator, name) names << QStringLiteral(name);
        SB_ERROR_CODES(SB_ERROR_NAME)
#undef SB_ERROR_NAME
        const RequestFixture fixture;
        for (const QString &name : names) {
            const core::Error refusal{.code = core::errorCodeFromName(name).value()};
            fixture.auditLog.appendRefusal(fixture.db.database, RequestFixture::asSystem(),
                                           refusal);
            const int rows = fixture.count("audit_events WHERE status = 'denied' AND action = '" +
                                           name.toLatin1() + "'");
            QVERIFY2(rows == (http::statusOf(refusal.code) == 403 ? 1 : 0), qPrintable(name));
        }
    }

    /// Somebody who is refused all the time must not fill the database.
    void auditedRefusalsAreRateLimitedPerUser()
    {
        const RequestFixture fixture;
        const auto refuse = [&](const QUuid &user, int times) {
            domain::CallContext call = RequestFixture::asSystem();
            call.actor = {.kind = domain::IdentityKind::Person, .id = user};
            for (int i = 0; i < times; ++i)
                fixture.auditLog.appendRefusal(fixture.db.database, call,
                                               {.code = core::ErrorCode::Forbidden});
            return fixture.count("audit_events WHERE actor = '" + call.actor.actor().toLatin1() +
                                 "'");
        };
        const int rows = refuse(QUuid::createUuid(), 400);
        QVERIFY2(rows >= 120 && rows < 140, qPrintable(QString::number(rows)));
        QVERIFY(fixture.count("audit_events WHERE metadata ? 'further_rows_omitted'") > 0);
        QCOMPARE(refuse(QUuid::createUuid(), 1), 1);
    }
};

QTEST_GUILESS_MAIN(TestAuditedRefusals)
#include "tst_audited_refusals.moc"
