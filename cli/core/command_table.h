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
    /// Name of the value in the help text. Empty for a switch. A name with `|` lists the only
    /// values. Completion offers what the name stands for, such as the projects for `PROJECT`
    /// (server_names.cpp).
    QString valueName = {};
    /// A label or a sentence. Help adds `words` to it.
    QString help = {};
    bool isRepeatable = false;
    /// The only values, if there are too many for `valueName`.
    QStringList words = {};
    /// Keys of a `KEY=VALUE` option. Completion offers them.
    QStringList keys = {};
    /// Name of the option in earlier versions. It keeps working, but help and completion do not
    /// show it.
    QString formerName = {};
    /// With the former name, a number without a unit has this one.
    QString formerUnit = {};
};

/// Returns the only values that the option accepts. Empty if it accepts any text.
[[nodiscard]] QStringList wordsOf(const Option &option);

/// Arguments of one command.
struct Invocation
{
    QMap<QString, QString> positionals = {};
    QMap<QString, QStringList> options = {};
    /// Values of a repeatable argument after its first one, or the words of `takesProgram`.
    QStringList further = {};
    /// The names and values of the options, in the order of the command line.
    QList<std::pair<QString, QString>> inOrder = {};

    /// Returns an empty text if the argument is missing.
    [[nodiscard]] QString argument(const QString &name) const { return positionals.value(name); }

    /// Returns the last value, or an empty text if the option is missing.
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
    /// Names of the arguments after them that may be missing.
    QStringList optionalPositionals = {};
    /// The last argument can be given several times.
    bool repeatsLast = false;
    /// A secret's name may replace the arguments `provider` and `secret`. See namedForm().
    bool acceptsName = false;
    /// Another program with its arguments must follow after `--`.
    bool takesProgram = false;
    std::vector<Option> options = {};
    /// The first line says in a few words what the command does: verb first, no full stop. Further
    /// paragraphs follow after an empty line.
    QString help = {};
    /// Complete command lines, beginning with `sbctl`.
    QStringList examples = {};
    /// Returns the exit code (exit_codes.h).
    std::function<int(Session &, const Invocation &)> run = {};
    /// Set instead of `run` for commands that never need a server or its settings.
    std::function<int(const Invocation &)> runAlone = {};
};

/// Returns the command with the argument `name` instead of its own. Keys may follow the name if the
/// command has the option `--key`.
[[nodiscard]] Command namedForm(Command command);

/// Name of a command in earlier versions. It keeps working, but help and completion do not show it.
struct FormerCommand
{
    QStringList words = {};
    /// Words and options that it stands for.
    QStringList now = {};
};

[[nodiscard]] const std::vector<FormerCommand> &formerCommands();

/// Commands with the same first word, as `sbctl help --all` lists them.
struct CommandGroup
{
    QString word = {};
    /// Empty if the group is a single command with a help text of its own.
    QString help = {};
    /// What the word does without a command after it. Empty: it shows the help.
    QString alone = {};
};

/// Groups of related subjects.
struct CommandSection
{
    QString title = {};
    std::vector<CommandGroup> groups = {};
};

/// In the order of commandSections().
[[nodiscard]] const std::vector<Command> &commandTable();
[[nodiscard]] const std::vector<CommandSection> &commandSections();
/// Options of every command.
[[nodiscard]] const std::vector<Option> &globalOptions();

/// Returns the command with the most words that `words` begins with, or nullptr.
[[nodiscard]] const Command *findCommand(const QStringList &words);
/// Returns the commands with this first word.
[[nodiscard]] std::vector<const Command *> commandsOf(const QString &group);
/// Returns an option of the command or of every command, or nullptr. `command` may be nullptr. Its
/// own option of that name comes first.
[[nodiscard]] const Option *findOption(const Command *command, const QString &name);

/// Returns the first line of the help text.
[[nodiscard]] QString summaryOf(const Command &command);

} // namespace sb::cli
