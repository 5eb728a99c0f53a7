// Delivers SIGTERM, SIGINT and optionally SIGHUP as events of the main loop.
#pragma once

#include <functional>

#include <QObject>
#include <QSocketNotifier>

namespace sb::process {

/// Makes a write to a closed connection return an error instead of ending the program.
void ignoreBrokenPipes();
/// Blocks SIGTERM and SIGINT in all threads, so that ProcessSignals receives them. Also ignores
/// broken pipes. Call before any thread starts.
void blockStopSignals();
/// Blocks SIGHUP in all threads, so that ReloadSignal receives it. Call before any thread starts.
void blockReloadSignal();

/// Reports SIGHUP, which asks a program to reload its files.
class ReloadSignal : public QObject
{
    Q_OBJECT

public:
    /// Requires blockReloadSignal() first. Throws std::system_error.
    ReloadSignal();
    ~ReloadSignal() override;

Q_SIGNALS:
    void reloadRequested();

private:
    void read();

    int m_descriptor;
    QSocketNotifier m_notifier;
};

class ProcessSignals : public QObject
{
    Q_OBJECT

public:
    /// Requires blockStopSignals() first. Throws std::system_error.
    ProcessSignals();
    ~ProcessSignals() override;

Q_SIGNALS:
    /// Emitted for each signal. A second signal asks for an immediate stop.
    void stopRequested();

private:
    void read();

    int m_descriptor;
    QSocketNotifier m_notifier;
};

} // namespace sb::process
