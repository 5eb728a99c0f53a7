#include "cli/core/arguments.h"

#include "cli/core/help_text.h"
#include "cli/terminal/suggestion.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/provider_types.h"
#include "shared/core/nearest_word.h"
#include "shared/core/wording.h"

#include <algorithm>

namespace sb::cli {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

/// Returns whether the option `name` takes a value. `plain` has the words before it. If they name a
/// command that has this option, uses that command's definition. Otherwise returns whether it takes
/// a value in any command.
bool takesValue(const QString &name, const QStringList &plain)
{
    if (const Option *own = findOption(findCommand(plain), name))
        return !own->valueName.isEmpty();
    for (const Command &command : commandTable()) {
        const Option *option = findOption(&command, name);
        if (option && !option->valueName.isEmpty())
            return true;
    }
    return false;
}

std::unexpected<core::Error> wrong(const QString &message)
{
    return failure(ErrorCode::InvalidValue, message);
}

/// Returns the word in `known` that `word` is a common synonym for, or an empty string.
QString synonymOf(const QString &word, const QStringList &known)
{
    static const std::vector<QStringList> alike{
        {u"create"_s, u"add"_s, u"mint"_s, u"enroll"_s, u"new"_s},
        {u"delete"_s, u"remove"_s, u"revoke"_s, u"archive"_s, u"forget"_s, u"rm"_s},
        {u"update"_s, u"set-permissions"_s, u"set-targets"_s, u"set-type"_s, u"edit"_s, u"set"_s},
        {u"show"_s, u"get"_s, u"view"_s, u"describe"_s},
        {u"list"_s, u"ls"_s},
        {u"cancel"_s, u"withdraw"_s},
        {u"reject"_s, u"deny"_s, u"decline"_s},
        {u"patch"_s, u"write"_s},
        {u"login"_s, u"signin"_s, u"sign-in"_s},
        {u"logout"_s, u"signout"_s, u"sign-out"_s},
        {u"whoami"_s, u"me"_s},
        {u"passwd"_s, u"password"_s},
        {u"policy"_s, u"policies"_s, u"rule"_s, u"rules"_s},
        {u"environment"_s, u"env"_s}};
    for (const QStringList &words : alike) {
        if (!words.contains(word))
            continue;
        for (const QString &other : words) {
            if (known.contains(other))
                return other;
        }
    }
    return {};
}

/// Returns ` Did you mean …?` if `plain` starts with a common wrong guess for one of the short
/// commands.
QString guessedCommand(const QStringList &plain)
{
    static const std::vector<std::pair<QString, QStringList>> guesses{
        {u"change NAME [KEY...]"_s,
         {u"request change"_s, u"secret change"_s, u"secret set"_s, u"secrets set"_s,
          u"secret put"_s, u"secret write"_s, u"set"_s, u"put"_s, u"write"_s, u"patch"_s}},
        {u"read NAME [KEY...]"_s, {u"secret read"_s, u"secret get"_s, u"secrets get"_s, u"get"_s}},
        {u"show NAME"_s, {u"secrets show"_s}},
        {u"delete NAME"_s, {u"secret delete"_s, u"secrets delete"_s, u"request delete"_s, u"rm"_s}},
        {u"copy FROM TO [KEY...]"_s, {u"secret copy"_s, u"secrets copy"_s, u"cp"_s}},
        {u"request undo REQUEST"_s,
         {u"undo"_s, u"undelete"_s, u"restore"_s, u"secret undelete"_s, u"secret restore"_s}},
        {u"secrets [TEXT]"_s,
         {u"secret list"_s, u"secrets list"_s, u"secret search"_s, u"secret find"_s, u"list"_s,
          u"ls"_s, u"search"_s, u"find"_s}},
        {u"inbox"_s, {u"request inbox"_s}}};
    for (const auto &[command, typed] : guesses) {
        if (typed.contains(plain.mid(0, 2).join(u' ')) || typed.contains(plain.first()))
            return u" Did you mean “sbctl %1”?"_s.arg(command);
    }
    return {};
}

/// Returns the best match for `typed` in `known`, or an empty string.
QString guessWord(const QString &typed, const QStringList &known)
{
    if (known.contains(typed))
        return typed;
    const QString synonym = synonymOf(typed.toLower(), known);
    return synonym.isEmpty() ? core::nearestWord(typed, known) : synonym;
}

/// Returns the group's subcommands.
QStringList secondWords(const QString &group)
{
    QStringList words;
    for (const Command *command : commandsOf(group)) {
        if (command->words.size() > 1)
            words.append(command->words[1]);
    }
    return words;
}

/// Returns ` Did you mean …?` if `word` is a subcommand in only a few groups.
QString guessedGroups(const QString &word)
{
    constexpr qsizetype maxSuggested = 3;
    QStringList commands;
    for (const Command &command : commandTable()) {
        if (command.words.value(1) == word && !word.isEmpty())
            commands.append(u"“sbctl %1”"_s.arg(command.words.join(u' ')));
    }
    return commands.isEmpty() || commands.size() > maxSuggested
               ? QString()
               : u" Did you mean %1?"_s.arg(core::alternatives(commands));
}

/// Returns the error message for an unknown option. `command` is nullptr if no command was given.
QString unknownOption(const Command *command, const QString &name)
{
    QStringList known;
    for (const Option &option : globalOptions())
        known.append(option.name);
    for (const Option &option : command ? command->options : std::vector<Option>())
        known.append(option.name);
    const QString place = command ? u"sbctl "_s + command->words.join(u' ') : u"sbctl"_s;
    // Any two single letters are one typo apart, so for a one-letter option, only suggest options
    // that start with that letter.
    if (name.size() == 2)
        known.removeIf([&](const QString &each) {
            return !each.section(u'-', 0, 0, QString::SectionSkipEmpty)
                        .startsWith(name[1], Qt::CaseInsensitive);
        });
    const QString suggestion =
        didYouMean(name.size() == 2 && known.size() == 1 ? known.first() : name, known);
    // Don't echo the word if the command takes secret keys as arguments, because it may be a secret
    // value that starts with a dash.
    const bool mayBeValue = command && command->optionalPositionals.contains(u"key"_s);
    return u"“%1” has no %2.%3"_s.arg(
        place, mayBeValue ? u"such option"_s : u"option “%1”"_s.arg(terminalSafe(name)),
        suggestion.isEmpty() ? u" Run “%1 --help” to see its options."_s.arg(place) : suggestion);
}

Result<void> checkValue(const Option &option, const QString &value)
{
    const QStringList words = wordsOf(option);
    // Accept an empty value, which can come from an empty variable in a script.
    if (words.isEmpty() || words.contains(value) || value.isEmpty())
        return {};
    return wrong(u"Unknown value “%1” for %2.%3 Use %4."_s.arg(
        terminalSafe(value), option.name, didYouMean(value, words), core::alternatives(words)));
}

Result<void> addOption(Invocation &invocation, const Command &command, const QString &name,
                       const std::optional<QString> &value)
{
    const Option *option = findOption(&command, name);
    if (!option)
        return wrong(unknownOption(&command, name));
    if (option->valueName.isEmpty() && value)
        return wrong(u"%1 does not take a value."_s.arg(name));
    if (!option->valueName.isEmpty() && !value)
        return wrong(u"%1 requires a value: %1 %2"_s.arg(name, option->valueName));
    QStringList &values = invocation.options[option->name];
    if (!values.isEmpty() && !option->isRepeatable)
        return wrong(u"%1 can only be specified once."_s.arg(name));
    if (value) {
        if (const auto checked = checkValue(*option, *value); !checked)
            return checked;
        values.append(*value);
        invocation.inOrder.append({option->name, values.last()});
    }
    return {};
}

/// Assigns the words after the command to its arguments.
Result<void> addPositionals(Invocation &invocation, const Command &command,
                            const QStringList &words)
{
    const QStringList names = command.positionals + command.optionalPositionals;
    const QString usage = guessedCommand(command.words) + u"\nUsage: "_s + usageOf(command);
    if (words.size() < command.positionals.size())
        return wrong(u"Missing argument <%1>."_s.arg(names[words.size()]) + usage);
    if (words.size() > names.size() && !command.repeatsLast) {
        // `sbctl audit exprt` matches `sbctl audit`, but is a typo for `sbctl audit export`.
        const QStringList seconds = secondWords(command.words.first());
        const QString suggestion =
            command.words.size() == 1 ? guessWord(words.first(), seconds) : QString();
        if (!suggestion.isEmpty())
            return wrong(unknownCommand({command.words.first(), words.first()}));
        return wrong(u"Too many arguments."_s + usage);
    }
    for (qsizetype at = 0; at < std::min(words.size(), names.size()); ++at)
        invocation.positionals.insert(names[at], words[at]);
    invocation.further = words.mid(names.size());
    return {};
}

/// Rejects an empty ID, which usually comes from a script whose earlier command failed. The command
/// would otherwise act as if there were no ID, for example on the caller's most recent request.
Result<void> checkIds(const Invocation &invocation, const Command &command)
{
    const auto isEmpty = [](const QString &id) { return id.trimmed().isEmpty(); };
    const QString request = u"request"_s;
    if (invocation.positionals.contains(request) &&
        (isEmpty(invocation.argument(request)) || std::ranges::any_of(invocation.further, isEmpty)))
        return wrong(u"The <request> argument is empty. Specify a request ID."_s);
    if (const QString either = u"name-or-id"_s;
        invocation.positionals.contains(either) && isEmpty(invocation.argument(either)))
        return wrong(u"The <name-or-id> argument is empty. Specify a secret or a request ID."_s);
    for (const Option &option : command.options) {
        const bool takesId = option.valueName == "REQUEST"_L1 || option.valueName == "ID"_L1;
        if (takesId && std::ranges::any_of(invocation.options.value(option.name), isEmpty))
            return wrong(option.name + u" is empty. Specify an ID."_s);
    }
    return {};
}

/// If the command takes a program after `--`, removes the program's words from `parts` and returns
/// them.
Result<QStringList> takeProgram(const Command *command, SplitWords &parts)
{
    if (!command || !command->takesProgram)
        return QStringList();
    const qsizetype own = parts.plain.size() - parts.afterDashes;
    if (parts.afterDashes > 0 && own >= command->words.size()) {
        const QStringList program = parts.plain.mid(own);
        parts.plain.resize(own);
        return program;
    }
    // Without `--`, only accept a help option on its own. Otherwise a `-h` meant for the program
    // would show our help and exit successfully.
    const bool isQuestion = parts.plain == command->words && parts.options.size() == 1 &&
                            QStringList{u"--help"_s, u"-h"_s}.contains(parts.options.first().first);
    if (isQuestion)
        return QStringList();
    return wrong(u"Specify the command to run after --.\nUsage: "_s + usageOf(*command));
}

bool resemblesStoreType(const QString &word)
{
    return !core::nearestWord(word, api::providerTypeNames()).isEmpty() ||
           std::ranges::any_of(api::providerTypes, [&](const api::ProviderType &type) {
               return type.mistakenNames.split(u' ', Qt::SkipEmptyParts).contains(word);
           });
}

} // namespace

QString unknownCommand(const QStringList &plain)
{
    QStringList groups;
    for (const Command &command : commandTable())
        groups.append(command.words.first());
    groups.removeDuplicates();
    const QString group = guessWord(plain.first(), groups);
    const QStringList subcommands = secondWords(group);
    const bool isGroupKnown = group == plain.first();
    const QString typed = terminalSafe(plain.mid(0, isGroupKnown ? 2 : 1).join(u' '));
    if (const QString guess = guessedCommand(plain); !guess.isEmpty())
        return u"Unknown command “%1”.%2"_s.arg(typed, guess);
    if (const QString guess = guessedGroups(plain.first()); group.isEmpty() && !guess.isEmpty())
        return u"Unknown command “%1”.%2"_s.arg(typed, guess);
    if (group.isEmpty())
        return u"Unknown command “%1”. Run “sbctl help --all” to see all commands."_s.arg(typed);
    QString suggestion = group;
    if (plain.size() > 1 && !subcommands.isEmpty()) {
        const QString second = guessWord(plain[1], subcommands);
        if (second.isEmpty() && isGroupKnown)
            return u"Unknown command “%1”. Use %2 %3."_s.arg(typed, group,
                                                             core::alternatives(subcommands));
        suggestion += second.isEmpty() ? QString() : u' ' + second;
    }
    return u"Unknown command “%1”. Did you mean “sbctl %2”?"_s.arg(typed, suggestion);
}

Command formFor(const Command &command, const QStringList &arguments)
{
    const QStringList &types = api::providerTypeNames();
    const QString first = arguments.value(0);
    // Treat a misspelled store type before a path as a type, so that the error is about the type
    // and not about a missing secret.
    const bool isType =
        types.contains(first) || (arguments.value(1).contains(u'/') && resemblesStoreType(first));
    if (!command.acceptsName || isType)
        return command;
    // If no keys can follow the name, there shouldn't be a second argument. If there is one, a
    // first argument without a slash can only be meant as a store type.
    Command named = namedForm(command);
    const bool isUnknownType = !named.repeatsLast && arguments.size() > 1 && !first.contains(u'/');
    return isUnknownType ? command : named;
}

SplitWords splitWords(const QStringList &words)
{
    SplitWords parts;
    bool optionsAreOver = false;
    for (qsizetype at = 0; at < words.size(); ++at) {
        const QString &word = words[at];
        if (optionsAreOver || !word.startsWith(u'-') || word == "-"_L1) {
            parts.plain.append(word);
            parts.afterDashes += optionsAreOver ? 1 : 0;
        } else if (word == "--"_L1) {
            optionsAreOver = true;
        } else if (word.startsWith("--"_L1) && word.contains(u'=')) {
            parts.options.append({word.section(u'=', 0, 0), word.section(u'=', 1)});
        } else if (!word.startsWith("--"_L1) && word.size() > 2 &&
                   takesValue(word.first(2), parts.plain)) {
            // `-ojson` and `-o=json`.
            parts.options.append({word.first(2), word.sliced(word[2] == u'=' ? 3 : 2)});
        } else if (takesValue(word, parts.plain) && at + 1 < words.size()) {
            parts.options.append({word, words[++at]});
        } else {
            parts.options.append({word, std::nullopt});
        }
    }
    return parts;
}

Result<Parsed> parseArguments(const QStringList &words)
{
    SplitWords parts = splitWords(words);
    Parsed parsed;
    const Command *command = findCommand(parts.plain);
    const auto program = takeProgram(command, parts);
    if (!program)
        return failure(program);
    for (const auto &[name, value] : parts.options) {
        if (name == "--help"_L1 || name == "-h"_L1 || name == "--version"_L1) {
            parsed.invocation.options.insert(name == "-h"_L1 ? u"--help"_s : name, {});
            return parsed;
        }
    }
    if (!command) {
        for (const auto &[name, value] : parts.options) {
            if (parts.plain.isEmpty() && !findOption(nullptr, name))
                return wrong(unknownOption(nullptr, name));
        }
        const bool isGroup = parts.plain.isEmpty() ||
                             (parts.plain.size() == 1 && !commandsOf(parts.plain.first()).empty());
        if (isGroup)
            return parsed;
        return wrong(unknownCommand(parts.plain));
    }
    for (const auto &[name, value] : parts.options) {
        if (const auto added = addOption(parsed.invocation, *command, name, value); !added)
            return failure(added);
    }
    const QStringList arguments = parts.plain.mid(command->words.size());
    const auto added = addPositionals(parsed.invocation, formFor(*command, arguments), arguments);
    if (!added)
        return failure(added);
    if (const auto checked = checkIds(parsed.invocation, *command); !checked)
        return failure(checked);
    parsed.invocation.further += *program;
    parsed.command = command;
    return parsed;
}

} // namespace sb::cli
