#include "server/platform/crypto/totp.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using core::SecretBytes;

namespace {

/// The key of the test vectors in RFC 6238, appendix B.
SecretBytes publishedKey()
{
    return SecretBytes::copyOf("12345678901234567890");
}

SecretBytes typed(const QByteArray &code)
{
    return SecretBytes::copyOf(code.toStdString());
}

} // namespace

class TestTotp : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void matchesPublishedTestVectors_data()
    {
        QTest::addColumn<qint64>("seconds");
        QTest::addColumn<QByteArray>("code");
        // A code of six digits is the end of one of eight.
        QTest::newRow("1970") << qint64{59} << "94287082"_ba;
        QTest::newRow("2005, the end of a step") << qint64{1111111109} << "07081804"_ba;
        QTest::newRow("2005, the next step") << qint64{1111111111} << "14050471"_ba;
        QTest::newRow("2009") << qint64{1234567890} << "89005924"_ba;
        QTest::newRow("2033") << qint64{2000000000} << "69279037"_ba;
        QTest::newRow("2603") << qint64{20000000000} << "65353130"_ba;
    }

    void matchesPublishedTestVectors()
    {
        QFETCH(qint64, seconds);
        QFETCH(QByteArray, code);
        const auto now = core::Timestamp::fromSeconds(seconds);
        QCOMPARE(crypto::totpCode(publishedKey(), crypto::totpStepAt(now)), code.last(6));
        QCOMPARE(crypto::findTotpStep(publishedKey(), typed(code.last(6)), now).value_or(-1),
                 seconds / 30);
    }

    void codesFromAdjacentTimeStepsAreAccepted()
    {
        const auto now = core::Timestamp::fromSeconds(1111111111);
        const std::int64_t step = crypto::totpStepAt(now);
        for (std::int64_t difference = -3; difference <= 3; ++difference) {
            const auto code = typed(crypto::totpCode(publishedKey(), step + difference));
            const auto found = crypto::findTotpStep(publishedKey(), code, now);
            QCOMPARE(found.has_value(), difference >= -1 && difference <= 1);
            if (found)
                QCOMPARE(*found, step + difference);
        }
    }

    void malformedCodesAreRejected()
    {
        const auto now = core::Timestamp::fromSeconds(59);
        for (const QByteArray &text : {""_ba, "28708"_ba, "2870820"_ba, "94287082"_ba, "28708a"_ba})
            QVERIFY2(!crypto::findTotpStep(publishedKey(), typed(text), now), text.constData());
    }

    void secretIsBase32()
    {
        QCOMPARE(core::toText(crypto::totpSecretText(publishedKey())),
                 u"GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ"_s);
    }
};

QTEST_APPLESS_MAIN(TestTotp)
#include "tst_totp.moc"
