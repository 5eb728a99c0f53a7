// Warnings before a token's final expiry, based on replies in OpenBao's format.
#include "shared/outbound/vault/token_life.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using core::Timestamp;

namespace {

constexpr std::int64_t day = 86'400;
const Timestamp now = Timestamp::fromSeconds(1'800'000'000);

vault::TokenLife lookedUp(const QByteArray &data)
{
    const auto body = codec::JsonDocument::parseObject(data);
    return vault::lifeFromLookUp(body->root(), now).value();
}

QByteArray token(const QByteArray &more, std::int64_t age = 0)
{
    return R"({"creation_time":)" + QByteArray::number(qint64(now.seconds() - age)) + ',' + more +
           '}';
}

} // namespace

class TestTokenLife : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void warningShowsTokenExpiryDate_data()
    {
        QTest::addColumn<QByteArray>("data");
        QTest::addColumn<QString>("warning");
        QTest::newRow("root") << token(R"("ttl":0,"renewable":false,"period":0)") << QString();
        QTest::newRow("periodic")
            << token(R"("ttl":86399,"creation_ttl":86400,"renewable":true,"period":86400)")
            << QString();
        QTest::newRow("not renewable")
            << token(R"("ttl":3600,"creation_ttl":3600,"renewable":false)")
            << u"The token in SB_X expires on 2027-01-15 (days left: 0), because it cannot be "
               u"renewed. Replace it before then. A token created with -period does not expire."_s;
        QTest::newRow("without a period")
            << token(
                   R"("ttl":2764799,"creation_ttl":2764800,"renewable":true,"explicit_max_ttl":0)")
            << u"The token in SB_X expires on 2027-02-16, even if it is renewed. Replace it before "
               u"then. A token created with -period does not expire."_s;
        QTest::newRow("periodic with an end")
            << token(
                   R"("ttl":3600,"creation_ttl":3600,"renewable":true,"period":3600,"explicit_max_ttl":864000)")
            << u"The token in SB_X expires on 2027-01-25, even if it is renewed. Replace it before "
               u"then. A token created with -period does not expire."_s;
        // This Vault allows a longer token lifetime than the default.
        QTest::newRow("older than usual")
            << token(R"("ttl":3600,"creation_ttl":3600,"renewable":true)", 40 * day) << QString();
    }

    void warningShowsTokenExpiryDate()
    {
        QFETCH(QByteArray, data);
        QFETCH(QString, warning);
        QCOMPARE(vault::warningOf(lookedUp(data), u"SB_X"_s, now), warning);
    }

    void renewalWithShorterLeaseSetsTokenExpiryDate()
    {
        const auto before =
            lookedUp(token(R"("ttl":3000,"creation_ttl":3600,"renewable":true)", 40 * day));
        const auto renewed = [&](const QByteArray &auth) {
            const auto body = codec::JsonDocument::parseObject(auth);
            return vault::lifeFromRenewal(body->root(), before, now).value();
        };
        QVERIFY(!renewed(R"({"lease_duration":3600,"renewable":true})").lastDay);
        const auto capped = renewed(R"({"lease_duration":3100,"renewable":true})");
        QCOMPARE(capped.lastDay->seconds(), now.seconds() + 3100);
        QCOMPARE(*capped.left, 3100s);
    }
};

QTEST_APPLESS_MAIN(TestTokenLife)
#include "tst_vault_token_life.moc"
