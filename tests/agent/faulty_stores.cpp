#include "tests/agent/faulty_stores.h"

#include "tests/support/fakes/aws_parameters_server.h"
#include "tests/support/fakes/aws_secrets_server.h"
#include "tests/support/fakes/azure_vault_server.h"
#include "tests/support/fakes/google_secrets_server.h"
#include "tests/support/fakes/kubernetes_server.h"
#include "tests/support/fakes/kv2_server.h"

#include <array>
#include <sys/file.h>
#include <sys/inotify.h>
#include <thread>
#include <unistd.h>

#include <QJsonDocument>
#include <QTemporaryDir>
#include <QTemporaryFile>

namespace sb::test {

using namespace Qt::StringLiterals;

namespace {

class FaultyVault final : public FaultyStore
{
public:
    FaultyVault(unsigned seed, const QStringList &refs) : FaultyStore(seed)
    {
        for (const QString &ref : refs)
            FaultyVault::put(ref, {{othersKey, u"0"_s}});
        m_vault.intercept([this, refs](const ScriptedRequest &) -> std::optional<ScriptedResponse> {
            if (happens(10))
                writeAsOther(refs[static_cast<qsizetype>(m_random()) % refs.size()]);
            if (happens(4))
                return ScriptedResponse{.status = 503, .body = "{}"};
            if (happens(4))
                return ScriptedResponse{.cut = true};
            return std::nullopt;
        });
        m_vault.loseResponses([this] { return happens(10); });
    }

    [[nodiscard]] std::map<QString, QString> settings() const override
    {
        return {{u"SB_VAULT_ADDR"_s, m_vault.url().toString()},
                {u"SB_VAULT_TOKEN"_s, QString::fromLatin1(m_vault.token())}};
    }

    void put(const QString &ref, const QJsonObject &secret) override
    {
        m_vault.put("kv/data/" + ref.toLatin1(),
                    QJsonDocument(secret).toJson(QJsonDocument::Compact));
    }

    [[nodiscard]] std::vector<QJsonObject> history(const QString &ref) const override
    {
        std::vector<QJsonObject> contents;
        for (const QByteArray &content : m_vault.history("kv/data/" + ref.toLatin1()))
            contents.push_back(QJsonDocument::fromJson(content).object());
        return contents;
    }

    [[nodiscard]] QString version(const QString &ref) const override
    {
        return QString::number(m_vault.version("kv/data/" + ref.toLatin1()));
    }

private:
    Kv2Server m_vault;
};

class FaultyAws final : public FaultyStore
{
public:
    FaultyAws(unsigned seed, const QStringList &refs) : FaultyStore(seed)
    {
        for (const QString &ref : refs)
            FaultyAws::put(ref, {{othersKey, u"0"_s}});
        m_aws.intercept([this, refs](const QByteArray &) -> std::optional<AwsFault> {
            if (happens(10))
                writeAsOther(refs[static_cast<qsizetype>(m_random()) % refs.size()]);
            if (happens(4))
                return AwsFault{.type = "ThrottlingException"};
            if (happens(4))
                return AwsFault{.kind = AwsFault::Kind::CutBefore};
            if (happens(4))
                return AwsFault{.kind = AwsFault::Kind::CutAfter};
            if (happens(4))
                return AwsFault{.kind = AwsFault::Kind::Half};
            return std::nullopt;
        });
    }

    [[nodiscard]] std::map<QString, QString> settings() const override
    {
        return {{u"SB_AWS_REGION"_s, u"eu-central-1"_s},
                {u"SB_AWS_ENDPOINT"_s, m_aws.url().toString()},
                {u"AWS_ACCESS_KEY_ID"_s, AwsSecretsServer::accessKey()},
                {u"AWS_SECRET_ACCESS_KEY"_s, u"a secret"_s},
                {u"AWS_EC2_METADATA_DISABLED"_s, u"true"_s}};
    }

    void put(const QString &ref, const QJsonObject &secret) override
    {
        m_aws.put(ref, QJsonDocument(secret).toJson(QJsonDocument::Compact));
    }

    [[nodiscard]] std::vector<QJsonObject> history(const QString &ref) const override
    {
        std::vector<QJsonObject> contents;
        for (const QByteArray &content : m_aws.history(ref))
            contents.push_back(QJsonDocument::fromJson(content).object());
        return contents;
    }

    [[nodiscard]] QString version(const QString &ref) const override
    {
        return m_aws.versionWith(ref, u"AWSCURRENT"_s);
    }

private:
    AwsSecretsServer m_aws;
};

class FaultyKubernetes final : public FaultyStore
{
public:
    FaultyKubernetes(unsigned seed, const QStringList &refs) : FaultyStore(seed)
    {
        using Kind = KubernetesFault::Kind;
        for (const QString &ref : refs)
            FaultyKubernetes::put(ref, {{othersKey, u"0"_s}});
        const QByteArray kubeconfig =
            "current-context: c\ncontexts: [{name: c, context: {cluster: k, user: u}}]\n"
            "clusters: [{name: k, cluster: {server: \"" +
            m_cluster.url().toString().toLatin1() +
            "\"}}]\nusers: [{name: u, user: {token: " + m_cluster.token() + "}}]\n";
        if (!m_config.open() || m_config.write(kubeconfig) != kubeconfig.size() ||
            !m_config.flush())
            qFatal("cannot write the kubeconfig");
        m_cluster.intercept(
            [this, refs](const ScriptedRequest &) -> std::optional<KubernetesFault> {
                if (happens(10))
                    writeAsOther(refs[static_cast<qsizetype>(m_random()) % refs.size()]);
                if (happens(4))
                    return KubernetesFault{.status = 429};
                if (happens(4))
                    return KubernetesFault{.kind = Kind::CutBefore};
                if (happens(4))
                    return KubernetesFault{.kind = Kind::CutAfter};
                if (happens(4))
                    return KubernetesFault{.kind = Kind::Half};
                return std::nullopt;
            });
    }

    [[nodiscard]] std::map<QString, QString> settings() const override
    {
        return {{u"SB_KUBERNETES_CONFIG"_s, m_config.fileName()}};
    }

    void put(const QString &ref, const QJsonObject &secret) override
    {
        QMap<QString, QByteArray> values;
        for (auto value = secret.begin(); value != secret.end(); ++value)
            values[value.key()] = value->toString().toUtf8();
        m_cluster.put(ref, values);
    }

    [[nodiscard]] std::vector<QJsonObject> history(const QString &ref) const override
    {
        std::vector<QJsonObject> contents;
        for (const auto &values : m_cluster.history(ref)) {
            QJsonObject secret;
            for (auto value = values.begin(); value != values.end(); ++value)
                secret[value.key()] = QString::fromUtf8(*value);
            contents.push_back(secret);
        }
        return contents;
    }

private:
    QTemporaryFile m_config;
    KubernetesServer m_cluster;
};

/// It has no other writer, whose change could be lost. tst_agent_azure.cpp has those. It also cuts
/// no write before its effect, because the agent would wait a minute for it.
class FaultyAzure final : public FaultyStore
{
public:
    FaultyAzure(unsigned seed, const QStringList &refs) : FaultyStore(seed)
    {
        for (const QString &ref : refs)
            FaultyAzure::put(ref, {{othersKey, u"0"_s}});
        m_vault.intercept([this](const QByteArray &operation) -> std::optional<AzureFault> {
            if (happens(2))
                m_vault.expireTokens();
            if (happens(4))
                return AzureFault{.status = 429};
            if (happens(operation == "set" ? 25 : 4))
                return AzureFault{.kind = AzureFault::Kind::CutAfter};
            return std::nullopt;
        });
    }

    [[nodiscard]] std::map<QString, QString> settings() const override
    {
        return m_vault.settings();
    }

    void put(const QString &ref, const QJsonObject &secret) override
    {
        m_vault.put(ref, QJsonDocument(secret).toJson(QJsonDocument::Compact));
    }

    [[nodiscard]] std::vector<QJsonObject> history(const QString &ref) const override
    {
        std::vector<QJsonObject> contents;
        for (const QJsonObject &version : m_vault.versions(ref))
            contents.push_back(
                QJsonDocument::fromJson(version[u"value"].toString().toUtf8()).object());
        return contents;
    }

    [[nodiscard]] QString version(const QString &ref) const override
    {
        return m_vault.versions(ref).back().value(u"id").toString().section(u'/', -1);
    }

private:
    AzureVaultServer m_vault;
};

/// Like FaultyAzure, and its `latest` lags.
class FaultyGoogle final : public FaultyStore
{
public:
    FaultyGoogle(unsigned seed, const QStringList &refs) : FaultyStore(seed)
    {
        using Kind = GoogleFault::Kind;
        for (const QString &ref : refs)
            FaultyGoogle::put(ref, {{othersKey, u"0"_s}});
        m_google.intercept([this](const QByteArray &operation) -> std::optional<GoogleFault> {
            m_google.setLag(happens(30) ? 1 : 0);
            if (happens(1))
                m_google.expireTokens();
            if (happens(3))
                return GoogleFault{.status = 429};
            if (happens(operation == "versions.add" ? 25 : 3))
                return GoogleFault{.kind = happens(50) ? Kind::CutAfter : Kind::Half};
            return std::nullopt;
        });
    }

    [[nodiscard]] std::map<QString, QString> settings() const override
    {
        return m_google.settings();
    }

    void put(const QString &ref, const QJsonObject &secret) override
    {
        m_google.put(ref, QJsonDocument(secret).toJson(QJsonDocument::Compact));
    }

    [[nodiscard]] std::vector<QJsonObject> history(const QString &ref) const override
    {
        std::vector<QJsonObject> contents;
        for (const QByteArray &content : m_google.history(ref))
            contents.push_back(QJsonDocument::fromJson(content).object());
        return contents;
    }

    [[nodiscard]] QString version(const QString &ref) const override
    {
        return QString::number(m_google.history(ref).size());
    }

private:
    GoogleSecretsServer m_google;
};

/// Like FaultyAzure, with both of AWS's errors for too many calls.
class FaultyParameters final : public FaultyStore
{
public:
    FaultyParameters(unsigned seed, const QStringList &refs) : FaultyStore(seed)
    {
        using Kind = AwsFault::Kind;
        for (const QString &ref : refs)
            FaultyParameters::put(ref, {{othersKey, u"0"_s}});
        m_aws.intercept([this](const QByteArray &operation) -> std::optional<AwsFault> {
            const bool isWrite = operation == "PutParameter";
            if (happens(4))
                return AwsFault{.type = "ThrottlingException"};
            if (isWrite && happens(10))
                return AwsFault{.type = "TooManyUpdates"};
            if (!isWrite && happens(3))
                return AwsFault{.type = "InternalServerError", .status = 500};
            if (happens(isWrite ? 25 : 3))
                return AwsFault{.kind = happens(50) ? Kind::CutAfter : Kind::Half};
            return std::nullopt;
        });
    }

    [[nodiscard]] std::map<QString, QString> settings() const override { return m_aws.settings(); }

    void put(const QString &ref, const QJsonObject &secret) override
    {
        m_aws.put(ref, QJsonDocument(secret).toJson(QJsonDocument::Compact));
    }

    [[nodiscard]] std::vector<QJsonObject> history(const QString &ref) const override
    {
        std::vector<QJsonObject> contents;
        for (const QJsonObject &version : m_aws.versions(ref))
            contents.push_back(
                QJsonDocument::fromJson(version[u"Value"].toString().toUtf8()).object());
        return contents;
    }

    [[nodiscard]] QString version(const QString &ref) const override
    {
        return QString::number(m_aws.versions(ref).size());
    }

private:
    AwsParametersServer m_aws;
};

/// Another program holds the lock of the directory most of the time, so that kills meet running
/// jobs. Files keep no history. It is made from their renames, so each job needs its own secret.
class BusyFiles final : public FaultyStore
{
public:
    BusyFiles(unsigned seed, const QStringList &refs) : FaultyStore(seed)
    {
        // The kernel joins equal events. The two names of a rename keep them apart.
        if (::inotify_add_watch(m_events, qPrintable(m_root.path()), IN_MOVE) < 0)
            qFatal("cannot watch the directory");
        for (const QString &ref : refs)
            BusyFiles::put(ref, {{othersKey, u"0"_s}});
        m_other = std::jthread([this](const std::stop_token &stop) {
            while (!stop.stop_requested())
                holdLock();
        });
    }

    ~BusyFiles() override { ::close(m_events); }

    [[nodiscard]] std::map<QString, QString> settings() const override
    {
        return {{u"SB_FILE_ROOT"_s, m_root.path()}};
    }

    void put(const QString &ref, const QJsonObject &secret) override
    {
        QFile file(m_root.filePath(ref + u".json"_s));
        if (!file.open(QIODevice::WriteOnly) || file.write(QJsonDocument(secret).toJson()) < 0)
            qFatal("cannot write the secret");
        m_history[ref].push_back(secret);
    }

    [[nodiscard]] std::vector<QJsonObject> history(const QString &ref) const override
    {
        alignas(inotify_event) std::array<char, 65'536> buffer{};
        const ssize_t size = ::read(m_events, buffer.data(), buffer.size());
        for (ssize_t at = 0; at < size;) {
            const auto *event = reinterpret_cast<const inotify_event *>(buffer.data() + at);
            at += static_cast<ssize_t>(sizeof(inotify_event) + event->len);
            const QString name = QFile::decodeName(event->name);
            QFile file(m_root.filePath(name));
            if ((event->mask & IN_MOVED_TO) != 0 && file.open(QIODevice::ReadOnly))
                m_history[name.section(u'.', 0, 0)].push_back(
                    QJsonDocument::fromJson(file.readAll()).object());
        }
        return m_history.value(ref);
    }

private:
    void holdLock()
    {
        QFile lock(m_root.filePath(u".lock"_s));
        if (!lock.open(QIODevice::ReadWrite) || ::flock(lock.handle(), LOCK_EX) != 0)
            qFatal("cannot lock the directory");
        std::this_thread::sleep_for(std::chrono::milliseconds(m_random() % 150));
        lock.close();
        std::this_thread::sleep_for(std::chrono::milliseconds(5));
    }

    QTemporaryDir m_root;
    int m_events = ::inotify_init1(IN_NONBLOCK | IN_CLOEXEC);
    mutable QMap<QString, std::vector<QJsonObject>> m_history;
    std::jthread m_other;
};

} // namespace

std::unique_ptr<FaultyStore> storeOf(const QString &provider, unsigned seed,
                                     const QStringList &refs)
{
    if (provider == "kubernetes"_L1)
        return std::make_unique<FaultyKubernetes>(seed, refs);
    if (provider == "vault"_L1)
        return std::make_unique<FaultyVault>(seed, refs);
    if (provider == "azure-kv"_L1)
        return std::make_unique<FaultyAzure>(seed, refs);
    if (provider == "gcp-sm"_L1)
        return std::make_unique<FaultyGoogle>(seed, refs);
    if (provider == "aws-params"_L1)
        return std::make_unique<FaultyParameters>(seed, refs);
    if (provider == "file"_L1)
        return std::make_unique<BusyFiles>(seed, refs);
    return std::make_unique<FaultyAws>(seed, refs);
}

} // namespace sb::test
