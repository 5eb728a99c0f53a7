// Comparison of names in the database.
#include "server/platform/common/visible_text.h"
#include "tests/support/services/postgres_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

class TestNameKey : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void lookAlikeNamesHaveSameKey_data();
    void lookAlikeNamesHaveSameKey();
    void sqlAndCppAgreeOnInvisibleCharacters();

private:
    test::TestDatabase m_db;
};

void TestNameKey::lookAlikeNamesHaveSameKey_data()
{
    QTest::addColumn<QByteArray>("one");
    QTest::addColumn<QByteArray>("other");
    QTest::addColumn<bool>("equal");
    QTest::newRow("itself") << "'keeper'"_ba
                            << "'keeper'"_ba << true;
    QTest::newRow("zero width") << "'keeper'"_ba
                                << R"(U&'keep\200Ber')"_ba << true;
    QTest::newRow("composed") << R"(U&'caf\00E9')"_ba
                              << R"(U&'cafe\0301')"_ba << true;
    QTest::newRow("composed behind a joiner") << R"(U&'caf\00E9')"_ba
                                              << R"(U&'cafe\034F\0301')"_ba << true;
    QTest::newRow("no-break blank") << "'a b'"_ba
                                    << R"(U&'a\00A0b')"_ba << true;
    QTest::newRow("blank behind the last letter") << "'a'"_ba
                                                  << R"(U&'a \200B')"_ba << true;
    QTest::newRow("letter case") << "'keeper'"_ba
                                 << "'Keeper'"_ba << false;
    QTest::newRow("blank") << "'ab'"_ba
                           << "'a b'"_ba << false;
    QTest::newRow("other script") << "'a'"_ba
                                  << R"(U&'\0430')"_ba << false;
}

void TestNameKey::lookAlikeNamesHaveSameKey()
{
    QFETCH(QByteArray, one);
    QFETCH(QByteArray, other);
    QFETCH(bool, equal);
    QCOMPARE(
        test::sqlValue(m_db.url, "SELECT sb_name_key(" + one + ") = sb_name_key(" + other + ")"),
        equal ? u"t"_s : u"f"_s);
}

/// All Unicode blocks that contain invisible characters.
void TestNameKey::sqlAndCppAgreeOnInvisibleCharacters()
{
    const QString left = test::sqlValue(m_db.url, R"(
        SELECT string_agg(to_hex(n), ' ' ORDER BY n)
        FROM (SELECT generate_series(x'a0'::int, x'd7ff'::int) UNION ALL
              SELECT generate_series(x'e000'::int, x'ffff'::int) UNION ALL
              SELECT generate_series(x'1bc00'::int, x'1bcff'::int) UNION ALL
              SELECT generate_series(x'1d100'::int, x'1d1ff'::int) UNION ALL
              SELECT generate_series(x'e0000'::int, x'e10ff'::int)) AS of_blocks (n)
        WHERE sb_name_key('a' || chr(n) || 'b') = 'ab')");
    QStringList named;
    const auto judge = [&](char32_t first, char32_t last) {
        for (char32_t character = first; character <= last; ++character) {
            const QString text = u'a' + QStringView(QChar::fromUcs4(character)).toString() + u'b';
            if (!domain::validateVisible(text).isEmpty())
                named.append(QString::number(character, 16));
        }
    };
    judge(0xa0, 0xd7ff);
    judge(0xe000, 0xffff);
    judge(0x1bc00, 0x1bcff);
    judge(0x1d100, 0x1d1ff);
    judge(0xe0000, 0xe10ff);
    QVERIFY(named.size() > 4000);
    QCOMPARE(left, named.join(u' '));
}

QTEST_GUILESS_MAIN(TestNameKey)
#include "tst_name_key.moc"
