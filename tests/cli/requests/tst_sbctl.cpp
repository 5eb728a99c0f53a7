// Complete request workflow on the command line with three users, real programs and both output
// formats.
#include "tests/cli/sbctl_fixture.h"

#include <unistd.h>

#include <QDir>
#include <QJsonArray>
#include <QJsonObject>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::SbctlFixture;
using test::SbctlRun;

class TestSbctl : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void whoamiShowsLoggedInUser();
    void sessionFileIsAccessibleOnlyToOwner();
    void patchRequestIsApprovedAndExecuted();
    void theRequesterIsWarnedThatNobodyCanApprove();
    void valuesAreReadFromFileAndStdin();
    void approvedReadIsRevealedOnceToRequester();
    void revealHandlesBlankAndControlCharactersInKeyNames();
    void revealWritesValueToPrivateFile();
    void timedAccessAllowsRepeatedRevealsUntilEnded();
    void requestsCanBeRejectedAndCancelled();
    void listCommandsSupportJsonPagingAndFilters();
    void agentsCanBeCreatedListedAndRevoked();
    void discoveredSecretsAreListed();
    void watchReportsTheOutcome();
    void passwordChangeAndLogoutEndSession();

    void cleanupTestCase() { m_fixture.reset(); }

private:
    QString idFrom(const SbctlRun &run) { return run.json().toObject().value("id"_L1).toString(); }

    QByteArray bundle(const QString &ref) const
    {
        QFile file(m_fixture->programs.filePath(ref));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    std::unique_ptr<SbctlFixture> m_fixture;
};

void TestSbctl::initTestCase()
{
    m_fixture = std::make_unique<SbctlFixture>();
    for (const QString &role : {u"admin"_s, u"approver"_s, u"developer"_s})
        m_fixture->login(role);
    m_fixture->startAgent();
}

void TestSbctl::whoamiShowsLoggedInUser()
{
    const SbctlRun table = m_fixture->run(u"developer"_s, {u"whoami"_s});
    QCOMPARE(table.exitCode, 0);
    QVERIFY(table.out.contains("developer@secret-broker.dev"));
    const SbctlRun json = m_fixture->run(u"developer"_s, {u"whoami"_s, u"-o"_s, u"json"_s});
    QCOMPARE(json.json().toObject().value("email"_L1).toString(), u"developer@secret-broker.dev"_s);
}

void TestSbctl::sessionFileIsAccessibleOnlyToOwner()
{
    // The location is documented in docs/sbctl.md.
    const QDir place(m_fixture->runtimeDirectory(u"developer"_s) + u"/secret-broker"_s);
    constexpr auto others = QFile::Permissions::fromInt(0x0077);
    QCOMPARE(QFile::permissions(place.path()) & others, QFile::Permissions());
    const QFileInfoList files = place.entryInfoList(QDir::Files | QDir::Hidden);
    QCOMPARE(files.size(), 1);
    QCOMPARE(files[0].permissions() & others, QFile::Permissions());
    // Without a runtime directory, sbctl creates a private one in the directory for temporary
    // files.
    QTemporaryDir temporary;
    m_fixture->variables = {{u"XDG_RUNTIME_DIR"_s, QString()}, {u"TMPDIR"_s, temporary.path()}};
    m_fixture->login(u"developer"_s);
    const SbctlRun known = m_fixture->run(u"developer"_s, {u"whoami"_s});
    m_fixture->variables.clear();
    QCOMPARE(known.exitCode, 0);
    const QFileInfo own(temporary.filePath(u"secret-broker-%1"_s.arg(::getuid())));
    QVERIFY(own.isDir());
    QCOMPARE(own.permissions() & others, QFile::Permissions());
}

void TestSbctl::patchRequestIsApprovedAndExecuted()
{
    const SbctlRun made =
        m_fixture->run(u"developer"_s,
                       {u"request"_s, u"patch"_s, u"file"_s, u"cli/one"_s, u"--value-stdin"_s,
                        u"K"_s, u"--justification"_s, u"because"_s, u"-o"_s, u"json"_s},
                       "from standard input\n");
    QVERIFY2(made.exitCode == 0, made.error.constData());
    const QString id = idFrom(made);
    const SbctlRun explained = m_fixture->run(u"approver"_s, {u"request"_s, u"explain"_s, id});
    QCOMPARE(explained.exitCode, 0);
    QVERIFY(explained.out.contains("standard"));
    QVERIFY(m_fixture->run(u"approver"_s, {u"request"_s, u"list"_s, u"--inbox"_s})
                .out.contains(id.toLatin1()));
    QCOMPARE(
        m_fixture->run(u"approver"_s, {u"request"_s, u"approve"_s, id, u"--comment"_s, u"fine"_s})
            .exitCode,
        0);
    QCOMPARE(m_fixture->run(u"developer"_s, {u"request"_s, u"watch"_s, id}).exitCode, 0);
    QCOMPARE(bundle(u"cli/one"_s), R"({"K":"from standard input"})"_ba);
    const SbctlRun shown = m_fixture->run(u"developer"_s, {u"request"_s, u"show"_s, id});
    QVERIFY(shown.out.contains("executed"));
    QVERIFY(shown.out.contains("fine"));
    QVERIFY(!shown.out.contains("from standard input"));
    const SbctlRun timeline = m_fixture->run(u"developer"_s, {u"request"_s, u"timeline"_s, id});
    QVERIFY2(timeline.out.indexOf("request.submit") < timeline.out.indexOf("request.approve"),
             timeline.out.constData());
}

void TestSbctl::theRequesterIsWarnedThatNobodyCanApprove()
{
    const QByteArray warning = "quorum_unreachable";
    for (const QStringList &rule :
         {QStringList{u"workflow"_s, u"create"_s, u"crowd"_s, u"--min-approvers"_s, u"99"_s},
          QStringList{u"policy"_s, u"create"_s, u"crowd"_s, u"--workflow"_s, u"crowd"_s,
                      u"--match"_s, u"secret_ref_prefix=cli/crowd/"_s, u"--yes"_s}}) {
        const SbctlRun created = m_fixture->run(u"admin"_s, rule);
        QVERIFY2(created.exitCode == 0, created.error.constData());
    }
    const SbctlRun made =
        m_fixture->run(u"developer"_s, {u"request"_s, u"read"_s, u"file"_s, u"cli/crowd/a"_s,
                                        u"--justification"_s, u"look"_s, u"-o"_s, u"json"_s});
    QVERIFY2(made.out.contains(warning), made.error.constData());
    const SbctlRun shown = m_fixture->run(u"developer"_s, {u"request"_s, u"show"_s, idFrom(made)});
    QVERIFY2(shown.out.contains(warning), shown.out.constData());
}

void TestSbctl::valuesAreReadFromFileAndStdin()
{
    QTemporaryDir dir;
    QFile file(dir.filePath(u"value"_s));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write("two\nlines\n");
    file.close();
    const SbctlRun made =
        m_fixture->run(u"developer"_s,
                       {u"request"_s, u"patch"_s, u"file"_s, u"cli/many"_s, u"--value-file"_s,
                        u"F="_s + file.fileName(), u"--value-stdin"_s, u"S"_s, u"--justification"_s,
                        u"because"_s, u"-o"_s, u"json"_s},
                       "-----BEGIN\n-----END\n");
    QVERIFY2(made.exitCode == 0, made.error.constData());
    QCOMPARE(m_fixture->run(u"approver"_s, {u"request"_s, u"approve"_s, idFrom(made)}).exitCode, 0);
    QCOMPARE(m_fixture->run(u"developer"_s, {u"request"_s, u"watch"_s, idFrom(made)}).exitCode, 0);
    QCOMPARE(QJsonDocument::fromJson(bundle(u"cli/many"_s)).object(),
             (QJsonObject{{u"F"_s, u"two\nlines\n"_s}, {u"S"_s, u"-----BEGIN\n-----END\n"_s}}));
}

void TestSbctl::approvedReadIsRevealedOnceToRequester()
{
    QFile file(m_fixture->programs.filePath(u"cli-read"_s));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(R"({"A":"alpha","B":"two\nlines"})");
    file.close();
    const SbctlRun made = m_fixture->run(
        u"developer"_s, {u"request"_s, u"read"_s, u"file"_s, u"cli-read"_s, u"--key"_s, u"A"_s,
                         u"--key"_s, u"B"_s, u"--justification"_s, u"look"_s, u"-o"_s, u"json"_s});
    const QString id = idFrom(made);
    QCOMPARE(m_fixture->run(u"developer"_s, {u"reveal"_s, id}).exitCode, 6);
    QCOMPARE(m_fixture->run(u"approver"_s, {u"request"_s, u"approve"_s, id}).exitCode, 0);
    QCOMPARE(m_fixture->run(u"developer"_s, {u"request"_s, u"watch"_s, id}).exitCode, 0);
    const SbctlRun one = m_fixture->run(u"developer"_s, {u"reveal"_s, id, u"--key"_s, u"B"_s});
    QCOMPARE(one.exitCode, 0);
    QCOMPARE(one.out, "two\nlines"_ba);
    QCOMPARE(m_fixture->run(u"developer"_s, {u"reveal"_s, id, u"--key"_s, u"B"_s}).exitCode, 6);
    QCOMPARE(m_fixture->run(u"approver"_s, {u"reveal"_s, id, u"--key"_s, u"A"_s}).exitCode, 4);
    const SbctlRun rest =
        m_fixture->run(u"developer"_s, {u"reveal"_s, id, u"-o"_s, u"env"_s, u"--yes"_s});
    QVERIFY2(rest.out == "A='alpha'\n", rest.error.constData());
    QCOMPARE(m_fixture->run(u"developer"_s, {u"reveal"_s, id}).exitCode, 6);
}

/// Provider keys may have any name. No name makes the read fail or moves the terminal's cursor.
void TestSbctl::revealHandlesBlankAndControlCharactersInKeyNames()
{
    QFile file(m_fixture->programs.filePath(u"cli-odd"_s));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(R"({" ":"blank","a\nb\u001b[2J":"odd"})");
    file.close();
    const SbctlRun made =
        m_fixture->run(u"developer"_s, {u"request"_s, u"read"_s, u"file"_s, u"cli-odd"_s,
                                        u"--justification"_s, u"look"_s, u"-o"_s, u"json"_s});
    const QString id = idFrom(made);
    QCOMPARE(m_fixture->run(u"approver"_s, {u"request"_s, u"approve"_s, id}).exitCode, 0);
    QCOMPARE(m_fixture->run(u"developer"_s, {u"request"_s, u"watch"_s, id}).exitCode, 0);
    const SbctlRun one = m_fixture->run(u"developer"_s, {u"reveal"_s, id, u"--key"_s, u" "_s});
    QCOMPARE(one.out, "blank"_ba);
    // This check comes before the only reveal.
    const SbctlRun refused =
        m_fixture->run(u"developer"_s, {u"reveal"_s, id, u"-o"_s, u"env"_s, u"--yes"_s});
    QCOMPARE(refused.exitCode, 2);
    QVERIFY2(refused.error.contains("is not a valid variable name"), refused.error.constData());
    const SbctlRun rest = m_fixture->run(u"developer"_s, {u"reveal"_s, id, u"--yes"_s});
    QCOMPARE(rest.out, "\"a\\nb\\u001b[2J\"=odd\n"_ba);
}

void TestSbctl::timedAccessAllowsRepeatedRevealsUntilEnded()
{
    const auto store = [&](const QByteArray &content) {
        QFile file(m_fixture->programs.filePath(u"cli-hours"_s));
        return file.open(QIODevice::WriteOnly) && file.write(content) > 0;
    };
    const auto run = [&](const QString &person, const QString &line) {
        return m_fixture->run(person, line.split(u' '));
    };
    const auto own = [&](const QString &line) { return run(u"developer"_s, line); };
    QVERIFY(store(R"({"A":"old"})"));
    QCOMPARE(run(u"admin"_s, u"workflow update standard --max-access 4h --yes"_s).exitCode, 0);
    const QString ask =
        u"request read file cli-hours --key A --justification move -o json --for "_s;
    const SbctlRun tooLong = own(ask + u"5h"_s);
    QVERIFY2(tooLong.error.contains("up to 4 hours"), tooLong.error.constData());
    const QString id = idFrom(own(ask + u"2h"_s));
    QCOMPARE(run(u"approver"_s, u"request approve "_s + id).exitCode, 0);
    QCOMPARE(own(u"request watch "_s + id).exitCode, 0);
    QCOMPARE(own(u"reveal "_s + id).out, "A=old\n"_ba);
    QVERIFY(store(R"({"A":"new"})"));
    QCOMPARE(own(u"reveal "_s + id).out, "A=new\n"_ba);
    const SbctlRun same = own(ask + u"2h"_s);
    QCOMPARE(same.json()[u"access_request_id"], id);
    QCOMPARE(own(u"request watch "_s + idFrom(same)).exitCode, 0);
    QCOMPARE(run(u"approver"_s, u"request list --running -o json"_s).json()[0][u"id"], id);
    QVERIFY(own(u"reveal --key B "_s + id).error.contains("Your access does not cover the key"));
    QCOMPARE(run(u"approver"_s, u"request end-access "_s + id).exitCode, 0);
    for (const QString &each : {id, idFrom(same)}) {
        const SbctlRun late = own(u"reveal "_s + each);
        QVERIFY(late.exitCode != 0 && late.out.isEmpty());
    }
    QCOMPARE(run(u"admin"_s, u"workflow update standard --max-access 0"_s).exitCode, 0);
}

void TestSbctl::revealWritesValueToPrivateFile()
{
    QFile file(m_fixture->programs.filePath(u"cli-file"_s));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(R"({"A":"alpha"})");
    file.close();
    const QString id = idFrom(m_fixture->run(
        u"developer"_s, {u"request"_s, u"read"_s, u"file"_s, u"cli-file"_s, u"--key"_s, u"A"_s,
                         u"--justification"_s, u"look"_s, u"-o"_s, u"json"_s}));
    QCOMPARE(m_fixture->run(u"approver"_s, {u"request"_s, u"approve"_s, id}).exitCode, 0);
    QCOMPARE(m_fixture->run(u"developer"_s, {u"request"_s, u"watch"_s, id}).exitCode, 0);
    QTemporaryDir dir;
    // An output path that cannot be written must not consume the value or damage a device.
    for (const QString &place :
         {dir.filePath(u"no/such/place"_s), u"/dev/null"_s, u"/dev/stdout"_s})
        QCOMPARE(
            m_fixture->run(u"developer"_s, {u"reveal"_s, id, u"--key"_s, u"A"_s, u"--out"_s, place})
                .exitCode,
            1);
    const QString out = dir.filePath(u"value"_s);
    QCOMPARE(m_fixture->run(u"developer"_s, {u"reveal"_s, id, u"--key"_s, u"A"_s, u"--out"_s, out})
                 .exitCode,
             0);
    QFile written(out);
    QVERIFY(written.open(QIODevice::ReadOnly));
    QCOMPARE(written.readAll(), "alpha"_ba);
    QCOMPARE(written.permissions() &
                 (QFile::ReadGroup | QFile::ReadOther | QFile::WriteGroup | QFile::WriteOther),
             QFile::Permissions());
    // The file is the only copy now, so a second run must not change it.
    const SbctlRun again =
        m_fixture->run(u"developer"_s, {u"reveal"_s, id, u"--key"_s, u"A"_s, u"--out"_s, out});
    QCOMPARE(again.exitCode, 6);
    QVERIFY2(again.error.contains("already been revealed"), again.error.constData());
    QVERIFY(written.seek(0));
    QCOMPARE(written.readAll(), "alpha"_ba);
    QCOMPARE(QFile(out).size(), 5);
}

void TestSbctl::requestsCanBeRejectedAndCancelled()
{
    const auto submit = [&] {
        return idFrom(
            m_fixture->run(u"developer"_s, {u"request"_s, u"read"_s, u"file"_s, u"cli-none"_s,
                                            u"--justification"_s, u"look"_s, u"-o"_s, u"json"_s}));
    };
    const QString rejected = submit();
    QCOMPARE(
        m_fixture
            ->run(u"approver"_s, {u"request"_s, u"reject"_s, rejected, u"--reason"_s, u"not now"_s})
            .exitCode,
        0);
    QVERIFY(m_fixture->run(u"developer"_s, {u"request"_s, u"show"_s, rejected})
                .out.contains("not now"));
    QCOMPARE(m_fixture->run(u"developer"_s, {u"request"_s, u"watch"_s, rejected}).exitCode, 1);
    const QString cancelled = submit();
    QCOMPARE(m_fixture->run(u"developer"_s, {u"request"_s, u"cancel"_s, cancelled}).exitCode, 0);
    QCOMPARE(m_fixture->run(u"developer"_s, {u"request"_s, u"cancel"_s, cancelled}).exitCode, 6);
}

void TestSbctl::listCommandsSupportJsonPagingAndFilters()
{
    for (const QStringList &command :
         {QStringList{u"request"_s, u"list"_s}, QStringList{u"agent"_s, u"list"_s},
          QStringList{u"job"_s, u"list"_s}, QStringList{u"audit"_s}}) {
        const SbctlRun table = m_fixture->run(u"admin"_s, command);
        QVERIFY2(table.exitCode == 0, table.error.constData());
        QVERIFY(table.out.count('\n') >= 2);
        const SbctlRun json = m_fixture->run(u"admin"_s, command + QStringList{u"-o"_s, u"json"_s});
        QVERIFY(json.json().toArray().size() >= 1);
        QVERIFY(json.json().toArray().at(0)[u"id"].isString());
    }
    const SbctlRun page =
        m_fixture->run(u"admin"_s, {u"audit"_s, u"--limit"_s, u"2"_s, u"-o"_s, u"json"_s});
    QCOMPARE(page.json().toArray().size(), 2);
    const QByteArray cursor = page.error.trimmed().split(' ').last();
    const SbctlRun next =
        m_fixture->run(u"admin"_s, {u"audit"_s, u"--limit"_s, u"2"_s, u"--cursor"_s,
                                    QString::fromLatin1(cursor), u"-o"_s, u"json"_s});
    QCOMPARE(next.json().toArray().size(), 2);
    QVERIFY(next.json().toArray().at(0)[u"id"] != page.json().toArray().at(0)[u"id"]);
    const SbctlRun wrong = m_fixture->run(u"admin"_s, {u"audit"_s, u"--limit"_s, u"many"_s});
    QVERIFY2(wrong.error.startsWith("sbctl: --limit must be a whole number"),
             wrong.error.constData());
    const SbctlRun filtered = m_fixture->run(
        u"admin"_s, {u"audit"_s, u"--action"_s, u"agent.mint"_s, u"-o"_s, u"json"_s});
    for (const QJsonValue &row : filtered.json().toArray())
        QCOMPARE(row[u"action"].toString(), u"agent.mint"_s);
}

void TestSbctl::agentsCanBeCreatedListedAndRevoked()
{
    QTemporaryDir dir;
    const QString identity = dir.filePath(u"identity.json"_s);
    const SbctlRun minted = m_fixture->run(
        u"admin"_s, {u"agent"_s, u"create"_s, u"edge"_s, u"--provider"_s, u"vault"_s,
                     u"--store=eu"_s, u"--identity-file"_s, identity, u"-o"_s, u"json"_s});
    QVERIFY2(minted.exitCode == 0, minted.error.constData());
    QCOMPARE(minted.error, QByteArray());
    const SbctlRun mistyped =
        m_fixture->run(u"admin"_s, {u"agent"_s, u"create"_s, u"typo"_s, u"--provider"_s, u"vualt"_s,
                                    u"--store=eu"_s, u"--yes"_s});
    QCOMPARE(mistyped.exitCode, 0);
    QVERIFY2(mistyped.error.contains("Did you mean “vault”?"), mistyped.error.constData());
    const QString id = idFrom(minted);
    QFile file(identity);
    QVERIFY(file.open(QIODevice::ReadOnly));
    const QJsonObject kept = QJsonDocument::fromJson(file.readAll()).object();
    QCOMPARE(kept.value("agent_id"_L1).toString(), id);
    const QByteArray secret = kept.value("agent_secret"_L1).toString().toLatin1();
    QCOMPARE(secret.size(), 43);
    QVERIFY2(!minted.out.contains(secret), "it is in the file, not on the screen");
    QCOMPARE(file.permissions() & (QFile::ReadGroup | QFile::ReadOther), QFile::Permissions());
    // A failed call must not change the existing file.
    QCOMPARE(m_fixture
                 ->run(u"developer"_s, {u"agent"_s, u"create"_s, u"edge-2"_s, u"--store=eu"_s,
                                        u"--identity-file"_s, identity})
                 .exitCode,
             4);
    QCOMPARE(QFile(identity).size(), file.size());
    QVERIFY(m_fixture->run(u"admin"_s, {u"agent"_s, u"list"_s}).out.contains("edge"));
    QCOMPARE(
        m_fixture->run(u"admin"_s, {u"agent"_s, u"revoke"_s, u"edge"_s, u"--reason"_s, u"test"_s})
            .exitCode,
        0);
    QVERIFY(m_fixture->run(u"admin"_s, {u"agent"_s, u"list"_s}).out.contains("revoked"));
}

void TestSbctl::discoveredSecretsAreListed()
{
    QFile file(m_fixture->programs.filePath(u"cli-found"_s));
    QDir().mkpath(QFileInfo(file.fileName()).path());
    QVERIFY(file.open(QIODevice::WriteOnly) && file.write("{}") == 2);
    file.close();
    const SbctlRun asked =
        m_fixture->run(u"admin"_s, {u"job"_s, u"discover"_s, u"file"_s, u"--cluster"_s,
                                    u"cli-site"_s, u"--scope"_s, u"cli-"_s});
    QVERIFY2(asked.exitCode == 0, asked.error.constData());
    const QString job = QString::fromLatin1(asked.out.trimmed());
    QVERIFY(test::waitUntil([&] {
        return m_fixture->run(u"admin"_s, {u"job"_s, u"show"_s, job}).out.contains("succeeded");
    }));
    const SbctlRun table =
        m_fixture->run(u"developer"_s, {u"secret"_s, u"list"_s, u"--cluster"_s, u"cli-site"_s,
                                        u"--prefix"_s, u"cli-fo"_s});
    QVERIFY2(table.exitCode == 0, table.error.constData());
    QVERIFY2(table.out.contains("cli-found") && table.error.contains("Total: 1"),
             table.out.constData());
    const SbctlRun json =
        m_fixture->run(u"developer"_s, {u"secret"_s, u"list"_s, u"--prefix"_s, u"cli-found"_s,
                                        u"--status"_s, u"present"_s, u"-o"_s, u"json"_s});
    QCOMPARE(json.json()[u"total"].toInt(), 1);
    const QString id = json.json()[u"items"][0][u"id"].toString();
    for (const QString &name : {id, id.first(12), u"cli-found"_s}) {
        const SbctlRun shown = m_fixture->run(u"developer"_s, {u"secret"_s, u"show"_s, name});
        QVERIFY2(shown.exitCode == 0 && shown.out.contains("cli-site"), shown.error.constData());
    }
    QVERIFY(m_fixture->run(u"admin"_s, {u"job"_s, u"show"_s, job.first(12)})
                .out.contains(job.toLatin1()));
    QCOMPARE(m_fixture
                 ->run(u"developer"_s,
                       {u"secret"_s, u"list"_s, u"--label"_s, u"team:none"_s, u"-o"_s, u"json"_s})
                 .json()[u"total"]
                 .toInt(),
             0);
    QCOMPARE(m_fixture->run(u"developer"_s, {u"secret"_s, u"show"_s, u"x"_s}).exitCode, 5);
    QCOMPARE(m_fixture
                 ->run(u"developer"_s,
                       {u"secret"_s, u"show"_s, u"00000000-0000-4000-8000-00000000000a"_s})
                 .exitCode,
             5);
    QCOMPARE(m_fixture->run(u"developer"_s, {u"job"_s, u"discover"_s, u"file"_s}).exitCode, 4);
    QCOMPARE(
        m_fixture->run(u"admin"_s, {u"job"_s, u"discover"_s, u"vault"_s, u"--config"_s, u"x"_s})
            .exitCode,
        2);
    // sbctl prints the server's error.
    const SbctlRun refused = m_fixture->run(
        u"admin"_s, {u"job"_s, u"discover"_s, u"vault"_s, u"--config"_s, u"token=x"_s});
    QCOMPARE(refused.exitCode, 1);
    QVERIFY2(refused.error.contains("target_provider_config"), refused.error.constData());
}

void TestSbctl::watchReportsTheOutcome()
{
    // The secret does not exist, so the agent fails.
    const QString id = idFrom(
        m_fixture->run(u"developer"_s, {u"request"_s, u"read"_s, u"file"_s, u"cli-missing"_s,
                                        u"--justification"_s, u"look"_s, u"-o"_s, u"json"_s}));
    QCOMPARE(m_fixture->run(u"approver"_s, {u"request"_s, u"approve"_s, id}).exitCode, 0);
    const SbctlRun watched = m_fixture->run(u"developer"_s, {u"request"_s, u"watch"_s, id});
    QCOMPARE(watched.exitCode, 1);
    QVERIFY2((watched.out + watched.error).contains("failed"), watched.out.constData());
}

void TestSbctl::passwordChangeAndLogoutEndSession()
{
    const QByteArray old = m_fixture->passwordOf(u"approver"_s).toUtf8();
    // Text after the two lines would become part of the password.
    QCOMPARE(m_fixture
                 ->run(u"approver"_s, {u"passwd"_s, u"--password-stdin"_s},
                       old + "\nanother long password\n\n")
                 .exitCode,
             2);
    QCOMPARE(m_fixture
                 ->run(u"approver"_s, {u"passwd"_s, u"--password-stdin"_s},
                       old + "\r\nanother long password\r\n")
                 .exitCode,
             0);
    QCOMPARE(m_fixture->run(u"approver"_s, {u"whoami"_s}).exitCode, 3);
    QCOMPARE(m_fixture
                 ->run(u"approver"_s,
                       {u"login"_s, u"approver@secret-broker.dev"_s, u"--password-stdin"_s},
                       "another long password\n")
                 .exitCode,
             0);
    QCOMPARE(m_fixture->run(u"approver"_s, {u"logout"_s}).exitCode, 0);
    QCOMPARE(m_fixture->run(u"approver"_s, {u"whoami"_s}).exitCode, 3);
}

QTEST_GUILESS_MAIN(TestSbctl)
#include "tst_sbctl.moc"
