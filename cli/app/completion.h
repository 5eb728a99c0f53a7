// Shell completion. `sbctl __complete WORD…` prints the possible values of the last word, one per
// line, each followed by a tab and a description. If the output is just `:files`, the shell
// completes file names instead.
#pragma once

#include "cli/core/command_table.h"

namespace sb::cli {

struct Candidate
{
    QString value = {};
    QString about = {};

    bool operator==(const Candidate &) const = default;
};

/// A query for names that have to be fetched from the server.
struct NameQuery
{
    /// Name of the argument or option value in lower case, such as `project`.
    QString kind = {};
    /// What the user has typed of the name so far.
    QString begun = {};
    /// First words of the command line, for example {"request", "approve"}.
    QStringList command = {};
    /// The positional arguments that precede the word being completed.
    QMap<QString, QString> positionals = {};
    /// The options that precede the word being completed, with their values.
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

/// Formats `completion` for the shell completion scripts.
[[nodiscard]] QString completionText(const Completion &completion);

} // namespace sb::cli
