// Command line of `sb-server`.
#pragma once

#include "shared/core/result.h"

#include <QString>
#include <QStringList>

namespace sb::app {

enum class Command {
    Help,
    Version,
    Dev,
    Serve,
    Migrate,
    CheckConfig,
    UserAdd,
    Doctor,
    Init,
    OpenApi,
    WebhookSecret,
    MoveIdentities,
    Archive,
    Backup,
    Restore,
    Recover
};

/// Path of the service's settings file in the packages.
inline const QString packagedEnvFile = QStringLiteral("/etc/secret-broker/server.env");

struct CommandLine
{
    Command command = Command::Help;
    /// dev
    QString dataDirectory = {};
    QString listen = {};
    QString readyFile = {};
    /// migrate, restore, init: role that the server connects as. If empty, migrate only grants
    /// privileges to the roles that servers already use.
    QString appRole = {};
    /// user add
    QString email = {};
    QString displayName = {};
    QString role = {};
    bool passwordFromStdin = false;
    /// Path of the service's settings file, for all commands that read it.
    QString envFile = {};
    /// True if `envFile` was given with --env-file, rather than being the default.
    bool namesEnvFile = false;
    /// check-config: only checks the syntax of `envFile`.
    bool checksSyntaxOnly = false;
    /// System user that runs the service. Empty means `secret-broker`, the user that the packages
    /// create.
    QString serviceUser = {};
    /// init
    QString maintenanceUrl = {};
    QString databaseName = QStringLiteral("secret_broker");
    QString ownerRole = QStringLiteral("sb_owner");
    /// init: allows a new password for a server role that already exists.
    bool takesOver = false;
    /// init: email address of a trial's administrator. Empty means production.
    QString trialEmail = {};
    /// archive: the first day to keep in the database, and the path of the archive file.
    QString before = {};
    QString archiveFile = {};
    /// backup, restore
    QString backupFile = {};
    /// restore: if the database already has tables, renames it instead of failing.
    bool replacesDatabase = false;
    /// restore: keeps open requests and logins. Only use this if nothing has happened since the
    /// backup.
    bool keepsOpen = false;
    /// recover: --new-key abandons the database's key, and --yes skips the confirmation prompt.
    bool takesNewKey = false;
    bool isConfirmed = false;
    /// openapi: prints the Markdown page instead of the JSON document.
    bool asMarkdown = false;
    /// webhook-secret: URL of the receiver.
    QString webhookUrl = {};
    /// move-identities: the identity provider's old address.
    QString oldIssuer = {};
    /// help: command to describe. Empty means all commands.
    QString helpOf = {};
};

/// Parses the arguments, which exclude the program name. Returns InvalidValue with a one-sentence
/// message if they are invalid.
[[nodiscard]] core::Result<CommandLine> commandLineFrom(const QStringList &arguments);

/// Returns the full help text, or only the part about `command`.
[[nodiscard]] QString helpText(const QString &command = {});

} // namespace sb::app
