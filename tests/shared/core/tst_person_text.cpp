#include "shared/core/person_text.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

class TestPersonText : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void formatsNameWithEmailAddress_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("email");
        QTest::addColumn<QString>("text");
        const QString eve = u"eve@example.org"_s;
        QTest::newRow("both") << u"Ben Example"_s << eve << u"Ben Example (eve@example.org)"_s;
        QTest::newRow("no name") << QString() << eve << eve;
        QTest::newRow("the address as name") << eve << eve << eve;
        QTest::newRow("the address of another") << u"Ben (ben@example.org)"_s << eve << eve;
        QTest::newRow("a long name")
            << QString(200, u'x') << eve << QString(60, u'x') + u"… (eve@example.org)"_s;
        QTest::newRow("a pair at the end") << QString(59, u'x') + u"\U0001F600y"_s << eve
                                           << QString(59, u'x') + u"… (eve@example.org)"_s;
        QTest::newRow("an older server") << u"Ben Example"_s << QString() << u"Ben Example"_s;
    }

    void formatsNameWithEmailAddress()
    {
        QFETCH(QString, name);
        QFETCH(QString, email);
        QTEST(core::personText(name, email), "text");
    }
};

QTEST_APPLESS_MAIN(TestPersonText)
#include "tst_person_text.moc"
