// The effect finds a change in each kind of rule, even if all other kinds stay the same.
#include "server/policies/coverage/effect_rows.h"
#include "shared/model/permission.h"

#include <functional>
#include <vector>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using domain::RuleSet;

namespace {

/// shop/prod/ needs two approvals. Other secrets need one, or none if a request names “lab”.
RuleSet rulesOfShop()
{
    const api::Workflow two{.id = QUuid::createUuid(), .name = u"two"_s, .minApprovers = 2};
    const api::Workflow none{.id = QUuid::createUuid(), .name = u"none"_s, .minApprovers = 0};
    const api::Workflow one{.id = QUuid::createUuid(), .name = u"one"_s, .isDefault = true};
    const api::Project shop{.id = QUuid::createUuid(), .name = u"shop"_s};
    const api::EnvironmentTarget target{
        .providerType = u"file"_s, .clusterName = u"eu"_s, .secretRefPrefix = u"shop/prod/"_s};
    domain::RuleStore store;
    store.id = QUuid::createUuid();
    store.name = u"eu"_s;
    store.names = QStringList{store.name};
    store.providerType = target.providerType;

    RuleSet rules;
    rules.workflows = {two, none, one};
    rules.projects.push_back(shop);
    rules.stores.push_back(store);
    rules.names = api::SecretNames(std::vector{
        api::NamedStore{.id = store.id, .providerType = store.providerType, .name = store.name}});
    rules.policies.push_back({.id = QUuid::createUuid(),
                              .name = u"production"_s,
                              .selector = {{u"environment_type"_s, u"prod"_s}},
                              .workflowId = two.id});
    rules.policies.push_back({.id = QUuid::createUuid(),
                              .name = u"development"_s,
                              .selector = {{u"environment_type"_s, u"dev"_s}},
                              .workflowId = none.id});
    rules.environments.push_back({.id = QUuid::createUuid(),
                                  .projectId = shop.id,
                                  .name = u"prod"_s,
                                  .type = api::EnvironmentType::Prod,
                                  .targets = {target}});
    rules.environments.push_back({.id = QUuid::createUuid(),
                                  .projectId = shop.id,
                                  .name = u"lab"_s,
                                  .type = api::EnvironmentType::Dev});
    rules.claims.push_back({.projectId = shop.id,
                            .environment = u"prod"_s,
                            .target = target,
                            .environmentType = api::EnvironmentType::Prod});
    return rules;
}

struct RuleEdit
{
    const char *kind;
    std::function<void(RuleSet &)> edit;
    /// shop/prod/ has two secrets, and the rest of the store has one.
    int changedSecrets;
};

const std::vector<RuleEdit> &ruleEdits()
{
    static const std::vector<RuleEdit> table{
        {"policy", [](RuleSet &rules) { rules.policies.front().enabled = false; }, 2},
        {"workflow", [](RuleSet &rules) { rules.workflows.front().minApprovers = 3; }, 2},
        {"project",
         [](RuleSet &rules) { rules.projects.front().status = api::ProjectStatus::Archived; }, 1},
        {"environment",
         [](RuleSet &rules) { rules.environments.back().type = api::EnvironmentType::Prod; }, 1},
        {"claim", [](RuleSet &rules) { rules.claims.clear(); }, 2},
        {"store",
         [](RuleSet &rules) {
             rules.stores.front().name = u"us"_s;
             rules.stores.front().names = QStringList{u"us"_s};
         },
         2},
        {"grant",
         [](RuleSet &rules) {
             rules.grants.push_back({.role = u"approver"_s,
                                     .scope = {{u"secret_ref_prefix"_s, u"shop/"_s}},
                                     .holders = 1});
         },
         0}};
    return table;
}

} // namespace

class TestEffectRows : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void eachKindOfRuleIsCompared_data()
    {
        QTest::addColumn<int>("row");
        int row = 0;
        for (const RuleEdit &one : ruleEdits())
            QTest::newRow(one.kind) << row++;
    }

    void eachKindOfRuleIsCompared()
    {
        QFETCH(int, row);
        const RuleEdit &one = ruleEdits().at(static_cast<std::size_t>(row));
        const RuleSet before = rulesOfShop();
        RuleSet after = before;
        one.edit(after);
        const std::vector<domain::SecretArea> secrets{
            {.storeId = before.stores.front().id,
             .paths = {u"crm/db"_s, u"shop/prod/db"_s, u"shop/prod/pay"_s}}};
        const domain::Caller reader{
            .grants = {api::Grant{.permissions = {model::permissions::secretList}}}};

        const api::Effect effect = domain::effectOf(before, after, secrets, reader);
        QCOMPARE(effect.changedSecrets, one.changedSecrets);
        QCOMPARE(effect.lines.isEmpty(), one.changedSecrets == 0);
        QVERIFY(!effect.isPartial);
        QVERIFY(domain::effectOf(before, after, {}, domain::Caller()).isPartial);
    }
};

QTEST_APPLESS_MAIN(TestEffectRows)
#include "tst_effect_rows.moc"
