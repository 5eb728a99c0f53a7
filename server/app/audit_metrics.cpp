#include "server/app/audit_metrics.h"

namespace sb::app {

using namespace Qt::StringLiterals;
using services::AuditStatus;
using services::WrittenRow;

namespace {

/// Returns the outcome label of a wrap event, or nullptr for other events.
const char *wrapOutcome(const WrittenRow &row)
{
    if (!row.action.startsWith("wrap."_L1))
        return nullptr;
    if (row.status != AuditStatus::Success)
        return "refused";
    if (row.action == "wrap.create"_L1)
        return "posted";
    if (row.action == "wrap.retrieve"_L1)
        return row.actor.startsWith("agent:"_L1) ? "fetched" : "revealed";
    if (row.action == "wrap.refetch"_L1 || row.action == "wrap.rearm"_L1)
        return "fetched_again";
    return row.action == "wrap.expire"_L1 ? "expired" : nullptr;
}

/// Returns how an agent lost its lease on a job, or nullptr for other events.
const char *lostLease(const WrittenRow &row)
{
    if (row.action == "job.lapse"_L1)
        return "lapsed";
    const bool isOfAgent = row.action == "job.renew"_L1 || row.action == "job.complete"_L1 ||
                           row.action == "job.release"_L1;
    return isOfAgent && row.status == AuditStatus::Denied ? "refused" : nullptr;
}

/// Each of these actions could let a user get into another account, become an approver or act as an
/// agent. Any role counts, because a workflow can name a role that has no permissions.
const QStringList accessActions{
    u"agent.rotate"_s,      u"group_role.create"_s,   u"role.set_permissions"_s,
    u"scim_token.create"_s, u"second_factor.reset"_s, u"token.create"_s,
    u"trust.create"_s,      u"user.enable"_s,         u"user.invite"_s,
    u"user.link"_s,         u"user.set_password"_s,   u"user.unlink"_s,
    u"user.update"_s,       u"user_role.grant"_s};

/// Returns false for changes to the actor's own account, and for new accounts.
bool affectsSomeoneElse(const WrittenRow &row)
{
    if (row.action == "token.create"_L1)
        return row.actor != "user:"_L1 + row.metadata.value("user_id"_L1).toString();
    // Only a renewed invitation counts. The first one creates the account, and its role is counted
    // separately as a grant.
    if (row.action == "user.invite"_L1)
        return row.metadata.value("renewed"_L1).toBool() && row.resource.startsWith("user:"_L1);
    return row.actor != row.resource;
}

/// Returns whether a user changed someone else's access. This excludes routine events: agents
/// renewing their own secrets, logins that link or update the user's own account, and roles that
/// come from identity provider groups, where the actor isn't a user.
bool isManualAccessChange(const WrittenRow &row)
{
    return row.status == AuditStatus::Success && row.actor.startsWith("user:"_L1) &&
           accessActions.contains(row.action) && affectsSomeoneElse(row);
}

} // namespace

AuditMetrics::AuditMetrics(metrics::Metrics &metrics) : m_metrics(metrics)
{
    // Initialize each counter to zero. Otherwise, alerts would miss the first change.
    for (const QString &action : accessActions)
        m_metrics.countAccessChanges(action, 0);
}

void AuditMetrics::written(const WrittenRow &row)
{
    m_metrics.countAuditEvent(row.action, api::toName(row.status));
    if (isManualAccessChange(row))
        m_metrics.countAccessChanges(row.action, 1);
    if (const char *outcome = wrapOutcome(row))
        m_metrics.countWrap(outcome);
    if (const char *how = lostLease(row))
        m_metrics.countLostLease(how);
    if (row.decidedAfter)
        m_metrics.observeDecision(row.action == "request.reject"_L1 ? "rejected" : "approved",
                                  *row.decidedAfter);
}

} // namespace sb::app
