// Completes a command line for shells. `sbctl __complete WORD…` prints the possible values of the
// last word, one per line, each with a tab and a description. The only line `:files` stands for the
// names of files.
#pragma once

#include "cli/core/command_table.h"

namespace sb::cli {

struct Candidate
{
    QString value = {};
    QString about = {};

    bool operator==(const Candidate &) const = default;
};

/// Asks for names that only the server has.
struct NameQuery
{
    /// Name of the argument or option value in lower case, such as `project`.
    QString kind = {};
    /// The beginning of the name.
    QString begun = {};
    /// First words of the command line, for example {"request", "approve"}.
    QStringList command = {};
    /// The arguments before.
    QMap<QString, QString> positionals = {};
    /// The options before, with their values.
    QMap<QString, QString> options = {};
};

using NameSource = std::function<std::vector<Candidate>(const NameQuery &)>;

struct Completion
{
    std::vector<Candidate> candidates = {};
    bool wantsFiles = false;
};

/// Completes the last of `words`, which may be empty. `words` excludes the program's name.
[[nodiscard]] Completion completionOf(const QStringList &words, const NameSource &names);

/// Returns the output for the shells' scripts.
[[nodiscard]] QString completionText(const Completion &completion);

} // namespace sb::cli
