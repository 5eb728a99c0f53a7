#include "server/identity/oidc/id_token_rules.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::domain;

namespace {

constexpr qint64 now = 1'800'000'000;

QJsonObject goodClaims()
{
    return {{u"iss"_s, u"https://id.example.org"_s},
            {u"aud"_s, u"broker"_s},
            {u"sub"_s, u"ada"_s},
            {u"nonce"_s, u"n-1"_s},
            {u"iat"_s, now},
            {u"exp"_s, now + 300}};
}

ExpectedIdToken expected()
{
    return {.issuer = u"https://id.example.org"_s,
            .clientId = u"broker"_s,
            .nonce = u"n-1"_s,
            .now = now};
}

} // namespace

class TestIdTokenRules : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void invalidClaimsAreRejected_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QJsonValue>("value");
        QTest::addColumn<QString>("fault");
        const auto row = [](const char *title, const char *name, const QJsonValue &value,
                            const QString &fault = {}) {
            QTest::newRow(title) << QString::fromLatin1(name) << value << fault;
        };
        const QJsonValue none(QJsonValue::Undefined);
        row("good", "sub", u"ada"_s);
        row("other issuer", "iss", u"https://id.example.com"_s, u"issuer"_s);
        row("issuer with a slash", "iss", u"https://id.example.org/"_s, u"issuer"_s);
        row("no issuer", "iss", none, u"issuer"_s);
        row("other client", "aud", u"shop"_s, u"SB_OIDC_CLIENT_ID"_s);
        row("no client", "aud", none, u"SB_OIDC_CLIENT_ID"_s);
        row("client in a list", "aud", QJsonArray{u"broker"_s});
        row("several clients", "aud", QJsonArray{u"broker"_s, u"shop"_s}, u"azp"_s);
        row("issued to another client", "azp", u"shop"_s, u"issued to"_s);
        row("issued to this client", "azp", u"broker"_s);
        row("expired", "exp", now - 61, u"expired 61 s ago"_s);
        row("expired a minute ago", "exp", now - 60);
        row("no end", "exp", none, u"exp"_s);
        row("end as text", "exp", u"never"_s, u"exp"_s);
        row("issued in a minute", "iat", now + 60);
        row("issued later", "iat", now + 61, u"for another 61 s"_s);
        row("valid later", "nbf", now + 61, u"for another 61 s"_s);
        row("other nonce", "nonce", u"n-2"_s, u"nonce"_s);
        row("no nonce", "nonce", none, u"nonce"_s);
        row("no subject", "sub", u""_s, u"subject"_s);
        row("subject as a number", "sub", 7, u"subject"_s);
    }

    void invalidClaimsAreRejected()
    {
        QFETCH(QString, name);
        QFETCH(QJsonValue, value);
        QFETCH(QString, fault);
        QJsonObject claims = goodClaims();
        claims.insert(name, value);
        const auto checked = checkIdToken(claims, expected());
        QCOMPARE(checked.has_value(), fault.isEmpty());
        if (!checked)
            QVERIFY2(checked.error().message.contains(fault), qPrintable(checked.error().message));
    }

    void multipleAudiencesAreAcceptedWithAuthorizedParty()
    {
        QJsonObject claims = goodClaims();
        claims.insert(u"aud"_s, QJsonArray{u"broker"_s, u"shop"_s});
        claims.insert(u"azp"_s, u"broker"_s);
        QVERIFY(checkIdToken(claims, expected()));
    }

    void userProfileIsReadFromClaims()
    {
        QJsonObject claims = goodClaims();
        claims.insert(u"email"_s, u" Ada@Example.ORG"_s);
        claims.insert(u"email_verified"_s, u"true"_s);
        claims.insert(u"given_name"_s, u"Ada"_s);
        claims.insert(u"family_name"_s, u"Lovelace"_s);
        const ExternalPerson person = personIn(claims, u"groups"_s);
        QCOMPARE(person.subject, u"ada"_s);
        QCOMPARE(person.email, u"ada@example.org"_s);
        QVERIFY(person.isEmailVerified);
        QCOMPARE(person.displayName, u"Ada Lovelace"_s);
    }

    void authTimeIsAcceptedOnlyIfNumericAndNotInFuture_data()
    {
        QTest::addColumn<QJsonValue>("authTime");
        QTest::addColumn<bool>("isProof");
        QTest::newRow("an hour ago") << QJsonValue(now - 3600) << true;
        QTest::newRow("clock a minute ahead") << QJsonValue(now + 60) << true;
        QTest::newRow("later") << QJsonValue(now + 61) << false;
        QTest::newRow("in milliseconds") << QJsonValue(now * 1000) << false;
        QTest::newRow("too large") << QJsonValue(1e300) << false;
        QTest::newRow("as text") << QJsonValue(QString::number(now)) << false;
        QTest::newRow("not told") << QJsonValue(QJsonValue::Undefined) << false;
    }

    void authTimeIsAcceptedOnlyIfNumericAndNotInFuture()
    {
        QFETCH(QJsonValue, authTime);
        QFETCH(bool, isProof);
        QJsonObject claims = goodClaims();
        claims.insert(u"auth_time"_s, authTime);
        const auto provenAt = loginTimeIn(claims, now);
        QCOMPARE(provenAt.has_value(), isProof);
        if (provenAt)
            QCOMPARE(provenAt->seconds(), authTime.toInteger());
    }

    void groupsAreReadFromClaims_data()
    {
        QTest::addColumn<QJsonObject>("more");
        QTest::addColumn<bool>("areGroupsKnown");
        QTest::addColumn<QStringList>("groups");
        const QJsonArray two{u"a"_s, u"b"_s};
        QTest::newRow("none told") << QJsonObject() << true << QStringList();
        QTest::newRow("none") << QJsonObject{{u"groups"_s, QJsonArray()}} << true << QStringList();
        QTest::newRow("two") << QJsonObject{{u"groups"_s, two}} << true
                             << QStringList{u"a"_s, u"b"_s};
        QTest::newRow("one as a text")
            << QJsonObject{{u"groups"_s, u"a"_s}} << true << QStringList{u"a"_s};
        QTest::newRow("null") << QJsonObject{{u"groups"_s, QJsonValue()}} << true << QStringList();
        QTest::newRow("too many for a token in an address")
            << QJsonObject{{u"hasgroups"_s, true}} << false << QStringList();
        QTest::newRow("too many for the token")
            << QJsonObject{{u"groups"_s, u"src1"_s},
                           {u"_claim_names"_s, QJsonObject{{u"groups"_s, u"src1"_s}}}}
            << false << QStringList();
    }

    void groupsAreReadFromClaims()
    {
        QFETCH(QJsonObject, more);
        QFETCH(bool, areGroupsKnown);
        QFETCH(QStringList, groups);
        QJsonObject claims = goodClaims();
        for (auto each = more.begin(); each != more.end(); ++each)
            claims.insert(each.key(), each.value());
        const ExternalPerson person = personIn(claims, u"groups"_s);
        QCOMPARE(person.groups.has_value(), areGroupsKnown);
        QCOMPARE(person.groups.value_or(QStringList()), groups);
    }

    void invalidEmailAndNameAreIgnored()
    {
        QJsonObject claims = goodClaims();
        claims.insert(u"email"_s, u"ada"_s);
        claims.insert(u"name"_s, u"Ada\nLovelace"_s);
        const ExternalPerson person = personIn(claims, u"groups"_s);
        QVERIFY(person.email.isEmpty());
        QVERIFY(!person.isEmailVerified);
        QVERIFY(person.addressAsName.isEmpty());
        QVERIFY(person.displayName.isEmpty());
    }
};

QTEST_APPLESS_MAIN(TestIdTokenRules)
#include "tst_id_token_rules.moc"
