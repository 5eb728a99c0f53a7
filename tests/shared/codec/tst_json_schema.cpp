// JSON schemas: rejected values, error locations, and readers that check less than the schema.
#include "shared/codec/json_schema.h"

#include <stdexcept>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using codec::JsonDocument;
using codec::JsonSchema;
using codec::ObjectReader;

namespace {

const QByteArray schemaText = R"({
  "$ref": "#/components/schemas/Thing",
  "components": {"schemas": {
    "Thing": {"type": "object", "required": ["name"], "additionalProperties": false,
      "properties": {"name": {"type": "string"},
                     "parts": {"type": "array", "items": {"$ref": "#/components/schemas/Part"}},
                     "values": {"type": "object", "additionalProperties": {"type": "string"}}}},
    "Part": {"type": "object", "properties": {"id": {"type": "string", "minLength": 36, "maxLength": 36}}}
  }}})";

QStringList placesIn(const QByteArray &body)
{
    const JsonSchema schema(schemaText);
    const auto document = JsonDocument::parse(body);
    const auto fit = schema.check(document->root());
    QStringList places;
    if (fit)
        return places;
    for (const core::ErrorDetail &detail : fit.error().details)
        places.append(detail.pointer);
    places.sort();
    return places;
}

} // namespace

class TestJsonSchema : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void validDocumentsPass()
    {
        QCOMPARE(placesIn(R"({"name":"x"})"), QStringList());
        QCOMPARE(placesIn(R"({"name":"x","parts":[],"values":{"a":"b"}})"), QStringList());
    }

    void objectIsRejectedWhereFormattedStringIsExpected()
    {
        const JsonSchema schema(R"({"properties": {"id": {"type": "string", "format": "uuid"}}})");
        const auto checked = schema.check(JsonDocument::parse(R"({"id": {"a": 1}})")->root());
        QVERIFY(!checked && !checked.error().details.empty());
        QCOMPARE(checked.error().code, core::ErrorCode::InvalidField);
    }

    void violationsAreReportedWithPointer_data()
    {
        QTest::addColumn<QByteArray>("body");
        QTest::addColumn<QString>("place");
        QTest::newRow("missing") << "{}"_ba << u""_s;
        QTest::newRow("type") << R"({"name":1})"_ba << u"/name"_s;
        QTest::newRow("null") << R"({"name":null})"_ba << u"/name"_s;
        QTest::newRow("no object") << "[]"_ba << u""_s;
        QTest::newRow("in a list")
            << R"({"name":"x","parts":[{},{"id":"7"}]})"_ba << u"/parts/1/id"_s;
        QTest::newRow("escaped") << R"({"name":"x","values":{"a/b~c":1}})"_ba
                                 << u"/values/a~1b~0c"_s;
    }

    void violationsAreReportedWithPointer()
    {
        QFETCH(QByteArray, body);
        QFETCH(QString, place);
        const QStringList places = placesIn(body);
        QVERIFY2(places.contains(place), qPrintable(places.join(u' ')));
    }

    void errorsNeverIncludeValues()
    {
        const JsonSchema schema(schemaText);
        const auto document = JsonDocument::parse(R"({"name":"x","parts":[{"id":"s3cret"}]})");
        const auto fit = schema.check(document->root());
        QVERIFY(!fit);
        QCOMPARE(fit.error().code, core::ErrorCode::InvalidField);
        QVERIFY(!fit.error().message.contains(u"s3cret"_s));
        for (const core::ErrorDetail &detail : fit.error().details)
            QVERIFY(!detail.detail.contains(u"s3cret"_s));
    }

    /// The reader checks less than the schema requires.
    void readerFailsOnSchemaViolation()
    {
        const JsonSchema schema(schemaText);
        auto document = JsonDocument::parseObject(R"({"name":"x","values":{"a":1}})");
        const auto read = [&] {
            ObjectReader reader(document->root());
            static_cast<void>(reader.requiredText(u"name"));
            static_cast<void>(reader.object(u"values"));
            return reader.finish();
        };
        QVERIFY(read());
        document->expect(&schema);
        const auto refused = read();
        QVERIFY(!refused);
        QCOMPARE(refused.error().code, core::ErrorCode::InvalidField);
        QCOMPARE(refused.error().details.front().pointer, u"/values/a"_s);
    }

    /// The reader's error messages are more helpful.
    void readerErrorsTakePrecedenceOverSchemaErrors()
    {
        const JsonSchema schema(schemaText);
        auto document = JsonDocument::parseObject("{}");
        document->expect(&schema);
        ObjectReader reader(document->root());
        static_cast<void>(reader.requiredText(u"name"));
        const auto refused = reader.finish();
        QVERIFY(!refused);
        QCOMPARE(refused.error().details.front().detail, u"is required"_s);
    }

    void invalidSchemaThrows()
    {
        QVERIFY_THROWS_EXCEPTION(std::invalid_argument, JsonSchema("nothing"));
        QVERIFY_THROWS_EXCEPTION(std::invalid_argument, JsonSchema(R"({"type":7})"));
        QVERIFY_THROWS_EXCEPTION(std::invalid_argument, JsonSchema(R"({"$ref":"#/nowhere"})"));
    }
};

QTEST_APPLESS_MAIN(TestJsonSchema)
#include "tst_json_schema.moc"
