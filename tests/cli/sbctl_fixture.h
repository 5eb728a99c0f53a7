// Runs sbctl as a process against a real server. Each user has a separate runtime directory.
#pragma once

#include "tests/support/programs/program_fixture.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTemporaryDir>

namespace sb::test {

/// The test's own variables, and one that aborts sbctl at a warning of Qt. Users would read it.
[[nodiscard]] QProcessEnvironment sbctlEnvironment();

struct SbctlRun
{
    int exitCode = -1;
    QByteArray out = {};
    QByteArray error = {};

    [[nodiscard]] QJsonValue json() const;
    /// Returns the exit code, a space, and standard error.
    [[nodiscard]] QString ending() const;
};

class SbctlFixture
{
public:
    SbctlFixture();
    /// Starts the server with other settings than those of `programs`.
    explicit SbctlFixture(const ProgramFixture::Environment &environment);

    /// Runs sbctl as that user with `input` on standard input. The user's directory stays for later
    /// runs.
    SbctlRun run(const QString &person, const QStringList &arguments, const QByteArray &input = {});
    /// The same for a command line, in which double quotes keep words together.
    SbctlRun runLine(const QString &person, const QString &line, const QByteArray &input = {});
    /// Runs a command line at a terminal. Returns what it has shown. Aborts the test if it fails.
    QString shownBy(const QString &person, const QString &line) const;
    /// Signs in a seeded user. Aborts the test on failure.
    void login(const QString &role);
    /// Starts the agent and waits for its store. An earlier request would get a warning that stops
    /// a scripted vote.
    void startAgent();
    /// Submits a set as the developer, and returns its members' IDs. Aborts the test on failure.
    QStringList submitSet(const QString &type, const QJsonArray &bodies);
    [[nodiscard]] QString passwordOf(const QString &role) const;
    [[nodiscard]] QString runtimeDirectory(const QString &person) const;
    [[nodiscard]] QProcessEnvironment environmentOf(const QString &person) const;

    ProgramFixture programs{ProgramFixture::Environment{
        {QStringLiteral("SB_CLAIM_INTERVAL"), QStringLiteral("100ms")},
        {QStringLiteral("SB_CLUSTER_NAME"), QStringLiteral("cli-site")},
        {QStringLiteral("SB_GITOPS_ENABLED"), QStringLiteral("true")},
        {QStringLiteral("SB_WORKER_GITOPS_POLL_INTERVAL"), QStringLiteral("200ms")},
        {QStringLiteral("SB_OUTBOUND_ALLOW"), QStringLiteral("127.0.0.0/8")}}};
    /// Value of SB_SERVER.
    QString server;
    /// Additional environment variables of sbctl.
    std::map<QString, QString> variables;

private:
    void start();

    QTemporaryDir m_dir;
};

} // namespace sb::test
