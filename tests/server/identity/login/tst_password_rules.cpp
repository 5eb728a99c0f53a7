#include "server/identity/login/password_rules.h"

#include <ctime>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::domain;

namespace {

bool passes(const QByteArray &password)
{
    return checkPassword(core::SecretBytes::copyOf(password.toStdString()),
                         u"ada.wojtkiewycz@qorvexa.example"_s, u"/password"_s)
        .has_value();
}

} // namespace

class TestPasswordRules : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void acceptsOnlyValidPasswords_data()
    {
        QTest::addColumn<QByteArray>("password");
        QTest::addColumn<bool>("valid");
        QTest::newRow("12 characters") << "xkqjvmzpwlrt"_ba << true;
        QTest::newRow("1,024 bytes") << "xkqjvmzpwlrt"_ba.leftJustified(1024, 'x') << true;
        QTest::newRow("spaces count") << "x q j v z w "_ba << true;
        QTest::newRow("12 of two bytes") << u"жщфюэцбъыдлш"_s.toUtf8() << true;
        QTest::newRow("bytes that are no text")
            << QByteArray::fromHex("fff8fdc0fbf5c1fef6faf9f7") << true;
        QTest::newRow("beginning with the e-mail") << "ada@example.org xkqjvmzp"_ba << true;
        QTest::newRow("empty") << QByteArray() << false;
        QTest::newRow("11 characters") << "xkqjvmzpwlr"_ba << false;
        QTest::newRow("11 of two bytes") << u"жщфюэцбъыдл"_s.toUtf8() << false;
        QTest::newRow("11 of four bytes") << u"🔑"_s.repeated(11).toUtf8() << false;
        QTest::newRow("only continuation bytes") << QByteArray(40, '\x80') << false;
        QTest::newRow("1,025 bytes") << "xkqjvmzpwlrt"_ba.leftJustified(1025, 'x') << false;
        QTest::newRow("the e-mail") << "ada@example.org"_ba << false;
        QTest::newRow("the e-mail in another case") << "Ada@Example.ORG"_ba << false;
    }

    void acceptsOnlyValidPasswords()
    {
        QFETCH(QByteArray, password);
        QFETCH(bool, valid);
        const auto secret = core::SecretBytes::copyOf(
            std::string_view(password.constData(), std::size_t(password.size())));
        const auto checked = checkPassword(secret, u"ada@example.org"_s, u"/password"_s);
        QCOMPARE(checked.has_value(), valid);
        if (checked)
            return;
        QCOMPARE(checked.error().code, core::ErrorCode::InvalidValue);
        QCOMPARE(checked.error().details.at(0).pointer, u"/password"_s);
        QVERIFY(password.isEmpty() ||
                !checked.error().message.contains(QString::fromUtf8(password)));
    }

    void guessablePasswordsAreRejected_data()
    {
        QTest::addColumn<QByteArray>("password");
        QTest::addColumn<bool>("isStrong");
        for (const char *weak :
             {"password1234", "111111111111", "123456789012", "P@ssw0rd2027!", "1q2w3e4r5t6y",
              "SecretBroker2027", "Wojtkiewycz1", "Qorvexa2027!"})
            QTest::newRow(weak) << QByteArray(weak) << false;
        QTest::newRow("long repetition") << "12"_ba.repeated(512) << false;
        QTest::newRow("only NUL bytes") << QByteArray(12, '\0') << false;
        QTest::newRow("unrelated words") << "walnut tram velvet"_ba << true;
        QTest::newRow("12 random letters") << "xkqjvmzpwlrt"_ba << true;
        QTest::newRow("not ASCII") << u"орех трамвай бархат"_s.toUtf8() << true;
        QTest::newRow("strong after a NUL byte") << "a\0xkqjvmzpwlrt"_ba << true;
    }

    void guessablePasswordsAreRejected()
    {
        QFETCH(QByteArray, password);
        QFETCH(bool, isStrong);
        QCOMPARE(passes(password), isStrong);
    }

    void strengthCheckTimeIsBoundedForLongPasswords()
    {
        const auto cpuTime = [](const QByteArray &password) {
            const std::clock_t start = std::clock();
            for (int round = 0; round < 5; ++round)
                (void)passes(password);
            return std::clock() - start;
        };
        // Without a limit, the long one costs about 250 times as much.
        QVERIFY(cpuTime("12"_ba.repeated(512)) < 10 * cpuTime("12"_ba.repeated(16)));
    }
};

QTEST_APPLESS_MAIN(TestPasswordRules)
#include "tst_password_rules.moc"
