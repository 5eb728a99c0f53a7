// Finds and reads the files of a configuration.
#pragma once

#include "shared/core/result.h"

#include <vector>

#include <QByteArray>
#include <QString>
#include <QStringList>

namespace sb::cli {

struct ConfigFile
{
    QString name = {};
    QByteArray content = {};
};

/// Reads the files in `paths`, where `-` means standard input. A folder is searched recursively for
/// `*.yaml`, `*.yml` and `*.json` files, which are ordered by path. Hidden files are skipped, and a
/// file that is given twice is read only once. Returns NotFound if a path can't be read or a folder
/// contains no such files.
[[nodiscard]] core::Result<std::vector<ConfigFile>> readConfigFiles(const QStringList &paths);

} // namespace sb::cli
