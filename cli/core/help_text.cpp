#include "cli/core/help_text.h"

#include "cli/terminal/text_width.h"

#include <algorithm>

#include <QJsonArray>
#include <QJsonObject>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype lineWidth = 80;
constexpr qsizetype pageWidth = 100;
/// Maximum width of a list's first column. A longer term's description starts on the next line.
constexpr qsizetype widestTerm = 34;
/// A shared column width that aligns all lists in `sbctl help --all`.
constexpr qsizetype groupColumn = 11;

struct Entry
{
    QString term = {};
    QString text = {};
};

/// Wraps `text`, indenting every line but the first by `indent` spaces.
QString paragraph(const QString &text, qsizetype indent, qsizetype width = lineWidth)
{
    return wrapped(text, static_cast<int>(width - indent)).join(u'\n' + QString(indent, u' '));
}

/// Formats a two-column list. The first column has the terms, and is at least `column` wide.
QString entryLines(const std::vector<Entry> &entries, qsizetype column = 0)
{
    for (const Entry &entry : entries) {
        if (entry.term.size() <= widestTerm)
            column = std::max(column, entry.term.size());
    }
    const qsizetype indent = column + 4;
    QString lines;
    for (const Entry &entry : entries) {
        lines += u"  "_s + entry.term;
        if (entry.term.size() > column)
            lines += u'\n' + QString(indent, u' ');
        else
            lines += QString(indent - 2 - entry.term.size(), u' ');
        lines += paragraph(entry.text, indent) + u'\n';
    }
    return lines;
}

QString aboutOption(const Option &option)
{
    QString text = option.help;
    if (!option.words.isEmpty())
        text += u": "_s + option.words.join(u", "_s);
    if (!option.isRepeatable)
        return text;
    return text.endsWith(u')') ? text.chopped(1) + u"; repeatable)"_s : text + u" (repeatable)"_s;
}

QString optionLines(const std::vector<Option> &options)
{
    std::vector<Entry> entries;
    entries.reserve(options.size());
    for (const Option &option : options)
        entries.push_back({(option.name + u' ' + option.valueName).trimmed(), aboutOption(option)});
    return entryLines(entries);
}

/// Returns the paragraphs after the summary, each of them wrapped.
QString detailsOf(const Command &command)
{
    QString text;
    for (const QString &part : command.help.split(u"\n\n"_s).mid(1))
        text += u'\n' + paragraph(part, 0) + u'\n';
    return text;
}

/// Returns the list of commands, without the program's name and the options.
QString commandLines(const std::vector<const Command *> &commands)
{
    std::vector<Entry> entries;
    entries.reserve(commands.size());
    for (const Command *command : commands)
        entries.push_back(
            {usageOf(*command).section(u' ', 1).remove(u" [options]"_s), summaryOf(*command)});
    return entryLines(entries);
}

QStringList usagesOf(const Command &command)
{
    if (!command.acceptsName)
        return {usageOf(command)};
    return {usageOf(namedForm(command)), usageOf(command)};
}

QString commandHelp(const Command &command)
{
    QString text = summaryOf(command) + u".\n"_s + detailsOf(command) + u"\nUsage:\n  "_s +
                   usagesOf(command).join(u"\n  "_s) + u'\n';
    if (!command.options.empty())
        text += u"\nOptions:\n"_s + optionLines(command.options);
    if (!command.examples.isEmpty())
        text += u"\nExamples:\n  "_s + command.examples.join(u"\n  "_s) + u'\n';
    // List the command's subcommands, such as `audit export` for `audit`.
    std::vector<const Command *> longer = commandsOf(command.words.join(u' '));
    std::erase(longer, &command);
    if (!longer.empty())
        text += u"\nRelated commands:\n"_s + commandLines(longer);
    return text + u"\nRun “sbctl help --all” to see global options, such as -o json.\n"_s;
}

QString groupHelp(const CommandGroup &group)
{
    const std::vector<const Command *> commands = commandsOf(group.word);
    QStringList examples;
    for (const Command *command : commands)
        examples += command->examples.mid(0, 1);
    constexpr qsizetype maxExamples = 4;
    examples = examples.mid(0, maxExamples);
    const QString alone =
        group.alone.isEmpty() ? QString() : u'\n' + paragraph(group.alone, 0) + u'\n';
    return group.help + u".\n"_s + alone + u"\nCommands:\n"_s + commandLines(commands) +
           u"\nExamples:\n  "_s + examples.join(u"\n  "_s) +
           u"\n\nRun “sbctl %1 COMMAND --help” for details about a command.\n"_s.arg(group.word);
}

QString firstHelp()
{
    return uR"(sbctl - Secret Broker from the command line

Common commands:
  sbctl login EMAIL            Log in and remember the server (--server)
  sbctl secrets [TEXT]         Find secrets
  sbctl show NAME|ID           Show a secret or a request
  sbctl change NAME [KEY...]   Request a change (prompts for the new values)
  sbctl read NAME [KEY...]     Request values, wait, and reveal them
  sbctl run --secret NAME --key KEY -- COMMAND
                               Run a command with values in its environment
  sbctl copy FROM TO [KEY...]  Copy values to another secret
  sbctl delete NAME            Request to delete a secret
  sbctl inbox                  Show the requests waiting for you
  sbctl approve ID             Approve a request
  sbctl reject ID              Reject a request

Examples:
  sbctl login ada@example.org --server https://broker.example.org
  sbctl change shop/db PASSWORD --reason "rotation"

Run “sbctl COMMAND --help” for details about a command.
Run “sbctl help --all” to see all commands.
)"_s;
}

const CommandGroup *findGroup(const QString &word)
{
    for (const CommandSection &section : commandSections()) {
        for (const CommandGroup &group : section.groups) {
            if (group.word == word)
                return &group;
        }
    }
    return nullptr;
}

/// Escapes the characters that have a meaning in a cell of a Markdown table.
QString cellOf(QString text)
{
    return text.replace(u'|', u"\\|"_s).replace(u'<', u"\\<"_s);
}

QString optionsAsMarkdown(const std::vector<Option> &options)
{
    QString table = u"| option | meaning |\n|---|---|\n"_s;
    for (const Option &option : options)
        table += u"| `%1` | %2 |\n"_s.arg(
            (option.name + u' ' + option.valueName).trimmed().replace(u'|', u"\\|"_s),
            cellOf(aboutOption(option)));
    return table;
}

QString commandAsMarkdown(const Command &command)
{
    QString text = u"### sbctl %1\n\n%2.\n\n    %3\n"_s.arg(
        command.words.join(u' '), summaryOf(command), usagesOf(command).join(u"\n    "_s));
    if (!command.options.empty())
        text += u'\n' + optionsAsMarkdown(command.options);
    for (const QString &part : command.help.split(u"\n\n"_s).mid(1))
        text += u'\n' + paragraph(part, 0, pageWidth) + u'\n';
    if (!command.examples.isEmpty())
        text += u"\nExamples:\n\n    "_s + command.examples.join(u"\n    "_s) + u'\n';
    return text + u'\n';
}

QJsonArray optionsAsJson(const std::vector<Option> &options)
{
    QJsonArray all;
    for (const Option &option : options) {
        QJsonObject object{{u"name"_s, option.name},
                           {u"help"_s, option.help},
                           {u"repeatable"_s, option.isRepeatable}};
        if (!option.valueName.isEmpty())
            object.insert(u"value"_s, option.valueName);
        if (const QStringList words = wordsOf(option); !words.isEmpty())
            object.insert(u"words"_s, QJsonArray::fromStringList(words));
        all.append(object);
    }
    return all;
}

} // namespace

QString usageOf(const Command &command)
{
    QString usage = u"sbctl "_s + command.words.join(u' ');
    for (const QString &name : command.positionals)
        usage += u" <"_s + name + u'>';
    for (const QString &name : command.optionalPositionals)
        usage += u" ["_s + name + u']';
    if (command.repeatsLast)
        usage += u"..."_s;
    if (!command.options.empty())
        usage += u" [options]"_s;
    return command.takesProgram ? usage + u" -- <command>..."_s : usage;
}

QString helpText(const QStringList &words)
{
    if (const Command *command = findCommand(words))
        return commandHelp(*command);
    const CommandGroup *group = words.isEmpty() ? nullptr : findGroup(words.first());
    return group ? groupHelp(*group) : firstHelp();
}

QString fullHelpText()
{
    QString text = u"sbctl - Secret Broker from the command line\n\nUsage:\n  sbctl COMMAND "
                   u"[options]\n"_s;
    for (const CommandSection &section : commandSections()) {
        std::vector<Entry> entries;
        entries.reserve(section.groups.size());
        for (const CommandGroup &group : section.groups)
            entries.push_back({group.word, group.help.isEmpty()
                                               ? summaryOf(*findCommand({group.word}))
                                               : group.help});
        text += u'\n' + section.title + u":\n"_s + entryLines(entries, groupColumn);
    }
    return text + u"\nGlobal options:\n"_s + optionLines(globalOptions()) + uR"(
Examples:
  sbctl login ada@example.org
  sbctl change shop/db PASSWORD
  sbctl inbox

Exit codes:
  0  Success
  1  Refused, or a watched request was not executed
  2  Invalid usage
  3  Not logged in
  4  Not allowed
  5  Not found
  6  Invalid state, or no longer available
  7  The server is busy or not responding
  8  The configuration files would weaken a rule
)"_s;
}

QString commandsAsMarkdown()
{
    QString text = u"# sbctl commands\n\nThis page is the output of `sbctl help --markdown`. "
                   u"[sbctl.md](sbctl.md) explains how to use `sbctl`.\n\n"
                   u"| command | purpose |\n|---|---|\n"_s;
    QString commands;
    for (const CommandSection &section : commandSections()) {
        commands += u"## %1\n\n"_s.arg(section.title);
        for (const CommandGroup &group : section.groups) {
            for (const Command *command : commandsOf(group.word)) {
                const QString name = u"sbctl "_s + command->words.join(u' ');
                text += u"| [%1](#%2) | %3 |\n"_s.arg(name, QString(name).replace(u' ', u'-'),
                                                      cellOf(summaryOf(*command)));
                commands += commandAsMarkdown(*command);
            }
        }
    }
    return text + u"\n## Global options\n\n"_s + optionsAsMarkdown(globalOptions()) + u'\n' +
           commands.trimmed() + u'\n';
}

QJsonValue commandsAsJson(const QStringList &words)
{
    const Command *only = findCommand(words);
    const QString group = words.isEmpty() ? QString() : words.first();
    QJsonArray commands;
    for (const Command &command : commandTable()) {
        const bool isSelected =
            only ? &command == only : commandsOf(group).empty() || command.words.first() == group;
        if (isSelected)
            commands.append(
                QJsonObject{{u"command"_s, command.words.join(u' ')},
                            {u"usage"_s, usageOf(command)},
                            {u"help"_s, command.help},
                            {u"options"_s, optionsAsJson(command.options)},
                            {u"examples"_s, QJsonArray::fromStringList(command.examples)}});
    }
    return QJsonObject{{u"commands"_s, commands}, {u"options"_s, optionsAsJson(globalOptions())}};
}

} // namespace sb::cli
