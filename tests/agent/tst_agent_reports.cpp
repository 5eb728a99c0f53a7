// sb-agent as a process with a store of each type: what it tells about stores and single secrets.
#include "tests/agent/agent_fixture.h"
#include "tests/support/fakes/aws_secrets_server.h"
#include "tests/support/fakes/kubernetes_server.h"
#include "tests/support/fakes/kv2_server.h"

#include <memory>

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryFile>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::test;

namespace {

/// Removes the time that files and Kubernetes report instead of a version's creation time.
QJsonObject withoutChangeTime(QJsonObject state)
{
    state.remove(u"updated_at_source");
    return state;
}

const QString shopDb = u"shop/db"_s;
const QString versionTime = u"version_created_at"_s;
const QJsonObject absent{{u"exists"_s, false}};

QJsonObject stateWith(const QString &version, const QStringList &keys,
                      const QString &form = u"keys"_s)
{
    return {{u"exists"_s, true},
            {u"version"_s, version},
            {u"form"_s, form},
            {u"keys"_s, QJsonArray::fromStringList(keys)}};
}

QByteArray plainValuesIn(const JobEnd &end)
{
    if (end.status != "succeeded"_L1)
        return end.error.toUtf8();
    return QJsonDocument(end.secret["plain_values"_L1].toArray()).toJson(QJsonDocument::Compact);
}

/// An agent with four empty stores without a name.
struct FourStores : AgentFixture
{
    FourStores()
    {
        const QByteArray text =
            "current-context: c\ncontexts: [{name: c, context: {cluster: k, user: u}}]\n"
            "clusters: [{name: k, cluster: {server: \"" +
            cluster.url().toString().toLatin1() +
            "\"}}]\nusers: [{name: u, user: {token: " + cluster.token() + "}}]\n";
        if (!kubeconfig.open() || kubeconfig.write(text) != text.size() || !kubeconfig.flush() ||
            !QDir(root.path()).mkdir(u"shop"_s))
            qFatal("cannot prepare the stores");
        variables.insert({{u"SB_VAULT_ADDR"_s, vault.url().toString()},
                          {u"SB_VAULT_TOKEN"_s, QString::fromLatin1(vault.token())},
                          {u"SB_AWS_REGION"_s, u"eu-central-1"_s},
                          {u"SB_AWS_ENDPOINT"_s, aws.url().toString()},
                          {u"AWS_ACCESS_KEY_ID"_s, AwsSecretsServer::accessKey()},
                          {u"AWS_SECRET_ACCESS_KEY"_s, u"a secret"_s},
                          {u"AWS_EC2_METADATA_DISABLED"_s, u"true"_s},
                          {u"SB_KUBERNETES_CONFIG"_s, kubeconfig.fileName()}});
    }

    /// Writes `shop/db` like another client.
    void put(const QString &type, const QStringList &keys)
    {
        QJsonObject object;
        QMap<QString, QByteArray> values;
        for (const QString &key : keys) {
            object.insert(key, u"canary-of-content"_s);
            values.insert(key, "canary-of-content");
        }
        const QByteArray json = QJsonDocument(object).toJson(QJsonDocument::Compact);
        if (type == "file"_L1)
            writeSecret(shopDb, json);
        else if (type == "vault"_L1)
            vault.put("kv/data/shop/db", json);
        else if (type == "aws-sm"_L1)
            aws.put(shopDb, json);
        else
            cluster.put(shopDb, values);
    }

    JobEnd run(const QUuid &job)
    {
        if (!agent)
            start();
        return endOf(job);
    }

    /// Runs the job with a list of plain keys. It stops the agent afterwards, which could otherwise
    /// claim the next job before that has its list.
    JobEnd runListing(const QUuid &job)
    {
        plane.addToPayload(job, u"plain_keys"_s, QJsonArray{u"LEVEL"_s, u"URL"_s, u"ABSENT"_s});
        agent = std::make_unique<AgentProcess>(variables, arguments);
        JobEnd end = endOf(job);
        agent.reset();
        return end;
    }

    QUuid addInspection(const QString &type, const QString &ref = shopDb,
                        const QJsonObject &config = {})
    {
        return plane.addJob(u"discover"_s, {{u"target_provider_type"_s, type},
                                            {u"target_provider_config"_s, config},
                                            {u"secret_ref"_s, ref}});
    }

    JobEnd inspect(const QString &type, const QString &ref = shopDb, const QJsonObject &config = {})
    {
        return run(addInspection(type, ref, config));
    }

    JobEnd patch(const QString &type, const QString &key, const QByteArray &value = "new",
                 const QJsonObject &config = {})
    {
        return run(plane.addPatch(type, shopDb, {{.key = key, .value = value}}, config));
    }

    /// `more` makes it a removal or an undo.
    JobEnd change(const QString &type, const QString &key, QJsonObject more)
    {
        more.insert(u"target_provider_type"_s, type);
        more.insert(u"target_secret_ref"_s, shopDb);
        more.insert(u"target_keys"_s, QJsonArray{key});
        return run(plane.addJob(u"patch"_s, more));
    }

    /// Returns the report of a full discovery.
    QJsonObject discover(const QString &type, const QJsonValue &scope = {})
    {
        const JobEnd end = run(
            plane.addJob(u"discover"_s, {{u"target_provider_type"_s, type}, {u"scope"_s, scope}}));
        return end.status == "succeeded"_L1 ? plane.reports().back() : QJsonObject();
    }

    QString listedVersion(const QString &type)
    {
        return discover(type).value(u"items"_s)[0][u"version"_s].toString();
    }

    /// Has the version and the time of the version that a discovery finds now.
    QJsonObject listedState(const QString &type, const QStringList &keys,
                            const QString &form = u"keys"_s)
    {
        const QJsonObject item = discover(type).value(u"items"_s)[0].toObject();
        QJsonObject state = stateWith(item.value(u"version"_s).toString(), keys, form);
        if (type == "vault"_L1 || type == "aws-sm"_L1)
            state.insert(versionTime, item.value(versionTime).toString(u"is missing"_s));
        return state;
    }

    /// The same after a write. AWS does not tell the time then.
    QJsonObject writtenState(const QString &type, const QStringList &keys)
    {
        QJsonObject state = listedState(type, keys);
        if (type == "aws-sm"_L1)
            state.remove(versionTime);
        return state;
    }

    QJsonObject lastBodyOf(QByteArrayView suffix)
    {
        QJsonObject body;
        for (const ScriptedRequest &request : plane.server().requests()) {
            if (request.target.endsWith(suffix))
                body = QJsonDocument::fromJson(request.body).object();
        }
        return body;
    }

    Kv2Server vault;
    AwsSecretsServer aws;
    KubernetesServer cluster;
    QTemporaryFile kubeconfig;
    QStringList arguments;
};

void addStoreTypes()
{
    QTest::addColumn<QString>("type");
    for (const char *type : {"file", "vault", "aws-sm", "kubernetes"})
        QTest::newRow(type) << QString::fromLatin1(type);
}

} // namespace

class TestAgentReports : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<FourStores> m_stores;

private Q_SLOTS:

    void init() { m_stores = std::make_unique<FourStores>(); }

    void cleanup()
    {
        m_stores->agent.reset();
        const auto requests = m_stores->plane.server().requests();
        m_stores.reset();
        for (const ScriptedRequest &request : requests) {
            QVERIFY(!request.body.contains("canary-of-content"));
            QVERIFY(request.body.size() < 1024 * 1024);
        }
    }

    void heartbeatsIncludeDefaultMountsAndAgentAbilities()
    {
        m_stores->variables[u"SB_VAULT_KV_MOUNT"_s] = u"team/kv/"_s;
        m_stores->start();
        QTRY_VERIFY(m_stores->plane.count("/claim") > 0 && m_stores->plane.count("/heartbeat") > 0);
        QJsonObject mounts;
        for (const QJsonValue store :
             m_stores->lastBodyOf("/heartbeat").value(u"stores"_s).toArray())
            mounts.insert(store[u"provider_type"_s].toString(), store[u"default_mount"_s]);
        QCOMPARE(mounts, (QJsonObject{{u"vault"_s, u"team/kv"_s}}));
        for (const char *call : {"/heartbeat", "/claim"}) {
            const QJsonArray abilities = m_stores->lastBodyOf(call).value(u"abilities"_s).toArray();
            QVERIFY(abilities.contains(u"inspect"_s) && abilities.contains(u"discover_unnamed"_s));
        }
    }

    void allJobsReportTheSameVersionAsListings_data() { addStoreTypes(); }

    /// Also for files, whose writes compare a digest.
    void allJobsReportTheSameVersionAsListings()
    {
        QFETCH(QString, type);
        m_stores->put(type, {u"A"_s, u"B"_s});
        const QJsonObject first = m_stores->listedState(type, {u"A"_s, u"B"_s});
        const JobEnd inspected = m_stores->inspect(type);
        QCOMPARE(inspected.status, u"succeeded"_s);
        QCOMPARE(withoutChangeTime(inspected.secret), first);
        QCOMPARE(m_stores->plane.reports().size(), std::size_t(1));
        QCOMPARE(withoutChangeTime(
                     m_stores->run(m_stores->plane.addRead(type, shopDb, {u"A"_s})).secret),
                 first);
        const JobEnd misspelt = m_stores->run(m_stores->plane.addRead(type, shopDb, {u"a"_s}));
        QCOMPARE(misspelt.status, u"failed"_s);
        QCOMPARE(withoutChangeTime(misspelt.secret), first);

        const JobEnd added = m_stores->patch(type, u"C"_s);
        QCOMPARE(withoutChangeTime(added.secretBefore), first);
        QCOMPARE(withoutChangeTime(added.secret),
                 m_stores->writtenState(type, {u"A"_s, u"B"_s, u"C"_s}));
        QCOMPARE(added.note, u"Added as new keys: “C”."_s);
        const QJsonObject second = m_stores->listedState(type, {u"A"_s, u"B"_s, u"C"_s});
        const JobEnd repeated = m_stores->patch(type, u"C"_s);
        QCOMPARE(withoutChangeTime(repeated.secretBefore), second);
        QCOMPARE(withoutChangeTime(repeated.secret), second);
        const JobEnd removed = m_stores->change(type, u"A"_s, {{u"remove"_s, QJsonArray{u"A"_s}}});
        QCOMPARE(withoutChangeTime(removed.secretBefore), second);
        QCOMPARE(withoutChangeTime(removed.secret), m_stores->writtenState(type, {u"B"_s, u"C"_s}));
        if (type != "vault"_L1 && type != "aws-sm"_L1)
            return;
        const QJsonObject third = m_stores->listedState(type, {u"B"_s, u"C"_s});
        const JobEnd undone = m_stores->change(
            type, u"A"_s, {{u"undo"_s, QJsonObject{{u"version_before"_s, removed.versionBefore}}}});
        QCOMPARE(undone.secretBefore, third);
        QCOMPARE(undone.secret, m_stores->writtenState(type, {u"B"_s, u"C"_s, u"A"_s}));
    }

    void jobsReportMissingSecretAsAbsent_data() { addStoreTypes(); }

    void jobsReportMissingSecretAsAbsent()
    {
        QFETCH(QString, type);
        QCOMPARE(m_stores->discover(type), (QJsonObject{{u"cluster_name"_s, u""_s},
                                                        {u"provider_type"_s, type},
                                                        {u"items"_s, QJsonArray()}}));
        const JobEnd inspected = m_stores->inspect(type);
        QCOMPARE(inspected.status, u"succeeded"_s);
        QCOMPARE(inspected.secret, absent);
        for (const JobEnd &end :
             {m_stores->run(m_stores->plane.addRead(type, shopDb, {})),
              m_stores->change(type, u"A"_s, {{u"remove"_s, QJsonArray{u"A"_s}}})}) {
            QCOMPARE(end.status, u"failed"_s);
            QCOMPARE(end.secret, absent);
        }
        const JobEnd created = m_stores->patch(type, u"A"_s);
        QCOMPARE(created.secretBefore, absent);
        QCOMPARE(created.secret, m_stores->writtenState(type, {u"A"_s}));
    }

    void secretIsNotCreatedIfServerRejectsWrite_data() { addStoreTypes(); }

    void secretIsNotCreatedIfServerRejectsWrite()
    {
        QFETCH(QString, type);
        m_stores->plane.intercept([](const ScriptedRequest &request) {
            return request.target.endsWith("/write") && request.body.contains(R"("exists":false)")
                       ? std::optional(ScriptedResponse{
                             .status = 409, .body = R"({"error":"wrong_state","message":"Gone."})"})
                       : std::nullopt;
        });
        const JobEnd end = m_stores->patch(type, u"A"_s);
        QCOMPARE(end.error, u"Gone."_s);
        QVERIFY(end.wroteNothing);
        QCOMPARE(end.secret, absent);
        QCOMPARE(m_stores->inspect(type).secret, absent);
    }

    void reclaimedPatchReportsItsOwnVersionInsteadOfLatest()
    {
        m_stores->put(u"vault"_s, {u"A"_s});
        m_stores->vault.put("kv/data/shop/db", R"({"A":"new"})");
        m_stores->put(u"vault"_s, {u"B"_s});
        const QUuid job =
            m_stores->plane.addPatch(u"vault"_s, shopDb, {{.key = u"A"_s, .value = "new"}});
        m_stores->plane.setRecord(job, {{u"version"_s, u"1"_s}});
        QCOMPARE(m_stores->run(job).secret,
                 (QJsonObject{{u"exists"_s, true}, {u"version"_s, u"2"_s}}));
    }

    void singleValueAwsSecretsAreReportedAsTextOrBinary()
    {
        const QString aws = u"aws-sm"_s;
        const QStringList only{u"value"_s};
        m_stores->aws.putBytes(shopDb, "\xfe\xed");
        QCOMPARE(m_stores->inspect(aws).secret, m_stores->listedState(aws, only, u"binary"_s));
        m_stores->aws.put(shopDb, "canary-of-content");
        const QJsonObject text = m_stores->listedState(aws, only, u"text"_s);
        QCOMPARE(m_stores->inspect(aws).secret, text);
        // The keys are those of a read, which does not take a JSON object for one value.
        const QJsonObject whole{{u"wholeValue"_s, true}};
        const JobEnd file = m_stores->patch(aws, u"value"_s, R"({"id":1})", whole);
        QCOMPARE(file.secretBefore, text);
        QCOMPARE(file.secret, m_stores->writtenState(aws, {u"id"_s}));
        const QJsonObject object = m_stores->listedState(aws, {u"id"_s});
        QCOMPARE(m_stores->patch(aws, u"value"_s, "plain", whole).secretBefore, object);
    }

    /// The server would take a difference for a change outside.
    void inspectionAndDiscoveryHandleEmptyAndUnsupportedSecrets()
    {
        m_stores->aws.createEmpty(shopDb);
        QCOMPARE(m_stores->discover(u"aws-sm"_s).value(u"items"_s).toArray().size(), 1);
        const QJsonObject empty{{u"exists"_s, true}, {u"keys"_s, QJsonArray()}};
        QCOMPARE(m_stores->inspect(u"aws-sm"_s).secret, empty);
        QCOMPARE(m_stores->patch(u"aws-sm"_s, u"A"_s).secretBefore, empty);

        m_stores->cluster.put(shopDb, {{u"release"_s, "x"}},
                              {{u"type"_s, u"helm.sh/release.v1"_s}});
        const JobEnd release = m_stores->inspect(u"kubernetes"_s);
        QCOMPARE(release.status, u"succeeded"_s);
        QCOMPARE(release.secret, QJsonObject());

        const QString deep = u"d/"_s.repeated(33);
        QVERIFY(QDir(m_stores->root.path()).mkpath(deep));
        for (const QString &ref :
             {u".env"_s, u"a\u200Cb"_s, u"."_s, u"shop/"_s, QString(deep + u'x')})
            m_stores->writeSecret(ref, "{}");
        const QJsonObject files = m_stores->discover(u"file"_s);
        QStringList refs;
        for (const QJsonValue item : files.value(u"items"_s).toArray())
            refs.append(item[u"secret_ref"_s].toString());
        refs.sort();
        QCOMPARE(refs, (QStringList{u".env"_s, u"a\u200Cb"_s}));
        QStringList leftOut = files.value(u"not_listed"_s).toVariant().toStringList();
        leftOut.sort();
        QCOMPARE(leftOut, (QStringList{u"..json"_s, deep, u"shop/.json"_s}));
        m_stores->vault.put("kv/data/" + deep.toLatin1() + 'x', "{}");
        QCOMPARE(m_stores->discover(u"vault"_s).value(u"not_listed"_s).toArray(), QJsonArray{deep});
    }

    void everyJobReportsOnlyListedValues_data() { addStoreTypes(); }

    void everyJobReportsOnlyListedValues()
    {
        QFETCH(const QString, type);
        m_stores->put(type, {u"HIDDEN"_s});
        const auto patched = m_stores->runListing(m_stores->plane.addPatch(
            type, shopDb,
            {{.key = u"LEVEL"_s, .value = "info"},
             {.key = u"URL"_s, .value = "pg://app:canary-of-content@db"}}));
        const QByteArray expected = R"([{"key_name":"LEVEL","text":"info","type":"string"},)"
                                    R"({"key_name":"URL"}])";
        QCOMPARE(plainValuesIn(patched), expected);
        const JobEnd again = m_stores->runListing(
            m_stores->plane.addPatch(type, shopDb, {{.key = u"OTHER"_s, .value = "x"}}));
        QCOMPARE(plainValuesIn(again), expected);
        QVERIFY(!again.secretBefore.contains("plain_values"_L1));
        QCOMPARE(plainValuesIn(
                     m_stores->runListing(m_stores->plane.addRead(type, shopDb, {u"OTHER"_s}))),
                 expected);
        QCOMPARE(plainValuesIn(m_stores->runListing(m_stores->addInspection(type))), expected);
        QVERIFY(!m_stores->inspect(type).secret.contains("plain_values"_L1));
    }

    void plainValuesKeepTypesAndMatchSingleValuesByName()
    {
        const auto reportedFor = [&](const QString &ref, const QByteArray &content) {
            m_stores->aws.put(ref, content);
            return plainValuesIn(m_stores->runListing(m_stores->addInspection(u"aws-sm"_s, ref)));
        };
        QCOMPARE(reportedFor(shopDb, R"({"LEVEL": 1.50, "URL": [1, "a"], "level": "x"})"),
                 R"([{"key_name":"LEVEL","text":"1.50","type":"number"},)"
                 R"({"key_name":"URL","text":"[1,\"a\"]","type":"array"}])");
        QCOMPARE(reportedFor(u"shop/level"_s, "info"),
                 R"([{"key_name":"value","text":"info","type":"string"}])");
        QCOMPARE(reportedFor(u"level/token"_s, "canary-of-content"), "[]");
        QCOMPARE(reportedFor(u"shop/level"_s, R"({"value": "canary-of-content"})"), "[]");
        QCOMPARE(reportedFor(u"shop/level"_s, R"({"TOKEN": "canary-of-content",})"),
                 R"([{"key_name":"value"}])");
    }

    void noPlainValuesAreSentWithoutKeyNames()
    {
        m_stores->variables[u"SB_REPORT_KEY_NAMES"_s] = u"false"_s;
        m_stores->put(u"file"_s, {u"LEVEL"_s});
        const JobEnd end = m_stores->runListing(
            m_stores->plane.addPatch(u"file"_s, shopDb, {{.key = u"URL"_s, .value = "x"}}));
        QCOMPARE(end.status, u"succeeded"_s);
        QCOMPARE(plainValuesIn(end), "[]");
    }

    /// The scripted server asks for the values regardless of the lock file.
    void lockFileMustAllowUnsignedReadsOfPlainValues()
    {
        const QTemporaryDir folder;
        QFile lock(folder.filePath(u"lock.yaml"_s));
        const auto allow = [&](const QByteArray &jobs) {
            const QByteArray text = "places: [{provider_type: file, unsigned: [" + jobs +
                                    "]}, {provider_type: aws-sm, unsigned: [" + jobs + "]}]\n";
            const bool isWritten = lock.open(QIODevice::WriteOnly) &&
                                   lock.write(text) == text.size() &&
                                   lock.setPermissions(QFile::ReadOwner | QFile::WriteOwner);
            lock.close();
            return isWritten;
        };
        QVERIFY(allow("patch"));
        m_stores->writeSecret(shopDb, R"({"LEVEL": "canary-of-content"})");
        m_stores->arguments = {u"--lock"_s, lock.fileName()};
        const QString file = u"file"_s;
        QCOMPARE(plainValuesIn(m_stores->runListing(m_stores->addInspection(file))),
                 R"([{"key_name":"LEVEL"}])");
        QCOMPARE(plainValuesIn(m_stores->runListing(
                     m_stores->plane.addPatch(file, shopDb, {{.key = u"URL"_s, .value = "x"}}))),
                 R"([{"key_name":"LEVEL"},{"key_name":"URL"}])");
        // The server may still have values from when the file allowed reads.
        const QString aws = u"aws-sm"_s;
        m_stores->aws.put(shopDb, R"({"LEVEL": "canary-of-content"})");
        const QString version =
            m_stores->runListing(m_stores->addInspection(aws)).secret["version"_L1].toString();
        QVERIFY(!version.isEmpty());
        const auto inspectKnownVersion = [&] {
            const QUuid job = m_stores->addInspection(aws);
            m_stores->plane.addToPayload(job, u"known_version"_s, version);
            return plainValuesIn(m_stores->runListing(job));
        };
        QCOMPARE(inspectKnownVersion(), R"([{"key_name":"LEVEL"}])");

        QVERIFY(allow("read"));
        QCOMPARE(inspectKnownVersion(), "[]");
        m_stores->writeSecret(shopDb, R"({"LEVEL": "info"})");
        QCOMPARE(plainValuesIn(m_stores->runListing(m_stores->addInspection(file))),
                 R"([{"key_name":"LEVEL","text":"info","type":"string"}])");
    }

    /// A read would make the secret look used in AWS.
    void inspectionSkipsReadingUnchangedVersionInAwsButNotInVault()
    {
        const auto inspect = [&](const QString &type, const QString &known) {
            const QUuid job =
                m_stores->plane.addJob(u"discover"_s, {{u"target_provider_type"_s, type},
                                                       {u"secret_ref"_s, shopDb},
                                                       {u"known_version"_s, known}});
            return m_stores->run(job).secret;
        };
        const QString aws = u"aws-sm"_s;
        m_stores->put(aws, {u"A"_s});
        const QString known = m_stores->listedVersion(aws);
        QCOMPARE(inspect(aws, known), (QJsonObject{{u"exists"_s, true}, {u"version"_s, known}}));
        QCOMPARE(m_stores->aws.count("GetSecretValue"), 0);
        m_stores->put(aws, {u"B"_s});
        QCOMPARE(inspect(aws, known), m_stores->listedState(aws, {u"B"_s}));
        // A secret that is created again has the same number.
        m_stores->put(u"vault"_s, {u"A"_s});
        QCOMPARE(inspect(u"vault"_s, u"1"_s), m_stores->listedState(u"vault"_s, {u"A"_s}));
    }

    void fullDiscoveriesReadNoValues()
    {
        for (const QString &type : {u"vault"_s, u"aws-sm"_s, u"kubernetes"_s}) {
            m_stores->put(type, {u"A"_s});
            QVERIFY(!m_stores->listedVersion(type).isEmpty());
        }
        QVERIFY(m_stores->vault.requests("/data/").empty());
        QCOMPARE(m_stores->aws.count("GetSecretValue"), 0);
        for (const ScriptedRequest &request : m_stores->cluster.requests())
            QVERIFY(request.target == "/api" ||
                    request.header("accept").contains("as=PartialObjectMetadataList"));
    }

    void listingIncludesClaimIdAndListedNamespaces()
    {
        m_stores->variables[u"SB_KUBERNETES_NAMESPACES"_s] = u"shop,hr"_s;
        QCOMPARE(m_stores->discover(u"kubernetes"_s).value(u"listed_only"_s).toArray(),
                 (QJsonArray{u"shop/"_s, u"hr/"_s}));
        // The agent has listed all of this scope.
        const QJsonObject other = m_stores->discover(u"kubernetes"_s, u"other/"_s);
        QVERIFY(other.contains(u"items"_s) && !other.contains(u"listed_only"_s));
        for (const ScriptedRequest &request : m_stores->plane.server().requests())
            QVERIFY(!request.target.endsWith("/bulk") || !request.header("x-claim-id").isEmpty());
    }

    void anInconclusiveVaultResponseFailsTheInspection_data()
    {
        QTest::addColumn<int>("status");
        QTest::addColumn<QByteArray>("body");
        QTest::addColumn<QString>("cause");
        QTest::newRow("sealed") << 503 << R"({"errors":["Vault is sealed"]})"_ba << u"sealed"_s;
        QTest::newRow("forbidden")
            << 403 << R"({"errors":["permission denied"]})"_ba << u"capability"_s;
        QTest::newRow("mount gone")
            << 404 << R"({"errors":["no handler for route"]})"_ba << u"This mount does not exist"_s;
        QTest::newRow("namespace gone")
            << 404 << R"({"errors":["namespace not found"]})"_ba << u"404"_s;
        QTest::newRow("only its proxy is left")
            << 404 << "default backend - 404"_ba << u"does not appear to come from Vault"_s;
    }

    void anInconclusiveVaultResponseFailsTheInspection()
    {
        QFETCH(int, status);
        QFETCH(QByteArray, body);
        QFETCH(QString, cause);
        // The agent has checked the mount by now.
        QCOMPARE(m_stores->inspect(u"vault"_s).secret, absent);
        m_stores->vault.intercept([status, body](const ScriptedRequest &request) {
            return request.target.startsWith("/v1/kv/")
                       ? std::optional(ScriptedResponse{.status = status, .body = body})
                       : std::nullopt;
        });
        const JobEnd end = m_stores->inspect(u"vault"_s);
        QCOMPARE(end.status, u"failed"_s);
        QVERIFY2(end.error.contains(cause), qPrintable(end.error));
        QCOMPARE(end.secret, QJsonObject());
        // Nor is the store listed as empty.
        const QUuid job =
            m_stores->plane.addJob(u"discover"_s, {{u"target_provider_type"_s, u"vault"_s}});
        QTRY_VERIFY(m_stores->plane.endOf(job) || !m_stores->plane.storeTroubles().isEmpty());
        QVERIFY(m_stores->plane.reports().empty());
    }

    void inspectionsHaveSameRestrictionsAsReads()
    {
        const auto fails = [](const JobEnd &end, const QString &cause) {
            return end.status == "failed"_L1 && end.error.contains(cause) && end.secret.isEmpty();
        };
        m_stores->put(u"vault"_s, {u"A"_s});
        m_stores->variables[u"SB_VAULT_KV_PREFIX"_s] = u"team"_s;
        QCOMPARE(m_stores->inspect(u"vault"_s).secret, absent);
        QVERIFY(fails(m_stores->inspect(u"vault"_s, u"../shop/db"_s), u"“..”"_s));
        QVERIFY(
            fails(m_stores->inspect(u"vault"_s, shopDb, {{u"address"_s, u"x"_s}}), u"option"_s));
        QVERIFY(fails(m_stores->inspect(u"file"_s, u"../x"_s), u"“..”"_s));
        QVERIFY(fails(m_stores->inspect(u"file"_s, u""_s), u"secret_ref"_s));
        m_stores->cluster.deny(u"shop"_s);
        QVERIFY(fails(m_stores->inspect(u"kubernetes"_s), u"does not allow the agent"_s));
        m_stores->aws.intercept([](const QByteArray &) {
            return std::optional(AwsFault{.type = "AccessDeniedException"});
        });
        QVERIFY(fails(m_stores->inspect(u"aws-sm"_s), u"denied the agent"_s));
        QVERIFY(QDir(m_stores->root.path()).removeRecursively());
        QVERIFY(fails(m_stores->inspect(u"file"_s), u"SB_FILE_ROOT"_s));
    }

    void patchSucceedsWithManyOrUnusualKeyNames_data()
    {
        QTest::addColumn<QStringList>("keys");
        // -1: no names are reported.
        QTest::addColumn<int>("reportedKeyCount");
        QTest::addColumn<int>("blank");
        const auto numbered = [](int count, const QString &start) {
            QStringList keys{u"A"_s};
            while (keys.size() < count)
                keys.append(start + QString::number(keys.size()));
            return keys;
        };
        QTest::newRow("1,000") << numbered(1000, u"K"_s) << 1000 << 0;
        QTest::newRow("1,001") << numbered(1001, u"K"_s) << -1 << 0;
        QTest::newRow("long names") << numbered(1000, u"語"_s.repeated(250)) << -1 << 0;
        QTest::newRow("odd names")
            << QStringList{u"A"_s, u"a\0b"_s, u"a\nb"_s, u""_s, u"x"_s.repeated(600), u"ü \"🔑\""_s}
            << 6 << 4;
    }

    void patchSucceedsWithManyOrUnusualKeyNames()
    {
        QFETCH(QStringList, keys);
        QFETCH(int, reportedKeyCount);
        QFETCH(int, blank);
        m_stores->put(u"file"_s, keys);
        const JobEnd end = m_stores->patch(u"file"_s, u"A"_s);
        QCOMPARE(end.status, u"succeeded"_s);
        for (const QJsonObject &state : {end.secretBefore, end.secret}) {
            QVERIFY(state.value(u"exists"_s).toBool());
            const QStringList names = state.value(u"keys"_s).toVariant().toStringList();
            QCOMPARE(state.contains(u"keys"_s) ? names.size() : -1, reportedKeyCount);
            QCOMPARE(names.count(QString()), blank);
        }
    }

    void unparsableFileIsReportedWithoutKeys()
    {
        for (const QByteArray &content : {"canary-of-content"_ba, R"({"\udc00":"x"})"_ba}) {
            m_stores->writeSecret(shopDb, content);
            QCOMPARE(withoutChangeTime(m_stores->inspect(u"file"_s).secret),
                     (QJsonObject{{u"exists"_s, true},
                                  {u"version"_s, m_stores->listedVersion(u"file"_s)}}));
        }
    }

    void rejectedCompletionIsResentWithoutKeyNames_data()
    {
        QTest::addColumn<int>("status");
        for (const int status : {200, 403, 404})
            QTest::addRow("%d", status) << status;
    }

    void rejectedCompletionIsResentWithoutKeyNames()
    {
        QFETCH(int, status);
        m_stores->put(u"file"_s, {u"A"_s});
        m_stores->plane.intercept([status](const ScriptedRequest &request) {
            return request.body.contains(R"("keys":[)")
                       ? std::optional(ScriptedResponse{.status = status,
                                                        .headers = {{"Content-Type", "text/html"}}})
                       : std::nullopt;
        });
        const JobEnd end = m_stores->patch(u"file"_s, u"A"_s);
        QCOMPARE(end.status, u"succeeded"_s);
        QCOMPARE(end.secret.value(u"version"_s).toString(), end.versionAfter);
    }

    void keyNameReportingCanBeDisabled()
    {
        m_stores->variables[u"SB_REPORT_KEY_NAMES"_s] = u"false"_s;
        m_stores->put(u"vault"_s, {u"A"_s, u"UNTOLD"_s});
        const JobEnd inspected = m_stores->inspect(u"vault"_s);
        QVERIFY2(inspected.error.contains(u"SB_REPORT_KEY_NAMES"_s), qPrintable(inspected.error));
        QVERIFY(m_stores->vault.requests("/data/").empty());
        QCOMPARE(m_stores->patch(u"vault"_s, u"A"_s).secret,
                 (QJsonObject{{u"exists"_s, true},
                              {u"version"_s, u"2"_s},
                              {versionTime, u"2026-05-30T10:11:12.1Z"_s},
                              {u"form"_s, u"keys"_s}}));
        QCOMPARE(m_stores->run(m_stores->plane.addRead(u"vault"_s, shopDb, {u"A"_s})).status,
                 u"succeeded"_s);
        for (const ScriptedRequest &request : m_stores->plane.server().requests())
            QVERIFY(!request.body.contains("UNTOLD") && !request.body.contains("inspect") &&
                    !request.body.contains("unchanged_keys"));
    }

    void patchReportsKeysThatAlreadyHadRequestedValue_data() { addStoreTypes(); }

    void patchReportsKeysThatAlreadyHadRequestedValue()
    {
        QFETCH(QString, type);
        const auto unchangedAfter = [&](const QByteArray &valueOfB) {
            m_stores->run(m_stores->plane.addPatch(
                type, shopDb,
                {{.key = u"A"_s, .value = "same"}, {.key = u"B"_s, .value = valueOfB}}));
            return m_stores->lastBodyOf("/complete").value(u"unchanged_keys"_s);
        };
        QCOMPARE(unchangedAfter("old"), QJsonValue(QJsonArray()));
        QCOMPARE(unchangedAfter("new"), QJsonValue(QJsonArray{u"A"_s}));
        QCOMPARE(unchangedAfter("new"), QJsonValue(QJsonArray{u"A"_s, u"B"_s}));
    }

    void wholeValuePatchReportsUnchangedJsonKeys()
    {
        const auto unchangedAfter = [&](const QByteArray &value) {
            m_stores->patch(u"aws-sm"_s, u"value"_s, value, {{u"wholeValue"_s, true}});
            return m_stores->lastBodyOf("/complete").value(u"unchanged_keys"_s);
        };
        m_stores->aws.put(shopDb, "{\"A\":1,\"B\":2}");
        QCOMPARE(unchangedAfter("{\"B\":3,\"A\":1}"), QJsonValue(QJsonArray{u"A"_s}));
        QCOMPARE(unchangedAfter("plain"), QJsonValue(QJsonArray()));
        QCOMPARE(unchangedAfter("plain"), QJsonValue(QJsonArray{u"value"_s}));
    }
};

QTEST_GUILESS_MAIN(TestAgentReports)
#include "tst_agent_reports.moc"
