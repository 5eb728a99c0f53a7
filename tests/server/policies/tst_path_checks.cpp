// A rule for `shop/prod/` misses the parameters under `/shop/prod/`. Only a rule that does the same
// for them may silence the warning.
#include "server/policies/coverage/path_checks.h"
#include "tests/server/policies/rule_sets.h"

#include <algorithm>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

namespace {

/// Parses `a/ type=read`. A word without a key is the prefix.
domain::Scope scopeFromWords(const QString &words)
{
    domain::Scope scope;
    for (const QString &word : words.split(u' '))
        scope[word.contains(u'=') ? word.section(u'=', 0, 0) : u"secret_ref_prefix"_s] =
            word.section(u'=', -1);
    return scope;
}

bool missesParameters(domain::RuleSet rules)
{
    rules.stores = {test::storeNamed({u"files"_s}, u"file"_s),
                    test::storeNamed({u"params"_s}, u"aws-params"_s)};
    const std::vector<domain::SecretArea> secrets{
        {.storeId = rules.stores[0].id, .paths = {u"shop/prod/db"_s}},
        {.storeId = rules.stores[1].id, .paths = {u"/shop/prod/a/x"_s, u"/shop/prod/b/x"_s}}};
    return std::ranges::any_of(domain::pathsWithGaps(rules, secrets),
                               &api::PathCheck::isIncomplete);
}

domain::RuleSet withPolicies(const QString &selectors)
{
    domain::RuleSet rules;
    for (const QString &selector : selectors.split(u", "_s))
        rules.policies.push_back(
            {.id = QUuid::createUuid(), .name = selector, .selector = scopeFromWords(selector)});
    return rules;
}

} // namespace

class TestPathChecks : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void onlyEquivalentPolicySilencesLeadingSlashWarning_data()
    {
        QTest::addColumn<bool>("warns");
        for (const char *selectors :
             {"shop/prod/", "shop/prod/, /shop/", "shop/prod/, cluster_name=params",
              "shop/prod/, /shop/prod/ type=read", "shop/prod/, /shop/prod/ environment=dev",
              "shop/prod/ type=patch, /shop/prod/ type=read", "shop/prod/, /shop/prod/a/"})
            QTest::newRow(selectors) << true;
        for (const char *selectors :
             {"shop/prod/, /shop/prod/", "shop/prod/, /shop/prod/ provider_type=aws-params",
              "shop/prod/, /shop/prod/a/, /shop/prod/b/",
              "shop/prod/, /shop/prod/ type=read, /shop/prod/ type=patch",
              "shop/prod/ type=read, /shop/prod/ type=read", "shop/prod/ type=read, /shop/prod/",
              "shop/prod/ provider_type=file"})
            QTest::newRow(selectors) << false;
    }

    void onlyEquivalentPolicySilencesLeadingSlashWarning()
    {
        QFETCH(const bool, warns);
        QCOMPARE(missesParameters(withPolicies(QString::fromUtf8(QTest::currentDataTag()))), warns);
    }

    void environmentTargetDoesNotSilenceLeadingSlashWarning()
    {
        domain::RuleSet rules = withPolicies(u"shop/prod/"_s);
        rules.projects.emplace_back().id = QUuid::createUuid();
        api::Environment &environment = rules.environments.emplace_back();
        environment.projectId = rules.projects[0].id;
        environment.targets = {
            {.providerType = u"aws-params"_s, .secretRefPrefix = u"/shop/prod/"_s}};
        QVERIFY(rules.projects[0].isActive());
        QVERIFY(missesParameters(rules));
    }

    void onlyGrantToSameUsersSilencesLeadingSlashWarning()
    {
        const auto warnsWith = [](const QString &role, const QString &holder, int holders) {
            return missesParameters(
                {.grants = {{u"approver"_s, scopeFromWords(u"shop/"_s), u"bob"_s, 1},
                            {role, scopeFromWords(u"/shop/"_s), holder, holders}}});
        };
        QVERIFY(warnsWith(u"approver"_s, u"alice"_s, 1));
        QVERIFY(warnsWith(u"developer"_s, u"bob"_s, 1));
        QVERIFY(!warnsWith(u"approver"_s, u"bob"_s, 1));
        QVERIFY(!warnsWith(u"approver"_s, u"alice"_s, 2));
    }
};

QTEST_GUILESS_MAIN(TestPathChecks)
#include "tst_path_checks.moc"
