// Process metrics when the service sees only its own processes in /proc, as with ProcSubset=pid in
// the packaged unit.
#include "server/platform/metrics/process_stats.h"

#include <sched.h>
#include <sys/mount.h>

#include <QDateTime>
#include <QTest>

class TestProcessStats : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void startTimeFallsBackToNowWithoutProcStat()
    {
        // The mounts change only in the namespace of this test.
        if (::unshare(CLONE_NEWNS) != 0 ||
            ::mount("none", "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0 ||
            ::mount("/dev/null", "/proc/stat", nullptr, MS_BIND, nullptr) != 0)
            QSKIP("needs root");
        const double age = static_cast<double>(QDateTime::currentSecsSinceEpoch()) -
                           sb::metrics::processStats().startTime;
        QVERIFY2(age > -5 && age < 300, qPrintable(QString::number(age)));
    }
};

QTEST_APPLESS_MAIN(TestProcessStats)
#include "tst_process_stats.moc"
