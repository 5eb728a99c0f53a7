#include "server/commands/service_settings.h"

#include "server/config/environment_reader.h"
#include "server/platform/database/conninfo.h"
#include "shared/process/setting_source.h"
#include "shared/process/settings_file.h"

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
    const auto settings = process::settingsIn(content);
    QStringList replaced;
    for (const QString &name : before.keys()) {
        // Also unset libpq's variables (PGHOST, …), because the service doesn't inherit them.
        if (!process::isSetting(name) && !name.startsWith("PG"_L1))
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

/// Returns why `settings` may not name the same database as the environment, or an empty string.
/// The roles may differ.
QString validateSameDatabase(const QProcessEnvironment &settings, const QString &path)
{
    const QProcessEnvironment here = QProcessEnvironment::systemEnvironment();
    const QString variable =
        here.value(databaseVariable).isEmpty() ? databaseFileVariable : databaseVariable;
    const auto used = databaseIn(here);
    const auto named = databaseIn(settings);
    if (used && named)
        return named->isSameAs(*used) ? QString()
                                      : u"%1 names %2, but %3 names %4."_s.arg(
                                            variable, used->text(), path, named->text());
    if (settings.value(variable) == here.value(variable))
        return {};
    return u"%1 is set, and %2 may name a different database, because one of the two has no "
           u"usable database URL."_s.arg(variable, path);
}

Result<void> refuseIfAny(const QStringList &problems)
{
    if (problems.isEmpty())
        return {};
    return failure(ErrorCode::InvalidValue, problems.join(u'\n'));
}

/// Checks a file that the command doesn't load.
Result<void> checkForTypos(const QByteArray &content, const QString &path)
{
    QStringList problems = process::settingsFileProblems(content, path, config::settingNames());
    for (const QString &typo : config::typosIn(process::environmentIn(content)))
        problems.append(path + u": "_s + typo);
    return refuseIfAny(problems);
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
      m_isNamed(line.namesEnvFile && line.command != Command::WebhookSecret && !line.takesNewKey)
{}

const Result<QByteArray> &ServiceSettings::content()
{
    if (!m_content)
        m_content = process::readSettingsFile(m_path);
    return *m_content;
}

Result<QStringList> ServiceSettings::load()
{
    const Result<QByteArray> &read = content();
    if (!read)
        return failure(ErrorCode::Unavailable, read.error().message);
    if (const auto fit =
            refuseIfAny(process::settingsFileProblems(*read, m_path, config::settingNames()));
        !fit)
        return failure(fit);
    return replaceSettings(*read);
}

Result<std::unique_ptr<ServiceUser>> ServiceSettings::becomeService(const QString &needed)
{
    if (isInEnvironment(needed)) {
        if (const auto fit = m_isNamed ? checkNamedFile() : Result<void>(); !fit)
            return failure(fit);
        return nullptr;
    }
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
    if (const auto loaded = load(); !loaded)
        return failure(loaded);
    return std::make_unique<ServiceUser>(*user);
}

Result<void> ServiceSettings::checkNamedFile()
{
    const Result<QByteArray> &read = content();
    if (!read)
        return failure(read);
    if (const auto fit = checkForTypos(*read, m_path); !fit)
        return fit;
    const QString fault = validateSameDatabase(process::environmentIn(*read), m_path);
    if (fault.isEmpty())
        return {};
    return failure(ErrorCode::InvalidValue, fault + u" Unset that variable, or omit --env-file."_s);
}

Result<void> ServiceSettings::checkServiceOfSameDatabase()
{
    if (m_isNamed || !isInEnvironment(databaseVariable))
        return {};
    const Result<QByteArray> &read = content();
    if (!read || !validateSameDatabase(process::environmentIn(*read), m_path).isEmpty())
        return {};
    return checkForTypos(*read, m_path);
}

} // namespace sb::app
