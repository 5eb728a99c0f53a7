// Code shared by the Users and Roles pages: descriptions of grants, their links, and both detail
// panes.
#pragma once

#include "console/pages/records.h"

namespace sb::console {

/// True if the signed-in user has the permission without a scope.
[[nodiscard]] bool holdsEverywhere(const Session &session, const QString &permission);

/// Returns api::whereText for the scope, with the project's name filled in.
[[nodiscard]] QString scopeWords(const api::Scope &scope, const NameDirectory &names);
/// Returns `everywhere` or e.g. `in folder crm/prod/`.
[[nodiscard]] QString grantPlace(const api::Scope &scope, const NameDirectory &names);
/// Returns `no end date`, `from a group` or e.g. `until the end of Sun 2027-01-10 CET`.
[[nodiscard]] QString grantTerm(const api::UserRole &grant);
/// Returns the holder's email address, or their ID if the server didn't provide an address.
[[nodiscard]] QString holderAddress(const api::UserRole &grant, const NameDirectory &names);

/// Returns the action links that the signed-in user may use on a grant.
[[nodiscard]] std::vector<Action> grantLinks(Session &session, ObjectPage &page,
                                             const api::UserRole &grant);
[[nodiscard]] std::vector<Action> grantLinks(Session &session, ObjectPage &page,
                                             const api::GroupRole &grant);

[[nodiscard]] QDialog *changeGrantEnd(Session &session, const api::UserRole &grant,
                                      const NameDirectory &names, QWidget *parent);

/// Loads every page of a list for the detail pane.
template <typename T, typename List>
Loaded<client::Page<T>> loadAll(ObjectPage &page, const QString &key, const List &list)
{
    return page.load<client::Page<T>>(
        key, [&](QObject *context, const auto &done) { fetchWhole<T>(list, context, done); });
}

/// Fetches the role's first `limit` grants, or all of them if there's no limit.
void fetchHolders(Session &session, const QUuid &roleId, std::optional<int> limit, QObject *context,
                  const client::ResponseCallback<client::Page<api::UserRole>> &done);
[[nodiscard]] Record<api::UserRole> holders(Session &session, NameDirectory &names,
                                            const QUuid &roleId);
/// Returns a dialog for searching and exporting all grants of the role.
[[nodiscard]] QDialog *showHolders(Session &session, NameDirectory &names, const api::Role &role,
                                   QWidget *parent = nullptr);
[[nodiscard]] std::vector<Column<api::GroupRole>> groupRoleColumns(const NameOf &nameOf);
/// Returns a dialog for searching and exporting the roles of all groups.
[[nodiscard]] QDialog *showGroupRoles(Session &session, NameDirectory &names, QWidget *parent);

/// The detail panes of the Roles and Users pages.
[[nodiscard]] DetailContent roleContent(Session &session, const api::Role &role, ObjectPage &page);
[[nodiscard]] DetailContent userContent(const PageContext &context, const api::User &user,
                                        ObjectPage &page);
/// Returns whichever of the chips `disabled`, `locked` and `service account` apply.
[[nodiscard]] std::vector<Chip> userChips(const api::User &user);
/// Returns the program and its machine: `sbctl on laptop-7`.
[[nodiscard]] QString programText(const api::UserSession &session);
/// Returns `password` or `identity provider`, or an empty string if the method is unknown.
[[nodiscard]] QString methodText(const api::UserSession &session);
/// True if the workflow requires approvers with this role, or uses it as its emergency role.
[[nodiscard]] bool namesRole(const api::Workflow &workflow, const QUuid &roleId);

/// Returns the “Invite people” button for the header of the Users and Roles pages.
template <typename T> RecordAction<T> invitation(Session &session)
{
    return {
        .name = QStringLiteral("invitePeople"),
        .text = tr("In&vite people…"),
        .what = tr("Each colleague will receive a sign-in link"),
        .dialog = [&session](const T &, QWidget *parent) { return invitePeople(session, parent); },
        .placement = ActionPlacement::Header};
}

/// Refreshes the page whenever `dialog` closes, and returns the dialog. Use it for dialogs that
/// make changes without ever being accepted.
QDialog *refreshingAfter(QDialog *dialog, Page &page);

} // namespace sb::console
