#include "server/commands/command_line.h"

#include "shared/core/wording.h"

#include <algorithm>
#include <map>

namespace sb::app {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

/// Options with a value, by name, with the member that stores it.
using Options = std::map<QString, QString CommandLine::*>;

/// Options without a value, by name.
using Flags = std::map<QString, bool CommandLine::*>;

struct Syntax
{
    QStringList words = {};
    Command command = Command::Help;
    Options options = {};
    Flags flags = {};
    QStringList required = {};
};

/// Adds the options of all commands that read the settings of the service.
Options withServiceOptions(Options options)
{
    options.emplace(u"--env-file"_s, &CommandLine::envFile);
    options.emplace(u"--service-user"_s, &CommandLine::serviceUser);
    return options;
}

const std::vector<Syntax> &syntaxes()
{
    static const std::vector<Syntax> all{
        {.words = {u"--help"_s}, .command = Command::Help},
        {.words = {u"help"_s}, .command = Command::Help},
        {.words = {u"--version"_s}, .command = Command::Version},
        {.words = {u"dev"_s},
         .command = Command::Dev,
         .options = {{u"--data-dir"_s, &CommandLine::dataDirectory},
                     {u"--listen"_s, &CommandLine::listen},
                     {u"--ready-file"_s, &CommandLine::readyFile}},
         .required = {u"--data-dir"_s}},
        {.words = {u"serve"_s},
         .command = Command::Serve,
         .options = {{u"--env-file"_s, &CommandLine::envFile}}},
        {.words = {u"migrate"_s},
         .command = Command::Migrate,
         .options = withServiceOptions({{u"--app-role"_s, &CommandLine::appRole}})},
        {.words = {u"check-config"_s},
         .command = Command::CheckConfig,
         .options = withServiceOptions({})},
        {.words = {u"user"_s, u"add"_s},
         .command = Command::UserAdd,
         .options = withServiceOptions({{u"--email"_s, &CommandLine::email},
                                        {u"--name"_s, &CommandLine::displayName},
                                        {u"--role"_s, &CommandLine::role}}),
         .flags = {{u"--password-stdin"_s, &CommandLine::passwordFromStdin}},
         .required = {u"--email"_s}},
        {.words = {u"doctor"_s}, .command = Command::Doctor, .options = withServiceOptions({})},
        {.words = {u"openapi"_s},
         .command = Command::OpenApi,
         .flags = {{u"--markdown"_s, &CommandLine::asMarkdown}}},
        {.words = {u"webhook-secret"_s},
         .command = Command::WebhookSecret,
         .options = withServiceOptions({{u"--url"_s, &CommandLine::webhookUrl}}),
         .required = {u"--url"_s}},
        {.words = {u"move-identities"_s},
         .command = Command::MoveIdentities,
         .options = withServiceOptions({{u"--from"_s, &CommandLine::oldIssuer}}),
         .required = {u"--from"_s}},
        {.words = {u"init"_s},
         .command = Command::Init,
         .options = withServiceOptions({{u"--database-url"_s, &CommandLine::maintenanceUrl},
                                        {u"--database"_s, &CommandLine::databaseName},
                                        {u"--owner-role"_s, &CommandLine::ownerRole},
                                        {u"--app-role"_s, &CommandLine::appRole},
                                        {u"--admin-email"_s, &CommandLine::email},
                                        {u"--trial"_s, &CommandLine::trialEmail}}),
         .flags = {{u"--take-over"_s, &CommandLine::takesOver},
                   {u"--password-stdin"_s, &CommandLine::passwordFromStdin}}},
        {.words = {u"archive"_s},
         .command = Command::Archive,
         .options = withServiceOptions(
             {{u"--before"_s, &CommandLine::before}, {u"--file"_s, &CommandLine::archiveFile}}),
         .required = {u"--before"_s, u"--file"_s}},
        {.words = {u"backup"_s},
         .command = Command::Backup,
         .options = withServiceOptions({{u"--file"_s, &CommandLine::backupFile}}),
         .required = {u"--file"_s}},
        {.words = {u"restore"_s},
         .command = Command::Restore,
         .options = withServiceOptions(
             {{u"--file"_s, &CommandLine::backupFile}, {u"--app-role"_s, &CommandLine::appRole}}),
         .flags = {{u"--replace"_s, &CommandLine::replacesDatabase},
                   {u"--keep-open"_s, &CommandLine::keepsOpen}},
         .required = {u"--file"_s}},
        {.words = {u"recover"_s},
         .command = Command::Recover,
         .options = withServiceOptions({}),
         .flags = {{u"--new-key"_s, &CommandLine::takesNewKey},
                   {u"--yes"_s, &CommandLine::isConfirmed}}},
    };
    return all;
}

const Syntax *syntaxOf(const QStringList &arguments)
{
    for (const Syntax &syntax : syntaxes()) {
        if (arguments.mid(0, syntax.words.size()) == syntax.words)
            return &syntax;
    }
    return nullptr;
}

QStringList commandNames()
{
    QStringList names;
    for (const Syntax &syntax : syntaxes()) {
        if (!syntax.words.first().startsWith(u'-'))
            names.append(syntax.words.join(u' '));
    }
    return names;
}

QString validateOption(const Syntax &syntax, const QString &name)
{
    QStringList known;
    for (const auto &[option, member] : syntax.options)
        known.append(option);
    for (const auto &[flag, member] : syntax.flags)
        known.append(flag);
    if (known.isEmpty())
        return u"The command %1 has no option %2."_s.arg(syntax.words.join(u' '),
                                                         core::quoted(name));
    return core::unknownWord(u"option", name, known);
}

/// `seen` has the options that were given with a value.
Result<void> checkCombination(const Syntax &syntax, const CommandLine &line,
                              const QStringList &seen)
{
    for (const QString &name : syntax.required) {
        if (!seen.contains(name))
            return failure(ErrorCode::InvalidValue, u"The command %1 needs the option %2."_s.arg(
                                                        syntax.words.join(u' '), name));
    }
    if (line.command == Command::Serve && seen.contains(u"--env-file"_s) && line.envFile.isEmpty())
        return failure(ErrorCode::InvalidValue, u"The option --env-file needs a value."_s);
    const bool isTrial = seen.contains(u"--trial"_s);
    if (isTrial && (line.trialEmail.isEmpty() || line.trialEmail.startsWith("--"_L1) ||
                    seen.contains(u"--admin-email"_s)))
        return failure(
            ErrorCode::InvalidValue,
            u"Name the administrator directly after --trial, such as: --trial ada@example.org."_s);
    if (isTrial && line.takesOver)
        return failure(
            ErrorCode::InvalidValue,
            u"A trial needs a new database, so --take-over does not work with --trial."_s);
    if (line.command == Command::Init && line.passwordFromStdin && !isTrial)
        return failure(
            ErrorCode::InvalidValue,
            u"The option --password-stdin needs --trial. Without it, init prints a password."_s);
    if (line.isConfirmed && !line.takesNewKey)
        return failure(ErrorCode::InvalidValue,
                       u"The option --yes needs --new-key. Without it, recover asks nothing."_s);
    return {};
}

} // namespace

Result<CommandLine> commandLineFrom(const QStringList &arguments)
{
    if (arguments.isEmpty())
        return failure(ErrorCode::InvalidValue,
                       u"A command is missing. Use %1."_s.arg(core::alternatives(commandNames())));
    const Syntax *syntax = syntaxOf(arguments);
    if (!syntax)
        return failure(ErrorCode::InvalidValue,
                       core::unknownWord(u"command", arguments.first(), commandNames()));
    if (arguments.contains(u"--help"_s) && syntax->command != Command::Help)
        return CommandLine{.command = Command::Help, .helpOf = syntax->words.join(u' ')};
    CommandLine line{.command = syntax->command};
    if (line.command == Command::Init)
        line.appRole = u"sb_app"_s;
    else if (line.command != Command::Serve && syntax->options.contains(u"--env-file"_s))
        line.envFile = packagedEnvFile;
    QStringList seen;
    for (qsizetype at = syntax->words.size(); at < arguments.size(); ++at) {
        // Accepts `--name value` and `--name=value`.
        const QString name = arguments[at].section(u'=', 0, 0);
        const bool hasValue = arguments[at].contains(u'=');
        const auto flag = syntax->flags.find(arguments[at]);
        if (flag != syntax->flags.end()) {
            line.*flag->second = true;
            continue;
        }
        const auto option = syntax->options.find(name);
        if (option == syntax->options.end())
            return failure(ErrorCode::InvalidValue, validateOption(*syntax, name));
        if (!hasValue && at + 1 == arguments.size())
            return failure(ErrorCode::InvalidValue, u"The option %1 needs a value."_s.arg(name));
        line.*option->second = hasValue ? arguments[at].section(u'=', 1) : arguments[++at];
        seen.append(name);
    }
    if (const auto fit = checkCombination(*syntax, line, seen); !fit)
        return failure(fit);
    return line;
}

static const QString wholeHelp = uR"(sb-server - the server of Secret Broker

  sb-server dev --data-dir DIR [--listen ADDR:PORT] [--ready-file FILE]
      Runs a complete server for development, with a private PostgreSQL in DIR, new
      keys and three users. It listens on 127.0.0.1:8080 by default, and writes FILE
      when it is ready. Ctrl+C stops it. If DATABASE_URL is set, it uses that database
      instead.

  sb-server serve [--env-file FILE]
      Runs the server. Environment variables configure it (docs/configuration.md).
      With --env-file, the settings come from FILE instead. No file is read by default.

  sb-server migrate [--app-role ROLE] [--env-file FILE] [--service-user USER]
      Updates the database at DATABASE_URL to the schema of this version. If the
      server connects as another role than the owner of the tables, name that role
      with --app-role. Roles that already have access keep it. Root needs no
      DATABASE_URL if PostgreSQL runs on this machine: the command then uses the
      service's database as the owner of its tables. Also run it after you have moved
      the database to another PostgreSQL. It also finishes a restore.

  sb-server check-config [--env-file FILE] [--service-user USER]
      Checks the settings, then the database, the key service and the port. The exit
      code is 0 if `serve` would start. The settings come from the environment or, as
      with doctor, from the service.

  sb-server user add --email EMAIL [--name NAME] [--role ROLE] [--password-stdin]
                     [--env-file FILE] [--service-user USER]
      Creates a user in the database at DATABASE_URL or, as with doctor, in that of the
      service. Without --password-stdin, it prints a new password once, which the user
      must change at the first login.

  sb-server doctor [--env-file FILE] [--service-user USER]
      Checks the service, settings, certificate, database, clock, schema, overdue work,
      agents, key service, mail server, port and disks, and who can read FILE. Prints one
      line for each check. The exit code is 1 if one fails. Root checks with the settings
      of FILE (/etc/secret-broker/server.env) and the rights of USER (secret-broker),
      unless the environment has a DATABASE_URL.

  sb-server init [--database-url URL] [--admin-email EMAIL] [--env-file FILE]
                 [--database NAME] [--owner-role ROLE] [--app-role ROLE] [--take-over]
                 [--service-user USER]
      Prepares the first start. Tests the key service of SB_KMS_*, then creates roles,
      database, schema, secrets, the first administrator and FILE with all settings
      (mode 0600). Asks at the terminal for missing options. URL is a connection that
      can create roles and databases, by default PostgreSQL on this machine, where root
      needs no password. If ROLE of the server exists, --take-over gives it a new
      password, and other servers can no longer log in with the old one. Root tests the
      key service as USER (secret-broker), who runs the server.
  sb-server init --trial EMAIL [--password-stdin]
      Sets up a trial on this machine and starts it, with a master key in the settings
      and plain HTTP on 127.0.0.1:8080. Asks for a password, and creates the
      administrator EMAIL and an approver with it. If sb-agent is installed, it serves a
      directory of files. The options above apply, except for --take-over.

  sb-server backup --file FILE [--env-file FILE] [--service-user USER]
      Writes a backup of the service's database to a new file, and verifies it. Servers
      keep running. Run it as root, or set DATABASE_URL. It needs pg_dump.

  sb-server restore --file FILE [--replace] [--keep-open] [--app-role ROLE]
                    [--env-file FILE] [--service-user USER]
      Restores a backup into the service's database, migrates it, and prints the time of
      the backup. Ends the requests, timed accesses, logins, invitations and enrolment
      tokens that were open. Use --keep-open only if no server has run since the backup.
      The database must be empty. With --replace, the command fills a new database, and
      keeps the old one under another name. It connects as the owner, like migrate. If
      you set DATABASE_URL, name the role of the server with --app-role. It needs
      pg_restore and psql.

  sb-server recover [--new-key [--yes]] [--env-file FILE] [--service-user USER]
      Ends all that is open, as restore does. Run it after a point-in-time recovery or a
      return to a snapshot, before a server starts. With --new-key, it gives up a lost
      key of the key service, and also deletes all second factors and Argo CD servers. It
      lists them and asks, unless you add --yes. It connects as the owner, like migrate.

  sb-server archive --before DATE --file FILE [--env-file FILE] [--service-user USER]
      Moves finished requests, jobs and audit events from before DATE (2025-01-31, 0:00
      UTC) into a new file. Verifies the file before it deletes anything, and leaves an
      audit event with its checksum. Servers keep running. If it is interrupted, run the
      same command again. It connects as the owner of the tables, like migrate.

  sb-server openapi [--markdown]
      Prints the OpenAPI 3.1 document of all routes, or the page docs/api.md. Needs no
      database and no settings.

  sb-server webhook-secret --url URL [--env-file FILE] [--service-user USER]
      Prints the secret with which the receiver at URL verifies webhooks. URL is
      written as in the workflow, and each receiver has its own secret. It follows from
      SB_WEBHOOK_SECRET, which comes from the environment or, as with doctor, from the
      service.

  sb-server move-identities --from URL [--env-file FILE] [--service-user USER]
      Run this after the address of the identity provider has changed. Accounts that
      are linked to URL, the old SB_OIDC_ISSUER, are then linked to the current one. The
      settings come from the environment or, as with doctor, from the service.

  sb-server --version | --help

Exit codes: 0 success; 1 failure that may end without a change of the settings, such as a
missing file or an unreachable database; 2 invalid command line or settings; 78 the
server rejected a setting when it used it, such as the PIN of an HSM, a key that does not
match the database, or the first administrator. After 2 and 78, a restart does not help.
)"_s;

QString helpText(const QString &command)
{
    if (command.isEmpty())
        return wholeHelp;
    const QStringList parts = wholeHelp.split(u"\n\n"_s);
    const auto part = std::find_if(parts.begin(), parts.end(), [&](const QString &each) {
        return each.startsWith(u"  sb-server "_s + command);
    });
    return *part;
}

} // namespace sb::app
