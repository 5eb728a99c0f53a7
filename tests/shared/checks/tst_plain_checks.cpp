// Which keys count as listed, and which of their values stay hidden anyway.
#include "shared/checks/plain_settings.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using api::ValueType;

class TestPlainChecks : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void keysMatchExactlyAndSingleValuesByName()
    {
        const QStringList list{u"LOG_LEVEL"_s, u"api.url"_s, u"value"_s};
        const QString value = u"value"_s;
        QVERIFY(checks::isListedKey(list, u"LOG_LEVEL"_s, u"shop/app"_s, false));
        QVERIFY(!checks::isListedKey(list, u"log_level"_s, u"shop/app"_s, false));
        QVERIFY(!checks::isListedKey(list, value, u"shop/log-level"_s, false));
        QVERIFY(checks::isListedKey(list, value, u"/shop/log-level"_s, true));
        QVERIFY(checks::isListedKey(list, value, u"API_URL"_s, true));
        QVERIFY(!checks::isListedKey(list, value, u"log/level"_s, true));
        QVERIFY(!checks::isListedKey(list, value, u"log-level/token"_s, true));
        QVERIFY(!checks::isListedKey(list, u"LOG_LEVEL"_s, u"shop/log-level"_s, true));
    }

    void safetyNetHidesLikelySecrets_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<bool>("isShown");
        QTest::newRow("empty") << QByteArray() << true;
        QTest::newRow("512 bytes") << QByteArray(512, 'x') << true;
        QTest::newRow("513 bytes") << QByteArray(511, 'x').append("ü") << false;
        QTest::newRow("byte order mark") << "\xef\xbb\xbfinfo"_ba << true;
        QTest::newRow("not UTF-8") << "\xff"_ba << false;
        QTest::newRow("zero byte") << "a\0b"_ba << false;
        QTest::newRow("PEM") << "key: -----BEGIN PRIVATE KEY-----\\nAAAA"_ba << false;
        QTest::newRow("port") << "https://example.org:8443/a"_ba << true;
        QTest::newRow("user") << "ssh://git@example.org:22/a"_ba << true;
        QTest::newRow("image digest") << "oci://registry:5000/app@sha256:ab"_ba << true;
        QTest::newRow("password") << "postgres://app:pw@db/shop"_ba << false;
        QTest::newRow("numeric password") << "postgres://app:1234@db"_ba << false;
        QTest::newRow("password without user") << "redis://:pw@cache"_ba << false;
        QTest::newRow("slash in password") << "amqp://app:p/w@queue"_ba << false;
        QTest::newRow("at sign in user") << "postgres://app@host:pw@db"_ba << false;
        QTest::newRow("escaped slashes") << "redis:\\/\\/app:pw@cache"_ba << false;
        QTest::newRow("parameter") << "jdbc:mysql://db/shop?user=a&Password=pw"_ba << false;
    }

    void safetyNetHidesLikelySecrets()
    {
        QFETCH(const QByteArray, bytes);
        QFETCH(const bool, isShown);
        const auto value = checks::plainValueOf(bytes.toStdString(), ValueType::String);
        QCOMPARE(value.has_value(), isShown);
        QCOMPARE(value ? value->text.toUtf8() : bytes, bytes);
    }

    void otherTypesMustBeValidAndBecomeCompact()
    {
        QCOMPARE(checks::plainValueOf("[1,\n 2.0]", ValueType::Array).value().text, u"[1,2.0]"_s);
        QVERIFY(!checks::plainValueOf("true", ValueType::Number));
        QVERIFY(!checks::plainValueOf("1 → 2", ValueType::Number));
    }
};

QTEST_GUILESS_MAIN(TestPlainChecks)
#include "tst_plain_checks.moc"
