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

    void checksPrefixAgainstNamingRulesOfStoreType_data()
    {
        QTest::addColumn<QString>("type");
        QTest::addColumn<QString>("prefix");
        QTest::addColumn<QString>("code");
        const auto row = [](const char *type, const char *prefix, const char *code) {
            QTest::addRow("%s %.20s", type, prefix)
                << QString::fromLatin1(type) << QString::fromLatin1(prefix)
                << QString::fromLatin1(code);
        };
        for (const char *type : {"azure-kv", "gcp-sm"}) {
            row(type, "", "");
            row(type, "prod", "");
            row(type, "Prod-", "");
            row(type, "prod-/", "never_matches");
            row(type, "prod/db", "never_matches");
            row(type, "prod.", "never_matches");
        }
        row("azure-kv", "prod_", "never_matches");
        row("azure-kv", QByteArray(127, 'a').constData(), "");
        row("azure-kv", QByteArray(128, 'b').constData(), "never_matches");
        row("gcp-sm", "prod_", "");
        row("kubernetes", "shop", "prefix_without_slash");
        row("kubernetes", "shop-", "");
        row("kubernetes", "shop/", "");
        row("kubernetes", "shop/db", "");
        row("kubernetes", "shop/db.", "");
        row("kubernetes", "shop/db/", "never_matches");
        row("kubernetes", "shop/Db", "never_matches");
        row("aws-sm", "/prod", "prefix_without_slash");
        row("aws-sm", "prod/*", "never_matches");
        row("file", "shop/.env", "");
        row("file", "shop/.git/", "never_matches");
    }

    void checksPrefixAgainstNamingRulesOfStoreType()
    {
        QFETCH(const QString, type);
        QFETCH(const QString, prefix);
        const auto findings =
            domain::lintPrefix({{u"provider_type"_s, type}, {u"secret_ref_prefix"_s, prefix}});
        QTEST(findings.empty() ? QString() : findings.front().code.text(), "code");
        QVERIFY(domain::lintPrefixes({{.providerType = type, .secretRefPrefix = prefix}}) ==
                findings);
    }

    void warningExplainsMissingTrailingSlash()
    {
        const auto findings = domain::lintPrefix({{u"secret_ref_prefix"_s, u"shop"_s}});
        QCOMPARE(findings.front().code.text(), u"prefix_without_slash"_s);
        QCOMPARE(
            findings.front().detail,
            u"The prefix “shop” also matches longer names, such as “shop-old”. Add a trailing "
            u"slash to match only the folder's contents. However, adding the slash excludes "
            u"all secrets in azure-kv, gcp-sm and vault-db. To include them, keep the prefix and "
            u"specify the store type."_s);
        for (const api::Scope::value_type &ofVault :
             {api::Scope::value_type{u"provider_type"_s, u"vault"_s}, {u"kv_mount"_s, u"kv"_s}})
            QVERIFY(domain::lintPrefix({{u"secret_ref_prefix"_s, u"shop"_s}, ofVault})
                        .front()
                        .detail.endsWith("only the folder's contents."_L1));
        QVERIFY(domain::lintPrefix({{u"environment"_s, u"shop"_s}}).empty());
    }
};

QTEST_GUILESS_MAIN(TestPrefixLint)
#include "tst_prefix_lint.moc"
