#include "server/platform/common/prefix_lint.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

class TestPrefixLint : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void findsPrefixesThatMatchLongerNames_data()
    {
        QTest::addColumn<QString>("prefix");
        QTest::addColumn<bool>("found");
        QTest::newRow("name") << u"shop"_s << true;
        QTest::newRow("folder") << u"shop/"_s << false;
        QTest::newRow("secret") << u"shop/db"_s << true;
        QTest::newRow("whole mount") << QString() << false;
    }

    void findsPrefixesThatMatchLongerNames()
    {
        QFETCH(const QString, prefix);
        QFETCH(const bool, found);
        const std::size_t count = found ? 1 : 0;
        QCOMPARE(domain::lintPrefix({{u"secret_ref_prefix"_s, prefix}}).size(), count);
        QCOMPARE(domain::lintPrefixes({{.providerType = u"vault"_s, .secretRefPrefix = prefix},
                                       {.providerType = u"file"_s, .secretRefPrefix = u"a/"_s}})
                     .size(),
                 count);
    }

    void namesThePrefixAndWhatItMatches()
    {
        const auto findings = domain::lintPrefix({{u"secret_ref_prefix"_s, u"shop"_s}});
        QCOMPARE(findings.front().code.text(), u"prefix_without_slash"_s);
        QCOMPARE(findings.front().detail,
                 u"The prefix “shop” also matches longer names, such as “shop-old”. End it with a "
                 "slash to match only what is below it."_s);
        QVERIFY(domain::lintPrefix({{u"environment"_s, u"shop"_s}}).empty());
    }
};

QTEST_GUILESS_MAIN(TestPrefixLint)
#include "tst_prefix_lint.moc"
