#include "server/identity/second_factor/second_factor_rules.h"

#include <array>

#include <QTest>
#include <QUrl>
#include <QUrlQuery>

using namespace Qt::StringLiterals;
using namespace sb;
using core::SecretBytes;

class TestSecondFactorRules : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void typedCodesAreNormalizedOrRejected_data()
    {
        QTest::addColumn<QString>("typed");
        QTest::addColumn<QString>("code");
        QTest::addColumn<bool>("isRecovery");
        QTest::newRow("digits") << u"287082"_s << u"287082"_s << false;
        QTest::newRow("as the app shows it") << u"287 082"_s << u"287082"_s << false;
        QTest::newRow("pasted") << u"\u00a0287\u202f082\r\n"_s << u"287082"_s << false;
        QTest::newRow("with a dash") << u"287-082"_s << u"287082"_s << false;
        QTest::newRow("full width") << u"２８７０８２"_s << u"287082"_s << false;
        QTest::newRow("Arabic digits") << u"٢٨٧٠٨٢"_s << u"287082"_s << false;
        QTest::newRow("recovery code") << u"7K3M-2PQX-W9FT-0HBD"_s << u"7K3M2PQXW9FT0HBD"_s << true;
        QTest::newRow("small letters")
            << u" 7k3m 2pqx w9ft 0hbd "_s << u"7K3M2PQXW9FT0HBD"_s << true;
        QTest::newRow("another dash") << u"7K3M–2PQX–W9FT–0HBD"_s << u"7K3M2PQXW9FT0HBD"_s << true;
        QTest::newRow("letters like digits")
            << u"7K3M-2PQX-W9FT-OiLD"_s << u"7K3M2PQXW9FT011D"_s << true;
        QTest::newRow("only digits") << u"1234-5678-1234-5678"_s << u"1234567812345678"_s << true;
        QTest::newRow("empty") << QString() << QString() << false;
        QTest::newRow("five digits") << u"28708"_s << QString() << false;
        QTest::newRow("seven digits") << u"2870820"_s << QString() << false;
        QTest::newRow("letters like digits in an app's code") << u"28708O"_s << QString() << false;
        QTest::newRow("half a recovery code") << u"7K3M-2PQX"_s << QString() << false;
        QTest::newRow("no letter of these codes") << u"7K3M-2PQX-W9FT-0HBU"_s << QString() << false;
        QTest::newRow("another alphabet") << u"7К3М-2PQX-W9FT-0HBD"_s << QString() << false;
    }

    void typedCodesAreNormalizedOrRejected()
    {
        QFETCH(QString, typed);
        QFETCH(QString, code);
        QFETCH(bool, isRecovery);
        const auto read =
            domain::secondFactorCodeFrom(SecretBytes::copyOf(typed.toUtf8().toStdString()));
        QCOMPARE(read.has_value(), !code.isEmpty());
        if (!read)
            return;
        QCOMPARE(core::toText(read->text), code);
        QCOMPARE(read->isRecovery, isRecovery);
    }

    void recoveryCodesAreFormattedInGroupsOfFour()
    {
        const std::array<unsigned char, 10> zeros{};
        QCOMPARE(core::toText(domain::recoveryCodeOf(zeros)), u"0000-0000-0000-0000"_s);
        std::array<unsigned char, 10> random{0x00, 0x44, 0x32, 0x14, 0xc7,
                                             0xff, 0xff, 0xff, 0xff, 0xff};
        const SecretBytes code = domain::recoveryCodeOf(random);
        QCOMPARE(core::toText(code), u"0123-4567-ZZZZ-ZZZZ"_s);
        QVERIFY(domain::secondFactorCodeFrom(code).value().isRecovery);
    }

    void otpauthUrlEncodesIssuerAccountAndSecret()
    {
        const SecretBytes url =
            domain::otpauthUrl(u"Secret Broker (broker.example.org)"_s, u"a&b+c@example.org"_s,
                               SecretBytes::copyOf("GEZD"));
        const QUrl read = QUrl::fromEncoded(core::viewOf(url).toByteArray(), QUrl::StrictMode);
        QCOMPARE(read.scheme(), u"otpauth"_s);
        QCOMPARE(read.host(), u"totp"_s);
        QCOMPARE(read.path(), u"/Secret Broker (broker.example.org):a&b+c@example.org"_s);
        const QUrlQuery query(read);
        QCOMPARE(query.queryItemValue(u"secret"_s), u"GEZD"_s);
        QCOMPARE(query.queryItemValue(u"issuer"_s, QUrl::FullyDecoded),
                 u"Secret Broker (broker.example.org)"_s);
    }
};

QTEST_APPLESS_MAIN(TestSecondFactorRules)
#include "tst_second_factor_rules.moc"
