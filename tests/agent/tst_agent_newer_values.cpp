// sb-agent doesn't overwrite what someone set in the store after a request was submitted, and
// doesn't trust a replica that is behind.
#include "tests/agent/agent_fixture.h"
#include "tests/support/fakes/kv2_server.h"

#include <atomic>

#include <QJsonArray>
#include <QJsonObject>

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestAgentNewerValues : public QObject
{
    Q_OBJECT

private:
    Kv2Server m_vault;
    AgentFixture m_fixture;
    std::atomic<int> m_minute = 0;
    QString m_ref;

    static QString timeAt(int minute)
    {
        return u"2026-05-30T10:%1:00Z"_s.arg(minute, 2, 10, QLatin1Char('0'));
    }

    [[nodiscard]] QByteArray path() const { return "kv/data/" + m_ref.toLatin1(); }

    void putAt(int minute, const QByteArray &json)
    {
        m_minute = minute;
        m_vault.put(path(), json);
    }

    /// Sets the key `K` to `xxxxxxxx`. `more` adds members to the payload.
    JobEnd change(const QString &provider, QJsonObject more)
    {
        const QString key = u"K"_s;
        more.insert(u"target_provider_type"_s, provider);
        more.insert(u"target_secret_ref"_s, m_ref);
        more.insert(u"target_keys"_s, QJsonArray{key});
        more.insert(u"generate"_s,
                    QJsonObject{{key, QJsonObject{{u"length"_s, 8}, {u"alphabet"_s, u"x"_s}}}});
        return m_fixture.endOf(m_fixture.plane.addJob(u"patch"_s, more));
    }

    static QJsonObject withBase(QJsonObject base)
    {
        base.insert(u"keys"_s, QJsonArray{u"K"_s});
        return {{u"bases"_s, QJsonArray{base}}};
    }

    /// A version that the server has seen since the submission.
    static QJsonObject fresh(const QString &version, int minute)
    {
        return {{u"exists"_s, true},
                {u"version"_s, version},
                {u"version_created_at"_s, timeAt(minute)}};
    }

    static QJsonObject submittedAt(int minute, QJsonObject base = {})
    {
        base.insert(u"submitted_at"_s, timeAt(minute));
        return base;
    }

    static QJsonObject latest(const QString &version, int minute)
    {
        return {{u"latest_version"_s,
                 QJsonObject{{u"version"_s, version}, {u"version_created_at"_s, timeAt(minute)}}}};
    }

    /// Answers the next reads of the secret with this response.
    void lagReads(int count, const ScriptedResponse &stale)
    {
        m_vault.intercept(
            [=, target = QByteArray("/v1/" + path())](const ScriptedRequest &request) mutable {
                return request.method == "GET" && request.target == target && count-- > 0
                           ? std::optional(stale)
                           : std::nullopt;
            });
    }

    static ScriptedResponse firstVersion(const QByteArray &json)
    {
        return {.body = R"({"data":{"data":)" + json + R"(,"metadata":{"created_time":")" +
                        timeAt(1).toLatin1() + R"(","version":1}}})"};
    }

    static void expectRefusal(const JobEnd &end, const QString &why)
    {
        QCOMPARE(end.status, u"failed"_s);
        QVERIFY2(end.error.contains(why), qPrintable(end.error));
        QVERIFY(end.wroteNothing);
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_vault.useClock([this] { return timeAt(m_minute).toLatin1(); });
        m_fixture.variables.insert({{u"SB_VAULT_ADDR"_s, m_vault.url().toString()},
                                    {u"SB_VAULT_TOKEN"_s, QString::fromLatin1(m_vault.token())}});
        m_fixture.start();
    }

    void cleanupTestCase() { m_fixture.agent.reset(); }

    void init()
    {
        m_ref = QUuid::createUuid().toString(QUuid::Id128);
        m_vault.intercept({});
    }

    void onlyNewerValuesOfOwnKeysStopAChange_data()
    {
        // Version 1 is from minute 10, version 2 changes K in minute 20, and version 3 changes
        // another key in minute 30.
        QTest::addColumn<QJsonObject>("base");
        QTest::addColumn<QString>("changed");
        const QString key = u"“K”"_s;
        QTest::newRow("unchanged") << fresh(u"3"_s, 30) << QString();
        QTest::newRow("another key changed") << fresh(u"2"_s, 20) << QString();
        QTest::newRow("the key changed") << fresh(u"1"_s, 10) << key;
        QTest::newRow("created since") << QJsonObject{{u"exists"_s, false}} << key;
        QTest::newRow("recreated with the same number") << fresh(u"3"_s, 5) << u"the secret"_s;
        QTest::newRow("the base is gone") << fresh(u"7"_s, 5) << u"the secret"_s;
        QTest::newRow("outdated base, all changes came first")
            << submittedAt(35, fresh(u"1"_s, 10)) << QString();
        QTest::newRow("outdated base, the key changed first")
            << submittedAt(25, fresh(u"1"_s, 10)) << QString();
        QTest::newRow("outdated base, the key changed afterwards")
            << submittedAt(15, fresh(u"1"_s, 10)) << key;
        QTest::newRow("outdated base, rolled back to an older version")
            << submittedAt(50, fresh(u"7"_s, 40)) << u"the secret"_s;
        QTest::newRow("no base, the key changed first") << submittedAt(25) << QString();
        QTest::newRow("no base, the key changed afterwards") << submittedAt(15) << key;
        QTest::newRow("no base, created afterwards") << submittedAt(5) << key;
    }

    void onlyNewerValuesOfOwnKeysStopAChange()
    {
        QFETCH(const QJsonObject, base);
        QFETCH(const QString, changed);
        putAt(10, R"({"K":"old","OTHER":"a"})");
        putAt(20, R"({"K":"hotfix","OTHER":"a"})");
        putAt(30, R"({"K":"hotfix","OTHER":"b"})");
        const JobEnd end = change(u"vault"_s, withBase(base));
        if (changed.isEmpty()) {
            QCOMPARE(end.error, QString());
            QCOMPARE(m_vault.content(path()), R"({"K":"xxxxxxxx","OTHER":"b"})"_ba);
            return;
        }
        expectRefusal(end, u"someone changed %1 in the store after the request was submitted. The "
                           u"secret was last changed at %2."_s.arg(changed, timeAt(30)));
        QCOMPARE(m_vault.version(path()), 3);
        QCOMPARE(end.secret.value(u"version").toString(), u"3"_s);
    }

    void keyRemovedInStoreIsNotBroughtBack()
    {
        putAt(10, R"({"K":"leaked","OTHER":"a"})");
        putAt(20, R"({"OTHER":"a"})");
        expectRefusal(change(u"vault"_s, withBase(fresh(u"1"_s, 10))), u"“K”"_s);
    }

    void hotfixBetweenReadAndWriteStopsAChange()
    {
        putAt(10, R"({"K":"old"})");
        m_vault.intercept([this](const ScriptedRequest &request) {
            if (request.method == "POST" && m_vault.version(path()) == 1)
                putAt(20, R"({"K":"hotfix"})");
            return std::optional<ScriptedResponse>();
        });
        expectRefusal(change(u"vault"_s, withBase(fresh(u"1"_s, 10))), u"“K”"_s);
        QCOMPARE(m_vault.content(path()), R"({"K":"hotfix"})"_ba);
    }

    void anyNewerVersionOfAFileStopsAChange()
    {
        m_fixture.writeSecret(m_ref, R"({"K":"old","OTHER":"b"})");
        const QDateTime now = QDateTime::currentDateTimeUtc();
        const auto outdatedBase = [](const QDateTime &submitted) {
            return withBase({{u"exists"_s, true},
                             {u"version"_s, u"1"_s},
                             {u"submitted_at"_s, submitted.toString(Qt::ISODateWithMs)}});
        };
        // A copy can keep its old modification time.
        QFile file(m_fixture.pathOf(m_ref));
        QVERIFY(file.open(QIODevice::Append));
        QVERIFY(file.setFileTime(now.addDays(-1), QFileDevice::FileModificationTime));
        const JobEnd refused = change(u"file"_s, outdatedBase(now.addSecs(-60)));
        expectRefusal(refused, u"someone changed the secret in the store"_s);
        QVERIFY(refused.secret.contains(u"updated_at_source"));
        QCOMPARE(m_fixture.secret(m_ref), R"({"K":"old","OTHER":"b"})"_ba);
        QCOMPARE(change(u"file"_s, outdatedBase(now.addSecs(60))).status, u"succeeded"_s);
    }

    void changeIsWrittenAlthoughReplicaAlreadyHasItsValue()
    {
        putAt(1, R"({"K":"xxxxxxxx"})");
        putAt(2, R"({"K":"other"})");
        lagReads(3, firstVersion(R"({"K":"xxxxxxxx"})"));
        QCOMPARE(change(u"vault"_s, latest(u"2"_s, 2)).versionAfter, u"3"_s);
        QCOMPARE(m_vault.content(path()), R"({"K":"xxxxxxxx"})"_ba);
    }

    void readWaitsForReplica_data()
    {
        QTest::addColumn<bool>("isMissing");
        QTest::newRow("older version") << false;
        QTest::newRow("not created yet") << true;
    }

    void readWaitsForReplica()
    {
        QFETCH(const bool, isMissing);
        putAt(1, R"({"K":"old"})");
        putAt(2, R"({"K":"new"})");
        lagReads(3, isMissing ? ScriptedResponse{.status = 404, .body = R"({"errors":[]})"}
                              : firstVersion(R"({"K":"old"})"));
        const QJsonObject known{
            {u"version"_s, u"2"_s},
            {u"version_created_at"_s, timeAt(2)},
            {u"written_at"_s, QDateTime::currentDateTimeUtc().toString(Qt::ISODate)}};
        const QUuid job =
            m_fixture.plane.addJob(u"read"_s, {{u"target_provider_type"_s, u"vault"_s},
                                               {u"target_secret_ref"_s, m_ref},
                                               {u"latest_version"_s, known}});
        QCOMPARE(m_fixture.endOf(job).error, QString());
        QCOMPARE(m_fixture.plane.postedFor(job)[u"K"_s], "new"_ba);
    }

    void deletedOrRecreatedSecretIsNotWaitedFor()
    {
        const auto reads = [&] { return std::ssize(m_vault.requests(path())); };
        QCOMPARE(change(u"vault"_s, latest(u"5"_s, 0)).versionAfter, u"1"_s);
        QCOMPARE(reads(), 2);
        m_vault.removeMetadata(path());
        putAt(20, R"({"K":"recreated"})");
        QCOMPARE(change(u"vault"_s, latest(u"5"_s, 10)).versionAfter, u"2"_s);
        QCOMPARE(reads(), 4);
    }
};

QTEST_GUILESS_MAIN(TestAgentNewerValues)
#include "tst_agent_newer_values.moc"
