#include "cli/core/command_table.h"

#include "cli/core/command_groups.h"

#include <algorithm>
#include <iterator>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

/// Returns the position of the command's group in commandSections().
std::size_t groupPositionOf(const Command &command)
{
    std::size_t position = 0;
    for (const CommandSection &section : commandSections()) {
        for (const CommandGroup &group : section.groups) {
            if (group.word == command.words.first())
                return position;
            ++position;
        }
    }
    return position;
}

/// Sets the aliases of `--store` and `--reason`, which are the same in every command.
void addAliases(Command &command)
{
    for (Option &option : command.options) {
        if (option.name == "--store"_L1)
            option.alias = u"--cluster"_s;
        if (option.name == "--reason"_L1)
            option.alias = u"--justification"_s;
    }
}

} // namespace

QStringList wordsOf(const Option &option)
{
    return option.words.isEmpty() && option.valueName.contains(u'|') ? option.valueName.split(u'|')
                                                                     : option.words;
}

Command namedForm(Command command)
{
    command.positionals = {u"name"_s};
    if (findOption(&command, u"--key"_s)) {
        command.optionalPositionals = {u"key"_s};
        command.repeatsLast = true;
    }
    return command;
}

const std::vector<Command> &commandTable()
{
    static const std::vector<Command> table = [] {
        std::vector<Command> all;
        for (auto commands : {submitCommands(),    requestCommands(),     commentCommands(),
                              remindCommands(),    emergencyCommands(),   revealCommands(),
                              secretCommands(),    sessionCommands(),     userCommands(),
                              roleCommands(),      tokenCommands(),       policyCommands(),
                              workflowCommands(),  tenancyCommands(),     configCommands(),
                              adminCommands(),     auditCommands(),       conformanceCommands(),
                              gitopsCommands(),    doctorCommands(),      auditExportCommands(),
                              eventCommands(),     kmsCommands(),         helpCommands(),
                              overviewCommands(),  userSessionCommands(), secondFactorCommands(),
                              scimTokenCommands(), valueCommands(),       storeCommands(),
                              reportCommands(),    runCommands(),         trustCommands(),
                              lockCommands(),      invitationCommands(),  protectCommands(),
                              coverageCommands(),  copyCommands(),        deleteCommands(),
                              changeCommands(),    readCommands(),        compareCommands()})
            std::move(commands.begin(), commands.end(), std::back_inserter(all));
        std::ranges::move(dailyCommands(all), std::back_inserter(all));
        std::ranges::for_each(all, addAliases);
        std::stable_sort(all.begin(), all.end(), [](const Command &left, const Command &right) {
            return groupPositionOf(left) < groupPositionOf(right);
        });
        return all;
    }();
    return table;
}

const std::vector<CommandSection> &commandSections()
{
    static const std::vector<CommandSection> sections{
        {u"Common commands"_s,
         {{u"login"_s},
          {u"secrets"_s},
          {u"show"_s},
          {u"change"_s},
          {u"read"_s},
          {u"run"_s},
          {u"compare"_s},
          {u"copy"_s},
          {u"delete"_s},
          {u"inbox"_s},
          {u"approve"_s},
          {u"reject"_s}}},
        {u"Requests"_s,
         {{u"request"_s, u"Create, review and track change and read requests"_s,
           u"Run “sbctl request” on its own to create a request interactively."_s},
          {u"reveal"_s},
          {u"value"_s,
           u"Provide values that others have asked you for, and create value entry links"_s},
          {u"secret"_s, u"Find secrets, and see their keys, history and due dates"_s}}},
        {u"Locked secrets"_s,
         {{u"key"_s, u"Create and show your key for signing orders"_s},
          {u"lock"_s, u"Manage the lock files that define which secrets are locked"_s}}},
        {u"Your login"_s,
         {{u"logout"_s},
          {u"whoami"_s},
          {u"passwd"_s},
          {u"session"_s, u"List and end your own or another user's sessions"_s},
          {u"second-factor"_s, u"Protect your login with an authenticator app"_s}}},
        {u"Users and permissions"_s,
         {{u"user"_s, u"Manage users and service accounts"_s},
          {u"role"_s, u"Manage roles (sets of permissions)"_s},
          {u"grant"_s, u"Grant roles to users"_s},
          {u"token"_s, u"Manage API tokens"_s},
          {u"trust"_s, u"Let pipelines log in without a stored token"_s},
          {u"scim-token"_s,
           u"Manage the tokens that identity providers use to provision users"_s}}},
        {u"Approval rules"_s,
         {{u"protect"_s},
          {u"unprotect"_s},
          {u"coverage"_s},
          {u"policy"_s, u"Choose the workflow for each kind of request"_s},
          {u"workflow"_s, u"Define who approves requests and when requests expire"_s},
          {u"project"_s, u"Manage projects"_s},
          {u"environment"_s, u"Manage project environments and their secrets"_s}}},
        {u"Configuration as code"_s, {{u"export"_s}, {u"diff"_s}, {u"apply"_s}}},
        {u"Agents"_s,
         {{u"agent"_s, u"Manage agents, which read and write secrets"_s},
          {u"store"_s, u"View the secret stores that agents serve"_s},
          {u"job"_s, u"Track agent jobs and discover secrets"_s}}},
        {u"Argo CD"_s,
         {{u"argocd"_s, u"Manage Argo CD servers"_s},
          {u"mapping"_s, u"Choose which applications to check after a secret changes"_s}}},
        {u"Server"_s,
         {{u"overview"_s},
          {u"doctor"_s},
          {u"audit"_s, u"View and export the audit trail"_s},
          {u"report"_s, u"Generate reports on grants, requests and values known to users"_s},
          {u"events"_s},
          {u"kms"_s, u"Change the key that encrypts stored values"_s}}},
        {u"sbctl"_s,
         {{u"help"_s},
          {u"completion"_s, u"Print the completion script for bash, zsh or fish"_s},
          {u"version"_s}}}};
    return sections;
}

const std::vector<Option> &globalOptions()
{
    static const std::vector<Option> options{
        {u"--server"_s, u"URL"_s,
         u"Server address (default: SB_SERVER, then the server you last logged in to if running "
         u"interactively, then http://127.0.0.1:8080)"_s},
        {u"--ca-file"_s, u"FILE"_s,
         u"Trust only the certificates in this file (default: SB_CA_FILE)"_s},
        {u"--insecure-transport"_s, {}, u"Allow plain HTTP to other machines"_s},
        {u"-o"_s, u"table|json"_s, u"Output format (default: table)"_s},
        {u"--help"_s, {}, u"Show help for a command"_s},
        {u"--version"_s, {}, u"Show the sbctl version"_s},
    };
    return options;
}

const Command *findCommand(const QStringList &words)
{
    const Command *best = nullptr;
    for (const Command &command : commandTable()) {
        const bool fits = words.mid(0, command.words.size()) == command.words;
        if (fits && (!best || command.words.size() > best->words.size()))
            best = &command;
    }
    return best;
}

std::vector<const Command *> commandsOf(const QString &group)
{
    std::vector<const Command *> found;
    for (const Command &command : commandTable()) {
        if (command.words.first() == group)
            found.push_back(&command);
    }
    return found;
}

const Option *findOption(const Command *command, const QString &name)
{
    const auto findIn = [&](const std::vector<Option> &options) {
        const auto found = std::find_if(options.begin(), options.end(), [&](const Option &option) {
            return option.name == name || option.alias == name;
        });
        return found == options.end() ? nullptr : &*found;
    };
    const Option *own = command ? findIn(command->options) : nullptr;
    return own ? own : findIn(globalOptions());
}

QString summaryOf(const Command &command)
{
    return command.help.section(u'\n', 0, 0);
}

} // namespace sb::cli
