// Hints about values that do not reveal them.
#include "shared/codec/value_hints.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

class TestValueHints : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void slipsAreRemarked_data()
    {
        QTest::addColumn<QByteArray>("value");
        QTest::addColumn<QStringList>("hints");
        QTest::newRow("fine") << "s3cr3t!"_ba << QStringList();
        QTest::newRow("empty") << ""_ba << QStringList{u"empty"_s};
        QTest::newRow("binary") << QByteArray("\xff\x00", 2) << QStringList{u"binary"_s};
        QTest::newRow("PowerShell")
            << QByteArray("\xff\xfex\0", 4) << QStringList{u"UTF-16, as written by PowerShell"_s};
        QTest::newRow("several lines") << "-----BEGIN\nAAAA\n-----END\n"_ba << QStringList();
        QTest::newRow("two line ends") << "x\n\n"_ba << QStringList{u"ends with a line break"_s};
        QTest::newRow("line end") << "x\n"_ba << QStringList{u"ends with a line break"_s};
        QTest::newRow("blank") << " x"_ba << QStringList{u"starts or ends with a space"_s};
        QTest::newRow("from a web page")
            << "x\xc2\xa0"_ba << QStringList{u"starts or ends with a space"_s};
        const QStringList invisible{u"contains invisible characters"_s};
        QTest::newRow("zero-width space") << u"secret\u200b"_s.toUtf8() << invisible;
        QTest::newRow("bracketed paste") << "\x1b[200~secret\x1b[201~"_ba << invisible;
        QTest::newRow("tag character") << u"a\U000e0041b"_s.toUtf8() << invisible;
        QTest::newRow("tab and emoji") << u"a\t\U0001f511"_s.toUtf8() << QStringList();
        QTest::newRow("quotes") << "\"x\""_ba << QStringList{u"is wrapped in quotes"_s};
        QTest::newRow("placeholder") << "ChangeMe"_ba << QStringList{u"looks like a placeholder"_s};
        QTest::newRow("brackets") << "<token>"_ba << QStringList{u"looks like a placeholder"_s};
        QTest::newRow("Windows") << "\xef\xbb\xbf"
                                    "a\r\nb"_ba
                                 << QStringList{u"starts with a byte order mark"_s,
                                                u"has Windows line endings"_s};
        QTest::newRow("1 MiB") << QByteArray(1024 * 1024, 'x') << QStringList();
    }

    void slipsAreRemarked()
    {
        QFETCH(QByteArray, value);
        QFETCH(QStringList, hints);
        QCOMPARE(codec::valueHints(core::SecretBytes::takeFrom(value)), hints);
    }
};

QTEST_APPLESS_MAIN(TestValueHints)
#include "tst_value_hints.moc"
