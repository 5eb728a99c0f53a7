#include "cli/app/help_commands.h"

#include "cli/app/completion_scripts.h"
#include "cli/core/arguments.h"
#include "cli/core/command_groups.h"
#include "cli/core/help_text.h"
#include "cli/terminal/exit_codes.h"
#include "cli/terminal/output.h"
#include "cli/terminal/stop.h"
#include "shared/core/build_version.h"
#include "shared/core/version.h"

#include <QJsonDocument>
#include <QJsonObject>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

bool isJson(const Invocation &given)
{
    return given.value(u"-o"_s) == "json"_L1;
}

int printJson(const QJsonObject &object)
{
    (void)writeOutput(QJsonDocument(object).toJson(QJsonDocument::Indented));
    return exit_codes::done;
}

int help(const Invocation &given)
{
    const QStringList words{given.argument(u"group"_s), given.argument(u"command"_s)};
    const QStringList about = words.first().isEmpty()  ? QStringList()
                              : words.last().isEmpty() ? words.mid(0, 1)
                                                       : words;
    if (isJson(given))
        return printJson(commandsAsJson(about).toObject());
    if (given.has(u"--markdown"_s))
        print(commandsAsMarkdown().chopped(1));
    else if (given.has(u"--all"_s) && about.isEmpty())
        print(fullHelpText().chopped(1));
    else
        return showHelp(about);
    return exit_codes::done;
}

int version(const Invocation &given)
{
    const QString number = QString::fromLatin1(core::version);
    if (isJson(given))
        return printJson({{u"version"_s, number}, {u"commit"_s, core::commit()}});
    print(u"sbctl "_s + core::versionText());
    return exit_codes::done;
}

} // namespace

int showHelp(const QStringList &words)
{
    const bool isGroup = words.size() == 1 && !commandsOf(words.first()).empty();
    if (!words.isEmpty() && !isGroup && !findCommand(words))
        stop(unknownCommand(words));
    print(helpText(words).chopped(1));
    return exit_codes::done;
}

std::vector<Command> helpCommands()
{
    std::vector<Command> commands{
        {.words = {u"help"_s},
         .optionalPositionals = {u"group"_s, u"command"_s},
         .options = {{u"--all"_s, {}, u"List all commands, not just the common ones"_s},
                     {u"--markdown"_s, {}, u"Print the full command reference as Markdown"_s}},
         .help = u"Show help for a command or command group"_s,
         .examples = {u"sbctl help request"_s, u"sbctl help request approve"_s},
         .runAlone = help},
        {.words = {u"version"_s},
         .help = u"Show the sbctl version"_s,
         .examples = {u"sbctl version"_s},
         .runAlone = version}};
    for (const CompletionScript &script : completionScripts())
        commands.push_back({.words = {u"completion"_s, script.shell},
                            .help = u"Print the completion script for %1\n\n%2"_s.arg(
                                script.shell, script.installation),
                            .examples = script.examples,
                            .runAlone = [text = script.text](const Invocation &) {
                                print(text.chopped(1));
                                return exit_codes::done;
                            }});
    return commands;
}

} // namespace sb::cli
