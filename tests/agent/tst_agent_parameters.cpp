// sb-agent as a process with AWS Parameter Store. A write changes only the value, happens at most
// once, and is only possible under the parameter's one accepted name.
#include "tests/agent/agent_fixture.h"
#include "tests/support/fakes/aws_parameters_server.h"
#include "tests/support/long_run.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QSet>

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestAgentParameters : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<AwsParametersServer> m_aws;
    std::unique_ptr<AgentFixture> m_fixture;
    const QString m_type = u"aws-params"_s;
    const QString m_db = u"/shop/db"_s;

    JobEnd endOf(const QUuid &job)
    {
        if (!m_fixture->agent)
            m_fixture->start();
        return m_fixture->endOf(job);
    }

    JobEnd patch(const QString &name, const QByteArray &value, const QString &key = u"value"_s)
    {
        return endOf(m_fixture->plane.addPatch(m_type, name, {{.key = key, .value = value}}));
    }

    JobEnd undo(const JobEnd &change, const QDateTime &time = QDateTime::currentDateTimeUtc())
    {
        const QString text = time.toString(Qt::ISODateWithMs);
        return endOf(m_fixture->plane.addJob(
            u"patch"_s, {{u"target_provider_type"_s, m_type},
                         {u"target_secret_ref"_s, m_db},
                         {u"target_keys"_s, QJsonArray{u"value"_s}},
                         {u"undo"_s, QJsonObject{{u"version_before"_s, change.versionBefore},
                                                 {u"version_after"_s, change.versionAfter},
                                                 {u"requested_at"_s, text},
                                                 {u"executed_at"_s, text}}}}));
    }

    /// Returns the value, or the error.
    QString read(const QString &name)
    {
        const QUuid job = m_fixture->plane.addRead(m_type, name, {u"value"_s});
        const JobEnd end = endOf(job);
        return end.error + QString::fromUtf8(m_fixture->plane.postedFor(job)[u"value"_s]);
    }

    JobEnd discover(QJsonObject payload = {})
    {
        payload.insert(u"target_provider_type"_s, m_type);
        return endOf(m_fixture->plane.addJob(u"discover"_s, payload));
    }

    [[nodiscard]] QStringList reportedNames() const
    {
        QStringList names;
        for (const QJsonObject &report : m_fixture->plane.reports()) {
            for (const QJsonValue item : report[u"items"].toArray())
                names.append(item[u"secret_ref"].toString());
        }
        return names;
    }

    /// Runs `action` before the next call of this operation.
    void before(const QByteArray &wanted, const std::function<std::optional<AwsFault>()> &action)
    {
        m_aws->intercept([this, wanted, action](const QByteArray &operation) {
            if (operation != wanted)
                return std::optional<AwsFault>();
            m_aws->intercept({});
            return action();
        });
    }

    void putBefore(const QByteArray &operation, const QString &name, const QByteArray &value,
                   const QJsonObject &members = {})
    {
        before(operation, [=, this] {
            m_aws->put(name, value, members);
            return std::nullopt;
        });
    }

    static void addResponseRows()
    {
        QTest::addColumn<bool>("losesResponse");
        QTest::newRow("with response") << false;
        QTest::newRow("response lost") << true;
    }

    /// Returns what happens to the write in the current row of `addResponseRows`.
    static std::optional<AwsFault> faultOfRow()
    {
        QFETCH(const bool, losesResponse);
        return losesResponse ? std::optional(AwsFault{.kind = AwsFault::Kind::CutAfter})
                             : std::nullopt;
    }

    [[nodiscard]] QJsonObject attributesOf(const QString &name) const
    {
        QJsonObject latest = m_aws->versions(name).back();
        for (const QString &member : {u"Value"_s, u"Version"_s, u"LastModifiedDate"_s})
            latest.remove(member);
        return latest;
    }

    [[nodiscard]] qsizetype writes() const { return std::ssize(m_aws->calls("PutParameter")); }

    static QString outcomeOf(const JobEnd &end)
    {
        return u"%1 %2>%3%4"_s.arg(end.status, end.versionBefore, end.versionAfter, end.error);
    }

private Q_SLOTS:

    void init()
    {
        m_aws = std::make_unique<AwsParametersServer>();
        m_aws->put(m_db, "old");
        m_fixture = std::make_unique<AgentFixture>();
        m_fixture->variables.erase(u"SB_FILE_ROOT"_s);
        m_fixture->variables.merge(m_aws->settings());
    }

    void cleanup() { m_fixture.reset(); }

    void aChangeAddsOneVersionAndCanBeUndone()
    {
        const JobEnd change = patch(m_db, "nëw \"\n");
        QCOMPARE(outcomeOf(change) + change.note, u"succeeded 1>2"_s);
        QCOMPARE(read(m_db), u"nëw \"\n"_s);
        QCOMPARE(outcomeOf(patch(m_db, "nëw \"\n")), u"succeeded 2>2"_s);
        QCOMPARE(outcomeOf(undo(change)), u"succeeded 2>3"_s);
        QCOMPARE(m_aws->content(m_db), "old"_ba);
    }

    void patchPreservesParameterAttributes_data()
    {
        QTest::addColumn<QJsonObject>("members");
        QTest::newRow("default key") << QJsonObject();
        QTest::newRow("own key") << QJsonObject{{u"KeyId"_s, u"alias/shop"_s},
                                                {u"Description"_s, u"The database"_s},
                                                {u"AllowedPattern"_s, u"^[a-z]+$"_s}};
        QTest::newRow("advanced") << QJsonObject{{u"Tier"_s, u"Advanced"_s},
                                                 {u"Policies"_s, QJsonArray{u"expiration"_s}}};
        QTest::newRow("String") << QJsonObject{{u"Type"_s, u"String"_s}};
        QTest::newRow("StringList") << QJsonObject{{u"Type"_s, u"StringList"_s}};
    }

    void patchPreservesParameterAttributes()
    {
        QFETCH(const QJsonObject, members);
        // The attributes are only on the second page of the history.
        for (int version = 2; version < 70; ++version)
            m_aws->put(m_db, "old");
        m_aws->put(m_db, "old", members);
        const QJsonObject attributes = attributesOf(m_db);
        const JobEnd end = patch(m_db, "new");
        QCOMPARE(outcomeOf(end), u"succeeded 70>71"_s);
        QCOMPARE(attributesOf(m_db), attributes);
        QCOMPARE(end.note.contains("unencrypted"_L1), members.contains(u"Type"));
        for (const QJsonObject &call : m_aws->calls("GetParameterHistory"))
            QVERIFY(!call[u"WithDecryption"].toBool());
    }

    void aNewParameterIsAStandardSecureString()
    {
        m_fixture->variables[u"SB_AWS_PARAMS_KMS_KEY"_s] = u"alias/new"_s;
        const JobEnd end = patch(u"/shop/new"_s, "x", u"K"_s);
        QCOMPARE(outcomeOf(end), u"succeeded >1"_s);
        QVERIFY2(end.note.endsWith(u"with the KMS key “alias/new”."_s), qPrintable(end.note));
        const QJsonObject created = m_aws->versions(u"/shop/new"_s).back();
        QCOMPARE(created[u"Value"].toString(), uR"({"K":"x"})"_s);
        QCOMPARE(created[u"Type"].toString(), u"SecureString"_s);
        QCOMPARE(created[u"KeyId"].toString(), u"alias/new"_s);
        QCOMPARE(created[u"Tier"].toString(), u"Standard"_s);
        QCOMPARE(patch(m_db, "new").error, QString());
        QCOMPARE(attributesOf(m_db).value(u"KeyId").toString(), u"alias/aws/ssm"_s);
    }

    void anUnencryptedTypeAppliesOnlyToANewParameter()
    {
        m_fixture->variables[u"SB_AWS_PARAMS_KMS_KEY"_s] = u"alias/new"_s;
        const auto write = [&](const QString &name, const QByteArray &value, const QString &type) {
            const JobEnd end = endOf(m_fixture->plane.addPatch(
                m_type, name, {{.key = u"value"_s, .value = value, .type = type}}));
            return end.status != u"succeeded"
                       ? end.error
                       : QString(
                             attributesOf(name).value(u"Type").toString() +
                             (end.note.contains("unencrypted"_L1) ? u" with note"_s : QString()));
        };
        const QString plain = u"unencrypted_string"_s;
        const QString list = u"unencrypted_string_list"_s;
        QCOMPARE(write(u"/shop/plain"_s, "a", plain), u"String with note"_s);
        QVERIFY(!m_aws->calls("PutParameter").back().contains(u"KeyId"));
        QCOMPARE(write(u"/shop/list"_s, "a,b", list), u"StringList with note"_s);
        QCOMPARE(write(u"/shop/list"_s, "c", plain), u"StringList with note"_s);
        QCOMPARE(write(m_db, "new", plain), u"SecureString"_s);
        // Someone else creates the parameter between the agent's read and its write.
        putBefore("PutParameter", u"/shop/raced"_s, "theirs");
        QCOMPARE(write(u"/shop/raced"_s, "ours", plain), u"SecureString"_s);
        QVERIFY(write(u"/shop/odd"_s, "a", u"future"_s).contains("unknown type"_L1));
    }

    void theNoteOfANewParameterNamesTheDefaultKey()
    {
        const QString note = patch(u"/shop/new"_s, "x").note;
        QVERIFY2(note.endsWith(u"default KMS key, “alias/aws/ssm”."_s), qPrintable(note));
        QCOMPARE(patch(u"/shop/new"_s, "y").note, QString());
    }

    void nonCanonicalAndReservedNamesAreRejectedLocally()
    {
        for (const QString &name :
             {u"/shop/db:1"_s, u"/shop/db:live"_s, u" /shop/db"_s, u"/shop/db "_s, u"shop/db"_s,
              u"/shop//db"_s, u"arn:aws:ssm:eu-central-1:111122223333:parameter/shop/db"_s}) {
            QVERIFY2(read(name).contains(u"“/shop/db”"_s), qPrintable(name));
            QVERIFY2(patch(name, "new").error.contains(u"“/shop/db”"_s), qPrintable(name));
        }
        for (const QString &name :
             {u"/aws/reference/secretsmanager/db"_s, u"/AWS/reference/x"_s,
              u"aws/reference/secretsmanager/db"_s, u"/dev/../shop/db"_s, u"/shop/db/"_s})
            QVERIFY2(read(name).endsWith("are reserved."_L1), qPrintable(name));
        QVERIFY(m_aws->calls("GetParameter").empty());
        QCOMPARE(writes(), 0);
    }

    void valuesThatAwsRejectsAreNotSent()
    {
        for (const QByteArray &value : {""_ba, "a{{b}}"_ba, "\xff"_ba, QByteArray(4097, 'x')})
            QVERIFY(patch(m_db, value).wroteNothing);
        QVERIFY(patch(m_db, QByteArray(4097, 'x')).error.contains("Upgrade the parameter"_L1));
        QVERIFY(patch(u"/shop/new"_s, QByteArray(4097, 'x'))
                    .error.contains("Create an advanced parameter"_L1));
        m_aws->put(u"/shop/image"_s, "ami-1", {{u"DataType"_s, u"aws:ec2:image"_s}});
        QVERIFY(patch(u"/shop/image"_s, "ami-2").error.contains("aws:ec2:image"_L1));
        QCOMPARE(read(u"/shop/image"_s), u"ami-1"_s);
        QCOMPARE(writes(), 0);
        QCOMPARE(patch(m_db, QByteArray(4096, 'x')).error, QString());
        m_aws->put(m_db, "old", {{u"Tier"_s, u"Advanced"_s}});
        QCOMPARE(patch(m_db, QByteArray(8192, 'x')).error, QString());
        QVERIFY(patch(m_db, QByteArray(8193, 'x')).wroteNothing);
    }

    void rejectedWriteIsNotRetriedAndDoesNotLeakValue_data()
    {
        QTest::addColumn<QByteArray>("type");
        QTest::addColumn<QByteArray>("message");
        QTest::addColumn<QString>("expected");
        QTest::newRow("validation") << "ValidationException"_ba
                                    << ""_ba << u"PutParameter"_s;
        QTest::newRow("pattern") << "ParameterPatternMismatchException"_ba
                                 << ""_ba << u"pattern"_s;
        QTest::newRow("label") << "ParameterMaxVersionLimitExceeded"_ba
                               << ""_ba << u"label"_s;
        QTest::newRow("IAM") << "AccessDeniedException"_ba
                             << "on /shop/KMS_KEY"_ba << u"ssm:PutParameter"_s;
        QTest::newRow("KMS") << "AccessDeniedException"_ba
                             << "to perform: kms:Encrypt"_ba << u"kms:Encrypt"_s;
    }

    void rejectedWriteIsNotRetriedAndDoesNotLeakValue()
    {
        QFETCH(const QByteArray, type);
        QFETCH(const QByteArray, message);
        QFETCH(const QString, expected);
        before("PutParameter",
               [=] { return AwsFault{.type = type, .message = message + " canary"}; });
        const JobEnd end = patch(m_db, "canary");
        QVERIFY2(end.wroteNothing && end.error.contains(expected), qPrintable(end.error));
        QVERIFY(!end.error.contains("canary"_L1) && !m_fixture->agent->output().contains("canary"));
        QCOMPARE(writes(), 1);
    }

    void writeIsRetriedAfterThrottlingButNotAfterLostResponse()
    {
        for (const QByteArray &type : {"TooManyUpdates"_ba, "ThrottlingException"_ba}) {
            before("PutParameter", [=] { return AwsFault{.type = type}; });
            QCOMPARE(patch(m_db, type).error, QString());
        }
        QCOMPARE(writes(), 4);
        before("PutParameter", [] { return AwsFault{.kind = AwsFault::Kind::CutAfter}; });
        QCOMPARE(outcomeOf(patch(m_db, "new")), u"succeeded 3>4"_s);
        QCOMPARE(writes(), 5);
    }

    void writeAppliedDespiteServerErrorIsDetected()
    {
        before("PutParameter", [this] {
            putBefore("GetParameter", m_db, "new");
            return AwsFault{.type = "InternalServerError", .status = 500};
        });
        QCOMPARE(outcomeOf(patch(m_db, "new")), u"succeeded 1>2"_s);
        QCOMPARE(writes(), 1);
    }

    void lostWriteIsRetriedOnlyAfterJobIsReclaimed_data()
    {
        QTest::addColumn<bool>("isCut");
        QTest::addColumn<bool>("isKilled");
        QTest::newRow("server error") << false << true;
        QTest::newRow("connection cut") << true << true;
        if (isLongRun())
            QTest::newRow("the agent gives up after a minute") << false << false;
    }

    void lostWriteIsRetriedOnlyAfterJobIsReclaimed()
    {
        QFETCH(const bool, isCut);
        QFETCH(const bool, isKilled);
        before("PutParameter", [=] {
            return isCut ? AwsFault{.kind = AwsFault::Kind::CutBefore}
                         : AwsFault{.type = "InternalServerError", .status = 500};
        });
        m_fixture->start();
        const QUuid job =
            m_fixture->plane.addPatch(m_type, m_db, {{.key = u"value"_s, .value = "new"}});
        QTRY_COMPARE(writes(), 1);
        // The agent keeps looking for the write, without repeating it or ending the job.
        const auto reads = m_aws->calls("GetParameter").size();
        QTRY_VERIFY(m_aws->calls("GetParameter").size() >= reads + 3);
        QCOMPARE(writes(), 1);
        QVERIFY(!m_fixture->plane.endOf(job));
        if (isKilled) {
            m_fixture->agent.reset();
            m_fixture->plane.lapse();
        }
        QCOMPARE(outcomeOf(endOf(job)), u"succeeded 1>2"_s);
        QCOMPARE(m_aws->content(m_db), "new"_ba);
        QCOMPARE(writes(), 2);
    }

    void concurrentWriteBeforeFinalReadIsPreserved()
    {
        m_aws->put(m_db, R"({"A":"1"})");
        putBefore("GetParameterHistory", m_db, R"({"A":"2"})", {{u"KeyId"_s, u"alias/other"_s}});
        QCOMPARE(outcomeOf(patch(m_db, "x", u"B"_s)), u"succeeded 3>4"_s);
        QCOMPARE(m_aws->content(m_db), R"({"A":"2","B":"x"})"_ba);
        QCOMPARE(attributesOf(m_db).value(u"KeyId").toString(), u"alias/other"_s);

        putBefore("PutParameter", u"/shop/new"_s, R"({"A":"1"})");
        QCOMPARE(outcomeOf(patch(u"/shop/new"_s, "x", u"B"_s)), u"succeeded 1>2"_s);
        QCOMPARE(m_aws->content(u"/shop/new"_s), R"({"A":"1","B":"x"})"_ba);
    }

    void concurrentSwitchToSecureStringIsPreservedAndReported_data() { addResponseRows(); }

    void concurrentSwitchToSecureStringIsPreservedAndReported()
    {
        m_aws->put(m_db, "old", {{u"Type"_s, u"String"_s}});
        before("PutParameter", [this, fault = faultOfRow()] {
            m_aws->put(m_db, "other", {{u"Type"_s, u"SecureString"_s}});
            return fault;
        });
        const JobEnd end = patch(m_db, "new");
        QCOMPARE(outcomeOf(end), u"succeeded 3>4"_s);
        QVERIFY2(end.note.contains("version 3"_L1) && end.note.contains("KMS key"_L1),
                 qPrintable(end.note));
        QCOMPARE(attributesOf(m_db).value(u"Type").toString(), u"SecureString"_s);
    }

    void recreatedParameterKeepsItsNewKmsKey()
    {
        // Between the history and the last read, with the same version number and value.
        before("GetParameterHistory", [this] {
            before("GetParameter", [this] {
                m_aws->remove(m_db);
                m_aws->put(m_db, "old",
                           {{u"KeyId"_s, u"alias/other"_s}, {u"LastModifiedDate"_s, 5}});
                return std::nullopt;
            });
            return std::nullopt;
        });
        QCOMPARE(outcomeOf(patch(m_db, "new")), u"succeeded 1>2"_s);
        QCOMPARE(attributesOf(m_db).value(u"KeyId").toString(), u"alias/other"_s);
    }

    void newerValueIsNotOverwritten()
    {
        m_aws->put(m_db, "hotfix");
        const auto changeFrom = [&](const QString &version) {
            const QJsonArray keys{u"value"_s};
            const QJsonObject base{{u"keys"_s, keys}, {u"exists"_s, true}, {u"version"_s, version}};
            const QJsonObject random{{u"length"_s, 8}, {u"alphabet"_s, u"x"_s}};
            return endOf(m_fixture->plane.addJob(
                u"patch"_s, {{u"target_provider_type"_s, m_type},
                             {u"target_secret_ref"_s, m_db},
                             {u"target_keys"_s, keys},
                             {u"generate"_s, QJsonObject{{u"value"_s, random}}},
                             {u"bases"_s, QJsonArray{base}}}));
        };
        QVERIFY(changeFrom(u"1"_s).error.contains(u"someone changed the secret in the store"_s));
        QCOMPARE(m_aws->content(m_db), "hotfix"_ba);
        QCOMPARE(changeFrom(u"2"_s).status, u"succeeded"_s);
    }

    void aStaleReadAfterAWriteIsRetried()
    {
        const JobEnd written = patch(m_db, "new");
        m_aws->lagReads(2);
        const QJsonObject latest{
            {u"version"_s, written.versionAfter},
            {u"version_created_at"_s, written.secret.value(u"version_created_at")}};
        const QUuid job = m_fixture->plane.addJob(u"read"_s, {{u"target_provider_type"_s, m_type},
                                                              {u"target_secret_ref"_s, m_db},
                                                              {u"latest_version"_s, latest}});
        QCOMPARE(endOf(job).error, QString());
        QCOMPARE(m_fixture->plane.postedFor(job)[u"value"_s], "new"_ba);
    }

    void labelOnReplacedVersionIsReportedInNote_data() { addResponseRows(); }

    void labelOnReplacedVersionIsReportedInNote()
    {
        m_aws->put(m_db, "old", {{u"Labels"_s, QJsonArray{u"live"_s}}});
        before("PutParameter", [fault = faultOfRow()] { return fault; });
        const QString note = patch(m_db, "new").note;
        QVERIFY2(note.contains(u"“live”"_s) && note.contains("version 2"_L1), qPrintable(note));
    }

    void labelsOnOlderVersionsAreReportedInNote_data() { addResponseRows(); }

    void labelsOnOlderVersionsAreReportedInNote()
    {
        m_aws->put(m_db, "old", {{u"Labels"_s, QJsonArray{u"live"_s, u"eu"_s}}});
        // The labels are on different pages of the history.
        for (int version = 3; version < 60; ++version)
            m_aws->put(m_db, "old");
        m_aws->put(m_db, "old", {{u"Labels"_s, QJsonArray{u"canary"_s}}});
        m_aws->put(m_db, "old");
        before("PutParameter", [fault = faultOfRow()] { return fault; });
        QCOMPARE(patch(m_db, "new").note,
                 u"Applications that request “canary” will still receive version 60. Applications "
                 u"that request “live” or “eu” will still receive version 2. To give them the new "
                 u"value, move the label in AWS."_s);
        for (const QString &label : {u"a"_s, u"b"_s})
            m_aws->put(m_db, "old", {{u"Labels"_s, QJsonArray{label}}});
        const QString note = patch(m_db, "new").note;
        QVERIFY2(note.contains("version 60. Older versions have labels too."_L1), qPrintable(note));
    }

    void anExpirationPolicyIsNoted_data() { addResponseRows(); }

    void anExpirationPolicyIsNoted()
    {
        const auto setPolicy = [&](const QString &type, const QString &text) {
            const QJsonObject policy{{u"PolicyType"_s, type}, {u"PolicyText"_s, text}};
            m_aws->put(m_db, "old",
                       {{u"Tier"_s, u"Advanced"_s}, {u"Policies"_s, QJsonArray{policy}}});
            before("PutParameter", [fault = faultOfRow()] { return fault; });
        };
        const QString start = u"AWS will delete this parameter and all its versions "_s;
        setPolicy(u"Expiration"_s, uR"({"Attributes":{"Timestamp":"2040-05-01T10:00:00.000Z"}})"_s);
        QVERIFY(patch(m_db, "new").note.startsWith(start + u"at 2040-05-01T10:00:00Z."_s));
        setPolicy(u"Expiration"_s, u"unreadable"_s);
        QVERIFY(patch(m_db, "new").note.startsWith(start + u"when it expires."_s));
        // Only the latest version's policies apply.
        setPolicy(u"NoChangeNotification"_s, uR"({"Attributes":{"After":"20","Unit":"Days"}})"_s);
        const JobEnd end = patch(m_db, "new");
        QCOMPARE(end.status + end.note, u"succeeded"_s);
    }

    void writeWithLostResponseSucceedsEvenIfHistoryAccessIsDenied()
    {
        before("PutParameter", [this] {
            before("GetParameterHistory", [] { return AwsFault{.type = "AccessDeniedException"}; });
            return AwsFault{.kind = AwsFault::Kind::CutAfter};
        });
        const JobEnd end = patch(m_db, "new");
        QCOMPARE(outcomeOf(end), u"succeeded 1>2"_s);
        QVERIFY2(end.note.contains("labels"_L1), qPrintable(end.note));
    }

    void undoFailsIfOriginalVersionsAreUnavailable()
    {
        const JobEnd change = patch(m_db, "new");
        // Version 2 is then from a parameter that was recreated after the change.
        QVERIFY(undo(change, QDateTime::currentDateTimeUtc().addSecs(-3600)).wroteNothing);
        QVERIFY(undo({.versionBefore = u"live"_s, .versionAfter = u"2"_s}).wroteNothing);
        for (int version = 3; version <= 101; ++version)
            m_aws->put(m_db, "new");
        QVERIFY(undo(change).error.contains("100 versions"_L1));
        QCOMPARE(writes(), 1);
    }

    void discoveryAddsLeadingSlashAndReportsWrittenVersion()
    {
        m_aws->put(u"flat"_s, "old");
        const JobEnd change = patch(u"/flat"_s, "new");
        QCOMPARE(m_aws->calls("PutParameter").at(0).value(u"Name").toString(), u"flat"_s);
        QCOMPARE(discover({{u"scope"_s, u"/f"_s}}).error, QString());
        QCOMPARE(reportedNames(), QStringList{u"/flat"_s});
        const QJsonValue listed = m_fixture->plane.reports().back().value(u"items")[0];
        QCOMPARE(listed[u"version"].toString(), u"2"_s);
        QVERIFY(listed[u"version_created_at"].isString());
        QCOMPARE(listed[u"version_created_at"], change.secret[u"version_created_at"]);
        QVERIFY(discover({{u"scope"_s, u"shop/"_s}}).error.contains(u"“/shop/”"_s));
    }

    void aDiscoveryContinuesAfterEmptyPages()
    {
        for (int number = 0; number < 120; ++number)
            m_aws->put(u"/hr/p%1"_s.arg(number), "x");
        QCOMPARE(discover({{u"scope"_s, u"/shop/"_s}}).error, QString());
        QCOMPARE(reportedNames(), QStringList{m_db});
    }

    void tenThousandParametersAreDiscoveredUnderThrottling()
    {
        for (int number = 1; number < 10'000; ++number)
            m_aws->put(u"/shop/p%1"_s.arg(number), "x");
        // Two of every 20 calls, in a row.
        m_aws->intercept([calls = std::make_shared<int>(0)](const QByteArray &) {
            return ++*calls % 20 < 2 ? std::optional(AwsFault{.type = "ThrottlingException"})
                                     : std::nullopt;
        });
        QCOMPARE(discover().error, QString());
        const QStringList names = reportedNames();
        QCOMPARE(names.size(), 10'000);
        QCOMPARE(QSet<QString>(names.begin(), names.end()).size(), 10'000);
        // 200 pages, none of them fetched twice.
        QCOMPARE(std::ssize(m_aws->calls("DescribeParameters")), 223);
        for (const char *operation :
             {"GetParameter", "GetParameters", "GetParametersByPath", "GetParameterHistory"})
            QVERIFY2(m_aws->calls(operation).empty(), operation);
    }

    void plainSettingGetsNoNoteAboutEncryption()
    {
        const auto add = [&](const QString &name, const QByteArray &value) {
            m_aws->put(name, "old", {{u"Type"_s, u"String"_s}});
            const QUuid job =
                m_fixture->plane.addPatch(m_type, name, {{.key = u"value"_s, .value = value}});
            m_fixture->plane.addToPayload(job, u"plain_keys"_s, QJsonArray{u"DB"_s});
            return job;
        };
        const QUuid plain = add(m_db, "new");
        const QList<QUuid> hidden{add(u"/shop/other"_s, "new"),
                                  add(u"/url/db"_s, "postgres://shop:pass@db/shop"),
                                  add(u"/json/db"_s, R"({"PASSWORD":"x"})")};
        const JobEnd end = endOf(plain);
        QCOMPARE(outcomeOf(end) + end.note, u"succeeded 2>3"_s);
        for (const QUuid &job : hidden)
            QVERIFY(endOf(job).note.contains("unencrypted"_L1));
    }

    void plainValueHasTheParametersType()
    {
        m_aws->put(m_db, "a,b", {{u"Type"_s, u"StringList"_s}});
        const QUuid job =
            m_fixture->plane.addPatch(m_type, m_db, {{.key = u"value"_s, .value = "a,c"}});
        m_fixture->plane.addToPayload(job, u"plain_keys"_s, QJsonArray{u"DB"_s});
        const QJsonObject expected{{u"key_name"_s, u"value"_s},
                                   {u"text"_s, u"a,c"_s},
                                   {u"type"_s, u"unencrypted_string_list"_s}};
        QCOMPARE(endOf(job).secret.value("plain_values"_L1).toArray(), QJsonArray{expected});
    }
};

QTEST_GUILESS_MAIN(TestAgentParameters)
#include "tst_agent_parameters.moc"
