// The append-only file that `sbctl audit mirror` keeps, with one JSON object per line. The first
// line identifies the server. See MirrorLine for the others.
#pragma once

#include "cli/audit/audit_mirror_rules.h"
#include "shared/core/result.h"

#include <QFile>
#include <QLockFile>

namespace sb::cli {

class MirrorFile
{
public:
    /// Locks the file, creates it if necessary, and reads it. Ends the command if that fails, or if
    /// the file isn't a copy of `server`'s audit trail.
    MirrorFile(const QString &path, const QString &server);

    [[nodiscard]] MirrorState &state() { return m_state; }

    /// Appends a line and applies it to the state. `at` defaults to the current time.
    [[nodiscard]] core::Result<void> append(MirrorLine type, QJsonObject members);
    /// Blocks until all lines have been written to disk.
    [[nodiscard]] core::Result<void> sync();
    /// Returns the line that starts at `offset`. Ends the command if it can't be read.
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
