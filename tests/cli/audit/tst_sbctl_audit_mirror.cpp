// `sbctl audit mirror` against an operator who edits the database, and against a server that lies.
#include "tests/cli/sbctl_fixture.h"
#include "tests/cli/text_checks.h"
#include "tests/support/deadline.h"
#include "tests/support/fakes/scripted_http_server.h"
#include "tests/support/programs/server_command.h"
#include "tests/support/services/postgres_fixture.h"

#include <mutex>
#include <utility>

#include <QDateTime>
#include <QFile>
#include <QJsonObject>
#include <QUuid>

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestSbctlAuditMirror : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<SbctlFixture> m_fixture;
    std::unique_ptr<QTemporaryDir> m_dir;
    QString m_owner;
    QString m_copy;

    /// For a server that lists no event, and answers an export with `m_export`.
    std::unique_ptr<ScriptedHttpServer> m_liar;
    std::mutex m_mutex;
    ScriptedResponse m_export;

    SbctlRun mirror(const QString &options = {})
    {
        return m_fixture->runLine(u"admin"_s, u"audit mirror %1 %2"_s.arg(m_copy, options));
    }

    /// Returns the exit code, and the type and resource of each difference.
    QString found(const QString &options = {})
    {
        const SbctlRun run = mirror(options + u" -o json"_s);
        QString text = QString::number(run.exitCode);
        for (const QJsonObject &line : objectsOf(run.out)) {
            const QJsonValue event = line.contains(u"before") ? line[u"before"] : line[u"event"];
            text += (line[u"accepted"].toBool() ? u", accepted "_s : u", "_s) +
                    line[u"type"].toString() + u' ' + event[u"resource"].toString();
        }
        return text;
    }

    static std::vector<QJsonObject> objectsOf(const QByteArray &lines)
    {
        std::vector<QJsonObject> objects;
        for (const QByteArray &line : lines.split('\n')) {
            if (!line.isEmpty())
                objects.push_back(QJsonDocument::fromJson(line).object());
        }
        return objects;
    }

    [[nodiscard]] QByteArray content() const
    {
        QFile file(m_copy);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    /// Returns the resources of the test's own events in the copy.
    [[nodiscard]] QString copied() const
    {
        QStringList resources;
        for (const QJsonObject &line : objectsOf(content())) {
            if (line[u"type"] == "event"_L1 && line[u"event"][u"action"] == "test"_L1)
                resources.append(line[u"event"][u"resource"].toString());
        }
        return resources.join(u' ');
    }

    static void write(const QString &path, const QByteArray &bytes)
    {
        QFile file(path);
        if (!file.open(QIODevice::WriteOnly) || file.write(bytes) != bytes.size() ||
            !file.setPermissions(QFile::ReadOwner | QFile::WriteOwner))
            qFatal("cannot write %s", qPrintable(path));
    }

    [[nodiscard]] int countRewindSweeps() const
    {
        static const QRegularExpression series(
            uR"(sb_sweeper_runs_total\{outcome="success",task="rewind-watch"\} (\d+))"_s);
        const Reply metrics = m_fixture->programs.call("GET", u"/metrics"_s, {});
        return series.match(QString::fromUtf8(metrics.body)).captured(1).toInt();
    }

    /// The server would take a missing event for a rewound database. So keep it from opening a
    /// connection, which is when it checks, until it has read the newest event again.
    void removeUnnoticed(const QByteArray &sql) const
    {
        if (!waitUntil([&] { return countRewindSweeps() > 0; }))
            qFatal("the server has not swept");
        runSql(m_owner, "ALTER ROLE sb_app CONNECTION LIMIT 0");
        // A connection that was opened just before may not have done its check yet.
        const QByteArray findNew = "SELECT 1 FROM pg_stat_activity WHERE usename = 'sb_app' AND "
                                   "backend_start > now() - interval '2 seconds' LIMIT 1";
        if (!waitUntil([&] { return sqlValue(m_owner, findNew).isNull(); }))
            qFatal("the server keeps opening connections");
        runSql(m_owner, sql);
        const int before = countRewindSweeps();
        if (!waitUntil([&] { return countRewindSweeps() >= before + 2; }))
            qFatal("the server has not swept again");
        runSql(m_owner, "ALTER ROLE sb_app CONNECTION LIMIT -1");
    }

    /// Runs SQL without the triggers that guard the trail, and waits until an export shows it.
    void tamper(const QByteArray &sql) const
    {
        const QByteArray unguarded = "SET session_replication_role = replica;" + sql;
        if (sql.contains("DELETE") || sql.contains("SET id ="))
            removeUnnoticed(unguarded);
        else
            runSql(m_owner, unguarded);
        const QByteArray last = sqlValue(m_owner, "SELECT pg_current_xact_id()").toLatin1();
        const auto isVisible = [&] {
            return !sqlValue(m_owner, "SELECT 1 WHERE pg_snapshot_xmin(pg_current_snapshot()) > '" +
                                          last + "'")
                        .isNull();
        };
        if (!waitUntil(isVisible))
            qFatal("a transaction stays open");
    }

    static QByteArray insertion(const QByteArray &resource, const QByteArray &age)
    {
        return "INSERT INTO audit_events (actor, action, resource, status, correlation_id, "
               "occurred_at) SELECT 'user:' || id, 'test', '" +
               resource + "', 'denied', gen_random_uuid(), now() - interval '" + age +
               "' FROM users WHERE email = 'developer@secret-broker.dev';";
    }

    static QByteArray deletion(const QByteArray &resource)
    {
        return "DELETE FROM audit_events WHERE resource = '" + resource + "';";
    }

    static QByteArray edit(const QByteArray &resource, const QByteArray &assignment)
    {
        return "UPDATE audit_events SET " + assignment + " WHERE resource = '" + resource + "';";
    }

    /// Returns a line of an export. The same resource gives the same ID.
    static QByteArray lineOf(const QString &resource, QJsonObject members = {})
    {
        static const QString time = QDateTime::currentDateTimeUtc().toString(Qt::ISODate);
        members.insert(u"id"_s, QUuid::createUuidV5({}, resource).toString(QUuid::WithoutBraces));
        members.insert(u"action"_s, u"test"_s);
        members.insert(u"resource"_s, resource);
        members.insert(u"occurred_at"_s, time);
        return QJsonDocument(members).toJson(QJsonDocument::Compact) + '\n';
    }

    /// From now on, sbctl talks to a server that answers an export so.
    void lie(const ScriptedResponse &response)
    {
        const std::scoped_lock lock(m_mutex);
        m_export = response;
        if (m_liar)
            return;
        m_liar = std::make_unique<ScriptedHttpServer>([this](const ScriptedRequest &request) {
            const std::scoped_lock reading(m_mutex);
            return request.header("accept").contains("ndjson") ? m_export
                                                               : ScriptedResponse{.body = "[]"};
        });
        write(m_dir->filePath(u"token"_s), "sbt_scripted");
        m_fixture->variables = {{u"SB_TOKEN_FILE"_s, m_dir->filePath(u"token"_s)},
                                {u"SB_SERVER"_s, m_liar->url().toString()}};
    }

    static void operate(const QStringList &arguments, const QString &database)
    {
        const Ended ended = runServer(arguments, {{u"DATABASE_URL"_s, database}});
        QVERIFY2(ended.exitCode == 0, ended.error.constData());
    }

    /// Restores into a new database, and puts that in the place of the server's.
    void restore(const QString &backup)
    {
        const QByteArray name = sqlValue(m_owner, "SELECT current_database()").toLatin1();
        const auto urlOf = [&](const QString &database) {
            return QString(m_owner).replace(QString::fromLatin1('/' + name + '?'),
                                            u"/%1?"_s.arg(database));
        };
        runSql(m_owner, "CREATE DATABASE restored TEMPLATE template0");
        operate({u"restore"_s, u"--file"_s, backup, u"--app-role"_s, u"sb_app"_s},
                urlOf(u"restored"_s));
        for (const QByteArray &sql : QByteArrayList{
                 "ALTER DATABASE " + name + " ALLOW_CONNECTIONS false",
                 "DROP DATABASE " + name + " (FORCE)", "ALTER DATABASE restored RENAME TO " + name})
            runSql(urlOf(u"postgres"_s), sql);
        m_fixture->programs.stopServer();
        m_fixture->programs.startServer();
        tamper({});
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<SbctlFixture>();
        m_fixture->login(u"admin"_s);
        m_owner = PostgresFixture::ownerUrl(m_fixture->programs.databaseUrl());
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void init()
    {
        m_dir = std::make_unique<QTemporaryDir>();
        m_copy = m_dir->filePath(u"copy"_s);
        tamper("DELETE FROM audit_events;" + insertion("ancient", "401 days") +
               insertion("old", "399 days") + insertion("middle", "10 days") +
               insertion("last", "2 days"));
    }

    void cleanup()
    {
        m_liar.reset();
        m_fixture->variables.clear();
    }

    void untamperedTrailIsCopiedOnceWithoutWarnings()
    {
        VERIFY_MATCH(mirror().ending(), u"^0 sbctl: Created .*/copy\\."_s);
        QCOMPARE(QFile::permissions(m_copy) & (QFile::ReadGroup | QFile::ReadOther), 0);
        const QByteArray first = content();
        m_fixture->login(u"developer"_s);
        tamper(insertion("slow", "50 minutes") + insertion("early", "-50 minutes"));
        const SbctlRun second = mirror();
        QCOMPARE(second.ending(), u"0 "_s);
        QCOMPARE(second.out, QByteArray());
        VERIFY_MATCH(m_fixture->shownBy(u"admin"_s, u"audit mirror "_s + m_copy),
                     u"^The copy contains all events since .*No differences found"_s);
        QCOMPARE(copied(), u"old middle last slow early"_s);
        QVERIFY(content().startsWith(first) && content().contains(R"("action":"auth.login")"));
    }

    void editToAnyEventColumnIsDetected_data()
    {
        QTest::addColumn<QByteArray>("assignment");
        QTest::addColumn<QString>("expected");
        for (const char *assignment :
             {"actor = 'system'", "action = 'other'", "resource = 'other'", "status = 'success'",
              "correlation_id = gen_random_uuid()", R"(metadata = '{"a":1}')", "api_call_id = 'x'",
              "occurred_at = occurred_at + interval '1 microsecond'"})
            QTest::newRow(assignment) << QByteArray(assignment) << u"1, changed middle"_s;
        QTest::newRow("id") << "id = gen_random_uuid()"_ba
                            << u"1, backdated middle, missing middle"_s;
        QTest::newRow("out of the days")
            << "occurred_at = '2001-01-01'"_ba << u"1, missing middle"_s;
    }

    void editToAnyEventColumnIsDetected()
    {
        QFETCH(QByteArray, assignment);
        QCOMPARE(found(), u"0"_s);
        tamper(edit("middle", assignment));
        QTEST(found(), "expected");
    }

    void deletedOldestAndNewestEventsAreDetected()
    {
        QCOMPARE(found(), u"0"_s);
        tamper(deletion("old") + deletion("last"));
        QCOMPARE(found(), u"1, missing old, missing last"_s);
        QCOMPARE(copied(), u"old middle last"_s);
    }

    /// The forged event is newer than all that the copy has.
    void backdatedEventIsDetected()
    {
        QCOMPARE(found(), u"0"_s);
        QCOMPARE(found(u"--days 1"_s), u"0"_s);
        tamper(insertion("recent", "70 minutes") + insertion("forged", "20 days"));
        QCOMPARE(found(), u"1, backdated recent, backdated forged"_s);
    }

    void futureEventIsDetectedWithoutFlaggingOthers()
    {
        tamper(insertion("forged", "-70 minutes"));
        QCOMPARE(found(), u"1, future forged"_s);
        tamper(insertion("honest", "0"));
        QCOMPARE(found(u"--accept clock"_s), u"0, accepted future forged"_s);
    }

    void runWithWrongClockDoesNotCauseLaterFalseAlarms()
    {
        QCOMPARE(found(), u"0"_s);
        write(m_copy, content() + R"({"type":"checked","since":"2001-01-01T00:00:00Z",)"
                                  R"("at":"2999-01-01T00:00:00Z"})"
                                  "\n");
        tamper(insertion("honest", "0"));
        QCOMPARE(found(), u"0"_s);
    }

    void changingDaysOptionReportsNoDifferences()
    {
        QCOMPARE(found(u"--days 5"_s), u"0"_s);
        QCOMPARE(found(), u"0"_s);
        QCOMPARE(found(u"--days 5"_s), u"0"_s);
        QCOMPARE(copied(), u"last old middle"_s);
    }

    void changedEmailOrTransactionIdIsNotFlagged()
    {
        QCOMPARE(found(), u"0"_s);
        tamper(edit("old", "xid = DEFAULT") +
               "UPDATE users SET email = 'new@example.org' WHERE email LIKE 'developer@%'");
        const QString renamed = found();
        tamper("UPDATE users SET email = 'developer@secret-broker.dev' WHERE email LIKE 'new@%'");
        QCOMPARE(renamed, u"0"_s);
    }

    void redactedReasonIsNotFlagged()
    {
        const SbctlRun asked = m_fixture->runLine(
            u"admin"_s, u"request read file app/db --justification hunter2 -o json"_s);
        tamper({});
        QCOMPARE(found(), u"0"_s);
        const QString id = asked.json()[u"id"].toString();
        QCOMPARE(m_fixture->runLine(u"admin"_s, u"request cancel "_s + id).ending(), u"0 "_s);
        QCOMPARE(m_fixture->runLine(u"admin"_s, u"request redact "_s + id).exitCode, 0);
        QCOMPARE(found(), u"0"_s);
        QVERIFY(content().contains("request.submit") && !content().contains("hunter2"));
    }

    void forgedArchiveEventDoesNotHideDeletion()
    {
        QCOMPARE(found(), u"0"_s);
        tamper(deletion("old") + R"(
            INSERT INTO audit_events (actor, action, resource, status, correlation_id, metadata)
            VALUES ('system', 'archive.create', 'archive:00', 'success', gen_random_uuid(),
                    jsonb_build_object('before', current_date - 30, 'audit_events', 1,
                                       'last_position', pg_current_xact_id() || '-0')))");
        QCOMPARE(found(), u"1, missing old"_s);
    }

    void differenceIsStillReportedAfterRevertOrOutsideDayRange()
    {
        QCOMPARE(found(), u"0"_s);
        tamper(deletion("old") + edit("last", "status = 'success'"));
        QCOMPARE(found(), u"1, changed last, missing old"_s);
        QCOMPARE(found(), u"1, changed last, missing old"_s);
        tamper(edit("last", "status = 'denied'"));
        QCOMPARE(found(u"--days 5"_s), u"1, changed last, missing old, changed last"_s);
    }

    void acceptFlagAppliesOnlyToPreviouslyReportedDifferences()
    {
        VERIFY_MATCH(mirror(u"--accept nothing"_s).ending(), u"(?s)^0 .*Nothing to accept"_s);
        tamper(deletion("old") + edit("last", "status = 'success'"));
        QCOMPARE(found(), u"1, changed last, missing old"_s);
        tamper(deletion("middle"));
        QCOMPARE(found(u"--accept \"my reason\""_s),
                 u"1, accepted changed last, accepted missing old, missing middle"_s);
        QVERIFY(content().contains(R"("reason":"my reason")"));
        QCOMPARE(mirror(u"--accept more"_s).ending(),
                 u"0 sbctl: Accepted these events: 1 missing.\n"_s);
        QCOMPARE(found(), u"0"_s);
        tamper(edit("last", "status = 'failure'"));
        QCOMPARE(found(), u"1, changed last"_s);
    }

    void textOutputShowsChangedFieldsWithControlCharsEscaped()
    {
        QCOMPARE(found(), u"0"_s);
        tamper(edit("last", R"(status = 'success', metadata = '{"a":"\u202e"}')") +
               insertion("a\x1b[2J\nb", "3 days"));
        const SbctlRun run = mirror();
        VERIFY_MATCH(QString::fromUtf8(run.out),
                     uR"(^changed    [-\d]+ [:\d]+  [-\w]{36}  test by developer@\S+ on last
    metadata changed from null to {"a":"\\u202e"}
    status changed from "denied" to "success"
backdated  .* on a\\u001b\[2J\\u000ab
$)"_s);
        VERIFY_MATCH(run.ending(), u"^1 .*: 1 changed, 1 backdated\\. .*--accept REASON"_s);
    }

    void exportBlockedByOpenTransactionIsReportedIncomplete()
    {
        QCOMPARE(found(), u"0"_s);
        QProcess holder;
        holder.start(u"psql"_s, {u"-XqAt"_s, m_owner});
        holder.write("BEGIN; SELECT pg_current_xact_id();\n");
        QVERIFY(holder.waitForReadyRead(deadlineMs));
        runSql(m_owner, insertion("held", "6 minutes"));
        const SbctlRun held = mirror();
        holder.closeWriteChannel();
        QVERIFY(holder.waitForFinished(deadlineMs));
        VERIFY_MATCH(held.ending(), u"(?s)^7 .*open PostgreSQL transaction.*is incomplete"_s);
        tamper({});
        QCOMPARE(found(), u"0"_s);
        QCOMPARE(copied(), u"old middle last held"_s);
    }

    void malformedExportIsIncompleteWithoutFlaggingMissingEvents_data()
    {
        QTest::addColumn<QByteArray>("body");
        QTest::addColumn<QString>("message");
        const QByteArray c = lineOf(u"c"_s);
        const QByteArray d = lineOf(u"d"_s).chopped(2);
        QTest::newRow("cut") << QByteArray(c + d) << u"middle of a line"_s;
        QTest::newRow("endless") << QByteArray(c + QByteArray(17 << 20, ' ')) << u"16 MiB"_s;
        QTest::newRow("no JSON") << QByteArray("<html>\n" + c) << u"not a valid audit event"_s;
        QTest::newRow("no time") << QByteArray(lineOf(u"d"_s).replace("Z\"", "\"") + c)
                                 << u"not a valid audit event"_s;
        QTest::newRow("too deep for the copy")
            << QByteArray(d + ",\"x\":" + QByteArray(1023, '[') + QByteArray(1023, ']') + "}\n" + c)
            << u"not a valid audit event"_s;
    }

    void malformedExportIsIncompleteWithoutFlaggingMissingEvents()
    {
        QFETCH(QByteArray, body);
        QFETCH(QString, message);
        lie({.body = lineOf(u"a"_s)});
        QCOMPARE(found(), u"0"_s);
        lie({.body = body});
        VERIFY_MATCH(mirror().ending(), u"(?s)^7 .*%1.*is incomplete"_s.arg(message));
        QCOMPARE(copied(), u"a c"_s);
        lie({.cut = true});
        QCOMPARE(found(), u"7"_s);
        lie({.body = lineOf(u"a"_s) + lineOf(u"c"_s)});
        QCOMPARE(found(), u"0"_s);
    }

    void duplicateEventIdIsDetected()
    {
        lie({.body = lineOf(u"a"_s) + lineOf(u"a"_s) + lineOf(u"b"_s) +
                     lineOf(u"b"_s, {{u"actor"_s, u"other"_s}})});
        QCOMPARE(found(), u"1, twice a, twice b"_s);
        QCOMPARE(found(u"--accept known"_s), u"0, accepted twice a, accepted twice b"_s);
    }

    void serverCannotHideDifferenceOrMarkItAccepted()
    {
        lie({.body = lineOf(u"a"_s)});
        QCOMPARE(found(), u"0"_s);
        lie({});
        QCOMPARE(found(), u"1, missing a"_s);
        lie({.body = lineOf(u"b"_s, {{u"type"_s, u"accepted"_s}})});
        QCOMPARE(found(), u"1, missing a"_s);
        lie({.cut = true});
        QCOMPARE(found(), u"1, missing a"_s);
    }

    void truncatedLastLineIsRewritten()
    {
        QCOMPARE(found(), u"0"_s);
        const QByteArray whole = content();
        const qsizetype inEvent = whole.indexOf(R"("resource":"middle")");
        for (const qsizetype size : {inEvent, whole.indexOf('\n', inEvent), whole.size() - 2}) {
            // A power failure can leave zeros, and more of them than the next run writes.
            write(m_copy, whole.first(size) + QByteArray(size == inEvent ? 9000 : 0, '\0'));
            QCOMPARE(found(), u"0"_s);
            QVERIFY(content().endsWith("}\n"));
            QCOMPARE(found(), u"0"_s);
            QCOMPARE(copied(), u"old middle last"_s);
        }
    }

    void fullDiskFailsRunAndNextRunRecovers()
    {
        QProcess shell;
        shell.setProcessEnvironment(m_fixture->environmentOf(u"admin"_s));
        shell.start(u"bash"_s, {u"-c"_s, uR"(trap '' XFSZ; ulimit -f 1; "$0" audit mirror "$1")"_s,
                                programPath(u"sbctl"_s), m_copy});
        QVERIFY(shell.waitForFinished(deadlineMs));
        VERIFY_MATCH(QString::fromUtf8(shell.readAllStandardError()),
                     u"copy could not be written"_s);
        QCOMPARE(shell.exitCode(), 1);
        QCOMPARE(found(), u"0"_s);
        QCOMPARE(copied(), u"old middle last"_s);
    }

    void mirrorFileStaysLockedUntilFirstRunIsKilled()
    {
        lie({.silent = true});
        QProcess first;
        first.setProcessEnvironment(m_fixture->environmentOf(u"admin"_s));
        first.start(programPath(u"sbctl"_s), {u"audit"_s, u"mirror"_s, m_copy});
        QTRY_VERIFY(m_liar->requests().size() == 2);
        lie({.body = lineOf(u"a"_s)});
        // A long run keeps its lock, also against another name of the file.
        QFile lock(m_copy + u".lock"_s);
        QVERIFY(lock.open(QIODevice::ReadOnly));
        QVERIFY(lock.setFileTime(QDateTime::currentDateTime().addDays(-1),
                                 QFile::FileModificationTime));
        const QString link = m_dir->filePath(u"link"_s);
        QVERIFY(QFile::link(std::exchange(m_copy, link), link));
        VERIFY_MATCH(mirror().ending(), u"^6 .*Another run is using"_s);
        first.kill();
        QVERIFY(first.waitForFinished(deadlineMs));
        QCOMPARE(found(), u"0"_s);
        QCOMPARE(copied(), u"a"_s);
    }

    void unrelatedOrCorruptFileIsRejectedAndLeftUnchanged_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("ending");
        const auto head = [](const QString &server) {
            return uR"({"server":"%1","type":"secret-broker audit copy 1"})"_s.arg(server).toUtf8();
        };
        const QByteArray ours = head(m_fixture->server);
        QTest::newRow("notes") << "my notes\nwithout an end"_ba << u"^2 .*is not a copy"_s;
        QTest::newRow("emptied") << QByteArray() << u"^2 .*is not a copy"_s;
        QTest::newRow("an export") << lineOf(u"a"_s) << u"^2 .*is not a copy"_s;
        QTest::newRow("half a first line") << ours << u"^2 .*is not a copy"_s;
        QTest::newRow("another server") << QByteArray(head(u"https://other.example"_s) + "\n{")
                                        << u"^2 .*was copied from https://other.example, not "_s;
        for (const char *line : {"{", R"({"type":"event"})", R"({"type":"missing"})",
                                 R"({"type":"checked"})", R"({"type":"newer"})"})
            QTest::newRow(line) << QByteArray(ours + '\n' + line + "\n{")
                                << u"^1 .*Line 2 of .* is corrupted"_s;
    }

    void unrelatedOrCorruptFileIsRejectedAndLeftUnchanged()
    {
        QFETCH(QByteArray, bytes);
        QFETCH(QString, ending);
        write(m_copy, bytes);
        VERIFY_MATCH(mirror().ending(), ending);
        QCOMPARE(content(), bytes);
    }

    void invalidUsageIsRejectedWithExplanation()
    {
        for (const QString &days : {u"0"_s, u"30d"_s, u"36501"_s})
            VERIFY_MATCH(mirror(u"--days "_s + days).ending(), u"^2 .*from 1 to 36500"_s);
        VERIFY_MATCH(mirror(u"--accept \" \""_s).ending(), u"^2 .*requires a reason"_s);
        m_fixture->login(u"developer"_s);
        QCOMPARE(m_fixture->runLine(u"developer"_s, u"audit mirror "_s + m_copy).exitCode, 4);
        QVERIFY(!QFile::exists(m_copy));
        QCOMPARE(found(), u"0"_s);
        QVERIFY(QFile::setPermissions(m_copy, QFile::permissions(m_copy) | QFile::WriteOther));
        VERIFY_MATCH(mirror().ending(), u"^2 .*writable by other users"_s);
        m_copy = m_dir->path();
        VERIFY_MATCH(mirror().ending(), u"^2 .*not a regular file"_s);
        m_copy = m_dir->filePath(u"nowhere/copy"_s);
        VERIFY_MATCH(mirror().ending(), u"^1 .*the directory exists"_s);
        m_copy = u"-"_s;
        VERIFY_MATCH(mirror().ending(), u"^2 .*Specify a file"_s);
    }

    void eventsRemovedByArchiveOrRestoreAreFlaggedUntilAccepted()
    {
        const QString backup = m_dir->filePath(u"backup"_s);
        const auto archive = [&](int days) {
            operate({u"archive"_s, u"--before"_s,
                     QDate::currentDate().addDays(-days).toString(Qt::ISODate), u"--file"_s,
                     m_dir->filePath(QString::number(days))},
                    m_owner);
            tamper({});
        };
        operate({u"backup"_s, u"--file"_s, backup}, m_owner);
        tamper(insertion("lost", "0"));
        QCOMPARE(found(), u"0"_s);
        archive(30);
        QCOMPARE(found(u"--days 20"_s), u"0"_s);
        QCOMPARE(found(), u"1, missing old"_s);
        QCOMPARE(found(u"--accept archive"_s), u"0, accepted missing old"_s);

        restore(backup);
        // The restore has ended all logins.
        m_fixture->login(u"admin"_s);
        VERIFY_MATCH(found(), u"^1, missing lost, missing archive:\\w+$"_s);
        QCOMPARE(mirror(u"--accept restore"_s).exitCode, 0);
        // The restore has brought it back, so it is watched again.
        tamper(deletion("old"));
        QCOMPARE(found(), u"1, missing old"_s);
    }
};

QTEST_GUILESS_MAIN(TestSbctlAuditMirror)
#include "tst_sbctl_audit_mirror.moc"
