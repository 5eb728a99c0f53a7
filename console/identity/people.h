// What the pages of users and roles share: grants in words, their links, and the two details.
#pragma once

#include "console/pages/records.h"

namespace sb::console {

/// True if the signed-in user has the permission without a scope.
[[nodiscard]] bool holdsEverywhere(const Session &session, const QString &permission);

/// Returns api::whereText with the name of the project.
[[nodiscard]] QString scopeWords(const api::Scope &scope, const NameDirectory &names);
/// Returns `everywhere` or e.g. `in folder crm/prod/`.
[[nodiscard]] QString grantPlace(const api::Scope &scope, const NameDirectory &names);
/// Returns `no end`, `from a group` or e.g. `until the end of Sun 2027-01-10 CET`.
[[nodiscard]] QString grantTerm(const api::UserRole &grant);
/// Returns the address of the user, or the ID if the server tells none.
[[nodiscard]] QString holderAddress(const api::UserRole &grant, const NameDirectory &names);

/// Returns the links of a grant that the signed-in user may follow.
[[nodiscard]] std::vector<Action> grantLinks(Session &session, ObjectPage &page,
                                             const api::UserRole &grant);
[[nodiscard]] std::vector<Action> grantLinks(Session &session, ObjectPage &page,
                                             const api::GroupRole &grant);

[[nodiscard]] QDialog *changeGrantEnd(Session &session, const api::UserRole &grant,
                                      const NameDirectory &names, QWidget *parent);

/// Loads a whole list for the detail.
template <typename T, typename List>
Loaded<client::Page<T>> loadAll(ObjectPage &page, const QString &key, const List &list)
{
    return page.load<client::Page<T>>(
        key, [&](QObject *context, const auto &done) { fetchWhole<T>(list, context, done); });
}

/// Fetches the first grants of the role, or all without a `limit`. An older server has no such
/// list, so all its grants and users are fetched.
void fetchHolders(Session &session, NameDirectory &names, const QUuid &roleId,
                  std::optional<int> limit, QObject *context,
                  const client::ResponseCallback<client::Page<api::UserRole>> &done);
[[nodiscard]] Record<api::UserRole> holders(Session &session, NameDirectory &names,
                                            const QUuid &roleId);
/// Lists all grants of the role, to search and export them.
[[nodiscard]] QDialog *showHolders(Session &session, NameDirectory &names, const api::Role &role,
                                   QWidget *parent = nullptr);
[[nodiscard]] std::vector<Column<api::GroupRole>> groupRoleColumns(const NameOf &nameOf);
/// Lists the roles of all groups, to search and export them.
[[nodiscard]] QDialog *showGroupRoles(Session &session, NameDirectory &names, QWidget *parent);

/// The details of the two pages.
[[nodiscard]] DetailContent roleContent(Session &session, const api::Role &role, ObjectPage &page);
[[nodiscard]] DetailContent userContent(const PageContext &context, const api::User &user,
                                        ObjectPage &page);
/// Returns `disabled`, `locked` and `service account`, as far as they hold.
[[nodiscard]] std::vector<Chip> userChips(const api::User &user);
/// Returns the program and its machine: `sbctl on laptop-7`.
[[nodiscard]] QString programText(const api::UserSession &session);
/// Returns `password` or `identity provider`. Empty if it is not known.
[[nodiscard]] QString methodText(const api::UserSession &session);
/// True if the workflow asks for approvers with the role, or has it for emergencies.
[[nodiscard]] bool namesRole(const api::Workflow &workflow, const QUuid &roleId);

/// The button in the header of both pages.
template <typename T> RecordAction<T> invitation(Session &session)
{
    return {
        .name = QStringLiteral("invitePeople"),
        .text = tr("In&vite people…"),
        .what = tr("Each colleague will receive a sign-in link"),
        .dialog = [&session](const T &, QWidget *parent) { return invitePeople(session, parent); },
        .placement = ActionPlacement::Header};
}

/// Makes the page load again after a dialog that has no moment of success.
QDialog *refreshingAfter(QDialog *dialog, Page &page);

} // namespace sb::console
