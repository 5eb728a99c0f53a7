// Export and apply of the configuration against a real server. An export can be applied, and
// applying it again changes nothing.
#include "tests/cli/sbctl_fixture.h"
#include "tests/support/programs/terminal.h"
#include "tests/support/services/postgres_fixture.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::SbctlFixture;
using test::SbctlRun;

namespace {

const QByteArray shopFile = R"(
roles:
  - name: shop-approver
    permissions: [secret.approve, secret.list]
workflows:
  - name: strict
    description: two of the shop
    min_approvers: 2
    approver_role: shop-approver
projects:
  - name: shop
    environments:
      - name: dev
        type: dev
      - name: prod
        type: prod
        targets:
          - provider_type: file
            secret_ref_prefix: prod/
policies:
  - name: production
    workflow: strict
    priority: 300
    selector:
      project: shop
      environment: prod
)";

} // namespace

class TestSbctlConfig : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<SbctlFixture>();
        for (const QString &role : {u"admin"_s, u"developer"_s})
            m_fixture->login(role);
    }

    /// Removes everything that the function has added.
    void cleanup()
    {
        m_fixture->variables.clear();
        test::runSql(test::PostgresFixture::ownerUrl(m_fixture->programs.databaseUrl()),
                     "DELETE FROM gitops_app_mappings; DELETE FROM argocd_endpoints;"
                     "DELETE FROM user_roles WHERE jsonb_exists(scope, 'environment_type');"
                     "DELETE FROM policy_rules WHERE NOT is_system;"
                     "DELETE FROM workflow_definitions WHERE NOT is_system;"
                     "DELETE FROM stores WHERE name = 'disk'; DELETE FROM projects; DELETE FROM "
                     "roles WHERE NOT is_system;"
                     "DELETE FROM users WHERE email LIKE '%@example.org'");
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void exportMatchesCurrentConfiguration();
    void applyIsIdempotent();
    void applyUpdatesAndPrunesObjects();
    void environmentTypesAreAppliedAndExported();
    void gitopsMappingsAreAppliedAndPruned();
    void grantsAreValidatedAppliedAndPruned();
    void groupRolesAreAppliedAndPruned();
    void serviceAccountCanDiffAndApplyWithTokenFile();
    void applyRequiresConfirmation();
    void applyDoesNotOverwriteConcurrentChange();
    void applySavesAllChangesOrNone();
    void movingTargetBetweenProdEnvironmentsIsNotWeakening();
    void applyListsPendingRequestsThatNeedACorrection();
    void diffReportsErrorsThatServerWouldReject();
    void reportsMissingPermissions();
    void warnsAboutSuspiciousSettings();
    void exampleFromManualAppliesCleanly();
    void multipleFilesAreMergedAndDuplicatesRejected();
    void jsonOutputListsChangesErrorsAndWarnings();
    void invalidOrMissingFilesAreRejected();

private:
    SbctlRun with(const QByteArray &file, const QStringList &arguments,
                  const QString &person = u"admin"_s)
    {
        return m_fixture->run(person, arguments + QStringList{u"-f"_s, u"-"_s}, file);
    }

    SbctlRun apply(const QByteArray &file, const QStringList &more = {})
    {
        return with(file, QStringList{u"apply"_s, u"--yes"_s} + more);
    }

    QByteArray exported() { return m_fixture->run(u"admin"_s, {u"export"_s, u"--grants"_s}).out; }

    /// Returns the exit code and the messages of `diff`.
    QByteArray foundIn(const QByteArray &file, const QStringList &more = {},
                       const QString &person = u"admin"_s)
    {
        const SbctlRun found = with(file, QStringList{u"diff"_s} + more, person);
        return QByteArray::number(found.exitCode) + ' ' + found.error;
    }

    /// The server works out effects only for the stores that it has.
    void connectStore()
    {
        test::runSql(test::PostgresFixture::ownerUrl(m_fixture->programs.databaseUrl()),
                     "INSERT INTO stores (provider_type, name) VALUES ('file', 'disk')");
    }

    /// Runs commands that must succeed.
    void prepare(const std::vector<QStringList> &commands)
    {
        for (const QStringList &words : commands) {
            const SbctlRun done = m_fixture->run(u"admin"_s, words);
            if (done.exitCode != 0)
                qFatal("%s: %s", qPrintable(words.join(u' ')), done.error.constData());
        }
    }

    std::unique_ptr<SbctlFixture> m_fixture;
};

void TestSbctlConfig::exportMatchesCurrentConfiguration()
{
    const QByteArray file = exported();
    for (const char *text : {"name: admin", "name: standard", "is_default: true",
                             "match-all (system default)", "workflow: standard"})
        QVERIFY2(file.contains(text), file.constData());
    const SbctlRun same = with(file, {u"diff"_s});
    QVERIFY2(same.exitCode == 0, same.error.constData());
    QCOMPARE(same.out, "nothing to do\n"_ba);
    // Pruning to the current state deletes nothing. JSON is accepted too.
    const SbctlRun json = m_fixture->run(u"admin"_s, {u"export"_s, u"-o"_s, u"json"_s});
    QVERIFY(json.json().toObject().contains(u"policies"_s));
    QCOMPARE(apply(json.out, {u"--prune"_s}).out, "nothing to do\n"_ba);
    // Another server may lack the users, so grants are exported only on request.
    QVERIFY(file.contains("\ngrants:"));
    for (const QString &person : {u"admin"_s, u"developer"_s}) {
        const SbctlRun without = m_fixture->run(person, {u"export"_s});
        QCOMPARE(without.exitCode, 0);
        QVERIFY(without.out.contains("name: admin") && !without.out.contains("grants:"));
    }
    const SbctlRun refused = m_fixture->run(u"developer"_s, {u"export"_s, u"--grants"_s});
    QCOMPARE(refused.exitCode, 4);
    QVERIFY2(refused.out.isEmpty() && refused.error.contains("user.edit"),
             refused.error.constData());
}

void TestSbctlConfig::applyIsIdempotent()
{
    const SbctlRun planned = with(shopFile, {u"diff"_s});
    QCOMPARE(planned.exitCode, 1);
    for (const char *line :
         {"+ role shop-approver", "+ workflow strict", "    approver_role: shop-approver",
          "+ project shop", "+ environment shop/prod", "+ policy production", "    priority: 300"})
        QVERIFY2(planned.out.contains(line), planned.out.constData());
    QVERIFY(!exported().contains("shop"));

    const SbctlRun applied = apply(shopFile);
    QVERIFY2(applied.exitCode == 0, applied.error.constData());
    const SbctlRun again = apply(shopFile);
    QVERIFY2(again.exitCode == 0, again.error.constData());
    QCOMPARE(again.out, "nothing to do\n"_ba);

    // The server confirms the applied configuration.
    const SbctlRun simulated = m_fixture->run(
        u"admin"_s, {u"policy"_s, u"simulate"_s, u"file"_s, u"prod/db"_s, u"-o"_s, u"json"_s});
    const QJsonObject explanation = simulated.json().toObject();
    QCOMPARE(explanation.value("policy"_L1).toObject().value("name"_L1).toString(),
             u"production"_s);
    QCOMPARE(explanation.value("workflow"_L1).toObject().value("approver_role_name"_L1).toString(),
             u"shop-approver"_s);
    // The export equals the applied file.
    QCOMPARE(with(exported(), {u"diff"_s}).out, "nothing to do\n"_ba);
}

void TestSbctlConfig::applyUpdatesAndPrunesObjects()
{
    QCOMPARE(apply(shopFile).exitCode, 0);
    QByteArray changed = shopFile;
    changed.replace("min_approvers: 2", "min_approvers: 3")
        .replace("[secret.approve, secret.list]", "[secret.approve]")
        .replace("secret_ref_prefix: prod/", "secret_ref_prefix: live/")
        .replace("priority: 300", "priority: 301")
        .replace("name: shop\n", "name: shop\n    status: archived\n");
    const SbctlRun updated = apply(changed, {u"--weaken"_s});
    QVERIFY2(updated.exitCode == 0, updated.error.constData());
    QVERIFY2(updated.out.contains("    min_approvers: 2 → 3"), updated.out.constData());
    QCOMPARE(apply(changed).out, "nothing to do\n"_ba);
    changed.replace("[secret.approve]", "[secret.list]\n    description: Only lists");
    QCOMPARE(apply(changed).exitCode, 0);
    QVERIFY(exported().contains("Only lists"));
    QCOMPARE(apply(changed).out, "nothing to do\n"_ba);

    // Only --prune deletes, and only in sections that the file contains.
    QCOMPARE(apply("{policies: [], projects: []}").out, "nothing to do\n"_ba);
    const SbctlRun pruned = apply("{policies: [], projects: []}", {u"--prune"_s, u"--weaken"_s});
    QVERIFY2(pruned.exitCode == 0, pruned.error.constData());
    QVERIFY(pruned.out.contains("- policy production"));
    QVERIFY(!pruned.out.contains("match-all"));
    QVERIFY(!pruned.out.contains("strict"));
    QVERIFY(exported().contains("strict"));
    const SbctlRun rest = apply("{workflows: [], roles: []}", {u"--prune"_s});
    QVERIFY2(rest.exitCode == 0, rest.error.constData());
    const QByteArray left = exported();
    QVERIFY(!left.contains("strict") && !left.contains("shop-approver"));
    QVERIFY(left.contains("standard") && left.contains("name: admin"));
}

void TestSbctlConfig::environmentTypesAreAppliedAndExported()
{
    QCOMPARE(apply("projects: [{name: shop, environments: [{name: live}]}]").exitCode, 0);
    const QByteArray production =
        "projects: [{name: shop, environments: [{name: live, type: prod, targets: "
        "[{provider_type: file, secret_ref_prefix: live/}]}]}]\n";
    const SbctlRun bare = with(production, {u"diff"_s});
    QVERIFY2(bare.error.contains("No rule covers production in “shop/live”"),
             bare.error.constData());
    const QByteArray file =
        production +
        "policies: [{name: production, workflow: standard, selector: {environment_type: prod}}]\n"
        "grants: [{role: approver, users: [developer@secret-broker.dev], scope: {environment_type: "
        "prod}}]\n";
    const SbctlRun applied = apply(file);
    QVERIFY2(applied.exitCode == 0, applied.error.constData());
    QCOMPARE(exported().count("environment_type: prod"), 2);
    QCOMPARE(with(file, {u"diff"_s}).exitCode, 0);
    QCOMPARE(apply("projects: [{name: shop, environments: [{name: live, type: uat}]}]").exitCode,
             0);
    QVERIFY(exported().contains("type: uat") && !exported().contains("live/"));
}

void TestSbctlConfig::gitopsMappingsAreAppliedAndPruned()
{
    const QByteArray file = R"(
projects:
  - name: shop
gitops_mappings:
  - endpoint: main
    application_name: web
    project_name: payments
    selector:
      project: shop
      secret_ref_prefix: web/
)";
    const SbctlRun lost = apply(file);
    QCOMPARE(lost.exitCode, 2);
    QVERIFY2(lost.error.contains("standard input:5: mapping “web@main ") &&
                 lost.error.contains("There is no Argo CD server “main”."),
             lost.error.constData());
    const SbctlRun added = m_fixture->run(
        u"admin"_s,
        {u"argocd"_s, u"add"_s, u"main"_s, u"https://argocd.example.org"_s, u"--token-stdin"_s},
        "token\n");
    QVERIFY2(added.exitCode == 0, added.error.constData());
    const SbctlRun applied = apply(file);
    QVERIFY2(applied.exitCode == 0, applied.error.constData());
    QCOMPARE(apply(file).out, "nothing to do\n"_ba);
    QCOMPARE(with(exported(), {u"diff"_s}).out, "nothing to do\n"_ba);
    const SbctlRun pruned = apply("gitops_mappings: []", {u"--prune"_s});
    QVERIFY2(pruned.exitCode == 0, pruned.error.constData());
    QVERIFY(!exported().contains("application_name"));
}

void TestSbctlConfig::grantsAreValidatedAppliedAndPruned()
{
    const QByteArray file = R"(projects: [{name: shop}]
roles: [{name: shop-approver, permissions: [secret.approve]}]
grants:
  - role: shop-approver
    users:
      - ann@example.org
      - Ben@Example.org
  - role: auditor
    users: [ann@example.org]
    scope: {project: shop}
)";
    const QByteArray before = exported();
    prepare({{u"user"_s, u"add"_s, u"ann@example.org"_s}});
    const QByteArray unknown = foundIn(file);
    QVERIFY2(unknown.startsWith("2 sbctl: standard input:7: grant “shop-approver to "
                                "ben@example.org”: User “ben@example.org” not found.\n"),
             unknown.constData());
    QVERIFY(foundIn(QByteArray(file).replace("ann@", "anne@"))
                .contains("User “anne@example.org” not found. Did you mean “ann@example.org”?"));
    prepare({{u"user"_s, u"add"_s, u"ben@example.org"_s}});
    const SbctlRun applied = apply(file);
    QVERIFY2(applied.exitCode == 0, applied.error.constData());
    QVERIFY2(applied.out.contains("+ grant shop-approver to ben@example.org\n") &&
                 applied.out.contains("+ grant auditor to ann@example.org (project shop)\n"),
             applied.out.constData());
    QCOMPARE(apply(file).out, "nothing to do\n"_ba);
    QCOMPARE(apply(exported(), {u"--prune"_s}).out, "nothing to do\n"_ba);

    // Without the section, all grants stay.
    QCOMPARE(apply("roles: [{name: shop-approver, permissions: [secret.approve]}]").out,
             "nothing to do\n"_ba);
    // The last administrator cannot be removed.
    const QByteArray nobody = foundIn("grants: []", {u"--prune"_s});
    QVERIFY2(nobody.startsWith("2 sbctl: grant “admin to admin@secret-broker.dev”: "),
             nobody.constData());
    const SbctlRun pruned =
        apply("grants: [{role: admin, users: [admin@secret-broker.dev]}]", {u"--prune"_s});
    QVERIFY2(pruned.exitCode == 0, pruned.error.constData());
    QVERIFY(pruned.out.contains("- grant shop-approver to ann@example.org\n"));
    QVERIFY(!exported().contains("ann@example.org"));
    QCOMPARE(apply(before).exitCode, 0);
    QVERIFY(exported().contains("developer@secret-broker.dev"));
}

void TestSbctlConfig::groupRolesAreAppliedAndPruned()
{
    const QByteArray file = "group_roles: [{role: approver, groups: [leads]}]";
    const SbctlRun applied = apply(file);
    QVERIFY2(applied.exitCode == 0, applied.error.constData());
    QCOMPARE(with(file, {u"diff"_s}).exitCode, 0);
    QCOMPARE(apply("group_roles: []", {u"--prune"_s}).exitCode, 0);
    QCOMPARE(with(file, {u"diff"_s}).exitCode, 1);
}

void TestSbctlConfig::serviceAccountCanDiffAndApplyWithTokenFile()
{
    QTemporaryDir dir;
    const QString token = dir.filePath(u"token"_s);
    prepare(
        {{u"user"_s, u"add"_s, u"ci@example.org"_s, u"--service"_s},
         {u"grant"_s, u"add"_s, u"ci@example.org"_s, u"admin"_s},
         {u"token"_s, u"create"_s, u"ci@example.org"_s, u"pipeline"_s, u"--token-file"_s, token}});
    QCOMPARE(with(shopFile, {u"diff"_s}, u"pipeline"_s).exitCode, 3);
    m_fixture->variables[u"SB_TOKEN_FILE"_s] = token;
    QCOMPARE(with(shopFile, {u"diff"_s}, u"pipeline"_s).exitCode, 1);
    const SbctlRun applied = with(shopFile, {u"apply"_s, u"--yes"_s}, u"pipeline"_s);
    QVERIFY2(applied.exitCode == 0, applied.error.constData());
    QCOMPARE(with(shopFile, {u"diff"_s}, u"pipeline"_s).exitCode, 0);

    // API tokens grant nothing. Everything else is applied.
    QByteArray more = shopFile + "grants: [{role: shop-approver, users: [ci@example.org]}]\n";
    more.replace("min_approvers: 2", "min_approvers: 1");
    const QByteArray refusal = "Not allowed: grant shop-approver to ci@example.org. API "
                               "tokens cannot grant permissions.\n";
    const SbctlRun diff = with(more, {u"diff"_s}, u"pipeline"_s);
    QCOMPARE(diff.exitCode, 1);
    QVERIFY2(diff.error.contains(refusal), diff.error.constData());
    const SbctlRun partly = with(more, {u"apply"_s, u"--yes"_s, u"--weaken"_s}, u"pipeline"_s);
    QCOMPARE(partly.exitCode, 4);
    QVERIFY2(partly.error.contains(refusal) && partly.error.contains("All other changes"),
             partly.error.constData());
    const SbctlRun rest = with(more, {u"diff"_s}, u"pipeline"_s);
    QCOMPARE(rest.out, "+ grant shop-approver to ci@example.org\n"_ba);
    QCOMPARE(with(more, {u"apply"_s, u"--yes"_s}, u"pipeline"_s).exitCode, 4);
    // Neither do they add permissions to a role that somebody holds.
    m_fixture->variables.clear();
    QCOMPARE(apply(more).exitCode, 0);
    m_fixture->variables[u"SB_TOKEN_FILE"_s] = token;
    more.replace("[secret.approve, secret.list]", "[secret.approve, agent.list]")
        .replace("min_approvers: 1", "min_approvers: 2");
    const SbctlRun wider = with(more, {u"apply"_s, u"--yes"_s}, u"pipeline"_s);
    QCOMPARE(wider.exitCode, 4);
    QVERIFY2(wider.error.contains("Not allowed: role shop-approver. API tokens"),
             wider.error.constData());
    QVERIFY2(wider.out.endsWith("\n\n~ workflow strict\n"), wider.out.constData());

    const SbctlRun whoami = m_fixture->run(u"pipeline"_s, {u"whoami"_s});
    QVERIFY2(whoami.out.contains("ci@example.org"), whoami.out.constData());
    QCOMPARE(
        m_fixture->run(u"pipeline"_s, {u"audit"_s, u"export"_s, u"--limit"_s, u"1"_s}).exitCode, 0);
    // SB_TOKEN_FILE is not a login session, so there is nothing to end.
    QCOMPARE(m_fixture->run(u"pipeline"_s, {u"logout"_s}).exitCode, 2);
    // Other users could read the token.
    QVERIFY(QFile::setPermissions(token, QFile::ReadOwner | QFile::ReadOther));
    const SbctlRun open = m_fixture->run(u"pipeline"_s, {u"whoami"_s});
    QCOMPARE(open.exitCode, 3);
    QVERIFY2(open.error.contains("SB_TOKEN_FILE") && open.error.contains("chmod 600"),
             open.error.constData());
}

void TestSbctlConfig::applyRequiresConfirmation()
{
    const SbctlRun unasked = with(shopFile, {u"apply"_s});
    QCOMPARE(unasked.exitCode, 6);
    QVERIFY(unasked.out.contains("+ policy production"));
    QVERIFY(unasked.error.contains("--yes"));
    QVERIFY(!exported().contains("production"));
}

/// Another user changes the workflow while the plan waits for the answer.
void TestSbctlConfig::applyDoesNotOverwriteConcurrentChange()
{
    QCOMPARE(apply("workflows: [{name: strict, min_approvers: 2}]").exitCode, 0);
    QTemporaryDir folder;
    QFile file(folder.filePath(u"w.yaml"_s));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write("workflows: [{name: strict, min_approvers: 3}]");
    file.close();
    const auto applied = [&](const QByteArray &typedAnswer) {
        test::Terminal terminal(test::programPath(u"sbctl"_s),
                                {u"apply"_s, u"-f"_s, file.fileName()},
                                m_fixture->environmentOf(u"admin"_s));
        if (!terminal.has("[y/N]"))
            return -1;
        prepare({{u"workflow"_s, u"update"_s, u"strict"_s, u"--min-approvers"_s, u"5"_s}});
        terminal.type(typedAnswer);
        return terminal.exitCode();
    };
    QCOMPARE(applied("y\n"), 6);
    QVERIFY(exported().contains("min_approvers: 5"));
    // The next plan shows the other change. No answer is a no.
    QCOMPARE(applied("\n"), 1);
    QVERIFY(exported().contains("min_approvers: 5"));
}

/// Each time, somebody changes the rules while the plan waits for the answer.
void TestSbctlConfig::applySavesAllChangesOrNone()
{
    QTemporaryDir folder;
    QFile file(folder.filePath(u"w.yaml"_s));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write("{roles: [{name: first}], workflows: [{name: second, min_approvers: 2}], policies: "
               "[{name: third, workflow: second, selector: {provider_type: file}}]}");
    file.close();
    connectStore();
    const auto applied = [&](const std::vector<QStringList> &meanwhile) {
        test::Terminal terminal(test::programPath(u"sbctl"_s),
                                {u"apply"_s, u"-f"_s, file.fileName()},
                                m_fixture->environmentOf(u"admin"_s));
        if (terminal.has("[y/N]"))
            prepare(meanwhile);
        terminal.type("y\n");
        const QByteArray code = QByteArray::number(terminal.exitCode());
        return QByteArray(code + ' ' + terminal.shown());
    };
    QByteArray shown = applied({{u"workflow"_s, u"create"_s, u"second"_s}});
    QVERIFY2(shown.startsWith("6 ") && shown.contains("Stopped at workflow second.") &&
                 shown.contains("Nothing was changed."),
             shown.constData());
    QVERIFY(!exported().contains("first"));

    shown = applied({{u"workflow"_s, u"create"_s, u"strict"_s, u"--min-approvers"_s, u"3"_s},
                     {u"policy"_s, u"create"_s, u"strict"_s, u"--workflow"_s, u"strict"_s,
                      u"--priority"_s, u"50"_s}});
    QVERIFY2(shown.startsWith("8 ") && shown.contains("These changes weaken rules."),
             shown.constData());
    QVERIFY(!exported().contains("first"));

    prepare({{u"policy"_s, u"delete"_s, u"strict"_s, u"--yes"_s}});
    shown = applied({});
    QVERIFY2(shown.startsWith("0 ") && shown.count("+ role first") == 1 &&
                 shown.contains("Saved 3 changes."),
             shown.constData());
}

void TestSbctlConfig::movingTargetBetweenProdEnvironmentsIsNotWeakening()
{
    const auto fileWith = [](const QByteArray &owner, const QByteArray &other) -> QByteArray {
        return "workflows: [{name: two, min_approvers: 2}]\n"
               "policies: [{name: production, workflow: two, selector: {environment_type: prod}}]\n"
               "projects: [{name: shop, environments: [{name: " +
               other + ", type: prod}, {name: " + owner +
               ", type: prod, targets: [{provider_type: file, secret_ref_prefix: shop/}]}]}]\n";
    };
    const auto weakenings = [&] {
        return m_fixture->runLine(u"admin"_s, u"audit export --action protection.weaken"_s).out;
    };
    connectStore();
    QCOMPARE(apply(fileWith("old", "new")).exitCode, 0);
    const QByteArray before = weakenings();
    const SbctlRun moved = apply(fileWith("new", "old"), {u"--fail-if-weaker"_s});
    QVERIFY2(moved.exitCode == 0 && !moved.error.contains("WEAKER"), moved.error.constData());
    QCOMPARE(weakenings(), before);
    QCOMPARE(with(fileWith("new", "old"), {u"diff"_s}).exitCode, 0);
}

void TestSbctlConfig::applyListsPendingRequestsThatNeedACorrection()
{
    const QString id =
        m_fixture->runLine(u"developer"_s, u"request read file prod/db --reason x -o json"_s)
            .json()[u"id"]
            .toString();
    QVERIFY(!id.isEmpty());
    const SbctlRun applied = apply(shopFile);
    QVERIFY2(applied.error.count(
                 "1 pending request will have to be corrected before it can be approved: " +
                 id.first(8).toLatin1()) == 1,
             applied.error.constData());
    prepare({{u"reject"_s, id, u"--reason"_s, u"x"_s}});
}

/// Errors appear in the diff of a merge request, so that no configuration is applied partly.
void TestSbctlConfig::diffReportsErrorsThatServerWouldReject()
{
    const auto check = [&](const char *from, const QByteArray &to, const QByteArray &expected) {
        const QByteArray found = foundIn(QByteArray(shopFile).replace(from, to));
        QVERIFY2(found.startsWith("2 sbctl: standard input:" + expected), found.constData());
    };
    check("secret.list]", "secret.aprove]",
          "4: role “shop-approver”: There is no permission “secret.aprove”. Did you "
          "mean “secret.approve”?\n");
    check("type: dev", "type: production",
          "14: “type” must be dev, staging, uat, prod or other.\n");
    // Encoding of an editor on Windows.
    check("two of the shop", "two of Z\xfcrich",
          "7:26: The text is not UTF-8. Save it as UTF-8.\n");
    // Only the server knows these rules.
    check("name: dev", "name: d\u200bev", "13: environment “shop/d�ev”: name must ");
    check("name: dev", "name: " + QByteArray(201, 'x'), "13: environment “shop/xxx");
    check("min_approvers: 2", "min_approvers: -1", "8: workflow “strict”: min_approvers ");
    check("environment: prod\n", "environment: prod\n      provider_type: drawer\n",
          "27: policy “production”: ");
    check("provider_type: file", "provider_type: drawer", "18: environment “shop/prod”: ");

    QVERIFY(!exported().contains("shop"));
    // Several errors are told at once, and `apply` finds them before it changes something.
    QByteArray broken = shopFile;
    broken.replace("secret.list]", "secret.aprove]")
        .replace("min_approvers: 2", "min_approvers: -1");
    const SbctlRun refused = apply(broken);
    QCOMPARE(refused.exitCode, 2);
    QVERIFY2(refused.error.contains("input:4: ") && refused.error.contains("input:8: ") &&
                 refused.error.contains("Nothing was changed."),
             refused.error.constData());
    QVERIFY(!exported().contains("shop"));

    QCOMPARE(apply(QByteArray(shopFile).replace("type: prod", "type: PROD")).exitCode, 0);
    const QByteArray stillUsed = foundIn("workflows: []", {u"--prune"_s});
    QVERIFY2(stillUsed.startsWith("2 sbctl: workflow “strict”: This cannot be deleted because it "
                                  "is in use: policy production.\n"),
             stillUsed.constData());
}

/// Reading is sufficient for `diff`. `apply` changes nothing if a change is not allowed.
void TestSbctlConfig::reportsMissingPermissions()
{
    const SbctlRun seen = with(shopFile, {u"diff"_s}, u"developer"_s);
    QCOMPARE(seen.exitCode, 1);
    QVERIFY(seen.out.contains("+ role shop-approver"));
    QVERIFY2(seen.error.contains("Not allowed: role shop-approver. ") &&
                 seen.error.contains("Not allowed: workflow strict. "),
             seen.error.constData());
    const SbctlRun refused = with(shopFile, {u"apply"_s, u"--yes"_s}, u"developer"_s);
    QCOMPARE(refused.exitCode, 4);
    QVERIFY2(refused.error.contains("Nothing was changed."), refused.error.constData());
    QCOMPARE(foundIn("grants: []", {}, u"developer"_s).left(2), "4 "_ba);
    // The server audits no attempts that are only part of a check.
    const SbctlRun audited = m_fixture->run(
        u"admin"_s, {u"audit"_s, u"export"_s, u"--action"_s, u"missing_permission"_s});
    QCOMPARE(audited.out, QByteArray());
}

void TestSbctlConfig::warnsAboutSuspiciousSettings()
{
    QByteArray file = shopFile;
    file.replace("environment: prod", "environment: prud");
    const SbctlRun planned = with(file, {u"diff"_s});
    QCOMPARE(planned.exitCode, 1);
    QVERIFY2(planned.error.contains("Warning: standard input:21: policy “production”: ") &&
                 planned.error.contains("prud"),
             planned.error.constData());
    // Two votes of a role that nobody holds. The steps do not repeat the warning.
    const SbctlRun applied = apply(shopFile);
    QCOMPARE(applied.exitCode, 0);
    QCOMPARE(applied.error.count("Warning: "), 1);
    QVERIFY2(applied.error.contains("policy “production”"), applied.error.constData());
    // The same finding in a grant, the role of a group and the targets of an environment.
    const SbctlRun open =
        with("grants: [{role: approver, users: [developer@secret-broker.dev], scope: "
             "{secret_ref_prefix: shop}}]\n"
             "group_roles: [{role: approver, groups: [leads], scope: {secret_ref_prefix: shop}}]\n"
             "projects: [{name: shop, environments: [{name: prod, type: prod, targets: "
             "[{provider_type: vault, secret_ref_prefix: shop}]}]}]",
             {u"diff"_s});
    QCOMPARE(open.exitCode, 1);
    QVERIFY2(open.error.count("The prefix “shop” also matches longer names") == 3,
             open.error.constData());
    // A change elsewhere can cause a finding.
    QCOMPARE(with("roles: [{name: another}]", {u"diff"_s}).error, QByteArray());
    const SbctlRun indirect =
        with("projects: [{name: shop, environments: [{name: dev, type: dev}]}]",
             {u"diff"_s, u"--prune"_s});
    QVERIFY2(indirect.error.contains("policy “production”"), indirect.error.constData());
}

void TestSbctlConfig::exampleFromManualAppliesCleanly()
{
    QFile page(qEnvironmentVariable("SB_SOURCE_DIR") + u"/docs/configuration-as-code.md"_s);
    QVERIFY(page.open(QIODevice::ReadOnly));
    QByteArray example = page.readAll();
    example = example.sliced(example.indexOf("```yaml\n") + 8);
    example = example.first(example.indexOf("```"));
    prepare({{u"user"_s, u"add"_s, u"anna@example.org"_s},
             {u"user"_s, u"add"_s, u"ben@example.org"_s}});
    const SbctlRun applied = apply(example);
    QCOMPARE(applied.error, QByteArray());
    QCOMPARE(applied.exitCode, 0);
    const SbctlRun lint = m_fixture->run(u"admin"_s, {u"policy"_s, u"lint"_s});
    QVERIFY2(lint.exitCode == 0, lint.out.constData());
}

void TestSbctlConfig::multipleFilesAreMergedAndDuplicatesRejected()
{
    QTemporaryDir folder;
    const qsizetype middle = shopFile.indexOf("projects:");
    test::writeFile(folder.path(), u"1.yaml"_s, shopFile.first(middle));
    test::writeFile(folder.path(), u"2.yml"_s, shopFile.sliced(middle));
    const SbctlRun applied = m_fixture->run(
        u"admin"_s, {u"apply"_s, u"--yes"_s, u"-f"_s, folder.path(), u"-f"_s, u"-"_s},
        "roles: [{name: third}]");
    QVERIFY2(applied.exitCode == 0, applied.error.constData());
    QCOMPARE(with(shopFile + "\n", {u"diff"_s}).out, "nothing to do\n"_ba);
    QVERIFY(exported().contains("third"));
    test::writeFile(folder.path(), u"3.yaml"_s, "roles: [{name: shop-approver}]");
    const SbctlRun twice = m_fixture->run(u"admin"_s, {u"diff"_s, u"-f"_s, folder.path()});
    QCOMPARE(twice.exitCode, 2);
    QVERIFY2(twice.error.contains("3.yaml:1: role “shop-approver”: This is already defined in ") &&
                 twice.error.contains("1.yaml:3."),
             twice.error.constData());
}

void TestSbctlConfig::jsonOutputListsChangesErrorsAndWarnings()
{
    const SbctlRun planned = with(shopFile, {u"apply"_s, u"--dry-run"_s, u"-o"_s, u"json"_s});
    QCOMPARE(planned.exitCode, 0);
    const QJsonObject plan = planned.json().toObject();
    const QJsonObject first = plan.value("changes"_L1)[0].toObject();
    QCOMPARE(first.value("action"_L1).toString(), u"create"_s);
    QCOMPARE(first.value("kind"_L1).toString(), u"role"_s);
    QCOMPARE(first.value("name"_L1).toString(), u"shop-approver"_s);
    QCOMPARE(first.value("line"_L1).toInt(), 3);
    QCOMPARE(plan.value("errors"_L1).toArray().size(), 0);
    QCOMPARE(plan.value("warnings"_L1).toArray().size(), 1);
    QVERIFY(!exported().contains("shop"));

    const SbctlRun broken =
        with("roles: [{name: x, permissions: [y]}]", {u"diff"_s, u"-o"_s, u"json"_s});
    QCOMPARE(broken.exitCode, 2);
    QCOMPARE(broken.json()["errors"_L1][0]["line"_L1].toInt(), 1);

    // A program cannot answer the question.
    QCOMPARE(with(shopFile, {u"apply"_s, u"-o"_s, u"json"_s}).exitCode, 2);
    const SbctlRun applied = with(shopFile, {u"apply"_s, u"--yes"_s, u"-o"_s, u"json"_s});
    QCOMPARE(applied.exitCode, 0);
    QCOMPARE(applied.json()["changes"_L1][0]["applied"_L1], QJsonValue(true));
    QVERIFY(exported().contains("shop"));
}

void TestSbctlConfig::invalidOrMissingFilesAreRejected()
{
    const SbctlRun broken = apply("roles: [");
    QCOMPARE(broken.exitCode, 2);
    const SbctlRun unknown = apply("roles: [{name: a, permission: [b]}]");
    QCOMPARE(unknown.exitCode, 2);
    QVERIFY2(unknown.error.contains("input:1: Unknown key “permission”. Did you mean "
                                    "“permissions”?"),
             unknown.error.constData());
    const SbctlRun lost = apply("policies: [{name: a, workflow: nothing}]");
    QCOMPARE(lost.exitCode, 2);
    QVERIFY2(lost.error.contains("There is no workflow “nothing”."), lost.error.constData());
    QCOMPARE(m_fixture->run(u"admin"_s, {u"apply"_s, u"--yes"_s}).exitCode, 2);
    QCOMPARE(m_fixture->run(u"admin"_s, {u"diff"_s, u"-f"_s, u"/no/such/file"_s}).exitCode, 2);
}

QTEST_GUILESS_MAIN(TestSbctlConfig)
#include "tests/support/fakes/test_authority.h"
#include "tst_sbctl_config.moc"
