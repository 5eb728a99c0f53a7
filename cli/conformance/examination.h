// Runs one agent process against a simulated control plane and checks its behaviour.
#pragma once

#include "cli/conformance/control_plane.h"

#include <chrono>
#include <functional>

#include <QProcess>
#include <QTemporaryDir>

namespace sb::cli::conformance {

struct ExaminationSettings
{
    /// Command line for /bin/sh.
    QString command = {};
    QString provider = QStringLiteral("file");
    /// The secret that the tests write and read. They also use a second secret with a similar name.
    QString secretRef = QStringLiteral("conformance/one");
    bool withDiscovery = true;
    /// Timeout of each job.
    std::chrono::milliseconds timeout{30'000};
};

struct Check
{
    QString name = {};
    bool isPassed = false;
    /// Reason for a failure.
    QString detail = {};
    /// The agent's most recent output, excluding anything that an earlier failed check reported.
    QStringList output = {};
};

class Examination
{
public:
    /// `report` is called for each finished check.
    Examination(ExaminationSettings settings, std::function<void(const Check &)> report);
    Examination(const Examination &) = delete;
    Examination &operator=(const Examination &) = delete;
    ~Examination();

    /// Runs all checks, blocking in a local event loop. Returns true if all of them passed.
    [[nodiscard]] bool run();

private:
    [[nodiscard]] bool start();
    void examineStart();
    void examineValues();
    void examineUnchanged();
    void examineTricks();
    void examineRefusals();
    void examineVersions();
    void examineGenerated();
    void examineRemoval();
    void examineUndo();
    void examineDiscovery();
    void examineTrouble();
    void examineStore();
    void examineEnd();
    /// Requires that the job ends with `status`.
    void expectEnd(const QString &name, const QUuid &job, const QString &status);
    /// Requires that the job succeeds and posts exactly these values.
    void expectValues(const QString &name, const QUuid &job,
                      const std::map<QString, QByteArray> &values);
    /// Waits for `condition` and returns whether it was met. Gives up after the job timeout, or
    /// after `atLeast` if that is longer.
    [[nodiscard]] bool waitFor(const std::function<bool()> &condition,
                               std::chrono::milliseconds atLeast = {}) const;
    void check(const QString &name, bool isPassed, const QString &detail = {});
    [[nodiscard]] QStringList lastLines();
    /// True if the output contains a secret value or the agent's secret.
    [[nodiscard]] bool leaksSecret(const QByteArray &output) const;

    ExaminationSettings m_settings;
    std::function<void(const Check &)> m_report;
    ControlPlane m_plane;
    QTemporaryDir m_root;
    QProcess m_agent;
    /// Complete output of the agent, and the length of the part that was already reported.
    QByteArray m_output;
    qsizetype m_reportedLength = 0;
    std::vector<QUuid> m_jobs;
    bool m_isPassed = true;
};

} // namespace sb::cli::conformance
