// Declares the page for each kind of object that the console lists, along with the forms and texts
// that are also used elsewhere. Each kind is implemented in its own file.
#pragma once

#include "console/pages/record_page.h"
#include "console/texts/rule_effect.h"
#include "console/texts/scope_text.h"
#include "shared/api/agent.h"
#include "shared/api/argocd.h"
#include "shared/api/discovered_secret.h"
#include "shared/api/explanation.h"
#include "shared/api/gitops.h"
#include "shared/api/group_role.h"
#include "shared/api/job.h"
#include "shared/api/policy.h"
#include "shared/api/project.h"
#include "shared/api/role.h"
#include "shared/api/secret_details.h"
#include "shared/api/user_session.h"
#include "shared/api/workflow.h"

namespace sb::console {

[[nodiscard]] PageEntry auditPage();
[[nodiscard]] PageEntry coveragePage();
[[nodiscard]] PageEntry integrationsPage();
[[nodiscard]] PageEntry jobsPage();
[[nodiscard]] PageEntry overviewPage();
[[nodiscard]] PageEntry policiesPage();
[[nodiscard]] PageEntry projectsPage();
[[nodiscard]] PageEntry rolesPage();
/// To open a specific secret, pass this page a `secretArgument`.
[[nodiscard]] PageEntry secretsPage();
[[nodiscard]] PageEntry storesPage();
[[nodiscard]] PageEntry usersPage();

// The `session`, `names` and `project` arguments of the following functions must outlive whatever
// the functions return.

[[nodiscard]] Record<api::ApiToken> tokens(Session &session, const api::User &user);
[[nodiscard]] Record<api::ArgocdEndpoint> endpoints(Session &session);
[[nodiscard]] Record<api::Project> projects(Session &session, NameDirectory &names);
[[nodiscard]] Record<api::Role> roles(Session &session, NameDirectory &names);
[[nodiscard]] Record<api::User> users(const PageContext &context, NameDirectory &names);
[[nodiscard]] Record<api::UserSession> sessions(Session &session, const QUuid &userId,
                                                const QString &email);

[[nodiscard]] std::vector<Column<api::DiscoveredSecret>> secretColumns();
[[nodiscard]] std::vector<Column<api::Job>> jobColumns(const NameOf &nameOf);

// The following functions create dialogs. Some of the edit dialogs also create a new object, if you
// pass one without an ID.

[[nodiscard]] QDialog *editPolicy(Session &session, NameDirectory &names, const api::Policy &policy,
                                  QWidget *parent = nullptr);
[[nodiscard]] FormDialog *editRole(Session &session, const api::Role &role,
                                   QWidget *parent = nullptr);
[[nodiscard]] QDialog *editSecretWatch(Session &session, const api::SecretDetails &secret,
                                       QWidget *parent = nullptr);
[[nodiscard]] QDialog *editStage(Session &session, const api::Project &project,
                                 const api::Environment &environment, QWidget *parent = nullptr);
[[nodiscard]] QDialog *editTargets(Session &session, const api::Project &project,
                                   const api::Environment &environment, QWidget *parent = nullptr);
[[nodiscard]] QDialog *editUser(Session &session, const api::User &user, QWidget *parent = nullptr);
[[nodiscard]] QDialog *editWatch(Session &session, const api::Project &project,
                                 const api::Environment &environment, QWidget *parent = nullptr);
[[nodiscard]] FormDialog *editWorkflow(Session &session, NameDirectory &names,
                                       const api::Workflow &workflow, QWidget *parent = nullptr);
[[nodiscard]] QDialog *grantGroupRole(Session &session, NameDirectory &names,
                                      const QUuid &roleId = {}, QWidget *parent = nullptr);
/// `user` and `role` are preselected, and don't have to be in `names` yet.
[[nodiscard]] QDialog *grantRole(Session &session, NameDirectory &names,
                                 const NameDirectory::Entry &user = {},
                                 const NameDirectory::Entry &role = {}, QWidget *parent = nullptr,
                                 const api::Scope &scope = {});
/// Grants the workflow's approver role. The scope defaults to the policy's `selector`.
[[nodiscard]] QDialog *grantApproverRole(Session &session, NameDirectory &names,
                                         api::Scope selector, const api::Workflow &workflow,
                                         QWidget *parent);
/// Returns the first of the workflow's roles that is known to have fewer users than it needs
/// approvals. Returns a null ID if there is none.
[[nodiscard]] QUuid roleWithTooFew(const api::Workflow &workflow, const NameDirectory &names);
[[nodiscard]] QDialog *invitePeople(Session &session, QWidget *parent = nullptr);
/// `folder` is preselected.
[[nodiscard]] QDialog *protectFolder(Session &session, const QString &folder,
                                     QWidget *parent = nullptr);
[[nodiscard]] QDialog *newEndpoint(Session &session, QWidget *parent = nullptr);
[[nodiscard]] QDialog *newEnvironment(Session &session, const api::Project &project,
                                      QWidget *parent = nullptr);
/// `mapping` names the endpoint and, if known, the application.
[[nodiscard]] QDialog *newMapping(Session &session, NameDirectory &names,
                                  const api::GitopsAppMapping &mapping, QWidget *parent = nullptr);
[[nodiscard]] QDialog *newProject(Session &session, QWidget *parent = nullptr);
[[nodiscard]] QDialog *newToken(Session &session, const api::User &user, QWidget *parent = nullptr);
/// `created` receives the new user, possibly while the dialog is still showing the password.
[[nodiscard]] QDialog *newUser(Session &session, std::function<void(const api::User &)> created,
                               QWidget *parent = nullptr);
/// Lists and ends the sessions of the signed-in user.
[[nodiscard]] QDialog *showOwnSessions(Session &session, QWidget *parent = nullptr);

/// True if `mapping` refers to this application. `all` lists every application on the same Argo CD
/// server.
[[nodiscard]] bool isMapped(const api::ArgocdApplication &application,
                            const api::GitopsAppMapping &mapping,
                            const std::vector<api::ArgocdApplication> &all);
/// Returns the job's error if it failed, and otherwise its result and the agent's note.
[[nodiscard]] QString jobMessage(const api::Job &job);
/// Returns e.g. `Environment: prod, Provider: vault`, or `everywhere` without a scope.
[[nodiscard]] QString scopeText(const api::Scope &scope, const NameOf &nameOf);

} // namespace sb::console
