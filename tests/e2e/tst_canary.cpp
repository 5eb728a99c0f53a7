// Invariant S4: values, passwords, tokens, agent secrets and data keys pass through all flows. The
// test then searches tables, write-ahead log, dumps, a backup, logs, metrics, audit rows and error
// answers for them, and for the lengths of hidden values. Planted values prove that the search
// works.
#include "shared/crypto/sha256.h"
#include "tests/e2e/canary_search.h"
#include "tests/support/fakes/pipeline_issuer.h"
#include "tests/support/programs/program_fixture.h"
#include "tests/support/services/postgres_fixture.h"

#include <csignal>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QTemporaryFile>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::CanarySearch;
using test::ProgramFixture;
using test::Reply;

namespace {

const QString requests = u"/api/v1/requests"_s;

/// The lengths of three hidden values next to plain keys. The first never leaves the store.
constexpr int storedLength = 213'947;
constexpr int submittedLength = 224'671;
constexpr int readLength = 235'381;

QList<int> lengthsIn(const QByteArray &text)
{
    QList<int> found{storedLength, submittedLength, readLength};
    found.removeIf([&](int length) { return !test::mentionsLength(text, length); });
    return found;
}

/// Removes `secret_wraps.byte_length`, which follows the algorithm, from a dump. The ciphertext's
/// size tells the same, so SECURITY.md doesn't hide sizes from those who can read the database.
QByteArray withoutLengthsOfWraps(const QByteArray &dump)
{
    static const QRegularExpression column(uR"(AES-256-GCM(', |\t)\d+)"_s);
    return QString::fromLatin1(dump).remove(column).toLatin1();
}

QByteArray target(const QByteArray &ref, const QByteArray &more)
{
    return R"({"target_provider_type":"file","justification":"canary","target_secret_ref":")" +
           ref + "\"" + more + "}";
}

QByteArray jsonText(const QByteArray &text)
{
    const QByteArray list =
        QJsonDocument(QJsonArray{QString::fromUtf8(text)}).toJson(QJsonDocument::Compact);
    return list.sliced(1, list.size() - 2);
}

/// Readable text that looks different in each encoding.
QByteArray canary(const char *kind)
{
    return "cAnary\"\xc3\xbc\\" + QByteArray(kind) + "-9f31c7";
}

/// Starts a program without a limit for the size of core files. Returns after its first output:
/// before `main`, it has neither secrets nor a way to forbid a dump.
pid_t startWithCores(const QString &name, const QByteArrayList &arguments,
                     const QByteArray &fileRoot)
{
    const QByteArray path = QFile::encodeName(test::programPath(name));
    std::vector<char *> words{const_cast<char *>(path.constData())};
    for (const QByteArray &argument : arguments)
        words.push_back(const_cast<char *>(argument.constData()));
    words.push_back(nullptr);
    QTemporaryFile output;
    if (!output.open())
        return -1;
    const QStringList inherited = QProcessEnvironment::systemEnvironment().keys();
    const pid_t child = ::fork();
    if (child != 0)
        return test::waitUntil([&] { return output.size() > 0; }) ? child : -1;
    // The agent would refuse variables such as SB_BINARY_DIR.
    for (const QString &variable : inherited) {
        if (variable.startsWith("SB_"_L1))
            ::unsetenv(qPrintable(variable));
    }
    ::dup2(output.handle(), STDOUT_FILENO);
    ::dup2(output.handle(), STDERR_FILENO);
    const rlimit unlimited{RLIM_INFINITY, RLIM_INFINITY};
    ::setrlimit(RLIMIT_CORE, &unlimited);
    for (const auto &[variable, value] :
         {std::pair("SB_CP_ENDPOINT", "http://127.0.0.1:1"),
          std::pair("SB_INSECURE_TRANSPORT", "true"),
          std::pair("SB_AGENT_ID", "00000000-0000-4000-8000-00000000000a"),
          std::pair("SB_AGENT_SECRET", "no-secret-of-anybody-but-as-long-as-one-is-"),
          std::pair("SB_FILE_ROOT", fileRoot.constData()),
          std::pair("SB_LOCAL_ADDR", "127.0.0.1:0"),
          // AddressSanitizer would otherwise handle the signal itself.
          std::pair("ASAN_OPTIONS", "handle_segv=0")})
        ::setenv(variable, value, 1);
    ::execv(path.constData(), words.data());
    ::_exit(127);
}

QByteArray outputOf(const QString &program, const QStringList &arguments)
{
    QProcess process;
    process.start(program, arguments);
    if (!process.waitForFinished(test::deadlineMs) || process.exitCode() != 0)
        qFatal("%s: %s", qPrintable(program), process.readAllStandardError().constData());
    return process.readAllStandardOutput();
}

QByteArray dumpOf(const QString &url)
{
    return outputOf(u"pg_dump"_s, {u"--inserts"_s, u"--no-owner"_s, u"-d"_s, url});
}

/// Makes a backup and returns it as SQL, because the file is compressed.
QByteArray backupOf(const QString &url)
{
    const QTemporaryDir directory;
    const QString file = directory.filePath(u"backup.dump"_s);
    outputOf(u"env"_s, {u"DATABASE_URL="_s + url,
                        qEnvironmentVariable("SB_SOURCE_DIR") + u"/scripts/backup"_s, file});
    return outputOf(u"pg_restore"_s, {u"--file=-"_s, file});
}

} // namespace

class TestCanary : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void runRequestFlowsWithCanaryValues();
    void submitCanaryValuesViaLinkAndColleague();
    void secretDetailsContainNoValuesOrDigests();
    void plainValuesAppearOnlyWhereTheyAreShown();
    void runPipelineLoginsWithCanaryTokens();
    void invalidCallsWithCanaryValuesAreRefused();
    void responsesAndMetricsContainNoCanaries();
    void dumpAndBackupContainNoCanaries();
    void searchFindsOnlyWholeLengths();
    void searchFindsPlantedCanary();
    void filesAndLogsContainNoCanaries();
    void crashWritesNoCoreDump();

    void cleanupTestCase() { m_fixture.reset(); }

private:
    /// Sends a call that must fail, and searches its answer too.
    void refuse(const QByteArray &method, const QString &path, const QString &role,
                const QByteArray &body, client::HttpHeaders headers = {});
    QString carryOut(const QString &path, const QByteArray &body, const QString &end);

    [[nodiscard]] QByteArray ownerDump() const
    {
        QString url = m_fixture->databaseUrl();
        return dumpOf(url.replace(u"sb_app"_s, u"sb_owner"_s));
    }

    std::unique_ptr<ProgramFixture> m_fixture;
    CanarySearch m_search;
    QByteArray m_errors;
    int m_refusals = 0;
    int m_requests = 0;
};

void TestCanary::initTestCase()
{
    m_fixture = std::make_unique<ProgramFixture>(ProgramFixture::Environment{
        {u"SB_CLAIM_INTERVAL"_s, u"100ms"_s},
        {u"LOG_LEVEL"_s, u"debug"_s},
        {u"SB_PUBLIC_URL"_s, u"https://broker.example.org"_s},
        {u"SB_DEV_SEED_PASSWORD"_s, u"canary-of-a-seed-password-71"_s}});
    m_fixture->startServer();
    m_fixture->startAgent();
    m_search.watch(u"seed password"_s, "canary-of-a-seed-password-71");

    // Every flow runs with plain keys.
    const Reply workflow =
        m_fixture->call("POST", u"/api/v1/workflows"_s, u"admin"_s,
                        R"({"name":"plain","min_approvers":1,"plain_keys":["LEVEL","DB_URL"]})");
    QCOMPARE(workflow.status, 201);
    QCOMPARE(
        m_fixture
            ->call(
                "POST", u"/api/v1/policies"_s, u"admin"_s,
                R"({"name":"plain","priority":1000,"selector":{"secret_ref_prefix":"c/"},"workflow_id":")" +
                    workflow.object().value("id"_L1).toString().toLatin1() + "\"}")
            .status,
        201);
}

QString TestCanary::carryOut(const QString &path, const QByteArray &body, const QString &end)
{
    const Reply made =
        m_fixture->call("POST", requests + path, u"developer"_s, body,
                        {{"Idempotency-Key"_ba, "canary-" + QByteArray::number(++m_requests)}});
    const QString id = made.object().value("id"_L1).toString();
    const Reply approved =
        m_fixture->call("POST", requests + u'/' + id + u"/approve"_s, u"approver"_s, "{}");
    if (approved.status != 200)
        qFatal("%d %s", approved.status, approved.body.constData());
    if (const QString status = m_fixture->waitForStatus(id, {u"executed"_s, u"failed"_s});
        status != end)
        qFatal("%d %s: %s", made.status, made.body.constData(), qPrintable(status));
    return id;
}

void TestCanary::runRequestFlowsWithCanaryValues()
{
    // PostgreSQL stores the long value in a separate table (TOAST).
    const QByteArray longValue = canary("long") + QByteArray(100'000, 'x') + canary("tail");
    m_search.watch(u"patched value"_s, canary("patch"));
    m_search.watch(u"base64 value"_s, canary("binary"));
    m_search.watch(u"long value"_s, canary("long"));
    m_search.watch(u"end of the long value"_s, canary("tail"));
    carryOut({},
             target("c/patch", R"(,"key_values":{"A":)" + jsonText(canary("patch")) + R"(,"L":)" +
                                   jsonText(longValue) + R"(},"key_values_b64":{"B":")" +
                                   canary("binary").toBase64() + "\"}"),
             u"executed"_s);
    QFile arrived(m_fixture->filePath(u"c/patch"_s));
    QVERIFY(arrived.open(QIODevice::ReadOnly));
    QCOMPARE(QJsonDocument::fromJson(arrived.readAll()).object().value("A"_L1).toString().toUtf8(),
             canary("patch"));

    // The read returns only the requested key. The other value must not leave the provider.
    QFile stored(m_fixture->filePath(u"c/read"_s));
    QVERIFY(stored.open(QIODevice::WriteOnly));
    stored.write(R"({"R":)" + jsonText(canary("read")) + R"(,"U":)" + jsonText(canary("unread")) +
                 "}");
    stored.close();
    m_search.watch(u"value that was read"_s, canary("read"));
    m_search.watch(u"value that nobody asked for"_s, canary("unread"));
    const QString id =
        carryOut(u"/read"_s, target("c/read", R"(,"target_keys":["R"])"), u"executed"_s);
    const QString wraps = requests + u'/' + id + u"/wraps"_s;
    const QString wrap =
        m_fixture->call("GET", wraps, u"developer"_s).json().toArray().at(0)[u"id"].toString();
    const Reply revealed =
        m_fixture->call("POST", wraps + u'/' + wrap + u"/consume"_s, u"developer"_s, "{}",
                        {{"Idempotency-Key"_ba, "reveal-1"_ba}});
    QCOMPARE(QByteArray::fromBase64(revealed.object().value("value"_L1).toString().toLatin1()),
             canary("read"));
    refuse("POST", wraps + u'/' + wrap + u"/consume"_s, u"developer"_s, "{}",
           {{"Idempotency-Key"_ba, "reveal-2"_ba}});

    // The agent must not report the content of a file that it cannot use.
    QFile broken(m_fixture->filePath(u"c/broken"_s));
    QVERIFY(broken.open(QIODevice::WriteOnly));
    broken.write("[" + jsonText(canary("broken")) + "]");
    broken.close();
    m_search.watch(u"content that is no object"_s, canary("broken"));
    m_search.watch(u"value of a failed patch"_s, canary("failed"));
    carryOut({}, target("c/broken", R"(,"key_values":{"A":)" + jsonText(canary("failed")) + "}"),
             u"failed"_s);

    // Values of a pending, a rejected and a cancelled request.
    for (const char *word : {"waiting", "reject", "cancel"}) {
        m_search.watch(QString::fromLatin1(word), canary(word));
        const Reply made = m_fixture->call(
            "POST", requests, u"developer"_s,
            target("c/left", R"(,"key_values":{"A":)" + jsonText(canary(word)) + "}"));
        QCOMPARE(made.status, 201);
        const QString path = requests + u'/' + made.object().value("id"_L1).toString() + u'/';
        if (word == "reject"_ba)
            QCOMPARE(
                m_fixture->call("POST", path + u"reject"_s, u"approver"_s, R"({"reason":"no"})")
                    .status,
                200);
        if (word == "cancel"_ba)
            QCOMPARE(m_fixture->call("POST", path + u"cancel"_s, u"developer"_s, "{}").status, 200);
    }

    // Credentials: an agent's secret, its data key, a login token and a new password.
    const Reply minted =
        m_fixture->call("POST", u"/api/v1/agents"_s, u"admin"_s, R"({"name":"second"})",
                        {{"Idempotency-Key"_ba, "mint-1"_ba}});
    const QByteArray secret = minted.object().value("agent_secret"_L1).toString().toLatin1();
    m_search.watch(u"agent secret"_s, secret);
    const QString agent = u"/api/v1/agents/"_s + minted.object().value("id"_L1).toString();
    const Reply dek =
        m_fixture->call("POST", agent + u"/dek"_s, {}, {}, {{"X-Agent-Secret"_ba, secret}});
    QCOMPARE(dek.status, 201);
    m_search.watch(u"data key"_s, QByteArray::fromBase64(
                                      dek.object().value("plaintext"_L1).toString().toLatin1()));
    const Reply login = m_fixture->call(
        "POST", u"/api/v1/auth/login"_s, {},
        R"({"email":"developer@secret-broker.dev","password":"canary-of-a-seed-password-71"})");
    QCOMPARE(login.status, 200);
    m_search.watch(u"login token"_s, login.object().value("token"_L1).toString().toLatin1());
}

void TestCanary::submitCanaryValuesViaLinkAndColleague()
{
    const Reply made = m_fixture->call(
        "POST", requests, u"developer"_s,
        target(
            "c/asked",
            R"(,"key_values":{"A":{"ask":{"link":true}},"B":{"ask":{"email":"admin@secret-broker.dev"}}})"));
    const QString id = made.object().value("id"_L1).toString();
    const QString path = requests + u'/' + id;
    const client::HttpHeaders once{{"Idempotency-Key"_ba, "asked-1"_ba}};
    const Reply link =
        m_fixture->call("POST", path + u"/links"_s, u"developer"_s, R"({"key_name":"A"})", once);
    QCOMPARE(link.status, 201);
    const QByteArray token = link.object().value("url"_L1).toString().section(u'#', 1).toLatin1();
    m_search.watch(u"secret of a link"_s, token);
    m_search.watch(u"value from a link"_s, canary("vendor"));
    m_search.watch(u"value from a colleague"_s, canary("colleague"));
    refuse("POST", path + u"/links"_s, u"developer"_s, R"({"key_name":"A"})", once);
    const QByteArray byLink =
        R"({"token":")" + token + R"(","value":)" + jsonText(canary("vendor")) + '}';
    QCOMPARE(m_fixture->call("POST", u"/api/v1/links/enter"_s, {}, byLink, once).status, 204);
    refuse("POST", u"/api/v1/links/enter"_s, {}, byLink);
    const QByteArray typed = R"({"key_name":"B","value":)" + jsonText(canary("colleague")) + '}';
    QCOMPARE(m_fixture->call("POST", path + u"/values"_s, u"admin"_s, typed, once).status, 204);
    refuse("POST", path + u"/values"_s, u"admin"_s, typed);
    QCOMPARE(m_fixture->call("POST", path + u"/approve"_s, u"approver"_s, "{}").status, 200);
    QCOMPARE(m_fixture->waitForStatus(id, {u"executed"_s, u"failed"_s}), u"executed"_s);
    QFile arrived(m_fixture->filePath(u"c/asked"_s));
    QVERIFY(arrived.open(QIODevice::ReadOnly));
    const QJsonObject values = QJsonDocument::fromJson(arrived.readAll()).object();
    QCOMPARE(values.value("A"_L1).toString().toUtf8(), canary("vendor"));
    QCOMPARE(values.value("B"_L1).toString().toUtf8(), canary("colleague"));
}

/// An inspection, and the secret before and after a patch: the server learns names, and nothing of
/// the values.
void TestCanary::secretDetailsContainNoValuesOrDigests()
{
    const auto watchDigest = [&](const QByteArray &bytes) {
        m_search.watch(u"digest of a value or file"_s, crypto::sha256(bytes));
    };
    const QByteArray content = R"({"KEPT":)" + jsonText(canary("kept")) + R"(,"OLD":)" +
                               jsonText(canary("replaced")) + R"(,"DEEP":{)" +
                               jsonText(canary("inner name")) + ":1}}";
    for (const char *kind : {"kept", "replaced", "inner name", "plain"}) {
        m_search.watch(u"value of an inspected secret"_s, canary(kind));
        watchDigest(canary(kind));
    }
    watchDigest(content);
    const auto inspected = [&](const QByteArray &ref, const QByteArray &stored) {
        QFile file(m_fixture->filePath(QString::fromLatin1(ref)));
        if (!file.open(QIODevice::WriteOnly) || file.write(stored) != stored.size())
            qFatal("cannot write %s", ref.constData());
        file.close();
        const Reply made = m_fixture->call("POST", requests + u"/read"_s, u"developer"_s,
                                           target(ref, R"(,"target_keys":["KEPT"])"));
        return u"/api/v1/secrets/%1/details"_s.arg(made.object().value("secret_id"_L1).toString());
    };
    QByteArray responses;
    const auto detailsAt = [&](const QString &path) {
        const Reply reply = m_fixture->call("GET", path, u"developer"_s);
        responses += reply.body;
        return reply.object();
    };
    const QString plain = inspected("c/plain", canary("plain"));
    QTRY_COMPARE(detailsAt(plain).value("state"_L1).toString(), u"present"_s);
    const QString keyed = inspected("c/inspected", content);
    QTRY_COMPARE(detailsAt(keyed).value("keys"_L1).toArray().size(), 3);

    m_search.watch(u"value of an added key"_s, canary("added"));
    const QString id =
        carryOut({},
                 target("c/inspected", R"(,"key_values":{"OLD":"x","ADDED":)" +
                                           jsonText(canary("added")) + R"(,"Z":"1"})"),
                 u"executed"_s);
    const QJsonObject done = detailsAt(requests + u'/' + id).value("key_changes"_L1).toObject();
    QVERIFY(done.value("is_result"_L1).toBool());
    QCOMPARE(done.value("other_key_count"_L1).toInt(), 2);
    QCOMPARE(detailsAt(keyed).value("keys"_L1).toArray().size(), 5);
    QFile written(m_fixture->filePath(u"c/inspected"_s));
    QVERIFY(written.open(QIODevice::ReadOnly));
    watchDigest(written.readAll());
    QCOMPARE(m_search.in(u"details of secrets"_s, responses), QStringList());
}

/// The later searches also cover the plain values, which are only ever stored encrypted.
void TestCanary::plainValuesAppearOnlyWhereTheyAreShown()
{
    CanarySearch hidden;
    CanarySearch plain;
    const auto watched = [&](CanarySearch &search, const QByteArray &value) {
        for (CanarySearch *each : {&search, &m_search}) {
            each->watch(QString::fromUtf8(value), value);
            each->watch(u"digest of "_s + QString::fromUtf8(value), crypto::sha256(value));
        }
        return jsonText(value);
    };
    const auto ofLength = [&](int length) {
        const QByteArray value = canary("sized").leftJustified(length, 'x');
        for (CanarySearch *each : {&hidden, &m_search}) {
            each->watch(u"start of a long value"_s, canary("sized"));
            each->watch(u"digest of a long value"_s, crypto::sha256(value));
        }
        return jsonText(value);
    };
    const auto settings = [&](const QByteArray &name) -> QByteArray {
        return R"({"SUBMITTED":)" + ofLength(submittedLength) + R"(,"LEVEL":)" +
               watched(plain, "plain-level-of-" + name + "-4c1e") + R"(,"TOKEN":)" +
               watched(hidden, "hidden-token-of-" + name + "-77d2") + R"(,"DB_URL":)" +
               watched(hidden, "pg://app:password-of-" + name + "-e09b@db") + "}";
    };
    QByteArray shown;
    QByteArray others;
    int calls = 0;
    const auto call = [&](QByteArray &responses, const QByteArray &method, const QString &path,
                          const QString &role, const QByteArray &body = {}) {
        client::HttpHeaders headers;
        if (method == "POST")
            headers = {{"Idempotency-Key"_ba, "plain-" + QByteArray::number(++calls)}};
        const Reply reply = m_fixture->call(method, u"/api/v1"_s + path, role, body, headers);
        if (reply.status / 100 != 2)
            qFatal("%s: %d %s", qPrintable(path), reply.status, reply.body.constData());
        responses += reply.body;
        return reply;
    };
    const QString developer = u"developer"_s;
    const QString approver = u"approver"_s;
    QFile staging(m_fixture->filePath(u"c/staging"_s));
    QVERIFY(staging.open(QIODevice::WriteOnly));
    staging.write(R"({"STORED":)" + ofLength(storedLength) + R"(,"READ":)" + ofLength(readLength) +
                  "}");
    staging.close();
    carryOut({}, target("c/staging", R"(,"key_values":)" + settings("staging")), u"executed"_s);
    const QString read =
        u"/requests/"_s +
        carryOut(u"/read"_s, target("c/staging", R"(,"target_keys":["READ"])"), u"executed"_s);
    call(others, "GET", read, approver);
    call(others, "GET", read + u"/wraps"_s, developer);
    carryOut({}, target("c/prod", R"(,"key_values":)" + settings("prod")), u"executed"_s);
    const QJsonObject change = call(others, "POST", u"/requests"_s, developer,
                                    target("c/prod", R"(,"key_values":)" + settings("change")))
                                   .object();
    const QString id = change.value("id"_L1).toString();
    const QString request = u"/requests/"_s + id;
    const QString secret = u"/secrets/"_s + change.value("secret_id"_L1).toString();

    const QByteArray arrow = "plain-level-of-prod-4c1e → plain-level-of-change-4c1e";
    QVERIFY(call(shown, "GET", request, approver).body.contains(arrow));
    QVERIFY(call(shown, "POST", u"/decisions/preview"_s, approver,
                 R"({"action":"approve","request_ids":[")" + id.toLatin1() + "\"]}")
                .body.contains(arrow));
    QVERIFY(call(shown, "GET", secret + u"/details"_s, developer).body.contains("level-of-prod"));
    const QString since = call(others, "POST", u"/comparisons"_s, developer,
                               R"({"left":"c/staging","right":"c/prod"})")
                              .object()
                              .value("since"_L1)
                              .toString();
    const QString comparison = u"/comparisons?left=c/staging&right=c/prod&since="_s +
                               QString::fromLatin1(QUrl::toPercentEncoding(since));
    QTRY_VERIFY(
        call(shown, "GET", comparison, developer).object().value("is_complete"_L1).toBool());
    QVERIFY(shown.contains("plain-level-of-staging"));

    call(others, "POST", secret + u"/refresh"_s, developer, "{}");
    call(others, "POST", request + u"/approve"_s, approver, "{}");
    QCOMPARE(m_fixture->waitForStatus(id, {u"executed"_s, u"failed"_s}), u"executed"_s);
    call(others, "GET", request, approver);
    call(others, "GET", secret + u"/history"_s, developer);
    QCOMPARE(hidden.in(u"responses"_s, shown + others), QStringList());
    QCOMPARE(lengthsIn(shown + others), QList<int>());
    QCOMPARE(plain.in(u"responses that show no values"_s, others), QStringList());
}

/// The ID token of a pipeline is a credential, also one that a trust refuses.
void TestCanary::runPipelineLoginsWithCanaryTokens()
{
    const test::PipelineIssuer issuer;
    const Reply account = m_fixture->call("POST", u"/api/v1/users"_s, u"admin"_s,
                                          R"({"email":"ci@example.org","kind":"service"})");
    const QString trusts = u"/api/v1/users/%1/trusts"_s.arg(account.object()[u"id"].toString());
    QCOMPARE(m_fixture
                 ->call("POST", trusts, u"admin"_s,
                        R"({"name":"ci","claims":{"repository_id":["456789"]},"issuer":")" +
                            issuer.issuer().toLatin1() + R"(","keys":)" + issuer.keySet() + '}')
                 .status,
             201);
    const auto bodyFor = [&](const QString &audience) -> QByteArray {
        const QByteArray token = issuer.token(audience);
        m_search.watch(u"signature of an ID token"_s, token.sliced(token.lastIndexOf('.') + 1));
        return R"({"email":"ci@example.org","token":")" + token + "\"}";
    };
    const QString path = u"/api/v1/auth/trust-login"_s;
    refuse("POST", path, {}, bodyFor(u"another service"_s));
    const Reply login = m_fixture->call("POST", path, {}, bodyFor(u"https://broker.example.org"_s));
    QCOMPARE(login.status, 200);
    m_search.watch(u"login of a pipeline"_s, login.object()[u"token"].toString().toLatin1());
}

void TestCanary::refuse(const QByteArray &method, const QString &path, const QString &role,
                        const QByteArray &body, client::HttpHeaders headers)
{
    const Reply reply = m_fixture->call(method, path, role, body, std::move(headers));
    QVERIFY2(reply.status >= 400, body.left(200).constData());
    m_errors += reply.body;
    for (const auto &[name, text] : reply.headers)
        m_errors += name + ": " + text + "\n";
    ++m_refusals;
}

/// Invalid input that contains a value, in every field where a user could enter it.
void TestCanary::invalidCallsWithCanaryValuesAreRefused()
{
    const QByteArray value = canary("refused");
    const QByteArray text = jsonText(value);
    m_search.watch(u"refused value"_s, value);
    for (const QByteArray &bad :
         {R"(,"key_values":)" + text, R"(,"key_values":[)" + text + "]",
          R"(,"key_values":{"A":[)" + text + "]}", R"(,"key_values":{"A":{"B":)" + text + "}}",
          R"(,"key_values":{"A":)" + text + R"(,"A":)" + text + "}",
          R"(,"key_values":{"":)" + text + "}",
          R"(,"key_values":{"A":)" + text + R"(},"project_id":"x")",
          R"(,"key_values":{"A":)" + text + R"(},"unknown":1)",
          R"(,"key_values":{"A":)" + text + R"(},"key_values_b64":{"A":"AA=="})",
          R"(,"key_values_b64":{"A":)" + text + "}",
          R"(,"key_values_b64":{"A":")" + value.toBase64() + "!\"}",
          R"(,"key_values":{"A":)" + text + R"(},"environment":"nowhere")",
          R"(,"key_values":{"A":"\ud800)" + text.sliced(1) + "}"})
        refuse("POST", requests, u"developer"_s, target("c/refused", bad));
    const QByteArray good = target("c/refused", R"(,"key_values":{"A":)" + text + "}");
    refuse("POST", requests, u"developer"_s, good.chopped(2));
    refuse("POST", requests, u"developer"_s, good + "x");
    refuse("POST", requests, u"approver"_s, good);
    refuse("POST", requests, {}, good);
    refuse("POST", requests + u"/nowhere"_s, u"developer"_s, good);
    refuse("PUT", requests, u"developer"_s, good);
    refuse("POST", requests, u"developer"_s, good, {{"Idempotency-Key"_ba, "a b"_ba}});
    refuse("POST", requests, u"developer"_s,
           target("c/refused",
                  R"(,"key_values":{"A":")" + QByteArray(1024 * 1024, 'x') + text.sliced(1) + "}"));
    // The same idempotency key with another body.
    QCOMPARE(
        m_fixture
            ->call("POST", requests, u"developer"_s, good, {{"Idempotency-Key"_ba, "twice"_ba}})
            .status,
        201);
    refuse("POST", requests, u"developer"_s,
           target("c/other", R"(,"key_values":{"A":)" + text + "}"),
           {{"Idempotency-Key"_ba, "twice"_ba}});

    const QByteArray password = "canary-password-typed-wrong-53";
    m_search.watch(u"wrong password"_s, password);
    refuse("POST", u"/api/v1/auth/login"_s, {},
           R"({"email":"developer@secret-broker.dev","password":")" + password + "\"}");
    refuse("POST", u"/api/v1/auth/login"_s, {}, R"({"email":7,"password":")" + password + "\"}");
    refuse("POST", u"/api/v1/auth/login"_s, {},
           R"({"email":"a@b.c","password":[")" + password + "\"]}");
    refuse("POST", u"/api/v1/auth/password"_s, u"developer"_s,
           R"({"current_password":")" + password + R"(","new_password":")" + password + "\"}");
    refuse("GET", u"/api/v1/users/me"_s, {}, {}, {{"Authorization"_ba, "Bearer " + password}});
    const QString agent = u"/api/v1/agents/00000000-0000-4000-8000-00000000000a"_s;
    refuse("POST", agent + u"/dek"_s, {}, {}, {{"X-Agent-Secret"_ba, password}});
    refuse("POST", agent + u"/wraps"_s, {}, R"({"value":")" + value.toBase64() + "\"}",
           {{"X-Agent-Secret"_ba, password}});
    QVERIFY(m_refusals > 25);
}

void TestCanary::responsesAndMetricsContainNoCanaries()
{
    QCOMPARE(m_search.in(u"error answers"_s, m_errors), QStringList());
    const Reply metrics = m_fixture->call("GET", u"/metrics"_s, {});
    QVERIFY(metrics.body.contains("http"));
    QCOMPARE(m_search.in(u"metrics"_s, metrics.body), QStringList());
    QCOMPARE(lengthsIn(metrics.body), QList<int>());
    for (const QString &path :
         {u"/api/v1/audit-events?limit=1000"_s, u"/api/v1/jobs?limit=1000"_s,
          u"/api/v1/requests?limit=1000"_s, u"/api/v1/agents"_s, u"/api/v1/secrets?limit=1000"_s,
          u"/api/v1/stores"_s, u"/api/v1/reports/requests"_s, u"/api/v1/reports/access"_s}) {
        const Reply reply = m_fixture->call("GET", path, u"admin"_s);
        QCOMPARE(reply.status, 200);
        QVERIFY(reply.body.size() > 200);
        QCOMPARE(m_search.in(path, reply.body), QStringList());
        QVERIFY2(lengthsIn(reply.body).isEmpty(), qPrintable(path));
    }
}

void TestCanary::dumpAndBackupContainNoCanaries()
{
    const QByteArray dump = ownerDump();
    QVERIFY(dump.contains("INSERT INTO public.secret_wraps"));
    QVERIFY(dump.contains("INSERT INTO public.audit_events"));
    const QByteArray backup = backupOf(m_fixture->databaseUrl());
    QVERIFY(backup.contains("\twrap.create\t"));
    for (const auto &[place, text] : {std::pair(u"dump"_s, dump), std::pair(u"backup"_s, backup)}) {
        QCOMPARE(m_search.in(place, text), QStringList());
        // The one column that holds lengths shows that the search finds them in real data.
        QCOMPARE(lengthsIn(text), (QList{submittedLength, readLength}));
        QCOMPARE(lengthsIn(withoutLengthsOfWraps(text)), QList<int>());
    }
}

void TestCanary::searchFindsOnlyWholeLengths()
{
    for (const char *text :
         {R"({"size":213947})", R"("213947")", "It has 213,947 bytes.", "length=213947."})
        QVERIFY2(test::mentionsLength(text, storedLength), text);
    for (const char *text : {"12:00:00.213947Z", "12:00:00.213947+00", "a0213947-", "2139470",
                             "QQ+213947/A", "QQ-213947_A"})
        QVERIFY2(!test::mentionsLength(text, storedLength), text);
}

/// The search finds a planted value in every place and encoding.
void TestCanary::searchFindsPlantedCanary()
{
    const QByteArray value = "planted-canary-5b1d-0a";
    CanarySearch search;
    search.watch(u"planted"_s, value);
    for (const auto &[form, bytes] : test::formsOf(value)) {
        QCOMPARE(search.in(u"text"_s, "before " + bytes + " after").isEmpty(), false);
        QCOMPARE(search.in(u"text"_s, "before " + bytes.mid(1)).isEmpty(), true);
    }
    for (int offset = 0; offset < 3; ++offset)
        QVERIFY(
            !search.in(u"text"_s, (QByteArray(offset, 'x') + value + "yz").toBase64()).isEmpty());
    QString owner = m_fixture->databaseUrl();
    owner.replace(u"sb_app"_s, u"sb_owner"_s);
    test::runSql(owner, "CREATE TABLE planted (t text, b bytea, j jsonb);"
                        "INSERT INTO planted (t) VALUES ('" +
                            value + "');");
    QVERIFY(!search.in(u"dump"_s, ownerDump()).isEmpty());
    test::runSql(owner, "UPDATE planted SET t = NULL, b = '" + value + "'");
    QVERIFY(!search.in(u"dump"_s, ownerDump()).isEmpty());
    test::runSql(owner, "UPDATE planted SET b = NULL, j = jsonb_build_object('v', encode('" +
                            value + "', 'base64'))");
    QVERIFY(!search.in(u"dump"_s, ownerDump()).isEmpty());
    // After the table is dropped, the value is still in the write-ahead log.
    test::runSql(owner, "DROP TABLE planted; CHECKPOINT");
    QVERIFY(search.in(u"dump"_s, ownerDump()).isEmpty());
    const QString cluster = m_fixture->directory() + u"/server/postgres"_s;
    QVERIFY(search.below(cluster).join(u' ').contains(u"pg_wal"_s));
    // A value in a log file.
    QFile log(m_fixture->directory() + u"/server.log"_s);
    QVERIFY(log.open(QIODevice::Append));
    log.write(R"({"message":")" + value + "\"}\n");
    log.close();
    QVERIFY(!search.below(m_fixture->directory(), {u"/server/"_s}).isEmpty());
}

void TestCanary::filesAndLogsContainNoCanaries()
{
    m_fixture->stopAgent();
    m_fixture->stopServer();
    QVERIFY(m_fixture->logs().contains("request"));
    QCOMPARE(lengthsIn(m_fixture->logs()), QList<int>());
    // These files may contain secrets: generated passwords are stored in `keys`, the ready file and
    // the first terminal output. The provider's files contain the values themselves.
    const QStringList rightPlaces{u"/server/keys/"_s, u"/files/"_s, u"/ready.json"_s,
                                  u"/server.out"_s};
    QCOMPARE(m_search.below(m_fixture->directory(), rightPlaces), QStringList());
}

/// Core dumps are disabled in these programs, whatever the system's limits allow.
void TestCanary::crashWritesNoCoreDump()
{
    const QByteArray data = QFile::encodeName(m_fixture->directory() + u"/server"_s);
    const QByteArray files = QFile::encodeName(m_fixture->directory() + u"/files"_s);
    const std::vector<std::pair<QString, QByteArrayList>> programs{
        {u"sb-server"_s, {"dev", "--data-dir", data, "--listen", "127.0.0.1:0"}},
        {u"sb-agent"_s, {}},
    };
    for (const auto &[name, arguments] : programs) {
        const pid_t child = startWithCores(name, arguments, files);
        QVERIFY(child > 0);
        QCOMPARE(::kill(child, SIGSEGV), 0);
        int status = 0;
        QCOMPARE(::waitpid(child, &status, 0), child);
        QVERIFY2(WIFSIGNALED(status) && WTERMSIG(status) == SIGSEGV, qPrintable(name));
        QVERIFY2(!WCOREDUMP(status), qPrintable(name));
    }
}

QTEST_GUILESS_MAIN(TestCanary)
#include "tst_canary.moc"
