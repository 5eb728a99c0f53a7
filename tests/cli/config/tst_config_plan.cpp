// Steps between two configurations, and configurations parsed from files.
#include "cli/config/config_grants.h"
#include "cli/config/config_plan.h"
#include "cli/config/spelling.h"
#include "cli/core/yaml_text.h"
#include "shared/codec/yaml_reader.h"

#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::cli;

namespace {

sb::core::Result<QJsonValue> jsonFromYaml(const QByteArray &yaml)
{
    const auto file = sb::codec::readYaml(yaml, sb::codec::YamlReading::Typed);
    return file ? sb::core::Result<QJsonValue>(file->value) : sb::core::failure(file);
}

ConfigDocument config(const QByteArray &yaml)
{
    const auto document = jsonFromYaml(yaml).andThen(configFrom);
    if (!document)
        qFatal("%s: %s", yaml.constData(), qPrintable(document.error().message));
    return *document;
}

ConfigPlan plannedFrom(const QByteArray &current, const QByteArray &wanted,
                       const PlanRules &rules = {})
{
    const ConfigDocument before = config(current);
    return planOf(before, spelledAsIn(before, config(wanted)), rules);
}

/// Returns the steps as `+ role a`, `~ workflow b`, `- policy c`. Faults replace them: `!role a`.
QStringList stepsOf(const QByteArray &current, const QByteArray &wanted,
                    const PlanRules &rules = {})
{
    const ConfigPlan plan = plannedFrom(current, wanted, rules);
    QStringList faults;
    for (const PlanFault &fault : plan.faults)
        faults.append(u"!"_s + titleOf(fault.object, fault.name).trimmed());
    QStringList lines;
    for (const ConfigStep &step : plan.steps)
        lines.append(linesOf(step).first());
    return faults.isEmpty() ? lines : faults;
}

const QByteArray twoShops = "projects: [{name: shop, environments: [{name: dev, targets: "
                            "[{provider_type: file, secret_ref_prefix: dev/}]}, {name: prod}]}]";

} // namespace

class TestConfigPlan : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void planContainsExpectedStepsInOrder_data()
    {
        QTest::addColumn<QByteArray>("current");
        QTest::addColumn<QByteArray>("wanted");
        QTest::addColumn<bool>("prune");
        QTest::addColumn<QStringList>("steps");
        const auto row = [](const char *what, const QByteArray &current, const QByteArray &wanted,
                            const QStringList &steps, bool prune = false) {
            QTest::newRow(what) << current << wanted << prune << steps;
        };
        row("nothing", "{}", "{}", {});
        row("new ones in order", "{}",
            "{policies: [{name: p, workflow: w}], projects: [{name: s, environments: [{name: "
            "e}]}], "
            "workflows: [{name: w, approver_role: r}], roles: [{name: r}]}",
            {u"+ role r"_s, u"+ workflow w"_s, u"+ project s"_s, u"+ environment s/e"_s,
             u"+ policy p"_s});
        row("order of permissions", "roles: [{name: r, permissions: [a, b]}]",
            "roles: [{name: r, permissions: [b, a]}]", {});
        row("accents written in another way",
            "{roles: [{name: caf\u00e9}], workflows: [{name: w\u00e9, approver_role: caf\u00e9}], "
            "policies: [{name: p, workflow: w\u00e9, selector: {project: \u00e9, environment: "
            "\u00e8}}], projects: [{name: \u00e9, environments: [{name: \u00e8}]}]}",
            "{roles: [{name: cafe\u0301}], workflows: [{name: we\u0301, approver_role: "
            "cafe\u0301}], "
            "policies: [{name: p, workflow: we\u0301, selector: {project: e\u0301, environment: "
            "e\u0300}}], projects: [{name: e\u0301, environments: [{name: e\u0300}]}]}",
            {}, true);
        row("two old names that look alike", "roles: [{name: \u00e9}, {name: e\u0301}]",
            "roles: [{name: e\u0301}]", {u"- role \u00e9"_s}, true);
        row("both ways in one file", "roles: [{name: \u00e9}]",
            "roles: [{name: \u00e9}, {name: e\u0301}]", {u"+ role e\u0301"_s});
        row("permissions", "roles: [{name: r, permissions: [a]}]",
            "roles: [{name: r, permissions: [b]}]", {u"~ role r"_s});
        row("what is left out has its default", "workflows: [{name: w, min_approvers: 3}]",
            "workflows: [{name: w}]", {u"~ workflow w"_s});
        row("the default moves", "workflows: [{name: a}, {name: b, is_default: true}]",
            "workflows: [{name: a, is_default: true}, {name: b}]",
            {u"~ workflow b"_s, u"~ workflow a"_s});
        row("the default moves to a new one", "workflows: [{name: b, is_default: true}]",
            "workflows: [{name: a, is_default: true}, {name: b}]",
            {u"~ workflow b"_s, u"+ workflow a"_s});
        row("switched off after the policies have left",
            "{workflows: [{name: a}, {name: b}], policies: [{name: p, workflow: a}]}",
            "{workflows: [{name: a, enabled: false}, {name: b}], policies: [{name: p, workflow: "
            "b}]}",
            {u"~ policy p"_s, u"~ workflow a"_s});
        row("switched off and more", "workflows: [{name: a}]",
            "workflows: [{name: a, enabled: false, min_approvers: 2}]",
            {u"~ workflow a"_s, u"~ workflow a"_s});
        row("order of targets",
            "projects: [{name: s, environments: [{name: e, targets: [{provider_type: file, "
            "secret_ref_prefix: a/}, {provider_type: file, secret_ref_prefix: b/}]}]}]",
            "projects: [{name: s, environments: [{name: e, targets: [{provider_type: file, "
            "secret_ref_prefix: b/}, {provider_type: file, secret_ref_prefix: a/}]}]}]",
            {});
        row("a location moves", twoShops,
            "projects: [{name: shop, environments: [{name: dev}, {name: prod, targets: "
            "[{provider_type: file, secret_ref_prefix: dev/}]}]}]",
            {u"~ environment shop/dev"_s, u"~ environment shop/prod"_s});
        row("archived", twoShops, QByteArray(twoShops).replace("shop,", "shop, status: archived,"),
            {u"~ project shop"_s});
        row("sections that are not there are left alone", "roles: [{name: r}]", "workflows: []", {},
            true);
        row("kept without prune", "roles: [{name: r}]", "roles: []", {});
        row("pruned in order",
            "{roles: [{name: r}], workflows: [{name: w, approver_role: r}], projects: [{name: s, "
            "environments: [{name: e}]}], policies: [{name: p, workflow: w}]}",
            "{roles: [], workflows: [], projects: [], policies: []}",
            {u"- policy p"_s, u"- environment s/e"_s, u"- project s (archived)"_s,
             u"- workflow w"_s, u"- role r"_s},
            true);
        row("archived once", "projects: [{name: s, status: archived}]", "projects: []", {}, true);
        row("mappings are what they say",
            "gitops_mappings: [{endpoint: e, application_name: a, selector: {environment: x}}]",
            "gitops_mappings: [{endpoint: e, application_name: a, selector: {environment: y}}]",
            {uR"(+ mapping a@e {"environment":"y"})"_s, uR"(- mapping a@e {"environment":"x"})"_s},
            true);
        row("GitOps is off", "{}",
            "gitops_mappings: [{endpoint: e, application_name: a, selector: {environment: y}}]",
            {u"!mapping"_s});
        row("fixed members",
            "{roles: [{name: r}], projects: [{name: s, environments: [{name: e}]}]}",
            "{roles: [{name: r, description: x}], projects: [{name: s, owner_team_id: x, "
            "environments: [{name: e, type: prod}]}]}",
            {u"!project s"_s});
        row("another description", "roles: [{name: r}]", "roles: [{name: r, description: x}]",
            {u"~ role r"_s});
        row("another type", "projects: [{name: s, environments: [{name: e}]}]",
            "projects: [{name: s, environments: [{name: e, type: prod}]}]",
            {u"~ environment s/e"_s});
        row("production without a type",
            "projects: [{name: s, environments: [{name: e, type: prod}]}]",
            "projects: [{name: s, environments: [{name: e}]}]", {u"!environment s/e"_s});
        row("names that lead nowhere", "{}",
            "{workflows: [{name: w, approver_role: r}], policies: [{name: p, workflow: x}, {name: "
            "q, "
            "workflow: w, selector: {project: y}}]}",
            {u"!workflow w"_s, u"!policy p"_s, u"!policy q"_s});
        row("locations change places",
            "projects: [{name: s, environments: [{name: a, targets: [{provider_type: file, "
            "secret_ref_prefix: a/}]}, {name: b, targets: [{provider_type: file, "
            "secret_ref_prefix: b/}]}]}]",
            "projects: [{name: s, environments: [{name: a, targets: [{provider_type: file, "
            "secret_ref_prefix: b/}]}, {name: b, targets: [{provider_type: file, "
            "secret_ref_prefix: a/}]}]}]",
            {u"~ environment s/b"_s, u"~ environment s/a"_s, u"~ environment s/b"_s});
        row("a location of two", twoShops,
            "projects: [{name: shop, environments: [{name: dev, targets: [{provider_type: file, "
            "secret_ref_prefix: x/}]}, {name: prod, targets: [{provider_type: file, "
            "secret_ref_prefix: x/}]}]}]",
            {u"!environment shop/prod"_s});
        row("an environment gets another name", twoShops,
            "projects: [{name: shop, environments: [{name: development, targets: [{provider_type: "
            "file, secret_ref_prefix: dev/}]}, {name: prod}]}]",
            {u"~ environment shop/dev"_s, u"+ environment shop/development"_s,
             u"- environment shop/dev"_s},
            true);
        row("slashes in names", "projects: [{name: a/b, environments: [{name: c}]}, {name: a}]",
            "projects: [{name: a/b, environments: [{name: c}]}, {name: a, environments: [{name: "
            "b/c}]}]",
            {u"+ environment a/b/c"_s});
        row("white space around", "roles: [{name: r, description: x}]",
            "roles: [{name: r, description: \"x\\n\"}]", {});
        row("letters of addresses",
            "workflows: [{name: w, notification_channels: ['email:a@b.c']}]",
            "workflows: [{name: w, notification_channels: ['email:A@B.c ']}]", {});
        row("hidden addresses",
            "workflows: [{name: w, notification_channels: ['email:a@b.c', 'slack:https://h/…', "
            "'webhook:https://i/…']}]",
            "workflows: [{name: w, notification_channels: ['webhook:https://i/1', "
            "'slack:https://h/2', 'email:a@b.c']}]",
            {});
        row("another hidden host",
            "workflows: [{name: w, notification_channels: ['slack:https://h/…']}]",
            "workflows: [{name: w, notification_channels: ['slack:https://i/1']}]",
            {u"~ workflow w"_s});
        row("order of channels",
            "workflows: [{name: w, notification_channels: ['email:a@b.c', 'email:d@e.f']}]",
            "workflows: [{name: w, notification_channels: ['email:d@e.f', 'email:a@b.c']}]", {});
        row("words in any letters", "projects: [{name: s, environments: [{name: e, type: prod}]}]",
            "projects: [{name: s, status: Active, environments: [{name: e, type: PROD}]}]", {});
        row("other spellings of numbers", "workflows: [{name: '007', min_approvers: 2}]",
            "workflows: [{name: 007, min_approvers: +2, request_ttl_seconds: 0x127500}]", {});
        row("a workflow that policies use",
            "{workflows: [{name: v}, {name: w}], policies: [{name: p, workflow: v}]}",
            "workflows: [{name: w}]", {u"!workflow v"_s}, true);
        row("a workflow that is switched off",
            "{workflows: [{name: w}], policies: [{name: p, workflow: w}]}",
            "workflows: [{name: w, enabled: false}]", {u"!workflow w"_s});
        row("a role whose people approve",
            "{roles: [{name: r}], workflows: [{name: w, approver_role: r}]}", "roles: []",
            {u"!role r"_s}, true);
        row("a second default", "workflows: [{name: standard, is_default: true}]",
            "workflows: [{name: w, is_default: true}]", {u"!workflow w"_s});
        row("two defaults", "{}",
            "workflows: [{name: v, is_default: true}, {name: w, is_default: true}]",
            {u"!workflow w"_s});
        const QByteArray held = "roles: [{name: r}, {name: s}]\n"
                                "grants: [{role: r, users: [a@x, me@x]}, {role: s, users: [b@x]}]";
        row("a new grant and an old one", held, "grants: [{role: r, users: [A@x, c@x]}]",
            {u"+ grant r to c@x"_s});
        row("grants of a new role", held,
            "{roles: [{name: t}], grants: [{role: t, users: [a@x], scope: {environment: e}}]}",
            {u"+ role t"_s, u"+ grant t to a@x (environment e)"_s});
        row("another scope is another grant", held,
            "grants: [{role: r, users: [a@x, me@x], scope: {environment: e}}, {role: s, users: "
            "[b@x]}]",
            {u"+ grant r to a@x (environment e)"_s, u"+ grant r to me@x (environment e)"_s,
             u"- grant r to a@x"_s, u"- grant r to me@x"_s},
            true);
        row("no section of grants", held, "roles: [{name: r}, {name: s}]", {}, true);
        row("own grants go last", held, "grants: []",
            {u"- grant r to a@x"_s, u"- grant s to b@x"_s, u"- grant r to me@x"_s}, true);
        row("grants end with their role", held, "{roles: [{name: r}], grants: []}",
            {u"- role s"_s, u"- grant r to a@x"_s, u"- grant r to me@x"_s}, true);
        row("a grant of a role that goes", held,
            "{roles: [{name: r}], grants: [{role: s, users: [b@x]}]}", {u"!role s"_s}, true);
        row("grants that lead nowhere", held,
            "grants: [{role: t, users: [a@x]}, {role: r, users: [a@x], scope: {project: p}}]",
            {u"!grant r to a@x (project p)"_s, u"!grant t to a@x"_s});
        const QByteArray groups = "roles: [{name: r}, {name: s}]\n"
                                  "group_roles: [{role: r, groups: [Leads, ops]}]";
        row("roles of groups", groups, "group_roles: [{role: r, groups: [Leads, leads]}]",
            {u"+ group role r to leads"_s, u"- group role r to ops"_s}, true);
        row("roles of groups end with their role", groups,
            "{roles: [{name: s}], group_roles: [{role: s, groups: [ops]}]}",
            {u"+ group role s to ops"_s, u"- role r"_s}, true);
        row("a role that a group of the file has", groups,
            "{roles: [{name: s}], group_roles: [{role: r, groups: [ops]}]}", {u"!role r"_s}, true);
        row("grants that the caller may not read", "roles: [{name: r}]",
            "grants: [{role: r, users: [a@x]}]", {}, true);
        row("a location of one that is not in the file", twoShops,
            "projects: [{name: new, environments: [{name: e, targets: [{provider_type: file, "
            "secret_ref_prefix: dev/}]}]}]",
            {u"!environment shop/dev"_s});
    }

    void planContainsExpectedStepsInOrder()
    {
        QFETCH(const QByteArray, current);
        QFETCH(const QByteArray, wanted);
        QFETCH(const bool, prune);
        QFETCH(const QStringList, steps);
        QCOMPARE(stepsOf(current, wanted, {.prunes = prune, .caller = u"me@x"_s}), steps);
    }

    void pruneKeepsSystemObjects()
    {
        QCOMPARE(stepsOf("roles: [{name: admin}, {name: r}]", "roles: []",
                         {.prunes = true, .kept = {u"role:admin"_s}}),
                 QStringList{u"- role r"_s});
    }

    void updateStepShowsOldAndNewValues()
    {
        const auto steps =
            plannedFrom("workflows: [{name: w}]",
                        "workflows: [{name: w, min_approvers: 2, description: strict}]")
                .steps;
        QCOMPARE(steps.size(), std::size_t{1});
        QCOMPARE(linesOf(steps.front()),
                 (QStringList{u"~ workflow w"_s, u"    description: \"\" → strict"_s,
                              u"    min_approvers: 1 → 2"_s}));
    }

    void createStepOmitsDefaultValues()
    {
        QStringList lines;
        for (const ConfigStep &step :
             plannedFrom("{}",
                         "{workflows: [{name: w, min_approvers: 2, enabled: true}], projects: "
                         "[{name: s, environments: [{name: e, targets: [{provider_type: file, "
                         "secret_ref_prefix: a/}]}]}]}")
                 .steps)
            lines += linesOf(step);
        QCOMPARE(lines,
                 (QStringList{
                     u"+ workflow w"_s, u"    min_approvers: 2"_s, u"+ project s"_s,
                     u"+ environment s/e"_s,
                     uR"(    targets: [{"provider_type":"file","secret_ref_prefix":"a/"}])"_s}));
    }

    /// A reader of the log could otherwise post to the webhooks.
    void hidesWebhookUrls()
    {
        const auto steps =
            plannedFrom(
                "workflows: [{name: w, notification_channels: ['slack:https://h.example/T1']}]",
                "workflows: [{name: w, notification_channels: ['slack:https://h.example/T2', "
                "'email:a@b.c']}, {name: x, notification_channels: "
                "['webhook:https://h.example/T3']}]")
                .steps;
        QCOMPARE(steps.size(), std::size_t{2});
        const QString lines = (linesOf(steps.front()) + linesOf(steps.back())).join(u'\n');
        QVERIFY2(!lines.contains(u"/T"_s), qPrintable(lines));
        // The server needs the whole address.
        QVERIFY(steps.front()
                    .after.value("notification_channels"_L1)
                    .toArray()
                    .contains(u"slack:https://h.example/T2"_s));
        const QByteArray json = QJsonDocument(jsonOf(steps.front())).toJson();
        QVERIFY2(!json.contains("/T") && json.contains("h.example"), json.constData());
        QVERIFY2(lines.contains(u"slack:https://h.example/…\"] → [\"email:a@b.c\""_s),
                 qPrintable(lines));
    }

    void documentRoundTripsThroughYaml()
    {
        const ConfigDocument document =
            config("{roles: [{name: r, permissions: [a]}], workflows: [{name: w, enabled: false}], "
                   "policies: [{name: p, workflow: w, selector: {environment: 'true'}}], projects: "
                   "[{name: '12', environments: [{name: e, targets: [{provider_type: file, "
                   "secret_ref_prefix: ''}]}]}], grants: [{role: r, users: [a@x]}, {role: r, "
                   "users: [a@x, b@x], scope: {project: '12'}}]}");
        const auto again = jsonFromYaml(yamlFrom(fileFrom(document))).andThen(configFrom);
        QVERIFY(again);
        QVERIFY(*again == document);
        QCOMPARE(grantSection(grantsByName(*document.grants)), *document.grants);
    }

    void invalidFileIsRejectedWithErrorLocation_data()
    {
        QTest::addColumn<QByteArray>("yaml");
        QTest::addColumn<QString>("pointer");
        const auto row = [](const QByteArray &yaml, const QString &pointer) {
            QTest::newRow(yaml.constData()) << yaml << pointer;
        };
        row("", {});
        row("[]", {});
        row("roles: {}", u"/roles"_s);
        row("rolls: []", u"/rolls"_s);
        row("roles: [x]", u"/roles/0"_s);
        row("roles: [{}]", u"/roles/0/name"_s);
        row("roles: [{name: 1}]", u"/roles/0/name"_s);
        row("grants: [{role: a}]", u"/grants/0/users"_s);
        row("grants: [{role: a, users: a@x}]", u"/grants/0/users"_s);
        row("grants: [{role: a, users: [a@x], scope: {type: patch}}]", u"/grants/0/scope/type"_s);
        row("roles: [{name: a, permission: [b]}]", u"/roles/0/permission"_s);
        row("roles: [{name: a, permissions: b}]", u"/roles/0/permissions"_s);
        row("roles: [{name: a, permissions: [1]}]", u"/roles/0/permissions"_s);
        row("workflows: [{name: a, enabled: yes}]", u"/workflows/0/enabled"_s);
        row("workflows: [{name: a, min_approvers: two}]", u"/workflows/0/min_approvers"_s);
        row("workflows: [{name: a, min_approvers: 1.5}]", u"/workflows/0/min_approvers"_s);
        row("policies:", u"/policies"_s);
        row("roles: [{name: a, description: }]", u"/roles/0/description"_s);
        row("projects: [{name: a, status: gone}]", u"/projects/0/status"_s);
        row("projects: [{name: a, environments: [{name: b, type: production}]}]",
            u"/projects/0/environments/0/type"_s);
        row("policies: [{name: a}]", u"/policies/0/workflow"_s);
        row("policies: [{name: a, workflow: b, selector: {type: 1}}]", u"/policies/0/selector"_s);
        row("policies: [{name: a, workflow: b, selector: {type: write}}]",
            u"/policies/0/selector/type"_s);
        row("policies: [{name: a, workflow: b, selector: {enviroment: prod}}]",
            u"/policies/0/selector/enviroment"_s);
        row("projects: [{name: a, environments: [{type: prod}]}]",
            u"/projects/0/environments/0/name"_s);
        row("projects: [{name: a, environments: [{name: b, targets: [{provider_type: file}]}]}]",
            u"/projects/0/environments/0/targets/0/secret_ref_prefix"_s);
    }

    void invalidFileIsRejectedWithErrorLocation()
    {
        QFETCH(const QByteArray, yaml);
        QFETCH(const QString, pointer);
        const auto document = jsonFromYaml(yaml).andThen(configFrom);
        QVERIFY(!document);
        if (!pointer.isEmpty()) {
            QCOMPARE(document.error().details.size(), std::size_t{1});
            QCOMPARE(document.error().details.front().pointer, pointer);
        }
    }
};

QTEST_GUILESS_MAIN(TestConfigPlan)
#include "tst_config_plan.moc"
