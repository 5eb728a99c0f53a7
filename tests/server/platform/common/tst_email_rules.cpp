#include "server/platform/common/email_rules.h"
#include "shared/api/typed_input.h"
#include "tests/support/cpu_time.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::domain;

class TestEmailRules : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    /// The systemd unit's MemoryDenyWriteExecute has the same effect.
    void initTestCase() { qputenv("QT_ENABLE_REGEXP_JIT", "0"); }

    void validatesAndNormalizesEmails_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("kept");
        const auto good = [](const char *what, const QString &text, const QString &kept) {
            QTest::newRow(what) << text << kept;
        };
        const auto bad = [](const char *what, const QString &text) {
            QTest::newRow(what) << text << QString();
        };
        good("plain", u"ada@example.org"_s, u"ada@example.org"_s);
        good("upper case", u"Ada@Example.ORG"_s, u"ada@example.org"_s);
        good("trimmed", u" ada@example.org\n"_s, u"ada@example.org"_s);
        good("padded beyond the limit", u"a@x.y"_s + QString(300, u' '), u"a@x.y"_s);
        good("longest", u"a@"_s + QString(252, u'b'), u"a@"_s + QString(252, u'b'));
        good("seeded", u"admin@secrets-bridge.dev"_s, u"admin@secrets-bridge.dev"_s);
        good("host without dot", u"root@localhost"_s, u"root@localhost"_s);
        good("plus and dots", u"a.b+c@x.y.z"_s, u"a.b+c@x.y.z"_s);
        good("other script", u"Ünal@пример.рф"_s, u"ünal@пример.рф"_s);
        good("longest local part", QString(64, u'a') + u"@x.y"_s, QString(64, u'a') + u"@x.y"_s);
        good("IPv6 literal", u"a@[IPv6:2001:db8::1]"_s, u"a@[ipv6:2001:db8::1]"_s);
        bad("from a list", u"ada@example.org,"_s);
        bad("from a list of Outlook", u"ada@example.org;"_s);
        bad("in brackets", u"<ada@example.org>"_s);
        bad("a link", u"mailto:ada@[10.0.0.1]"_s);
        bad("empty", u""_s);
        bad("no at", u"example.org"_s);
        bad("two ats", u"a@b@c"_s);
        bad("nothing before", u"@example.org"_s);
        bad("nothing after", u"ada@"_s);
        bad("space inside", u"a da@example.org"_s);
        bad("line break inside", u"ada@exam\nple.org"_s);
        bad("null character", u"ada@example.org"_s + QChar(0));
        bad("pasted with a zero width space", u"ada@example.org\u200b"_s);
        bad("override", u"ada\u202e@example.org"_s);
        bad("leading dot in host", u"ada@.org"_s);
        bad("trailing dot in host", u"ada@org."_s);
        bad("two dots in host", u"ada@a..b"_s);
        bad("hyphen at an edge", u"ada@-a.b"_s);
        bad("local part too long", QString(65, u'a') + u"@x.y"_s);
        bad("too long", u"a@"_s + QString(253, u'b'));
        bad("no-break space", u"a\u00a0b@x.y"_s);
    }

    void validatesAndNormalizesEmails()
    {
        QFETCH(QString, text);
        QFETCH(QString, kept);
        const auto checked = checkEmail(text, u"/email"_s);
        QCOMPARE(checked.has_value(), !kept.isNull());
        if (checked) {
            QCOMPARE(*checked, kept);
            QCOMPARE(normalisedEmail(text), kept);
            return;
        }
        QCOMPARE(checked.error().code, sb::core::ErrorCode::InvalidValue);
        QCOMPARE(checked.error().details.at(0).pointer, u"/email"_s);
    }

    void manyColonsDoNotSlowDownValidation()
    {
        const QString colons = QString(8000, u':') + u']';
        QCOMPARE_LT(sb::test::relativeCost(colons, sb::api::validateTypedAddress), 20);
        QVERIFY(sb::api::validateTypedAddress(colons).contains(u"at most 254 characters"_s));
    }

    void manySpacesDoNotSlowDownListSplitting()
    {
        const QString spaces = u'a' + QString(8000, u' ') + u'b';
        QCOMPARE_LT(sb::test::relativeCost(spaces, sb::api::addressesIn), 20);
    }

    void splitsListsOfAnyLength()
    {
        QCOMPARE(sb::api::addressesIn(u" a@x , b@x;;\tc@x\r\n\r\nd e@x,"_s),
                 (QStringList{u"a@x"_s, u"b@x"_s, u"c@x"_s, u"d e@x"_s}));
        QCOMPARE(sb::api::addressesIn(u" ; "_s), QStringList{u" ; "_s});
        QCOMPARE(sb::api::addressesIn(u"ada@example.org, "_s.repeated(5000)).size(), 5000);
    }

    void convertsAddressToSmtpMailboxOrRejectsIt()
    {
        QCOMPARE(mailboxOf(u"ada+x@example.org"_s), u"ada+x@example.org"_s);
        QCOMPARE(mailboxOf(u"ada@b\u00fccher.example"_s), u"ada@xn--bcher-kva.example"_s);
        QCOMPARE(mailboxOf(u"ops@[10.0.0.1]"_s), u"ops@[10.0.0.1]"_s);
        for (const QString &beyond :
             {u"j\u00f6rg@example.org"_s, u"a,b@example.org"_s, u"a>b@x.y"_s, u"a\"b@x.y"_s})
            QVERIFY2(!mailboxOf(beyond), qPrintable(beyond));
    }
};

QTEST_APPLESS_MAIN(TestEmailRules)
#include "tst_email_rules.moc"
