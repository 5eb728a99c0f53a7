#include "server/platform/database/conninfo.h"

#include "server/platform/database/storage_error.h"
#include "shared/core/wording.h"

#include <algorithm>
#include <array>
#include <libpq-fe.h>
#include <memory>

#include <QDir>
#include <QHash>
#include <QHostAddress>
#include <QStringList>

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

using Conninfo = std::unique_ptr<PQconninfoOption, decltype(&PQconninfoFree)>;

Conninfo parse(const QString &url)
{
    char *fault = nullptr;
    Conninfo parsed(PQconninfoParse(url.toUtf8().constData(), &fault), &PQconninfoFree);
    // Discard the parser's message, because it may quote part of the URL.
    PQfreemem(fault);
    return parsed;
}

QString valueIn(const QString &url, const QString &keyword, const QProcessEnvironment &environment)
{
    const Conninfo parsed = parse(url);
    for (const PQconninfoOption *option = parsed.get(); option && option->keyword; ++option) {
        if (keyword != QLatin1StringView(option->keyword))
            continue;
        if (option->val)
            return QString::fromUtf8(option->val);
        return option->envvar ? environment.value(QString::fromLatin1(option->envvar)) : QString();
    }
    return {};
}

const std::vector<std::pair<QByteArrayView, QString>> defaultTimeouts{
    {"connect_timeout", u"2"_s},
    // These detect an unresponsive server within about 10 s. Linux alone would wait about 15
    // minutes. No effect on a Unix socket.
    {"keepalives_idle", u"5"_s},
    {"keepalives_interval", u"3"_s},
    {"keepalives_count", u"3"_s},
    {"tcp_user_timeout", u"10000"_s},
};

const QString encodingAdvice =
    QStringLiteral("In a URL, the username and password must be percent-encoded: %40 for @, %2F "
                   "for /, %3A for :, %25 for %.");

bool isUrl(const QString &url)
{
    return url.startsWith("postgresql://"_L1) || url.startsWith("postgres://"_L1);
}

/// Quotes a value for libpq's keyword form.
QString quoted(QString value)
{
    value.replace(u'\\', u"\\\\"_s).replace(u'\'', u"\\'"_s);
    return u'\'' + value + u'\'';
}

/// An empty host, or one that starts with `/` or `@`, is a Unix socket.
bool isLocalDatabaseHost(const QString &host)
{
    return host.isEmpty() || host.startsWith(u'/') || host.startsWith(u'@') ||
           host.toLower() == "localhost"_L1 || QHostAddress(host).isLoopback();
}

/// Returns the settings that libpq would connect with, including those from a service file and the
/// environment.
QHash<QString, QString> effectiveSettings(const QString &url)
{
    // libpq only combines them when it starts a connection. The invalid value stops it before it
    // contacts a server, and the password keeps it from reading the password file.
    const QByteArray text = url.toUtf8();
    const std::array<const char *, 4> keywords{"dbname", "target_session_attrs", "password",
                                               nullptr};
    const std::array<const char *, 4> values{text.constData(), "invalid", "unused", nullptr};
    const std::unique_ptr<PGconn, decltype(&PQfinish)> unconnected(
        PQconnectStartParams(keywords.data(), values.data(), 1), &PQfinish);
    const Conninfo options(PQconninfo(unconnected.get()), &PQconninfoFree);
    QHash<QString, QString> settings;
    for (const PQconninfoOption *option = options.get(); option && option->keyword; ++option)
        settings.insert(QString::fromLatin1(option->keyword), QString::fromUtf8(option->val));
    return settings;
}

bool hasRemoteHost(const QHash<QString, QString> &settings)
{
    const QStringList hosts = settings.value(u"host"_s).split(u',');
    const QStringList addresses = settings.value(u"hostaddr"_s).split(u',');
    for (qsizetype at = 0; at < std::max(hosts.size(), addresses.size()); ++at) {
        const QString address = addresses.value(at);
        if (!isLocalDatabaseHost(address.isEmpty() ? hosts.value(at) : address))
            return true;
    }
    return false;
}

} // namespace

QString validateConninfo(const QString &url)
{
    const Conninfo parsed = parse(url);
    if (!parsed)
        return u"must be a PostgreSQL connection string, such as postgresql://HOST/DATABASE."_s +
               (isUrl(url) ? u' ' + encodingAdvice : QString());
    for (const PQconninfoOption *option = parsed.get(); option->keyword; ++option) {
        // QtSql separates connect options with semicolons, so values can't contain one. These three
        // are exempt, because they are passed separately.
        const QByteArrayView keyword(option->keyword);
        const bool isApart = keyword == "dbname" || keyword == "user" || keyword == "password";
        if (option->val && !isApart && QByteArrayView(option->val).contains(';'))
            return u"must not contain a semicolon in its %1."_s.arg(
                QLatin1StringView(option->keyword));
    }
    return {};
}

/// libpq ends the password at the first `@`, and stops looking for that `@` at the first `/`. It
/// parses the remaining text as host, port and database. The query string after them may contain
/// both characters.
bool mayShowPassword(const QString &url)
{
    if (!isUrl(url))
        return false;
    const QStringView rest = QStringView(url).sliced(url.indexOf("://"_L1) + 3);
    const qsizetype at = rest.indexOf(u'@');
    const qsizetype slash = rest.indexOf(u'/');
    const bool hasUser = at >= 0 && (slash < 0 || at < slash);
    const qsizetype query = rest.indexOf(u'?', hasUser ? at : 0);
    const QStringView place = query < 0 ? rest : rest.first(query);
    return place.count(u'@') > (hasUser ? 1 : 0);
}

QString connectErrorOf(const QString &url, const QString &libpqMessage)
{
    if (mayShowPassword(url))
        return u"cannot connect. The password seems to contain an unescaped @ or /. "_s +
               encodingAdvice;
    // libpq puts each sentence on a line of its own, some without a full stop.
    QStringList lines;
    for (const QString &line : libpqMessage.split(u'\n')) {
        if (!line.trimmed().isEmpty())
            lines.append(line.simplified());
    }
    const QString fault = u"cannot connect: "_s + lines.join(u". "_s);
    if (libpqMessage.contains("server does not support SSL"_L1))
        return fault + u". Enable TLS in PostgreSQL, or add sslmode=disable to the connection "
                       u"string to connect without encryption."_s;
    const bool isPassword = libpqMessage.contains("password authentication failed"_L1);
    return isPassword && isUrl(url) ? fault + u". "_s + encodingAdvice : fault;
}

QByteArray sessionStatements(const DatabaseOptions &options)
{
    const std::vector<std::pair<QByteArray, QByteArray>> settings{
        {"timezone", "UTC"},
        // JIT-compiling a statement would take longer than our time budget for loading an entire
        // page of any list.
        {"jit", "off"},
        {"statement_timeout", QByteArray::number(qint64{options.statementTimeout.count()})}};
    const QString chosen = conninfoValue(options.url, u"options"_s);
    QByteArray statements;
    for (const auto &[name, value] : settings) {
        if (!chosen.contains(QLatin1StringView(name), Qt::CaseInsensitive))
            statements += "SET " + name + " = '" + value + "';";
    }
    // A crash must not lose a commit that we have acknowledged. The server would take that for a
    // rewound database, and close all open work.
    return statements + "SELECT set_config('synchronous_commit', 'local', false) "
                        "WHERE current_setting('synchronous_commit') = 'off';";
}

void applyConninfo(const DatabaseOptions &options, QSqlDatabase &database)
{
    if (const QString fault = validateConninfo(options.url); !fault.isEmpty())
        throw StorageError(QString(), fault);
    const Conninfo parsed = parse(options.url);
    QStringList rest;
    for (const PQconninfoOption *option = parsed.get(); option->keyword; ++option) {
        const QByteArrayView keyword(option->keyword);
        // Use our default if connect_timeout isn't a positive number. Earlier versions ignored this
        // setting, so a value that libpq rejects must not break the connection. With 0, a shutdown
        // could wait forever.
        const bool isUnusable =
            option->val && keyword == "connect_timeout" && QByteArrayView(option->val).toInt() <= 0;
        if (!option->val || isUnusable) {
            for (const auto &[name, value] : defaultTimeouts) {
                if (name == keyword)
                    rest.append(QString::fromLatin1(name) + u'=' + value);
            }
            continue;
        }
        const QString value = QString::fromUtf8(option->val);
        if (keyword == "dbname")
            database.setDatabaseName(value);
        else if (keyword == "user")
            database.setUserName(value);
        else if (keyword == "password")
            database.setPassword(value);
        else if (keyword != "application_name")
            rest.append(QString::fromLatin1(keyword) + u'=' + quoted(value));
    }
    rest.append(u"application_name="_s + quoted(options.applicationName));
    database.setConnectOptions(rest.join(u';'));
}

QString conninfoValue(const QString &url, const QString &keyword)
{
    return valueIn(url, keyword, QProcessEnvironment::systemEnvironment());
}

bool DatabaseAddress::isSameAs(const DatabaseAddress &other) const
{
    const bool areTwoSockets = host.startsWith(u'/') && other.host.startsWith(u'/');
    const bool isSameHost =
        areTwoSockets ? QDir(host) == QDir(other.host)
                      : host.compare(other.host, Qt::CaseInsensitive) == 0 ||
                            (isLocalDatabaseHost(host) && isLocalDatabaseHost(other.host));
    return isSameHost && port == other.port && name == other.name && service == other.service;
}

QString DatabaseAddress::text() const
{
    if (mayContainPassword)
        return u"the database (not named here, because its URL could reveal a password)"_s;
    if (!service.isEmpty())
        return u"the database of the PostgreSQL service "_s + core::quoted(service);
    return u"%1 at %2:%3"_s.arg(name.isEmpty() ? u"the default database"_s
                                               : u"the database "_s + core::quoted(name),
                                host.isEmpty() ? u"localhost"_s : host, port);
}

DatabaseAddress databaseAddressOf(const QString &url, const QProcessEnvironment &environment)
{
    const auto value = [&](const QString &keyword, const QString &fallback = {}) {
        const QString given = valueIn(url, keyword, environment);
        return given.isEmpty() ? fallback : given;
    };
    return {.host = value(u"host"_s, value(u"hostaddr"_s)),
            .port = value(u"port"_s, u"5432"_s),
            .name = value(u"dbname"_s, value(u"user"_s)),
            .service = value(u"service"_s),
            .mayContainPassword = mayShowPassword(url)};
}

bool hasUnverifiedRemoteHost(const QString &url)
{
    const auto settings = effectiveSettings(url);
    return hasRemoteHost(settings) && settings.value(u"sslmode"_s) != "verify-full"_L1;
}

void requireTlsIfRemote(const QString &url)
{
    // Any mode other than libpq's default was chosen, if only by sslrootcert=system.
    const auto settings = effectiveSettings(url);
    if (hasRemoteHost(settings) && settings.value(u"sslmode"_s) == "prefer"_L1 &&
        !qEnvironmentVariableIsSet("PGSSLMODE"))
        qputenv("PGSSLMODE", "require");
}

QString conninfoWith(const QString &url,
                     const std::vector<std::pair<QString, QString>> &replacements)
{
    if (const QString fault = validateConninfo(url); !fault.isEmpty())
        throw StorageError(QString(), fault);
    const Conninfo parsed = parse(url);
    QStringList parts;
    for (const PQconninfoOption *option = parsed.get(); option->keyword; ++option) {
        const QString keyword = QString::fromLatin1(option->keyword);
        const bool isReplaced =
            std::ranges::contains(replacements, keyword, &std::pair<QString, QString>::first);
        if (option->val && !isReplaced)
            parts.append(keyword + u'=' + quoted(QString::fromUtf8(option->val)));
    }
    for (const auto &[keyword, value] : replacements)
        parts.append(keyword + u'=' + quoted(value));
    return parts.join(u' ');
}

} // namespace sb::storage
