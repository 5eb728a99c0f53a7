#include "server/requests/submit/cluster_fill.h"
#include "shared/core/wording.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::domain;

class TestClusterFill : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void fills_data()
    {
        QTest::addColumn<QStringList>("holding");
        QTest::addColumn<QStringList>("known");
        QTest::addColumn<QString>("filled");
        const QStringList none;
        QTest::newRow("none known") << none << none << QString();
        QTest::newRow("found in one")
            << QStringList{u"b"_s} << QStringList{QString(), u"a"_s} << u"b"_s;
        QTest::newRow("one without a name") << none << QStringList{QString(), u"a"_s} << QString();
        QTest::newRow("the only one") << none << QStringList{u"a"_s} << u"a"_s;
    }

    void fills()
    {
        QFETCH(QStringList, holding);
        QFETCH(QStringList, known);
        const auto filled = fillCluster({.holding = holding, .known = known});
        QVERIFY(filled);
        QTEST(filled->value_or(QString()), "filled");
    }

    void refusesToGuess()
    {
        const QStringList two{u"eu-1"_s, u"us-1"_s};
        const auto found = fillCluster({.holding = two});
        QCOMPARE(found.error().code, sb::core::ErrorCode::ClusterAmbiguous);
        QVERIFY(!sb::core::textOf(found.error()).contains(u"eu-1"_s));
        QCOMPARE(fillCluster({.known = two}).error().code, sb::core::ErrorCode::ClusterAmbiguous);
    }
};

QTEST_APPLESS_MAIN(TestClusterFill)
#include "tst_cluster_fill.moc"
