// Conversion of `DATABASE_URL` into the settings of a QtSql connection.
#pragma once

#include "server/platform/database/database.h"

#include <utility>
#include <vector>

#include <QProcessEnvironment>
#include <QSqlDatabase>
#include <QString>

namespace sb::storage {

/// Returns why `url` isn't a valid connection string, or an empty string if it is. Never quotes the
/// URL, because it may contain a password.
[[nodiscard]] QString validateConninfo(const QString &url);

/// Returns whether libpq might parse part of the password as the host, port or database. The URL
/// can still be correct, because a database name may contain `@`.
[[nodiscard]] bool mayShowPassword(const QString &url);

/// Returns the reason for a failed connection in one line. Leaves out `libpqMessage` if it might
/// quote part of the password that libpq read as the host, port or database.
[[nodiscard]] QString connectErrorOf(const QString &url, const QString &libpqMessage);

/// Returns the statements that configure a new session, such as UTC and the statement timeout.
/// Omits settings that are in the URL's `options`. We use statements because poolers reject or
/// silently drop settings that are sent when connecting.
[[nodiscard]] QByteArray sessionStatements(const DatabaseOptions &options);

/// Sets host, database, user, password and options of `database` from `options.url` (URI or keyword
/// form, parsed by libpq). Adds the application name, and timeouts for an unresponsive server,
/// unless the URL sets them. Throws StorageError for an invalid URL.
void applyConninfo(const DatabaseOptions &options, QSqlDatabase &database);

/// Returns a connection setting from `url`, otherwise from the environment variable that libpq
/// reads (PGHOST, …). Returns an empty string if neither sets it.
[[nodiscard]] QString conninfoValue(const QString &url, const QString &keyword);

/// The database that a URL names, without the login.
struct DatabaseAddress
{
    /// Empty for the default socket.
    QString host = {};
    QString port = {};
    QString name = {};
    /// An entry of libpq's service file, which can set any of the other parts.
    QString service = {};
    /// See mayShowPassword().
    bool mayContainPassword = false;

    /// A socket and a loopback address with the same port count as the same PostgreSQL instance.
    [[nodiscard]] bool isSameAs(const DatabaseAddress &other) const;
    /// Returns a description such as `the database “broker” at db.example.org:5432`.
    [[nodiscard]] QString text() const;
};

/// `environment` provides libpq's variables (PGHOST, …) for the parts that `url` leaves out.
[[nodiscard]] DatabaseAddress databaseAddressOf(const QString &url,
                                                const QProcessEnvironment &environment);

/// Returns whether `url` may connect to another machine without verifying its certificate and host
/// name.
[[nodiscard]] bool hasUnverifiedRemoteHost(const QString &url);

/// Makes `require` the default sslmode of this process and its children if `url` may connect to
/// another machine. A mode in the URL, a service file or PGSSLMODE still takes precedence. Call it
/// before starting any threads, because it changes the environment.
void requireTlsIfRemote(const QString &url);

/// Returns `url` in keyword form with some settings replaced. Throws StorageError for an invalid
/// URL.
[[nodiscard]] QString conninfoWith(const QString &url,
                                   const std::vector<std::pair<QString, QString>> &replacements);

} // namespace sb::storage
