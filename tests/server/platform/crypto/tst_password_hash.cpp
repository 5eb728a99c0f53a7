#include "server/platform/crypto/password_hash.h"
#include "tests/support/cpu_time.h"

#include <algorithm>
#include <array>
#include <ctime>
#include <sodium.h>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

namespace {

core::SecretBytes aPassword()
{
    return core::SecretBytes::copyOf("correct horse battery staple");
}

} // namespace

class TestPasswordHash : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void hashIsSaltedArgon2id();
    void verifiesOnlyCorrectPassword();
    void acceptsComposedAndDecomposedUnicode();
    void handlesLongEmptyAndNulContainingPasswords();
    void malformedOrForeignHashNeverVerifies_data();
    void malformedOrForeignHashNeverVerifies();
    void verifyTakesSimilarTimeForUnknownUser();
};

void TestPasswordHash::hashIsSaltedArgon2id()
{
    const QString one = crypto::hashPassword(aPassword());
    QVERIFY(one.startsWith(u"$argon2id$v=19$m=65536,t=3,p=1$"_s));
    QVERIFY(!one.contains(u"horse"_s));
    QVERIFY(one != crypto::hashPassword(aPassword()));
}

void TestPasswordHash::verifiesOnlyCorrectPassword()
{
    const QString hash = crypto::hashPassword(aPassword());
    QVERIFY(crypto::verifyPassword(hash, aPassword()));
    QVERIFY(!crypto::verifyPassword(hash, core::SecretBytes::copyOf("correct horse")));
    QVERIFY(!crypto::verifyPassword(hash, core::SecretBytes()));
    QVERIFY(!crypto::verifyPassword(QString(), aPassword()));
    QVERIFY(!crypto::verifyPassword(QString(), core::SecretBytes()));
}

void TestPasswordHash::acceptsComposedAndDecomposedUnicode()
{
    const auto composed = core::SecretBytes::copyOf("caf\u00e9 na\u00efve r\u00e9sum\u00e9");
    const auto decomposed = core::SecretBytes::copyOf("cafe\u0301 nai\u0308ve re\u0301sume\u0301");
    // As older versions have stored them.
    const auto storedAsTyped = [](const core::SecretBytes &password) {
        std::array<char, crypto_pwhash_STRBYTES> text{};
        if (crypto_pwhash_str(text.data(), password.view().data(), password.size(),
                              crypto_pwhash_OPSLIMIT_MIN, crypto_pwhash_MEMLIMIT_MIN) != 0)
            qFatal("no hash");
        return QString::fromLatin1(text.data());
    };
    for (const QString &hash : {crypto::hashPassword(composed), crypto::hashPassword(decomposed),
                                storedAsTyped(composed), storedAsTyped(decomposed)}) {
        QVERIFY(crypto::verifyPassword(hash, composed));
        QVERIFY(crypto::verifyPassword(hash, decomposed));
        QVERIFY(!crypto::verifyPassword(hash, core::SecretBytes::copyOf("cafe naive resume")));
    }
    const auto noText = core::SecretBytes::copyOf("\xff\xfe twelve bytes");
    QVERIFY(crypto::verifyPassword(crypto::hashPassword(noText), noText));
}

/// Every byte counts, including those after byte 72, which bcrypt ignores, and after a NUL.
void TestPasswordHash::handlesLongEmptyAndNulContainingPasswords()
{
    const std::string head(100, 'x');
    const QString longHash = crypto::hashPassword(core::SecretBytes::copyOf(head + "a"));
    QVERIFY(crypto::verifyPassword(longHash, core::SecretBytes::copyOf(head + "a")));
    QVERIFY(!crypto::verifyPassword(longHash, core::SecretBytes::copyOf(head + "b")));
    const QString nulHash = crypto::hashPassword(core::SecretBytes::copyOf(std::string("a\0b", 3)));
    const QString emptyHash = crypto::hashPassword({});
    QVERIFY(crypto::verifyPassword(emptyHash, {}));
    QVERIFY(!crypto::verifyPassword(emptyHash, core::SecretBytes::copyOf("a")));
    QVERIFY(!crypto::verifyPassword(nulHash, core::SecretBytes::copyOf(std::string("a\0c", 3))));
}

void TestPasswordHash::malformedOrForeignHashNeverVerifies_data()
{
    QTest::addColumn<QString>("hash");
    const QString good = crypto::hashPassword(aPassword());
    QTest::newRow("not a hash") << u"correct horse battery staple"_s;
    QTest::newRow("bcrypt") << u"$2a$12$R9h/cIPz0gi.URNNX3kh2OPST9/PgBkqquzi.Ss7KIUgO2t0jWMUW"_s;
    QTest::newRow("cut short") << good.chopped(1);
    QTest::newRow("without digest") << good.left(good.lastIndexOf(u'$') + 1);
    QString changed = good;
    const auto at = changed.size() - 5;
    changed[at] = changed.at(at) == u'A' ? u'B' : u'A';
    QTest::newRow("digest changed") << changed;
    QTest::newRow("too long") << good + QString(500, u'A');
}

void TestPasswordHash::malformedOrForeignHashNeverVerifies()
{
    QFETCH(QString, hash);
    QVERIFY(!crypto::verifyPassword(hash, aPassword()));
}

/// S10: an unknown account costs as much time as a known one. A shared core can change its speed
/// within seconds, so this compares calls that follow each other, and takes the median of five.
void TestPasswordHash::verifyTakesSimilarTimeForUnknownUser()
{
    const QString hash = crypto::hashPassword(aPassword());
    const auto costOf = [](const QString &stored) {
        const qint64 before = test::threadNanoseconds();
        (void)crypto::verifyPassword(stored, core::SecretBytes::copyOf("wrong password"));
        return static_cast<double>(test::threadNanoseconds() - before);
    };
    std::array<double, 5> ratios{};
    for (double &ratio : ratios)
        ratio = costOf({}) / costOf(hash);
    std::ranges::sort(ratios);
    const double median = ratios[2];
    qInfo("an unknown account costs %.2f times as much", median);
    QVERIFY(median > 0.5 && median < 2);
}

QTEST_APPLESS_MAIN(TestPasswordHash)
#include "tst_password_hash.moc"
