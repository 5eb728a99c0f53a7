#include "server/policies/protection/followed_settings.h"

#include "server/policies/coverage/requirement_losses.h"
#include "server/policies/workflow_rules.h"

#include <algorithm>

namespace sb::domain {

using namespace Qt::StringLiterals;
using api::Workflow;

namespace {

int furtherApprovalsFrom(const Workflow &workflow, const QUuid &roleId)
{
    const auto group =
        std::ranges::find(workflow.furtherGroups, roleId, &api::ApproverGroup::roleId);
    return group == workflow.furtherGroups.end() ? 0 : group->minApprovers;
}

bool hasChannelsOf(const Workflow &workflow, const Workflow &other)
{
    return std::ranges::all_of(other.notificationChannels, [&](const QString &channel) {
        return workflow.notificationChannels.contains(channel);
    });
}

class SettingFollower
{
public:
    SettingFollower(const Workflow &own, const Workflow &before, const Workflow &after,
                    const std::vector<OverriddenWorkflow> &overridden)
        : m_before(before), m_after(after), m_overridden(overridden), m_result{.workflow = own}
    {}

    FollowedWorkflow run()
    {
        followRoles();
        followMember(u"reminders"_s, &Workflow::remindAfterSeconds);
        if (m_before.emergencyRoleId != m_after.emergencyRoleId) {
            Workflow next = own();
            next.emergencyRoleId = m_after.emergencyRoleId;
            next.emergencyRoleName = m_after.emergencyRoleName;
            if (own().emergencyRoleId != next.emergencyRoleId)
                offer(u"emergency role"_s, own().emergencyRoleId == m_before.emergencyRoleId, next);
        }
        followTimeLimits();
        followMember(u"reason requirement"_s, &Workflow::requireJustification);
        followMember(u"ticket pattern"_s, &Workflow::justificationPattern);
        // The hint explains the pattern, so it would mislead next to a different one.
        if (own().justificationPattern == m_after.justificationPattern)
            followMember(u"ticket hint"_s, &Workflow::justificationHint);
        followSelfApproval();
        followMember(u"recent login"_s, &Workflow::freshLoginSeconds);
        followMember(u"timed access"_s, &Workflow::maxAccessSeconds);
        followChannels();
        m_result.keptSettings.removeDuplicates();
        return std::move(m_result);
    }

private:
    [[nodiscard]] const Workflow &own() const { return m_result.workflow; }

    /// Changes and reads can override different workflows. Relaxing one of them must not relax the
    /// other type of request.
    [[nodiscard]] bool losesOtherRequirement(const Workflow &next) const
    {
        return std::ranges::any_of(m_overridden, [&](const OverriddenWorkflow &other) {
            if (other.workflow->id == m_after.id)
                return false;
            const Workflow required = withApproversOf(own(), *other.workflow);
            return !lossesOf(own(), next, other.type).isEmpty() &&
                   lossesOf(required, next, other.type) != lossesOf(required, own(), other.type);
        });
    }

    /// Takes `next`, which differs in one setting, or records that the folder keeps that setting.
    void offer(const QString &setting, bool wasSame, const Workflow &next)
    {
        if (wasSame && checkWorkflow(next, next.name) && !losesOtherRequirement(next))
            m_result.workflow = next;
        else
            m_result.keptSettings.append(setting);
    }

    template <typename Value> void followMember(const QString &setting, Value Workflow::*member)
    {
        if (m_before.*member == m_after.*member || own().*member == m_after.*member)
            return;
        Workflow next = own();
        next.*member = m_after.*member;
        offer(setting, own().*member == m_before.*member, next);
    }

    /// The fewer approvals a workflow needs, the more a requester's own approval weighs. With one,
    /// they would need nobody else.
    void followSelfApproval()
    {
        const QString setting = u"self-approval"_s;
        if (m_after.allowSelfApproval && !m_before.allowSelfApproval && !own().allowSelfApproval &&
            (api::approvalsNeeded(m_after) == 0 ||
             api::approvalsNeeded(own()) < api::approvalsNeeded(m_after)))
            m_result.keptSettings.append(setting);
        else
            followMember(setting, &Workflow::allowSelfApproval);
    }

    /// Treats each additional role as a setting of its own. Removed roles come first, to make room
    /// for new ones.
    void followRoles()
    {
        api::ApproverGroups groups = m_before.furtherGroups;
        std::erase_if(groups, [this](const api::ApproverGroup &group) {
            return furtherApprovalsFrom(m_after, group.roleId) > 0;
        });
        groups.append_range(m_after.furtherGroups);
        for (const api::ApproverGroup &group : groups) {
            const int was = furtherApprovalsFrom(m_before, group.roleId);
            const int wanted = furtherApprovalsFrom(m_after, group.roleId);
            const int has = furtherApprovalsFrom(own(), group.roleId);
            if (was == wanted || has == wanted)
                continue;
            Workflow next = own();
            const auto found =
                std::ranges::find(next.furtherGroups, group.roleId, &api::ApproverGroup::roleId);
            if (has == 0)
                next.furtherGroups.push_back(group);
            else if (wanted == 0)
                next.furtherGroups.erase(found);
            else
                found->minApprovers = wanted;
            offer(u"additional roles"_s, has == was, next);
        }
    }

    void followTimeLimits()
    {
        const QString setting = u"time limits"_s;
        // The default time to reveal depends on another limit, so pin it while that one changes.
        const bool hadDefault = !own().revealTtlSeconds;
        const std::int64_t reveal = api::revealTtlOf(own());
        m_result.workflow.revealTtlSeconds = reveal;
        for (const auto member :
             {&Workflow::wrapTtlCreatedSeconds, &Workflow::wrapTtlApprovedSeconds,
              &Workflow::wrapTtlClaimedSeconds, &Workflow::requestTtlSeconds})
            followMember(setting, member);
        if (const std::int64_t wanted = api::revealTtlOf(m_after);
            wanted != api::revealTtlOf(m_before) && wanted != reveal) {
            Workflow next = own();
            next.revealTtlSeconds = wanted;
            offer(setting, reveal == api::revealTtlOf(m_before), next);
        }
        if (hadDefault &&
            own().revealTtlSeconds == api::defaultRevealTtl(own().wrapTtlApprovedSeconds))
            m_result.workflow.revealTtlSeconds.reset();
    }

    /// Keeps the channels that were added to the folder. If one was removed there, the folder's
    /// requests may be meant for a smaller audience, so it gets no new channels. It still stops
    /// notifying those that the overridden workflow drops.
    void followChannels()
    {
        const QString setting = u"channels"_s;
        const bool hadAll = hasChannelsOf(own(), m_before);
        m_result.workflow.notificationChannels.removeIf([this](const QString &channel) {
            return m_before.notificationChannels.contains(channel) &&
                   !m_after.notificationChannels.contains(channel);
        });
        Workflow next = own();
        for (const QString &channel : m_after.notificationChannels) {
            if (!m_before.notificationChannels.contains(channel) &&
                !next.notificationChannels.contains(channel))
                next.notificationChannels.append(channel);
        }
        if (next != own())
            offer(setting, hadAll, next);
    }

    const Workflow &m_before;
    const Workflow &m_after;
    const std::vector<OverriddenWorkflow> &m_overridden;
    FollowedWorkflow m_result;
};

} // namespace

FollowedWorkflow followEdit(const Workflow &own, const Workflow &before, const Workflow &after,
                            const std::vector<OverriddenWorkflow> &overridden)
{
    return SettingFollower(own, before, after, overridden).run();
}

Workflow withApproversOf(const Workflow &own, Workflow overridden)
{
    overridden.approverRoleId = own.approverRoleId;
    overridden.approverRoleName = own.approverRoleName;
    return overridden;
}

QStringList missingSettingsOf(const Workflow &own, const OverriddenWorkflow &overridden)
{
    const Workflow &other = *overridden.workflow;
    QStringList missing = lossesOf(withApproversOf(own, other), own, overridden.type);
    if (own.remindAfterSeconds == 0 && other.remindAfterSeconds > 0)
        missing.append(u"sends no reminders"_s);
    if (!hasChannelsOf(own, other))
        missing.append(u"does not notify the same channels"_s);
    return missing;
}

} // namespace sb::domain
