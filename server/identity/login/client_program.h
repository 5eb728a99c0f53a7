// The calling program, as identified by its User-Agent header.
#pragma once

#include <QString>
#include <QStringView>

namespace sb::domain {

struct ClientProgram
{
    /// For example, `sbctl`. Empty if the client doesn't send it.
    QString name = {};
    /// The client's hostname. Empty if the client doesn't send it.
    QString host = {};
};

/// Parses `name/version (host)`, the format that this project's programs send. For any other
/// program, only the name is extracted.
[[nodiscard]] ClientProgram clientProgramFrom(QStringView userAgent);

} // namespace sb::domain
