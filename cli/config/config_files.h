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

/// Reads the files that `paths` name; `-` is standard input. A folder stands for all `*.yaml`,
/// `*.yml` and `*.json` files in it and below, ordered by path, without hidden ones. A file that is
/// named twice is read once. Returns NotFound if a path cannot be read or a folder has no such
/// file.
[[nodiscard]] core::Result<std::vector<ConfigFile>> readConfigFiles(const QStringList &paths);

} // namespace sb::cli
