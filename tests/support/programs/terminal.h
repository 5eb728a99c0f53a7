// Runs a program in a pseudo-terminal, with typed input and visible output.
#pragma once

#include "tests/support/deadline.h"

#include <sys/types.h>

#include <QByteArray>
#include <QProcessEnvironment>
#include <QStringList>

namespace sb::test {

class Terminal
{
public:
    /// Starts the program in a window of that width. An error aborts the test.
    Terminal(const QString &program, const QStringList &arguments,
             const QProcessEnvironment &environment, unsigned short columns = 80);
    Terminal(const Terminal &) = delete;
    Terminal &operator=(const Terminal &) = delete;
    /// Kills the program if it still runs.
    ~Terminal();

    void type(const QByteArray &text) const;
    /// Returns true if the terminal shows typed characters.
    [[nodiscard]] bool hasEcho() const;
    /// Waits until the output contains `text`.
    [[nodiscard]] bool has(const QByteArray &text, int milliseconds = deadlineMs);
    /// Waits until the output contains `text` after the text that the last call has found.
    [[nodiscard]] bool hasNext(const QByteArray &text, int milliseconds = deadlineMs);
    /// Waits for the end. Returns -1 after a timeout or a crash.
    [[nodiscard]] int exitCode(int milliseconds = deadlineMs);

    /// Returns the whole output so far. Here and in the searches, a message that sbctl has wrapped
    /// is one line.
    [[nodiscard]] const char *shown() const { return m_shown.constData(); }

    /// Returns the lines of the output so far.
    [[nodiscard]] QStringList lines() const;
    /// The same, with each row of a wrapped message.
    [[nodiscard]] QStringList rows() const;

private:
    /// Returns false at the end of the output.
    bool read(int milliseconds);

    int m_terminal = -1;
    pid_t m_pid = -1;
    QByteArray m_written;
    QByteArray m_shown;
    /// End of the text that hasNext() has found.
    qsizetype m_found = 0;
};

} // namespace sb::test
