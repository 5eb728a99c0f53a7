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

/// shop/prod/ needs two approvals. Other secrets need one, because “lab” has no targets.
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
         [](RuleSet &rules) { rules.projects.front().status = api::ProjectStatus::Archived; }, 0},
        {"environment",
         [](RuleSet &rules) { rules.environments.back().type = api::EnvironmentType::Prod; }, 0},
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

api::Effect effectInShop(const RuleSet &before, const RuleSet &after)
{
    return domain::effectOf(
        before, after,
        {{.storeId = before.stores.front().id,
          .paths = {u"crm/db"_s, u"shop/prod/db"_s, u"shop/prod/pay"_s}}},
        {.grants = {api::Grant{.permissions = {model::permissions::secretList}}}});
}

const QString plainAudience =
    u"Anyone who can list a secret there, and can request or approve it, will see its plain values "
    u"without approval. This includes future secrets."_s;

void addApprovalAndEmergencyRole(api::Workflow &workflow)
{
    ++workflow.minApprovers;
    workflow.emergencyRoleId = QUuid::createUuid();
    workflow.emergencyRoleName = u"on-call"_s;
}

/// Every workflow has the emergency role, and one grant of it has this scope.
RuleSet withEmergencyGrant(RuleSet rules, const domain::Scope &scope)
{
    const QUuid role = QUuid::createUuid();
    for (api::Workflow &workflow : rules.workflows) {
        workflow.emergencyRoleId = role;
        workflow.emergencyRoleName = u"on-call"_s;
    }
    rules.grants.push_back({.role = u"on-call"_s, .scope = scope, .holders = 1});
    return rules;
}

} // namespace

class TestEffectRows : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void effectCountsChangedSecretsForEachKindOfRuleEdit_data()
    {
        QTest::addColumn<int>("row");
        int row = 0;
        for (const RuleEdit &one : ruleEdits())
            QTest::newRow(one.kind) << row++;
    }

    void effectCountsChangedSecretsForEachKindOfRuleEdit()
    {
        QFETCH(int, row);
        const RuleEdit &one = ruleEdits().at(static_cast<std::size_t>(row));
        const RuleSet before = rulesOfShop();
        RuleSet after = before;
        one.edit(after);

        const api::Effect effect = effectInShop(before, after);
        QCOMPARE(effect.changedSecrets, one.changedSecrets);
        QCOMPARE(effect.lines.isEmpty(), one.changedSecrets == 0);
        QVERIFY(!effect.isPartial);
        QVERIFY(domain::effectOf(before, after, {}, domain::Caller()).isPartial);
    }

    void tradeOffSummaryShowsBothSidesAndKeepsLegacyFields()
    {
        const RuleSet before = rulesOfShop();
        RuleSet after = before;
        addApprovalAndEmergencyRole(after.workflows.front());
        const api::Effect effect = effectInShop(before, after);
        QVERIFY(effect.isWeaker && effect.isMixed);
        QCOMPARE(effect.weakerSecrets, 2);
        const api::EffectRow &row = effect.rows.at(0);
        QVERIFY(row.isWeaker && row.isMixed && !row.isStricter);
        QCOMPARE(row.text,
                 u"2 secrets get WEAKER: shop/prod/ lets “on-call” approve in an emergency."_s);
        QCOMPARE(row.change, u"lets “on-call” approve in an emergency."_s);
        QCOMPARE(effect.lines, QStringList{row.text});
        QCOMPARE(effect.summaryLines,
                 QStringList{u"Rules change for shop/prod/ (2 secrets). Stricter: 3 approvals "
                             "instead of 2. Also allows: emergency approvals by “on-call”."_s});
        // A caller who can't see what is lost gets the warning.
        QVERIFY(domain::effectOf(before, after, {}, domain::Caller()).isRealLoss());
    }

    void foldersWithTheSameSummaryShareOneLine()
    {
        RuleSet before = rulesOfShop();
        before.policies.push_back({.id = QUuid::createUuid(),
                                   .name = u"crm"_s,
                                   .selector = {{u"cluster_name"_s, u"eu"_s},
                                                {u"provider_type"_s, u"file"_s},
                                                {u"secret_ref_prefix"_s, u"crm/"_s}},
                                   .workflowId = before.workflows.front().id});
        RuleSet after = before;
        addApprovalAndEmergencyRole(after.workflows.front());
        const api::Effect effect = effectInShop(before, after);
        const QString line =
            u"Rules change for 3 secrets in 2 folders (shop/prod/ and crm/). Stricter: 3 approvals "
            "instead of 2. Also allows: emergency approvals by “on-call”."_s;
        QCOMPARE(effect.summaryLines, QStringList{line});
        QCOMPARE(effect.rows.at(1).displayLine(), line);
        QCOMPARE(effect.lines, (QStringList{effect.rows.at(0).text, effect.rows.at(1).text}));
    }

    void weakenedFolderIsListedBeforeTradeOff()
    {
        RuleSet before = rulesOfShop();
        before.policies.pop_back();
        RuleSet after = before;
        addApprovalAndEmergencyRole(after.workflows.front());
        after.workflows.back().minApprovers = 0;
        const api::Effect effect = effectInShop(before, after);
        QVERIFY(effect.isRealLoss());
        QCOMPARE(effect.rows.size(), 2U);
        QVERIFY(effect.rows.front().isRealLoss() && effect.rows.back().isMixed);
        QCOMPARE(effect.summaryLines.front(), effect.rows.front().text);
    }

    void anEmergencyGrantForASubfolderWeakensOnlyThatFolder()
    {
        const RuleSet before =
            withEmergencyGrant(rulesOfShop(), {{u"environment"_s, u"live"_s},
                                               {u"secret_ref_prefix"_s, u"shop/prod/p"_s}});
        RuleSet after = before;
        after.claims.front().environment = u"live"_s;
        const api::Effect effect = effectInShop(before, after);
        QVERIFY(effect.isRealLoss());
        QCOMPARE(effect.weakerSecrets, 1);
        QCOMPARE(effect.rows.at(0).folder, u"shop/prod/p"_s);
        QVERIFY(!effectInShop(after, before).isWeaker);
    }

    void leavingProductionIsWeakerEvenIfWorkflowStays()
    {
        RuleSet before = rulesOfShop();
        before.policies = {before.policies.front()};
        before.policies.front().selector = {{u"secret_ref_prefix"_s, u"shop/prod/"_s}};
        RuleSet after = before;
        after.claims.clear();
        const api::Effect effect = effectInShop(before, after);
        QVERIFY(effect.isRealLoss());
        QCOMPARE(effect.rows.at(0).text,
                 u"2 secrets get WEAKER: shop/prod/ leaves “shop/prod”, and "
                 u"no longer counts as production."_s);
        const api::Effect hidden = domain::effectOf(before, after, {}, domain::Caller());
        QVERIFY(hidden.isWeaker);
        QCOMPARE(hidden.lines, QStringList{u"Folders that you may not list get WEAKER."_s});

        // No other project's emergency role gains the folder.
        const QUuid toys = QUuid::createUuid();
        before.projects.push_back({.id = toys, .name = u"toys"_s});
        before =
            withEmergencyGrant(before, {{u"project_id"_s, toys.toString(QUuid::WithoutBraces)}});
        after = before;
        after.claims.clear();
        QCOMPARE(effectInShop(before, after).lines, effect.lines);
    }

    void aNewEnvironmentWithoutTargetsHasNoEffect()
    {
        RuleSet before = withEmergencyGrant(rulesOfShop(), {{u"environment"_s, u"live"_s}});
        before.policies.clear();
        RuleSet after = before;
        after.environments.push_back({.id = QUuid::createUuid(),
                                      .projectId = before.projects.front().id,
                                      .name = u"live"_s});
        QCOMPARE(effectInShop(before, after).lines, QStringList());
    }

    void onlyWeakeningIsReportedForUnconnectedStore()
    {
        RuleSet before = rulesOfShop();
        before.claims.front().target.clusterName = u"us"_s;
        RuleSet after = before;
        after.claims.front().environment = u"live"_s;
        const api::Effect moved = effectInShop(before, after);
        QVERIFY(moved.lines.isEmpty() && !moved.takesFromEnvironment);

        after.workflows.front().minApprovers = 1;
        const api::Effect effect = effectInShop(before, after);
        QVERIFY(effect.isWeaker && !effect.takesFromEnvironment);
        QCOMPARE(effect.rows.size(), 1U);
        QCOMPARE(effect.rows.front().folder, u"us:shop/prod/"_s);
    }

    void stricterReadRulesDoNotOffsetWeakerChangeRules()
    {
        RuleSet before = rulesOfShop();
        before.workflows.front().maxAccessSeconds = 60;
        before.workflows.front().justificationPattern = u"OPS"_s;
        RuleSet after = before;
        after.workflows.front().maxAccessSeconds = 0;
        after.workflows.front().justificationPattern.clear();
        QVERIFY(effectInShop(before, after).isRealLoss());
    }

    void newPlainKeyIsRealLossEvenWithMoreApprovals()
    {
        const RuleSet before = rulesOfShop();
        RuleSet after = before;
        after.workflows.front().plainKeys = {u"API_URL"_s, u"LOG_LEVEL"_s};
        QCOMPARE(effectInShop(before, after).lines,
                 (QStringList{u"2 secrets get WEAKER: shop/prod/ shows 2 keys without approval."_s,
                              u"“API_URL” and “LOG_LEVEL” become plain in shop/prod/."_s,
                              plainAudience}));

        after.workflows.front().minApprovers = 5;
        const api::Effect effect = effectInShop(before, after);
        QVERIFY(effect.isRealLoss());
        QCOMPARE(effect.rows.at(0).summary,
                 u"Stricter: 5 approvals instead of 2. Weaker: shows 2 keys without approval."_s);
        QVERIFY(effect.displayLines().contains(plainAudience));
    }

    void hidingPlainKeyIsStricterButLeavesRequestsAlone()
    {
        const RuleSet after = rulesOfShop();
        RuleSet before = after;
        before.workflows.front().plainKeys = {u"API_URL"_s};
        const api::Effect effect = effectInShop(before, after);
        QVERIFY(!effect.isWeaker && effect.rows.at(0).isStricter);
        QCOMPARE(effect.keptRules, QString());
        QCOMPARE(
            effect.lines,
            (QStringList{
                u"2 secrets get stricter: shop/prod/ hides 1 key."_s,
                u"“API_URL” becomes hidden in shop/prod/."_s,
                u"People may have already seen these values, so replace any that are sensitive."_s}));
    }

    void plainKeysThatReachOtherSecretsAreALoss()
    {
        // All workflows have the same requirements, so only the list can make a folder weaker.
        RuleSet before = rulesOfShop();
        for (api::Workflow &workflow : before.workflows)
            workflow.minApprovers = 1;
        before.workflows.at(1).plainKeys = {u"A"_s};
        before.policies.front().priority = 200;
        before.policies.push_back({.id = QUuid::createUuid(),
                                   .name = u"shop"_s,
                                   .selector = {{u"secret_ref_prefix"_s, u"shop/prod/"_s}},
                                   .workflowId = before.workflows.at(1).id,
                                   .priority = 100});
        const std::vector<std::pair<QString, std::function<void(RuleSet &)>>> edits{
            {u"shop/prod/"_s, [](RuleSet &rules) { rules.policies.back().priority = 300; }},
            {u"shop/prod/"_s, [](RuleSet &rules) { rules.policies.front().enabled = false; }},
            {u"shop/prod/"_s, [](RuleSet &rules) { rules.policies.erase(rules.policies.begin()); }},
            {u"crm/"_s,
             [](RuleSet &rules) {
                 api::Environment &lab = rules.environments.back();
                 lab.targets = {{.providerType = u"file"_s,
                                 .clusterName = u"eu"_s,
                                 .secretRefPrefix = u"crm/"_s}};
                 rules.claims.push_back({.projectId = lab.projectId,
                                         .environment = lab.name,
                                         .target = lab.targets.front(),
                                         .environmentType = api::EnvironmentType::Dev});
             }},
            {u"(everything else)"_s, [](RuleSet &rules) {
                 std::swap(rules.workflows.at(1).isDefault, rules.workflows.at(2).isDefault);
             }}};
        for (const auto &[folder, edit] : edits) {
            RuleSet after = before;
            edit(after);
            const api::Effect effect = effectInShop(before, after);
            QVERIFY2(effect.isRealLoss(), qPrintable(effect.lines.join(u'\n')));
            QCOMPARE(effect.plainLines.value(0), u"“A” becomes plain in %1."_s.arg(folder));
        }
    }

    void everyFolderWithNewPlainKeyIsNamed()
    {
        RuleSet before = rulesOfShop();
        for (int team = 0; team < 30; ++team)
            before.policies.push_back(
                {.id = QUuid::createUuid(),
                 .name = QString::number(team),
                 .selector = {{u"secret_ref_prefix"_s, u"team%1/"_s.arg(team)}},
                 .workflowId = before.workflows.front().id});
        RuleSet after = before;
        after.workflows.front().plainKeys = {u"A"_s};
        const api::Effect effect = effectInShop(before, after);
        QCOMPARE(effect.plainLines.value(0).count(u"team"_s), 30);
        QVERIFY(effect.lines.contains(effect.plainLines.value(0)));

        QCOMPARE(domain::effectOf(before, after, {}, {}).plainLines.value(0),
                 u"“A” becomes plain in folders that you may not list."_s);
    }

    void plainKeysOfWorkflowWithoutReadsHaveNoEffect()
    {
        RuleSet forChanges = rulesOfShop();
        forChanges.policies.front().selector.emplace(u"type"_s, u"patch"_s);
        RuleSet after = forChanges;
        after.workflows.front().plainKeys = {u"A"_s};
        const api::Effect effect = effectInShop(forChanges, after);
        QVERIFY(!effect.isWeaker);
        QCOMPARE(effect.lines,
                 QStringList{u"The plain keys of the workflow “two” have no effect yet, because it "
                             u"doesn't apply to any reads."_s});
    }
};

QTEST_APPLESS_MAIN(TestEffectRows)
#include "tst_effect_rows.moc"
