// JSON that comes from a list of fields.
#include "shared/api/object_json.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

namespace {

enum class Colour { Red, Green };

constexpr api::EnumNames<Colour, 2> enumNames(Colour)
{
    return {{{Colour::Red, u"red"}, {Colour::Green, u"green"}}};
}

struct Wheel
{
    QString name = {};
    int inches = 0;

    static constexpr auto fields()
    {
        return api::FieldList{api::field("name", &Wheel::name).readable().requiredToCreate(),
                              api::field("inches", &Wheel::inches).readable()};
    }
};

/// Answers have the owner's members in an object of their own.
struct Bell
{
    QString name = {};
    std::optional<QUuid> ownerId = {};
    std::optional<QString> ownerName = {};
    std::optional<std::int64_t> pitch = {};

    static constexpr bool refusesResponseFields = true;

    static constexpr auto fields()
    {
        return api::FieldList{api::field("name", &Bell::name).readable(),
                              api::field("owner_name", &Bell::ownerName).creatable(),
                              api::field("pitch", &Bell::pitch).creatable(),
                              api::group("owner", api::field("id", &Bell::ownerId).readable(),
                                         api::field("name", &Bell::ownerName).readableIfSet())};
    }
};

struct Bicycle
{
    QUuid id = {};
    QString name = {};
    QString note = {};
    api::OpenEnum<Colour> colour = Colour::Red;
    bool isNew = true;
    std::optional<QUuid> owner = {};
    std::vector<Wheel> wheels = {};
    api::Scope places = {};
    api::Scope areas = {};
    QString lockCode = {};
    QByteArray photo = {};
    bool isStolen = false;
    core::Timestamp madeAt = {};
    QJsonObject source = {};

    static constexpr QLatin1StringView secretMember{"key"};

    static constexpr auto fields()
    {
        return api::FieldList{
            api::field("id", &Bicycle::id).readable(),
            api::field("name", &Bicycle::name).readable().requiredToCreate().changeable(),
            api::field("note", &Bicycle::note).readableIfSet().creatable().optionalToChange(),
            api::field("colour", &Bicycle::colour).readable().creatable(),
            api::field("is_new", &Bicycle::isNew).readable().creatable(),
            api::field("owner", &Bicycle::owner).readableIfSet().creatable(),
            api::field("wheels", &Bicycle::wheels).readable().optionalToChange(),
            api::field("places", &Bicycle::places).readable(),
            api::field("areas", &Bicycle::areas).creatable(),
            api::field("lock_code", &Bicycle::lockCode),
            api::field("photo", &Bicycle::photo).readableIfSet().creatable(),
            api::field("is_stolen", &Bicycle::isStolen).readable().refusedToCreate(),
            api::field("made_at", &Bicycle::madeAt).readable().writtenAs(codec::TimeFormat::Ts)};
    }
};

const QUuid someId(u"5b000000-0000-4000-8000-00000000000a"_s);

QByteArray jsonOf(const Bicycle &bicycle)
{
    codec::JsonWriter json;
    api::writeObject(json, bicycle);
    return json.take();
}

template <typename Read> auto readFrom(const QByteArray &text, Read read)
{
    const auto document = codec::JsonDocument::parse(text);
    return read(document.value().root());
}

core::Result<Bicycle> responseFrom(const QByteArray &text)
{
    return readFrom(text, api::objectFrom<Bicycle>);
}

core::Result<Bicycle> newFrom(const QByteArray &text)
{
    return readFrom(text, api::newObjectFrom<Bicycle>);
}

core::Result<Bicycle> changeFrom(const QByteArray &text)
{
    return readFrom(text, api::changeFrom<Bicycle>);
}

core::Result<Bicycle> replacementFrom(const QByteArray &text)
{
    return readFrom(text, api::replacementFrom<Bicycle>);
}

} // namespace

class TestObjectJson : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void responsesHaveReadableFieldsOnly()
    {
        const Bicycle bicycle{.id = someId,
                              .name = u"Ada"_s,
                              .colour = Colour::Green,
                              .wheels = {{.name = u"front"_s, .inches = 28}},
                              .places = {{u"city"_s, u"Bern"_s}},
                              .lockCode = u"1234"_s};
        QCOMPARE(
            jsonOf(bicycle),
            R"({"id":"5b000000-0000-4000-8000-00000000000a","name":"Ada","colour":"green",)"
            R"("is_new":true,"wheels":[{"name":"front","inches":28}],)"
            R"("places":{"city":"Bern"},"is_stolen":false,"made_at":"1970-01-01T00:00:00Z"})"_ba);
    }

    void clientReadsWhatServerWrites()
    {
        const Bicycle bicycle{.id = someId,
                              .name = u"Ada"_s,
                              .note = u"old"_s,
                              .colour = Colour::Green,
                              .isNew = false,
                              .owner = someId,
                              .wheels = {{.name = u"front"_s, .inches = 28}},
                              .places = {{u"city"_s, u"Bern"_s}},
                              .photo = "\x00\xff"_ba};
        const auto read = responseFrom(jsonOf(bicycle));
        QVERIFY(read);
        QCOMPARE(jsonOf(*read), jsonOf(bicycle));
        QCOMPARE(read->source.value("note"_L1), QJsonValue(u"old"_s));
    }

    void fieldGroupsAreNestedObjectsInResponses()
    {
        const Bell bell{.name = u"loud"_s, .ownerId = someId, .ownerName = u"Ada"_s};
        codec::JsonWriter json;
        api::writeObject(json, bell);
        const QByteArray text = json.take();
        QCOMPARE(text, R"({"name":"loud","owner":{"id":"5b000000-0000-4000-8000-00000000000a",)"
                       R"("name":"Ada"}})"_ba);
        const auto read = readFrom(text, api::objectFrom<Bell>);
        QVERIFY(read);
        QCOMPARE(read->ownerId, someId);
        QCOMPARE(read->ownerName, u"Ada"_s);
        QCOMPARE(api::creationBody(bell), R"({"owner_name":"Ada"})"_ba);
    }

    void absentIdRoundTripsAsEmptyString()
    {
        codec::JsonWriter json;
        api::writeObject(json, Bell());
        const QByteArray text = json.take();
        QCOMPARE(text, R"({"name":"","owner":{"id":""}})"_ba);
        const auto read = readFrom(text, api::objectFrom<Bell>);
        QVERIFY(read);
        QCOMPARE(read->ownerId, std::nullopt);
    }

    void emptyStringInResponseIsReadAsAbsent()
    {
        const auto read =
            readFrom(R"({"name":"","owner":{"id":"","name":""}})", api::objectFrom<Bell>);
        QVERIFY(read);
        QVERIFY(!read->ownerName);
    }

    void creationBodyOmitsEmptyStrings()
    {
        QCOMPARE(api::creationBody(Bell{.ownerName = QString()}), "{}"_ba);
    }

    void nullInRequestBodyIsReadAsAbsent()
    {
        const auto text = readFrom(R"({"owner_name":null})", api::newObjectFrom<Bell>);
        QVERIFY(text);
        QVERIFY(!text->ownerName);
        const auto number = readFrom(R"({"pitch":null})", api::newObjectFrom<Bell>);
        QVERIFY(number);
        QVERIFY(!number->pitch);
    }

    void errorsInFieldGroupsHaveFullPointer()
    {
        const auto read = readFrom(R"({"name":"","owner":{"id":"x"}})", api::objectFrom<Bell>);
        QVERIFY(!read);
        QCOMPARE(read.error().details.front().pointer, u"/owner/id"_s);
    }

    void creationCanBeSetToRejectResponseOnlyFields()
    {
        QVERIFY(readFrom(R"({"owner_name":"Ada"})", api::newObjectFrom<Bell>));
        QVERIFY(!readFrom(R"({"owner_name":"Ada","name":"loud"})", api::newObjectFrom<Bell>));
    }

    void clientAcceptsUnknownAndMissingOptionalFields()
    {
        const auto read =
            responseFrom(R"({"id":"5b000000-0000-4000-8000-00000000000a","bell":true})");
        QVERIFY(read);
        QCOMPARE(read->isNew, true);
        QVERIFY(!responseFrom(R"({"name":"Ada"})"));
    }

    void secretFieldIsRemovedFromJsonKeptForDisplay()
    {
        const auto read =
            responseFrom(R"({"id":"5b000000-0000-4000-8000-00000000000a","key":"k","bell":true})");
        QVERIFY(read);
        QCOMPARE(read->source.keys(), (QStringList{u"bell"_s, u"id"_s}));
    }

    void clientKeepsEnumNamesFromNewerServers()
    {
        const auto read =
            responseFrom(R"({"id":"5b000000-0000-4000-8000-00000000000a","colour":"blue"})");
        QVERIFY(read);
        QVERIFY(!(read->colour == Colour::Red));
        QCOMPARE(read->colour.text(), u"blue"_s);
    }

    void creationNeedsRequiredFields()
    {
        const auto read = newFrom(R"({"note":5})");
        QVERIFY(!read);
        QCOMPARE(read.error().details,
                 (std::vector<core::ErrorDetail>{{u"/name"_s, u"is required"_s},
                                                 {u"/note"_s, u"must be a string"_s}}));
    }

    void nullFieldIsTreatedAsAbsentOnCreation()
    {
        const auto bicycle = newFrom(R"({"name":"Ada","note":null,"owner":null,"photo":null})");
        QVERIFY(bicycle);
        QCOMPARE(bicycle->owner, std::nullopt);
        const auto bell = readFrom(R"({"owner_name":null})", api::newObjectFrom<Bell>);
        QVERIFY(bell);
        QCOMPARE(bell->ownerName, std::nullopt);
    }

    void creationIgnoresResponseOnlyFields()
    {
        const auto read = newFrom(R"({"id":"x","name":"Ada","made_at":null,"wheels":[]})");
        QVERIFY(read);
        QCOMPARE(read->id, QUuid());
        QVERIFY(!newFrom(R"({"name":"Ada","lock_code":"1234"})"));
    }

    void creationRejectsFieldMarkedRefusedToCreate()
    {
        const auto read = newFrom(R"({"name":"Ada","is_stolen":false})");
        QVERIFY(!read);
        QCOMPARE(read.error().details.front().pointer, u"/is_stolen"_s);
    }

    void bytesAreBase64()
    {
        const auto read = newFrom(R"({"name":"Ada","photo":"AP8="})");
        QVERIFY(read);
        QCOMPARE(read->photo, "\x00\xff"_ba);
        QCOMPARE(api::creationBody(Bicycle{.photo = read->photo}),
                 R"({"name":"","colour":"red","is_new":true,"photo":"AP8="})"_ba);
    }

    void creationBodyHasCreatableFieldsOnly()
    {
        const Bicycle bicycle{.id = someId, .name = u"Ada"_s, .lockCode = u"1234"_s};
        QCOMPARE(api::creationBody(bicycle), R"({"name":"Ada","colour":"red","is_new":true})"_ba);
    }

    void changeBodyHasChangeableFieldsOnly()
    {
        QCOMPARE(api::changeBody(Bicycle{.id = someId, .name = u"Ada"_s}), R"({"name":"Ada"})"_ba);
        QCOMPARE(api::changeBody(Bicycle{.name = u"Ada"_s, .note = u"old"_s}),
                 R"({"name":"Ada","note":"old"})"_ba);
    }

    void changeIgnoresUnchangeableFieldsAndNeedsRequiredOnes()
    {
        const auto read = changeFrom(R"({"name":"Ada","colour":7,"bell":true})");
        QVERIFY(read);
        QCOMPARE(read->name, u"Ada"_s);
        const auto without = changeFrom(R"({"note":"old"})");
        QVERIFY(!without);
        QCOMPARE(without.error().code, core::ErrorCode::InvalidField);
        QCOMPARE(without.error().details.front().pointer, u"/name"_s);
    }

    /// A typing error in a part must not widen what the part stands for.
    void changeRejectsUnknownNestedFields()
    {
        QVERIFY(changeFrom(R"({"name":"Ada","wheels":[{"name":"front"}]})"));
        const auto read = changeFrom(R"({"name":"Ada","wheels":[{"name":"front","inch":28}]})");
        QVERIFY(!read);
        QCOMPARE(read.error().details.front().pointer, u"/wheels/0/inch"_s);
    }

    void replacementRejectsMissingOrInvalidFields()
    {
        QVERIFY(replacementFrom(R"({"name":"Ada","id":"x","colour":"red"})"));
        QCOMPARE(replacementFrom(R"({"note":"old"})").error().code, core::ErrorCode::InvalidValue);
        QCOMPARE(replacementFrom(R"({"name":null})").error().code, core::ErrorCode::InvalidValue);
        QCOMPARE(replacementFrom(R"({"name":5})").error().code, core::ErrorCode::InvalidField);
        QCOMPARE(replacementFrom(R"({"name":"Ada","bell":true})").error().code,
                 core::ErrorCode::InvalidField);
    }

    void nonStringScopeValueIsReadAsNullString()
    {
        const auto read = newFrom(R"({"name":"Ada","areas":{"city":5,"town":""}})");
        QVERIFY(read);
        QVERIFY(read->areas.at(u"city"_s).isNull());
        QVERIFY(!read->areas.at(u"town"_s).isNull());
    }

    /// A scope that lost a member would hold in more places.
    void scopeRefusesValuesThatAreNotText()
    {
        const auto read =
            responseFrom(R"({"id":"5b000000-0000-4000-8000-00000000000a","places":{"city":5}})");
        QVERIFY(!read);
        QCOMPARE(read.error().details.front().pointer, u"/places/city"_s);
    }
};

QTEST_APPLESS_MAIN(TestObjectJson)
#include "tst_object_json.moc"
