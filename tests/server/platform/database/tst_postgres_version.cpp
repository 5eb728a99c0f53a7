#include "server/platform/database/provisioning.h"
#include "tests/support/services/postgres_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

class TestPostgresVersion : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void versionsBelow15AreRejected()
    {
        QCOMPARE(storage::validateVersion(140'010),
                 u"PostgreSQL 14 is too old. Use version 15 or newer. Nothing was changed."_s);
        QCOMPARE(storage::validateVersion(150'000), QString());
        QCOMPARE(storage::validateVersion(170'002), QString());
    }

    void installedVersionIsSupported()
    {
        test::TestDatabase db;
        QCOMPARE(storage::validateVersion(db.database), QString());
    }
};

QTEST_GUILESS_MAIN(TestPostgresVersion)
#include "tst_postgres_version.moc"
