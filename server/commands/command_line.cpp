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

/// Maps each option that takes a value to the member that stores it.
using Options = std::map<QString, QString CommandLine::*>;

/// Maps each option that takes no value to the member that it sets.
using Flags = std::map<QString, bool CommandLine::*>;

struct Syntax
{
    QStringList words = {};
    Command command = Command::Help;
    Options options = {};
    Flags flags = {};
    QStringList required = {};
};

/// Adds the options shared by all commands that read the service's settings.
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
         .options = withServiceOptions({}),
         .flags = {{u"--syntax-only"_s, &CommandLine::checksSyntaxOnly}}},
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
        return u"The %1 command has no option %2."_s.arg(syntax.words.join(u' '),
                                                         core::quoted(name));
    return core::unknownWord(u"option", name, known);
}

/// Checks for missing and conflicting options. `seen` lists the options that were given with a
/// value.
Result<void> checkCombination(const Syntax &syntax, const CommandLine &line,
                              const QStringList &seen)
{
    for (const QString &name : syntax.required) {
        if (!seen.contains(name))
            return failure(ErrorCode::InvalidValue,
                           u"The %1 command requires %2."_s.arg(syntax.words.join(u' '), name));
    }
    if (line.command == Command::Serve && seen.contains(u"--env-file"_s) && line.envFile.isEmpty())
        return failure(ErrorCode::InvalidValue, u"--env-file requires a value."_s);
    const bool isTrial = seen.contains(u"--trial"_s);
    if (isTrial && (line.trialEmail.isEmpty() || line.trialEmail.startsWith("--"_L1) ||
                    seen.contains(u"--admin-email"_s)))
        return failure(ErrorCode::InvalidValue,
                       u"--trial must be followed by the administrator's email address, for "
                       u"example: --trial ada@example.org."_s);
    if (isTrial && line.takesOver)
        return failure(
            ErrorCode::InvalidValue,
            u"--take-over cannot be used with --trial, because a trial needs a new database."_s);
    if (line.command == Command::Init && line.passwordFromStdin && !isTrial)
        return failure(
            ErrorCode::InvalidValue,
            u"--password-stdin requires --trial. Without --trial, init prints a password."_s);
    if (line.isConfirmed && !line.takesNewKey)
        return failure(ErrorCode::InvalidValue, u"--yes requires --new-key. Without --new-key, "
                                                u"recover does not prompt for confirmation."_s);
    return {};
}

} // namespace

Result<CommandLine> commandLineFrom(const QStringList &arguments)
{
    if (arguments.isEmpty())
        return failure(ErrorCode::InvalidValue,
                       u"No command specified. Use %1."_s.arg(core::alternatives(commandNames())));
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
            return failure(ErrorCode::InvalidValue, u"%1 requires a value."_s.arg(name));
        line.*option->second = hasValue ? arguments[at].section(u'=', 1) : arguments[++at];
        seen.append(name);
    }
    if (const auto fit = checkCombination(*syntax, line, seen); !fit)
        return failure(fit);
    line.namesEnvFile = seen.contains(u"--env-file"_s) && !line.envFile.isEmpty();
    return line;
}

static const QString wholeHelp = uR"(sb-server - the Secret Broker server

  sb-server dev --data-dir DIR [--listen ADDR:PORT] [--ready-file FILE]
      Run a complete development server with a private PostgreSQL instance in DIR, new
      keys and three users. Listens on 127.0.0.1:8080 by default and writes FILE when
      ready. Press Ctrl+C to stop. If DATABASE_URL is set, that database is used instead.

  sb-server serve [--env-file FILE]
      Run the server, configured through environment variables (docs/configuration.md).
      With --env-file, settings are read from FILE instead. No file is read by default.

  sb-server migrate [--app-role ROLE] [--env-file FILE] [--service-user USER]
      Update the database at DATABASE_URL to this version's schema. If the server
      connects as a role other than the table owner, specify that role with --app-role.
      Roles that already have access keep it. Root does not need DATABASE_URL if
      PostgreSQL runs on this machine: the command connects to the service's database as
      the table owner. Also run it after moving the database to another PostgreSQL
      instance, or to finish a restore. Changes nothing if a setting is mistyped.

  sb-server check-config [--syntax-only] [--env-file FILE] [--service-user USER]
      Check the settings, then the database, the key service and the port. Exits with 0
      if `serve` would start. Settings are read from the environment or, as with doctor,
      from the service. With --syntax-only, it only reports malformed lines in FILE, and
      exits with 2 if there are any.

  sb-server user add --email EMAIL [--name NAME] [--role ROLE] [--password-stdin]
                     [--env-file FILE] [--service-user USER]
      Create a user in the database at DATABASE_URL or, as with doctor, in the service's
      database. Without --password-stdin, a new password is printed once, and the user
      must change it at first login.

  sb-server doctor [--env-file FILE] [--service-user USER]
      Check the service, settings, certificate, database, clock, schema, overdue work,
      agents, key service, mail server, port and disks, and who can read FILE. Prints one
      line per check and exits with 1 if any check fails. It uses the settings in FILE
      (/etc/secret-broker/server.env), unless DATABASE_URL is set in the environment.
      When run as root, it then also uses the permissions of USER (secret-broker).

  sb-server init [--database-url URL] [--admin-email EMAIL] [--env-file FILE]
                 [--database NAME] [--owner-role ROLE] [--app-role ROLE] [--take-over]
                 [--service-user USER]
      Prepare the server for its first start. Tests the key service configured in
      SB_KMS_*, then creates the roles, database, schema, secrets, first administrator
      and FILE with all settings (mode 0600). Prompts for missing options. URL is a
      connection that can create roles and databases. It defaults to PostgreSQL on this
      machine, where root does not need a password. If the server's ROLE already exists,
      --take-over gives it a new password, and other servers can no longer log in with
      the old one. When run as root, it tests the key service as USER, the account that
      runs the server (default: secret-broker).
  sb-server init --trial EMAIL [--password-stdin]
      Set up and start a trial on this machine, with a master key in the settings and
      plain HTTP on 127.0.0.1:8080. Prompts for a password and uses it for both the
      administrator EMAIL and an approver. If sb-agent is installed, it serves a
      directory of files. The options above also apply, except --take-over.

  sb-server backup --file FILE [--env-file FILE] [--service-user USER]
      Back up the service's database to a new file and verify it. Servers can keep
      running. Run it as root, pass --env-file or set DATABASE_URL. Requires pg_dump.

  sb-server restore --file FILE [--replace] [--keep-open] [--app-role ROLE]
                    [--env-file FILE] [--service-user USER]
      Restore a backup into the service's database, migrate it and print when the backup
      was taken. Closes any open requests, timed access, logins, invitations and
      enrollment tokens. Use --keep-open only if no server has run since the backup. The
      database must be empty, unless you pass --replace, which restores into a new
      database and keeps the old one under another name. Credentials that were revoked
      since the backup then stay revoked. Connects as the owner, like migrate. If you set
      DATABASE_URL, specify the server's role with --app-role. Requires pg_restore and psql.

  sb-server recover [--new-key [--yes]] [--env-file FILE] [--service-user USER]
      Close all open items, as restore does. Run it after a point-in-time recovery or a
      snapshot rollback, with all servers stopped. With --new-key, it stops using the
      key service's lost key and also deletes all second factors and Argo CD servers. It
      lists them and asks for confirmation unless you pass --yes. Connects as the owner,
      like migrate.

  sb-server archive --before DATE --file FILE [--env-file FILE] [--service-user USER]
      Move finished requests, jobs and audit events from before DATE (such as 2025-01-31,
      at 0:00 UTC) into a new file. Verifies the file before deleting anything and
      records its checksum in an audit event. Servers can keep running. If interrupted,
      run the same command again. Connects as the table owner, like migrate.

  sb-server openapi [--markdown]
      Print the OpenAPI 3.1 document for all routes, or the docs/api.md page. Does not
      need a database or any settings.

  sb-server webhook-secret --url URL [--env-file FILE] [--service-user USER]
      Print the secret that the receiver at URL uses to verify webhooks. Enter URL as it
      appears in the workflow. Each receiver has its own secret, derived from
      SB_WEBHOOK_SECRET, which is read from the environment or, as with doctor, from the
      service.

  sb-server move-identities --from URL [--env-file FILE] [--service-user USER]
      Relink accounts from URL, the old SB_OIDC_ISSUER, to the current one. Run this
      after the identity provider's URL changes. Settings are read from the environment
      or, as with doctor, from the service.

  sb-server --version | --help

Exit codes: 0 success; 1 failure that may clear up without changing the settings, such as
a missing file or an unreachable database; 2 invalid command line or settings; 78 a
setting failed when the server tried to use it, such as an HSM PIN, a key that does not
match the database, or the first administrator. Restarting does not help after 2 or 78.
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
