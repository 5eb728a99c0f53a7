// Table of all sbctl commands. Parsing, help, the command reference, the man page and completion
// use it.
#pragma once

#include <functional>
#include <utility>
#include <vector>

#include <QMap>
#include <QString>
#include <QStringList>

namespace sb::cli {

class Session;

struct Option
{
    /// Includes the dashes.
    QString name = {};
    /// Name of the value in the help text. Empty for a switch. A name that contains `|` lists the
    /// allowed values. The name also selects what completion offers, such as projects for `PROJECT`
    /// (server_names.cpp).
    QString valueName = {};
    /// A label or a sentence. The help text appends `words` to it.
    QString help = {};
    bool isRepeatable = false;
    /// The allowed values, if there are too many to list in `valueName`.
    QStringList words = {};
    /// Keys of a `KEY=VALUE` option. Completion offers them.
    QStringList keys = {};
    /// A second spelling, which help and completion do not show.
    QString alias = {};
};

/// Returns the option's allowed values, or an empty list if it accepts any string.
[[nodiscard]] QStringList wordsOf(const Option &option);

/// Arguments of one command.
struct Invocation
{
    QMap<QString, QString> positionals = {};
    QMap<QString, QStringList> options = {};
    /// The values of a repeatable argument after the first, or the program and its arguments for
    /// `takesProgram`.
    QStringList further = {};
    /// The names and values of the options, in the order of the command line.
    QList<std::pair<QString, QString>> inOrder = {};

    /// Returns the argument's value, or an empty string if it's missing.
    [[nodiscard]] QString argument(const QString &name) const { return positionals.value(name); }

    /// Returns the option's first value, or an empty string if the option is missing.
    [[nodiscard]] QString value(const QString &option) const
    {
        return options.value(option).value(0);
    }

    [[nodiscard]] bool has(const QString &option) const { return options.contains(option); }
};

struct Command
{
    /// For example {"request", "approve"}.
    QStringList words = {};
    /// Names of the required arguments, in order.
    QStringList positionals = {};
    /// Names of the optional arguments that follow the required ones.
    QStringList optionalPositionals = {};
    /// The last argument can be given several times.
    bool repeatsLast = false;
    /// A secret's name may replace the arguments `provider` and `secret`. See namedForm().
    bool acceptsName = false;
    /// Whether the command requires `--`, followed by another program and its arguments.
    bool takesProgram = false;
    std::vector<Option> options = {};
    /// The first line is a short summary that starts with a verb and has no period. Further
    /// paragraphs are separated by blank lines.
    QString help = {};
    /// Complete command lines, beginning with `sbctl`.
    QStringList examples = {};
    /// Returns the exit code (exit_codes.h).
    std::function<int(Session &, const Invocation &)> run = {};
    /// Set instead of `run` for commands that never need a server or its settings.
    std::function<int(const Invocation &)> runAlone = {};
};

/// Returns the command with a single `name` argument in place of its usual ones. If the command has
/// a `--key` option, keys may follow the name.
[[nodiscard]] Command namedForm(Command command);

/// Commands with the same first word, as `sbctl help --all` lists them.
struct CommandGroup
{
    QString word = {};
    /// Empty if the group is a single command with a help text of its own.
    QString help = {};
    /// Describes what `word` does when it's run without a subcommand. Empty if that just shows the
    /// help.
    QString alone = {};
};

/// A set of related groups.
struct CommandSection
{
    QString title = {};
    std::vector<CommandGroup> groups = {};
};

/// Returns all commands, in the order of commandSections().
[[nodiscard]] const std::vector<Command> &commandTable();
[[nodiscard]] const std::vector<CommandSection> &commandSections();
/// Returns the options that every command accepts.
[[nodiscard]] const std::vector<Option> &globalOptions();

/// Returns the longest command that `words` starts with, or nullptr.
[[nodiscard]] const Command *findCommand(const QStringList &words);
/// Returns the commands with this first word.
[[nodiscard]] std::vector<const Command *> commandsOf(const QString &group);
/// Looks up an option among the command's own, then among the global ones. Returns nullptr if there
/// is none. `command` may be nullptr.
[[nodiscard]] const Option *findOption(const Command *command, const QString &name);

/// Returns the first line of the help text.
[[nodiscard]] QString summaryOf(const Command &command);

} // namespace sb::cli
