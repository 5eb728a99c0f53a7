#include "console/forms/form_fields.h"
#include "console/forms/once_dialog.h"
#include "console/identity/known_values.h"
#include "console/identity/people.h"
#include "console/identity/set_password_dialog.h"
#include "console/identity/trusts.h"
#include "console/pages/access_notice.h"
#include "console/pages/name_order.h"
#include "console/tables/columns.h"
#include "shared/api/grant_end.h"
#include "shared/api/name_erasure.h"
#include "shared/model/permission.h"

#include <functional>
#include <utility>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::User;
using Kind = NameDirectory::Kind;

namespace {

QString userKindText(const User &user)
{
    return user.isService() ? tr("service account") : tr("person");
}

/// Returns `active`, `disabled` or e.g. `locked, unlocks in 5 min`.
QString userStateText(const User &user)
{
    if (!user.enabled)
        return tr("disabled");
    return user.lockedUntil ? tr("locked, unlocks %1").arg(relativeText(*user.lockedUntil))
                            : tr("active");
}

/// Returns e.g. `developer (Project: shop)` for each of the user's roles, or an empty list until
/// the roles have loaded.
QStringList rolesOf(const User &user, const NameDirectory &names)
{
    const auto grants = names.grantsOf(user.id);
    if (!grants || names.entries(Kind::Roles).empty())
        return {};
    QStringList roles;
    for (const api::UserRole &grant : *grants) {
        roles.append(grant.scope.empty()
                         ? names.nameOf(grant.roleId)
                         : u"%1 (%2)"_s.arg(names.nameOf(grant.roleId),
                                            scopeText(grant.scope, std::cref(names))));
        if (grant.endsAt)
            roles.last() += u' ' + tr("until %1").arg(api::grantEndText(*grant.endsAt));
    }
    roles.sort();
    return roles.isEmpty() ? QStringList{tr("none")} : roles;
}

std::vector<Column<User>> userColumns(const NameDirectory &names)
{
    Column<User> kind = textColumn(u"kind"_s, tr("Type"), 128, userKindText);
    kind.exact = [](const User &row) { return row.kind.text(); };
    return {nameColumn(u"email"_s, tr("Email"), 240, &User::email),
            textColumn(u"name"_s, tr("Name"), 176, &User::displayName),
            {.id = u"roles"_s,
             .title = tr("Roles"),
             .text = [&names](const User &row) { return rolesOf(row, names).join(u", "_s); }},
            kind,
            textColumn(u"state"_s, tr("Status"), 168, userStateText),
            timeColumn(u"last_login"_s, tr("Last sign-in"), 136, &User::lastLoginAt, tr("never")),
            timeColumn(u"created"_s, tr("Created"), 136, &User::createdAt),
            idColumn<User>()};
}

ListRow userRow(const User &user, const NameDirectory &names)
{
    QStringList roles;
    const auto grants = names.grantsOf(user.id);
    for (const api::UserRole &grant : grants.value_or(std::vector<api::UserRole>())) {
        if (const auto role = names.role(grant.roleId))
            roles.append(oneLine(role->name));
    }
    roles.sort();
    roles.removeDuplicates();
    Sentence note(user.displayName.isEmpty() ? QString() : oneLine(user.email));
    note.addItem(grants && grants->empty() ? tr("no role") : roles.join(u", "_s));
    return {.kind = RowKind::TwoLines,
            .badge = {.person = user.name()},
            .title = oneLine(user.name()),
            .chips = userChips(user),
            .note = note.text};
}

/// Creates a user. For a person, the server generates a password, which is shown once.
class NewUserDialog final : public FormFields<User, OnceDialog>
{
public:
    NewUserDialog(Session &session, std::function<void(const User &)> created, QWidget *parent)
        : FormFields(session, tr("Create user"), tr("&Create user"), parent),
          m_created(std::move(created))
    {
        setObjectName(u"newUserDialog"_s);
        const Choices kinds{{tr("Person"), u"person"_s}, {tr("Service account"), u"service"_s}};
        choice(u"kind"_s, tr("&Type"), &User::kind, always(kinds),
               {.hint = tr("Service accounts sign in with trusts or API tokens and cannot approve "
                           "requests.")});
        QLineEdit *email =
            line(u"email"_s, tr("&Email"), &User::email,
                 {.tip = tr("Identifies the user. People sign in with this email address"),
                  .whenEmpty = tr("Enter an email address.")});
        line(u"display_name"_s, tr("&Name"), &User::displayName,
             {.tip = tr("Shown in requests and lists"),
              .placeholder = tr("Same as the email address")});
        showEffectOf(always(RuleEffect{session.may(model::permissions::userRoleEdit)
                                           ? tr("The user will not be able to do anything until "
                                                "you grant them a role in the next step.")
                                           : tr("The user will not be able to do anything until an "
                                                "administrator grants them a role.")}));
        fillFields({});
        email->setFocus();
    }

protected:
    void send() override
    {
        if (!isValid())
            return;
        session().apis().users.create(typed(), key().text(), call(), [this](auto response) {
            if (!response)
                return fail(response.error());
            Q_EMIT made(response->user.id);
            m_created(response->user);
            if (!response->password.isEmpty())
                showPassword(response->user, std::move(response->password));
            if (!isShowing())
                accept();
        });
    }

private:
    void showPassword(const User &user, core::SecretBytes password)
    {
        showResult(
            {.heading = tr("User created"),
             .subheading = tr("Share this password with %1 over a secure channel. They must change "
                              "it when they first sign in. It will not be shown again.")
                               .arg(oneLine(user.email)),
             .afterLock = tr(
                 "The password can no longer be shown. If you did not share it, set a new one.")});
        addItem({.name = tr("Initial password")}, std::move(password));
    }

    std::function<void(const User &)> m_created;
};

class EditUserDialog final : public FormFields<User, FormDialog>
{
public:
    EditUserDialog(Session &session, const User &user, QWidget *parent)
        : FormFields(tr("Edit user %1").arg(oneLine(user.email)), tr("&Save user"), Enter::Sends,
                     parent),
          m_session(session), m_user(user)
    {
        setObjectName(u"editUserDialog"_s);
        line(u"email"_s, tr("&Email"), &User::email,
             {.tip = tr("Identifies the user"), .whenEmpty = tr("Enter an email address.")});
        line(u"display_name"_s, tr("&Name"), &User::displayName,
             {.tip = tr("Shown in requests and lists"),
              .placeholder = tr("Same as the email address")});
        addEffect(Tone::Info, user.isService()
                                  ? tr("The service account will keep its roles and requests.")
                                  : tr("The user will sign in with this email address and keep all "
                                       "their roles and requests."));
        fillFields(user);
    }

    /// Doesn't close the dialog while the server is making the change.
    void reject() override
    {
        if (!asksToWait())
            FormDialog::reject();
    }

protected:
    void send() override
    {
        // Only send the fields that were edited, because someone else may have changed the other
        // one.
        const User wanted = typed();
        api::UserEdit edit;
        if (wanted.email != m_user.email)
            edit.email = wanted.email;
        if (wanted.displayName != m_user.displayName)
            edit.displayName = wanted.displayName;
        if (!edit.email && !edit.displayName)
            return accept();
        if (!isValid())
            return;
        QObject *context = call().start();
        m_session.apis().users.edit(m_user.id, edit, context, closing<void>());
    }

private:
    Session &m_session;
    User m_user;
};

class UsersPage final : public RecordPage<User>
{
public:
    UsersPage(const PageInfo &info, const PageContext &context, QWidget *parent)
        : RecordPage(info, context, parent)
    {
        Record<User> record = users(context, names());
        record.creation.run = [this](const User &) { create(); };
        start(std::move(record));
    }

private:
    void create()
    {
        const auto user = std::make_shared<User>();
        QDialog *dialog = newUser(
            session(), [user](const User &made) { *user = made; }, window());
        // Offer a role only after the dialog has closed, so that the dialog can show the password
        // first. The connection is queued because signing out also closes the dialog.
        connect(
            dialog, &QDialog::finished, this, [this, user] { offerRole(*user); },
            Qt::QueuedConnection);
        openDialog(dialog);
    }

    void offerRole(const User &user)
    {
        if (user.id.isNull())
            return;
        const bool mayGrant = session().may(model::permissions::userRoleEdit);
        QString notice = tr("%1 was created.").arg(oneLine(user.email));
        if (!mayGrant)
            notice += u' ' + tr("Next, ask an administrator to grant a role.");
        if (user.isService())
            notice += u' ' + tr("To sign in, programs need a trust or an API token.");
        showNotice({.text = notice});
        if (mayGrant && session().isSignedIn())
            openDialog(grantRole(session(), names(), {user.id, user.email}, {}, window()), notice);
    }
};

Confirmation userUnlocking(const User &user)
{
    return {.title = tr("Unlock user %1?").arg(oneLine(user.email)),
            .what = tr("The user will be able to try signing in again right away."),
            .action = tr("&Unlock user"),
            .isDanger = false};
}

Confirmation factorRemoval(const User &user)
{
    return {.title = tr("Remove the second factor for %1?").arg(oneLine(user.email)),
            .what = tr("The user will be signed out everywhere and will only need their password "
                       "to sign in again."),
            .action = tr("&Remove second factor")};
}

Confirmation userEnabling(const User &user)
{
    return {.title = tr("Enable user %1?").arg(oneLine(user.email)),
            .what = tr("The user will be able to sign in again with the same roles and password as "
                       "before. If this email address now belongs to a new colleague, do not "
                       "enable the account. Change its email address instead."),
            .action = tr("&Enable user"),
            .isDanger = false};
}

QDialog *userDisabling(const PageContext &context, const User &user, QWidget *parent)
{
    const Confirmation question{
        .title = tr("Disable user %1?").arg(oneLine(user.email)),
        .what = tr("The user will be signed out and unable to sign in. Their approvals on pending "
                   "requests will no longer count. Their API tokens and trusts will be revoked, "
                   "and approved requests that have not taken effect yet will be rejected. "
                   "Enabling the user again will not restore any of these."),
        .action = tr("&Disable user")};
    const auto disable =
        callById(context.session, &BrokerApis::users, &client::UserApi::setEnabled, false);
    auto *dialog = new ConfirmDialog(question, std::bind_front(disable, user), parent);
    dialog->addNote(*knownValuesNote(context, user, dialog));
    return reportingAccess(dialog);
}

QString userChange(const User &user)
{
    return tr("%1 was updated.").arg(oneLine(user.name()));
}

/// Returns a function that inserts the user's email address into `text`.
std::function<QString(const User &)> about(const QString &text)
{
    return [text](const User &user) { return text.arg(oneLine(user.email)); };
}

Confirmation nameErasure(const User &user)
{
    return {.title = tr("Erase %1's name?").arg(oneLine(user.email)),
            .what = tr("The name and email address will be replaced with a placeholder. This can't "
                       "be undone. %1")
                        .arg(api::nameErasureLimits()),
            .action = tr("&Erase name")};
}

/// Returns the actions that affect how a user signs in.
std::vector<RecordAction<User>> signInActions(Session &session)
{
    using client::UserApi;
    const auto isSelf = [&](const User &user) { return user.id == session.user().id; };
    return {
        {.name = u"unlockUser"_s,
         .text = tr("Unloc&k…"),
         .what = tr("Let the user sign in again after too many incorrect passwords"),
         .question = userUnlocking,
         .call = callById(session, &BrokerApis::users, &UserApi::unlock),
         .notice = about(tr("%1 was unlocked.")),
         .isShown = [](const User &user) { return user.lockedUntil.has_value(); }},
        {.name = u"setPassword"_s,
         .text = tr("Set &password…"),
         .what = tr("Set a new password for a user who has forgotten theirs"),
         .dialog = [&](const User &user,
                       QWidget *parent) { return new SetPasswordDialog(session, user, parent); },
         .notice = about(tr("Password set for %1.")),
         .isShown = [=](const User &user) { return !user.isService() && !isSelf(user); }},
        {.name = u"resetSecondFactor"_s,
         .text = tr("Remove second &factor…"),
         .what = tr("Use this if a user has lost their phone and recovery codes"),
         .question = factorRemoval,
         .call = callById(session, &BrokerApis::secondFactor, &client::SecondFactorApi::reset),
         .notice = about(tr("Second factor removed for %1.")),
         .isShown = [=](const User &user) { return user.hasSecondFactor && !isSelf(user); }}};
}

} // namespace

QDialog *newUser(Session &session, std::function<void(const User &)> created, QWidget *parent)
{
    return new NewUserDialog(session, std::move(created), parent);
}

QDialog *editUser(Session &session, const User &user, QWidget *parent)
{
    return new EditUserDialog(session, user, parent);
}

PageEntry usersPage()
{
    return pageOf<UsersPage>({.id = u"users"_s,
                              .title = tr("Users"),
                              .icon = u"user"_s,
                              .permission = model::permissions::userEdit});
}

Record<User> users(const PageContext &context, NameDirectory &names)
{
    using client::UserApi;
    Session &session = context.session;
    const bool mayGrant = session.may(model::permissions::userRoleEdit);
    Record<User> record{
        .one = tr("user"),
        .many = tr("users"),
        .empty = {.title = tr("No users"),
                  .detail = tr("Everyone who submits or approves requests needs a user account.")},
        .columns = userColumns(names),
        .searchHint = tr("Name, email or role"),
        .row = [&names](const User &user) { return userRow(user, names); },
        .sections = std::bind_front(userContent, context),
        .names = {Kind::Roles, Kind::Projects, Kind::Grants},
        .list = sortedByName<User>(callOf(session, &BrokerApis::users, &UserApi::list),
                                   [](const User &each) { return each.name(); }),
        .creation = {.name = u"newUser"_s,
                     .text = tr("New &user…"),
                     .what = tr("Create an account for a person or a program")},
        .actions = {invitation<User>(session),
                    {.name = u"editUser"_s,
                     .text = tr("&Edit…"),
                     .what = tr("Change the name or email address"),
                     .dialog = std::bind_front(editUser, std::ref(session)),
                     .notice = userChange,
                     .placement = ActionPlacement::Button},
                    {.name = u"grantRole"_s,
                     .text = tr("Gr&ant role…"),
                     .what = tr("Grant a role everywhere or within a scope"),
                     .dialog =
                         [&session, &names](const User &user, QWidget *parent) {
                             return grantRole(session, names, {user.id, user.email}, {}, parent);
                         },
                     .notice = about(tr("Role granted to %1.")),
                     .isShown = [=](const User &user) { return mayGrant && user.enabled; },
                     .placement = ActionPlacement::Main},
                    reportingAccess<User>(
                        {.name = u"enableUser"_s,
                         .text = tr("E&nable…"),
                         .what = tr("Allow the user to sign in again"),
                         .question = userEnabling,
                         .call = callById(session, &BrokerApis::users, &UserApi::setEnabled, true),
                         .notice = about(tr("%1 was enabled.")),
                         .isShown = [](const User &user) { return !user.enabled; }}),
                    {.name = u"disableUser"_s,
                     .text = tr("&Disable…"),
                     .what = tr("Sign the user out and revoke all their API tokens"),
                     .dialog = std::bind_front(userDisabling, context),
                     .notice = about(tr("%1 was disabled.")),
                     .isShown =
                         [&session](const User &user) {
                             return user.enabled && user.id != session.user().id;
                         },
                     .isDangerous = true}}};
    record.actions.append_range(signInActions(session));
    record.actions.push_back({.name = u"eraseUserName"_s,
                              .text = tr("Erase name…"),
                              .what = tr("Replace the name and email address with a placeholder"),
                              .question = nameErasure,
                              .call = callById(session, &BrokerApis::users, &UserApi::eraseName),
                              .notice = about(tr("%1's name was erased from the account.")),
                              .isShown = [](const User &user) { return !user.enabled; },
                              .placement = ActionPlacement::Menu});
    return record;
}

} // namespace sb::console
