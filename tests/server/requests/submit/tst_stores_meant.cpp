#include "server/requests/submit/store_choice.h"

#include <QTest>

using namespace Qt::StringLiterals;

class TestStoresMeant : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void chooses_data()
    {
        QTest::addColumn<QStringList>("holding");
        QTest::addColumn<QStringList>("known");
        QTest::addColumn<QStringList>("meant");
        const auto row = [](const char *name, const QStringList &holding, const QStringList &known,
                            const QStringList &meant) {
            QTest::newRow(name) << holding << known << meant;
        };
        const QString unnamed;
        const QString a = u"a"_s;
        const QString b = u"b"_s;
        row("none known", {}, {}, {});
        row("found in one", {b}, {unnamed, a}, {b});
        row("found in two", {a, b}, {}, {a, b});
        row("one without a name", {}, {unnamed, a}, {unnamed});
        row("the only one", {}, {a}, {a});
        row("two, and found in none", {}, {a, b}, {a, b});
        row("found also without a name", {unnamed, a}, {unnamed, a}, {unnamed});
        row("found under another name of the unnamed store", {unnamed, b}, {unnamed, a}, {b});
        row("found before the store got its name", {unnamed}, {a}, {a});
    }

    void chooses()
    {
        QFETCH(QStringList, holding);
        QFETCH(QStringList, known);
        QTEST(sb::domain::storesMeant({.holding = holding, .known = known}), "meant");
    }
};

QTEST_APPLESS_MAIN(TestStoresMeant)
#include "tst_stores_meant.moc"
