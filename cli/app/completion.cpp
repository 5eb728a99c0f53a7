#include "cli/app/completion.h"

#include "cli/core/arguments.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/provider_types.h"

#include <algorithm>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

std::vector<Candidate> candidatesFrom(const QStringList &words)
{
    std::vector<Candidate> candidates;
    for (const QString &word : words)
        candidates.push_back({.value = word});
    return candidates;
}

/// Returns the candidates that start with `begun`, each prefixed with `before`.
Completion beginningWith(const QString &begun, const QString &before,
                         const std::vector<Candidate> &known)
{
    Completion completion;
    for (const Candidate &candidate : known) {
        if (candidate.value.startsWith(begun, Qt::CaseInsensitive))
            completion.candidates.push_back({before + candidate.value, candidate.about});
    }
    return completion;
}

/// Returns the command words that can follow `words`.
std::vector<Candidate> nextWords(const QStringList &words)
{
    std::vector<Candidate> found;
    if (words.isEmpty()) {
        for (const CommandSection &section : commandSections()) {
            for (const CommandGroup &group : section.groups) {
                const Command *command = findCommand({group.word});
                found.push_back({group.word, group.help.isEmpty() && command ? summaryOf(*command)
                                                                             : group.help});
            }
        }
        return found;
    }
    for (const Command &command : commandTable()) {
        if (words.size() < command.words.size() && command.words.mid(0, words.size()) == words)
            found.push_back({command.words[words.size()], summaryOf(command)});
    }
    return found;
}

class Completer
{
public:
    Completer(const QStringList &words, const NameSource &names)
        : m_last(words.value(words.size() - 1)), m_before(words.mid(0, words.size() - 1)),
          m_parts(splitWords(m_before)), m_command(findCommand(m_parts.plain)), m_names(names)
    {
        if (!m_command)
            return;
        const QStringList given = m_parts.plain.mid(m_command->words.size());
        const Command form = formFor(*m_command, given);
        const QStringList all = form.positionals + form.optionalPositionals;
        for (qsizetype at = 0; at < std::min(given.size(), all.size()); ++at)
            m_positionals.insert(all[at], given[at]);
        m_next = all.value(given.size(), form.repeatsLast ? all.last() : QString());
    }

    [[nodiscard]] Completion complete() const
    {
        const bool optionsAreOver = m_before.contains(u"--"_s);
        // If the previous word is an option that still needs a value, complete that value.
        if (!optionsAreOver && !m_parts.options.isEmpty() && !m_parts.options.last().second &&
            m_parts.options.last().first == m_before.value(m_before.size() - 1)) {
            const Option *option = findOption(m_command, m_parts.options.last().first);
            if (option && !option->valueName.isEmpty())
                return valuesOf(*option, m_last, {});
        }
        if (!optionsAreOver && m_last.startsWith("--"_L1) && m_last.contains(u'=')) {
            const QString name = m_last.section(u'=', 0, 0);
            const Option *option = findOption(m_command, name);
            return option ? valuesOf(*option, m_last.section(u'=', 1), name + u'=') : Completion();
        }
        if (!optionsAreOver && m_last.startsWith(u'-'))
            return beginningWith(m_last, {}, options());
        if (m_positionals.isEmpty()) {
            const Completion next = beginningWith(m_last, {}, nextWords(m_parts.plain));
            if (!next.candidates.empty())
                return next;
        }
        Completion found = m_next.isEmpty() ? Completion() : named(m_next, m_last, {});
        if (m_command && m_command->acceptsName && m_positionals.isEmpty())
            found.candidates.append_range(named(u"provider"_s, m_last, {}).candidates);
        return found;
    }

private:
    /// Returns the options that can still be given.
    [[nodiscard]] std::vector<Candidate> options() const
    {
        std::vector<Candidate> found;
        const auto add = [&](const std::vector<Option> &known) {
            for (const Option &option : known) {
                const bool isGiven =
                    std::any_of(m_parts.options.begin(), m_parts.options.end(),
                                [&](const auto &given) { return given.first == option.name; });
                // A command can override a global option, so avoid listing it twice.
                const bool isListed = std::ranges::contains(found, option.name, &Candidate::value);
                if ((!isGiven || option.isRepeatable) && !isListed)
                    found.push_back({option.name, option.help});
            }
        };
        if (m_command)
            add(m_command->options);
        add(globalOptions());
        return found;
    }

    [[nodiscard]] Completion valuesOf(const Option &option, const QString &begun,
                                      const QString &before) const
    {
        const QStringList words = wordsOf(option);
        if (!words.isEmpty())
            return beginningWith(begun, before, candidatesFrom(words));
        // The option takes KEY=VALUE. The key, such as `project`, is also the kind of name to
        // complete for its value.
        if (!option.keys.isEmpty()) {
            const qsizetype equals = begun.indexOf(u'=');
            if (equals > 0)
                return named(begun.first(equals), begun.sliced(equals + 1),
                             before + begun.first(equals + 1));
            QStringList keys = option.keys;
            for (QString &key : keys)
                key += u'=';
            return beginningWith(begun, before, candidatesFrom(keys));
        }
        return named(option.valueName, begun, before);
    }

    /// Completes a name of the given kind.
    [[nodiscard]] Completion named(const QString &name, const QString &begun,
                                   const QString &before) const
    {
        const QString kind = name.toLower();
        if (kind == "file"_L1 || (kind == "key=path"_L1 && begun.contains(u'=')))
            return {.wantsFiles = true};
        if (kind == "provider"_L1 || kind == "provider_type"_L1)
            return beginningWith(begun, before, candidatesFrom(api::providerTypeNames()));
        NameQuery asked{.kind = kind,
                        .begun = begun,
                        .command = m_command ? m_command->words : QStringList(),
                        .positionals = m_positionals};
        for (const auto &[typed, value] : m_parts.options) {
            const Option *option = findOption(m_command, typed);
            asked.options.insert(option ? option->name : typed, value.value_or(QString()));
        }
        return beginningWith(begun, before, m_names(asked));
    }

    QString m_last;
    QStringList m_before;
    SplitWords m_parts;
    const Command *m_command;
    const NameSource &m_names;
    QMap<QString, QString> m_positionals;
    /// Name of the positional argument being completed. Empty if the command takes no more.
    QString m_next;
};

} // namespace

Completion completionOf(const QStringList &words, const NameSource &names)
{
    return Completer(words, names).complete();
}

QString completionText(const Completion &completion)
{
    if (completion.wantsFiles)
        return u":files\n"_s;
    constexpr qsizetype maxDescriptionLength = 60;
    QString text;
    for (const auto &[value, about] : completion.candidates) {
        // Skip values that need escaping, because the shell would insert the escaped text instead
        // of the real name.
        if (terminalSafe(value) != value)
            continue;
        text += value;
        if (!about.isEmpty())
            text += u'\t' + (about.size() > maxDescriptionLength
                                 ? terminalSafe(about.first(maxDescriptionLength - 1)) + u'…'
                                 : terminalSafe(about));
        text += u'\n';
    }
    return text;
}

} // namespace sb::cli
