#include "tests/support/programs/server_command.h"

#include "tests/support/deadline.h"
#include "tests/support/programs/program_fixture.h"

#include <QFile>
#include <QProcess>

namespace sb::test {

using namespace Qt::StringLiterals;

QProcessEnvironment environmentOf(const Settings &settings)
{
    QProcessEnvironment environment;
    environment.insert(u"PATH"_s, qEnvironmentVariable("PATH"));
    for (const QString &kept : {u"ASAN_OPTIONS"_s, u"UBSAN_OPTIONS"_s, u"TSAN_OPTIONS"_s})
        environment.insert(kept, qEnvironmentVariable(kept.toLatin1().constData()));
    for (const auto &[name, value] : settings)
        environment.insert(name, value);
    return environment;
}

Ended runServer(const QStringList &arguments, const Settings &settings)
{
    QProcess process;
    process.setProcessEnvironment(environmentOf(settings));
    process.start(programPath(u"sb-server"_s), arguments);
    process.closeWriteChannel();
    if (!process.waitForFinished(deadlineMs))
        process.kill();
    return {.exitCode = process.exitCode(),
            .out = process.readAllStandardOutput(),
            .error = process.readAllStandardError()};
}

Settings settingsFrom(const QString &path)
{
    QFile file(path);
    Settings settings;
    if (!file.open(QIODevice::ReadOnly))
        return settings;
    for (const QByteArray &line : file.readAll().split('\n')) {
        const qsizetype at = line.indexOf("=\"");
        if (at < 0 || line.startsWith('#'))
            continue;
        QByteArray value;
        for (qsizetype i = at + 2; i < line.size() - 1; ++i) {
            if (line[i] == '\\')
                ++i;
            value += line[i];
        }
        settings[QString::fromUtf8(line.first(at))] = QString::fromUtf8(value);
    }
    return settings;
}

} // namespace sb::test
