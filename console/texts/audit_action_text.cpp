#include "console/texts/audit_action_text.h"

#include "console/style/tr.h"

#include <algorithm>

#include <QHash>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

struct NamedAction
{
    const char *action;
    const char *name;
};

constexpr NamedAction namedActions[] = {
    {"agent.auth", "Sign in as agent"},
    {"agent.enroll", "Enrol agent"},
    {"agent.mint", "Create agent"},
    {"agent.lock.set", "Report lock file"},
    {"agent.public_key.set", "Set agent key"},
    {"agent.revoke", "Revoke agent"},
    {"agent.rotate", "Rotate agent secret"},
    {"agent.stale", "Mark agent as offline"},
    {"argocd_endpoint.create", "Add ArgoCD server"},
    {"argocd_endpoint.delete", "Remove ArgoCD server"},
    {"argocd_endpoint.discover", "List ArgoCD applications"},
    {"argocd_endpoint.set_enabled", "Enable or disable ArgoCD server"},
    {"auth.locked", "Block sign-in after failures"},
    {"auth.login", "Sign in"},
    {"auth.logout", "Sign out"},
    {"auth.password", "Change own password"},
    {"auth.prove", "Prove identity again"},
    {"auth.scim_token", "Use SCIM token"},
    {"auth.token", "Use API token"},
    {"auth.trust_login", "Sign in as pipeline"},
    {"database.new_key", "Give up lost key"},
    {"database.restore", "Restore database"},
    {"dek.issue", "Issue data key"},
    {"discovery.lapse", "Lose contact during automatic discovery"},
    {"discovery.missing", "Mark secrets as missing"},
    {"discovery.upsert", "Report secrets"},
    {"environment.create", "Create environment"},
    {"environment.delete", "Remove environment"},
    {"environment.update", "Edit environment"},
    {"fingerprint_key.make", "Create fingerprint key"},
    {"fingerprint_key.prove", "Check fingerprint key"},
    {"gitops_app_mapping.create", "Map application"},
    {"gitops_app_mapping.delete", "Remove application mapping"},
    {"group_role.create", "Grant role to group"},
    {"group_role.delete", "Revoke role from group"},
    {"housekeeping.sweep", "Delete old data"},
    {"job.claim", "Start job"},
    {"job.complete", "Finish job"},
    {"job.enqueue", "Queue job"},
    {"job.expire", "Expire job"},
    {"job.fail", "Give up job"},
    {"job.lapse", "Lose contact during job"},
    {"job.release", "Return job to queue"},
    {"job.renew", "Continue job"},
    {"job.write", "Begin to write values"},
    {"kms.rewrap", "Re-encrypt values"},
    {"policy.create", "Create policy"},
    {"policy.delete", "Remove policy"},
    {"policy.update", "Edit policy"},
    {"project.create", "Create project"},
    {"project.update", "Edit project"},
    {"protection.apply", "Apply configuration"},
    {"protection.set", "Protect folder"},
    {"protection.weaken", "Weaken rules"},
    {"report.access", "Export access report"},
    {"report.known_values", "Export known values"},
    {"report.requests", "Export request report"},
    {"request.approve", "Approve request"},
    {"request.call_emergency", "Call for an emergency approval"},
    {"request.cancel", "Withdraw request"},
    {"request.comment", "Comment on request"},
    {"request.emergency", "Approve in an emergency"},
    {"request.end_access", "End access"},
    {"request.expire", "Expire request"},
    {"request.gitops", "View rollout"},
    {"request.gitops_observation_finished", "Finish rollout check"},
    {"request.gitops_observation_skipped", "Skip rollout check"},
    {"request.gitops_observation_started", "Start rollout check"},
    {"request.place", "Give request its store"},
    {"request.redact", "Remove text of request"},
    {"request.reject", "Reject request"},
    {"request.remind", "Remind approvers"},
    {"request.reveal_again", "Reveal again"},
    {"request.review", "Close review"},
    {"request.submit", "Create request"},
    {"request.transition", "Change request status"},
    {"role.create", "Create role"},
    {"role.delete", "Remove role"},
    {"role.set_permissions", "Edit role"},
    {"role.update", "Edit description of role"},
    {"scim_group.create", "Create group over SCIM"},
    {"scim_group.delete", "Remove group over SCIM"},
    {"scim_group.update", "Edit group over SCIM"},
    {"scim_token.create", "Create SCIM token"},
    {"scim_token.revoke", "Revoke SCIM token"},
    {"second_factor.add_key", "Add security key"},
    {"second_factor.begin", "Begin to set up second factor"},
    {"second_factor.disable", "Disable second factor"},
    {"second_factor.enable", "Enable second factor"},
    {"second_factor.reset", "Remove second factor of user"},
    {"second_factor.use_key", "Use security key"},
    {"secret.acknowledge", "Acknowledge change outside"},
    {"secret.changed_outside", "Notice change outside"},
    {"secret.due.set", "Set due date"},
    {"secret.inspect", "Ask agent for keys"},
    {"secret.place", "Find store of secrets"},
    {"secret.watch.set", "Ignore or notice changes outside"},
    {"session.end", "End sessions"},
    {"store.alias.drop", "Free alias of store"},
    {"store.create", "Add store"},
    {"store.default_mount.report", "Report default mount"},
    {"store.default_mount.set", "Set default mount"},
    {"store.delete", "Forget store"},
    {"store.discovery.set", "Enable or disable discovery"},
    {"store.rename", "Rename store"},
    {"token.create", "Create API token"},
    {"token.revoke", "Revoke API token"},
    {"trust.create", "Create trust"},
    {"trust.delete", "Remove trust"},
    {"user.accept_invitation", "Accept invitation"},
    {"user.create", "Create user"},
    {"user.deprovision", "Remove user over SCIM"},
    {"user.disable", "Disable user"},
    {"user.enable", "Enable user"},
    {"user.invite", "Invite user"},
    {"user.link", "Link user to identity"},
    {"user.provision", "Edit user over SCIM"},
    {"user.set_password", "Set password for user"},
    {"user.unlink", "Unlink user from identity"},
    {"user.unlock", "Unlock user"},
    {"user.update", "Edit user"},
    {"user_role.grant", "Grant role"},
    {"user_role.revoke", "Revoke role"},
    {"value.ask", "Ask colleague for value"},
    {"value.enter", "Enter value for requester"},
    {"value.link", "Create link for value"},
    {"workflow.create", "Create workflow"},
    {"workflow.delete", "Remove workflow"},
    {"workflow.update", "Edit workflow"},
    {"wrap.create", "Store value"},
    {"wrap.expire", "Delete expired value"},
    {"wrap.list", "List values"},
    {"wrap.rearm", "Fetch value after interruption"},
    {"wrap.refetch", "Fetch value again"},
    {"wrap.retrieve", "Fetch value or reveal value"},
};

QHash<QString, QString> namesByAction()
{
    QHash<QString, QString> names;
    for (const auto &[action, name] : auditActions())
        names.insert(action, name);
    return names;
}

} // namespace

const std::vector<std::pair<QString, QString>> &auditActions()
{
    static const auto sorted = [] {
        std::vector<std::pair<QString, QString>> actions;
        for (const auto &[action, name] : namedActions)
            actions.emplace_back(QString::fromLatin1(action), tr(name));
        std::sort(actions.begin(), actions.end(), [](const auto &left, const auto &right) {
            return QString::localeAwareCompare(left.second, right.second) < 0;
        });
        return actions;
    }();
    return sorted;
}

QString auditActionText(const QString &action, const QString &actor)
{
    if (action == "wrap.retrieve"_L1 && actor.startsWith("user:"_L1))
        return tr("Reveal value");
    if (action == "wrap.retrieve"_L1 && actor.startsWith("agent:"_L1))
        return tr("Fetch value");
    static const QHash<QString, QString> names = namesByAction();
    return names.value(action, action);
}

} // namespace sb::console
