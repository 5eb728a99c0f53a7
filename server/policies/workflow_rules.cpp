#include "server/policies/workflow_rules.h"

#include "server/platform/channels/notification_channel.h"
#include "server/platform/common/name_rules.h"
#include "server/platform/common/visible_text.h"
#include "server/policies/ticket_rules.h"
#include "shared/api/typed_input.h"
#include "shared/core/wording.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace sb::domain {

using api::maxApprovers;
using api::Workflow;

namespace {

constexpr qsizetype maxWorkflowDescription = 4000;
constexpr qsizetype maxTicketRuleText = 200;
/// The same limit as for the keys of a request.
constexpr qsizetype maxPlainKeyCharacters = 253;
/// Any shorter, and people wouldn't have time to finish the action that they logged in to confirm.
constexpr std::int64_t minFreshLoginSeconds = 60;
/// Any shorter, and the reminder would arrive together with the first notification.
constexpr std::int64_t minRemindSeconds = 60;

bool isFreshLoginTime(std::int64_t seconds)
{
    return seconds == 0 ||
           (seconds >= minFreshLoginSeconds && seconds <= api::maxFreshLoginSeconds);
}

std::vector<core::ErrorDetail> validateGroups(const Workflow &workflow)
{
    const api::ApproverGroups &groups = workflow.furtherGroups;
    if (groups.size() > api::maxFurtherGroups)
        return {
            {u"/further_groups"_s, u"must contain at most %1 roles"_s.arg(api::maxFurtherGroups)}};
    std::vector<core::ErrorDetail> faults;
    if (workflow.minApprovers == 0 && !groups.empty())
        faults.push_back(
            {u"/min_approvers"_s,
             u"A workflow with additional roles needs at least 1 approval from its first group of "
             u"approvers. To approve requests immediately, remove the additional roles."_s});
    QList<QUuid> roles{workflow.approverRoleId.value_or(QUuid())};
    for (std::size_t at = 0; at < groups.size(); ++at) {
        const QString pointer = u"/further_groups/%1/"_s.arg(at);
        if (groups[at].minApprovers < 1 || groups[at].minApprovers > maxApprovers)
            faults.push_back(
                {pointer + u"min_approvers"_s, u"must be between 1 and %1"_s.arg(maxApprovers)});
        if (groups[at].roleId.isNull())
            faults.push_back(
                {pointer + u"role_id"_s, u"Specify a role for the additional approvers."_s});
        else if (roles.contains(groups[at].roleId))
            faults.push_back(
                {pointer + u"role_id"_s,
                 u"This role is listed twice. List it once and increase its number of approvals."_s});
        roles.append(groups[at].roleId);
    }
    return faults;
}

std::vector<core::ErrorDetail> validateTicketRule(const Workflow &workflow)
{
    std::vector<core::ErrorDetail> faults;
    for (const auto &[pointer, text] :
         {std::pair(u"/justification_pattern"_s, workflow.justificationPattern),
          std::pair(u"/justification_hint"_s, workflow.justificationHint)}) {
        if (characterCount(text) > maxTicketRuleText || containsControlCharacter(text))
            faults.push_back({pointer, u"must be a single line of at most %1 characters"_s.arg(
                                           maxTicketRuleText)});
    }
    if (const QString fault = validateTicketPattern(workflow.justificationPattern);
        !fault.isEmpty())
        faults.push_back({u"/justification_pattern"_s, fault});
    return faults;
}

/// Returns what's wrong with the name, as a phrase that can follow it, or an empty string.
QString validatePlainKeyName(const QString &name)
{
    if (!isVisible(name))
        return u"must not be blank"_s;
    if (characterCount(name) > maxPlainKeyCharacters)
        return u"must be at most %1 characters"_s.arg(maxPlainKeyCharacters);
    if (containsControlCharacter(name))
        return u"must not contain control characters"_s;
    if (name.contains(u'*') || name.contains(u'?'))
        return u"must not contain wildcards. List each key by its exact name"_s;
    // Forms split a list at these characters, which would turn one name into two others.
    if (std::ranges::any_of(name,
                            [](QChar each) { return each.isSpace() || u",;"_s.contains(each); }))
        return u"must be a single name, without spaces, commas or semicolons"_s;
    if (name.compare("value"_L1, Qt::CaseInsensitive) == 0)
        return u"is not allowed, because every single-value secret has that key. List the last "
               u"part of the secret's name instead, such as LOG_LEVEL for log-level"_s;
    return validateVisible(name);
}

std::vector<core::ErrorDetail> validatePlainKeyList(const QStringList &names)
{
    const QString pointer = u"/plain_keys"_s;
    if (names.size() > api::maxPlainKeys)
        return {{pointer, u"A workflow can have at most %1 plain keys."_s.arg(api::maxPlainKeys)}};
    for (const QString &name : names) {
        // Don't repeat such a name, because it probably contains a value.
        if (!api::validateTypedKey(name, {}).isEmpty())
            return {{pointer, u"A plain key must not contain “=”. List only its name."_s}};
        const QString fault =
            names.count(name) > 1 ? u"is listed twice"_s : validatePlainKeyName(name);
        if (!fault.isEmpty())
            return {{pointer, u"The plain key %1 %2."_s.arg(core::quoted(name), fault)}};
    }
    return {};
}

} // namespace

core::Result<Workflow> checkWorkflow(const Workflow &workflow, const QString &keptName)
{
    Workflow checked = workflow;
    core::Error error{.code = core::ErrorCode::InvalidValue};
    const auto take = [&](const auto &result, auto &&keep) {
        if (result)
            keep(*result);
        else
            error.details.append_range(result.error().details);
    };
    const auto judge = [&](const QString &pointer, bool isRight, const QString &fault) {
        if (!isRight)
            error.details.push_back({pointer, fault});
    };

    take(checkChangedName(workflow.name, keptName, u"/name"_s),
         [&](const QString &name) { checked.name = name; });
    checked.description = workflow.description.trimmed();
    judge(u"/description"_s, characterCount(workflow.description) <= maxWorkflowDescription,
          u"must be at most %1 characters"_s.arg(maxWorkflowDescription));
    judge(u"/min_approvers"_s, workflow.minApprovers >= 0 && workflow.minApprovers <= maxApprovers,
          u"must be between 0 and %1"_s.arg(maxApprovers));
    for (core::ErrorDetail &fault : validateGroups(workflow))
        error.details.push_back(std::move(fault));
    checked.justificationPattern = workflow.justificationPattern.trimmed();
    checked.justificationHint = workflow.justificationHint.trimmed();
    for (core::ErrorDetail &fault : validateTicketRule(checked))
        error.details.push_back(std::move(fault));
    for (const auto &[pointer, seconds] :
         {std::pair(u"/wrap_ttl_created_seconds"_s, workflow.wrapTtlCreatedSeconds),
          std::pair(u"/wrap_ttl_approved_seconds"_s, workflow.wrapTtlApprovedSeconds),
          std::pair(u"/wrap_ttl_claimed_seconds"_s, workflow.wrapTtlClaimedSeconds),
          std::pair(u"/reveal_ttl_seconds"_s, workflow.revealTtlSeconds.value_or(1)),
          std::pair(u"/request_ttl_seconds"_s, workflow.requestTtlSeconds)})
        judge(pointer, seconds >= 1 && seconds <= api::maxTtlSeconds,
              u"must be between 1 and %1 seconds (100 years)"_s.arg(api::maxTtlSeconds));
    judge(u"/fresh_login_seconds"_s, isFreshLoginTime(workflow.freshLoginSeconds),
          u"must be 0, or between %1 and %2 seconds (31 days)"_s.arg(minFreshLoginSeconds)
              .arg(api::maxFreshLoginSeconds));
    const std::int64_t access = workflow.maxAccessSeconds;
    judge(u"/max_access_seconds"_s,
          access == 0 || (access >= api::minAccessSeconds && access <= api::maxAccessSecondsLimit),
          u"must be 0, or between %1 and %2 seconds (7 days)"_s.arg(api::minAccessSeconds)
              .arg(api::maxAccessSecondsLimit));
    judge(u"/remind_after_seconds"_s,
          workflow.remindAfterSeconds == 0 || (workflow.remindAfterSeconds >= minRemindSeconds &&
                                               workflow.remindAfterSeconds <= api::maxTtlSeconds),
          u"must be 0, or between %1 and %2 seconds (100 years)"_s.arg(minRemindSeconds)
              .arg(api::maxTtlSeconds));
    error.details.append_range(validatePlainKeyList(workflow.plainKeys));
    checked.plainKeys.sort();
    if (workflow.emergencyRoleId == QUuid())
        checked.emergencyRoleId.reset();
    take(notificationChannelsFrom(workflow.notificationChannels, u"/notification_channels"_s),
         [&](const std::vector<NotificationChannel> &channels) {
             checked.notificationChannels.clear();
             for (const NotificationChannel &channel : channels)
                 checked.notificationChannels.append(textOf(channel));
         });
    if (!error.details.empty())
        return core::failure(std::move(error));
    return checked;
}

} // namespace sb::domain
