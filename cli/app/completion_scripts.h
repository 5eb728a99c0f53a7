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
    /// Instructions for installing the script manually.
    QString installation = {};
    QStringList examples = {};
};

[[nodiscard]] const std::vector<CompletionScript> &completionScripts();

} // namespace sb::cli
