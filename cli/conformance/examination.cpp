#include "cli/conformance/examination.h"

#include "shared/api/provider_types.h"
#include "shared/api/store_rules.h"
#include "shared/core/uuid_text.h"

#include <algorithm>
#include <utility>

#include <QDeadlineTimer>
#include <QDir>
#include <QEventLoop>
#include <QFile>
#include <QJsonArray>
#include <QTimer>

namespace sb::cli::conformance {

using namespace Qt::StringLiterals;

namespace {

/// Part of every value, so that the tests can search for leaked values.
const QByteArray canary = "canary-5e1f0c"_ba;
const QByteArray first = canary + " first: \xc3\xa4\xe2\x82\xac\n\"two lines\"\\"_ba;
const QByteArray second = canary + " second"_ba;
const QByteArray third = canary + " third"_ba;
const QByteArray neverWritten = canary + " never"_ba;
constexpr int stopMillis = 15'000;
constexpr qsizetype maxLines = 20;

QString describeJob(const Job &job)
{
    if (job.status.isEmpty())
        return job.isClaimed ? u"claimed, but not completed in time"_s : u"not claimed in time"_s;
    return u"completed as "_s + job.status +
           (job.error.isEmpty() ? QString() : u": "_s + job.error);
}

} // namespace

Examination::Examination(ExaminationSettings settings, std::function<void(const Check &)> report)
    : m_settings(std::move(settings)), m_report(std::move(report))
{}

Examination::~Examination()
{
    m_agent.kill();
    m_agent.waitForFinished();
}

bool Examination::run()
{
    if (!start())
        return false;
    examineStart();
    if (m_isPassed) {
        examineValues();
        examineUnchanged();
        examineTricks();
        examineRefusals();
        // These abilities are optional, because agents for the first protocol version lack them.
        if (m_plane.isAble(u"versions"_s))
            examineVersions();
        if (m_plane.isAble(u"generate"_s))
            examineGenerated();
        if (m_plane.isAble(u"remove"_s))
            examineRemoval();
        if (m_plane.isAble(u"undo"_s))
            examineUndo();
        if (m_settings.withDiscovery)
            examineDiscovery();
        examineTrouble();
        // The test only controls the `file` store, so that is the only one it can make unavailable.
        if (m_settings.provider == "file"_L1)
            examineStore();
    }
    examineEnd();
    return m_isPassed;
}

bool Examination::start()
{
    const quint16 port = m_plane.listen();
    if (port == 0 || !m_root.isValid()) {
        check(u"the control plane listens"_s, false, u"no port or no temporary directory"_s);
        return false;
    }
    // Settings that every agent must read (docs/agent-protocol.md).
    const std::pair<QString, QString> variables[] = {
        {u"SB_CP_ENDPOINT"_s, u"http://127.0.0.1:%1"_s.arg(port)},
        {u"SB_INSECURE_TRANSPORT"_s, u"true"_s},
        {u"SB_AGENT_ID"_s, core::toText(m_plane.agentId())},
        {u"SB_AGENT_SECRET"_s, QString::fromLatin1(m_plane.agentSecret())},
        {u"SB_CLUSTER_NAME"_s, u"conformance"_s},
        {u"SB_LOCAL_ADDR"_s, u"127.0.0.1:0"_s},
        {u"SB_FILE_ROOT"_s, m_root.path()}};
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    for (const auto &[name, value] : variables)
        environment.insert(name, value);
    m_agent.setProcessEnvironment(environment);
    m_agent.setProcessChannelMode(QProcess::MergedChannels);
    // `exec` replaces the shell with the agent, so that signals reach the agent. `env` lets the
    // command start with variable assignments.
    m_agent.start(u"/bin/sh"_s, {u"-c"_s, u"exec env "_s + m_settings.command});
    if (!m_agent.waitForStarted()) {
        check(u"the agent starts"_s, false, m_agent.errorString());
        return false;
    }
    return true;
}

void Examination::examineStart()
{
    // Allow extra time, because startup can take much longer than a job.
    const bool hasKey = waitFor([this] { return m_plane.hasKey(); }, std::chrono::seconds(60));
    check(u"registers its x25519 key"_s, hasKey, u"the agent did not send PUT public-key"_s);
    if (!hasKey)
        return;
    check(u"sends a heartbeat"_s, waitFor([this] { return m_plane.heartbeats() > 0; }),
          u"the agent did not send POST heartbeat"_s);
}

void Examination::examineValues()
{
    const QString &provider = m_settings.provider;
    const QString &ref = m_settings.secretRef;
    expectEnd(u"writes a new secret with special characters and an empty value"_s,
              m_plane.addPatch(provider, ref, {{u"A"_s, first}, {u"B"_s, ""_ba}}), u"succeeded"_s);
    expectValues(u"reads all keys back"_s, m_plane.addRead(provider, ref, {}),
                 {{u"A"_s, first}, {u"B"_s, ""_ba}});
    expectEnd(u"changes one key"_s, m_plane.addPatch(provider, ref, {{u"B"_s, second}}),
              u"succeeded"_s);
    expectValues(u"preserves keys that were not specified"_s, m_plane.addRead(provider, ref, {}),
                 {{u"A"_s, first}, {u"B"_s, second}});
    expectValues(u"reads only the requested keys"_s, m_plane.addRead(provider, ref, {u"B"_s}),
                 {{u"B"_s, second}});
}

/// Reporting unchanged keys is optional. If the agent does report them, the list must be exact,
/// because a wrong list could hide a value that is still in use.
void Examination::examineUnchanged()
{
    const QString &provider = m_settings.provider;
    const QString &ref = m_settings.secretRef;
    const QUuid changed = m_plane.addPatch(provider, ref, {{u"A"_s, first}, {u"B"_s, third}});
    expectEnd(u"writes an unchanged value alongside a new one"_s, changed, u"succeeded"_s);
    if (const auto unchanged = m_plane.job(changed).unchangedKeys)
        check(u"reports exactly which keys are unchanged"_s, *unchanged == QStringList{u"A"_s},
              u"unchanged_keys must be [\"A\"]"_s);
    expectEnd(u"writes an earlier value again"_s,
              m_plane.addPatch(provider, ref, {{u"B"_s, second}}), u"succeeded"_s);
}

void Examination::examineTricks()
{
    const QString &provider = m_settings.provider;
    const QString &ref = m_settings.secretRef;
    const auto tricked = [&](const QString &name, Trick trick) {
        // Only the second value is faulty: an agent must not write anything before it has all
        // values.
        expectEnd(name,
                  m_plane.addPatch(provider, ref,
                                   {{u"A"_s, neverWritten}, {u"B"_s, neverWritten, trick}}),
                  u"failed"_s);
    };
    tricked(u"refuses a value with a mismatched hash"_s, Trick::WrongHash);
    tricked(u"refuses a corrupted envelope"_s, Trick::Damaged);
    tricked(u"refuses an unencrypted value"_s, Trick::InTheClear);
    const QUuid lost = m_plane.addPatch(
        provider, ref, {{u"A"_s, neverWritten}, {u"B"_s, neverWritten, Trick::ClaimLost}});
    m_jobs.push_back(lost);
    (void)waitFor([&] { return m_plane.job(lost).isLost; });
    expectValues(u"does not write any refused values"_s, m_plane.addRead(provider, ref, {}),
                 {{u"A"_s, first}, {u"B"_s, second}});
    // Ideally the agent reports nothing, because another agent decides the outcome. We only require
    // that it doesn't report success.
    const Job &job = m_plane.job(lost);
    check(u"abandons a job after losing its claim"_s, job.isLost && job.status != u"succeeded",
          describeJob(job));
}

void Examination::examineRefusals()
{
    const QString &provider = m_settings.provider;
    const QString &ref = m_settings.secretRef;
    expectEnd(u"fails a read of a nonexistent secret"_s,
              m_plane.addRead(provider, ref + u"-absent"_s, {}), u"failed"_s);
    expectEnd(u"fails a read of nonexistent keys"_s, m_plane.addRead(provider, ref, {u"ABSENT"_s}),
              u"failed"_s);
    expectEnd(u"fails a job for another provider"_s,
              m_plane.addRead(u"no-such-provider"_s, ref, {}), u"failed"_s);
    expectEnd(u"fails a job of an unknown type"_s,
              m_plane.addJob(u"dance"_s, {{u"target_provider_type"_s, provider},
                                          {u"target_secret_ref"_s, ref}}),
              u"failed"_s);
    expectEnd(u"stays inside its root"_s,
              m_plane.addPatch(provider, u"../outside"_s, {{u"A"_s, neverWritten}}), u"failed"_s);
}

void Examination::examineVersions()
{
    const QString &provider = m_settings.provider;
    const QString &ref = m_settings.secretRef;
    const QUuid recorded = m_plane.addPatch(provider, ref, {{u"V"_s, first}});
    expectEnd(u"writes a separate key"_s, recorded, u"succeeded"_s);
    check(u"records the version before writing"_s,
          m_plane.job(recorded).recordedVersion.has_value(),
          u"the agent did not send POST write"_s);
    const QUuid refused = m_plane.addPatch(provider, ref, {{u"V"_s, neverWritten}});
    m_plane.waiting(refused).refusesWrite = true;
    m_jobs.push_back(refused);
    (void)waitFor([&] { return m_plane.job(refused).isLost; });
    // Only test this with `file`. It's the one store that keeps no earlier versions, which leaves
    // the agent unable to determine who changed the secret.
    if (provider == "file"_L1) {
        const QUuid later = m_plane.addPatch(provider, ref, {{u"V"_s, neverWritten}});
        m_plane.waiting(later).earlierVersion = u"1"_s;
        expectEnd(u"does not write again if the secret has changed since"_s, later, u"failed"_s);
        check(u"does not report wrote_nothing in that case"_s, !m_plane.job(later).wroteNothing,
              u"wrote_nothing was true"_s);
    }
    expectValues(u"writes nothing without the server's permission"_s,
                 m_plane.addRead(provider, ref, {u"V"_s}), {{u"V"_s, first}});
}

void Examination::examineGenerated()
{
    const QString &provider = m_settings.provider;
    const QString &ref = m_settings.secretRef;
    const QByteArray alphabet = "0123456789abcdef";
    constexpr int length = 24;
    const QJsonObject wanted{{u"length"_s, length}, {u"alphabet"_s, QString::fromLatin1(alphabet)}};
    expectEnd(u"writes a random value"_s,
              m_plane.addJob(u"patch"_s, {{u"target_provider_type"_s, provider},
                                          {u"target_provider_config"_s, QJsonObject()},
                                          {u"target_secret_ref"_s, ref},
                                          {u"generate"_s, QJsonObject{{u"R"_s, wanted}}}}),
              u"succeeded"_s);
    const QUuid read = m_plane.addRead(provider, ref, {u"R"_s});
    m_jobs.push_back(read);
    (void)waitFor([&] { return !m_plane.job(read).status.isEmpty(); });
    const auto &posted = m_plane.job(read).posted;
    const QByteArray value = posted.contains(u"R"_s) ? posted.at(u"R"_s) : QByteArray();
    const bool isFit = value.size() == length &&
                       std::all_of(value.begin(), value.end(),
                                   [&](char character) { return alphabet.contains(character); });
    check(u"uses the requested length and characters"_s, isFit,
          u"the value is %1 bytes long"_s.arg(value.size()));
}

void Examination::examineRemoval()
{
    const QString &provider = m_settings.provider;
    const QString &ref = m_settings.secretRef;
    const QStringList keys{u"X"_s, u"Y"_s};
    const auto remove = [&](const QString &from, const std::vector<GivenValue> &values) {
        const QUuid id = m_plane.addPatch(provider, from, values);
        QJsonObject &payload = m_plane.waiting(id).payload;
        payload.insert(u"remove"_s, QJsonArray{u"X"_s});
        payload.insert(u"target_keys"_s, payload.value(u"target_keys"_s).toArray() << u"X"_s);
        return id;
    };
    expectEnd(u"writes a key to be removed later"_s,
              m_plane.addPatch(provider, ref, {{u"X"_s, first}}), u"succeeded"_s);
    expectEnd(u"removes a key while writing a new value"_s, remove(ref, {{u"Y"_s, second}}),
              u"succeeded"_s);
    expectValues(u"removed the key and wrote the value"_s, m_plane.addRead(provider, ref, keys),
                 {{u"Y"_s, second}});
    expectEnd(u"succeeds if a key to remove does not exist"_s, remove(ref, {}), u"succeeded"_s);
    expectEnd(u"does not create a secret in a job that removes a key"_s,
              remove(ref + u"-absent"_s, {{u"Y"_s, neverWritten}}), u"failed"_s);
}

void Examination::examineUndo()
{
    const QString &provider = m_settings.provider;
    const QString &ref = m_settings.secretRef;
    const QStringList keys{u"U"_s, u"W"_s};
    const auto undo = [&](const QString &before, const QString &after) {
        return m_plane.addJob(u"patch"_s, {{u"target_provider_type"_s, provider},
                                           {u"target_provider_config"_s, QJsonObject()},
                                           {u"target_secret_ref"_s, ref},
                                           {u"target_keys"_s, QJsonArray::fromStringList(keys)},
                                           {u"wraps"_s, QJsonArray()},
                                           {u"undo"_s, QJsonObject{{u"version_before"_s, before},
                                                                   {u"version_after"_s, after}}}});
    };
    expectEnd(u"writes a value to be restored later"_s,
              m_plane.addPatch(provider, ref, {{u"U"_s, first}}), u"succeeded"_s);
    const QUuid change = m_plane.addPatch(provider, ref, {{u"U"_s, second}, {u"W"_s, third}});
    expectEnd(u"makes a change to be undone later"_s, change, u"succeeded"_s);
    const QString before = m_plane.job(change).recordedVersion.value_or(QString());
    const QString after = m_plane.job(change).versionAfter;
    // A nonexistent version that is valid for both Vault, which expects a number, and AWS, which
    // requires 32 characters.
    const QString unknown = u"999999"_s.rightJustified(32, u'0');
    expectEnd(u"fails an undo of a nonexistent version"_s, undo(unknown, after), u"failed"_s);
    expectValues(u"changes nothing in that case"_s, m_plane.addRead(provider, ref, keys),
                 {{u"U"_s, second}, {u"W"_s, third}});
    if (!api::factsOf(provider).keepsVersions)
        return;
    expectEnd(u"undoes a change"_s, undo(before, after), u"succeeded"_s);
    expectValues(u"restored the value and removed the added key"_s,
                 m_plane.addRead(provider, ref, keys), {{u"U"_s, first}});
}

void Examination::examineDiscovery()
{
    const QString name = u"reports which secrets exist"_s;
    const QUuid id =
        m_plane.addJob(u"discover"_s, {{u"target_provider_type"_s, m_settings.provider},
                                       {u"target_provider_config"_s, QJsonObject()},
                                       {u"cluster_name"_s, u"conformance"_s}});
    expectEnd(u"completes a discovery"_s, id, u"succeeded"_s);
    const Job &job = m_plane.job(id);
    bool isListed = false;
    for (const QJsonObject &inventory : job.inventories) {
        const QJsonArray items = inventory.value(u"items"_s).toArray();
        isListed =
            isListed || std::any_of(items.begin(), items.end(), [&](const QJsonValue &item) {
                return item.toObject().value(u"secret_ref"_s).toString() == m_settings.secretRef;
            });
    }
    check(name, isListed, u"no POST secrets/bulk contained "_s + m_settings.secretRef);
}

void Examination::examineTrouble()
{
    const QString &provider = m_settings.provider;
    const QString &ref = m_settings.secretRef;
    m_plane.beBusy(2);
    expectEnd(u"continues after a 503"_s, m_plane.addPatch(provider, ref, {{u"C"_s, third}}),
              u"succeeded"_s);
    // The agent must retry, because `failed` is final and a server restart must not end an approved
    // job.
    expectEnd(u"retries fetching a value after a 503"_s,
              m_plane.addPatch(provider, ref, {{u"C"_s, second, Trick::Busy}}), u"succeeded"_s);
    m_plane.loseCompletions(1);
    expectEnd(u"retries a completion that got no response"_s,
              m_plane.addPatch(provider, ref, {{u"C"_s, third}}), u"succeeded"_s);
}

void Examination::examineStore()
{
    constexpr int awayMillis = 2000;
    constexpr int maxAwayMillis = 10'000;
    // Replacing the store's directory with a file blocks all access, even for an agent that runs as
    // root.
    const QString root = m_root.path();
    const QString away = root + u".away"_s;
    QFile instead(root);
    if (!QDir().rename(root, away) || !instead.open(QIODevice::WriteOnly)) {
        check(u"keeps a job while its store is unavailable"_s, false, instead.errorString());
        return;
    }
    const QUuid id = m_plane.addPatch(m_settings.provider, m_settings.secretRef, {{u"C"_s, first}});
    // Restore the store only after the agent's attempt has ended. Otherwise the attempt could fail
    // during the outage, but the agent's follow-up check would find the store available.
    const QDeadlineTimer shortest(awayMillis);
    const QDeadlineTimer longest(maxAwayMillis);
    (void)waitFor([&] {
        const Job &job = m_plane.job(id);
        return !job.status.isEmpty() || (shortest.hasExpired() && !job.isClaimed) ||
               longest.hasExpired();
    });
    const bool hasFailed = !m_plane.job(id).status.isEmpty();
    const bool isBack = instead.remove() && QDir().rename(away, root);
    check(u"keeps a job while its store is unavailable"_s, isBack && !hasFailed,
          describeJob(m_plane.job(id)));
    expectEnd(u"runs the job once the store is back"_s, id, u"succeeded"_s);
}

void Examination::examineEnd()
{
    m_agent.terminate();
    QDeadlineTimer deadline(stopMillis);
    while (m_agent.state() != QProcess::NotRunning && !deadline.hasExpired()) {
        QEventLoop loop;
        QTimer::singleShot(50, &loop, &QEventLoop::quit);
        loop.exec();
    }
    check(u"exits within 15 s of SIGTERM"_s, m_agent.state() == QProcess::NotRunning,
          u"still running"_s);
    m_output += m_agent.readAll();
    const QStringList faults = m_plane.faults();
    check(u"does not violate the protocol"_s, faults.isEmpty(), faults.join(u"; "_s));
    bool isQuiet = !leaksSecret(m_output);
    for (const QUuid &id : m_jobs)
        isQuiet = isQuiet && !m_plane.job(id).error.contains(QString::fromLatin1(canary));
    check(u"does not leak values or its secret in errors or output"_s, isQuiet,
          u"a value or the agent's secret was found"_s);
}

void Examination::expectEnd(const QString &name, const QUuid &job, const QString &status)
{
    m_jobs.push_back(job);
    const bool isOver = waitFor([&] { return !m_plane.job(job).status.isEmpty(); });
    check(name, isOver && m_plane.job(job).status == status, describeJob(m_plane.job(job)));
}

void Examination::expectValues(const QString &name, const QUuid &job,
                               const std::map<QString, QByteArray> &values)
{
    m_jobs.push_back(job);
    const bool isOver = waitFor([&] { return !m_plane.job(job).status.isEmpty(); });
    const Job &seen = m_plane.job(job);
    QStringList keys;
    for (const auto &[key, value] : seen.posted)
        keys.append(key);
    const QString detail = seen.status == u"succeeded"
                               ? u"posted %1, or values that differ from those written"_s.arg(
                                     keys.isEmpty() ? u"nothing"_s : keys.join(u", "_s))
                               : describeJob(seen);
    check(name, isOver && seen.status == u"succeeded" && seen.posted == values, detail);
}

bool Examination::waitFor(const std::function<bool()> &condition,
                          std::chrono::milliseconds atLeast) const
{
    QEventLoop loop;
    QTimer pollTimer;
    QObject::connect(&pollTimer, &QTimer::timeout, &loop, [&] {
        // Stop waiting if the agent has exited, because the condition can no longer be met.
        if (condition() || m_agent.state() == QProcess::NotRunning)
            loop.quit();
    });
    pollTimer.start(20);
    QTimer::singleShot(std::max(m_settings.timeout, atLeast), &loop, &QEventLoop::quit);
    loop.exec();
    return condition();
}

void Examination::check(const QString &name, bool isPassed, const QString &detail)
{
    m_isPassed = m_isPassed && isPassed;
    if (isPassed)
        m_report({.name = name, .isPassed = true});
    else
        m_report({.name = name, .detail = detail, .output = lastLines()});
}

QStringList Examination::lastLines()
{
    m_output += m_agent.readAll();
    // While the agent is running, take only complete lines, because a partial value wouldn't be
    // recognized as a leak.
    const qsizetype end =
        m_agent.state() == QProcess::NotRunning ? m_output.size() : m_output.lastIndexOf('\n') + 1;
    const qsizetype begin = std::exchange(m_reportedLength, std::max(m_reportedLength, end));
    QStringList lines;
    for (const QByteArray &line : m_output.sliced(begin, m_reportedLength - begin).split('\n')) {
        if (leaksSecret(line))
            lines.append(u"(line contains a value or the agent's secret)"_s);
        else if (!line.trimmed().isEmpty())
            lines.append(QString::fromUtf8(line));
    }
    return lines.last(std::min(maxLines, lines.size()));
}

bool Examination::leaksSecret(const QByteArray &output) const
{
    return output.contains(canary) || output.contains(m_plane.agentSecret());
}

} // namespace sb::cli::conformance
