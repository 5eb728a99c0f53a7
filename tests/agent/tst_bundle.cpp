// Patches of a bundle: the given keys keep the type of their value if the new one fits, and
// everything else stays unchanged.
#include "agent/providers/bundle.h"
#include "agent/providers/plain_value.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using agent::Bundle;
using agent::ValueForm;
using core::SecretBytes;

namespace {

SecretBytes secretOf(const QByteArray &bytes)
{
    return SecretBytes::copyOf(bytes.toStdString());
}

QByteArray textOf(const SecretBytes &bytes)
{
    return QByteArray::fromStdString(std::string(bytes.view()));
}

} // namespace

class TestBundle : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void jsonErrorsRevealNoContentOrLength_data()
    {
        QTest::addColumn<QByteArray>("content");
        QTest::addColumn<QString>("error");
        const QString noName = u"line 1: Missing a name for object member"_s;
        QTest::newRow("trailing comma") << "{\"A\":\"canary\",}"_ba << noName;
        QTest::newRow("single quotes") << " {'A':'canary'}\r\n"_ba << noName;
        QTest::newRow("quotes lost in a shell") << "{A:canary}"_ba << noName;
        QTest::newRow("truncated") << "{\n\"A\":canary"_ba << u"line 2: Invalid value"_s;
        QTest::newRow("Latin-1") << "{\"A\":\"z\xfcrich\"}"_ba
                                 << u"line 1: Invalid encoding in string"_s;
        QTest::newRow("duplicate") << "{\"canary\":1,\"canary\":2}"_ba << u"duplicate key"_s;
        QTest::newRow("byte order mark")
            << "\xef\xbb\xbf{\"A\":1}"_ba << u"it must be UTF-8 without a byte order mark"_s;
        const QString notUtf8 = u"it must be UTF-8, not UTF-16"_s;
        QTest::newRow("UTF-16 LE without a mark") << "{\0A\0:\0x\0}\0"_ba << notUtf8;
        QTest::newRow("UTF-16 BE without a mark") << "\0{\0A\0:\0x\0}"_ba << notUtf8;
        QTest::newRow("other text in UTF-16") << "a\0b\0"_ba << QString();
        for (const char *other :
             {"{\"A\":1}", " ", "{", "{SSHA}abc", "{3f2504e0-4f89}", "{{env:A}}", "{x:9!q", "[1,]"})
            QTest::newRow(other) << QByteArray(other) << QString();
    }

    void jsonErrorsRevealNoContentOrLength()
    {
        QFETCH(QByteArray, content);
        QFETCH(QString, error);
        QCOMPARE(agent::outlineOfBytes(secretOf(content), false).jsonError, error);
    }

    void settingKeyUpdatesJsonAndReportsWhetherItChanged_data()
    {
        QTest::addColumn<QByteArray>("before");
        QTest::addColumn<QByteArray>("value");
        QTest::addColumn<QByteArray>("after");
        QTest::addColumn<bool>("isChanged");
        const auto row = [](const char *name, const char *before, const QByteArray &value,
                            const char *after) {
            QTest::newRow(name) << QByteArray(before) << value << QByteArray(after)
                                << (QByteArray(before) != after);
        };
        row("new", R"({"a":1})", "v", R"({"a":1,"K":"v"})");
        row("into nothing", "{}", "v", R"({"K":"v"})");
        row("another text", R"({"K":"w","z":[]})", "v", R"({"K":"v","z":[]})");
        row("the same text", R"({"K":"v"})", "v", R"({"K":"v"})");
        row("empty", R"({"K":"v"})", "", R"({"K":""})");
        row("empty stays", R"({"K":""})", "", R"({"K":""})");
        row("a number", R"({"K":5})", "6", R"({"K":6})");
        row("the same number", R"({"K":5})", "5", R"({"K":5})");
        row("a number with all its digits", R"({"K":5})", "-1.50E300", R"({"K":-1.50E300})");
        row("no number of JSON", R"({"K":7})", "007", R"({"K":"007"})");
        row("a blank beside the number", R"({"K":5})", "6 ", R"({"K":"6 "})");
        row("a word for a number", R"({"K":5})", "five", R"({"K":"five"})");
        row("a boolean", R"({"K":true})", "false", R"({"K":false})");
        row("a number for a boolean", R"({"K":true})", "1", R"({"K":"1"})");
        row("an object", R"({"K":{"ca":"x"}})", R"({"ca": "y"})", R"({"K":{"ca":"y"}})");
        row("the same object", R"({"K":{"ca":"x"}})", R"( {"ca": "x"} )", R"({"K":{"ca":"x"}})");
        row("a list", R"({"K":["a"]})", R"(["a","b"])", R"({"K":["a","b"]})");
        row("a word for an object", R"({"K":{"K":"v"}})", "v", R"({"K":"v"})");
        row("more than one value", R"({"K":5})", R"(6,"x":7)", R"({"K":"6,\"x\":7"})");
        row("null stays", R"({"K":null})", "null", R"({"K":null})");
        row("null becomes a text", R"({"K":null})", "5", R"({"K":"5"})");
        row("a text that looks like a number", R"({"K":"5"})", "6", R"({"K":"6"})");
        row("a like-named key deeper down", R"({"o":{"K":"w"}})", "v",
            R"({"o":{"K":"w"},"K":"v"})");
        row("numbers keep their digits", R"({"n":12345678901234567890.10,"e":1E300})", "v",
            R"({"n":12345678901234567890.10,"e":1E300,"K":"v"})");
        row("quotes", "{}", "\"\\\n", "{\"K\":\"\\\"\\\\\\n\"}");
        row("letters beyond ASCII", "{}", "\xc3\xa4\xf0\x9f\x94\x91",
            "{\"K\":\"\xc3\xa4\xf0\x9f\x94\x91\"}");
    }

    void settingKeyUpdatesJsonAndReportsWhetherItChanged()
    {
        QFETCH(QByteArray, before);
        QFETCH(QByteArray, value);
        QFETCH(QByteArray, after);
        QFETCH(bool, isChanged);
        auto bundle = Bundle::parse(secretOf(before));
        QVERIFY(bundle.has_value());
        const auto change = bundle->set(u"K"_s, secretOf(value));
        QVERIFY(change.has_value());
        QCOMPARE(*change != Bundle::Change::None, isChanged);
        QCOMPARE(textOf(bundle->toJson()), after);
        // The second time, the value is already present.
        QCOMPARE(*bundle->set(u"K"_s, secretOf(value)), Bundle::Change::None);
    }

    void valuesKeepTheirTypesWhenCopied_data()
    {
        QTest::addColumn<QByteArray>("json");
        for (const char *json :
             {"false", "587", "1.10", "-12345678901234567890E-2", "null", R"(["a",1.0])",
              R"({"b":null,"a":{}})", R"("587")", R"("false")", R"("null")", R"("[]")", R"("")"})
            QTest::newRow(json) << QByteArray(json);
    }

    void valuesKeepTheirTypesWhenCopied()
    {
        QFETCH(const QByteArray, json);
        const QByteArray wanted = R"({"K":)" + json + '}';
        const auto values = Bundle::parse(secretOf(wanted))->values({});
        const auto &[key, bytes, type] = values.front();
        for (const QByteArray before : {"{}", R"({"K":587})", R"({"K":"587"})", R"({"K":false})",
                                        R"({"K":null})", R"({"K":[]})"}) {
            auto bundle = Bundle::parse(secretOf(before));
            QCOMPARE(bundle->holds(key, bytes, type), before == wanted);
            QCOMPARE(*bundle->set(key, bytes, type) == Bundle::Change::None, before == wanted);
            QCOMPARE(textOf(bundle->toJson()), wanted);
            QVERIFY(bundle->holds(key, bytes, type));
        }
    }

    void valueMustMatchItsType()
    {
        auto bundle = Bundle::parse(secretOf(R"({"K":"5"})"));
        const auto number = api::ValueType::Number;
        for (const char *value : {"canary", "007", "true", R"(5,"x":6)", ""})
            QVERIFY(!bundle->set(u"K"_s, secretOf(value), number)
                         .error()
                         .message.contains("canary"_L1));
        QCOMPARE(*bundle->set(u"K"_s, secretOf("5"), number), Bundle::Change::Retyped);

        Bundle bytes(ValueForm::Base64);
        QVERIFY(bytes.set(u"K"_s, secretOf("5"), number).has_value());
        QCOMPARE(textOf(bytes.toJson()), R"({"K":"NQ=="})"_ba);
        QCOMPARE(bytes.values({}).front().type, Bundle::Type(api::ValueType::String));
    }

    /// After a lost response, the agent has to recognize its own values in what Vault returns.
    void reencodedValuesAreRecognized()
    {
        const SecretBytes content = secretOf(R"({"K":{"a":[1.1,1000],"b":"1","c":true}})");
        const auto holds = [&](const char *value, ValueForm form = ValueForm::Reencoded) {
            return Bundle::parse(content, form)
                ->holds(u"K"_s, secretOf(value), api::ValueType::Object);
        };
        const char *written = R"({"c":true,"b":"1","a":[1.10,1E3]})";
        QVERIFY(holds(written));
        QVERIFY(!holds(written, ValueForm::Text));
        for (const char *other :
             {R"({"a":[1000,1.1],"b":"1","c":true})", R"({"a":[1.1,1000],"b":1,"c":true})",
              R"({"a":[1.1,1000],"b":"1","c":1})", R"({"a":[1.1,1000],"b":"1","d":true})",
              R"({"a":[1.1,1000],"b":"1"})"})
            QVERIFY2(!holds(other), other);
    }

    /// The requester must know, because an application may not accept the text.
    void settingKeyReportsWhenJsonTypeChangesToString()
    {
        auto bundle = Bundle::parse(secretOf(R"({"n":5,"o":{},"z":null,"t":"5"})"));
        QCOMPARE(*bundle->set(u"n"_s, secretOf("6")), Bundle::Change::Made);
        QCOMPARE(*bundle->set(u"n"_s, secretOf("six")), Bundle::Change::MadeText);
        QCOMPARE(*bundle->set(u"o"_s, secretOf("6")), Bundle::Change::MadeText);
        QCOMPARE(*bundle->set(u"z"_s, secretOf("6")), Bundle::Change::Made);
        QCOMPARE(*bundle->set(u"t"_s, secretOf("six")), Bundle::Change::Made);
    }

    void replacingObjectReportsRemovedNestedFields()
    {
        const auto changeBy = [](const char *value) {
            return *Bundle::parse(secretOf(R"({"db":{"host":"h","tls":{"ca":1}}})"))
                        ->set(u"db"_s, secretOf(value));
        };
        QCOMPARE(changeBy(R"({"tls":{"ca":2},"host":"i","new":1})"), Bundle::Change::Made);
        QCOMPARE(changeBy(R"({"tls":{"ca":1},"new":1})"), Bundle::Change::LostFields);
        QCOMPARE(changeBy(R"({"host":"h","tls":{}})"), Bundle::Change::LostFields);
        QCOMPARE(changeBy(R"({"host":"h","tls":true})"), Bundle::Change::LostFields);
        QCOMPARE(changeBy(R"({"host":"h",})"), Bundle::Change::MadeText);
    }

    void settingKeysPreservesFormatting_data()
    {
        QTest::addColumn<QByteArray>("before");
        QTest::addColumn<QByteArray>("after");
        QTest::newRow("lines")
            << "{\n  \"A\": \"old\",\n  \"o\": { \"x\": [1, \"}\\\"\"] }\n}\n"_ba
            << "{\n  \"A\": \"new\",\n  \"o\": { \"x\": [1, \"}\\\"\"] },\n  \"K\": \"v\"\n}\n"_ba;
        QTest::newRow("one member") << "{\n\t\"A\" : 1\n}"_ba
                                    << "{\n\t\"A\" : \"new\",\n\t\"K\" : \"v\"\n}"_ba;
        QTest::newRow("one line") << R"({"A": "old", "B": 1.0})"_ba
                                  << R"({"A": "new", "B": 1.0, "K": "v"})"_ba;
        QTest::newRow("commas first") << "{ \"A\":true\n, \"B\":null\n}"_ba
                                      << "{ \"A\":\"new\"\n, \"B\":null\n, \"K\":\"v\"\n}"_ba;
        QTest::newRow("no members") << "{\n}\n"_ba
                                    << "{\"A\":\"new\",\"K\":\"v\"\n}\n"_ba;
        QTest::newRow("Windows") << "{\r\n  \"A\": \"old\"\r\n}\r\n"_ba
                                 << "{\r\n  \"A\": \"new\",\r\n  \"K\": \"v\"\r\n}\r\n"_ba;
    }

    void settingKeysPreservesFormatting()
    {
        QFETCH(QByteArray, before);
        auto bundle = Bundle::parse(secretOf(before));
        QVERIFY(bundle.has_value());
        QCOMPARE(textOf(bundle->toJson()), before);
        QVERIFY(bundle->set(u"A"_s, secretOf("new")).has_value());
        QVERIFY(bundle->set(u"K"_s, secretOf("v")).has_value());
        QTEST(textOf(bundle->toJson()), "after");
    }

    void parseAcceptsOnlyValidJsonObjects_data()
    {
        QTest::addColumn<QByteArray>("content");
        for (const char *content :
             {"", "null", "1", "\"canary\"", "[]", "{", "{}x", "{\"a\":1,\"a\":2}", "canary=1",
              "{\"a\":\"\xff\"}", "{\"a\":\"\\ud800\"}", "{'a':1}", "{\"a\":01}"})
            QTest::addRow("%s", QByteArray(content).toPercentEncoding().constData())
                << QByteArray(content);
    }

    void parseAcceptsOnlyValidJsonObjects()
    {
        QFETCH(QByteArray, content);
        const auto bundle = Bundle::parse(secretOf(content));
        QVERIFY(!bundle.has_value());
        QCOMPARE(bundle.error().code, core::ErrorCode::InvalidValue);
        QVERIFY(!bundle.error().message.contains("canary"_L1));
    }

    /// Encodings of editors and PowerShell. Readers of the file expect the encoding to stay.
    void settingKeyPreservesEncoding_data()
    {
        QTest::addColumn<QByteArray>("before");
        QTest::addColumn<QByteArray>("after");
        const auto wide = [](const char16_t *text) {
            const QStringView units(text);
            return QByteArray(reinterpret_cast<const char *>(units.utf16()), units.size() * 2);
        };
        QTest::newRow("marked") << "\xef\xbb\xbf{\"A\":\"1\"}\r\n"_ba
                                << "\xef\xbb\xbf{\"A\":\"1\",\"K\":\"\xc3\xa4\"}\r\n"_ba;
        QTest::newRow("UTF-16") << wide(u"\ufeff{\"A\":\"1\"}\r\n")
                                << wide(u"\ufeff{\"A\":\"1\",\"K\":\"\u00e4\"}\r\n");
    }

    void settingKeyPreservesEncoding()
    {
        QFETCH(QByteArray, before);
        auto bundle = Bundle::parse(secretOf(before));
        QVERIFY2(bundle.has_value(), bundle ? "" : qPrintable(bundle.error().message));
        QVERIFY(bundle->set(u"K"_s, secretOf("\xc3\xa4")).has_value());
        QTEST(textOf(bundle->toJson()), "after");
    }

    void aParseErrorIncludesItsPosition_data()
    {
        QTest::addColumn<QByteArray>("content");
        QTest::addColumn<QString>("expectedError");
        QTest::newRow("empty") << "\r\n"_ba << u"it is empty"_s;
        QTest::newRow("a comment") << "{\n  // x\n}"_ba << u"line 2, column 3"_s;
        QTest::newRow("Latin-1") << "{\n\"a\":\"\xe4\"}"_ba
                                 << u"line 2, column 6: The text is not UTF-8"_s;
        QTest::newRow("UTF-16 without a mark") << "{\0}\0"_ba << u"Save it as UTF-8"_s;
        QTest::newRow("a list") << "[]"_ba << u"does not start with {"_s;
    }

    void aParseErrorIncludesItsPosition()
    {
        QFETCH(QByteArray, content);
        QFETCH(QString, expectedError);
        const auto bundle = Bundle::parse(secretOf(content));
        QVERIFY(!bundle.has_value());
        QVERIFY2(bundle.error().message.contains(expectedError),
                 qPrintable(bundle.error().message));
    }

    void nonTextValueIsRejectedWithKeyNameInError_data()
    {
        QTest::addColumn<QByteArray>("value");
        QTest::newRow("a stray byte") << "ab\xff"_ba;
        QTest::newRow("cut short") << "ab\xc3"_ba;
        QTest::newRow("a surrogate") << "\xed\xa0\x80"_ba;
        QTest::newRow("overlong") << "\xc0\xaf"_ba;
        QTest::newRow("NUL") << QByteArray("a\0b", 3);
    }

    void nonTextValueIsRejectedWithKeyNameInError()
    {
        QFETCH(QByteArray, value);
        Bundle bundle;
        const auto change = bundle.set(u"THE_KEY"_s, secretOf(value));
        QVERIFY(!change.has_value());
        QVERIFY(change.error().message.contains("THE_KEY"_L1));
        QVERIFY(!change.error().message.contains("ab"_L1 + QChar(0xfffd)));
        QCOMPARE(textOf(bundle.toJson()), "{}"_ba);
    }

    void base64BundleEncodesAndDecodesBinaryValues()
    {
        const QByteArray bytes("a\0\xff", 3);
        auto bundle = Bundle::parse(secretOf(R"({"A":"YQ==","B":"/w=="})"), ValueForm::Base64);
        QVERIFY(bundle.has_value());
        QVERIFY(bundle->set(u"A"_s, secretOf("a")) == Bundle::Change::None);
        QVERIFY(bundle->set(u"K"_s, secretOf(bytes)) == Bundle::Change::Made);
        QCOMPARE(textOf(bundle->toJson()), R"({"A":"YQ==","B":"/w==","K":"YQD/"})"_ba);
        const auto values = bundle->values({u"B"_s, u"K"_s});
        QCOMPARE(textOf(values.at(0).bytes), "\xff"_ba);
        QCOMPARE(textOf(values.at(1).bytes), bytes);
    }

    void stringsAreReturnedUnquotedAndOtherValuesAsJson()
    {
        const auto bundle =
            Bundle::parse(secretOf("{\"t\":\"a\\\"b\","
                                   R"("n":1.50,"b":true,"z":null,"o":{"x": [1]},"e":""})"));
        std::vector<std::pair<QString, QByteArray>> all;
        for (const Bundle::Value &value : bundle->values({}))
            all.emplace_back(value.key, textOf(value.bytes));
        const std::vector<std::pair<QString, QByteArray>> expected{
            {u"t"_s, "a\"b"}, {u"n"_s, "1.50"},         {u"b"_s, "true"},
            {u"z"_s, "null"}, {u"o"_s, R"({"x":[1]})"}, {u"e"_s, ""}};
        QCOMPARE(all, expected);
        QCOMPARE(bundle->values({u"e"_s, u"absent"_s, u"n"_s}).size(), 2U);
        QVERIFY(bundle->values({u"absent"_s}).empty());
    }
};

QTEST_APPLESS_MAIN(TestBundle)
#include "tst_bundle.moc"
