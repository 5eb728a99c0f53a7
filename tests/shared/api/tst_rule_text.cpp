// Rules in words.
#include "shared/api/rule_text.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::api;

namespace {

/// Reads `key=value key=value`.
Selector selectorOf(const QString &pairs)
{
    Selector selector;
    for (const QString &pair : pairs.split(u' ', Qt::SkipEmptyParts))
        selector.emplace(pair.section(u'=', 0, 0), pair.section(u'=', 1));
    return selector;
}

} // namespace

class TestRuleText : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void descriptionCoversEverySelectorField_data()
    {
        QTest::addColumn<QString>("expected");
        const std::pair<const char *, const char *> rows[] = {
            {"", "Default rule"},
            {"type=read", "All other reads"},
            {"type=patch", "All other changes"},
            {"secret_ref_prefix=crm/prod/", "Folder crm/prod/"},
            {"secret_ref_prefix=crm", "Paths starting with crm"},
            {"environment_type=prod", "Every production environment"},
            {"environment_type=other", "Every “other” environment"},
            {"environment=%1", "Environment %1"},
            {"project_id=1", "Project shop"},
            {"project_id=1 environment=eu environment_type=uat", "Acceptance environment shop/eu"},
            {"project_id=1 environment_type=dev", "Every development environment in project shop"},
            {"type=read provider_type=file", "Reads in every file store"},
            {"cluster_name=eu", "Store eu"},
            {"secret_ref_prefix=a/ kv_mount=kv provider_type=vault cluster_name=eu environment=x",
             "Folder a/ in mount kv in vault store eu in environment x"},
            {"region=west", "Region west"}};
        for (const auto &[selector, text] : rows)
            QTest::addRow("?%s", selector) << QString::fromUtf8(text);
    }

    void descriptionCoversEverySelectorField()
    {
        QFETCH(QString, expected);
        QCOMPARE(whereText(selectorOf(QString::fromUtf8(QTest::currentDataTag() + 1)), u"shop"_s),
                 expected);
    }

    void folderNamesUseSameFormatAsSecretNames()
    {
        const NamedStore eu{.providerType = u"vault"_s, .name = u"eu"_s, .defaultMount = u"kv"_s};
        const SecretNames one({eu});
        const SecretNames two({eu, {.providerType = u"vault"_s, .name = u"us"_s}});
        const QString anyStore = u"secret_ref_prefix=crm/ provider_type=vault"_s;
        const Selector inStore = selectorOf(anyStore + u" cluster_name=eu kv_mount=kv"_s);
        QCOMPARE(whereText(inStore, {}, &one), u"Folder crm/"_s);
        QCOMPARE(whereText(inStore, {}, &two), u"Folder eu:crm/"_s);
        QCOMPARE(whereText(selectorOf(anyStore + u" kv_mount=old"_s), {}, &one),
                 u"Folder old//crm/"_s);
        QCOMPARE(whereText(selectorOf(anyStore), {}, &two), u"Folder crm/ in every vault store"_s);
    }
};

QTEST_GUILESS_MAIN(TestRuleText)
#include "tst_rule_text.moc"
