// `sb-server archive` beside a running server: what it takes and leaves, and that no row is lost
// when it is killed or its disk is full.
#include "server/platform/database/connection.h"
#include "tests/support/broker/event_reader.h"
#include "tests/support/fakes/test_authority.h"
#include "tests/support/programs/program_fixture.h"
#include "tests/support/programs/server_command.h"
#include "tests/support/services/postgres_fixture.h"

#include <QCryptographicHash>
#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test;

namespace {

const QByteArray archivedValue = "canary-of-the-archive";
const QByteArray webhookSecret = "secret-of-the-webhook";

QByteArray bytesOfFile(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

std::vector<QJsonObject> objectsIn(const QByteArray &lines)
{
    std::vector<QJsonObject> objects;
    for (const QByteArray &line : lines.trimmed().split('\n'))
        objects.push_back(QJsonDocument::fromJson(line).object());
    return objects;
}

} // namespace

class TestArchive : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void invalidArgumentsFailWithoutDeletingRows_data();
    void invalidArgumentsFailWithoutDeletingRows();
    void onlyTableOwnerCanDeleteAuditEventsAndOnlyOldOnes();
    void noFileIsWrittenWithoutOldRecords();
    void fullDiskFailsWithoutDeletingRows();
    void killedRunLeavesArchiveFileAndAuditEvent();
    void corruptOrMismatchedArchiveFailsWithoutDeletingRows();
    void rerunResumesInterruptedArchive();
    void fileContainsDeletedRecordsButNoSecrets();
    void requestsThatCanStillChangeAreNotArchived();
    void listsReportsAndEventStreamWorkAfterArchive();
    void laterArchiveDeletesRemainingRowsButKeepsArchiveEvents();

private:
    void submit(const QString &name, const QString &path, const QByteArray &members);
    void execute(const QString &name);
    void makeOld();

    [[nodiscard]] QString value(const QByteArray &sql) const { return sqlValue(m_owner, sql); }

    /// Returns the IDs of all requests, jobs and audit events, but for those of archives.
    [[nodiscard]] QSet<QString> ids() const;
    [[nodiscard]] QStringList arguments(const QString &file, const QString &before = {}) const;
    [[nodiscard]] Ended archive(const QString &file, const QString &before = {}) const;
    [[nodiscard]] QByteArray exported(const QString &query = {});

    ProgramFixture m_fixture{{{u"SB_CLAIM_INTERVAL"_s, u"100ms"_s}}};
    QTemporaryDir m_dir;
    QString m_owner;
    /// IDs by name.
    std::map<QString, QByteArray> m_requests;
    QSet<QString> m_idsAtFirst;
    /// Of the first audit event, and of the last one before the date.
    QByteArray m_firstPosition;
    QByteArray m_lastOldPosition;
};

void TestArchive::submit(const QString &name, const QString &path, const QByteArray &members)
{
    const Reply made = m_fixture.call(
        "POST", u"/api/v1/requests"_s + path, u"developer"_s,
        R"({"target_provider_type":"file","justification":"a\nb “c”","target_secret_ref":"app/db",)" +
            members + '}');
    QVERIFY2(made.status == 201, made.body.constData());
    m_requests[name] = made.object().value("id"_L1).toString().toLatin1();
}

void TestArchive::execute(const QString &name)
{
    const QString id = QString::fromLatin1(m_requests.at(name));
    QCOMPARE(m_fixture.call("POST", u"/api/v1/requests/%1/approve"_s.arg(id), u"approver"_s, "{}")
                 .status,
             200);
    QCOMPARE(m_fixture.waitForStatus(id, {u"executed"_s, u"failed"_s}), u"executed"_s);
}

void TestArchive::makeOld()
{
    // Three batches of audit events, and a job without a request in each state.
    runSql(m_owner, R"(
        UPDATE stores SET auto_discover = false;
        DELETE FROM sync_jobs WHERE is_automatic;
        INSERT INTO audit_events (actor, action, resource, status, correlation_id)
        SELECT 'system', 'test', 'test:' || n, 'success', gen_random_uuid() FROM generate_series(1, 1200) n;
        INSERT INTO sync_jobs (job_type, status, scope_provider, correlation_id, finished_at)
        VALUES ('discover', 'succeeded', 'vault', gen_random_uuid(), now()), ('discover', 'queued', 'vault', gen_random_uuid(), NULL);
        SET session_replication_role = replica;
        UPDATE audit_events SET occurred_at = occurred_at - interval '400 days';
        UPDATE sync_jobs SET created_at = created_at - interval '400 days', updated_at = updated_at - interval '400 days',
                             finished_at = finished_at - interval '400 days';
        UPDATE access_requests SET created_at = created_at - interval '400 days', updated_at = updated_at - interval '400 days',
                                   finished_at = finished_at - interval '400 days';
        UPDATE access_requests SET notification_channels = '["slack:https://hooks.example.org/)" +
                        webhookSecret + "\"]' WHERE id = '" + m_requests.at(u"done"_s) + '\'');
    m_firstPosition =
        value("SELECT xid || '-' || seq FROM audit_events ORDER BY xid, seq").toLatin1();
    m_lastOldPosition =
        value("SELECT xid || '-' || seq FROM audit_events ORDER BY xid DESC, seq DESC").toLatin1();
}

void TestArchive::initTestCase()
{
    m_fixture.startServer();
    m_fixture.startAgent();
    m_owner = PostgresFixture::ownerUrl(m_fixture.databaseUrl());
    for (const QString &name : {u"done"_s, u"asked for later"_s}) {
        submit(name, {}, R"("key_values":{"KEY":")" + archivedValue + R"("})");
        execute(name);
    }
    submit(u"revealable"_s, u"/read"_s, R"("target_keys":["KEY"])");
    execute(u"revealable"_s);
    submit(u"pending"_s, {}, R"("key_values":{"KEY":"other"})");
    m_fixture.killAgent();
    makeOld();
    runSql(m_owner, "INSERT INTO audit_events (actor, action, resource, status, correlation_id) "
                    "VALUES ('system', 'late', 'test:0', 'denied', '" +
                        m_requests.at(u"asked for later"_s) + "')");
    submit(u"new"_s, u"/read"_s, R"("target_keys":["KEY"])");
    m_idsAtFirst = ids();
}

QSet<QString> TestArchive::ids() const
{
    const QStringList all = value(R"(SELECT string_agg(id::text, ' ') FROM (
        SELECT id FROM access_requests UNION ALL SELECT id FROM sync_jobs
        UNION ALL SELECT id FROM audit_events WHERE action <> 'archive.create') every)")
                                .split(u' ');
    return {all.begin(), all.end()};
}

QStringList TestArchive::arguments(const QString &file, const QString &before) const
{
    static const QString usual = QDate::currentDate().addDays(-365).toString(Qt::ISODate);
    return {u"archive"_s, u"--before"_s, before.isEmpty() ? usual : before, u"--file"_s,
            m_dir.filePath(file)};
}

Ended TestArchive::archive(const QString &file, const QString &before) const
{
    return runServer(arguments(file, before), {{u"DATABASE_URL"_s, m_owner}});
}

QByteArray TestArchive::exported(const QString &query)
{
    return m_fixture
        .call("GET", u"/api/v1/audit-events"_s + query, u"admin"_s, {},
              {{"Accept", "application/x-ndjson"}})
        .body;
}

void TestArchive::invalidArgumentsFailWithoutDeletingRows_data()
{
    QTest::addColumn<QString>("file");
    QTest::addColumn<QString>("before");
    QTest::addColumn<int>("exitCode");
    QTest::addColumn<QByteArray>("message");
    writeFile(m_dir.path(), u"notes"_s, "my notes\n");
    QTest::newRow("no date") << u"a"_s << u"31.01.2025"_s << 2 << "like 2025-01-31"_ba;
    QTest::newRow("no such day") << u"a"_s << u"2025-02-30"_s << 2 << "like 2025-01-31"_ba;
    QTest::newRow("future") << u"a"_s << u"2999-01-01"_s << 2 << "not in the future"_ba;
    QTest::newRow("another file") << u"notes"_s << QString() << 2 << "is not an archive"_ba;
    QTest::newRow("directory") << u"."_s << QString() << 1 << "not a regular file"_ba;
    QVERIFY(QFile::link(m_dir.filePath(u"elsewhere"_s), m_dir.filePath(u"link"_s)));
    QTest::newRow("link to nothing") << u"link"_s << QString() << 1 << "not a regular file"_ba;
    QTest::newRow("no directory") << u"missing/a"_s << QString() << 1
                                  << "No such file or directory"_ba;
}

void TestArchive::invalidArgumentsFailWithoutDeletingRows()
{
    QFETCH(QString, file);
    QFETCH(QString, before);
    QFETCH(int, exitCode);
    QFETCH(QByteArray, message);
    const Ended ended = archive(file, before);
    QVERIFY2(ended.exitCode == exitCode && ended.error.contains(message), ended.error.constData());
    QVERIFY(ids().contains(m_idsAtFirst));
    QCOMPARE(QDir(m_dir.path()).entryList(QDir::Files), QStringList{u"notes"_s});
    QCOMPARE(bytesOfFile(m_dir.filePath(u"notes"_s)), "my notes\n"_ba);
}

void TestArchive::onlyTableOwnerCanDeleteAuditEventsAndOnlyOldOnes()
{
    const Ended ended =
        runServer(arguments(u"a"_s), {{u"DATABASE_URL"_s, m_fixture.databaseUrl()}});
    QVERIFY2(ended.exitCode == 2 && ended.error.contains("Only the table owner"),
             ended.error.constData());
    const auto refusalOf = [&](const QStringList &statements) {
        const storage::Database database({.url = m_owner});
        storage::Transaction tx(database.connection());
        try {
            for (const QString &statement : statements)
                database.connection().run(statement);
        } catch (const storage::StorageError &error) {
            return error.text();
        }
        return QString();
    };
    const QString setting = u"SET LOCAL sb.archive_before = '%1'"_s.arg(arguments({}).at(2));
    const QString deletion = u"DELETE FROM audit_events WHERE action = 'test'"_s;
    QCOMPARE(refusalOf({setting, deletion}), QString());
    QVERIFY(refusalOf({setting, u"DELETE FROM audit_events"_s}).contains(u"append-only"));
    QVERIFY(refusalOf({setting, u"UPDATE audit_events SET actor = 'x' WHERE action = 'test'"_s})
                .contains(u"append-only"));
    // Even if somebody has granted too much.
    QVERIFY(refusalOf({u"GRANT DELETE ON audit_events TO sb_app"_s, u"SET LOCAL ROLE sb_app"_s,
                       setting, deletion})
                .contains(u"append-only"));
}

void TestArchive::noFileIsWrittenWithoutOldRecords()
{
    const Ended ended = archive(u"a"_s, u"2001-01-01"_s);
    QVERIFY2(ended.exitCode == 0 && ended.out.contains("No file was written"),
             ended.error.constData());
    QCOMPARE(QDir(m_dir.path()).entryList(QDir::Files), QStringList{u"notes"_s});
}

void TestArchive::fullDiskFailsWithoutDeletingRows()
{
    // A limit for the size of files fails the same calls as a full disk, and needs no root.
    QProcess process;
    process.setProcessEnvironment(environmentOf({{u"DATABASE_URL"_s, m_owner}}));
    process.start(u"sh"_s, QStringList{u"-c"_s, uR"(trap '' XFSZ; ulimit -f 100; exec "$0" "$@")"_s,
                                       programPath(u"sb-server"_s)} +
                               arguments(u"a"_s));
    QVERIFY(process.waitForFinished(deadlineMs));
    const QByteArray error = process.readAllStandardError();
    QVERIFY2(process.exitCode() == 1 && error.contains("File too large. Nothing was deleted."),
             error.constData());
    QVERIFY(ids().contains(m_idsAtFirst));
    QCOMPARE(QDir(m_dir.path()).entryList(QDir::Files), QStringList{u"notes"_s});
}

void TestArchive::killedRunLeavesArchiveFileAndAuditEvent()
{
    writeFile(m_dir.path(), u"old.ndjson.partial"_s, "from a run that was killed while it wrote");
    const QByteArray ofArchive =
        "SELECT count(*) FROM pg_stat_activity WHERE application_name = 'sb-server archive'";
    {
        // The command waits for this row in the middle of its work.
        const storage::Database database({.url = m_owner});
        storage::Transaction tx(database.connection());
        (void)tx.query(u"SELECT 1 FROM audit_events WHERE resource = 'test:700' FOR UPDATE"_s);
        QProcess process;
        process.setProcessEnvironment(environmentOf({{u"DATABASE_URL"_s, m_owner}}));
        process.start(programPath(u"sb-server"_s), arguments(u"old.ndjson"_s));
        QTRY_COMPARE(value(ofArchive + " AND wait_event_type = 'Lock'"), u"1"_s);
        submit(u"meanwhile"_s, u"/read"_s, R"("target_keys":["KEY"])");
        const Ended second = archive(u"second"_s);
        QVERIFY2(second.exitCode == 1 && second.error.contains("Another sb-server archive"),
                 second.error.constData());
        process.kill();
        QVERIFY(process.waitForFinished(deadlineMs));
    }
    QTRY_COMPARE(value(ofArchive), u"0"_s);
    QCOMPARE(QDir(m_dir.path()).entryList(QDir::Files), (QStringList{u"notes"_s, u"old.ndjson"_s}));
    QCOMPARE(value("SELECT string_agg(resource, ' ') FROM audit_events WHERE resource IN "
                   "('test:1', 'test:700')"),
             u"test:700"_s);
    const QByteArray sum = QCryptographicHash::hash(bytesOfFile(m_dir.filePath(u"old.ndjson"_s)),
                                                    QCryptographicHash::Sha256);
    QCOMPARE(value("SELECT metadata ->> 'sha256' FROM audit_events WHERE action = 'archive.create'")
                 .toLatin1(),
             sum.toHex());
}

void TestArchive::corruptOrMismatchedArchiveFailsWithoutDeletingRows()
{
    const QSet<QString> before = ids();
    const QByteArray whole = bytesOfFile(m_dir.filePath(u"old.ndjson"_s));
    for (const QByteArray &damaged :
         {whole.chopped(1), whole.left(whole.lastIndexOf("{\"type\":\"end\"")),
          QByteArray(whole + whole), QByteArray(whole).replace("test:1100", "test:1101")}) {
        writeFile(m_dir.path(), u"damaged"_s, damaged);
        const Ended ended = archive(u"damaged"_s);
        QVERIFY2(ended.exitCode == 2 && ended.error.contains("is corrupted"),
                 ended.error.constData());
    }
    const Ended ended = archive(u"old.ndjson"_s, u"2001-01-01"_s);
    QVERIFY2(ended.exitCode == 2 && ended.error.contains("was created with --before"),
             ended.error.constData());
    QVERIFY(ids().contains(before));
}

void TestArchive::rerunResumesInterruptedArchive()
{
    runSql(m_owner, "SET session_replication_role = replica; UPDATE audit_events SET actor = "
                    "'changed' WHERE resource = 'test:1200'");
    for (int run = 0; run < 2; ++run) {
        const Ended ended = archive(u"old.ndjson"_s);
        QVERIFY2(ended.exitCode == 0 && ended.out.contains("Kept 1 of the archived records"),
                 (ended.out + ended.error).constData());
        QVERIFY2(ended.out.contains("contains 1 request, 1 other job and"), ended.out.constData());
        QCOMPARE(value("SELECT string_agg(resource, ' ') FROM audit_events WHERE action = 'test'"),
                 u"test:1200"_s);
        QCOMPARE(value("SELECT count(*) FROM audit_events WHERE action = 'archive.create'"),
                 u"1"_s);
    }
}

void TestArchive::fileContainsDeletedRecordsButNoSecrets()
{
    const QString path = m_dir.filePath(u"old.ndjson"_s);
    QCOMPARE(QFile::permissions(path) & (QFile::ReadGroup | QFile::ReadOther),
             QFile::Permissions());
    const QByteArray content = bytesOfFile(path);
    for (const QByteArray &secret : {archivedValue, archivedValue.toBase64(), archivedValue.toHex(),
                                     webhookSecret, "encrypted_value"_ba, "data_key"_ba})
        QVERIFY2(!content.contains(secret), secret.constData());
    const std::vector<QJsonObject> lines = objectsIn(content);
    QSet<QString> inFile;
    for (const QJsonObject &line : lines) {
        QVERIFY(line.contains("type"_L1));
        inFile.insert(line[u"record"][u"id"].toString());
        for (const QJsonValue &job : line[u"record"][u"jobs"].toArray())
            inFile.insert(job[u"id"].toString());
    }
    QVERIFY(inFile.contains(m_idsAtFirst - ids()));
    // Audit events have the members of the API, whatever their columns are called.
    const QJsonObject event = lines.at(lines.size() - 2)[u"record"].toObject();
    QVERIFY(event.contains("actor"_L1));
    QVERIFY(event.contains("request_id"_L1) && !event.contains("api_call_id"_L1));
    QVERIFY(content.contains("\"call_id\"") && !content.contains("call_uuid"));
    // What version 0.5.0 could have written has none of the later members.
    for (const QJsonObject &line : lines) {
        const QJsonObject record = line[u"record"].toObject();
        QVERIFY(!record.value("call_id"_L1).isNull());
        QVERIFY(!record.contains("deletes_secret"_L1) && !record.contains("target_version"_L1));
    }
    QVERIFY(!event.contains("text"_L1));
    const QJsonValue request = lines.at(1)[u"record"];
    QCOMPARE(request[u"id"].toString().toLatin1(), m_requests.at(u"done"_s));
    QCOMPARE(request[u"justification"].toString(), u"a\nb “c”"_s);
    QVERIFY(request[u"ticket"].isString() && request[u"justification_pattern"].isString());
    QCOMPARE(request[u"wraps"][0][u"key_name"].toString(), u"KEY"_s);
    QCOMPARE(lines.at(1)[u"names"][request[u"approvals"][0][u"approver_id"].toString()].toString(),
             m_fixture.loginOf(u"approver"_s).first);
}

void TestArchive::requestsThatCanStillChangeAreNotArchived()
{
    const QByteArray content = bytesOfFile(m_dir.filePath(u"old.ndjson"_s));
    for (const auto &[name, id] : m_requests) {
        const bool stays = name != u"done";
        QCOMPARE(
            m_fixture.call("GET", u"/api/v1/requests/"_s + QString::fromLatin1(id), u"developer"_s)
                .status,
            stays ? 200 : 404);
        QVERIFY2(content.contains(id) != stays, qPrintable(name));
        QCOMPARE(value("SELECT count(*) > 0 FROM audit_events WHERE action = 'request.submit' AND "
                       "correlation_id = '" +
                       id + '\''),
                 stays ? u"t"_s : u"f"_s);
    }
    QCOMPARE(value("SELECT string_agg(status, ' ') FROM sync_jobs WHERE request_id IS NULL AND "
                   "scope_provider = 'vault'"),
             u"queued"_s);
}

void TestArchive::listsReportsAndEventStreamWorkAfterArchive()
{
    for (const QString &list : {u"requests"_s, u"jobs"_s, u"audit-events"_s})
        QCOMPARE(m_fixture.call("GET", u"/api/v1/"_s + list, u"admin"_s).status, 200);
    const auto noteOf = [&](const QString &report) {
        return m_fixture.call("GET", u"/api/v1/reports/"_s + report, u"admin"_s)
            .object()
            .value("archive_note"_L1)
            .toString();
    };
    QVERIFY(noteOf(u"access"_s).contains(u"were archived"));
    const QString day =
        value("SELECT metadata ->> 'before' FROM audit_events WHERE action = 'archive.create'");
    QVERIFY(noteOf(u"requests?since="_s + day + u"T00:00:00%2B00:01"_s).contains(day));
    QCOMPARE(noteOf(u"requests?since=%1T00:00:00Z"_s.arg(day)), QString());
    // The row of this cursor is gone.
    const QByteArray rest = exported(u"?cursor="_s + QString::fromLatin1(m_lastOldPosition));
    QCOMPARE(objectsIn(rest).front().value("action"_L1).toString(), u"late"_s);
    QVERIFY(rest.contains("archive.create") && exported().contains(m_requests.at(u"pending"_s)));

    // A new server has no events in its memory.
    m_fixture.stopServer();
    m_fixture.startServer();
    for (const auto &[position, type] : {std::pair(m_firstPosition, "reset"_ba),
                                         std::pair(m_lastOldPosition, "request.submit"_ba)}) {
        EventReader reader(m_fixture.url().toString(), m_fixture.bearerOf(u"developer"_s),
                           position);
        QCOMPARE(reader.next().value_or(StreamedEvent()).type, type);
    }
}

void TestArchive::laterArchiveDeletesRemainingRowsButKeepsArchiveEvents()
{
    runSql(m_owner, "SET session_replication_role = replica; "
                    "UPDATE audit_events SET occurred_at = now() - interval '380 days' WHERE "
                    "action IN ('late', 'archive.create')");
    const Ended ended = archive(u"later.ndjson"_s);
    QVERIFY2(ended.exitCode == 0 && ended.out.contains("Deleted 1 request, 0 other jobs and"),
             (ended.out + ended.error).constData());
    QCOMPARE(value("SELECT count(*) FROM audit_events WHERE action = 'test'"), u"0"_s);
    QCOMPARE(value("SELECT count(*) FROM audit_events WHERE action = 'archive.create'"), u"2"_s);
}

QTEST_GUILESS_MAIN(TestArchive)
#include "tst_archive.moc"
