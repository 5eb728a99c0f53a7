// Scripts that connect shells to `sbctl __complete` (completion.h).
#pragma once

#include <vector>

#include <QString>
#include <QStringList>

namespace sb::cli {

struct CompletionScript
{
    QString shell = {};
    QString text = {};
    /// Says how to use the script without a package.
    QString installation = {};
    QStringList examples = {};
};

[[nodiscard]] const std::vector<CompletionScript> &completionScripts();

} // namespace sb::cli
