// Crosses every form of a value with every pair of store types and every state of the destination.
// The judge is what an application reads from the store: a value arrives as it was, or sbctl has
// warned that the store can't hold it that way, or nothing is written.
#include "shared/api/provider_types.h"
#include "tests/cli/sbctl_fixture.h"
#include "tests/cli/text_checks.h"
#include "tests/support/fakes/aws_parameters_server.h"
#include "tests/support/fakes/aws_secrets_server.h"
#include "tests/support/fakes/azure_vault_server.h"
#include "tests/support/fakes/google_secrets_server.h"
#include "tests/support/fakes/kubernetes_server.h"
#include "tests/support/fakes/kv2_server.h"
#include "tests/support/programs/agent_process.h"
#include "tests/support/sample.h"
#include "tests/support/services/postgres_fixture.h"

#include <list>

#include <QJsonArray>
#include <QJsonObject>

using namespace Qt::StringLiterals;
using namespace sb::test;

namespace {

const QString aws = u"aws-sm"_s;
const QString azure = u"azure-kv"_s;
const QString google = u"gcp-sm"_s;
const QString kubernetes = u"kubernetes"_s;
const QString parameters = u"aws-params"_s;

QStringList servedTypes()
{
    QStringList types = sb::api::providerTypeNames();
    types.removeIf([](const QString &type) {
        const auto &facts = sb::api::factsOf(type);
        return facts.agentSetting.isEmpty() || facts.createsDatabaseUsers;
    });
    return types;
}

struct Content
{
    QString name = {};
    /// Empty: there is no secret.
    QByteArray bytes = {};
    /// The types of stores that can have it. Empty: all.
    QStringList types = {};
    bool isBinary = false;

    [[nodiscard]] bool fits(const QString &type) const
    {
        return types.isEmpty() || types.contains(type);
    }

    [[nodiscard]] bool takesKeys() const { return bytes.isEmpty() || bytes.startsWith('{'); }
};

/// Kubernetes gets each value as its text, in Latin-1.
const std::vector<Content> sources{
    {u"keys"_s,
     R"({"TEXT":"a b\n","EMPTY":"","NUMBER":5432,"DIGITS":"5432","FLAG":false,"NULL":null,"LIST":[1],"OBJECT":{"a":1}})"},
    {u"key-value"_s, R"({"value":"abc"})"},
    {u"key-bytes"_s, R"({"value":"\u00ff\u0001"})", {kubernetes}},
    {u"text"_s, "abc", {aws, azure, google, parameters}},
    {u"bytes"_s, "\xff\x01", {aws, google}, true},
    {u"text-as-bytes"_s, "abc", {aws}, true}};

const std::vector<Content> destinations{
    {u"new"_s},
    {u"keys"_s, R"({"STAYS":1,"TEXT":1,"NUMBER":"1","DIGITS":1,"FLAG":true,"NULL":"x","LIST":[]})"},
    {u"text"_s, "old", {aws, azure, google, parameters}},
    {u"bytes"_s, "\xfe\x02", {aws, google}, true}};

struct Crossing
{
    QString from = {};
    Content source = {};
    QString to = {};
    Content destination = {};

    [[nodiscard]] QString name() const
    {
        return QStringList{from, source.name, u"to"_s, to, destination.name}.join(u'-');
    }
};

std::vector<Crossing> crossings()
{
    std::vector<Crossing> all;
    for (const QString &from : servedTypes()) {
        for (const QString &to : servedTypes()) {
            for (const Content &source : sources) {
                for (const Content &destination : destinations) {
                    if (source.fits(from) && destination.fits(to))
                        all.push_back({from, source, to, destination});
                }
            }
        }
    }
    return all;
}

QString pathIn(const QString &type, const QString &name)
{
    if (type == parameters)
        return u"/shop/"_s + name;
    return type == kubernetes ? QString(u"shop/"_s + name) : name;
}

void writeFile(const QString &path, const QByteArray &bytes)
{
    QFile file(path);
    if (!file.open(QIODevice::WriteOnly) || file.write(bytes) != bytes.size() ||
        !file.setPermissions(QFile::ReadOwner | QFile::WriteOwner))
        qFatal("cannot write %s", qPrintable(path));
}

/// One store of each type.
class Stores
{
public:
    [[nodiscard]] std::map<QString, QString> settings(const QString &type) const
    {
        if (type == azure)
            return m_azure.settings();
        if (type == google)
            return m_google.settings();
        if (type == parameters)
            return m_parameters.settings();
        if (type == aws)
            return {{u"SB_AWS_REGION"_s, u"eu-central-1"_s},
                    {u"SB_AWS_ENDPOINT"_s, m_aws.url().toString()},
                    {u"AWS_ACCESS_KEY_ID"_s, AwsSecretsServer::accessKey()},
                    {u"AWS_SECRET_ACCESS_KEY"_s, u"secret"_s},
                    {u"AWS_EC2_METADATA_DISABLED"_s, u"true"_s}};
        if (type == u"vault")
            return {{u"SB_VAULT_ADDR"_s, m_vault.url().toString()},
                    {u"SB_VAULT_TOKEN"_s, QString::fromLatin1(m_vault.token())}};
        if (type == u"file")
            return {{u"SB_FILE_ROOT"_s, m_files.path()}};
        const QString config = m_files.filePath(u"kubeconfig"_s);
        writeFile(config,
                  "current-context: c\ncontexts: [{name: c, context: {cluster: k, user: u}}]\n"
                  "clusters: [{name: k, cluster: {server: \"" +
                      m_cluster.url().toEncoded() +
                      "\"}}]\nusers: [{name: u, user: {token: " + m_cluster.token() + "}}]\n");
        return {{u"SB_KUBERNETES_CONFIG"_s, config}};
    }

    void put(const QString &type, const QString &name, const Content &content)
    {
        if (type == azure)
            m_azure.put(name, content.bytes);
        else if (type == google)
            m_google.put(name, content.bytes);
        else if (type == parameters)
            m_parameters.put(pathIn(type, name), content.bytes);
        else if (type == aws && content.isBinary)
            m_aws.putBytes(name, content.bytes);
        else if (type == aws)
            m_aws.put(name, content.bytes);
        else if (type == u"vault")
            m_vault.put("kv/data/" + name.toUtf8(), content.bytes);
        else if (type == u"file")
            writeFile(m_files.filePath(name + u".json"_s), content.bytes);
        else
            m_cluster.put(pathIn(type, name),
                          textsOf(QJsonDocument::fromJson(content.bytes).object()));
    }

    /// Returns the keys of a secret. One that is one value has it under the empty name.
    [[nodiscard]] QJsonObject read(const QString &type, const QString &name) const
    {
        if (type == kubernetes) {
            QJsonObject keys;
            const auto values = m_cluster.values(pathIn(type, name));
            for (auto value = values.begin(); value != values.end(); ++value)
                keys.insert(value.key(), QString::fromLatin1(*value));
            return keys;
        }
        const QByteArray bytes = bytesOf(type, name);
        return bytes.isEmpty() || bytes.startsWith('{')
                   ? QJsonDocument::fromJson(bytes).object()
                   : QJsonObject{{u""_s, QString::fromLatin1(bytes)}};
    }

    [[nodiscard]] bool isSecretBinary(const QString &name) const { return m_aws.isBinary(name); }

    [[nodiscard]] AwsParametersServer &parameterStore() { return m_parameters; }

    static QMap<QString, QByteArray> textsOf(const QJsonObject &keys)
    {
        QMap<QString, QByteArray> texts;
        for (const QString &key : keys.keys()) {
            QJsonArray list;
            list.append(keys[key]);
            texts[key] =
                keys[key].isString()
                    ? keys[key].toString().toLatin1()
                    : QJsonDocument(list).toJson(QJsonDocument::Compact).sliced(1).chopped(1);
        }
        return texts;
    }

    [[nodiscard]] QByteArray bytesOf(const QString &type, const QString &name) const
    {
        if (type == azure)
            return m_azure.content(name);
        if (type == google)
            return m_google.content(name);
        if (type == parameters)
            return m_parameters.content(pathIn(type, name));
        if (type == aws)
            return m_aws.content(name);
        if (type == u"vault")
            return m_vault.content("kv/data/" + name.toUtf8());
        QFile file(m_files.filePath(name + u".json"_s));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

private:
    QTemporaryDir m_files;
    Kv2Server m_vault;
    AwsSecretsServer m_aws;
    AwsParametersServer m_parameters;
    AzureVaultServer m_azure;
    GoogleSecretsServer m_google;
    KubernetesServer m_cluster;
};

bool warnsOf(const SbctlRun &run, const QString &key)
{
    return run.ending().contains(
        QRegularExpression(u"Warning: .*“%1”"_s.arg(key.isEmpty() ? u"value"_s : key)));
}

} // namespace

class TestSbctlCopyForms : public QObject
{
    Q_OBJECT

    const std::vector<Crossing> m_crossings = sampleOf(crossings());
    std::unique_ptr<Stores> m_stores;
    std::unique_ptr<SbctlFixture> m_fixture;
    std::list<AgentProcess> m_agents;

    SbctlRun admin(const QString &line) { return m_fixture->runLine(u"admin"_s, line); }

    QString value(const QByteArray &query)
    {
        return sqlValue(m_fixture->programs.databaseUrl(), query);
    }

    void startAgent(const QString &type)
    {
        const QString identity = m_fixture->runtimeDirectory(type) + u"/identity"_s;
        VERIFY_MATCH(admin(u"agent create %1 --provider %1 --store my-%1 --identity-file %2"_s.arg(
                               type, identity))
                         .ending(),
                     u"^0 "_s);
        auto settings = m_stores->settings(type);
        settings.insert({{u"SB_CP_ENDPOINT"_s, m_fixture->server},
                         {u"SB_INSECURE_TRANSPORT"_s, u"true"_s},
                         {u"SB_IDENTITY_FILE"_s, identity},
                         {u"SB_LOCAL_ADDR"_s, u"127.0.0.1:0"_s},
                         {u"SB_CLAIM_INTERVAL"_s, u"100ms"_s},
                         {u"SB_CLUSTER_NAME"_s, u"my-"_s + type}});
        AgentProcess &agent = m_agents.emplace_back(settings);
        QVERIFY2(!agent.probes().isEmpty(), agent.output().constData());
    }

    SbctlRun copy(const Crossing &crossing, const QString &options = {})
    {
        return admin(u"copy my-%1:%2 my-%3:%4 --reason move --yes -o json %5"_s.arg(
            crossing.from, pathIn(crossing.from, crossing.source.name), crossing.to,
            pathIn(crossing.to, crossing.name()), options));
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_stores = std::make_unique<Stores>();
        m_fixture = std::make_unique<SbctlFixture>(
            ProgramFixture::Environment{{u"SB_RATE_LIMIT"_s, u"0"_s}});
        m_fixture->login(u"admin"_s);
        runSql(m_fixture->programs.databaseUrl(),
               "UPDATE workflow_definitions SET min_approvers = 0");
        for (const Crossing &crossing : m_crossings) {
            if (!crossing.destination.bytes.isEmpty())
                m_stores->put(crossing.to, crossing.name(), crossing.destination);
        }
        const QStringList types = servedTypes();
        for (const QString &type : types) {
            for (const Content &source : sources) {
                if (source.fits(type))
                    m_stores->put(type, source.name, source);
            }
            startAgent(type);
        }
        QTRY_COMPARE(value("SELECT count(*) FROM stores").toLongLong(), types.size());
        for (const QString &type : types)
            VERIFY_MATCH(admin(u"job discover %1 --store my-%1 --wait"_s.arg(type)).ending(),
                         u"^0 "_s);
    }

    void cleanupTestCase()
    {
        m_agents.clear();
        m_fixture.reset();
        m_stores.reset();
    }

    void copyAsWholeValueWarnsThatExistingKeysAreLost()
    {
        for (const QString &type : {azure, google}) {
            const Crossing known{u"file"_s, sources.front(), type, {u"known"_s}};
            const Crossing unseen{u"file"_s, sources.front(), type, {u"unseen"_s}};
            m_stores->put(type, known.name(), sources.front());
            QCOMPARE(admin(u"job discover %1 --store my-%1 --wait"_s.arg(type)).exitCode, 0);
            m_stores->put(type, unseen.name(), sources.front());
            for (const Crossing &crossing : {known, unseen})
                VERIFY_MATCH(copy(crossing, u"--key TEXT --as value"_s).ending(),
                             u"any keys in .* will be lost"_s);
        }
    }

    void malformedJsonIsExplainedAndCanBeRepaired()
    {
        for (const QString &type : {aws, azure, google, parameters}) {
            const Crossing broken{
                u"file"_s, sources.front(), type, {u"broken"_s, "{\"A\":\"1\",}"}};
            m_stores->put(type, broken.name(), broken.destination);
            const auto run = [&](const QString &line, const QByteArray &input = {}) {
                const SbctlRun sent =
                    m_fixture->runLine(u"admin"_s,
                                       line.arg(u"my-%1:%2 --reason fix --yes -o json"_s.arg(
                                           type, pathIn(type, broken.name()))),
                                       input);
                if (sent.exitCode != 0 || line.startsWith("read"_L1))
                    return sent.ending();
                const SbctlRun done = admin(u"request watch "_s + sent.json()[u"id"].toString());
                return QString(done.ending() + QString::fromUtf8(done.out + sent.error));
            };
            for (const QString &line : {u"change %1 --remove A"_s, u"read %1 --key A"_s})
                VERIFY_MATCH(run(line),
                             uR"((?s)^[1-9].*cannot be parsed \(line 1: Missing a name)"_s);
            VERIFY_MATCH(run(u"read %1 --key A"_s), u"Warning: .*malformed JSON"_s);
            VERIFY_MATCH(run(u"read %1 A"_s), u"JSON error: line 1"_s);
            VERIFY_MATCH(copy(broken).ending(), u"Cannot copy keys.*JSON error"_s);
            VERIFY_MATCH(run(u"read %1 value"_s), u"^0 "_s);
            VERIFY_MATCH(run(u"change %1 --value-stdin value"_s, "{\"A\":\"2\"}"),
                         u"(?s)^0 .*replaces the whole secret"_s);
            QCOMPARE(m_stores->read(type, broken.name()), (QJsonObject{{u"A"_s, u"2"_s}}));
        }
    }

    void numbersKeepTheirDigitsAndBecomeTextIfVaultWouldRoundThem()
    {
        const Content numbers{u"numbers"_s, R"({"A":1.10,"B":[12345678901234567890,1E3]})"};
        m_stores->put(u"file"_s, numbers.name, numbers);
        for (const QString &type : servedTypes()) {
            const Crossing crossing{u"file"_s, numbers, type, {u"new"_s}};
            const QString ending = copy(crossing, u"--wait"_s).ending();
            if (type == u"vault") {
                VERIFY_MATCH(ending, u"(?s)^0 .*Warning: .*would round .*, so “B” will be"_s);
                const QJsonObject written = m_stores->read(type, crossing.name());
                QVERIFY(written[u"A"].isDouble());
                QCOMPARE(written[u"B"].toString(), u"[12345678901234567890,1E3]"_s);
                continue;
            }
            VERIFY_MATCH(ending, u"^0 "_s);
            if (type == kubernetes) {
                QCOMPARE(m_stores->read(type, crossing.name())[u"A"].toString(), u"1.10"_s);
                continue;
            }
            const QByteArray json = m_stores->bytesOf(type, crossing.name());
            QVERIFY2(json.contains(R"("A":1.10)") &&
                         json.contains(R"("B":[12345678901234567890,1E3])"),
                     json.constData());
        }
    }

    void onlyACopyOfAnUnencryptedParameterIsUnencrypted()
    {
        AwsParametersServer &store = m_stores->parameterStore();
        const auto put = [&](const QString &name, const QByteArray &value, const QString &type) {
            store.put(name, value, {{u"Type"_s, type}});
        };
        put(u"/from/plain"_s, "587", u"String"_s);
        put(u"/from/list"_s, "a,b", u"StringList"_s);
        put(u"/from/secure"_s, "x", u"SecureString"_s);
        put(u"/from/exists"_s, "new", u"String"_s);
        put(u"/to/exists"_s, "old", u"SecureString"_s);
        put(u"/json"_s, R"({"A":"1","B":2})", u"String"_s);
        QCOMPARE(admin(u"job discover aws-params --store my-aws-params --wait"_s).exitCode, 0);
        for (const QString &words : {u"my-aws-params:/from/ my-aws-params:/to/ --all"_s,
                                     u"my-aws-params:/json my-aws-params:/to/json"_s,
                                     u"my-aws-params:/from/plain my-aws-params:/to/single"_s,
                                     u"my-aws-params:/from/list my-vault:list value --as HOSTS"_s})
            VERIFY_MATCH(admin(u"copy %1 --reason move --yes --wait"_s.arg(words)).ending(),
                         u"^0 "_s);
        const auto stored = [&](const QString &name) -> QString {
            const QJsonObject latest =
                store.versions(u"/to/"_s + name).at(name == u"exists" ? 1 : 0);
            return latest[u"Type"].toString() + u' ' + latest[u"Value"].toString();
        };
        QCOMPARE(stored(u"plain"_s), u"String 587"_s);
        QCOMPARE(stored(u"single"_s), u"String 587"_s);
        QCOMPARE(stored(u"list"_s), u"StringList a,b"_s);
        QCOMPARE(stored(u"secure"_s), u"SecureString x"_s);
        QCOMPARE(stored(u"exists"_s), u"SecureString new"_s);
        QVERIFY(stored(u"json"_s).startsWith(u"String {"));
        QCOMPARE(QJsonDocument::fromJson(store.content(u"/to/json"_s)).object(),
                 (QJsonObject{{u"A"_s, u"1"_s}, {u"B"_s, 2}}));
        QCOMPARE(m_stores->read(u"vault"_s, u"list"_s), (QJsonObject{{u"HOSTS"_s, u"a,b"_s}}));
    }

    void copyOfAnEncryptedParameterIsNeverUnencrypted()
    {
        AwsParametersServer &store = m_stores->parameterStore();
        const auto put = [&](const QString &name, const QByteArray &value, const QString &type) {
            store.put(name, value, {{u"Type"_s, type}});
        };
        put(u"/safe/text"_s, "canary", u"SecureString"_s);
        put(u"/safe/list"_s, "canary", u"SecureString"_s);
        put(u"/safe/json"_s, R"({"A":"canary","PIN":1234})", u"SecureString"_s);
        put(u"/open/text"_s, "old", u"String"_s);
        put(u"/open/list"_s, "a,b", u"StringList"_s);
        put(u"/open/json"_s, R"({"A":"old"})", u"String"_s);
        QCOMPARE(admin(u"job discover aws-params --store my-aws-params --wait"_s).exitCode, 0);
        const auto copied = [&](const QString &words) {
            const SbctlRun run = admin(u"copy %1 --reason move --yes --wait"_s.arg(words));
            return QString(run.ending() + QString::fromUtf8(run.out));
        };
        const QString between = u"my-aws-params:/safe/%1 my-aws-params:/open/%2"_s;
        for (const QString &words :
             {between.arg(u""_s, u" text"_s), between.arg(u""_s, u" text list"_s),
              between.arg(u"list"_s, u"list"_s), between.arg(u"json"_s, u"json A"_s),
              between.arg(u"json"_s, u"json PIN"_s),
              between.arg(u"json"_s, u"text PIN --as value"_s)})
            VERIFY_MATCH(copied(words), u"(?s)^1 .*SecureString"_s);
        for (const QString &name : {u"/open/text"_s, u"/open/list"_s, u"/open/json"_s})
            QCOMPARE(std::ssize(store.versions(name)), 1);

        // Text from another store is written as in an ordinary change.
        VERIFY_MATCH(copied(u"my-aws-params:/safe/json my-vault:from-safe"_s), u"^0 "_s);
        VERIFY_MATCH(copied(u"my-vault:from-safe my-aws-params:/open/text PIN --as value"_s),
                     u"^0 "_s);
        VERIFY_MATCH(copied(u"my-vault:from-safe my-aws-params:/open/json A"_s), u"^0 "_s);
        QCOMPARE(store.content(u"/open/text"_s), "1234"_ba);
    }

    void valueWithoutATypeIsOnlyCopiedIfItsTypeIsIrrelevant()
    {
        // This is what the server stores for an agent that doesn't report types.
        const QString database = PostgresFixture::ownerUrl(m_fixture->programs.databaseUrl());
        runSql(database, "CREATE FUNCTION no_type() RETURNS trigger LANGUAGE plpgsql AS "
                         "$$ BEGIN NEW.value_type := NULL; RETURN NEW; END $$; "
                         "CREATE TRIGGER no_type BEFORE INSERT ON secret_wraps "
                         "FOR EACH ROW EXECUTE FUNCTION no_type()");
        const auto restore =
            qScopeGuard([&] { runSql(database, "DROP FUNCTION no_type CASCADE"); });
        const auto ending = [&](const QString &from, const QString &to, const QString &options) {
            const Content &source = from == parameters ? sources.at(3) : sources.front();
            return copy({from, source, to, {u"untyped"_s}}, u"--wait "_s + options).ending();
        };
        const QString file = u"file"_s;
        VERIFY_MATCH(ending(file, file, {}), u"(?s)^6 .*whether “NUMBER” in .* is a string or"_s);
        VERIFY_MATCH(ending(parameters, parameters, {}), u"(?s)^6 .*is encrypted\\. Upgrade"_s);
        QVERIFY(m_stores->read(file, u"file-keys-to-file-untyped"_s).isEmpty());
        VERIFY_MATCH(ending(file, file, u"TEXT EMPTY"_s), u"^0 "_s);
        VERIFY_MATCH(ending(file, kubernetes, {}), u"^0 "_s);
        VERIFY_MATCH(ending(kubernetes, file, {}), u"^0 "_s);
        QCOMPARE(m_stores->read(file, u"kubernetes-keys-to-file-untyped"_s)[u"FLAG"].toString(),
                 u"false"_s);
    }

    void copyBetweenStoresPreservesValueOrWarns_data()
    {
        QTest::addColumn<int>("at");
        int at = 0;
        for (const Crossing &crossing : m_crossings)
            QTest::newRow(qPrintable(crossing.name())) << at++;
    }

    void copyBetweenStoresPreservesValueOrWarns()
    {
        QFETCH(const int, at);
        const Crossing &crossing = m_crossings.at(static_cast<std::size_t>(at));
        const QJsonObject source = m_stores->read(crossing.from, crossing.source.name);
        const QJsonObject before = m_stores->read(crossing.to, crossing.name());
        QVERIFY(!source.isEmpty());
        // The server asks agents about only so many secrets a minute for one person.
        runSql(m_fixture->programs.databaseUrl(), "DELETE FROM call_rates");
        SbctlRun run = copy(crossing);
        const bool needsOption = run.exitCode == 2 && run.error.contains("add --whole-value");
        if (needsOption && before.isEmpty())
            run = copy(crossing, u"--whole-value"_s);
        const QByteArray status = "SELECT status FROM access_requests WHERE id::text = '" +
                                  run.json()[u"id"].toString().toUtf8() + '\'';
        if (run.exitCode == 0)
            QTRY_VERIFY(value(status) != u"approved");
        const QJsonObject after = m_stores->read(crossing.to, crossing.name());
        const QByteArray diagnostics = run.error + QJsonDocument(after).toJson();
        if (run.exitCode != 0 || value(status) != u"executed") {
            QCOMPARE(after, before);
            if (crossing.to == aws && !before.isEmpty())
                QVERIFY2(!run.error.contains("will be stored as SecretBinary"),
                         diagnostics.constData());
            const bool isNoText = QJsonDocument(source).toJson().contains("ÿ");
            QVERIFY2(isNoText || (needsOption && !before.isEmpty()) ||
                         (source.size() > 1 && !crossing.destination.takesKeys()),
                     diagnostics.constData());
            return;
        }
        for (const QString &key : source.keys()) {
            const QByteArray message = key.toUtf8() + ": " + diagnostics;
            // A single value can turn into the key “value”, and the other way round.
            if (source.size() == 1) {
                QVERIFY2(after[key] == source[key] || warnsOf(run, key), message.constData());
                continue;
            }
            const bool becomesText = crossing.to == kubernetes && !source[key].isString();
            const QJsonValue expected =
                becomesText ? QJsonValue(QString::fromLatin1(Stores::textsOf(source).value(key)))
                            : source[key];
            QVERIFY2(after[key] == expected, message.constData());
            QVERIFY2(warnsOf(run, key) == becomesText, message.constData());
        }
        QVERIFY2(after[u"STAYS"] == before[u"STAYS"] || warnsOf(run, {}), diagnostics.constData());
        if (crossing.from == aws && crossing.to == aws)
            QVERIFY2(m_stores->isSecretBinary(crossing.name()) == crossing.source.isBinary ||
                         warnsOf(run, {}),
                     diagnostics.constData());
        // Where a new secret can be one value, a warning is not enough.
        if (source.contains(u"") && before.isEmpty() &&
            QStringList({aws, azure, google, parameters}).contains(crossing.to))
            QCOMPARE(after, source);
    }
};

QTEST_GUILESS_MAIN(TestSbctlCopyForms)
#include "tst_sbctl_copy_forms.moc"
