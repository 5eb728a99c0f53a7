// SCIM requests as Entra ID and Okta document them, and malformed ones.
#include "server/identity/scim/scim_group.h"
#include "server/identity/scim/scim_user.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using core::ErrorCode;
using domain::ScimUser;

namespace {

/// The text has ' in place of ", because moc does not understand all raw strings.
QJsonObject objectFrom(QByteArray json)
{
    return QJsonDocument::fromJson(json.replace('\'', '"')).object();
}

/// Applies a PATCH with these operations to a user.
core::Result<ScimUser> patched(const QByteArray &operations)
{
    const auto read = domain::scimOperationsFrom(objectFrom("{\"Operations\":" + operations + "}"));
    if (!read)
        return core::failure(read);
    return withOperations(ScimUser{.userName = u"ada"_s, .email = u"ada@corp.example"_s}, *read);
}

} // namespace

class TestScimRules : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void filtersAreParsedOrRejected_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("attribute");
        QTest::addColumn<QString>("value");
        QTest::newRow("usual") << u"userName eq 'ada@corp.example'"_s << u"username"_s
                               << u"ada@corp.example"_s;
        QTest::newRow("letter case") << u"USERNAME Eq 'Ada'"_s << u"username"_s << u"Ada"_s;
        QTest::newRow("without quotes")
            << u"externalId eq jyoung"_s << u"externalid"_s << u"jyoung"_s;
        QTest::newRow("escapes") << u"displayName eq 'a \\'b\\' \\u00e9'"_s << u"displayname"_s
                                 << u"a \"b\" é"_s;
        QTest::newRow("U+FEFF stays")
            << u"userName eq '\ufeffa'"_s << u"username"_s << u"\ufeffa"_s;
        QTest::newRow("address") << u"emails[type eq 'work'].value eq 'a@b.c'"_s
                                 << u"emails.value"_s << u"a@b.c"_s;
        QTest::newRow("schema") << u"urn:ietf:params:scim:schemas:core:2.0:User:userName eq 'a'"_s
                                << u"username"_s << u"a"_s;
        for (const QString &wrong :
             {u"userName"_s, u"userName sw \"a\""_s, u"userName eq \"a\" and id eq \"b\""_s, u""_s,
              u"eq \"a\""_s, u"userName eq \"a"_s, u"userName eq"_s,
              u"userName"_s + QString(60'000, u' ') + u"x"_s})
            QTest::newRow(qPrintable(u"wrong: "_s + wrong.left(40)))
                << wrong << QString() << QString();
    }

    void filtersAreParsedOrRejected()
    {
        QFETCH(QString, text);
        QFETCH(QString, attribute);
        const auto filter = domain::scimFilterFrom(text.replace(u'\'', u'"'));
        QCOMPARE(filter.has_value(), !attribute.isEmpty());
        if (!filter) {
            QCOMPARE(filter.error().code, ErrorCode::InvalidQuery);
            return;
        }
        QCOMPARE(filter->attribute, attribute);
        QTEST(filter->value, "value");
    }

    /// Entra ID asks in this way whether a group has a member, or a user a manager.
    void filtersCanCombineIdWithMemberOrManager()
    {
        for (const auto &[text, attribute] :
             {std::pair(u"id eq 'a' and members eq 'b'"_s, u"members"_s),
              std::pair(u"members eq 'b' AND id eq 'a'"_s, u"members"_s),
              std::pair(u"id eq a and manager eq b"_s, u"manager"_s)}) {
            const auto filter = domain::scimFilterFrom(QString(text).replace(u'\'', u'"'));
            QVERIFY2(filter.has_value(), qPrintable(text));
            QCOMPARE(filter->attribute, attribute);
            QCOMPARE(filter->id, u"a"_s);
            QCOMPARE(filter->value, u"b"_s);
        }
        const auto single = domain::scimFilterFrom(u"displayName eq \"a and b eq c\""_s);
        QCOMPARE(single.value().value, u"a and b eq c"_s);
        QCOMPARE(single.value().id, QString());
    }

    void patchIsLimitedTo1000Operations()
    {
        const QJsonObject operation{
            {u"op"_s, u"add"_s}, {u"path"_s, u"members"_s}, {u"value"_s, QJsonArray()}};
        QJsonArray all;
        for (int count = 0; count < 1000; ++count)
            all.append(operation);
        QVERIFY(domain::scimOperationsFrom({{u"Operations"_s, all}}).has_value());
        all.append(operation);
        QCOMPARE(domain::scimOperationsFrom({{u"Operations"_s, all}}).error().code,
                 ErrorCode::InvalidField);
    }

    void userPatchOperationsAreAppliedOrRejected_data()
    {
        QTest::addColumn<QByteArray>("operations");
        QTest::addColumn<QString>("result");
        const auto row = [](const char *name, const QByteArray &operations, const QString &result) {
            QTest::newRow(name) << operations << result;
        };
        // userName, givenName, email, active
        row("active as text", "[{'op':'Replace','path':'active','value':'False'}]",
            u"ada  ada@corp.example 0"_s);
        row("active", "[{'op':'replace','path':'active','value':false}]",
            u"ada  ada@corp.example 0"_s);
        row("without a path", "[{'op':'replace','value':{'active':false}}]",
            u"ada  ada@corp.example 0"_s);
        row("paths as names",
            "[{'op':'replace','value':{'name.givenName':'Ada',"
            "'urn:ietf:params:scim:schemas:extension:enterprise:2.0:User:employeeNumber':'7'}}]",
            u"ada Ada ada@corp.example 1"_s);
        row("work address",
            "[{'op':'Replace','path':'emails[type eq "
            "\\'work\\'].value','value':'new@corp.example'}]",
            u"ada  new@corp.example 1"_s);
        row("other address",
            "[{'op':'Replace','path':'emails[type eq "
            "\\'other\\'].value','value':'new@corp.example'}]",
            u"ada  ada@corp.example 1"_s);
        row("list of addresses",
            "[{'op':'add','path':'emails','value':[{'type':'home','value':'h@x.y','primary':true},"
            "{'type':'work','value':'w@x.y'}]}]",
            u"ada  w@x.y 1"_s);
        row("manager", "[{'op':'Add','path':'manager','value':[{'$ref':'x','value':'y'}]}]",
            u"ada  ada@corp.example 1"_s);
        row("removed address", "[{'op':'remove','path':'emails'}]", u"ada   1"_s);
        for (const char *wrong :
             {"[{'op':'replace','path':'active','value':'perhaps'}]",
              "[{'op':'remove','path':'active'}]", "[{'op':'remove','path':'userName'}]",
              "[{'op':'remove','path':'externalId'}]",
              "[{'op':'replace','path':'userName','value':1}]", "[{'op':'move','path':'userName'}]",
              "[{'op':'replace','path':'a b','value':1}]", "[{'op':'replace','value':'x'}]",
              "[{'op':'replace','path':'userName','value':'a\\tb'}]", "{}"})
            row(wrong, wrong, {});
    }

    void userPatchOperationsAreAppliedOrRejected()
    {
        QFETCH(QByteArray, operations);
        QFETCH(QString, result);
        const auto user = patched(operations);
        QCOMPARE(user.has_value(), !result.isEmpty());
        if (!user) {
            QCOMPARE(user.error().code, ErrorCode::InvalidField);
            return;
        }
        QCOMPARE((QStringList{user->userName, user->givenName, user->email,
                              QString::number(user->active ? 1 : 0)}
                      .join(u' ')),
                 result);
    }

    void emailFallsBackToUserName()
    {
        QCOMPARE(emailOf(ScimUser{.userName = u"Ada@Corp.example"_s}).value(),
                 u"ada@corp.example"_s);
        QCOMPARE(emailOf(ScimUser{.userName = u"ada"_s, .email = u"a@b.cd"_s}).value(),
                 u"a@b.cd"_s);
        QCOMPARE(emailOf(ScimUser{.userName = u"ada"_s}).error().code, ErrorCode::InvalidField);
        QCOMPARE(nameOf(ScimUser{.givenName = u"Ada"_s, .familyName = u"Lovelace"_s}),
                 u"Ada Lovelace"_s);
        QCOMPARE(nameOf(ScimUser{}), QString());
    }

    void memberPatchOperationsAreParsed()
    {
        const QByteArray id = "7f4bc1a3-285e-48ae-8202-5accb43efb0e";
        const auto membersOf = [&](const QByteArray &operation) {
            const auto read =
                domain::scimOperationsFrom(objectFrom("{\"Operations\":[" + operation + "]}"));
            const auto change = withOperations(domain::ScimGroup{.displayName = u"g"_s}, *read);
            return change ? change->members : std::vector<domain::ScimMembers>();
        };
        for (const QByteArray &removal :
             {"{'op':'Remove','path':'members','value':[{'$ref':null,'value':'" + id + "'}]}",
              "{'op':'remove','path':'members[value eq \\'" + id + "\\']'}"}) {
            const auto members = membersOf(removal);
            QCOMPARE(members.size(), std::size_t{1});
            QCOMPARE(members[0].action, domain::ScimAction::Remove);
            QCOMPARE(members[0].ids, QStringList{QString::fromLatin1(id)});
        }
        const auto all = membersOf("{'op':'remove','path':'members'}");
        QCOMPARE(all.size(), std::size_t{1});
        QCOMPARE(all[0].action, domain::ScimAction::Replace);
        QVERIFY(all[0].ids.isEmpty());
        QVERIFY(membersOf("{'op':'add','path':'members','value':[{'value':'u1091'}]}").empty());
    }
};

QTEST_GUILESS_MAIN(TestScimRules)
#include "tst_scim_rules.moc"
