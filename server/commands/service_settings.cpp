#include "server/commands/service_settings.h"

#include "server/commands/commands.h"
#include "server/commands/settings_file.h"
#include "server/platform/database/conninfo.h"
#include "server/platform/database/provisioning.h"
#include "shared/core/wording.h"
#include "shared/process/setting_source.h"

#include <unistd.h>

#include <QFileInfo>
#include <QProcessEnvironment>

namespace sb::app {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

const QString databaseVariable = u"DATABASE_URL"_s;
const QString databaseFileVariable = u"DATABASE_URL_FILE"_s;

/// Replaces the settings in the environment with those in `content`. Returns the names of the
/// settings that were removed or changed.
QStringList replaceSettings(const QByteArray &content)
{
    const QProcessEnvironment before = QProcessEnvironment::systemEnvironment();
    const auto settings = settingsIn(content);
    QStringList replaced;
    for (const QString &name : before.keys()) {
        // Also unset libpq's variables (PGHOST, …), because the service doesn't inherit them.
        if (!isSetting(name) && !name.startsWith("PG"_L1))
            continue;
        qunsetenv(name.toUtf8().constData());
        if (!settings.contains(name) || settings.at(name) != before.value(name))
            replaced.append(name);
    }
    for (const auto &[name, value] : settings)
        qputenv(name.toUtf8().constData(), value.toUtf8());
    return replaced;
}

/// Returns nullopt if the settings have no usable URL.
std::optional<storage::DatabaseAddress> databaseIn(const QProcessEnvironment &settings)
{
    // Only read regular files. Reading a pipe could block, or consume a URL that is meant for the
    // server.
    if (const QString path = settings.value(databaseFileVariable);
        !path.isEmpty() && !QFileInfo(path).isFile())
        return std::nullopt;
    const QString url = core::toText(process::SettingSource(settings).secret(databaseVariable));
    if (url.isEmpty() || !storage::validateConninfo(url).isEmpty())
        return std::nullopt;
    return storage::databaseAddressOf(url, settings);
}

} // namespace

bool isInEnvironment(const QString &name)
{
    const QProcessEnvironment here = QProcessEnvironment::systemEnvironment();
    return !here.value(name).isEmpty() || !here.value(name + u"_FILE"_s).isEmpty();
}

ServiceSettings::ServiceSettings(const CommandLine &line)
    : m_path(line.envFile), m_serviceUser(line.serviceUser),
      // webhook-secret and recover --new-key only read a secret or key from the file, not the
      // database. So for them, isNamed() is false even with --env-file.
      m_isNamed(line.namesEnvFile && line.command != Command::WebhookSecret && !line.takesNewKey),
      m_environmentHasDatabase(isInEnvironment(databaseVariable))
{}

const Result<QByteArray> &ServiceSettings::content()
{
    if (!m_content)
        m_content = readSettingsFile(m_path);
    return *m_content;
}

Result<QStringList> ServiceSettings::load()
{
    const Result<QByteArray> &read = content();
    if (!read)
        return failure(ErrorCode::Unavailable, read.error().message);
    // Don't include the invalid name in the message, because it could be part of a secret that
    // spans several lines.
    if (!invalidNames(*read).empty())
        return failure(ErrorCode::InvalidValue,
                       u"%1 contains an invalid variable name. Write NAME=value without “export”, "
                       "and save the file as UTF-8 without a byte order mark."_s.arg(m_path));
    return replaceSettings(*read);
}

Result<std::unique_ptr<ServiceUser>> ServiceSettings::becomeService(const QString &needed)
{
    if (isInEnvironment(needed))
        return nullptr;
    const Result<QByteArray> &read = content();
    const bool isMissing = !read && read.error().code == ErrorCode::NotFound;
    if (isMissing && !m_isNamed)
        return nullptr;
    const auto user = serviceUserFrom(m_serviceUser);
    if (!user)
        return failure(user);
    if (!read)
        return failure(read.error().code,
                       read.error().message +
                           (isMissing || ::geteuid() == 0 ? QString() : u" Run this as root."_s));
    replaceSettings(*read);
    return std::make_unique<ServiceUser>(*user);
}

ServiceSettings::Comparison ServiceSettings::compareDatabases(const QString &url)
{
    if (!m_isNamed || !m_environmentHasDatabase || url.isEmpty() ||
        !storage::validateConninfo(url).isEmpty())
        return {};
    const QProcessEnvironment here = QProcessEnvironment::systemEnvironment();
    const storage::DatabaseAddress used = storage::databaseAddressOf(url, here);
    const QString choice = u"Using %1 and ignoring %2, because %3 is set in the environment."_s.arg(
        used.text(), m_path,
        here.value(databaseVariable).isEmpty() ? databaseFileVariable : databaseVariable);
    const Result<QByteArray> &read = content();
    if (!read)
        return {.warning = read.error().message + u' ' + choice};
    QProcessEnvironment settings;
    for (const auto &[name, value] : settingsIn(*read))
        settings.insert(name, value);
    const auto isSameAsHere = [&](const QString &name) {
        return settings.value(name).isEmpty() || settings.value(name) == here.value(name);
    };
    const bool hasDatabaseSetting =
        settings.contains(databaseVariable) || settings.contains(databaseFileVariable);
    if (hasDatabaseSetting && isSameAsHere(databaseVariable) && isSameAsHere(databaseFileVariable))
        return {};
    const auto named = databaseIn(settings);
    if (!named)
        return {.warning = u"%1 Could not check whether %2 names the same database."_s.arg(choice,
                                                                                           m_path)};
    if (named->isSameAs(used))
        return {};
    return {.warning =
                u"%1 To use %2 from %3, unset that variable."_s.arg(choice, named->text(), m_path),
            .isOtherDatabase = true};
}

bool ServiceSettings::confirmDatabase(const QString &url)
{
    const Comparison found = compareDatabases(url);
    if (!found.warning.isEmpty())
        printError(u"warning: "_s + found.warning);
    const QString refusal = found.isOtherDatabase ? foreignDatabaseError(url) : QString();
    if (!refusal.isEmpty())
        printError(refusal + u" Nothing was changed."_s);
    return refusal.isEmpty();
}

void warnOfIneffectiveLines(ServiceSettings &settings)
{
    const QByteArray content = settings.content().value_or(QByteArray());
    for (const QString &warning : ineffectiveLineWarnings(content, settings.path()))
        printError(u"warning: "_s + warning);
    for (const NamedLine &invalid : invalidNames(content))
        printError(u"warning: Line %1 of %2 has an invalid variable name. Write NAME=value without "
                   u"“export”, and save the file as UTF-8 without a byte order mark."_s.arg(
                       QString::number(invalid.number), settings.path()));
}

QString foreignDatabaseError(const QString &url)
{
    const storage::DatabaseSummary found = storage::summaryOf(
        storage::Database({.url = url, .applicationName = u"sb-server settings"_s}));
    if (!found.hasOnlyForeignTables)
        return {};
    return u"The database %1 contains another application's tables, and none of Secret "
           u"Broker's."_s.arg(core::quoted(found.name));
}

} // namespace sb::app
