// Text files in the encodings of editors, Windows and spreadsheets.
#include "shared/codec/file_text.h"
#include "shared/codec/plain_bytes.h"

#include <QStringEncoder>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::codec;

namespace {

QByteArray wide(const QString &text, QStringConverter::Encoding encoding, bool hasMark)
{
    QStringEncoder encoder(encoding, hasMark ? QStringConverter::Flag::WriteBom
                                             : QStringConverter::Flag::Default);
    return encoder(text);
}

QByteArray bytesOf(const core::SecretBytes &bytes)
{
    return QByteArray(bytes.view().data(), static_cast<qsizetype>(bytes.size()));
}

} // namespace

class TestFileText : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    /// A secret need not be text, so only what Windows programs add is removed.
    void onlyBomAndTrailingNewlinesAreStrippedFromSecrets_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QByteArray>("secret");
        const auto row = [](const char *name, const QByteArray &bytes, const QByteArray &secret) {
            QTest::newRow(name) << bytes << secret;
        };
        row("plain", "s3cret\r\n\n", "s3cret");
        row("blanks", " s3cret ", " s3cret ");
        row("mark", "\xef\xbb\xbfs3cret\r\n", "s3cret");
        row("PowerShell", wide(u"zürich\r\n"_s, QStringConverter::Utf16LE, true), "z\xc3\xbcrich");
        row("Windows-1252", "z\xfcrich", "z\xfcrich");
        row("binary", "\xff\xfe\x01", "\xff\xfe\x01");
    }

    void onlyBomAndTrailingNewlinesAreStrippedFromSecrets()
    {
        QFETCH(QByteArray, bytes);
        QTEST(bytesOf(secretIn(bytes)), "secret");
    }

    void supportedEncodingsRoundTrip_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("text");
        const QString text = u"a: \"zürich 🔑\"\nb: 中\n"_s;
        const auto row = [](const char *name, const QByteArray &bytes, const QString &read) {
            QTest::newRow(name) << bytes << read;
        };
        row("UTF-8", text.toUtf8(), text);
        row("UTF-8 with a mark", "\xef\xbb\xbf" + text.toUtf8(), text);
        row("a second mark is text", "\xef\xbb\xbf\xef\xbb\xbf", u"\ufeff"_s);
        row("a replacement character", "\xef\xbf\xbd", u"\ufffd"_s);
        row("UTF-16 LE", wide(text, QStringConverter::Utf16LE, true), text);
        row("UTF-16 BE", wide(text, QStringConverter::Utf16BE, true), text);
        row("CR LF", "a\r\n\r\nb\r\n", u"a\n\nb\n"_s);
        row("CR", "a\rb\r", u"a\nb\n"_s);
        row("CR LF in UTF-16", wide(u"a\r\nb"_s, QStringConverter::Utf16LE, true), u"a\nb"_s);
        row("empty", "", {});
        row("a mark alone", "\xef\xbb\xbf", {});
    }

    void supportedEncodingsRoundTrip()
    {
        QFETCH(const QByteArray, bytes);
        QFETCH(const QString, text);
        const auto read = fileTextFrom(bytes);
        QVERIFY2(read, read ? "" : qPrintable(read.error().message));
        QCOMPARE(bytesOf(read->utf8), text.toUtf8());
        // Only old Mac files end their lines with CR alone. Qt writes no mark for an empty text.
        if (bytes != "a\rb\r" && !text.isEmpty())
            QCOMPARE(bytesOf(fileBytesOf(read->utf8.view(), read->form)), bytes);
    }

    void unsupportedEncodingsAreRejectedWithExplanation_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("message");
        const auto row = [](const char *name, const QByteArray &bytes, const QString &position,
                            const QString &cause = u"is not UTF-8"_s) {
            QTest::newRow(name) << bytes
                                << u"%1: The text %2. Save it as UTF-8."_s.arg(position, cause);
        };
        row("Windows-1252", "a: b\r\nplace: z\xfcrich\r\n"_ba, u"line 2, column 9"_s);
        row("its last byte", "caf\xe9"_ba, u"line 1, column 4"_s);
        row("GBK", "a: \xd6\xd0\xce\xc4\n"_ba, u"line 1, column 4"_s);
        row("columns are characters", "ü中\xff"_ba, u"line 1, column 3"_s);
        row("a NUL byte", "a\nbc\0d\n"_ba, u"line 2, column 3"_s, u"contains a NUL byte"_s);
        row("UTF-16 without a mark", "{\0}\0"_ba, u"line 1, column 2"_s, u"contains a NUL byte"_s);
        row("half a pair in UTF-16", "\xff\xfex\0\x00\xd8"_ba, u"line 1, column 2"_s);
        row("half a character of UTF-16", "\xff\xfex"_ba, u"line 1, column 1"_s);
        row("UTF-32", "\xff\xfe\0\0a\0\0\0"_ba, u"line 1, column 1"_s);
    }

    void unsupportedEncodingsAreRejectedWithExplanation()
    {
        QFETCH(const QByteArray, bytes);
        QFETCH(const QString, message);
        const auto read = fileTextFrom(bytes);
        QVERIFY(!read);
        QCOMPARE(read.error().message, message);
    }

    void offsetIsConvertedToLineAndColumn()
    {
        QCOMPARE(positionIn("", 0), u"line 1, column 1"_s);
        QCOMPARE(positionIn("ab\nüx", 5), u"line 2, column 2"_s);
        QCOMPARE(positionIn("ab\n", 99), u"line 2, column 1"_s);
    }
};

QTEST_APPLESS_MAIN(TestFileText)
#include "tst_file_text.moc"
