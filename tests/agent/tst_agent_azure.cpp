// sb-agent and Azure Key Vault: its logins, what a new version keeps, and races that it cannot
// prevent.
#include "tests/agent/agent_fixture.h"
#include "tests/support/fakes/azure_vault_server.h"

#include <atomic>

#include <QDateTime>
#include <QElapsedTimer>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryFile>

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestAgentAzure : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<AzureVaultServer> m_vault;
    std::unique_ptr<AgentFixture> m_fixture;

    JobEnd run(const QString &type, const QString &name, QJsonObject payload)
    {
        if (!m_fixture->agent)
            m_fixture->start();
        payload.insert(u"target_provider_type"_s, u"azure-kv"_s);
        payload.insert(u"target_secret_ref"_s, name);
        return m_fixture->endOf(m_fixture->plane.addJob(type, payload));
    }

    JobEnd patch(const QString &name, const QString &key, const QByteArray &value)
    {
        if (!m_fixture->agent)
            m_fixture->start();
        return m_fixture->endOf(
            m_fixture->plane.addPatch(u"azure-kv"_s, name, {{.key = key, .value = value}}));
    }

    JobEnd undo(const QString &name, const QString &key, const JobEnd &change)
    {
        return run(u"patch"_s, name,
                   {{u"target_keys"_s, QJsonArray{key}},
                    {u"undo"_s, QJsonObject{{u"version_before"_s, change.versionBefore},
                                            {u"version_after"_s, change.versionAfter}}}});
    }

    /// Runs the function before the next call of this kind.
    void once(const QByteArray &wanted, const std::function<std::optional<AzureFault>()> &fault)
    {
        m_vault->intercept(
            [this, wanted, fault](const QByteArray &operation) -> std::optional<AzureFault> {
                if (operation != wanted)
                    return std::nullopt;
                m_vault->intercept({});
                return fault();
            });
    }

    qint64 expiryOf(const QString &name)
    {
        return m_vault->versions(name).back().value(u"attributes")[u"exp"].toInteger();
    }

    static QJsonObject madeAgo(qint64 seconds, QJsonObject members = {},
                               QJsonObject attributes = {})
    {
        attributes.insert(u"created"_s, QDateTime::currentSecsSinceEpoch() - seconds);
        members.insert(u"attributes"_s, attributes);
        return members;
    }

private Q_SLOTS:

    void init()
    {
        m_vault = std::make_unique<AzureVaultServer>();
        m_fixture = std::make_unique<AgentFixture>();
        m_fixture->variables.merge(m_vault->settings());
    }

    void cleanup()
    {
        m_fixture.reset();
        m_vault.reset();
    }

    void newVersionKeepsOtherKeysTagsAndExpiry()
    {
        const qint64 now = QDateTime::currentSecsSinceEpoch();
        const QString first = m_vault->put(
            u"Shop-Db"_s, R"({"PORT":5432,"K":"old"})",
            madeAgo(9000,
                    {{u"contentType"_s, u"json"_s}, {u"tags"_s, QJsonObject{{u"team"_s, u"hr"_s}}}},
                    {{u"exp"_s, now - 1000}}));
        const JobEnd change = patch(u"shop-db"_s, u"K"_s, "new");
        QCOMPARE(change.versionBefore, first);
        QCOMPARE(m_vault->content(u"shop-db"_s), R"({"PORT":5432,"K":"new"})"_ba);
        const QJsonValue made = m_vault->versions(u"shop-db"_s).back();
        QCOMPARE(made[u"contentType"].toString(), u"json"_s);
        QCOMPARE(made[u"tags"][u"team"].toString(), u"hr"_s);
        QCOMPARE(expiryOf(u"shop-db"_s), now - 1000);
        QVERIFY2(change.note.startsWith("The new version expires at"_L1), qPrintable(change.note));
        QCOMPARE(undo(u"shop-db"_s, u"K"_s, change).status, u"succeeded"_s);
        QCOMPARE(m_vault->content(u"shop-db"_s), R"({"PORT":5432,"K":"old"})"_ba);
    }

    void expiryIsExtendedOnlyForNewValue()
    {
        constexpr qint64 day = 24 * 3600;
        const QString db = u"db"_s;
        const qint64 now = QDateTime::currentSecsSinceEpoch();
        const qint64 soon = now + 5 * day;
        m_vault->put(db, R"({"K":"old","OLD":"x"})", madeAgo(360 * day, {}, {{u"exp"_s, soon}}));
        const QJsonArray old{u"OLD"_s};
        const JobEnd removal = run(u"patch"_s, db, {{u"target_keys"_s, old}, {u"remove"_s, old}});
        QCOMPARE(removal.status, u"succeeded"_s);
        QCOMPARE(expiryOf(db), soon);
        QCOMPARE(QDateTime::fromString(removal.secret[u"expires_at_source"].toString(), Qt::ISODate)
                     .toSecsSinceEpoch(),
                 soon);

        // The lifetime is that of the value, not the five days of the last version.
        const JobEnd renewal = patch(db, u"K"_s, "new");
        QVERIFY(std::abs(expiryOf(db) - now - 365 * day) < day);
        QCOMPARE(undo(db, u"K"_s, renewal).status, u"succeeded"_s);
        QCOMPARE(expiryOf(db), soon);

        const QJsonObject wanted{{u"length"_s, 20}, {u"alphabet"_s, u"0123456789abcdef"_s}};
        const JobEnd dated = run(u"patch"_s, db,
                                 {{u"target_keys"_s, QJsonArray{u"URL"_s}},
                                  {u"generate"_s, QJsonObject{{u"URL"_s, wanted}}},
                                  {u"due_at"_s, u"2033-05-18T03:33:20Z"_s}});
        QCOMPARE(dated.status, u"succeeded"_s);
        QCOMPARE(expiryOf(db), qint64{2'000'000'000});
    }

    void versionsCreatedInSameSecondAreListedByTimeWithoutId()
    {
        const QJsonObject made{{u"attributes"_s, QJsonObject{{u"created"_s, 1'700'000'000}}}};
        m_vault->put(u"db"_s, "1", made);
        m_vault->put(u"db"_s, "2", made);
        m_fixture->start();
        const QUuid job =
            m_fixture->plane.addJob(u"discover"_s, {{u"target_provider_type"_s, u"azure-kv"_s}});
        QCOMPARE(m_fixture->endOf(job).status, u"succeeded"_s);
        const QJsonValue item = m_fixture->plane.reports().back().value(u"items")[0];
        QVERIFY(item[u"version"].isUndefined());
        QCOMPARE(item[u"version_created_at"].toString(), u"2023-11-14T22:13:20Z"_s);
        const JobEnd change = patch(u"db"_s, u"value"_s, "3");
        QCOMPARE(change.secretBefore[u"version_created_at"].toString(), u"2023-11-14T22:13:20Z"_s);
        QVERIFY(change.secret.contains(u"version_created_at"));
    }

    void keyNamedValueReplacesWholeSecret()
    {
        m_fixture->variables[u"SB_AZURE_NEW_SECRETS_VALID"_s] = u"24h"_s;
        QCOMPARE(patch(u"plain"_s, u"value"_s, "hunter2").secret[u"form"].toString(), u"text"_s);
        QCOMPARE(m_vault->content(u"plain"_s), "hunter2"_ba);
        QVERIFY(m_vault->versions(u"plain"_s).back().value(u"attributes")[u"exp"].isDouble());
        QVERIFY(patch(u"plain"_s, u"K"_s, "x").error.contains("plain text"_L1));
        QVERIFY(patch(u"plain"_s, u"value"_s, "\xff").error.contains("UTF-8"_L1));

        m_vault->put(u"file"_s, R"({"value":"a","id":1})");
        const JobEnd change = patch(u"file"_s, u"value"_s, R"({"id":2})");
        QCOMPARE(m_vault->content(u"file"_s), R"({"id":2})"_ba);
        QCOMPARE(undo(u"file"_s, u"value"_s, change).status, u"succeeded"_s);
        QCOMPARE(m_vault->content(u"file"_s), R"({"value":"a","id":1})"_ba);
    }

    void overwrittenConcurrentWriteIsReportedButNotRestored()
    {
        m_vault->put(u"db"_s, R"({"K":"old","OTHER":"1"})");
        QString other;
        once("set", [&] {
            other = m_vault->put(u"db"_s, R"({"K":"theirs","OTHER":"2"})");
            return std::nullopt;
        });
        const JobEnd change = patch(u"db"_s, u"K"_s, "new");
        QCOMPARE(change.status, u"succeeded"_s);
        QCOMPARE(change.versionBefore, other);
        QVERIFY2(change.note.contains(other) && change.note.endsWith(u"lost: “K”, 1 other key."_s),
                 qPrintable(change.note));
        QCOMPARE(m_vault->count("set"), 1);
    }

    void concurrentWriteBeforeFinalReadIsPreserved()
    {
        m_vault->put(u"db"_s, R"({"K":"old"})");
        once("versions", [&] {
            m_vault->put(u"db"_s, R"({"K":"old","OTHER":"2"})");
            return std::nullopt;
        });
        QCOMPARE(patch(u"db"_s, u"K"_s, "new").note, QString());
        QCOMPARE(m_vault->content(u"db"_s), R"({"K":"new","OTHER":"2"})"_ba);
    }

    void aLostResponseCausesNoSecondWrite_data()
    {
        QTest::addColumn<int>("tagCount");
        QTest::newRow("by its tag") << 14;
        QTest::newRow("by its values") << 15;
    }

    void aLostResponseCausesNoSecondWrite()
    {
        QFETCH(int, tagCount);
        QJsonObject tags;
        for (int tag = 0; tag < tagCount; ++tag)
            tags.insert(QString::number(tag), u"x"_s);
        m_vault->put(u"db"_s, "old", madeAgo(60, {{u"tags"_s, tags}}));
        once("set", [] { return AzureFault{.kind = AzureFault::Kind::CutAfter}; });
        const JobEnd change = patch(u"db"_s, u"value"_s, "new");
        QCOMPARE(change.status, u"succeeded"_s);
        QCOMPARE(change.note, QString());
        QVERIFY(m_vault->versions(u"db"_s).back()[u"id"].toString().endsWith(u'/' +
                                                                             change.versionAfter));
        QCOMPARE(m_vault->count("set"), 1);
    }

    void reclaimedJobFindsOwnWriteAmongOtherVersions_data()
    {
        // One letter for each version after the recorded one: the job's own, a foreign one, or a
        // foreign one that has copied the job's tag.
        QTest::addColumn<QByteArray>("writers");
        for (const char *writers : {"o", "fo", "of", "oc", "fof"})
            QTest::newRow(writers) << QByteArray(writers);
    }

    void reclaimedJobFindsOwnWriteAmongOtherVersions()
    {
        QFETCH(QByteArray, writers);
        QStringList versions{m_vault->put(u"db"_s, "old", madeAgo(60))};
        const QUuid job = m_fixture->plane.addPatch(u"azure-kv"_s, u"db"_s,
                                                    {{.key = u"value"_s, .value = "new"}});
        m_fixture->plane.setRecord(job, {{u"version"_s, versions[0]}, {u"exists"_s, true}});
        const QString mark = job.toString(QUuid::WithoutBraces) + u' ' + versions[0];
        const QJsonObject tagged{{u"tags"_s, QJsonObject{{u"secret-broker-job"_s, mark}}}};
        for (const char writer : writers)
            versions.append(m_vault->put(
                u"db"_s, writer == 'o' ? "new" : "theirs",
                madeAgo(60 - 10 * versions.size(), writer == 'f' ? QJsonObject() : tagged)));
        m_fixture->start();
        const JobEnd end = m_fixture->endOf(job);
        const qsizetype own = writers.indexOf('o') + 1;
        QCOMPARE(end.status, u"succeeded"_s);
        QCOMPARE(end.versionAfter, versions[own]);
        QCOMPARE(end.versionBefore, versions[own - 1]);
        QCOMPARE(end.note.contains("That value was overwritten"_L1), own > 1);
        QCOMPARE(m_vault->count("set"), 0);
    }

    void delayedWriteIsAwaitedInsteadOfResent()
    {
        m_vault->put(u"db"_s, "old", madeAgo(60));
        m_vault->intercept([this, reads = std::make_shared<int>()](const QByteArray &operation) {
            if (operation == "get" && m_vault->count("set") > 0 && ++*reads == 3) {
                for (const ScriptedRequest &sent : m_vault->server().requests()) {
                    if (sent.method == "PUT")
                        m_vault->put(u"db"_s, "new", QJsonDocument::fromJson(sent.body).object());
                }
            }
            return operation == "set"
                       ? std::optional(AzureFault{.kind = AzureFault::Kind::CutBefore})
                       : std::nullopt;
        });
        QCOMPARE(patch(u"db"_s, u"value"_s, "new").status, u"succeeded"_s);
        QCOMPARE(m_vault->count("set"), 1);
    }

    void writeIsRetriedAfterThrottlingOrTokenExpiry()
    {
        once("set", [] { return AzureFault{.status = 429}; });
        QCOMPARE(patch(u"db"_s, u"value"_s, "1").status, u"succeeded"_s);
        once("set", [this] {
            m_vault->expireTokens();
            return std::nullopt;
        });
        QCOMPARE(patch(u"db"_s, u"value"_s, "2").status, u"succeeded"_s);
        QCOMPARE(m_vault->versions(u"db"_s).size(), 2U);
        QCOMPARE(m_vault->count("token"), 2);
    }

    void writeRetryRespectsLongRetryAfterHeader()
    {
        QElapsedTimer sinceRefusal;
        std::atomic<qint64> pause = 0;
        m_vault->intercept([&](const QByteArray &operation) -> std::optional<AzureFault> {
            if (operation != "set")
                return std::nullopt;
            if (sinceRefusal.isValid()) {
                pause = sinceRefusal.elapsed();
                return std::nullopt;
            }
            sinceRefusal.start();
            return AzureFault{.status = 429, .retryAfterSeconds = 8};
        });
        const JobEnd end = patch(u"db"_s, u"value"_s, "1");
        m_vault->intercept({});
        QCOMPARE(end.status, u"succeeded"_s);
        // A coarse timer may end a twentieth early.
        QCOMPARE_GE(pause.load(), 7500);
    }

    void permanentErrorsNameTheCause()
    {
        // Two versions of one second: nothing tells which one is current.
        const QJsonObject disabled = madeAgo(0, {}, {{u"enabled"_s, false}});
        m_vault->put(u"off"_s, "x", disabled);
        m_vault->put(u"off"_s, "y", disabled);
        m_vault->put(u"cert"_s, "x", {{u"managed"_s, true}});
        m_vault->remove(u"gone"_s);
        for (const auto &[name, cause] :
             {std::pair(u"off"_s, u"is disabled"_s), std::pair(u"cert"_s, u"certificate"_s),
              std::pair(u"gone"_s, u"Undo the request"_s)}) {
            const JobEnd end = patch(name, u"value"_s, "new");
            QVERIFY2(end.error.contains(cause) && end.wroteNothing, qPrintable(end.error));
        }
        QVERIFY(m_fixture->endOf(m_fixture->plane.addRead(u"azure-kv"_s, u"cert"_s, {}))
                    .error.contains(u"certificate"_s));
    }

    void disabledSecretAllowsOnlyWholeValueReplacement()
    {
        const QJsonObject off{{u"enabled"_s, false}};
        m_vault->put(u"db"_s, "older", madeAgo(90, {}, off));
        const QString leaked = m_vault->put(u"db"_s, R"({"K":"leaked"})",
                                            madeAgo(60, {{u"contentType"_s, u"json"_s}}, off));
        QVERIFY(patch(u"db"_s, u"K"_s, "new").error.contains(u"the key “value”"_s));
        QVERIFY(run(u"read"_s, u"db"_s, {{u"target_keys"_s, QJsonArray{u"value"_s}}})
                    .error.contains("is disabled"_L1));
        const QJsonArray whole{u"value"_s};
        QVERIFY(run(u"patch"_s, u"db"_s, {{u"target_keys"_s, whole}, {u"remove"_s, whole}})
                    .error.contains("cannot be removed"_L1));

        const JobEnd change = patch(u"db"_s, u"value"_s, "new");
        QCOMPARE(change.error + change.note,
                 u"The replaced version is disabled and will remain disabled."_s);
        QCOMPARE(change.versionBefore, leaked);
        QCOMPARE(change.secretBefore, (QJsonObject{{u"exists"_s, true}, {u"version"_s, leaked}}));
        QCOMPARE(m_vault->content(u"db"_s), "new"_ba);
        QCOMPARE(m_vault->versions(u"db"_s).back().value(u"contentType").toString(), u"json"_s);
        QVERIFY(undo(u"db"_s, u"value"_s, change).error.contains("is disabled"_L1));

        m_vault->put(u"cert"_s, "x", madeAgo(60, {{u"managed"_s, true}}, off));
        QVERIFY(patch(u"cert"_s, u"value"_s, "new").error.contains("certificate"_L1));
        QCOMPARE(m_vault->count("set"), 1);
    }

    void expiryIsCappedAtYear9999()
    {
        constexpr qint64 last = 253'402'300'799;
        m_vault->put(u"db"_s, "old", madeAgo(9000, {}, {{u"exp"_s, last}}));
        m_vault->put(u"far"_s, "x", madeAgo(9000, {}, {{u"exp"_s, last + 9000}}));
        QVERIFY(patch(u"db"_s, u"value"_s, "new").note.contains("9999-12-31"_L1));
        QCOMPARE(m_vault->versions(u"db"_s).back().value(u"attributes")[u"exp"].toInteger(), last);
        const QUuid job =
            m_fixture->plane.addJob(u"discover"_s, {{u"target_provider_type"_s, u"azure-kv"_s}});
        QCOMPARE(m_fixture->endOf(job).note, u"2 secrets found."_s);
        for (const QJsonValue item : m_fixture->plane.reports().back().value(u"items").toArray())
            QVERIFY(item[u"expires_at_source"].toString().startsWith("9999-12-31"_L1));
    }

    void inspectionSkipsReadingValueIfVersionIsUnchanged()
    {
        const QString known = m_vault->put(u"db"_s, R"({"A":"1"})", madeAgo(60));
        const auto inspect = [&] {
            return run(u"discover"_s, {}, {{u"secret_ref"_s, u"db"_s}, {u"known_version"_s, known}})
                .secret;
        };
        QCOMPARE(inspect(), (QJsonObject{{u"exists"_s, true}, {u"version"_s, known}}));
        for (const ScriptedRequest &request : m_vault->server().requests())
            QVERIFY(!request.target.startsWith("/secrets/db?"));
        m_vault->put(u"db"_s, R"({"B":"1"})");
        QCOMPARE(inspect().value(u"keys").toArray(), QJsonArray{u"B"_s});
    }

    void missingListPermissionAddsCouldNotCheckNote()
    {
        m_vault->intercept([](const QByteArray &operation) {
            return operation == "versions" ? std::optional(AzureFault{.code = u"ForbiddenByRbac"_s})
                                           : std::nullopt;
        });
        QVERIFY(patch(u"db"_s, u"value"_s, "new").note.contains("could not check"_L1));
    }

    void discoveryReportsVersionsAndExpiryAndSkipsCertificates()
    {
        m_vault->put(u"cert"_s, "x", {{u"managed"_s, true}});
        for (int number = 10; number < 40; ++number)
            m_vault->put(u"s%1"_s.arg(number), "x", madeAgo(9000));
        const QString current =
            m_vault->put(u"s10"_s, "y", madeAgo(8000, {}, {{u"exp"_s, 2'000'000'000}}));
        const auto discover = [&] {
            return run(u"discover"_s, {}, {{u"cluster_name"_s, u"eu"_s}}).status;
        };
        m_fixture->variables[u"SB_CLUSTER_NAME"_s] = u"eu"_s;
        QCOMPARE(discover(), u"succeeded"_s);
        const QJsonArray items = m_fixture->plane.reports().back().value(u"items").toArray();
        QCOMPARE(items.size(), 30);
        QCOMPARE(items[0][u"version"].toString(), current);
        QVERIFY(items[0][u"expires_at_source"].toString().startsWith("2033-05-18"_L1));
        const int asked = m_vault->count("versions");
        QCOMPARE(discover(), u"succeeded"_s);
        QCOMPARE(m_vault->count("versions"), asked);
    }

    void federatedAndManagedIdentityLoginsSucceed_data()
    {
        QTest::addColumn<QString>("setting");
        QTest::addColumn<QByteArray>("path");
        QTest::newRow("federated") << u"AZURE_FEDERATED_TOKEN_FILE"_s << "/tenant/"_ba;
        QTest::newRow("service") << u"IDENTITY_ENDPOINT"_s << "/identity?"_ba;
        QTest::newRow("machine") << u"SB_AZURE_MANAGED_IDENTITY"_s << "/metadata/"_ba;
    }

    void federatedAndManagedIdentityLoginsSucceed()
    {
        QFETCH(QString, setting);
        QFETCH(QByteArray, path);
        QTemporaryFile token;
        QVERIFY(token.open() && token.write("assertion\n") > 0 && token.flush());
        const QMap<QString, QString> values{
            {u"AZURE_FEDERATED_TOKEN_FILE"_s, token.fileName()},
            {u"IDENTITY_ENDPOINT"_s, m_vault->url().toString() + u"/identity"_s},
            {u"SB_AZURE_MANAGED_IDENTITY"_s, u"true"_s}};
        m_fixture->variables.erase(u"SB_AZURE_CLIENT_SECRET"_s);
        m_fixture->variables[u"IDENTITY_HEADER"_s] = u"header"_s;
        m_fixture->variables[setting] = values[setting];
        QCOMPARE(patch(u"db"_s, u"value"_s, "new").status, u"succeeded"_s);
        QVERIFY(m_vault->server().requests().front().target.startsWith(path));
        QCOMPARE(m_vault->count("token"), 1);
    }

    void managedIdentityIsNotUsedUnlessEnabled()
    {
        m_fixture->variables.erase(u"SB_AZURE_CLIENT_SECRET"_s);
        m_fixture->start();
        QCOMPARE(m_fixture->agent->exitCode(), 2);
        QVERIFY(m_fixture->agent->output().contains("SB_AZURE_MANAGED_IDENTITY"));
        QCOMPARE(m_vault->count("token"), 0);
    }
};

QTEST_GUILESS_MAIN(TestAgentAzure)
#include "tst_agent_azure.moc"
