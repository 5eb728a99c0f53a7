// The file of `sbctl audit mirror`: lines of JSON that are only appended. The first names the
// server, and MirrorLine describes the others.
#pragma once

#include "cli/audit/audit_mirror_rules.h"
#include "shared/core/result.h"

#include <QFile>
#include <QLockFile>

namespace sb::cli {

class MirrorFile
{
public:
    /// Locks the file, creates it if there is none, and reads it. Ends the command if that fails,
    /// or if the file is no copy of that server.
    MirrorFile(const QString &path, const QString &server);

    [[nodiscard]] MirrorState &state() { return m_state; }

    /// Appends a line and applies it to the state. `at` is now, unless `members` has it.
    [[nodiscard]] core::Result<void> append(MirrorLine type, QJsonObject members);
    /// Returns when all lines are on the disk.
    [[nodiscard]] core::Result<void> sync();
    /// Ends the command if the line cannot be read.
    [[nodiscard]] QJsonObject lineAt(qint64 offset);

private:
    void lock();
    void open(const QString &server);
    void load();
    [[nodiscard]] core::Failure fault(const QString &what) const;

    QFile m_file;
    QLockFile m_lock;
    /// The end of the last complete line.
    qint64 m_end = 0;
    MirrorState m_state;
};

} // namespace sb::cli
