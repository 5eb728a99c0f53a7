#include "shared/core/wording.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

class TestWording : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void userTextIsQuotedSanitizedAndTruncated();
    void unknownValueErrorListsValidChoices();
    void errorSentenceIncludesFieldPath_data();
    void errorSentenceIncludesFieldPath();
    void errorTextDoesNotRepeatDetails_data();
    void errorTextDoesNotRepeatDetails();
    void errorsBeyondFiveAreOnlyCounted();
};

void TestWording::userTextIsQuotedSanitizedAndTruncated()
{
    QCOMPARE(core::quoted(u"prod"), u"“prod”"_s);
    QCOMPARE(core::quoted(u"a\nb\u202Ec 🚀"), u"“a\uFFFDb\uFFFDc 🚀”"_s);
    QCOMPARE(core::quoted(QString(200, u'x')), u"“"_s + QString(100, u'x') + u"…”"_s);
}

void TestWording::unknownValueErrorListsValidChoices()
{
    QCOMPARE(core::unknownWord(u"status", u"pendin", {u"pending"_s, u"approved"_s, u"failed"_s}),
             u"Unknown status “pendin”. Use pending, approved or failed."_s);
    QCOMPARE(core::unknownWord(u"member", u"a", {}), u"Unknown member “a”."_s);
    QCOMPARE(core::alternatives({u"vault"_s}), u"vault"_s);
}

void TestWording::errorSentenceIncludesFieldPath_data()
{
    QTest::addColumn<QString>("pointer");
    QTest::addColumn<QString>("detail");
    QTest::addColumn<QString>("sentence");
    QTest::newRow("member") << u"/name"_s << u"is required"_s << u"name is required."_s;
    QTest::newRow("element") << u"/targets/0/kv_mount"_s << u"must not be empty"_s
                             << u"targets[0].kv_mount must not be empty."_s;
    QTest::newRow("first level") << u"/2/name"_s << u"is required"_s << u"[2].name is required."_s;
    QTest::newRow("escaped") << u"/key_values/a~1b~0c"_s << u"must be a string"_s
                             << u"key_values.a/b~c must be a string."_s;
    QTest::newRow("parameter") << u"limit"_s << u"must be a number"_s
                               << u"limit must be a number."_s;
    QTest::newRow("body") << QString() << u"must be an object"_s
                          << u"The body must be an object."_s;
    QTest::newRow("own sentence") << u"/name"_s << u"A role named “a” already exists."_s
                                  << u"A role named “a” already exists."_s;
}

void TestWording::errorSentenceIncludesFieldPath()
{
    QFETCH(QString, pointer);
    QFETCH(QString, detail);
    QTEST(core::sentencesOf({{pointer, detail}}), "sentence");
}

void TestWording::errorTextDoesNotRepeatDetails_data()
{
    QTest::addColumn<QString>("message");
    QTest::addColumn<QString>("detail");
    QTest::addColumn<QString>("text");
    const QString must = u"must be a UUID"_s;
    QTest::newRow("no message") << QString() << must << u"id must be a UUID."_s;
    QTest::newRow("the same twice") << must << must << u"id must be a UUID."_s;
    QTest::newRow("told already") << u"id must be a UUID."_s << must << u"id must be a UUID."_s;
    QTest::newRow("a summary") << u"The scope is not valid"_s << must
                               << u"The scope is not valid. id must be a UUID."_s;
}

void TestWording::errorTextDoesNotRepeatDetails()
{
    QFETCH(QString, message);
    QFETCH(QString, detail);
    QTEST(core::textOf({.message = message, .details = {{u"/id"_s, detail}}}), "text");
}

void TestWording::errorsBeyondFiveAreOnlyCounted()
{
    std::vector<core::ErrorDetail> details;
    for (int at = 0; at < 8; ++at)
        details.push_back({u"/%1"_s.arg(at), u"is required"_s});
    const QString text = core::sentencesOf(details);
    QVERIFY2(text.startsWith(u"[0] is required. [1] is required."_s), qPrintable(text));
    QVERIFY2(text.endsWith(u"[4] is required. 3 more fields are invalid."_s), qPrintable(text));
}

QTEST_APPLESS_MAIN(TestWording)
#include "tst_wording.moc"
