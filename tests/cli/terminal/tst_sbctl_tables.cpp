// Tables of sbctl. Scripts that read them from a pipe keep working, and people can read them at a
// terminal.
#include "cli/terminal/text_width.h"
#include "shared/core/utf8_locale.h"
#include "tests/cli/sbctl_fixture.h"
#include "tests/cli/terminal/released_table.h"
#include "tests/support/programs/terminal.h"
#include "tests/support/services/postgres_fixture.h"

#include <algorithm>

#include <QFile>
#include <QJsonArray>
#include <QJsonObject>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::ReleasedTable;
using test::SbctlFixture;
using test::SbctlRun;
using test::Terminal;

namespace {

const std::vector<ReleasedTable> &releasedTables()
{
    static const std::vector<ReleasedTable> tables{
        {{u"request"_s, u"list"_s},
         {{u"ID"_s, u"id"_s},
          {u"TYPE"_s, u"type"_s},
          {u"STATUS"_s, u"status"_s},
          {u"PROVIDER"_s, u"location/provider_type"_s},
          {u"SECRET"_s, u"location/effective_ref"_s},
          {u"KEYS"_s, u"target_keys"_s},
          {u"REQUESTER"_s, u"requester_name"_s},
          {u"CREATED"_s, u"created_at"_s}}},
        {{u"agent"_s, u"list"_s},
         {{u"ID"_s, u"id"_s},
          {u"NAME"_s, u"name"_s},
          {u"STATUS"_s, u"status"_s},
          {u"VERSION"_s, u"agent_version"_s},
          {u"JOBS"_s, u"claimed_jobs"_s},
          {u"LAST SEEN"_s, u"last_seen_at"_s},
          {u"SCOPE"_s, u"scope"_s}}},
        {{u"job"_s, u"list"_s},
         {{u"ID"_s, u"id"_s},
          {u"TYPE"_s, u"job_type"_s},
          {u"STATUS"_s, u"status"_s},
          {u"ATTEMPTS"_s, u"attempts"_s},
          {u"AGENT"_s, u"claimed_by"_s},
          {u"REQUEST"_s, u"request_id"_s},
          {u"CREATED"_s, u"created_at"_s},
          {u"ERROR"_s, u"error"_s}}},
        {{u"secret"_s, u"list"_s},
         {{u"ID"_s, u"id"_s},
          {u"CLUSTER"_s, u"cluster_name"_s},
          {u"PROVIDER"_s, u"provider_type"_s},
          {u"REF"_s, u"secret_ref"_s},
          {u"STATUS"_s, u"status"_s},
          {u"VERSION"_s, u"version"_s},
          {u"LAST SEEN"_s, u"last_seen_at"_s},
          {u"LABELS"_s, u"labels"_s}}},
        {{u"audit"_s},
         {{u"AT"_s, u"occurred_at"_s},
          {u"ACTION"_s, u"action"_s},
          {u"STATUS"_s, u"status"_s},
          {u"WHO"_s, u"actor_display"_s},
          {u"ACTOR"_s, u"actor"_s},
          {u"RESOURCE"_s, u"resource"_s},
          {u"MORE"_s, u"metadata"_s}}},
        {{u"argocd"_s, u"list"_s},
         {{u"ID"_s, u"id"_s},
          {u"NAME"_s, u"name"_s},
          {u"URL"_s, u"base_url"_s},
          {u"ENABLED"_s, u"enabled"_s},
          {u"SEEN"_s, u"last_health_at"_s},
          {u"TROUBLE"_s, u"health_error"_s}}},
        {{u"mapping"_s, u"list"_s},
         {{u"ID"_s, u"id"_s},
          {u"APPLICATION"_s, u"application_name"_s},
          {u"NAMESPACE"_s, u"application_namespace"_s},
          {u"ENDPOINT"_s, u"argocd_endpoint_id"_s},
          {u"PROVIDER"_s, u"provider_type"_s},
          {u"PREFIX"_s, u"secret_ref_prefix"_s},
          {u"CLUSTER"_s, u"cluster_name"_s},
          {u"PROJECT"_s, u"project_id"_s},
          {u"ENVIRONMENT"_s, u"environment"_s}}},
        {{u"user"_s, u"list"_s},
         {{u"ID"_s, u"id"_s},
          {u"E-MAIL"_s, u"email"_s},
          {u"NAME"_s, u"display_name"_s},
          {u"KIND"_s, u"kind"_s},
          {u"ENABLED"_s, u"enabled"_s},
          {u"LOCKED UNTIL"_s, u"locked_until"_s},
          {u"LAST LOGIN"_s, u"last_login_at"_s}}},
        {{u"token"_s, u"list"_s, u"me"_s},
         {{u"ID"_s, u"id"_s},
          {u"NAME"_s, u"name"_s},
          {u"EXPIRES"_s, u"expires_at"_s},
          {u"LAST USED"_s, u"last_used_at"_s},
          {u"ALL"_s, u"all_permissions"_s},
          {u"PERMISSIONS"_s, u"permissions"_s}}},
        {{u"role"_s, u"list"_s},
         {{u"ID"_s, u"id"_s},
          {u"NAME"_s, u"name"_s},
          {u"SYSTEM"_s, u"is_system"_s},
          {u"PERMISSIONS"_s, u"permissions"_s}}},
        {{u"grant"_s, u"list"_s},
         {{u"ID"_s, u"id"_s},
          {u"USER"_s, u"user_id"_s},
          {u"ROLE"_s, u"role_id"_s},
          {u"GRANTED"_s, u"granted_at"_s},
          {u"BY"_s, u"granted_by"_s},
          {u"SCOPE"_s, u"scope"_s}}},
        {{u"workflow"_s, u"list"_s},
         {{u"ID"_s, u"id"_s},
          {u"NAME"_s, u"name"_s},
          {u"VOTES"_s, u"min_approvers"_s},
          {u"DEFAULT"_s, u"is_default"_s},
          {u"ENABLED"_s, u"enabled"_s},
          {u"DESCRIPTION"_s, u"description"_s}}},
        {{u"policy"_s, u"list"_s},
         {{u"ID"_s, u"id"_s},
          {u"PRIORITY"_s, u"priority"_s},
          {u"NAME"_s, u"name"_s},
          {u"ENABLED"_s, u"enabled"_s},
          {u"WORKFLOW"_s, u"workflow_id"_s},
          {u"SELECTOR"_s, u"selector"_s}}},
        {{u"policy"_s, u"lint"_s},
         {{u"POLICY"_s, u"policy_name"_s}, {u"WHAT"_s, u"code"_s}, {u"WHY"_s, u"detail"_s}}},
        {{u"project"_s, u"list"_s},
         {{u"ID"_s, u"id"_s},
          {u"NAME"_s, u"name"_s},
          {u"STATUS"_s, u"status"_s},
          {u"OWNER"_s, u"owner_team_id"_s},
          {u"CREATED"_s, u"created_at"_s}}},
        {{u"environment"_s, u"list"_s},
         {{u"ID"_s, u"id"_s},
          {u"PROJECT"_s, u"project_id"_s},
          {u"NAME"_s, u"name"_s},
          {u"TYPE"_s, u"type"_s},
          {u"TARGETS"_s, u"targets"_s}}},
        {{u"environment"_s, u"list"_s, u"--project"_s, u"商店"_s},
         {{u"ID"_s, u"id"_s},
          {u"NAME"_s, u"name"_s},
          {u"TYPE"_s, u"type"_s},
          {u"TARGETS"_s, u"targets"_s}}},
    };
    return tables;
}

} // namespace

class TestSbctlTables : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void pipedTablesKeepReleasedFormat_data();
    void pipedTablesKeepReleasedFormat();
    void terminalsGetReadableTables_data();
    void terminalsGetReadableTables();
    void terminalTablesShowNamesInsteadOfIds();
    void theInboxShowsTheReason();
    void eventsAreReadable();
    void auditEventsAreShownAsSentences();
    void tableWidthFollowsTerminalOrColumnsVariable();
    void closedPipeDoesNotCauseError_data();
    void closedPipeDoesNotCauseError();

    void cleanupTestCase() { m_fixture.reset(); }

private:
    SbctlRun admin(const QStringList &words, const QByteArray &input = {})
    {
        SbctlRun done = m_fixture->run(u"admin"_s, words, input);
        if (done.exitCode != 0 && words.first() != "policy"_L1)
            qFatal("%s: %s", qPrintable(words.join(u' ')), done.error.constData());
        return done;
    }

    QStringList linesAtTerminal(const QStringList &words, const QString &person = u"admin"_s,
                                unsigned short columns = 80)
    {
        Terminal terminal(test::programPath(u"sbctl"_s), words, m_fixture->environmentOf(person),
                          columns);
        if (terminal.exitCode() < 0)
            qFatal("%s does not end", qPrintable(words.join(u' ')));
        return terminal.rows();
    }

    static void addTables()
    {
        QTest::addColumn<int>("at");
        for (std::size_t at = 0; at < releasedTables().size(); ++at)
            QTest::newRow(qPrintable(releasedTables()[at].command.join(u' '))) << int(at);
    }

    std::unique_ptr<SbctlFixture> m_fixture;
};

void TestSbctlTables::initTestCase()
{
    core::chooseUtf8();
    m_fixture = std::make_unique<SbctlFixture>();
    for (const QString &role : {u"admin"_s, u"approver"_s, u"developer"_s})
        m_fixture->login(role);
    m_fixture->startAgent();
    QFile file(m_fixture->programs.filePath(u"list-one"_s));
    QVERIFY(file.open(QIODevice::WriteOnly) && file.write("{}") == 2);
    file.close();
    const QString job = QString::fromLatin1(
        admin({u"job"_s, u"discover"_s, u"file"_s, u"--cluster"_s, u"cli-site"_s}).out.trimmed());
    QVERIFY(test::waitUntil([&] {
        return admin({u"job"_s, u"show"_s, job}).out.contains("succeeded");
    }));
    // Otherwise the agent changes the time at which it was last seen.
    m_fixture->programs.stopAgent();

    const auto idOf = [](const SbctlRun &made) { return made.json()[u"id"].toString(); };
    admin({u"project"_s, u"create"_s, u"商店"_s, u"--owner"_s, u"Zoe\u0308 🚀"_s});
    admin({u"environment"_s, u"create"_s, u"商店"_s, u"prod"_s, u"--type"_s, u"prod"_s});
    admin({u"environment"_s, u"set-targets"_s, u"商店/prod"_s, u"--target"_s,
           u"provider_type=file,secret_ref_prefix=prod/"_s});
    admin({u"workflow"_s, u"create"_s, u"two"_s, u"--description"_s, u"Two people.\nAlways."_s,
           u"--approver-role"_s, u"approver"_s});
    admin({u"policy"_s, u"create"_s, u"unused"_s, u"--workflow"_s, u"two"_s, u"--match"_s,
           u"environment=prud"_s});
    admin({u"grant"_s, u"add"_s, u"developer@secret-broker.dev"_s, u"approver"_s, u"--scope"_s,
           u"environment=prod"_s});
    admin({u"token"_s, u"create"_s, u"me"_s, u"ci"_s});
    const QString endpoint =
        idOf(admin({u"argocd"_s, u"add"_s, u"main"_s, u"https://argocd.example.org"_s,
                    u"--token-stdin"_s, u"-o"_s, u"json"_s},
                   "token"));
    admin({u"mapping"_s, u"add"_s, endpoint, u"shop"_s, u"--prefix"_s, u"prod/"_s});
    for (const QString &secret : {u"prod/payments/database/primary"_s, u"prod/製品/鍵"_s}) {
        const SbctlRun made = m_fixture->run(
            u"developer"_s, {u"request"_s, u"read"_s, u"file"_s, secret, u"--key"_s, u"PASSWORD"_s,
                             u"--justification"_s, u"Incident 4711:\nthe shop does not start"_s});
        QVERIFY2(made.exitCode == 0, made.error.constData());
    }
}

void TestSbctlTables::pipedTablesKeepReleasedFormat_data()
{
    addTables();
}

void TestSbctlTables::pipedTablesKeepReleasedFormat()
{
    QFETCH(int, at);
    const ReleasedTable &table = releasedTables()[std::size_t(at)];
    const QStringList asJson = table.command + QStringList{u"-o"_s, u"json"_s};
    QJsonValue response;
    QByteArray printed;
    // The server queues discoveries at times of its own, which adds jobs and audit events.
    QVERIFY(test::waitUntil([&] {
        response = admin(asJson).json();
        printed = admin(table.command).out;
        return test::releasedForm(table, admin(asJson).json()) ==
               test::releasedForm(table, response);
    }));
    QVERIFY(!test::rowsOf(response).isEmpty());
    QCOMPARE(printed, test::releasedForm(table, response));
}

void TestSbctlTables::terminalsGetReadableTables_data()
{
    addTables();
}

void TestSbctlTables::terminalsGetReadableTables()
{
    QFETCH(int, at);
    const QStringList lines = linesAtTerminal(releasedTables()[std::size_t(at)].command);
    QVERIFY(lines.size() >= 2);
    static const QRegularExpression machineText(u"[0-9a-f]{8}-[0-9a-f]{4}-|\\d\\dT\\d\\d:|[{}]"_s);
    for (const QString &line : lines) {
        QVERIFY2(cli::cellsOf(line) <= 80, qPrintable(line));
        QVERIFY2(!line.contains(machineText), qPrintable(line));
    }
}

void TestSbctlTables::terminalTablesShowNamesInsteadOfIds()
{
    const auto hasLine = [&](const QStringList &words, const QStringList &parts) {
        const QStringList lines = linesAtTerminal(words, u"admin"_s, 160);
        return std::any_of(lines.begin(), lines.end(), [&](const QString &line) {
            return std::all_of(parts.begin(), parts.end(),
                               [&](const QString &part) { return line.contains(part); });
        });
    };
    QVERIFY(
        hasLine({u"grant"_s, u"list"_s}, {u"developer@secret-broker.dev"_s, u"approver"_s,
                                          u"admin@secret-broker.dev"_s, u"environment=prod"_s}));
    QVERIFY(hasLine({u"policy"_s, u"list"_s},
                    {u"unused"_s, u"two"_s, u"Environment prud"_s, u"1 approval from approver"_s}));
    QVERIFY(hasLine({u"policy"_s, u"show"_s, u"unused"_s}, {u"where"_s, u"Environment prud"_s}));
    QVERIFY(hasLine({u"environment"_s, u"list"_s}, {u"商店"_s, u"file prod/"_s}));
    // Permissions are words, and `show` keeps the keys that people type.
    QVERIFY(hasLine({u"role"_s, u"list"_s}, {u"HOLDERS"_s}));
    QVERIFY(hasLine({u"role"_s, u"list"_s},
                    {u"approver"_s, u" 2 "_s, u"approve requests, see secret names"_s}));
    QVERIFY(hasLine({u"role"_s, u"show"_s, u"approver"_s}, {u"stores:"_s, u"see agents"_s}));
    QVERIFY(hasLine({u"role"_s, u"show"_s, u"approver"_s}, {u"secret.approve"_s}));
    QVERIFY(!admin({u"role"_s, u"show"_s, u"approver"_s}).out.contains("holders"));
    QVERIFY(hasLine({u"mapping"_s, u"list"_s}, {u"shop"_s, u"main"_s}));
    QVERIFY(hasLine({u"workflow"_s, u"show"_s, u"two"_s}, {u"approver-role"_s, u" approver"_s}));
    // A user who may not list users sees the start of their ids.
    const QString id =
        m_fixture->run(u"approver"_s, {u"whoami"_s, u"-o"_s, u"json"_s}).json()[u"id"].toString();
    QVERIFY(linesAtTerminal({u"whoami"_s}, u"approver"_s).join(u'\n').contains(id));
    // sbctl does not even ask for the other names, because the server audits each rejection.
    QVERIFY(linesAtTerminal({u"grant"_s, u"list"_s}, u"approver"_s)
                .join(u'\n')
                .contains(u"approver@secret-broker.dev"_s));
    const SbctlRun denied =
        admin({u"audit"_s, u"--action"_s, u"missing_permission"_s, u"-o"_s, u"json"_s});
    QCOMPARE(denied.json().toArray(), QJsonArray());
    // The job of an approved request names its secret.
    const SbctlRun made =
        m_fixture->run(u"developer"_s, {u"request"_s, u"read"_s, u"file"_s, u"list-one"_s,
                                        u"--justification"_s, u"to look"_s, u"-o"_s, u"json"_s});
    QVERIFY2(made.exitCode == 0, made.error.constData());
    const QString request = made.json()[u"id"].toString();
    const SbctlRun approved = m_fixture->run(u"approver"_s, {u"request"_s, u"approve"_s, request});
    QVERIFY2(approved.exitCode == 0, approved.error.constData());
    QVERIFY(hasLine({u"job"_s, u"list"_s}, {u"list-one"_s, request.first(8)}));
}

void TestSbctlTables::theInboxShowsTheReason()
{
    const QStringList lines =
        linesAtTerminal({u"request"_s, u"list"_s, u"--inbox"_s}, u"approver"_s, 140);
    // The request is as old as this test program.
    static const QRegularExpression row(
        uR"(\(developer@secret-broker.dev\), (just now|\d+ min ago): “Incident 4711: the shop does not start)"_s);
    QVERIFY2(lines.join(u'\n').contains(row), qPrintable(lines.join(u'\n')));
    // A long path goes on in the next row.
    const QString narrow =
        linesAtTerminal({u"inbox"_s}, u"approver"_s, 80).join(QString()).remove(u"  | "_s);
    QVERIFY2(narrow.contains(u"database/primary"_s), qPrintable(narrow));
}

void TestSbctlTables::eventsAreReadable()
{
    // That of the event before the first submission.
    QString position;
    for (const QByteArray &line : admin({u"audit"_s, u"export"_s}).out.split('\n')) {
        const QJsonDocument entry = QJsonDocument::fromJson(line);
        if (entry[u"action"] == "request.submit"_L1)
            break;
        position = entry[u"position"].toString();
    }
    const QStringList lines =
        linesAtTerminal({u"events"_s, u"--last-id"_s, position, u"--count"_s, u"1"_s});
    static const QRegularExpression event(
        u"^\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d  request.submit  request:[0-9a-f]{8}  Developer"_s);
    QVERIFY2(event.match(lines.last()).hasMatch(), qPrintable(lines.last()));
}

void TestSbctlTables::auditEventsAreShownAsSentences()
{
    const QString action = u"gitops_app_mapping.create"_s;
    // A sentence goes on in the next line, and loses nothing.
    const QString shown =
        linesAtTerminal({u"audit"_s, u"--action"_s, action}).join(u' ').simplified();
    QVERIFY2(shown.contains(u"(admin@secret-broker.dev) mapped the application shop."_s) &&
                 shown.contains(u"Argo CD server: main."_s),
             qPrintable(shown));
    const QJsonValue event =
        admin({u"audit"_s, u"--action"_s, action, u"-o"_s, u"json"_s}).json()[0];
    QVERIFY(event[u"text"].isString() && !event.toObject().contains(u"detail"));

    // A refusal has its facts without any filter.
    const QByteArray login = R"({"email":"nobody@example.org","password":"not the password"})";
    QCOMPARE(
        m_fixture->programs.call("POST", u"/api/v1/auth/login"_s, u"developer"_s, login).status,
        401);
    const QString all = linesAtTerminal({u"audit"_s}).join(u' ').simplified();
    QVERIFY2(all.contains(u"Address: 127.0.0.1."_s), qPrintable(all));
}

void TestSbctlTables::tableWidthFollowsTerminalOrColumnsVariable()
{
    const QStringList command{u"role"_s, u"list"_s};
    const auto widest = [](const QStringList &lines) {
        int cells = 0;
        for (const QString &line : lines)
            cells = std::max(cells, cli::cellsOf(line));
        return cells;
    };
    QCOMPARE(widest(linesAtTerminal(command, u"admin"_s, 100)), 100);
    QCOMPARE(widest(linesAtTerminal(command, u"admin"_s, 0)), 80);
    m_fixture->variables[u"COLUMNS"_s] = u"61"_s;
    QCOMPARE(widest(linesAtTerminal(command, u"admin"_s, 100)), 61);
    m_fixture->variables.clear();
}

void TestSbctlTables::closedPipeDoesNotCauseError_data()
{
    // The list of them is larger than the buffer of a pipe.
    QString owner = m_fixture->programs.databaseUrl();
    test::runSql(owner.replace(u"sb_app"_s, u"sb_owner"_s),
                 "INSERT INTO projects (name) "
                 "SELECT 'project ' || n FROM generate_series(1, 3000) n");
    QTest::addColumn<QStringList>("command");
    QTest::addColumn<QString>("person");
    QTest::addColumn<int>("exitCode");
    const auto add = [](const QStringList &command, const QString &person, int exitCode = 0) {
        QTest::newRow(qPrintable(command.join(u' '))) << command << person << exitCode;
    };
    for (const ReleasedTable &table : releasedTables())
        add(table.command, u"admin"_s, table.command.contains(u"lint"_s) ? 1 : 0);
    for (const char *command : {"whoami", "export", "doctor", "audit export", "kms status"})
        add(QString::fromLatin1(command).split(u' '), u"admin"_s);
    for (const char *command : {"request show", "request explain", "request timeline", "--help",
                                "help request", "version", "completion bash"})
        add(QString::fromLatin1(command).split(u' '), u"developer"_s);
    QTest::newRow("no command") << QStringList() << u"developer"_s << 2;
}

void TestSbctlTables::closedPipeDoesNotCauseError()
{
    QFETCH(QStringList, command);
    QFETCH(QString, person);
    QFETCH(int, exitCode);
    const bool isLong = command.value(0) == "project"_L1 || command.value(0) == "export"_L1;
    QProcess shell;
    shell.setProcessEnvironment(m_fixture->environmentOf(person));
    shell.start(u"bash"_s, QStringList{u"-c"_s,
                                       u"\"$0\" \"$@\" | %1; exit ${PIPESTATUS[0]}"_s.arg(
                                           isLong ? u"head -n 1"_s : u"true"_s),
                                       test::programPath(u"sbctl"_s)} +
                               command);
    QVERIFY(shell.waitForFinished(test::deadlineMs));
    QCOMPARE(shell.readAllStandardError(), QByteArray());
    QCOMPARE(shell.readAllStandardOutput().count('\n'), isLong ? 1 : 0);
    QCOMPARE(shell.exitCode(), exitCode);
}

QTEST_GUILESS_MAIN(TestSbctlTables)
#include "tst_sbctl_tables.moc"
