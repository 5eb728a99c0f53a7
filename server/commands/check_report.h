// Report of `sb-server doctor` and `check-config`, with one line for each finding.
#pragma once

#include "server/commands/commands.h"

#include <algorithm>

#include <QString>

namespace sb::app {

/// Prints each finding and tracks the exit code.
class CheckReport
{
public:
    void good(const QString &what, const QString &detail) { printFinding(u"ok", what, detail); }

    void warn(const QString &what, const QString &detail) { printFinding(u"warn", what, detail); }

    /// `code` is the exit code that `serve` would return for the same problem.
    void bad(const QString &what, const QString &detail, int code = exit_codes::failed)
    {
        m_exitCode = std::max(m_exitCode, code);
        printFinding(u"FAIL", what, detail);
    }

    /// Returns the highest exit code of all failed checks, or `done` if none failed.
    [[nodiscard]] int exitCode() const { return m_exitCode; }

private:
    static void printFinding(QStringView level, const QString &what, const QString &detail)
    {
        print(QStringLiteral("%1 %2: %3").arg(level, -5).arg(what, -13).arg(detail));
    }

    int m_exitCode = exit_codes::done;
};

} // namespace sb::app
