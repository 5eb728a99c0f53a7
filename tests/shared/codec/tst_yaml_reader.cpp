#include "shared/codec/yaml_reader.h"
#include "tests/support/saved_forms.h"

#include <random>

#include <QJsonArray>
#include <QJsonObject>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::codec;

class TestYamlReader : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void valuesAreConvertedToExpectedJsonTypes_data()
    {
        QTest::addColumn<QByteArray>("yaml");
        QTest::addColumn<QJsonValue>("value");
        const auto row = [](const QByteArray &yaml, const QJsonValue &value) {
            QTest::newRow(yaml.constData()) << yaml << value;
        };
        row("true", true);
        row("false", false);
        row("'true'", u"true"_s);
        row("True", true);
        row("FALSE", false);
        row("Null", QJsonValue::Null);
        row("yes", u"yes"_s);
        row("no", u"no"_s);
        row("12", 12);
        row("-3", -3);
        row("\"12\"", u"12"_s);
        row("012", u"012"_s);
        row("0x10", u"0x10"_s);
        row("1.5", u"1.5"_s);
        row("1e3", u"1e3"_s);
        row("9999999999999999999", u"9999999999999999999"_s);
        row("!!str 123", u"123"_s);
        row("!!str true", u"true"_s);
        row("!!int 12", 12);
        row("! 12", u"12"_s);
        row("~", QJsonValue::Null);
        row("null", QJsonValue::Null);
        row("''", u""_s);
        row("a b", u"a b"_s);
        row("{a: [1, b], c: }",
            QJsonObject{{u"a"_s, QJsonArray{1, u"b"_s}}, {u"c"_s, QJsonValue::Null}});
        row(R"({"a": {"b": "c"}})", QJsonObject{{u"a"_s, QJsonObject{{u"b"_s, u"c"_s}}}});
        row("&x a", u"a"_s);
        row("[&x {a: 1, b: 1}, {<<: *x, b: 2}]", QJsonArray{QJsonObject{{u"a"_s, 1}, {u"b"_s, 1}},
                                                            QJsonObject{{u"a"_s, 1}, {u"b"_s, 2}}});
        row("{<<: [{a: 1}, {a: 2, b: 2}], c: 3}",
            QJsonObject{{u"a"_s, 1}, {u"b"_s, 2}, {u"c"_s, 3}});
        row("{'<<': 1}", QJsonObject{{u"<<"_s, 1}});
    }

    void valuesAreConvertedToExpectedJsonTypes()
    {
        QFETCH(const QByteArray, yaml);
        QFETCH(const QJsonValue, value);
        const auto read = readYaml(yaml, YamlReading::Typed);
        QVERIFY(read);
        QCOMPARE(read->value, value);
    }

    void invalidOrUnsafeYamlIsRejected_data()
    {
        QTest::addColumn<QByteArray>("yaml");
        QTest::newRow("twice the same key") << "{a: 1, a: 2}"_ba;
        QTest::newRow("open bracket") << "[1, 2"_ba;
        QTest::newRow("two documents") << "a\n---\nb"_ba;
        QTest::newRow("no document") << ""_ba;
        QTest::newRow("comments alone") << "# a: 1\n"_ba;
        QTest::newRow("an anchor in itself") << "a: &a [*a]"_ba;
        QTest::newRow("an anchor in its own members") << "a: &a {x: *a}"_ba;
        QTest::newRow("33 levels") << QByteArray(33, '[') + QByteArray(33, ']');
        QTest::newRow("100,000 levels") << QByteArray(100'000, '[');
        QTest::newRow("a tag of somebody's own") << "a: !Ref b"_ba;
        QTest::newRow("nothing to take over") << "{<<: 1}"_ba;
        QTest::newRow("a list as key") << "{[a]: 1}"_ba;
        QTest::newRow("unknown alias") << "*x"_ba;
        QByteArray laughs = "a: &a [x, x, x, x, x, x, x, x, x, x]\n";
        for (char c = 'b'; c < 'h'; ++c) {
            const QByteArray before = QByteArray("*") + static_cast<char>(c - 1);
            laughs +=
                QByteArray(1, c) + ": &" + c + " [" + QByteArrayList(10, before).join(", ") + "]\n";
        }
        QTest::newRow("a million laughs") << laughs;
    }

    void invalidOrUnsafeYamlIsRejected()
    {
        QFETCH(const QByteArray, yaml);
        const auto read = readYaml(yaml, YamlReading::Typed);
        QVERIFY(!read);
        QVERIFY(!read.error().message.isEmpty());
    }

    void yamlAndJsonSyntaxVariantsAreAccepted_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("name");
        const auto row = [](const char *what, const QByteArray &bytes, const QString &name) {
            QTest::newRow(what) << bytes << name;
        };
        row("YAML", "name: z\xc3\xbcrich\r\n", u"zürich"_s);
        row("a mark", "\xef\xbb\xbfname: a", u"a"_s);
        row("JSON with tabs", "{\n\t\"name\":\t\"a\"\n}\n", u"a"_s);
        row("JSON with two escapes for one character", R"({"name":"\ud83d\ude80"})", u"🚀"_s);
        row("empty documents around it", "---\n---\nname: a\n---\n# end\n", u"a"_s);
        row("quotes in quotes", "# ü\n\"name\": 'a''\"\\'\n", u"a'\"\\"_s);
        row("flow style", "{name: a}", u"a"_s);
        row("flow style with quotes", "{\"name\": a, }", u"a"_s);
    }

    void yamlAndJsonSyntaxVariantsAreAccepted()
    {
        QFETCH(const QByteArray, bytes);
        QFETCH(const QString, name);
        const auto read = readYaml(bytes, YamlReading::Typed);
        QVERIFY2(read, read ? "" : qPrintable(read.error().message));
        QCOMPARE(read->value.toObject(), (QJsonObject{{u"name"_s, name}}));
    }

    void errorsReportCauseAndPosition_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("message");
        const auto row = [](const QByteArray &bytes, const QString &message) {
            QTest::newRow(bytes.constData()) << bytes << message;
        };
        row("a: 1\nb: z\xfcrich\n",
            u"line 2, column 5: The text is not UTF-8. Save it as UTF-8."_s);
        row("{\n  \"a\": 1\n  \"b\": 2\n}",
            u"line 3, column 3: Missing a comma or '}' after an object member."_s);
        row("{\"a\": 1, \"a\": 2}", u"line 1: “a” appears twice."_s);
        row("# a: 1\n", u"The file is empty."_s);
        row("a: 1\n---\nb: 1\n",
            u"line 2: A second document (---) starts here. A file can contain only one."_s);
        row("  a: 1\nb: 1\n",
            u"line 2: This line does not line up with the ones above it. Check its indentation."_s);
        row("a: 1\n\xef\xbb\xbf"
            "a: 2\n",
            u"line 2: “a” appears twice."_s);
        row("a:\n\xc2\xa0\xc2\xa0"
            "b: 1\n",
            u"line 2: A key starts with a non-breaking space. Indent with regular spaces."_s);
        row("a: \"x\nb: 1\n", u"line 1: The closing quote is missing."_s);
        row("a: !s3cret b", u"line 1: A word that starts with “!” is a tag. Remove it, or put the "
                            u"value in quotes."_s);
        row("a: \"s3\\cret\"",
            u"line 1, column 9: This is not valid YAML: unknown escape character."_s);
        row(QByteArray(33, '[') + QByteArray(33, ']'),
            u"line 1: The file is nested more than 32 levels deep."_s);
        row("a: &a [*a]", u"line 1: An anchor cannot refer to itself."_s);
        row("a:\n\t- b\n", u"line 2, column 2: YAML lines must not start with a tab."_s);
        row("a:\xc2\xa0"
            "1\nb: 1",
            u"line 2, column 2: This line or the previous one contains a non-breaking space."_s);
        row("// a\n{\n  \"a\": 1\n}", u"line 3, column 6: Comments start with #."_s);
        row("```yaml\na: 1\n```\n", u"line 1, column 1: Remove the Markdown code fence (```)."_s);
        row("a: 1\n b: 2", u"line 2, column 3: This is not valid YAML: illegal map value."_s);
    }

    void errorsReportCauseAndPosition()
    {
        QFETCH(const QByteArray, bytes);
        QFETCH(const QString, message);
        const auto read = readYaml(bytes, YamlReading::Typed);
        QVERIFY(!read);
        QCOMPARE(read.error().message, message);
    }

    /// From version 0.9 on, yaml-cpp refuses this comma itself, before it has read the document.
    void commaOutsideBracketsIsReported()
    {
        const auto first = readYaml(", a", YamlReading::Typed);
        QVERIFY(!first);
        QVERIFY(first.error().message.startsWith("line 1"_L1));
        QVERIFY2(first.error().message.endsWith("Unexpected comma outside brackets. Remove it."_L1),
                 qPrintable(first.error().message));

        const auto trailing = readYaml("{\"a\": \"x\"}\n,", YamlReading::Typed);
        QVERIFY(!trailing);
        const QString message = trailing.error().message;
        QVERIFY2(message.startsWith("line 2"_L1), qPrintable(message));
        QVERIFY(message.contains("comma outside"_L1) ||
                message.contains("must not be followed"_L1));
    }

    void ambiguousContentIsRefused_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("message");
        const auto row = [](const QByteArray &bytes, const QString &message) {
            QTest::newRow(bytes.constData()) << bytes << message;
        };
        row("a: x\na: y\n", u"line 2: “a” appears twice."_s);
        row("{\"a\": \"x\",\n\"a\": [1]}", u"line 2: “a” appears twice."_s);
        row("a: x\n---\na: y\n", u"line 2: A second document (---) starts here."_s);
        row("  a: x\nb: y\n", u"Check its indentation."_s);
        row("a: !s3cret x", u"put the value in quotes."_s);
        row("a: x\nb: \"y\nc: z\n", u"line 2: The closing quote is missing."_s);
        row("a: x\nb: {{ y }}\n", u"line 2: A key is missing or is not a string."_s);
        row("a: x\n\u00a0a: y\n", u"line 2: A key starts with a non-breaking space."_s);
        row("a: x\n<<: y\n", u"line 2: << requires an alias"_s);
    }

    void ambiguousContentIsRefused()
    {
        QFETCH(const QByteArray, bytes);
        QFETCH(const QString, message);
        for (const YamlReading reading : {YamlReading::Typed, YamlReading::Textual}) {
            const auto read = readYaml(bytes, reading);
            QVERIFY(!read);
            QVERIFY2(read.error().message.contains(message), qPrintable(read.error().message));
        }
    }

    void valueUnderOverlongKeyGetsLineNumberOfAncestor()
    {
        const QString key(500, u'k');
        const auto read =
            readYaml(u"#\na:\n  %1:\n    - x\n"_s.arg(key).toUtf8(), YamlReading::Typed);
        QCOMPARE(lineOf(read.value().lines, u"/a/%1/0"_s.arg(key)), 2);
    }

    void lineNumberIsRecordedForEachValue_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::newRow("YAML") << "a:\n  - b: 1\n    c/d:\n      - x\n      - y\n  - 2\n"_ba;
        QTest::newRow("flow style") << "{a: [\n{b: 1,\n c/d: [\nx,\ny\n]},\n2]}"_ba;
        QTest::newRow("JSON") << R"({"a": [
{"b": 1,
 "c/d": [
"x",
"y \u000a \ud83d\ude80"
]},
2]})"_ba;
    }

    void lineNumberIsRecordedForEachValue()
    {
        QFETCH(const QByteArray, bytes);
        const auto read = readYaml(bytes, YamlReading::Typed);
        QVERIFY(read);
        const bool isBlockStyle = bytes.startsWith("a:");
        const Lines lines{{u""_s, 1},
                          {u"/a"_s, 1},
                          {u"/a/0"_s, 2},
                          {u"/a/0/b"_s, 2},
                          {u"/a/0/c~1d"_s, 3},
                          {u"/a/0/c~1d/0"_s, 4},
                          {u"/a/0/c~1d/1"_s, 5},
                          {u"/a/1"_s, isBlockStyle ? 6 : 7}};
        QCOMPARE(read->lines, lines);
    }

    void mergeKeyHasLineNumberButMergedMembersDoNot()
    {
        const auto read = readYaml("a: &x\n  b: 1\nc:\n  <<: *x\n  d: 1\n"_ba, YamlReading::Typed);
        QVERIFY(read);
        QCOMPARE(read->lines.value(u"/c/<<"_s), 4);
        QVERIFY(!read->lines.contains(u"/c/b"_s));
    }

    void encodingsAndLineEndingsDoNotAffectResult()
    {
        const QJsonObject expected{{u"a"_s, QJsonArray{1, u"zürich"_s}}, {u"b"_s, u"x"_s}};
        for (const char *text : {"# note\na:\n  - 1\n  - zürich\nb: \"x\"\n",
                                 "{\n\t\"a\": [1, \"zürich\"],\n\t\"b\": \"x\"\n}\n"}) {
            for (const auto &[form, bytes] : sb::test::savedForms(text)) {
                const auto read = readYaml(bytes, YamlReading::Typed);
                QVERIFY2(read && read->value == expected, form.constData());
            }
        }
    }

    void untypedModesKeepScalarsAsWritten()
    {
        const QJsonArray expected{u"a"_s, u"1.10"_s, u"true"_s, u"-0"_s, QJsonValue::Null};
        for (const YamlReading reading : {YamlReading::Textual, YamlReading::Literal}) {
            QCOMPARE(readYaml("[\"a\", 1.10, true, -0, null]"_ba, reading).value().value, expected);
            QCOMPARE(readYaml("- a\n- 1.10\n- !!bool true\n- -0\n- ~"_ba, reading).value().value,
                     expected);
        }
        const QByteArray merging = "{<<: {a: 1}}";
        QVERIFY(readYaml(merging, YamlReading::Textual).value().value.toObject().contains(u"a"));
        QVERIFY(readYaml(merging, YamlReading::Literal).value().value.toObject().contains(u"<<"));
    }

    void aliasesCountTowardSizeAndDepthLimits()
    {
        const QByteArray text = "[&a [" + QByteArray(1000, 'x') + "], *a";
        QVERIFY(readYaml(QByteArray(text + ']'), YamlReading::Textual, 2048));
        QVERIFY(!readYaml(QByteArray(text + ", *a]"), YamlReading::Textual, 2048));
        const QByteArray deep = "[&a " + QByteArray(31, '[') + QByteArray(31, ']');
        QVERIFY(readYaml(QByteArray(deep + ", *a]"), YamlReading::Textual));
        QVERIFY(!readYaml(QByteArray(deep + ", [*a]]"), YamlReading::Textual));
    }

    void randomInputYieldsValueOrErrorWithPosition()
    {
        const QByteArrayList signs{",",  "[", "]", "{",   "}",   ": ", "? ",    "- ",
                                   "\n", " ", "a", "&a ", "*a ", "<<", "---\n", "...\n",
                                   "\"", "'", "|", "!",   "#",   "%"};
        std::mt19937 random(1); // NOLINT(bugprone-random-generator-seed): a failure must repeat.
        for (int round = 0; round < 3000; ++round) {
            QByteArray text;
            for (int count = 0; count <= round % 12; ++count)
                text += signs[static_cast<qsizetype>(random() % 1000) % signs.size()];
            for (const YamlReading reading : {YamlReading::Typed, YamlReading::Textual}) {
                const auto read = readYaml(text, reading);
                QVERIFY2(read || read.error().message.startsWith(u"line ") ||
                             read.error().message == u"The file is empty.",
                         text.constData());
            }
        }
    }
};

QTEST_GUILESS_MAIN(TestYamlReader)
#include "tst_yaml_reader.moc"
