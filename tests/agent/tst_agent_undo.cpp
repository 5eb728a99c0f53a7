// sb-agent removes keys and undoes changes.
#include "tests/agent/agent_fixture.h"
#include "tests/support/fakes/aws_secrets_server.h"
#include "tests/support/fakes/kv2_server.h"

#include <QJsonArray>
#include <QJsonObject>

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestAgentUndo : public QObject
{
    Q_OBJECT

private:
    Kv2Server m_vault;
    AwsSecretsServer m_aws;
    AgentFixture m_fixture;

    JobEnd run(const QString &provider, const QString &ref, QJsonObject payload)
    {
        payload.insert(u"target_provider_type"_s, provider);
        payload.insert(u"target_secret_ref"_s, ref);
        return m_fixture.endOf(m_fixture.plane.addJob(u"patch"_s, payload));
    }

    JobEnd remove(const QString &provider, const QString &ref, const QStringList &keys)
    {
        return run(provider, ref, {{u"remove"_s, QJsonArray::fromStringList(keys)}});
    }

    JobEnd undo(const QString &provider, const QString &ref, const QString &before,
                const QString &after, const QString &time = u"2026-05-30T10:11:13Z"_s,
                bool keepsNewer = false)
    {
        return run(provider, ref,
                   {{u"target_keys"_s, QJsonArray{u"N"_s, u"ADDED"_s, u"GONE"_s}},
                    {u"keep_newer"_s, keepsNewer},
                    {u"undo"_s, QJsonObject{{u"version_before"_s, before},
                                            {u"version_after"_s, after},
                                            {u"requested_at"_s, time},
                                            {u"executed_at"_s, time}}}});
    }

    static void expectRefusal(const JobEnd &end, const char *why)
    {
        QCOMPARE(end.status, u"failed"_s);
        QVERIFY2(end.error.contains(QString::fromUtf8(why)), qPrintable(end.error));
        QVERIFY(end.wroteNothing);
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture.variables.insert({{u"SB_VAULT_ADDR"_s, m_vault.url().toString()},
                                    {u"SB_VAULT_TOKEN"_s, QString::fromLatin1(m_vault.token())},
                                    {u"SB_AWS_REGION"_s, u"eu-central-1"_s},
                                    {u"SB_AWS_ENDPOINT"_s, m_aws.url().toString()},
                                    {u"AWS_ACCESS_KEY_ID"_s, AwsSecretsServer::accessKey()},
                                    {u"AWS_SECRET_ACCESS_KEY"_s, u"a secret"_s},
                                    {u"AWS_EC2_METADATA_DISABLED"_s, u"true"_s}});
        m_fixture.start();
    }

    void cleanupTestCase() { m_fixture.agent.reset(); }

    void removingKeysPreservesFileFormatting_data()
    {
        QTest::addColumn<QStringList>("keys");
        QTest::addColumn<QByteArray>("left");
        QTest::newRow("first") << QStringList{u"a"_s} << "{\n  \"b\": 2,\n  \"c\": \"3\"\n}\n"_ba;
        QTest::newRow("middle") << QStringList{u"b"_s} << "{\n  \"a\": 1,\n  \"c\": \"3\"\n}\n"_ba;
        QTest::newRow("last") << QStringList{u"c"_s} << "{\n  \"a\": 1,\n  \"b\": 2\n}\n"_ba;
        QTest::newRow("all") << QStringList{u"a"_s, u"c"_s, u"b"_s} << "{\n}\n"_ba;
    }

    void removingKeysPreservesFileFormatting()
    {
        QFETCH(QStringList, keys);
        QFETCH(QByteArray, left);
        m_fixture.writeSecret(u"app"_s, "{\n  \"a\": 1,\n  \"b\": 2,\n  \"c\": \"3\"\n}\n");
        QCOMPARE(remove(u"file"_s, u"app"_s, keys).status, u"succeeded"_s);
        QCOMPARE(m_fixture.secret(u"app"_s), left);
    }

    void removingMissingKeySucceedsWithNote()
    {
        m_vault.put("kv/data/noted", R"({"K":"v"})");
        const JobEnd end = remove(u"vault"_s, u"noted"_s, {u"k"_s});
        QCOMPARE(end.status, u"succeeded"_s);
        QCOMPARE(end.note, u"Not removed (not found in the secret): “k”."_s);
        QCOMPARE(m_vault.version("kv/data/noted"), 1);
    }

    void removalAndUndoDoNotCreateMissingSecret()
    {
        const QJsonObject random{{u"length"_s, 20}, {u"alphabet"_s, u"0123456789"_s}};
        for (const QString &provider : {u"file"_s, u"vault"_s, u"aws-sm"_s}) {
            expectRefusal(remove(provider, u"none"_s, {u"K"_s}), "does not exist");
            expectRefusal(run(provider, u"none"_s,
                              {{u"remove"_s, QJsonArray{u"K"_s}},
                               {u"generate"_s, QJsonObject{{u"R"_s, random}}}}),
                          "does not exist");
        }
        m_vault.put("kv/data/deleted", "{}");
        m_vault.remove("kv/data/deleted");
        expectRefusal(undo(u"vault"_s, u"deleted"_s, u"0"_s, u"1"_s), "does not exist");
        QVERIFY(m_fixture.secret(u"none"_s).isEmpty() && m_aws.content(u"none"_s).isEmpty());
        QCOMPARE(m_vault.version("kv/data/none"), 0);
    }

    void removingPlainTextValueOrUndoingSwitchToJsonIsRejected()
    {
        m_aws.put(u"plain"_s, "text");
        expectRefusal(remove(u"aws-sm"_s, u"plain"_s, {u"value"_s}), "cannot be removed");
        const QString text = m_aws.versionWith(u"plain"_s, u"AWSCURRENT"_s);
        m_aws.put(u"plain"_s, R"({"a":"b"})");
        expectRefusal(undo(u"aws-sm"_s, u"plain"_s, text, {}), "between plain text and a JSON");
    }

    void undoRestoresKeysWithOriginalJsonTypes()
    {
        const QByteArray path = "kv/data/back";
        m_vault.put(path, R"({"N":1.50,"GONE":{"a":null},"other":"1"})");
        m_vault.put(path, R"({"N":"text","ADDED":"x","other":"1"})");
        const JobEnd first = undo(u"vault"_s, u"back"_s, u"1"_s, u"2"_s);
        QCOMPARE(first.status + first.error + first.note, u"succeeded"_s);
        QCOMPARE(m_vault.content(path), R"({"N":1.50,"other":"1","GONE":{"a":null}})"_ba);

        m_vault.put(path, R"({"N":"newer","other":"2"})");
        const JobEnd second = undo(u"vault"_s, u"back"_s, u"1"_s, u"2"_s);
        QVERIFY2(second.note.contains("it was at version 4, not 2"_L1), qPrintable(second.note));
        QCOMPARE(m_vault.content(path), R"({"N":1.50,"other":"2","GONE":{"a":null}})"_ba);

        QCOMPARE(undo(u"vault"_s, u"back"_s, u"0"_s, u"1"_s).status, u"succeeded"_s);
        QCOMPARE(m_vault.content(path), R"({"other":"2"})"_ba);
    }

    void undoFailsIfItWouldOverwriteNewerValuesWithoutWarning()
    {
        const QByteArray path = "kv/data/newer";
        const auto back = [&] {
            return undo(u"vault"_s, u"newer"_s, u"1"_s, u"2"_s, u"2026-05-30T10:11:13Z"_s, true);
        };
        m_vault.put(path, R"({"N":"old","GONE":"x"})");
        m_vault.put(path, R"({"N":"new","ADDED":"x"})");
        m_vault.put(path, R"({"N":"by hand","ADDED":"x"})");
        const JobEnd refused = back();
        expectRefusal(refused, "“N”. This undo never overwrites newer values, so this secret was");
        QVERIFY(refused.error.startsWith("The undo would overwrite newer values"_L1));
        QCOMPARE(m_vault.version(path), 3);
        // Neither another key counts, nor one that is already set back.
        m_vault.put(path, R"({"N":"new","other":"by hand"})");
        QCOMPARE(back().status, u"succeeded"_s);
        QCOMPARE(m_vault.content(path), R"({"N":"old","other":"by hand","GONE":"x"})"_ba);
    }

    void undoWarnsIfSecretWasRecreatedAfterChange()
    {
        m_vault.put("kv/data/again", R"({"N":"first"})");
        m_vault.put("kv/data/again", R"({"N":"second"})");
        const JobEnd end = undo(u"vault"_s, u"again"_s, u"1"_s, u"2"_s, u"2026-05-30T10:11:02Z"_s);
        QVERIFY2(end.note.contains("was recreated"_L1), qPrintable(end.note + end.error));
    }

    void anUndoInAwsReadsTheVersionById()
    {
        const QString name = u"back"_s;
        m_aws.put(name, R"({"N":"old"})");
        const QString before = m_aws.versionWith(name, u"AWSCURRENT"_s);
        m_aws.put(name, R"({"N":"new","ADDED":"x"})");
        const QString after = m_aws.versionWith(name, u"AWSCURRENT"_s);
        expectRefusal(undo(u"aws-sm"_s, name, QString(32, u'0'), after), "is no longer available");
        expectRefusal(undo(u"aws-sm"_s, name, {}, QString(32, u'0')), "is no longer available");
        const JobEnd end = undo(u"aws-sm"_s, name, before, after);
        QCOMPARE(end.status + end.error + end.note, u"succeeded"_s);
        QCOMPARE(m_aws.content(name), R"({"N":"old"})"_ba);
    }

    /// The write of an earlier claim may be what has pushed the version out of Vault.
    void retriedUndoReportsUnknownOutcomeIfVersionIsGone()
    {
        m_vault.put("kv/data/pushed", R"({"N":"new"})");
        m_vault.put("kv/data/pushed", R"({"N":"old"})");
        m_fixture.agent.reset();
        const QUuid job = m_fixture.plane.addJob(
            u"patch"_s, {{u"target_provider_type"_s, u"vault"_s},
                         {u"target_secret_ref"_s, u"pushed"_s},
                         {u"target_keys"_s, QJsonArray{u"N"_s}},
                         {u"undo"_s, QJsonObject{{u"version_before"_s, u"7"_s}}}});
        m_fixture.plane.setRecord(job, {{u"version"_s, u"1"_s}});
        m_fixture.start();
        const JobEnd end = m_fixture.endOf(job);
        QVERIFY2(end.error.contains(u"may already have applied the undo"_s), qPrintable(end.error));
        QVERIFY(!end.wroteNothing);
        QCOMPARE(m_vault.version("kv/data/pushed"), 2);
    }

    void undoFailsWithoutWritingIfVersionIsUnavailable()
    {
        m_vault.put("kv/data/lost", R"({"N":"old"})");
        m_vault.put("kv/data/lost", R"({"N":"new"})");
        const auto back = [&](const QString &version) {
            return undo(u"vault"_s, u"lost"_s, version, u"2"_s);
        };
        expectRefusal(back(u"7"_s), "Version 7 is no longer available");
        expectRefusal(back(u"1&x"_s), "not a valid Vault version");
        expectRefusal(back({}), "not a valid Vault version");
        for (const QString &time : {u"2026-05-01T00:00:00Z"_s, u"2026-06-01T00:00:00Z"_s})
            expectRefusal(undo(u"vault"_s, u"lost"_s, u"0"_s, u"1"_s, time), "was recreated");
        expectRefusal(run(u"vault"_s, u"lost"_s,
                          {{u"target_keys"_s, QJsonArray{u"N"_s}}, {u"undo"_s, QJsonObject()}}),
                      "not valid");
        for (const auto &[facts, why] :
             {std::pair(R"("destroyed":true)", "was destroyed"),
              std::pair(R"("deletion_time":"2026-05-30T10:11:13Z")", "has been deleted")}) {
            const QByteArray body = R"({"data":{"data":null,"metadata":{)"_ba + facts + "}}}";
            m_vault.intercept([body](const ScriptedRequest &request) {
                return request.target.contains("?version=")
                           ? std::optional(ScriptedResponse{.status = 404, .body = body})
                           : std::nullopt;
            });
            expectRefusal(back(u"1"_s), why);
        }
        m_vault.intercept({});
        QCOMPARE(m_vault.version("kv/data/lost"), 2);
        m_fixture.writeSecret(u"app"_s, R"({"N":"new"})");
        expectRefusal(undo(u"file"_s, u"app"_s, {}, u"2"_s), "does not keep earlier versions");
    }
};

QTEST_GUILESS_MAIN(TestAgentUndo)
#include "tst_agent_undo.moc"
