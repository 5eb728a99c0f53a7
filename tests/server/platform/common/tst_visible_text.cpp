#include "server/platform/common/visible_text.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::domain;

class TestVisibleText : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void acceptsOrdinaryScriptsAndEmoji_data()
    {
        QTest::addColumn<QString>("text");
        QTest::newRow("Latin") << u"payments"_s;
        QTest::newRow("composed") << u"caf\u00e9"_s;
        QTest::newRow("decomposed") << u"cafe\u0301"_s;
        QTest::newRow("Persian") << u"می\u200cخواهم"_s;
        QTest::newRow("Persian, behind a letter that joins on one side") << u"کار\u200cها"_s;
        QTest::newRow("Persian, with an accent") << u"می\u0650\u200cخواهم"_s;
        QTest::newRow("Persian, abbreviated") << u"ه\u200d.ش"_s;
        QTest::newRow("Hindi") << u"क्\u200dष"_s;
        QTest::newRow("Sinhala") << u"ශ්\u200dරී"_s;
        QTest::newRow("person at a computer") << u"👩\u200d💻"_s;
        QTest::newRow("with a colour of skin") << u"👩🏽\u200d💻"_s;
        QTest::newRow("heart on fire") << u"❤\ufe0f\u200d🔥"_s;
        QTest::newRow("shaking head") << u"🙂\u200d↔\ufe0f"_s;
        QTest::newRow("rainbow flag") << u"prod 🏳\ufe0f\u200d🌈"_s;
        QTest::newRow("flag of Scotland")
            << u"🏴\U000e0067\U000e0062\U000e0073\U000e0063\U000e0074\U000e007f"_s;
        QTest::newRow("key of a telephone") << u"1\ufe0f\u20e3"_s;
        QTest::newRow("information") << u"\u2139\ufe0f"_s;
        QTest::newRow("older form of a character") << u"葛\U000e0100"_s;
        QTest::newRow("Mongolian") << u"ᠠ\u180bᠨ\u180eᠠ"_s;
    }

    void acceptsOrdinaryScriptsAndEmoji()
    {
        QFETCH(QString, text);
        QCOMPARE(validateVisible(text), QString());
        QVERIFY(isVisible(text));
    }

    void errorNamesInvisibleCharacter_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("named");
        QTest::newRow("pasted space") << u"keep\u200ber"_s << u"U+200B (zero width space)"_s;
        QTest::newRow("at the beginning") << u"\ufeffkeeper"_s << u"U+FEFF (byte order mark)"_s;
        QTest::newRow("at the end") << u"keeper\u2060"_s << u"U+2060 (word joiner)"_s;
        QTest::newRow("hyphenation") << u"pay\u00adments"_s << u"U+00AD (soft hyphen)"_s;
        QTest::newRow("joiner between Latin letters")
            << u"keep\u200der"_s << u"U+200D (zero width joiner)"_s;
        QTest::newRow("joiner behind the last picture")
            << u"👩\u200d"_s << u"U+200D (zero width joiner)"_s;
        QTest::newRow("joiner alone") << u"\u200cالف"_s << u"U+200C (zero width non-joiner)"_s;
        QTest::newRow("variant of a Latin letter") << u"keep\ufe0fer"_s << u"U+FE0F"_s;
        QTest::newRow("letters of a flag without it") << u"a\U000e0067"_s << u"U+E0067"_s;
        QTest::newRow("filler") << u"a\u3164"_s << u"U+3164 (Hangul filler)"_s;
    }

    void errorNamesInvisibleCharacter()
    {
        QFETCH(QString, text);
        QFETCH(QString, named);
        QCOMPARE(validateVisible(text), u"must not contain the invisible character "_s + named);
    }

    void detectsTextWithoutVisibleCharacters_data()
    {
        QTest::addColumn<QString>("text");
        QTest::newRow("nothing") << QString();
        QTest::newRow("white space") << u" \t\n\u00a0\u3000"_s;
        QTest::newRow("zero width") << u"\u200b\u200d\u2060"_s;
        QTest::newRow("Hangul fillers") << u"\u3164\u115f\uffa0"_s;
        QTest::newRow("empty Braille") << u"\u2800"_s;
        QTest::newRow("directions") << u"\u200f\u202e"_s;
        QTest::newRow("controls") << u"\u0007\u0085"_s;
    }

    void detectsTextWithoutVisibleCharacters()
    {
        QFETCH(QString, text);
        QVERIFY(!isVisible(text));
        QVERIFY(isVisible(text + u'x'));
    }
};

QTEST_APPLESS_MAIN(TestVisibleText)
#include "tst_visible_text.moc"
