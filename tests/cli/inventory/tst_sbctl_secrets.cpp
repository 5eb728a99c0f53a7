// The keys, history and due dates of secrets in sbctl, with a real agent for files.
#include "tests/cli/sbctl_fixture.h"
#include "tests/cli/text_checks.h"
#include "tests/support/deadline.h"
#include "tests/support/fakes/kv2_server.h"
#include "tests/support/programs/agent_process.h"
#include "tests/support/programs/terminal.h"
#include "tests/support/services/postgres_fixture.h"

#include <QDateTime>
#include <QDir>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestSbctlSecrets : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<SbctlFixture> m_fixture;

    SbctlRun admin(const QString &line) { return m_fixture->runLine(u"admin"_s, line); }

    SbctlRun developer(const QString &line) { return m_fixture->runLine(u"developer"_s, line); }

    QString shown(const QString &line) { return m_fixture->shownBy(u"developer"_s, line); }

    std::unique_ptr<Terminal> open(const QString &person, const QString &line)
    {
        return std::make_unique<Terminal>(programPath(u"sbctl"_s), QProcess::splitCommand(line),
                                          m_fixture->environmentOf(person));
    }

    void writeSecret(const QString &name, const QByteArray &content)
    {
        QFile file(m_fixture->programs.filePath(name));
        QDir().mkpath(QFileInfo(file).path());
        if (!file.open(QIODevice::WriteOnly) || file.write(content) != content.size())
            qFatal("cannot write %s", qPrintable(name));
    }

    QJsonValue secret(const QString &name)
    {
        return developer(u"secret show -o json "_s + name).json();
    }

    /// sbctl waits only a moment for the agent, which a busy machine can outlast.
    bool hasKnownKeys(const QString &name)
    {
        return waitUntil([&] { return !secret(name)[u"keys"].toArray().isEmpty(); });
    }

    QString submit(const QString &what)
    {
        const SbctlRun made = developer(u"request %1 --justification rotation -o json"_s.arg(what));
        if (made.exitCode != 0)
            qFatal("%s: %s", qPrintable(what), made.error.constData());
        return made.json()[u"id"].toString();
    }

    QString carryOut(const QString &what)
    {
        const QString id = submit(what);
        (void)m_fixture->runLine(u"approver"_s, u"request approve "_s + id);
        if (const SbctlRun ended = developer(u"request watch "_s + id); ended.exitCode != 0)
            qFatal("%s: %s", qPrintable(what), ended.error.constData());
        return id;
    }

    QStringList listed(const QString &options)
    {
        QStringList names;
        for (const QJsonValue &each :
             developer(u"secret list -o json "_s + options).json()[u"items"].toArray())
            names.append(each[u"secret_ref"].toString());
        return names;
    }

    qsizetype requestCount()
    {
        return developer(u"request list -o json"_s).json().toArray().size();
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<SbctlFixture>();
        for (const QString &role : {u"admin"_s, u"approver"_s, u"developer"_s})
            m_fixture->login(role);
        writeSecret(u"shop/db"_s, R"({"DB_PASSWORD":"a","DB_URL":"b","DB_USER":"c"})");
        writeSecret(u"shop/odd"_s, R"({"PLAIN":"a","\u001b[2Jwipe":"b","turn\u202eed":"c"})");
        writeSecret(u"shop/tls"_s, R"({"CERT":"a"})");
        m_fixture->startAgent();
        QCOMPARE(admin(u"job discover file --cluster cli-site --wait"_s).exitCode, 0);
        QVERIFY(hasKnownKeys(u"shop/db"_s));
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void misspelledKeyNeedsConfirmationBeforeValuePrompt()
    {
        const auto refused = open(u"developer"_s, u"request patch file shop/db --key DB_PASWORD"_s);
        QVERIFY2(
            refused->has("no key “DB_PASWORD”. The name is one letter away from “DB_PASSWORD”.") &&
                refused->has("Submit the request anyway?"),
            refused->shown());
        refused->type("\n");
        QCOMPARE(refused->exitCode(), 1);
        QVERIFY(!refused->has("Value for", 0));
        const auto read =
            open(u"developer"_s, u"request read file shop/db --key TOKEN --justification x"_s);
        QVERIFY2(read->has("no key “TOKEN”.") && read->has("anyway?"), read->shown());
        QCOMPARE(requestCount(), 0);
        read->type("y\n");
        QCOMPARE(read->exitCode(), 0);
        QCOMPARE(requestCount(), 1);
        VERIFY_MATCH(shown(u"request read file shop/db --key TOKEN --justification x --yes"_s),
                     u"TOKEN +absent"_s);
    }

    void unknownStoreErrorSuggestsEscapingOnlyIfNameHasColon()
    {
        const QString change = u"change --generate K --reason x "_s;
        VERIFY_MATCH(developer(change + u"shop/db --store typo"_s).ending(),
                     u"^1 sbctl: Unknown store “typo”\\. \\(invalid_target\\)"_s);
        VERIFY_MATCH(developer(change + u"typo:shop/db"_s).ending(), u"“typo”.* as %3A"_s);
    }

    void requestFormListsKnownKeysAndWarnsAboutUnknownOnes()
    {
        const auto form = open(u"developer"_s, u"request"_s);
        for (const auto &[question, typedAnswer] :
             {std::pair("What do you want to do?", "\n"),
              {"Secret:", "shop/db"},
              {"Other secret: shop/db", "\n"},
              {"Keys in this secret: DB_PASSWORD, DB_URL, DB_USER", ""},
              {"Key (", "db_url\n"},
              {"Use this key anyway?", "\n"},
              {"Key (", "DB_URL\n"},
              {"Another key", "\n"},
              {"Reason", "look\n"},
              {"Read:        DB_URL\r", ""}}) {
            QVERIFY2(form->hasNext(question), form->shown());
            form->type(typedAnswer);
        }
    }

    void similarKeyStopsAScriptsChangeButNotItsRead()
    {
        const QString line = u"request patch file shop/db --generate db_user --justification x"_s;
        VERIFY_MATCH(developer(line).ending(), u"^6 .*no key “db_user”"_s);
        const SbctlRun made = developer(line + u" --yes"_s);
        VERIFY_MATCH(made.ending(), u"^0 .*no key “db_user”. The name is the same as “DB_USER”"_s);
        VERIFY_MATCH(QString::fromUtf8(made.out), u"key changes: +db_user +new"_s);
        VERIFY_MATCH(
            developer(u"request read file shop/tls --also shop/db --key NONE --justification x"_s)
                .ending(),
            u"^0 .*no key “NONE”"_s);
    }

    void keysAreNotPreviewedWithoutListPermission()
    {
        const QTemporaryDir directory;
        const QString token = directory.filePath(u"token"_s);
        QCOMPARE(
            developer(u"token create me narrow --permission secret.request --token-file "_s + token)
                .exitCode,
            0);
        m_fixture->variables[u"SB_TOKEN_FILE"_s] = token;
        const QString made =
            shown(u"request patch file shop/db --generate DB_PASWORD --justification x"_s);
        const SbctlRun offered = developer(u"__complete request read file shop/db --key D"_s);
        m_fixture->variables.clear();
        QVERIFY2(made.contains(u"Requested") && !made.contains(u"DB_PASSWORD"), qPrintable(made));
        QCOMPARE(offered.out, QByteArray());
        // The server would record a refused preview.
        QVERIFY(!admin(u"audit -o json"_s).out.contains("missing_permission"));
    }

    void completionOffersTheKeys()
    {
        QCOMPARE(
            developer(u"__complete request patch file shop/db --cluster cli-site --key DB_U"_s).out,
            "DB_URL\nDB_USER\n"_ba);
        QCOMPARE(developer(u"__complete request patch file shop/db --value-file DB_P"_s).out,
                 "DB_PASSWORD=\n"_ba);
        QCOMPARE(
            developer(u"__complete request patch file shop/db --cluster other --key DB_U"_s).out,
            QByteArray());
    }

    void completionWorksForShortCommands()
    {
        for (const QString &command : {u"change"_s, u"read"_s, u"show"_s, u"run --secret"_s})
            QCOMPARE(developer(u"__complete %1 shop/tl"_s.arg(command)).out, "shop/tls\n"_ba);
        QCOMPARE(developer(u"__complete change shop/db DB_U"_s).out, "DB_URL\nDB_USER\n"_ba);
    }

    void keyChangesAreShownBeforeAndAfterApproval()
    {
        const QString id = submit(
            u"patch file shop/db --generate DB_URL --generate DB_PASWORD --remove DB_USER --yes"_s);
        const QString waiting = m_fixture->shownBy(u"approver"_s, u"request show "_s + id);
        for (const QString &line :
             {u"  DB_URL +replaced"_s, u"  DB_PASWORD +new +one letter away from “DB_PASSWORD”"_s,
              u"  DB_USER +removed"_s, u"  1 key unchanged."_s, u"store: +file, cli-site"_s})
            VERIFY_MATCH(waiting, line);
        const auto refused = open(u"approver"_s, u"request approve "_s + id);
        QVERIFY2(refused->has("The name is one letter away") && refused->has("Approve it anyway?"),
                 refused->shown());
        QCOMPARE(QByteArray(refused->shown()).count(id.first(8).toLatin1()), 1);
        refused->type("\n");
        QCOMPARE(refused->exitCode(), 1);
        VERIFY_MATCH(m_fixture->shownBy(u"approver"_s, u"request approve --yes "_s + id),
                     u"DB_URL +replaced"_s);
        for (const QString &command : {u"request watch "_s, u"request show "_s})
            VERIFY_MATCH(shown(command + id), u"DB_USER +removed\n  1 key unchanged."_s);
    }

    void aSecretShowsItsKeysRequestsAndHistory()
    {
        QCOMPARE(admin(u"workflow update standard --max-access 4h --yes"_s).exitCode, 0);
        const QString access = carryOut(u"read file shop/db --key DB_URL --for 1h"_s);
        QCOMPARE(developer(u"reveal "_s + access).exitCode, 0);
        const QString waiting = submit(u"patch file shop/db --generate DB_PASSWORD"_s);
        const QString page = shown(u"secret show shop/db"_s);
        for (
            const QString &part :
            {u"store: +cli-site"_s, u"secret: +shop/db\n(state: .*\n)?\n*Keys\n"_s,
             u"requests need: +1 approval"_s, u"Other people's reads aren't shown."_s,
             u"  DB_URL +last set by a request"_s, u"Open requests\n"_s + waiting.first(8),
             u"Running accesses\n"_s + access.first(8),
             u"History\n.* saw “DB_URL”.\n +Revealed on .*\n +Request %1. Approved by .*\n +Reason: rotation"_s
                 .arg(access.first(8))})
            VERIFY_MATCH(page, part);
        // Scripts keep what they have read so far.
        VERIFY_MATCH(QString::fromUtf8(developer(u"secret show shop/db"_s).out),
                     u"\ncluster: +cli-site\nprovider: +file\nref: +shop/db\n"_s);
        const QJsonValue json = secret(u"shop/db"_s);
        QCOMPARE(json[u"secret_ref"], u"shop/db"_s);
        QCOMPARE(json[u"open_requests"][0][u"id"], waiting);
        QCOMPARE(json[u"history"][0][u"request_id"], access);
    }

    void historyAndAuditShowWhoReadSecret()
    {
        const QString id = carryOut(u"read file shop/tls --key CERT"_s);
        for (const QString &command : {u"secret history shop/tls"_s,
                                       u"request list --status executed --secret shop/tls"_s}) {
            const QJsonArray reads =
                admin(command + u" --type read --since 7d -o json"_s).json().toArray();
            QCOMPARE(reads.size(), 1);
            QCOMPARE(reads[0][u"id"], id);
            QCOMPARE(admin(command + u" --type patch -o json"_s).out.trimmed(), "[\n]"_ba);
            QCOMPARE(admin(command + u" --since 2099-01-01 -o json"_s).out.trimmed(), "[\n]"_ba);
        }
        VERIFY_MATCH(developer(u"secret history shop/tls"_s).ending(),
                     u"Other people's reads aren't shown."_s);
        const QString timeline = shown(u"request timeline "_s + id).simplified();
        QVERIFY2(timeline.contains(u"created the request."_s) && !timeline.contains(u"job."_s),
                 qPrintable(timeline));
        QVERIFY(admin(u"audit --secret shop/tls --since 7d"_s).out.contains(id.toLatin1()));
        QVERIFY(!admin(u"audit --secret shop/db"_s).out.contains(id.toLatin1()));
        const QString trail = m_fixture->shownBy(u"admin"_s, u"audit"_s).simplified();
        QVERIFY2(trail.contains(u"approved a read of"_s) && !trail.contains(u"started the job"_s) &&
                     trail.contains(u"Request %1."_s.arg(id.first(8))) &&
                     trail.contains(u"omits routine agent steps."_s),
                 qPrintable(trail));
        VERIFY_MATCH(m_fixture->shownBy(u"admin"_s, u"audit --action job.claim"_s),
                     u"started the job"_s);
        QVERIFY(admin(u"audit"_s).out.contains("job.claim"));
    }

    void requestedButUndiscoveredSecretCanBeShownById()
    {
        const QString id = submit(u"patch file shop/new --generate K"_s);
        const QString secretId =
            developer(u"request show -o json "_s + id).json()[u"secret_id"].toString();
        VERIFY_MATCH(shown(u"show shop/new"_s), u"id: +"_s + secretId);
        VERIFY_MATCH(shown(u"secret show "_s + secretId),
                     u"secret: +shop/new\n(.*\n)+"_s + id.first(8));
    }

    void controlCharactersInKeyNamesAreEscaped()
    {
        QVERIFY(hasKnownKeys(u"shop/odd"_s));
        // The server keeps no such names. sbctl must not rely on that.
        runSql(
            PostgresFixture::ownerUrl(m_fixture->programs.databaseUrl()),
            R"(UPDATE secrets SET key_names = E'PLAIN\nPLAIN\x1b\nPL' || chr(8238) || 'AIN', keys_known_at = now()
                  WHERE secret_ref = 'shop/odd')");
        for (const QString &command :
             {u"secret show shop/odd"_s, u"secret list --search PL"_s,
              u"request read file shop/odd --key PLAIN --key PLAINX --justification x --yes"_s}) {
            const QString text = shown(command) + QString::fromUtf8(developer(command).out);
            QVERIFY2(!text.contains(u'\x1b') && !text.contains(QChar(0x202e)), qPrintable(text));
        }
        VERIFY_MATCH(shown(u"secret show shop/odd"_s), uR"(PLAIN\\u001b)"_s);
        QCOMPARE(developer(u"__complete request read file shop/odd --key P"_s).out, "PLAIN\n"_ba);
    }

    void aSearchFindsKeys()
    {
        QCOMPARE(listed(u"--search db_url"_s), QStringList{u"shop/db"_s});
        VERIFY_MATCH(shown(u"secret list --search db_url"_s), u"shop/db +DB_URL"_s);
        runSql(PostgresFixture::ownerUrl(m_fixture->programs.databaseUrl()),
               "UPDATE secrets SET key_names = NULL WHERE secret_ref = 'shop/odd'");
        VERIFY_MATCH(developer(u"secret list --search db_url"_s).ending(),
                     u"Total: 1. Keys are unknown for [0-9]+ secrets?."_s);
    }

    void dueDatesAreSetAndListed()
    {
        const QString set = u"secret set-due shop/tls "_s;
        VERIFY_MATCH(m_fixture->shownBy(u"admin"_s, set + u"--on 2097-05-01"_s),
                     u"Due on .*2097-05-01"_s);
        QCOMPARE(listed(u"--due-within 30d"_s), QStringList());
        QCOMPARE(admin(set + u"--on 10d"_s).exitCode, 0);
        QCOMPARE(listed(u"--due-within 30d"_s), QStringList{u"shop/tls"_s});
        VERIFY_MATCH(shown(u"secret list --due-within 30d"_s), u"shop/tls .* in (9|10) days"_s);
        QCOMPARE(admin(u"secret set-due shop/db --on 20d"_s).exitCode, 0);
        VERIFY_MATCH(shown(u"secret list --due-within 30d"_s), u"shop/tls .*\nshop/db "_s);
        // Scripts keep their order.
        QCOMPARE(listed(u"--due-within 30d"_s), (QStringList{u"shop/db"_s, u"shop/tls"_s}));
        QCOMPARE(admin(u"secret set-due shop/db --by-rule"_s).exitCode, 0);
        for (const QString &wrong :
             {u""_s, u"--never --by-rule"_s, u"--on soon"_s, u"--on 2097-02-30"_s})
            QCOMPARE(admin(set + wrong).exitCode, 2);
        QCOMPARE(developer(set + u"--never"_s).exitCode, 4);
        QCOMPARE(admin(set + u"--never"_s).exitCode, 0);
        QCOMPARE(secret(u"shop/tls"_s)[u"due_source"], u"never"_s);
        VERIFY_MATCH(m_fixture->shownBy(u"admin"_s, set + u"--by-rule"_s),
                     u"Neither the secret's store nor"_s);
        QCOMPARE(secret(u"shop/tls"_s)[u"due_source"], u"none"_s);
    }

    void aPatchSetsTheDueDate()
    {
        const QString first = submit(u"patch file shop/tls --generate CERT --due 2097-11-30"_s);
        VERIFY_MATCH(shown(u"request show "_s + first), u"new due date: +2097-11-30"_s);
        QVERIFY(!shown(u"request list"_s).contains(u"not before"));
        const QJsonValue kept =
            developer(u"request correct -o json --justification other "_s + first).json();
        QVERIFY(kept[u"due_at"].isString());
        const QJsonValue cleared =
            developer(u"request correct -o json --due none "_s + kept[u"id"].toString()).json();
        QVERIFY(cleared[u"id"].isString() && cleared[u"due_at"].isUndefined());
        carryOut(u"patch file shop/tls --generate CERT --due 2097-11-30"_s);
        VERIFY_MATCH(shown(u"secret show shop/tls"_s), u"due: +Due on .*2097-11-30"_s);
    }

    void outsideChangesAreListedUnlessIgnoredOrAcknowledged()
    {
        for (
            const QString &command :
            {u"project create shop"_s, u"environment create shop prod"_s,
             u"environment set-targets shop/prod --target provider_type=file,secret_ref_prefix=shop/"_s,
             u"environment set-watch shop/prod --outside-changes"_s,
             u"secret set-watch shop/tls --off"_s,
             u"job discover file --cluster cli-site --wait"_s})
            QCOMPARE(admin(command).exitCode, 0);
        writeSecret(u"shop/tls"_s, R"({"CERT":"renewed"})");
        writeSecret(u"shop/db"_s, R"({"DB_PASSWORD":"by hand"})");
        VERIFY_MATCH(admin(u"job discover file --cluster cli-site --wait"_s).ending(),
                     u"^0 sbctl: Found 3 secrets.\n$"_s);
        QCOMPARE(listed(u"--changed-outside"_s), QStringList{u"shop/db"_s});
        VERIFY_MATCH(shown(u"secret history shop/db"_s), u"^  20.* changed outside"_s);
        VERIFY_MATCH(shown(u"secret show shop/tls"_s), u"outside changes: +ignored"_s);
        VERIFY_MATCH(shown(u"secret list"_s), u"1 changed outside.\n+SECRET"_s);
        QCOMPARE(developer(u"secret acknowledge shop/db"_s).exitCode, 4);
        VERIFY_MATCH(m_fixture->shownBy(u"admin"_s, u"secret acknowledge shop/db"_s).simplified(),
                     u"Marked the outside change detected on .* as expected"_s);
        QCOMPARE(listed(u"--changed-outside"_s), QStringList());
        VERIFY_MATCH(admin(u"secret acknowledge shop/db"_s).ending(), u"^1 .*is not marked"_s);
        QCOMPARE(admin(u"secret set-watch --on shop/tls"_s).exitCode, 0);
        QCOMPARE(secret(u"shop/tls"_s)[u"outside_changes"], true);
    }

    void revealWarnsIfSecretWasReadBeforePendingChange()
    {
        for (const QString &command : {u"request watch %1"_s, u"reveal %1"_s,
                                       u"run --request %1 --key DB_PASSWORD -- true"_s}) {
            const QString id = carryOut(u"read file shop/db --key DB_PASSWORD"_s);
            const QByteArray passed =
                "UPDATE sync_jobs SET has_passed_change = true WHERE request_id = '" +
                id.toLatin1() + '\'';
            runSql(PostgresFixture::ownerUrl(m_fixture->programs.databaseUrl()), passed);
            const SbctlRun ran = developer(command.arg(id));
            QVERIFY2(ran.exitCode == 0 && ran.error.contains("These values may be outdated"),
                     ran.error.constData());
        }
    }

    /// An earlier test has changed the file by hand.
    void fileSecretDatesAreLabeledAsUpperBounds()
    {
        QCOMPARE(admin(u"environment set-watch shop/prod --max-age 20d"_s).exitCode, 0);
        const QString page = shown(u"secret show shop/db"_s).simplified();
        VERIFY_MATCH(page, u"changed: .* or earlier. The value's exact age is unknown. due: Due on "
                           u".* or earlier \\(its environment"_s);
        VERIFY_MATCH(shown(u"secret list --prefix shop/db"_s), u"in (19|20) days or earlier"_s);
    }

    /// The last one, because a second secret gets the name shop/db.
    void undoneChangeLinksToUndoRequest()
    {
        Kv2Server vault;
        vault.put("kv/data/shop/db", R"({"K":"old"})");
        const QTemporaryDir directory;
        const QString identity = directory.filePath(u"identity"_s);
        QCOMPARE(admin(u"agent create edge --provider vault --store default --identity-file "_s +
                       identity)
                     .exitCode,
                 0);
        const AgentProcess agent({{u"SB_CP_ENDPOINT"_s, m_fixture->server},
                                  {u"SB_INSECURE_TRANSPORT"_s, u"true"_s},
                                  {u"SB_IDENTITY_FILE"_s, identity},
                                  {u"SB_VAULT_ADDR"_s, vault.url().toString()},
                                  {u"SB_VAULT_TOKEN"_s, QString::fromLatin1(vault.token())},
                                  {u"SB_LOCAL_ADDR"_s, u"127.0.0.1:0"_s}});
        const QByteArray trail = admin(u"audit export"_s).out.trimmed();
        const QString position =
            QJsonDocument::fromJson(trail.split('\n').last())[u"position"].toString();
        const auto events = open(u"admin"_s, u"events --last-id "_s + position);
        QCOMPARE(admin(u"job discover vault --wait"_s).exitCode, 0);
        QVERIFY2(events->has("discovery.upsert  cluster:default  "), events->shown());
        VERIFY_MATCH(m_fixture->shownBy(u"admin"_s, u"audit --action discovery.upsert"_s),
                     u"the store default"_s);
        for (const auto &[path, why] : {std::pair(u"kv/shop/db"_s, "To change the existing secret"),
                                        std::pair(u"shop/a%41"_s, "A Vault name must not")}) {
            const auto refused = open(u"developer"_s, u"request patch vault --key K "_s + path);
            QVERIFY2(refused->has(why), refused->shown());
            QCOMPARE(refused->exitCode(), 1);
            QVERIFY2(!refused->has("anyway?", 0) && !refused->has("Value for", 0),
                     refused->shown());
        }
        const QString change = carryOut(u"patch vault shop/db --generate K"_s);
        const auto own = open(u"developer"_s, u"events --last-id "_s + position);
        QVERIFY2(own->has("  system  now executed"), own->shown());
        // The agent undoes only a version from the time of the change, and the fake has one time.
        const QByteArray written =
            R"({"data":{"data":)" + vault.content("kv/data/shop/db") +
            R"(,"metadata":{"version":2,"created_time":")" +
            QDateTime::currentDateTimeUtc().toString(Qt::ISODate).toLatin1() + "\"}}}";
        vault.intercept([written](const ScriptedRequest &asked) {
            return asked.target.endsWith("version=2")
                       ? std::optional(ScriptedResponse{.body = written})
                       : std::nullopt;
        });
        const QString undo = carryOut(u"undo "_s + change);
        const QString undoneBy = u"on 20.* by Developer, in request "_s + undo.first(8);
        VERIFY_MATCH(shown(u"request show "_s + change),
                     u"status: +undone, .*\nundone: +"_s + undoneBy);
        const QByteArray piped = developer(u"request show "_s + change).out;
        VERIFY_MATCH(QString::fromUtf8(piped), u"status: +executed\n(.*\n)+undone by: +"_s + undo);

        const QString id =
            developer(u"request show -o json "_s + change).json()[u"secret_id"].toString();
        VERIFY_MATCH(shown(u"secret history "_s + id), u"Undone "_s + undoneBy);
        for (const QString &command :
             {u"secret show "_s, u"secret set-due --never "_s, u"audit --secret "_s}) {
            const QString refusal = admin(command + u"shop/db"_s).ending();
            VERIFY_MATCH(refusal, u"^2 sbctl: 2 secrets are named “shop/db”. Use the full name"_s);
            VERIFY_MATCH(refusal, id + u"  vault  default  kv  vault:(kv//)?shop/db"_s);
        }
    }
};

QTEST_GUILESS_MAIN(TestSbctlSecrets)
#include "tst_sbctl_secrets.moc"
