#include "server/commands/service_state.h"

#include <map>

#include <QFile>
#include <QProcess>

namespace sb::app {

using namespace Qt::StringLiterals;

namespace {

const QString serverUnit = QStringLiteral("sb-server.service");
constexpr int timeoutMilliseconds = 5'000;

/// Returns the program's standard output, or an empty array if the program is missing or runs
/// longer than 5 s.
QByteArray standardOutputOf(const QString &program, const QStringList &arguments)
{
    QProcess process;
    process.start(program, arguments, QIODevice::ReadOnly);
    if (!process.waitForFinished(timeoutMilliseconds)) {
        process.kill();
        process.waitForFinished();
        return {};
    }
    return process.readAllStandardOutput();
}

std::map<QByteArray, QString> fieldsOf(const QByteArray &shown)
{
    std::map<QByteArray, QString> fields;
    for (const QByteArray &line : shown.split('\n')) {
        if (const qsizetype at = line.indexOf('='); at > 0)
            fields[line.first(at)] = QString::fromUtf8(line.sliced(at + 1));
    }
    return fields;
}

} // namespace

std::optional<ServiceState> serviceStateFrom(const QByteArray &shown, const QString &lastLogLine)
{
    auto fields = fieldsOf(shown);
    if (fields["LoadState"] != "loaded"_L1)
        return std::nullopt;
    using Kind = ServiceState::Kind;
    ServiceState state{.mainPid = fields["MainPID"].toLongLong(),
                       .mayTakeLowPorts = fields["AmbientCapabilities"].contains(
                           "cap_net_bind_service"_L1, Qt::CaseInsensitive)};
    const QString active = fields["ActiveState"];
    const QString since = fields["StateChangeTimestamp"];
    const QString log = lastLogLine.isEmpty() ? u"Run “journalctl --unit sb-server” to see why."_s
                                              : u"Last log line: "_s + lastLogLine;
    if (active == "active"_L1 || active == "reloading"_L1) {
        state.kind = Kind::Running;
        state.text = u"running since "_s + since;
    } else if (active == "failed"_L1) {
        state.kind = Kind::Down;
        state.text = u"failed at %1 (%2, exit code %3). %4"_s.arg(since, fields["Result"],
                                                                  fields["ExecMainStatus"], log);
    } else if (fields["SubState"] == "auto-restart"_L1 || fields["NRestarts"].toInt() > 0) {
        state.kind = Kind::Down;
        state.text = u"failing to start (%1 restarts). %2"_s.arg(fields["NRestarts"], log);
    } else if (active == "inactive"_L1 && fields["UnitFileState"] == "enabled"_L1) {
        // An operator must have stopped the service, because a server that exits on its own has the
        // state `failed`.
        state.text = u"stopped since %1. Run: systemctl start sb-server"_s.arg(since);
    } else if (active == "inactive"_L1) {
        state.text = u"not started. Run: systemctl enable --now sb-server"_s;
    } else {
        state.text = u"is "_s + active;
    }
    return state;
}

std::optional<ServiceState> serviceState()
{
    if (!QFile::exists(u"/run/systemd/system"_s))
        return std::nullopt;
    const QByteArray shown = standardOutputOf(
        u"systemctl"_s,
        {u"show"_s, serverUnit,
         u"--property=LoadState,ActiveState,SubState,UnitFileState,Result,ExecMainStatus,"
         "MainPID,NRestarts,StateChangeTimestamp,AmbientCapabilities"_s});
    const QByteArray lastLogLine =
        standardOutputOf(u"journalctl"_s, {u"_SYSTEMD_UNIT="_s + serverUnit, u"--lines=1"_s,
                                           u"--output=cat"_s, u"--no-pager"_s, u"--quiet"_s});
    return serviceStateFrom(shown, QString::fromUtf8(lastLogLine).simplified());
}

} // namespace sb::app
