// Commands for workflows, policies, projects and environments, against a real server.
#include "tests/cli/sbctl_fixture.h"
#include "tests/cli/text_checks.h"
#include "tests/support/programs/terminal.h"
#include "tests/support/services/postgres_fixture.h"

#include <QFileInfo>
#include <QJsonArray>
#include <QJsonObject>
#include <QStandardPaths>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::SbctlFixture;
using test::SbctlRun;

class TestSbctlRules : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<SbctlFixture>();
        for (const QString &role : {u"admin"_s, u"developer"_s})
            m_fixture->login(role);
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void workflowsCanBeCreatedUpdatedAndDeleted();
    void policiesCanBeCreatedUpdatedAndDeleted();
    void trailingSlashIsNotSuggestedForStoresWithoutFolders_data();
    void trailingSlashIsNotSuggestedForStoresWithoutFolders();
    void simulateShowsMatchingPolicyAndWarnings();
    void projectsCanBeReferencedByName();
    void tabCompletesWorkflowNamesInBashAndZsh_data();
    void tabCompletesWorkflowNamesInBashAndZsh();
    void grantListShowsOwnEmailToNonAdmin();
    void tabCompletesWorkflowNamesInFish();
    void completionPrintsNothingWhenNotLoggedIn();
    void lintReportsPolicyThatNeverMatches();
    void lintAddsNoteWhenPolicyNowAppliesToMoreSecrets();
    void approversAreListedWithTheirRole();
    void projectsCanBeCreatedArchivedAndActivated();
    void environmentsCanBeCreatedUpdatedAndDeleted();
    void invalidArgumentsExitWithUsageError();

private:
    SbctlRun admin(const QStringList &arguments) { return m_fixture->run(u"admin"_s, arguments); }

    QJsonObject shown(QStringList arguments)
    {
        arguments += {u"-o"_s, u"json"_s};
        const SbctlRun run = admin(arguments);
        if (run.exitCode != 0)
            qFatal("%s: %s", qPrintable(arguments.join(u' ')), run.error.constData());
        return run.json().toObject();
    }

    /// Finds sbctl, and uses its login as the administrator.
    QProcessEnvironment shellEnvironment() const
    {
        QProcessEnvironment environment = m_fixture->environmentOf(u"admin"_s);
        const QString folder = QFileInfo(test::programPath(u"sbctl"_s)).path();
        environment.insert(u"PATH"_s, folder + u':' + environment.value(u"PATH"_s));
        environment.insert(u"HOME"_s, m_home.path());
        environment.insert(u"TERM"_s, u"dumb"_s);
        return environment;
    }

    QTemporaryDir m_home;
    std::unique_ptr<SbctlFixture> m_fixture;
};

void TestSbctlRules::workflowsCanBeCreatedUpdatedAndDeleted()
{
    const QJsonObject made =
        shown({u"workflow"_s, u"create"_s, u"strict"_s, u"--min-approvers"_s, u"2"_s,
               u"--approver-role"_s, u"approver"_s, u"--notify"_s, u"email:a@example.org"_s,
               u"--notify"_s, u"email:b@example.org"_s, u"--description"_s, u"two eyes"_s});
    QCOMPARE(made.value("min_approvers"_L1), QJsonValue(2));
    QVERIFY(!made.value("approver_role_id"_L1).toString().isEmpty());
    const SbctlRun updated =
        admin({u"workflow"_s, u"update"_s, u"strict"_s, u"--request-ttl"_s, u"10m"_s,
               u"--approver-role"_s, u"none"_s, u"--notify"_s, u"none"_s, u"--description"_s,
               u"none"_s, u"--require-justification"_s, u"no"_s});
    QVERIFY2(updated.exitCode == 0, updated.error.constData());
    const QJsonObject after = shown({u"workflow"_s, u"show"_s, u"strict"_s});
    QCOMPARE(after.value("min_approvers"_L1), QJsonValue(2));
    QCOMPARE(after.value("request_ttl_seconds"_L1), QJsonValue(600));
    QCOMPARE(after.value("require_justification"_L1), QJsonValue(false));
    QCOMPARE(after.value("notification_channels"_L1).toArray(), QJsonArray());
    QVERIFY(!after.contains(u"approver_role_id"_s));
    QVERIFY(!after.contains(u"description"_s));
    const SbctlRun listed = admin({u"workflow"_s, u"list"_s});
    QVERIFY(listed.out.contains("strict") && listed.out.contains("standard"));
    QCOMPARE(admin({u"workflow"_s, u"delete"_s, u"standard"_s}).exitCode, 6);
    QCOMPARE(admin({u"workflow"_s, u"delete"_s, u"strict"_s}).exitCode, 0);
    QCOMPARE(admin({u"workflow"_s, u"show"_s, u"strict"_s}).exitCode, 5);
    QCOMPARE(admin({u"workflow"_s, u"create"_s, u"caf\u00e9"_s}).exitCode, 0);
    QCOMPARE(admin({u"workflow"_s, u"show"_s, u"cafe\u0301"_s}).exitCode, 0);
    QCOMPARE(m_fixture->run(u"developer"_s, {u"workflow"_s, u"create"_s, u"x"_s}).exitCode, 4);
}

void TestSbctlRules::policiesCanBeCreatedUpdatedAndDeleted()
{
    const SbctlRun made = admin({u"policy"_s, u"create"_s, u"web"_s, u"--workflow"_s, u"standard"_s,
                                 u"--match"_s, u"secret_ref_prefix=web"_s, u"--match"_s,
                                 u"type=patch"_s, u"--priority"_s, u"7"_s, u"-o"_s, u"json"_s});
    QVERIFY2(made.exitCode == 0, made.error.constData());
    QVERIFY2(made.error.contains("Add a trailing slash"), made.error.constData());
    QCOMPARE(made.json().toObject().value("selector"_L1).toObject(),
             (QJsonObject{{u"secret_ref_prefix"_s, u"web"_s}, {u"type"_s, u"patch"_s}}));
    const SbctlRun updated = admin({u"policy"_s, u"update"_s, u"web"_s, u"--name"_s, u"shop"_s,
                                    u"--match"_s, u"secret_ref_prefix=shop"_s});
    QVERIFY2(updated.exitCode == 0, updated.error.constData());
    QVERIFY2(updated.error.contains("Add a trailing slash"), updated.error.constData());
    const QJsonObject after = shown({u"policy"_s, u"show"_s, u"shop"_s});
    QCOMPARE(after.value("priority"_L1), QJsonValue(7));
    QCOMPARE(after.value("selector"_L1).toObject(),
             (QJsonObject{{u"secret_ref_prefix"_s, u"shop"_s}}));
    QCOMPARE(admin({u"policy"_s, u"update"_s, u"shop"_s, u"--match"_s, u"none"_s, u"--enabled"_s,
                    u"no"_s})
                 .exitCode,
             0);
    QCOMPARE(shown({u"policy"_s, u"show"_s, u"shop"_s}).value("selector"_L1).toObject(),
             QJsonObject());
    const SbctlRun listed = admin({u"policy"_s, u"list"_s});
    QVERIFY(listed.out.indexOf("shop") < listed.out.indexOf("match-all"));
    QCOMPARE(admin({u"policy"_s, u"delete"_s, u"shop"_s}).exitCode, 0);
    QCOMPARE(admin({u"policy"_s, u"delete"_s, u"shop"_s}).exitCode, 5);
}

void TestSbctlRules::trailingSlashIsNotSuggestedForStoresWithoutFolders_data()
{
    QTest::addColumn<QString>("type");
    QTest::newRow("Azure") << u"azure-kv"_s;
    QTest::newRow("Google") << u"gcp-sm"_s;
}

void TestSbctlRules::trailingSlashIsNotSuggestedForStoresWithoutFolders()
{
    QFETCH(const QString, type);
    SbctlFixture site;
    site.login(u"admin"_s);
    const auto run = [&](const QString &line) { return site.runLine(u"admin"_s, line); };
    for (const QString &line : {u"project create shop"_s, u"environment create shop live"_s,
                                u"user add eve@example.org --service"_s})
        VERIFY_MATCH(run(line).ending(), u"^0"_s);
    const auto rulesWith = [&](const QString &name, const QString &prefix) {
        const QString place = u"provider_type="_s + type;
        const QString names = u"secret_ref_prefix="_s + prefix;
        return QStringList{
            u"policy create %1 --workflow standard --match %2 --match %3"_s.arg(name, place, names),
            u"environment set-targets shop/live --target %1,%2"_s.arg(place, names),
            u"grant add eve@example.org developer --scope %1 --scope %2"_s.arg(place, names)};
    };
    for (const QString &line : rulesWith(u"right"_s, u"prod-"_s)) {
        const SbctlRun saved = run(line);
        QCOMPARE(saved.error, QByteArray());
        QCOMPARE(saved.exitCode, 0);
    }
    QCOMPARE(run(u"policy lint"_s).exitCode, 0);

    const QString why = u"Names in %1 stores cannot start with “prod-/”"_s.arg(type);
    for (const QString &line : rulesWith(u"dead"_s, u"prod-/"_s))
        VERIFY_MATCH(run(line + u" --yes"_s).ending(), u"^0 .*"_s + why);
    const SbctlRun lint = run(u"policy lint"_s);
    QCOMPARE(lint.exitCode, 1);
    for (const QString &rule : {u"This rule"_s, u"One of the targets for “shop/live”"_s,
                                u"A grant of the role “developer”"_s})
        VERIFY_MATCH(QString::fromUtf8(lint.out), u"never_matches.*%1.*%2"_s.arg(rule, why));

    const SbctlRun whole = run(
        u"environment set-targets shop/live --target provider_type=%1,cluster_name=prod,secret_ref_prefix="_s
            .arg(type));
    QCOMPARE(whole.error, QByteArray());
    QCOMPARE(run(u"policy simulate -o json %1 db --cluster prod"_s.arg(type))
                 .json()[u"target_scope"][u"environment"],
             u"live"_s);
}

void TestSbctlRules::simulateShowsMatchingPolicyAndWarnings()
{
    const SbctlRun simulated =
        admin({u"policy"_s, u"simulate"_s, u"vault"_s, u"db"_s, u"--kv-mount"_s, u"kv"_s,
               u"--kv-prefix"_s, u"app"_s, u"--type"_s, u"read"_s});
    QVERIFY2(simulated.exitCode == 0, simulated.error.constData());
    for (const char *text :
         {"app/db", "standard", "match-all", "matched", "no_live_agent", "justification_required"})
        QVERIFY2(simulated.out.contains(text), simulated.out.constData());
    QCOMPARE(admin({u"policy"_s, u"simulate"_s, u"floppy"_s, u"db"_s}).exitCode, 1);
}

void TestSbctlRules::projectsCanBeReferencedByName()
{
    const QString id = shown({u"project"_s, u"create"_s, u"bank"_s}).value("id"_L1).toString();
    shown({u"environment"_s, u"create"_s, u"bank"_s, u"live"_s});
    shown({u"environment"_s, u"set-targets"_s, u"bank/live"_s, u"--target"_s,
           u"provider_type=file,secret_ref_prefix=bank/"_s});
    for (const QString &rule : {u"project=bank"_s, u"project_id=bank"_s, u"project_id="_s + id}) {
        const SbctlRun made = admin({u"policy"_s, u"create"_s, u"bank"_s, u"--workflow"_s,
                                     u"standard"_s, u"--match"_s, rule, u"-o"_s, u"json"_s});
        QVERIFY2(made.exitCode == 0, made.error.constData());
        QCOMPARE(made.json()[u"selector"][u"project_id"].toString(), id);
        QCOMPARE(admin({u"policy"_s, u"delete"_s, u"bank"_s}).exitCode, 0);
    }
    const SbctlRun simulated = admin({u"policy"_s, u"simulate"_s, u"file"_s, u"bank/db"_s,
                                      u"--project"_s, u"bank"_s, u"--environment"_s, u"live"_s});
    QVERIFY2(simulated.exitCode == 0, simulated.error.constData());
    QCOMPARE(admin({u"environment"_s, u"delete"_s, u"bank/live"_s}).exitCode, 0);
    const SbctlRun unknown = admin({u"policy"_s, u"create"_s, u"x"_s, u"--workflow"_s,
                                    u"standard"_s, u"--match"_s, u"project=bnak"_s});
    QCOMPARE(unknown.exitCode, 5);
    QVERIFY2(unknown.error.contains("Did you mean “bank”?"), unknown.error.constData());
}

void TestSbctlRules::tabCompletesWorkflowNamesInBashAndZsh_data()
{
    QTest::addColumn<QString>("shell");
    QTest::addColumn<QStringList>("options");
    QTest::addColumn<QByteArray>("start");
    QTest::newRow("bash") << u"bash"_s << QStringList{u"--norc"_s, u"--noprofile"_s, u"-i"_s}
                          << "source <(sbctl completion bash)"_ba;
    QTest::newRow("zsh")
        << u"zsh"_s << QStringList{u"-f"_s, u"-i"_s}
        << "autoload -Uz compinit; compinit -u -D; source <(sbctl completion zsh)"_ba;
}

void TestSbctlRules::tabCompletesWorkflowNamesInBashAndZsh()
{
    QFETCH(QString, shell);
    QFETCH(QStringList, options);
    QFETCH(QByteArray, start);
    const QString program = QStandardPaths::findExecutable(shell);
    QVERIFY2(!program.isEmpty(), "the package is needed (scripts/test-packages.txt)");
    test::Terminal terminal(program, options, shellEnvironment());
    terminal.type(start + "; echo re''ady\n");
    QVERIFY2(terminal.has("ready"), terminal.shown());
    terminal.type("sbctl workflow show stand\t");
    QVERIFY2(terminal.has("show standard"), terminal.shown());
    terminal.type("| grep -c request-ttl: && echo do''ne\n");
    QVERIFY2(terminal.has("done"), terminal.shown());
}

/// Only administrators can list users.
void TestSbctlRules::grantListShowsOwnEmailToNonAdmin()
{
    test::Terminal terminal(test::programPath(u"sbctl"_s), {u"grant"_s, u"list"_s},
                            m_fixture->environmentOf(u"developer"_s));
    QVERIFY2(terminal.has("developer@secret"), terminal.shown());
}

void TestSbctlRules::tabCompletesWorkflowNamesInFish()
{
    QProcess fish;
    fish.setProcessEnvironment(shellEnvironment());
    fish.start(u"fish"_s,
               {u"--no-config"_s, u"--command"_s,
                u"sbctl completion fish | source; complete -C 'sbctl workflow show st'"_s});
    QVERIFY2(fish.waitForFinished(test::deadlineMs),
             "the package fish is needed (scripts/test-packages.txt)");
    const QByteArray names = fish.readAllStandardOutput();
    QVERIFY2(names.startsWith("standard"), names.constData());
}

void TestSbctlRules::completionPrintsNothingWhenNotLoggedIn()
{
    const QStringList words{u"__complete"_s, u"workflow"_s, u"show"_s, QString()};
    QVERIFY(admin(words).out.contains("standard"));
    const SbctlRun stranger = m_fixture->run(u"stranger"_s, words);
    QCOMPARE(stranger.exitCode, 0);
    QCOMPARE(stranger.out + stranger.error, QByteArray());
}

void TestSbctlRules::lintReportsPolicyThatNeverMatches()
{
    QCOMPARE(admin({u"policy"_s, u"lint"_s}).exitCode, 0);
    QCOMPARE(admin({u"policy"_s, u"create"_s, u"dead"_s, u"--workflow"_s, u"standard"_s,
                    u"--match"_s, u"environment=nowhere"_s})
                 .exitCode,
             0);
    const SbctlRun found = admin({u"policy"_s, u"lint"_s});
    QCOMPARE(found.exitCode, 1);
    QVERIFY(found.out.contains("never_matches"));
    QCOMPARE(admin({u"policy"_s, u"delete"_s, u"dead"_s}).exitCode, 0);
}

void TestSbctlRules::lintAddsNoteWhenPolicyNowAppliesToMoreSecrets()
{
    QCOMPARE(admin({u"policy"_s, u"create"_s, u"mounted"_s, u"--workflow"_s, u"standard"_s,
                    u"--match"_s, u"kv_mount=kv"_s})
                 .exitCode,
             0);
    const QString database = m_fixture->programs.databaseUrl();
    test::runSql(database, R"(
        INSERT INTO secrets (cluster_name, provider_type, secret_ref, first_seen_at) VALUES ('eu', 'vault', 'db', '2020-01-01');
        INSERT INTO stores (provider_type, name, default_mount, default_mount_since) VALUES ('vault', 'eu', 'kv', now());
        UPDATE secrets s SET store_id = st.id FROM stores st WHERE (s.provider_type, s.cluster_name) = (st.provider_type, st.name))");
    const SbctlRun noted = admin({u"policy"_s, u"lint"_s});
    QCOMPARE(noted.exitCode, 0);
    QVERIFY2(noted.error.contains("The policy “mounted” (kv_mount “kv”) now also applies"),
             noted.error.constData());
    VERIFY_MATCH(m_fixture->shownBy(u"admin"_s, u"policy lint"_s),
                 u"(?s)No problems found\\..*Note: The policy “mounted”"_s);
    test::runSql(database, "UPDATE stores SET is_forgotten = true, default_mount = NULL, "
                           "default_mount_since = NULL WHERE provider_type = 'vault'");
    QCOMPARE(admin({u"policy"_s, u"delete"_s, u"mounted"_s}).exitCode, 0);
}

void TestSbctlRules::approversAreListedWithTheirRole()
{
    const SbctlRun listed =
        admin({u"policy"_s, u"approvers"_s, u"match-all (system default)"_s, u"-o"_s, u"json"_s});
    QVERIFY2(listed.exitCode == 0, listed.error.constData());
    QStringList roles;
    for (const QJsonValue &person : listed.json().toArray())
        roles.append(person[u"via_role"].toString());
    QVERIFY2(roles.contains(u"approver"_s), qPrintable(roles.join(u' ')));
    QCOMPARE(admin({u"policy"_s, u"approvers"_s, u"nothing"_s}).exitCode, 5);

    const QString email = m_fixture->programs.loginOf(u"approver"_s).first;
    for (
        const QString &line :
        {u"role create sre --permission secret.approve"_s, u"grant add %1 sre"_s.arg(email),
         u"workflow create sre --approver-role sre"_s,
         u"policy create sre --workflow sre --match secret_ref_prefix=sre/ --priority 900 --yes"_s})
        QCOMPARE(m_fixture->runLine(u"admin"_s, line).exitCode, 0);
    const QString simulate = u"policy simulate file sre/db"_s;
    VERIFY_MATCH(m_fixture->shownBy(u"admin"_s, simulate), u"THROUGH\\s+.+  sre"_s);
    VERIFY_MATCH(QString::fromUtf8(m_fixture->runLine(u"admin"_s, simulate).out),
                 u"THROUGH\\s+.+  approver"_s);
    QCOMPARE(admin({u"policy"_s, u"delete"_s, u"sre"_s, u"--yes"_s}).exitCode, 0);
}

void TestSbctlRules::projectsCanBeCreatedArchivedAndActivated()
{
    shown({u"project"_s, u"create"_s, u"shop"_s, u"--owner"_s, u"team-7"_s});
    const SbctlRun archived = admin({u"project"_s, u"archive"_s, u"shop"_s});
    QVERIFY2(archived.exitCode == 0, archived.error.constData());
    QVERIFY(admin({u"project"_s, u"list"_s}).out.contains("archived"));
    QCOMPARE(admin({u"project"_s, u"activate"_s, u"shop"_s}).exitCode, 0);
    QVERIFY(!admin({u"project"_s, u"list"_s}).out.contains("archived"));
    QCOMPARE(admin({u"project"_s, u"archive"_s, u"nothing"_s}).exitCode, 5);
    QCOMPARE(admin({u"project"_s, u"create"_s, u"shop"_s}).exitCode, 6);
}

void TestSbctlRules::environmentsCanBeCreatedUpdatedAndDeleted()
{
    shown({u"environment"_s, u"create"_s, u"shop"_s, u"prod"_s, u"--type"_s, u"prod"_s});
    const SbctlRun set = admin({u"environment"_s, u"set-targets"_s, u"shop/prod"_s, u"--target"_s,
                                u"provider_type=vault,kv_mount=kv,secret_ref_prefix=prod/"_s,
                                u"--target"_s, u"provider_type=file,secret_ref_prefix=prod/"_s});
    QVERIFY2(set.exitCode == 0, set.error.constData());
    for (const QStringList &list :
         {QStringList{u"environment"_s, u"list"_s},
          QStringList{u"environment"_s, u"list"_s, u"--project"_s, u"shop"_s}}) {
        const SbctlRun listed = admin(list + QStringList{u"-o"_s, u"json"_s});
        const QJsonArray targets =
            listed.json().toArray().at(0).toObject().value("targets"_L1).toArray();
        QCOMPARE(targets.size(), qsizetype{2});
        QCOMPARE(targets.at(1).toObject().value("kv_mount"_L1).toString(), u"kv"_s);
    }
    QCOMPARE(shown({u"environment"_s, u"set-targets"_s, u"shop/prod"_s, u"--target"_s, u"none"_s})
                 .value("result"_L1)
                 .toString(),
             u"updated"_s);
    shown({u"environment"_s, u"set-type"_s, u"shop/prod"_s, u"--type"_s, u"uat"_s});
    QCOMPARE(admin({u"environment"_s, u"list"_s, u"-o"_s, u"json"_s}).json()[0][u"type"], u"uat"_s);
    QCOMPARE(admin({u"environment"_s, u"delete"_s, u"shop/dev"_s}).exitCode, 5);
    for (const QString &change :
         {u"set-targets shop/prod --target none --yes"_s, u"set-type shop/prod --type uat --yes"_s,
          u"delete shop/prod --yes"_s})
        VERIFY_MATCH(m_fixture->shownBy(u"admin"_s, u"environment "_s + change),
                     u"nvironment “shop/prod”"_s);
}

void TestSbctlRules::invalidArgumentsExitWithUsageError()
{
    for (const QStringList &words :
         {QStringList{u"workflow"_s, u"create"_s, u"x"_s, u"--min-approvers"_s, u"two"_s},
          QStringList{u"workflow"_s, u"create"_s, u"x"_s, u"--enabled"_s, u"true"_s},
          QStringList{u"policy"_s, u"create"_s, u"x"_s},
          QStringList{u"policy"_s, u"simulate"_s, u"file"_s, u"db"_s, u"--for"_s, u"1h"_s},
          QStringList{u"policy"_s, u"create"_s, u"x"_s, u"--workflow"_s, u"standard"_s,
                      u"--match"_s, u"environment"_s},
          QStringList{u"environment"_s, u"delete"_s, u"prod"_s},
          QStringList{u"environment"_s, u"set-type"_s, u"shop/prod"_s},
          QStringList{u"environment"_s, u"set-targets"_s, u"shop/prod"_s}}) {
        const SbctlRun run = admin(words);
        QVERIFY2(run.exitCode == 2, qPrintable(words.join(u' ')));
        QVERIFY(!run.error.isEmpty());
    }
}

QTEST_GUILESS_MAIN(TestSbctlRules)
#include "tst_sbctl_rules.moc"
