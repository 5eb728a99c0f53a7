// sb-agent and the forms of a secret in AWS: a JSON object, plain text, or bytes.
#include "shared/core/private_file.h"
#include "tests/agent/agent_fixture.h"
#include "tests/support/fakes/aws_secrets_server.h"

#include <QJsonArray>
#include <QJsonObject>

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestAgentAws : public QObject
{
    Q_OBJECT

private:
    AwsSecretsServer m_aws;
    AgentFixture m_fixture;
    const QJsonObject m_whole{{u"wholeValue"_s, true}};
    const QByteArray m_oldFile = "{\n  \"private_key\": \"old\",\n  \"id\": 1\n}\n";
    const QByteArray m_newFile = "{\n  \"private_key\": \"new\"\n}\n";
    const QByteArray m_bytes{"\xfe\xed\x00\x02", 4};
    const QByteArray m_utf16{"\xff\xfe{\0}\0", 6};

    JobEnd patch(const QString &name, const QByteArray &value, const QJsonObject &config = {})
    {
        return m_fixture.endOf(m_fixture.plane.addPatch(
            u"aws-sm"_s, name, {{.key = u"value"_s, .value = value}}, config));
    }

    static bool advisesWholeValue(const QString &text)
    {
        return text.contains("--whole-value"_L1) && text.contains("remove its other keys"_L1);
    }

    JobEnd undoWhole(const QString &name, const JobEnd &change)
    {
        return m_fixture.endOf(m_fixture.plane.addJob(
            u"patch"_s, {{u"target_provider_type"_s, u"aws-sm"_s},
                         {u"target_provider_config"_s, m_whole},
                         {u"target_secret_ref"_s, name},
                         {u"target_keys"_s, QJsonArray{u"value"_s}},
                         {u"keep_newer"_s, true},
                         {u"undo"_s, QJsonObject{{u"version_before"_s, change.versionBefore},
                                                 {u"version_after"_s, change.versionAfter}}}}));
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture.variables.insert({{u"SB_AWS_REGION"_s, u"eu-central-1"_s},
                                    {u"SB_AWS_ENDPOINT"_s, m_aws.url().toString()},
                                    {u"AWS_ACCESS_KEY_ID"_s, AwsSecretsServer::accessKey()},
                                    {u"AWS_SECRET_ACCESS_KEY"_s, u"a secret"_s},
                                    {u"AWS_EC2_METADATA_DISABLED"_s, u"true"_s}});
        m_fixture.start();
    }

    void cleanupTestCase() { m_fixture.agent.reset(); }

    void aNumberInTheKeyValueStaysANumberUnlessTheSecretIsPlainText()
    {
        const auto write = [&](const QString &name, const QJsonObject &config = {}) {
            const JobEnd end = m_fixture.endOf(m_fixture.plane.addPatch(
                u"aws-sm"_s, name, {{.key = u"value"_s, .value = "1.10", .type = u"number"_s}},
                config));
            return QByteArray(end.error.toUtf8() + m_aws.content(name));
        };
        m_aws.put(u"number-in-json"_s, R"({"value":"1.10"})");
        m_aws.put(u"number-in-text"_s, "old");
        QCOMPARE(write(u"number-in-new"_s), R"({"value":1.10})"_ba);
        QCOMPARE(write(u"number-in-json"_s), R"({"value":1.10})"_ba);
        QCOMPARE(write(u"number-in-text"_s), "1.10"_ba);
        QCOMPARE(write(u"number-as-whole"_s, m_whole), "1.10"_ba);
    }

    void jobsWaitUntilAwsProfileHasCredentials()
    {
        const QTemporaryDir folder;
        const QString file = folder.filePath(u"credentials"_s);
        AgentFixture fixture;
        fixture.variables.insert({{u"SB_AWS_REGION"_s, u"eu-central-1"_s},
                                  {u"SB_AWS_ENDPOINT"_s, m_aws.url().toString()},
                                  {u"AWS_PROFILE"_s, u"shop"_s},
                                  {u"AWS_SHARED_CREDENTIALS_FILE"_s, file},
                                  {u"AWS_CONFIG_FILE"_s, folder.filePath(u"config"_s)},
                                  {u"AWS_EC2_METADATA_DISABLED"_s, u"true"_s}});
        const QByteArray keys = "aws_secret_access_key=s\naws_access_key_id=" +
                                AwsSecretsServer::accessKey().toLatin1();
        QVERIFY(sb::core::writePrivateFile(file, QByteArray("[default]\n" + keys)));
        m_aws.put(u"waits"_s, R"({"K":"old"})");
        const QUuid job =
            fixture.plane.addPatch(u"aws-sm"_s, u"waits"_s, {{.key = u"K"_s, .value = "new"}});
        fixture.start();
        QTRY_VERIFY(
            fixture.agent->output().contains("No AWS credentials available: the profile shop"));
        QVERIFY(QFile::remove(file) &&
                sb::core::writePrivateFile(file, QByteArray("[shop]\n" + keys)));
        QCOMPARE(fixture.endOf(job).status, u"succeeded"_s);
        QTRY_VERIFY(
            fixture.agent->output().contains("Using AWS credentials from the profile shop"));
    }

    void fileReplacingJsonSecretRequiresWholeValueOption_data()
    {
        QTest::addColumn<QByteArray>("stored");
        QTest::addColumn<QByteArray>("value");
        QTest::newRow("json") << m_oldFile << m_newFile;
        QTest::newRow("one line") << m_oldFile << R"({"key":"new"})"_ba;
        QTest::newRow("pem") << m_oldFile << "-----BEGIN\n-----END\n"_ba;
        QTest::newRow("added before")
            << R"({"private_key":"old","value":"{\"private_key\":\"new\"}"})"_ba
            << R"({"private_key":"new"})"_ba;
    }

    void fileReplacingJsonSecretRequiresWholeValueOption()
    {
        QFETCH(QByteArray, stored);
        QFETCH(QByteArray, value);
        const QString name = u"key"_s;
        m_aws.put(name, stored);
        const JobEnd refused = patch(name, value);
        QVERIFY2(advisesWholeValue(refused.error), qPrintable(refused.error));
        QVERIFY(refused.wroteNothing);
        QCOMPARE(m_aws.content(name), stored);

        const JobEnd end = patch(name, value, m_whole);
        QCOMPARE(end.status + end.error + end.note, u"succeeded"_s);
        QCOMPARE(m_aws.content(name), value);
        QVERIFY(!m_aws.isBinary(name));
    }

    void settingMemberNamedValueSuggestsWholeValueOption_data()
    {
        QTest::addColumn<QByteArray>("stored");
        QTest::addColumn<QByteArray>("value");
        QTest::addColumn<QByteArray>("member");
        const QByteArray object = R"({"name":"y"})";
        const QByteArray quoted = R"("{\"name\":\"y\"}")";
        QTest::newRow("added") << R"({"name":"a"})"_ba
                               << "b"_ba
                               << R"("b")"_ba;
        QTest::newRow("lines") << R"({"name":"a","value":"b"})"_ba
                               << "c\nd"_ba
                               << R"("c\nd")"_ba;
        QTest::newRow("object") << R"({"name":"a","value":{"name":"x"}})"_ba << object << object;
        QTest::newRow("was no file") << R"({"name":"a","value":"b"})"_ba << object << quoted;
        QTest::newRow("another kind of file")
            << R"({"name":"a","id":1,"value":"{\"name\":\"x\"}"})"_ba << object << quoted;
    }

    void settingMemberNamedValueSuggestsWholeValueOption()
    {
        QFETCH(QByteArray, stored);
        QFETCH(QByteArray, value);
        QFETCH(QByteArray, member);
        const QString name = u"member"_s;
        m_aws.put(name, stored);
        const JobEnd end = patch(name, value);
        QVERIFY2(advisesWholeValue(end.note), qPrintable(end.note + end.error));
        QVERIFY(m_aws.content(name).startsWith(R"({"name":"a",)"));
        QVERIFY(m_aws.content(name).endsWith(R"("value":)" + member + '}'));
    }

    void wholeValueHintAppearsOnlyIfSecretHasOtherMembers()
    {
        const QString name = u"further"_s;
        m_aws.put(name, R"({"private_key":"old","value":"{}"})");
        const JobEnd end = m_fixture.endOf(m_fixture.plane.addPatch(
            u"aws-sm"_s, name,
            {{.key = u"id"_s, .value = "2"}, {.key = u"value"_s, .value = m_newFile}}));
        QVERIFY2(advisesWholeValue(end.note), qPrintable(end.note + end.error));
        m_aws.put(name, R"({"value":"a"})");
        const JobEnd alone = patch(name, "b");
        QCOMPARE(alone.status + alone.note, u"succeeded"_s);
    }

    /// Applications read a binary secret from another field.
    void aTextSecretNeverBecomesBinary()
    {
        const QString name = u"text"_s;
        for (const QByteArray &stored : {m_oldFile, "text"_ba}) {
            m_aws.put(name, stored);
            for (const QJsonObject &config : {m_whole, QJsonObject()}) {
                for (const auto &[value, why] :
                     {std::pair(m_bytes, "binary"_L1), std::pair(m_utf16, "UTF-16"_L1)}) {
                    const JobEnd end = patch(name, value, config);
                    QVERIFY2(end.error.contains(why) && !end.error.contains("--whole-value"_L1),
                             qPrintable(end.status + end.error));
                    QVERIFY(end.wroteNothing);
                    QCOMPARE(m_aws.content(name), stored);
                }
            }
        }
    }

    void textWrittenToBinarySecretIsStoredAsBinaryWithNote()
    {
        const QString name = u"bytes"_s;
        for (const QJsonObject &config : {m_whole, QJsonObject()}) {
            m_aws.putBytes(name, "old");
            const JobEnd bytes = patch(name, m_bytes, config);
            QCOMPARE(bytes.status + bytes.note, u"succeeded"_s);
            const JobEnd text = patch(name, m_newFile, config);
            QVERIFY2(text.note.contains("SecretBinary"_L1), qPrintable(text.note + text.error));
            QVERIFY(m_aws.isBinary(name));
            QCOMPARE(undoWhole(name, text).status, u"succeeded"_s);
            QCOMPARE(m_aws.content(name), m_bytes);
        }
    }

    void newSecretIsStoredAsJsonTextOrBinaryDependingOnValue()
    {
        QCOMPARE(patch(u"new/json"_s, "abc").status, u"succeeded"_s);
        QCOMPARE(m_aws.content(u"new/json"_s), R"({"value":"abc"})"_ba);
        QCOMPARE(patch(u"new/text"_s, "abc", m_whole).status, u"succeeded"_s);
        QCOMPARE(m_aws.content(u"new/text"_s), "abc"_ba);
        QVERIFY(!m_aws.isBinary(u"new/text"_s));
        QVERIFY(patch(u"new/bytes"_s, m_utf16, m_whole).error.contains("UTF-16"_L1));
        QVERIFY(patch(u"new/bytes"_s, m_utf16.mid(2), m_whole).error.contains("UTF-16"_L1));
        QVERIFY(patch(u"new/bytes"_s, m_bytes).note.contains("SecretBinary"_L1));
        QCOMPARE(m_aws.content(u"new/bytes"_s), m_bytes);
        QVERIFY(m_aws.isBinary(u"new/bytes"_s));
    }

    void undoRestoresWholeValueUnlessSecretBecameBinary()
    {
        const QString name = u"back"_s;
        m_aws.put(name, m_oldFile);
        QCOMPARE(undoWhole(name, patch(name, m_newFile, m_whole)).status, u"succeeded"_s);
        QCOMPARE(m_aws.content(name), m_oldFile);
        QVERIFY(!m_aws.isBinary(name));
        const JobEnd change = patch(name, m_newFile, m_whole);
        m_aws.putBytes(name, m_newFile);
        const JobEnd refused = undoWhole(name, change);
        QVERIFY2(refused.error.contains("between text and binary"_L1), qPrintable(refused.error));
    }

    void readRejectsWholeValueOption()
    {
        m_aws.put(u"read"_s, m_oldFile);
        const JobEnd end = m_fixture.endOf(
            m_fixture.plane.addJob(u"read"_s, {{u"target_provider_type"_s, u"aws-sm"_s},
                                               {u"target_provider_config"_s, m_whole},
                                               {u"target_secret_ref"_s, u"read"_s},
                                               {u"target_keys"_s, QJsonArray{u"value"_s}}}));
        QVERIFY2(end.error.contains("Unknown option"_L1), qPrintable(end.error));
    }

    void pendingRotationLabelIsReportedInNote()
    {
        const QString name = u"rotated"_s;
        m_aws.put(name, "old");
        m_aws.labelCurrent(name, u"AWSPENDING"_s);
        const JobEnd end = patch(name, "new");
        QVERIFY2(end.note.contains("AWSPENDING"_L1), qPrintable(end.note + end.error));
        QCOMPARE(m_aws.content(name), "new"_ba);
    }
};

QTEST_GUILESS_MAIN(TestAgentAws)
#include "tst_agent_aws.moc"
