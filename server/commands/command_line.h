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
    /// migrate, restore, init: role that the server connects as. When it is empty, migrate grants
    /// rights only to the roles that servers already use.
    QString appRole = {};
    /// user add
    QString email = {};
    QString displayName = {};
    QString role = {};
    bool passwordFromStdin = false;
    /// Path of the service's settings file, for all commands that read it.
    QString envFile = {};
    /// `envFile` comes from --env-file, and is not just the default.
    bool namesEnvFile = false;
    /// check-config: only checks how the lines of `envFile` are written.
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
    /// init: administrator of a trial. Empty means production.
    QString trialEmail = {};
    /// archive: the first day that stays, and the path of the file.
    QString before = {};
    QString archiveFile = {};
    /// backup, restore
    QString backupFile = {};
    /// restore: sets a database with tables aside, instead of refusing it.
    bool replacesDatabase = false;
    /// restore: nothing has happened since the backup, so open requests and logins go on.
    bool keepsOpen = false;
    /// recover: gives up the key of the database, and does so without a question.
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

/// Parses the arguments, which exclude the program name. Returns InvalidValue with a message of one
/// sentence when they are invalid.
[[nodiscard]] core::Result<CommandLine> commandLineFrom(const QStringList &arguments);

/// Returns the full help text, or only the part about `command`.
[[nodiscard]] QString helpText(const QString &command = {});

} // namespace sb::app
