#include "server/commands/service_settings.h"

#include "server/commands/settings_file.h"

#include <QFile>
#include <QProcessEnvironment>

namespace sb::app {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

/// Returns the names of the settings that were removed or changed.
QStringList replaceSettings(const QByteArray &content)
{
    const QProcessEnvironment before = QProcessEnvironment::systemEnvironment();
    const auto settings = settingsIn(content);
    QStringList replaced;
    for (const QString &name : before.keys()) {
        // libpq's variables too (PGHOST, …), because the service does not inherit them.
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

} // namespace

Result<std::unique_ptr<ServiceUser>> becomeService(const CommandLine &line, const QString &needed)
{
    const QProcessEnvironment here = QProcessEnvironment::systemEnvironment();
    QFile file(line.envFile);
    if (!here.value(needed).isEmpty() || !here.value(needed + u"_FILE"_s).isEmpty() ||
        !file.exists())
        return nullptr;
    const auto user = serviceUserFrom(line.serviceUser);
    if (!user)
        return failure(user);
    if (!file.open(QIODevice::ReadOnly))
        return failure(ErrorCode::Unavailable,
                       u"Cannot read the service settings in %1: %2. Run this as root."_s.arg(
                           line.envFile, file.errorString()));
    replaceSettings(file.readAll());
    return std::make_unique<ServiceUser>(*user);
}

Result<QStringList> loadSettingsFile(const QString &path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return failure(ErrorCode::Unavailable,
                       u"Cannot read %1: %2."_s.arg(path, file.errorString()));
    const QByteArray content = file.readAll();
    // The message doesn't quote the name, which could be part of a wrapped secret.
    if (!namesThatAreNone(content).isEmpty())
        return failure(ErrorCode::InvalidValue,
                       u"%1 contains an invalid variable name. Write NAME=value without “export”, "
                       "and save the file as UTF-8 without a byte order mark."_s.arg(path));
    return replaceSettings(content);
}

} // namespace sb::app
