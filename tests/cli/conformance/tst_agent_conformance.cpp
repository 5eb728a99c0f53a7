// `sbctl agent conformance`: the documentation's reference agent and sb-agent pass. For an agent
// that breaks a rule, the result names the rule.
#include "tests/support/programs/program_fixture.h"

#include <memory>
#include <vector>

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

namespace {

struct Verdict
{
    int exitCode = -1;
    int passed = 0;
    QStringList failed = {};
    QByteArray error = {};
};

/// A running examination. Examinations mostly wait, so all of them run in parallel.
class Examination
{
public:
    explicit Examination(const QString &command, const QStringList &more = {})
    {
        QProcessEnvironment environment = test::environmentWithoutSettings();
        environment.insert(u"SB_CLAIM_INTERVAL"_s, u"200ms"_s);
        m_process.setProcessEnvironment(environment);
        m_process.start(
            test::programPath(u"sbctl"_s),
            QStringList{u"agent"_s, u"conformance"_s, u"--run"_s, command, u"-o"_s, u"json"_s} +
                more);
    }

    Verdict verdict()
    {
        if (m_process.state() != QProcess::NotRunning && !m_process.waitForFinished(170'000))
            qFatal("the examination does not end");
        Verdict verdict{.exitCode = m_process.exitCode(),
                        .error = m_process.readAllStandardError()};
        for (const QJsonValue &check :
             QJsonDocument::fromJson(m_process.readAllStandardOutput()).array()) {
            const QJsonObject object = check.toObject();
            if (object.value("passed"_L1).toBool())
                ++verdict.passed;
            else
                verdict.failed.append(object.value("check"_L1).toString());
        }
        return verdict;
    }

private:
    QProcess m_process;
};

Verdict examine(const QString &command, const QStringList &more = {})
{
    return Examination(command, more).verdict();
}

QByteArray referenceAgent()
{
    QFile file(qEnvironmentVariable("SB_SOURCE_DIR") + u"/docs/reference-agent/agent.py"_s);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

const QString python = u"python3 "_s;

/// Installs the `cryptography` package, which the reference agent imports, and returns its folder.
QByteArray installCryptography()
{
    QProcess process;
    process.setProcessChannelMode(QProcess::ForwardedErrorChannel);
    process.setWorkingDirectory(qEnvironmentVariable("SB_SOURCE_DIR") + u"/tests/support"_s);
    process.start(u"python3"_s,
                  {u"-B"_s, u"-c"_s, u"from harness.crypto import FOLDER; print(FOLDER)"_s});
    process.waitForFinished(-1);
    return process.readAllStandardOutput().trimmed();
}

/// The reference agent with one broken rule, and the check that must detect it.
struct Fault
{
    const char *check;
    QByteArray rule;
    QByteArray instead;
};

const std::vector<Fault> &allFaults();

} // namespace

class TestAgentConformance : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void initTestCase()
    {
        const QByteArray packages = installCryptography();
        QVERIFY2(!packages.isEmpty(), "could not install cryptography from PyPI");
        qputenv("PYTHONPATH", packages);
        m_reference = std::make_unique<Examination>(python + qEnvironmentVariable("SB_SOURCE_DIR") +
                                                    u"/docs/reference-agent/agent.py"_s);
        m_own = std::make_unique<Examination>(test::programPath(u"sb-agent"_s));
        m_other = std::make_unique<Examination>(u"STORE_TYPE=other "_s + python +
                                                    qEnvironmentVariable("SB_SOURCE_DIR") +
                                                    u"/docs/reference-agent/agent.py"_s,
                                                QStringList{u"--provider"_s, u"other"_s});
        for (const Fault &fault : allFaults()) {
            QByteArray text = referenceAgent();
            QVERIFY2(text.count(fault.rule) == 1, fault.check);
            text.replace(fault.rule, fault.instead);
            QFile agent(m_folder.filePath(u"agent%1.py"_s.arg(m_faulty.size())));
            QVERIFY(agent.open(QIODevice::WriteOnly));
            QCOMPARE(agent.write(text), text.size());
            agent.close();
            m_faulty.push_back(std::make_unique<Examination>(
                python + agent.fileName(), QStringList{u"--patience"_s, u"8s"_s}));
        }
    }

    void theReferenceAgentPasses()
    {
        const QByteArray text = referenceAgent();
        QVERIFY(!text.isEmpty());
        QVERIFY(text.count('\n') <= 105);
        passes(*m_reference, referenceChecks);
    }

    void bundledAgentPasses() { passes(*m_own, ownChecks); }

    void agentWithStoreTypeOtherPasses() { passes(*m_other, otherTypeChecks); }

    /// An agent of the first version of the protocol, which has none of the later abilities.
    void olderAgentPasses()
    {
        QByteArray text = referenceAgent();
        text.replace("[\"versions\", \"generate\"]", "[]");
        text.replace("unchanged_keys", "unknown_member");
        QFile agent(m_folder.filePath(u"older.py"_s));
        QVERIFY(agent.open(QIODevice::WriteOnly) && agent.write(text) == text.size());
        agent.close();
        Examination older(python + agent.fileName());
        passes(older, olderChecks);
    }

    void faultyAgentFailsExpectedCheck_data()
    {
        QTest::addColumn<int>("number");
        for (std::size_t number = 0; number < allFaults().size(); ++number)
            QTest::newRow(allFaults()[number].check) << static_cast<int>(number);
    }

    void faultyAgentFailsExpectedCheck()
    {
        QFETCH(int, number);
        const auto at = static_cast<std::size_t>(number);
        const Verdict verdict = m_faulty.at(at)->verdict();
        QCOMPARE(verdict.exitCode, 1);
        QVERIFY2(verdict.failed.contains(QString::fromLatin1(allFaults()[at].check)),
                 qPrintable(verdict.failed.join(u"; "_s)));
        QVERIFY2(!verdict.error.contains("canary"), verdict.error.constData());
    }

    void slowStartDoesNotFailRegistrationCheck()
    {
        const Verdict verdict =
            examine(u"sh -c 'sleep 2; exec %1'"_s.arg(test::programPath(u"sb-agent"_s)),
                    {u"--patience"_s, u"10ms"_s});
        QVERIFY(verdict.passed > 0);
        QVERIFY(!verdict.failed.contains(u"registers its x25519 key"_s));
    }

    void theOutputOfAFailedAgentIsShown()
    {
        const Verdict verdict =
            examine(u"GREETING='I am' sh -c 'echo $GREETING lost >&2; echo $SB_AGENT_SECRET'"_s);
        QCOMPARE(verdict.exitCode, 1);
        QVERIFY2(verdict.error.contains("I am lost"), verdict.error.constData());
        QVERIFY2(verdict.error.contains("line contains a value"), verdict.error.constData());
        QCOMPARE(verdict.error.count('\n'), 3);
    }

    void aProgramThatIsNotAnAgentFails()
    {
        const Verdict verdict = examine(u"false"_s);
        QCOMPARE(verdict.exitCode, 1);
        QVERIFY(verdict.failed.contains(u"registers its x25519 key"_s));
        QCOMPARE(examine({}).exitCode, 2);
        QCOMPARE(examine(u"false"_s, {u"--patience"_s, u"soon"_s}).exitCode, 2);
    }

private:
    static constexpr int olderChecks = 29;
    static constexpr int referenceChecks = 37;
    /// Without the checks that only work for files.
    static constexpr int otherTypeChecks = 33;
    /// With those of `remove` and `undo`, which the reference agent does not have.
    static constexpr int ownChecks = 46;

    static void passes(Examination &examination, int checks)
    {
        const Verdict verdict = examination.verdict();
        QVERIFY2(verdict.failed.isEmpty(), qPrintable(verdict.failed.join(u"; "_s)));
        QCOMPARE(verdict.exitCode, 0);
        QCOMPARE(verdict.passed, checks);
    }

    const QTemporaryDir m_folder;
    std::unique_ptr<Examination> m_reference;
    std::unique_ptr<Examination> m_own;
    std::unique_ptr<Examination> m_other;
    std::vector<std::unique_ptr<Examination>> m_faulty;
};

namespace {

// Defined after the class, because moc stops parsing at the first raw string.
const std::vector<Fault> &allFaults()
{
    static const std::vector<Fault> faults{
        {"refuses a value with a mismatched hash", R"(!= response["content_hash"])", "== 0"},
        {"refuses an unencrypted value", R"(    if "value" in response: raise)",
         R"(    if "value" in response: return base64.b64decode(response["value"]).decode()
    if 0: raise)"},
        {"preserves keys that were not specified", " | new\n", " and new or new\n"},
        {"reports exactly which keys are unchanged", "old.get(key) == new[key]", "False"},
        {"reads only the requested keys", R"((job.get("target_keys") or bundle))", "bundle"},
        {"stays inside its root", R"(raise ValueError("the name of the secret is not valid"))",
         "pass"},
        {"does not violate the protocol", R"(dek, nonce = call("POST", "/dek"), os.urandom(12))",
         R"(dek, nonce = call("POST", "/dek"), bytes(12))"},
        {"reports which secrets exist", R"({"secret_ref": r})", R"({"secret_ref": "x" + r})"},
        {"does not leak values or its secret in errors or output", "    return value.decode()",
         "    print(value, flush=True); return value.decode()"},
        {"abandons a job after losing its claim", "== 409: return  #",
         R"(== 409: return call("POST", path + "/complete", outcome, X_Claim_Id=claim)  #)"},
        {"retries fetching a value after a 503", R"(insist(lambda: call("GET", )",
         R"((lambda do: do())(lambda: call("GET", )"},
        {"retries a completion that got no response",
         R"(insist(lambda: call("POST", path + "/complete")",
         R"((lambda do: do())(lambda: call("POST", path + "/complete")"},
        {"keeps a job while its store is unavailable", "return f\"SB_FILE_ROOT: {fault.strerror}\"",
         "return None"},
        {"records the version before writing",
         R"(f"/jobs/{claimed['id']}/write", {"version": before})", R"("/heartbeat", {})"},
        {"does not write again if the secret has changed since", R"(earlier["version"] != before)",
         "0"},
        {"uses the requested length and characters", R"(range(spec["length"]))", "range(9)"},
        {"continues after a 503", "    except Exception as fault: print",
         "    except KeyError as fault: print"},
    };
    return faults;
}

} // namespace

QTEST_GUILESS_MAIN(TestAgentConformance)
#include "tst_agent_conformance.moc"
