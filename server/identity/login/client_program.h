// The program that calls, by its header User-Agent.
#pragma once

#include <QString>
#include <QStringView>

namespace sb::domain {

struct ClientProgram
{
    /// For example `sbctl`. Empty if the client does not say it.
    QString name = {};
    /// Name of its machine. Empty if the client does not say it.
    QString host = {};
};

/// Reads `name/version (host)`, as this project's programs write it, and the name of any other
/// program.
[[nodiscard]] ClientProgram clientProgramFrom(QStringView userAgent);

} // namespace sb::domain
