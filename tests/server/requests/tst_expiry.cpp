#include "server/requests/expiry.h"

#include <limits>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::domain;

class TestExpiry : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void pendingTtlIsCappedByRequestAndWrapTtls_data()
    {
        QTest::addColumn<qint64>("requestTtl");
        QTest::addColumn<qint64>("wrapTtl");
        QTest::addColumn<qint64>("patch");
        QTest::addColumn<qint64>("read");
        const qint64 huge = std::numeric_limits<qint64>::max();
        QTest::newRow("standard") << qint64{1209600} << qint64{604800} << qint64{604800}
                                  << qint64{1209600};
        QTest::newRow("request shorter") << qint64{60} << qint64{100} << qint64{60} << qint64{60};
        QTest::newRow("wraps shorter") << qint64{100} << qint64{60} << qint64{60} << qint64{100};
        QTest::newRow("both huge") << huge << huge << maxTtlSeconds << maxTtlSeconds;
        QTest::newRow("negative") << qint64{-5} << qint64{60} << qint64{0} << qint64{0};
    }

    void pendingTtlIsCappedByRequestAndWrapTtls()
    {
        QFETCH(qint64, requestTtl);
        QFETCH(qint64, wrapTtl);
        const Snapshot snapshot{.wrapTtlCreatedSeconds = wrapTtl, .requestTtlSeconds = requestTtl};
        QTEST(pendingTtlSeconds(snapshot, RequestType::Patch), "patch");
        QTEST(pendingTtlSeconds(snapshot, RequestType::Read), "read");
    }

    void approvedTtlComesFromWorkflowSnapshot()
    {
        const Snapshot snapshot{.wrapTtlApprovedSeconds = 7};
        QCOMPARE(approvedTtlSeconds(snapshot), qint64{7});
    }
};

QTEST_APPLESS_MAIN(TestExpiry)
#include "tst_expiry.moc"
