#include "console/texts/workflow_text.h"

#include "console/style/text_style.h"
#include "console/style/tr.h"
#include "shared/api/rule_text.h"

#include <tuple>

namespace sb::console {

QString needsOf(const api::Workflow &workflow, const NameOf &nameOf)
{
    api::Workflow named = workflow;
    named.approverRoleName = workflow.approverRoleId ? nameOf(*workflow.approverRoleId) : QString();
    for (api::ApproverGroup &group : named.furtherGroups)
        group.roleName = nameOf(group.roleId);
    return api::needsText(named);
}

QString labelOfChannelKind(const QString &kind)
{
    if (kind == QLatin1StringView("email"))
        return tr("Email");
    return kind.left(1).toUpper() + kind.mid(1);
}

QString channelsText(const QStringList &channels)
{
    QStringList lines;
    for (const QString &channel : channels)
        lines.append(tr("%1: %2").arg(labelOfChannelKind(channel.section(u':', 0, 0)),
                                      channel.section(u':', 1)));
    return lines.join(QStringLiteral("; "));
}

QString plainKeysText(const api::Workflow &workflow)
{
    return tr("%1 shown without approval")
        .arg(counted(static_cast<int>(workflow.plainKeys.size()), tr("key"), tr("keys")));
}

QString durationText(std::int64_t seconds)
{
    constexpr std::int64_t minute = 60;
    constexpr std::int64_t hour = 60 * minute;
    constexpr std::int64_t day = 24 * hour;
    const std::tuple<std::int64_t, QString, QString> units[] = {
        {day, tr("day"), tr("days")},
        {hour, tr("hour"), tr("hours")},
        {minute, tr("minute"), tr("minutes")},
        {1, tr("second"), tr("seconds")}};
    QStringList parts;
    for (const auto &[size, one, many] : units) {
        if (seconds >= size)
            parts.append(counted(static_cast<int>(seconds / size), one, many));
        seconds %= size;
    }
    return parts.isEmpty() ? tr("0 seconds") : parts.join(u' ');
}

} // namespace sb::console
