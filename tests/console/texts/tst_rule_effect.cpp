// Sentences that tell what a policy, a workflow or an environment's secrets cause.
#include "console/texts/rule_effect.h"
#include "console/texts/rule_sentence.h"
#include "console/texts/rule_words.h"
#include "shared/api/name_prefix.h"
#include "shared/core/uuid_text.h"
#include "shared/model/permission.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::console;

namespace {

const QUuid shop = QUuid::createUuidV5(QUuid(), u"shop"_s);

QString nameOf(const QUuid &id)
{
    return id == shop ? u"shop"_s : u"somebody"_s;
}

api::Workflow workflow(int approvals)
{
    return {.name = u"w"_s, .minApprovers = approvals};
}

} // namespace

class TestRuleEffect : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void coverageTextIncludesServerAdviceForParameterPaths()
    {
        const api::PathCheck path{.state = api::PathState::Covers,
                                  .place = {{u"secret_ref_prefix"_s, u"shop/"_s}},
                                  .secrets = 1,
                                  .secretNames = {u"shop/db"_s},
                                  .advice = u"Add a rule for /shop/."_s};
        QVERIFY(coveredText(path, false).endsWith(u"shop/db. "_s + path.advice));
        QCOMPARE(api::examplePrefix(u"aws-params"_s), u"/shop/"_s);
    }

    void policyTextDescribesMatchingRequests_data()
    {
        QTest::addColumn<api::Selector>("selector");
        QTest::addColumn<QString>("text");
        QTest::newRow("all") << api::Selector() << u"All other requests need 1 approver."_s;
        QTest::newRow("reads") << api::Selector{{u"type"_s, u"read"_s}}
                               << u"All other reads need 1 approver."_s;
        QTest::newRow("place")
            << api::Selector{{u"type"_s, u"patch"_s},
                             {u"environment"_s, u"prod"_s},
                             {u"project_id"_s, core::toText(shop)},
                             {u"secret_ref_prefix"_s, u"web/"_s}}
            << u"Changes in folder web/ in environment shop/prod need 1 approver."_s;
        QTest::newRow("stage") << api::Selector{{u"environment_type"_s, u"prod"_s}}
                               << u"A request in every production environment needs 1 approver."_s;
        QTest::newRow("no folder")
            << api::Selector{{u"secret_ref_prefix"_s, u"web"_s}}
            << u"A request in paths starting with web needs 1 approver. “web” also matches longer "
               u"names, such as “web-2”. To match a folder, add a trailing “/”. However, adding "
               u"the slash excludes all secrets in azure-kv, gcp-sm and vault-db. To include them, "
               u"keep the "
               u"prefix and specify the store type."_s;
        const auto inAzure = [](const QString &prefix) {
            return api::Selector{{u"secret_ref_prefix"_s, prefix},
                                 {u"provider_type"_s, u"azure-kv"_s}};
        };
        QTest::newRow("store without folders")
            << inAzure(u"web-"_s)
            << u"A request in paths starting with web- in every azure-kv store needs 1 approver."_s;
        QTest::newRow("impossible prefix")
            << inAzure(u"web/"_s)
            << u"A request in folder web/ in every azure-kv store needs 1 approver. Names in "
               u"azure-kv stores cannot start with “web/”. Azure does not accept this name. Use up "
               u"to 127 characters: unaccented letters, digits and “-”."_s;
    }

    void policyTextDescribesMatchingRequests()
    {
        QFETCH(api::Selector, selector);
        QFETCH(QString, text);
        const RuleEffect effect = policyEffect({.selector = selector}, workflow(1), nameOf);
        QCOMPARE(effect.text, text + u" No one can approve their own request."_s);
    }

    void policyTextDescribesRequiredApprovers_data()
    {
        QTest::addColumn<api::Selector>("selector");
        QTest::addColumn<api::Workflow>("workflow");
        QTest::addColumn<QString>("text");
        QTest::addColumn<bool>("isWarning");
        const auto row = [](const char *name, const QString &type, const api::Workflow &workflow,
                            const QString &text, bool isWarning) {
            QTest::newRow(name) << (type.isEmpty() ? api::Selector()
                                                   : api::Selector{{u"type"_s, type}})
                                << workflow << text << isWarning;
        };
        row("nobody", {}, workflow(0),
            u"need no approval. Values are written and revealed without anyone reviewing the "
            u"request."_s,
            true);
        row("nobody for writes", u"patch"_s, workflow(0),
            u"need no approval. Values are written without anyone reviewing the request."_s, true);
        row("others", {}, workflow(2), u"need 2 approvers. No one can approve their own request."_s,
            false);
        api::Workflow own = workflow(1);
        own.allowSelfApproval = true;
        row("oneself", {}, own,
            u"need 1 approver. Approvers can approve their own requests, without review by anyone "
            u"else."_s,
            true);
        api::Workflow role = workflow(1);
        role.approverRoleId = shop;
        role.furtherGroups = {{.roleId = QUuid::createUuid(), .minApprovers = 2}};
        row("a role", {}, role,
            u"need 1 approval from shop and 2 approvals from somebody. No one can approve their "
            u"own request."_s,
            false);
        api::Workflow urgent = workflow(1);
        urgent.emergencyRoleId = shop;
        row("an emergency role", {}, urgent,
            u"No one can approve their own request, except in an emergency. In an emergency, "
            u"anyone with the “shop” role can approve on their own, including the requester."_s,
            false);
        api::Workflow disabled = workflow(1);
        disabled.enabled = false;
        row("a disabled workflow", {}, disabled,
            u"The workflow is disabled, so the next matching rule applies."_s, true);
    }

    void policyTextDescribesRequiredApprovers()
    {
        QFETCH(api::Selector, selector);
        QFETCH(api::Workflow, workflow);
        QFETCH(QString, text);
        QFETCH(bool, isWarning);
        const RuleEffect effect = policyEffect({.selector = selector}, workflow, nameOf);
        QVERIFY2(effect.text.endsWith(text), qPrintable(effect.text));
        QCOMPARE(effect.tone, isWarning ? Tone::Warning : Tone::Info);
    }

    void disabledPolicyIsDescribedAsHavingNoEffect()
    {
        const RuleEffect effect = policyEffect({.enabled = false}, workflow(0), nameOf);
        QVERIFY2(effect.text.startsWith(u"Disabled: has no effect until you enable it."_s),
                 qPrintable(effect.text));
        QCOMPARE(effect.tone, Tone::Info);
    }

    void workflowTextStatesWhenRequestsExpire()
    {
        QCOMPARE(allTermsOf(workflow(1), {}, nameOf),
                 u"No one can approve their own request. Pending requests expire after 14 days, or "
                 u"after 7 days if they change values."_s);
    }

    void workflowTextMentionsRecentSignInRequirement()
    {
        api::Workflow careful = workflow(1);
        careful.freshLoginSeconds = 900;
        const QString needed =
            u"Voting and revealing require a sign-in within the last 15 minutes."_s;
        QVERIFY(allTermsOf(careful, {}, nameOf).contains(needed));
        QVERIFY(policyEffect({}, careful, nameOf).text.endsWith(needed));
        // Written values are not revealed, and without approvals nobody decides.
        const api::Policy writes{.selector = {{u"type"_s, u"patch"_s}}};
        QVERIFY(policyEffect(writes, careful, nameOf).text.contains(u" Voting requires a "_s));
        careful.minApprovers = 0;
        QVERIFY(allTermsOf(careful, {}, nameOf).contains(u" Revealing requires a "_s));
        QVERIFY(!policyEffect(writes, careful, nameOf).text.contains(u"sign-in"_s));
    }

    void grantTextDescribesPermissionsAndScope_data()
    {
        QTest::addColumn<QStringList>("permissions");
        QTest::addColumn<api::Scope>("scope");
        QTest::addColumn<QString>("text");
        const api::Scope project{{u"project_id"_s, core::toText(shop)}};
        const QStringList developer{u"secret.request"_s, u"secret.list"_s, u"agent.list"_s};
        QTest::newRow("everywhere")
            << developer << api::Scope()
            << u"Nina can request changes and reads, see secret names and see agents, everywhere."_s;
        QTest::newRow("one project")
            << developer << project
            << u"Nina can request changes and reads and see secret names, but only for secrets in "
               u"the project “shop”. The permission to see agents has no effect in this scope."_s;
        QTest::newRow("no folder")
            << QStringList{u"secret.approve"_s} << api::Scope{{u"secret_ref_prefix"_s, u"shop"_s}}
            << u"Nina can approve requests, but only for secrets that start with “shop”. “shop” "
               u"also matches longer names, such as “shop-2”. To match a folder, add a trailing "
               u"“/”. However, adding the slash excludes all secrets in azure-kv, gcp-sm and "
               u"vault-db. To "
               u"include them, keep the prefix and specify the store type."_s;
        QTest::newRow("no effect in a scope")
            << QStringList{u"audit.read"_s} << project
            << u"The permissions in “r” have no effect in this scope."_s;
        QTest::newRow("a type of environment")
            << QStringList{u"project.edit"_s} << api::Scope{{u"environment_type"_s, u"prod"_s}}
            << u"Nina can manage projects, but only for secrets in “Production” environments."_s;
        QTest::newRow("no permissions")
            << QStringList() << project << u"The “r” role has no permissions."_s;
        QTest::newRow("all") << model::allPermissions() << api::Scope()
                             << u"Nina can do everything, everywhere."_s;
        QTest::newRow("permission of a newer server")
            << QStringList{u"x.y"_s} << api::Scope() << u"Nina can use “x.y”, everywhere."_s;
    }

    void grantTextDescribesPermissionsAndScope()
    {
        QFETCH(QStringList, permissions);
        QFETCH(api::Scope, scope);
        QFETCH(QString, text);
        const api::Role role{.name = u"r"_s, .permissions = permissions};
        QCOMPARE(grantEffect(u"Nina"_s, role, scope, nameOf).text, text);
    }

    void emergencyRoleGrantIsDescribedAsWarning()
    {
        api::Role role{.name = u"on-call"_s, .workflowText = u"Alone."_s, .isEmergencyRole = true};
        QCOMPARE(grantEffect(u"Nina"_s, role, {}, nameOf),
                 (RuleEffect{u"Alone."_s, Tone::Warning}));
        role.permissions = QStringList{u"secret.approve"_s};
        QCOMPARE(grantEffect(u"Nina"_s, role, {}, nameOf),
                 (RuleEffect{u"Alone. Nina can approve requests, everywhere."_s, Tone::Warning}));
    }

    void grantOfApproverRoleWithoutPermissionsIsNotAWarning()
    {
        const api::Role role{.name = u"security"_s, .workflowText = u"Counts."_s};
        QCOMPARE(grantEffect(u"Nina"_s, role, {}, nameOf), (RuleEffect{u"Counts."_s, Tone::Info}));
    }

    void environmentWithoutTargetsShowsWarning()
    {
        api::Environment environment{.name = u"prod"_s};
        QCOMPARE(targetsEffect(environment).tone, Tone::Warning);
        environment.targets = {{.providerType = u"vault"_s, .secretRefPrefix = u"shop/"_s}};
        const RuleEffect effect = targetsEffect(environment);
        QCOMPARE(effect.tone, Tone::Info);
        QCOMPARE(effect.text, u"All requests for these secrets will be assigned to “prod”."_s);
    }
};

QTEST_GUILESS_MAIN(TestRuleEffect)
#include "tst_rule_effect.moc"
