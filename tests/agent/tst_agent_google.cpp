// sb-agent as a process with Google Secret Manager, whose `latest` can lag and which has no
// conditional write. Each patch ends with one new version or none, and says what happened.
#include "tests/agent/agent_fixture.h"
#include "tests/support/fakes/google_secrets_server.h"

#include <atomic>
#include <csignal>

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestAgentGoogle : public QObject
{
    Q_OBJECT

private:
    using Kind = GoogleFault::Kind;

    std::unique_ptr<GoogleSecretsServer> m_google;
    std::unique_ptr<AgentFixture> m_fixture;
    const QString m_db = u"db"_s;
    const QByteArray m_old = R"({"A":"old","B":"1"})";
    const QByteArray m_new = R"({"A":"new","B":"1"})";

    JobEnd endOf(const QUuid &job)
    {
        if (!m_fixture->agent)
            m_fixture->start();
        return m_fixture->endOf(job);
    }

    JobEnd patch(const QString &name, const QString &key, const QByteArray &value)
    {
        return endOf(m_fixture->plane.addPatch(u"gcp-sm"_s, name, {{.key = key, .value = value}}));
    }

    JobEnd patchDb() { return patch(m_db, u"A"_s, "new"); }

    JobEnd undo(const JobEnd &change, const QString &key = u"A"_s)
    {
        const QString now = QDateTime::currentDateTimeUtc().toString(Qt::ISODateWithMs);
        return endOf(m_fixture->plane.addJob(
            u"patch"_s, {{u"target_provider_type"_s, u"gcp-sm"_s},
                         {u"target_secret_ref"_s, m_db},
                         {u"target_keys"_s, QJsonArray{key}},
                         {u"undo"_s, QJsonObject{{u"version_before"_s, change.versionBefore},
                                                 {u"version_after"_s, change.versionAfter},
                                                 {u"requested_at"_s, now},
                                                 {u"executed_at"_s, now}}}}));
    }

    /// Returns the value, or the error.
    QString read(const QString &key)
    {
        const QUuid job = m_fixture->plane.addRead(u"gcp-sm"_s, m_db, {key});
        const JobEnd end = endOf(job);
        return end.error + QString::fromUtf8(m_fixture->plane.postedFor(job)[key]);
    }

    /// Runs `action` before the next call of this kind.
    void before(const QByteArray &wanted, const std::function<std::optional<GoogleFault>()> &action)
    {
        m_google->intercept([this, wanted, action](const QByteArray &operation) {
            if (operation != wanted)
                return std::optional<GoogleFault>();
            m_google->intercept({});
            return action();
        });
    }

    static QString outcomeOf(const JobEnd &end)
    {
        return u"%1 %2>%3%4"_s.arg(end.status, end.versionBefore, end.versionAfter, end.error);
    }

private Q_SLOTS:

    void init()
    {
        m_google = std::make_unique<GoogleSecretsServer>();
        m_google->put(m_db, m_old);
        m_fixture = std::make_unique<AgentFixture>();
        m_fixture->variables.merge(m_google->settings());
    }

    void cleanup() { m_fixture.reset(); }

    void patchAddsOneVersionAndCanBeUndone()
    {
        const JobEnd end = patchDb();
        QCOMPARE(outcomeOf(end) + end.note, u"succeeded 1>2"_s);
        QCOMPARE(m_google->content(m_db), m_new);
        QCOMPARE(end.secret[u"keys"].toArray(), (QJsonArray{u"A"_s, u"B"_s}));
        QCOMPARE(outcomeOf(patchDb()), u"succeeded 2>2"_s);
        QCOMPARE(outcomeOf(undo(end)), u"succeeded 2>3"_s);
        QCOMPARE(m_google->content(m_db), m_old);
    }

    void keyNamedValueReadsAndWritesWholeSecret()
    {
        QCOMPARE(read(u"value"_s), QString::fromUtf8(m_old));
        const QByteArray bytes("\xfe\x00\x01", 3);
        const JobEnd end = patch(m_db, u"value"_s, bytes);
        QCOMPARE(m_google->content(m_db), bytes);
        QCOMPARE(end.secret[u"form"].toString(), u"binary"_s);
        QVERIFY(patchDb().wroteNothing);
        QCOMPARE(outcomeOf(undo(end, u"value"_s)), u"succeeded 2>3"_s);
        QCOMPARE(m_google->content(m_db), m_old);
    }

    void unsupportedWritesAreRejectedBeforeSending()
    {
        QVERIFY(patch(m_db, u"value"_s, "").error.contains("empty"_L1));
        QVERIFY(patch(m_db, u"A"_s, QByteArray(65'536, 'x')).wroteNothing);
        QVERIFY(patch(u"db/versions/1"_s, u"A"_s, "x").error.contains("this name"_L1));
        m_google->setMembers(m_db, {{u"secretType"_s, u"CLOUD_SQL_DB_CREDENTIALS"_s}});
        QVERIFY(patchDb().error.contains("Cloud SQL"_L1));
        QCOMPARE(m_google->count("versions.add"), 0);
        QCOMPARE(read(u"A"_s), u"old"_s);
        QCOMPARE(patch(u"large"_s, u"value"_s, QByteArray(65'536, 'x')).error, QString());
    }

    void secretIsCreatedOnlyIfItDoesNotExist()
    {
        m_fixture->variables[u"SB_GCP_REPLICAS"_s] = u"us-east1, us-west1"_s;
        m_google->setMembers(u"empty"_s);
        QCOMPARE(outcomeOf(patch(u"empty"_s, u"A"_s, "x")), u"succeeded >1"_s);
        QCOMPARE(m_google->count("secrets.create"), 0);
        QCOMPARE(outcomeOf(patch(u"new"_s, u"value"_s, "123456789")), u"succeeded >1"_s);
        QCOMPARE(
            QJsonDocument(m_google->members(u"new"_s).value_or(QJsonObject()))
                .toJson(QJsonDocument::Compact),
            R"({"replication":{"userManaged":{"replicas":[{"location":"us-east1"},{"location":"us-west1"}]}}})"_ba);
        // The check value of CRC-32C.
        QVERIFY(m_google->server().requests().back().body.contains(R"("3808858755")"));
        before("secrets.create", [&] {
            m_google->setMembers(u"raced"_s);
            return std::nullopt;
        });
        QCOMPARE(outcomeOf(patch(u"raced"_s, u"A"_s, "x")), u"succeeded >1"_s);
    }

    void regionalSecretsHaveNoReplication()
    {
        m_google = std::make_unique<GoogleSecretsServer>(u"europe-west3"_s);
        for (const auto &[name, value] : m_google->settings())
            m_fixture->variables[name] = value;
        const JobEnd end = patchDb();
        QVERIFY2(end.note.contains("europe-west3"_L1), qPrintable(end.note + end.error));
        QCOMPARE(m_google->content(m_db), R"({"A":"new"})"_ba);
    }

    void staleLatestAliasDoesNotCauseLostUpdate()
    {
        m_google->put(m_db, R"({"A":"old","B":"2"})");
        m_google->setState(m_db, 2, u"DESTROYED"_s);
        m_google->put(m_db, R"({"A":"old","B":"3"})");
        for (const int lag : {1, 2, 3}) {
            m_google->setLag(lag);
            QCOMPARE(read(u"B"_s), u"3"_s);
        }
        QCOMPARE(outcomeOf(patchDb()), u"succeeded 3>4"_s);
        QCOMPARE(m_google->content(m_db), R"({"A":"new","B":"3"})"_ba);
    }

    void concurrentWriteBeforeFinalReadIsPreserved()
    {
        m_fixture->plane.intercept([&](const ScriptedRequest &request) {
            if (request.target.endsWith("/write") && m_google->history(m_db).size() == 1)
                m_google->put(m_db, R"({"A":"old","B":"2"})");
            return std::nullopt;
        });
        const JobEnd end = patchDb();
        QCOMPARE(outcomeOf(end) + end.note, u"succeeded 2>3"_s);
        QCOMPARE(m_google->content(m_db), R"({"A":"new","B":"2"})"_ba);
    }

    void writeIsSentOnceAndReportsOverwrittenConcurrentWrite_data()
    {
        QTest::addColumn<std::optional<GoogleFault>>("fault");
        QTest::addColumn<bool>("isRaced");
        using Fault = std::optional<GoogleFault>;
        for (const bool isRaced : {false, true}) {
            QTest::addRow("answered %d", isRaced) << Fault() << isRaced;
            QTest::addRow("cut %d", isRaced) << Fault({.kind = Kind::CutAfter}) << isRaced;
            QTest::addRow("half %d", isRaced) << Fault({.kind = Kind::Half}) << isRaced;
            QTest::addRow("503 %d", isRaced)
                << Fault({.kind = Kind::RefusedAfter, .status = 503}) << isRaced;
        }
    }

    void writeIsSentOnceAndReportsOverwrittenConcurrentWrite()
    {
        QFETCH(std::optional<GoogleFault>, fault);
        QFETCH(bool, isRaced);
        const QByteArray foreign = R"({"A":"other","B":"2"})";
        before("versions.add", [&] {
            if (isRaced)
                m_google->put(m_db, foreign);
            m_google->setLag(1);
            return fault;
        });
        const JobEnd end = patchDb();
        QCOMPARE(outcomeOf(end), isRaced ? u"succeeded 2>3"_s : u"succeeded 1>2"_s);
        QVERIFY2(end.note.endsWith(u"lost: “A”, 1 other key."_s) == isRaced, qPrintable(end.note));
        QCOMPARE(m_google->count("versions.add"), 1);
        QCOMPARE(m_google->content(m_db), m_new);
        QCOMPARE(undo(end).error, QString());
        QCOMPARE(read(u"A"_s), isRaced ? u"other"_s : u"old"_s);
    }

    void reclaimedJobReportsUnknownOutcomeIfVersionIsUnreadable()
    {
        m_google->put(m_db, m_new);
        m_google->setState(m_db, 2, u"DESTROYED"_s);
        m_google->put(m_db, R"({"A":"other"})");
        const QUuid job =
            m_fixture->plane.addPatch(u"gcp-sm"_s, m_db, {{.key = u"A"_s, .value = "new"}});
        m_fixture->plane.setRecord(job, {{u"version"_s, u"1"_s}, {u"exists"_s, true}});
        const JobEnd end = endOf(job);
        QVERIFY2(end.error.contains("may have written"_L1) && !end.wroteNothing,
                 qPrintable(outcomeOf(end)));
        QCOMPARE(m_google->count("versions.add"), 0);
    }

    /// Each claim makes another random value, so a second write would be a second version.
    void agentKilledAtAnyStepWritesExactlyOneVersion()
    {
        const QTemporaryDir keys;
        m_fixture->variables[u"SB_AGENT_PRIVATE_KEY_FILE"_s] = keys.filePath(u"agent.key"_s);
        const QJsonObject wanted{{u"length"_s, 20}, {u"alphabet"_s, u"0123456789abcdef"_s}};
        // A new secret takes most calls. The last one adds its version, and loses the answer.
        constexpr int calls = 10;
        for (int step = 1; step <= calls + 1; ++step) {
            const QString name = u"new%1"_s.arg(step);
            const int before = m_google->count("secrets.get");
            m_fixture->start();
            QTRY_VERIFY(m_google->count("secrets.get") > before);
            m_google->intercept(
                [step, seen = std::make_shared<int>(),
                 pid = m_fixture->agent->pid()](const QByteArray &) -> std::optional<GoogleFault> {
                    if (++*seen != std::min(step, int{calls}))
                        return std::nullopt;
                    ::kill(static_cast<pid_t>(pid), SIGKILL);
                    return GoogleFault{.kind = step == calls ? Kind::CutBefore : Kind::CutAfter};
                });
            const QUuid job = m_fixture->plane.addJob(
                u"patch"_s, {{u"target_provider_type"_s, u"gcp-sm"_s},
                             {u"target_secret_ref"_s, name},
                             {u"target_keys"_s, QJsonArray{u"value"_s}},
                             {u"generate"_s, QJsonObject{{u"value"_s, wanted}}}});
            QCOMPARE(m_fixture->agent->exitCode(), -1);
            QCOMPARE(m_google->history(name).size(), step > calls ? 1U : 0U);
            m_fixture->agent.reset();
            m_fixture->plane.lapse();
            QCOMPARE(outcomeOf(endOf(job)), u"succeeded >1"_s);
            QCOMPARE(m_google->history(name).size(), 1U);
            m_fixture->agent.reset();
        }
    }

    void writeIsRetriedAfterTransientErrors()
    {
        before("versions.add", [] { return GoogleFault{.status = 429}; });
        QCOMPARE(outcomeOf(patch(m_db, u"A"_s, "1")), u"succeeded 1>2"_s);
        before("versions.add", [] { return GoogleFault{.status = 409, .name = u"ABORTED"_s}; });
        QCOMPARE(outcomeOf(patch(m_db, u"A"_s, "2")), u"succeeded 2>3"_s);
        before("versions.add", [&] {
            m_google->expireTokens();
            return std::nullopt;
        });
        QCOMPARE(outcomeOf(patch(m_db, u"A"_s, "3")), u"succeeded 3>4"_s);
        QCOMPARE(m_google->count("versions.add"), 6);
    }

    void missingPermissionIsNamedInError()
    {
        for (const QByteArray &right : {"versions.add"_ba, "secrets.create"_ba}) {
            before(right,
                   [] { return GoogleFault{.status = 403, .name = u"PERMISSION_DENIED"_s}; });
            const JobEnd end = patch(u"new"_s, u"A"_s, "x");
            QVERIFY2(end.error.contains(QString::fromLatin1(right)) && end.wroteNothing,
                     qPrintable(end.error));
        }
    }

    void valueCorruptedInTransitIsNeitherReturnedNorStored()
    {
        std::atomic<int> calls = 0;
        m_google->intercept([&](const QByteArray &operation) {
            const bool isDamaged =
                operation == "versions.add" || (operation == "versions.access" && ++calls < 4);
            return isDamaged ? std::optional(GoogleFault{.kind = Kind::Damaged}) : std::nullopt;
        });
        QCOMPARE(read(u"value"_s), QString::fromUtf8(m_old));
        QVERIFY(patchDb().wroteNothing);
        QCOMPARE(m_google->content(m_db), m_old);
        m_google->intercept({});
    }

    void disabledVersionFailsAndDestroyedVersionCountsAsMissing()
    {
        m_google->put(m_db, m_old);
        m_google->setState(m_db, 2, u"DISABLED"_s);
        QVERIFY(read(u"A"_s).contains("is disabled"_L1));
        const JobEnd end = patchDb();
        QVERIFY2(end.error.contains("is disabled"_L1) && end.wroteNothing, qPrintable(end.error));
        m_google->setState(m_db, 2, u"DESTROYED"_s);
        QVERIFY(read(u"A"_s).contains("does not exist"_L1));
        QCOMPARE(outcomeOf(patchDb()), u"succeeded 2>3"_s);
        QCOMPARE(m_google->content(m_db), R"({"A":"new"})"_ba);
    }

    void aDisabledSecretCanBeReplacedWhole()
    {
        m_google->setState(m_db, 1, u"DISABLED"_s);
        QVERIFY(read(u"value"_s).contains("is disabled"_L1));
        const JobEnd end = patch(m_db, u"value"_s, "new");
        QCOMPARE(outcomeOf(end), u"succeeded 1>2"_s);
        QCOMPARE(end.note, u"The replaced version is disabled and will remain disabled."_s);
        QCOMPARE(m_google->content(m_db), "new"_ba);
    }

    void undoRetriesWhileVersionIsNotYetVisible()
    {
        const JobEnd change = patchDb();
        // The first call is that of the undo's read.
        before("versions.get", [&] {
            before("versions.get",
                   [] { return GoogleFault{.status = 404, .name = u"NOT_FOUND"_s}; });
            return std::nullopt;
        });
        QCOMPARE(outcomeOf(undo(change)), u"succeeded 2>3"_s);
    }

    void permissionErrorIncludesUnrecognizedReason()
    {
        before("versions.add", [] {
            return GoogleFault{
                .status = 403, .name = u"PERMISSION_DENIED"_s, .reason = u"NEW_RULE"_s};
        });
        QVERIFY(patchDb().error.contains("NEW_RULE"_L1));
    }

    void secretDeletedDuringPatchIsNotRecreated()
    {
        before("versions.add", [&] {
            m_google->remove(m_db);
            return std::nullopt;
        });
        const JobEnd end = patchDb();
        QVERIFY2(end.error.contains("was deleted"_L1) && end.wroteNothing, qPrintable(end.error));
        QCOMPARE(m_google->count("secrets.create"), 0);
    }

    void aliasOfReplacedVersionIsReportedInNote()
    {
        m_google->setMembers(m_db, {{u"versionAliases"_s, QJsonObject{{u"live"_s, u"1"_s}}}});
        QVERIFY(!patch(m_db, u"A"_s, "old").note.contains(u"“live”"_s));
        QVERIFY(patchDb().note.contains(u"“live”"_s));
        QCOMPARE(patch(m_db, u"A"_s, "newer").note, QString());
    }

    void aFailedAliasCheckIsReportedButTheWriteSucceeds()
    {
        before("versions.add", [&] {
            before("secrets.get", [] { return GoogleFault{.status = 429}; });
            return std::nullopt;
        });
        const JobEnd end = patchDb();
        QCOMPARE(outcomeOf(end), u"succeeded 1>2"_s);
        QVERIFY2(end.note.endsWith("replaced version. Google rate limit exceeded."_L1),
                 qPrintable(end.note));
    }

    void reclaimedJobAlsoReportsAliasOfReplacedVersion()
    {
        m_google->setMembers(m_db, {{u"versionAliases"_s, QJsonObject{{u"live"_s, u"1"_s}}}});
        m_google->put(m_db, m_new);
        const QUuid job =
            m_fixture->plane.addPatch(u"gcp-sm"_s, m_db, {{.key = u"A"_s, .value = "new"}});
        m_fixture->plane.setRecord(job, {{u"version"_s, u"1"_s}, {u"exists"_s, true}});
        const JobEnd end = endOf(job);
        QCOMPARE(outcomeOf(end), u"succeeded 1>2"_s);
        QVERIFY2(end.note.contains(u"“live”"_s), qPrintable(end.note));
    }

    void undoFailsIfOriginalVersionsAreUnavailable()
    {
        const JobEnd change = patchDb();
        for (const QString &state : {u"DISABLED"_s, u"DESTROYED"_s}) {
            m_google->setState(m_db, 1, state);
            QVERIFY(undo(change).error.contains(state.toLower()));
        }
        m_google->remove(m_db);
        m_google->put(m_db, R"({"A":"another"})");
        QVERIFY(undo(change).error.contains("no longer"_L1));
        m_google->put(m_db, m_new);
        m_google->setCreated(m_db, 2, QDateTime::currentDateTimeUtc().addSecs(3600));
        QVERIFY(undo(change).error.contains("was recreated"_L1));
        QCOMPARE(m_google->count("versions.add"), 1);
    }

    void allJobsReportTheVersionTimeAndTheExpiry()
    {
        const QString end = u"2099-01-02T03:04:05Z"_s;
        m_google->setMembers(m_db, {{u"expireTime"_s, end}});
        const auto listed = [&] {
            endOf(
                m_fixture->plane.addJob(u"discover"_s, {{u"target_provider_type"_s, u"gcp-sm"_s}}));
            return m_fixture->plane.reports().back().value(u"items")[0].toObject();
        };
        const auto timesOf = [](const QJsonObject &reported) {
            return QStringList{reported[u"version_created_at"].toString(),
                               reported[u"expires_at_source"].toString()};
        };
        const QStringList first = timesOf(listed());
        QVERIFY(!first.front().isEmpty());
        QCOMPARE(first.back(), end);
        const JobEnd change = patchDb();
        QCOMPARE(timesOf(change.secretBefore), first);
        QCOMPARE(timesOf(change.secret), timesOf(listed()));
        QVERIFY2(change.note.contains(u"Google will delete this secret"_s) &&
                     change.note.contains(end),
                 qPrintable(change.note));

        before("versions.get",
               [] { return GoogleFault{.status = 403, .name = u"PERMISSION_DENIED"_s}; });
        QCOMPARE(read(u"A"_s), u"new"_s);
    }

    void discoveryListsAllPagesWithoutReadingValues()
    {
        m_google->put(m_db, m_new);
        m_google->setMembers(m_db, {{u"labels"_s, QJsonObject{{u"team"_s, u"shop"_s}}}});
        m_google->setMembers(u"empty"_s);
        for (const QString &name : {u"Denied"_s, u"gone"_s, u"off"_s})
            m_google->put(name, "x");
        m_google->setState(u"gone"_s, 1, u"DESTROYED"_s);
        m_google->setState(u"off"_s, 1, u"DISABLED"_s);
        m_fixture->start();
        QTRY_COMPARE(m_fixture->agent->probe(u"/readyz"_s).first, 200);
        before("versions.get",
               [] { return GoogleFault{.status = 403, .name = u"PERMISSION_DENIED"_s}; });
        const JobEnd end = endOf(
            m_fixture->plane.addJob(u"discover"_s, {{u"target_provider_type"_s, u"gcp-sm"_s}}));
        QCOMPARE(end.error, QString());
        const QJsonObject report = m_fixture->plane.reports().at(0);
        QStringList found;
        for (const QJsonValue &item : report[u"items"].toArray())
            found.append(item[u"secret_ref"].toString() + item[u"version"].toString() +
                         item[u"labels"][u"team"].toString());
        QCOMPARE(found, (QStringList{u"db2shop"_s, u"empty"_s, u"off1"_s}));
        QCOMPARE(report[u"not_listed"].toArray(), QJsonArray{u"Denied"_s});
        QCOMPARE(m_google->count("versions.access"), 0);
    }
};

QTEST_GUILESS_MAIN(TestAgentGoogle)
#include "tst_agent_google.moc"
