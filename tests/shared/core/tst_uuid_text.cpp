#include "shared/core/uuid_text.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

class TestUuidText : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void parsesUuidInEitherCase();
    void invalidUuidsAreRejected_data();
    void invalidUuidsAreRejected();
    void prefixIsConvertedToUuidRange();
};

void TestUuidText::parsesUuidInEitherCase()
{
    const QString text = u"5b000000-0000-4000-8000-00000000000a"_s;
    QCOMPARE(core::toText(core::uuidFromText(text).value()), text);
    QCOMPARE(core::uuidFromText(text.toUpper()), core::uuidFromText(text));
}

void TestUuidText::invalidUuidsAreRejected_data()
{
    QTest::addColumn<QString>("text");
    QTest::newRow("empty") << QString();
    QTest::newRow("braces") << u"{5b000000-0000-4000-8000-00000000000a}"_s;
    QTest::newRow("no dashes") << u"5b000000000040008000000000000000000a"_s;
    QTest::newRow("blank in front") << u" 5b000000-0000-4000-8000-00000000000"_s;
    QTest::newRow("trailing byte") << u"5b000000-0000-4000-8000-00000000000ab"_s;
    QTest::newRow("no hex digit") << u"5b000000-0000-4000-8000-00000000000g"_s;
    QTest::newRow("wide digit") << u"5b000000-0000-4000-8000-00000000000\uff11"_s;
}

void TestUuidText::invalidUuidsAreRejected()
{
    QFETCH(QString, text);
    QVERIFY(!core::uuidFromText(text));
}

void TestUuidText::prefixIsConvertedToUuidRange()
{
    const auto range = core::uuidsBeginningWith(u"D68d11b5-0");
    QVERIFY(range);
    QCOMPARE(core::toText(range->first), u"d68d11b5-0000-0000-0000-000000000000"_s);
    QCOMPARE(core::toText(range->last), u"d68d11b5-0fff-ffff-ffff-ffffffffffff"_s);
    const QString whole = u"5b000000-0000-4000-8000-00000000000a"_s;
    QCOMPARE(core::toText(core::uuidsBeginningWith(whole)->first), whole);
    QCOMPARE(core::toText(core::uuidsBeginningWith(whole)->last), whole);
    for (const QString &text : {u""_s, u"g"_s, u"d68d11b50"_s, u"d68d-"_s, whole + u'a'})
        QVERIFY2(!core::uuidsBeginningWith(text), qPrintable(text));
}

QTEST_APPLESS_MAIN(TestUuidText)
#include "tst_uuid_text.moc"
