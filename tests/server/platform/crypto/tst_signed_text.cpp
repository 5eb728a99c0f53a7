// Tokens of identity providers: which algorithms and keys count. OpenSSL makes the signatures.
#include "server/platform/crypto/signed_text.h"
#include "tests/support/fakes/token_signer.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using core::ErrorCode;

class TestSignedText : public QObject
{
    Q_OBJECT

private:
    test::TokenSigner m_signer;
    QJsonObject m_claims{{u"sub"_s, u"ada"_s}};

private Q_SLOTS:

    void verifiesSignaturesOfSupportedAlgorithms_data()
    {
        QTest::addColumn<QString>("algorithm");
        for (const char *algorithm : {"RS256", "PS256", "ES256", "EdDSA"})
            QTest::newRow(algorithm) << QString::fromLatin1(algorithm);
    }

    void verifiesSignaturesOfSupportedAlgorithms()
    {
        QFETCH(QString, algorithm);
        const auto read =
            crypto::verifySigned(m_signer.sign(m_claims, algorithm), m_signer.keySet());
        QVERIFY2(read, read ? "" : qPrintable(read.error().message));
        QCOMPARE(*read, m_claims);
        // Without a key ID, the key that fits is found.
        const QByteArray unnamed = m_signer.sign(m_claims, algorithm, {{u"kid"_s, QJsonValue()}});
        QVERIFY(crypto::verifySigned(unnamed, m_signer.keySet()));

        QByteArray changed = m_signer.sign({{u"sub"_s, u"eve"_s}}, algorithm);
        const QByteArray other = m_signer.sign(m_claims, algorithm);
        changed = changed.first(changed.lastIndexOf('.')) + other.sliced(other.lastIndexOf('.'));
        const auto refused = crypto::verifySigned(changed, m_signer.keySet());
        QVERIFY(!refused);
        QCOMPARE(refused.error().message, u"The token's signature is invalid."_s);
    }

    void otherAlgorithmsAreRejected_data()
    {
        QTest::addColumn<QString>("algorithm");
        QTest::addColumn<QJsonObject>("header");
        QTest::newRow("none") << u"none"_s << QJsonObject();
        QTest::newRow("None") << u"none"_s << QJsonObject{{u"alg"_s, u"None"_s}};
        QTest::newRow("shared secret") << u"HS256"_s << QJsonObject();
        QTest::newRow("shared secret as RSA key")
            << u"HS256"_s << QJsonObject{{u"kid"_s, u"key-RS256"_s}};
        QTest::newRow("no algorithm") << u"RS256"_s << QJsonObject{{u"alg"_s, QJsonValue()}};
        QTest::newRow("critical extension")
            << u"RS256"_s << QJsonObject{{u"crit"_s, QJsonArray{u"b64"_s}}, {u"b64"_s, false}};
        QTest::newRow("key of another algorithm")
            << u"RS256"_s << QJsonObject{{u"kid"_s, u"key-PS256"_s}};
    }

    void otherAlgorithmsAreRejected()
    {
        QFETCH(QString, algorithm);
        QFETCH(QJsonObject, header);
        QVERIFY(
            !crypto::verifySigned(m_signer.sign(m_claims, algorithm, header), m_signer.keySet()));
    }

    void unknownKeyIdReturnsNotFound()
    {
        const test::TokenSigner other(u"new"_s);
        const auto read = crypto::verifySigned(other.sign(m_claims, u"RS256"_s), m_signer.keySet());
        QVERIFY(!read);
        QCOMPARE(read.error().code, ErrorCode::NotFound);
        QVERIFY(read.error().message.contains(u"new-RS256"_s));
    }

    void malformedTextsAreRejected_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::newRow("empty") << QByteArray();
        QTest::newRow("one part") << "e30"_ba;
        QTest::newRow("two parts") << "e30.e30"_ba;
        QTest::newRow("encrypted") << "e30.a.b.c.d"_ba;
        QTest::newRow("no base64") << "%%.e30.AA"_ba;
        QTest::newRow("no JSON") << "AAAA.e30.AA"_ba;
        QTest::newRow("only dots") << ".."_ba;
    }

    void malformedTextsAreRejected()
    {
        QFETCH(QByteArray, text);
        const auto read = crypto::verifySigned(text, m_signer.keySet());
        QVERIFY(!read);
        QCOMPARE(read.error().code, ErrorCode::InvalidValue);
    }
};

QTEST_APPLESS_MAIN(TestSignedText)
#include "tst_signed_text.moc"
