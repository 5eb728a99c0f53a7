#include "server/commands/service_settings.h"

#include "server/commands/settings_file.h"

#include <QFile>
#include <QProcessEnvironment>

namespace sb::app {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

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
        return failure(
            ErrorCode::Unavailable,
            u"%1 has the settings of the service and cannot be read: %2. Run this as root."_s.arg(
                line.envFile, file.errorString()));
    for (const QString &name : here.keys()) {
        // libpq's variables too (PGHOST, …), because the service does not inherit them.
        if (isSetting(name) || name.startsWith("PG"_L1))
            qunsetenv(name.toUtf8().constData());
    }
    for (const auto &[name, value] : settingsIn(file.readAll()))
        qputenv(name.toUtf8().constData(), value.toUtf8());
    return std::make_unique<ServiceUser>(*user);
}

} // namespace sb::app
