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

/// Returns e.g. `developer (Project: shop)` for each role. Empty while they are not known.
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
    return {nameColumn(u"email"_s, tr("E-mail"), 240, &User::email),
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

/// The server generates the password of a person, which is shown once.
class NewUserDialog final : public FormFields<User, OnceDialog>
{
public:
    NewUserDialog(Session &session, std::function<void(const User &)> created, QWidget *parent)
        : FormFields(session, tr("Create user"), tr("&Create user"), parent),
          m_created(std::move(created))
    {
        setObjectName(u"newUserDialog"_s);
        const Choices kinds{{tr("Person"), u"person"_s}, {tr("Service account"), u"service"_s}};
        choice(
            u"kind"_s, tr("&Type"), &User::kind, always(kinds),
            {.hint = tr("A service account signs in with trusts or API tokens, and cannot approve "
                        "requests.")});
        QLineEdit *email =
            line(u"email"_s, tr("&E-mail"), &User::email,
                 {.tip = tr("Identifies the user. A person signs in with this address"),
                  .whenEmpty = tr("Enter an e-mail address.")});
        line(u"display_name"_s, tr("&Name"), &User::displayName,
             {.tip = tr("Shown in requests and lists"),
              .placeholder = tr("Same as the e-mail address")});
        showEffectOf(always(
            RuleEffect{session.may(model::permissions::userRoleEdit)
                           ? tr("The user can do nothing until you grant a role in the next step.")
                           : tr("The user can do nothing until an administrator grants a role.")}));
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
        showResult({.heading = tr("User created"),
                    .subheading = tr("Give this password to %1 over a safe channel. It must be "
                                     "changed at the first sign-in. You cannot see it again.")
                                      .arg(oneLine(user.email)),
                    .afterLock = tr(
                        "The password was wiped. If you have not passed it on, set a new one.")});
        addItem({.name = tr("First password")}, std::move(password));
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
        line(u"email"_s, tr("&E-mail"), &User::email,
             {.tip = tr("Identifies the user"), .whenEmpty = tr("Enter an e-mail address.")});
        line(u"display_name"_s, tr("&Name"), &User::displayName,
             {.tip = tr("Shown in requests and lists"),
              .placeholder = tr("Same as the e-mail address")});
        addEffect(
            Tone::Info,
            user.isService()
                ? tr("The service account keeps its roles and requests.")
                : tr("The user signs in with this address, and keeps all roles and requests."));
        fillFields(user);
    }

    /// Does nothing while the server makes the change.
    void reject() override
    {
        if (!asksToWait())
            FormDialog::reject();
    }

protected:
    void send() override
    {
        // Another user may have changed the other field.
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
        // The dialog shows the password first. Queued, because a sign-out also closes it.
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
            notice += u' ' + tr("Ask an administrator to grant a role next.");
        if (user.isService())
            notice += u' ' + tr("Programs need a trust or an API token.");
        showNotice({.text = notice});
        if (mayGrant && session().isSignedIn())
            openDialog(grantRole(session(), names(), {user.id, user.email}, {}, window()), notice);
    }
};

Confirmation userUnlocking(const User &user)
{
    return {.title = tr("Unlock user %1?").arg(oneLine(user.email)),
            .what = tr("The user can try to sign in again at once."),
            .action = tr("&Unlock user"),
            .isDanger = false};
}

Confirmation factorRemoval(const User &user)
{
    return {.title = tr("Remove the second factor of %1?").arg(oneLine(user.email)),
            .what =
                tr("The user is signed out everywhere. The next sign-in needs only the password."),
            .action = tr("&Remove second factor")};
}

Confirmation userEnabling(const User &user)
{
    return {.title = tr("Enable user %1?").arg(oneLine(user.email)),
            .what =
                tr("The user can sign in again, with the same roles and password as before. If a "
                   "new colleague has got this address, do not enable the account. Change its "
                   "address instead."),
            .action = tr("&Enable user"),
            .isDanger = false};
}

QDialog *userDisabling(const PageContext &context, const User &user, QWidget *parent)
{
    const Confirmation question{
        .title = tr("Disable user %1?").arg(oneLine(user.email)),
        .what =
            tr("The user is signed out and cannot sign in. The user's approvals of pending "
               "requests no longer count. API tokens and trusts end, and approved requests that "
               "have had no effect yet are rejected. Enabling the user again does not restore "
               "these."),
        .action = tr("&Disable user")};
    const auto disable =
        callById(context.session, &BrokerApis::users, &client::UserApi::setEnabled, false);
    auto *dialog = new ConfirmDialog(question, std::bind_front(disable, user), parent);
    dialog->addNote(*knownValuesNote(context, user, dialog));
    return reportingAccess(dialog);
}

QString userChange(const User &user)
{
    return tr("%1 was changed.").arg(oneLine(user.name()));
}

/// Puts the address into the text.
std::function<QString(const User &)> about(const QString &text)
{
    return [text](const User &user) { return text.arg(oneLine(user.email)); };
}

Confirmation nameErasure(const User &user)
{
    return {.title = tr("Erase the name of %1?").arg(oneLine(user.email)),
            .what = tr("The name and email address will be replaced with a placeholder. This can't "
                       "be undone. %1")
                        .arg(api::nameErasureLimits()),
            .action = tr("&Erase name")};
}

/// Returns the actions for the ways in which a user signs in.
std::vector<RecordAction<User>> signInActions(Session &session)
{
    using client::UserApi;
    const auto isSelf = [&](const User &user) { return user.id == session.user().id; };
    return {
        {.name = u"unlockUser"_s,
         .text = tr("Unloc&k…"),
         .what = tr("Allows the user to sign in again after wrong passwords"),
         .question = userUnlocking,
         .call = callById(session, &BrokerApis::users, &UserApi::unlock),
         .notice = about(tr("%1 was unlocked.")),
         .isShown = [](const User &user) { return user.lockedUntil.has_value(); }},
        {.name = u"setPassword"_s,
         .text = tr("Set &password…"),
         .what = tr("For a user who has forgotten the password"),
         .dialog = [&](const User &user,
                       QWidget *parent) { return new SetPasswordDialog(session, user, parent); },
         .notice = about(tr("The password of %1 was set.")),
         .isShown = [=](const User &user) { return !user.isService() && !isSelf(user); }},
        {.name = u"resetSecondFactor"_s,
         .text = tr("Remove second &factor…"),
         .what = tr("For a user who has lost the phone and the recovery codes"),
         .question = factorRemoval,
         .call = callById(session, &BrokerApis::secondFactor, &client::SecondFactorApi::reset),
         .notice = about(tr("The second factor of %1 was removed.")),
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
                  .detail = tr("Everyone who requests or approves needs a user account.")},
        .columns = userColumns(names),
        .searchHint = tr("Name, address or role"),
        .row = [&names](const User &user) { return userRow(user, names); },
        .sections = std::bind_front(userContent, context),
        .names = {Kind::Roles, Kind::Projects, Kind::Grants},
        .list = sortedByName<User>(callOf(session, &BrokerApis::users, &UserApi::list),
                                   [](const User &each) { return each.name(); }),
        .creation = {.name = u"newUser"_s,
                     .text = tr("New &user…"),
                     .what = tr("For a person or a program")},
        .actions = {invitation<User>(session),
                    {.name = u"editUser"_s,
                     .text = tr("&Edit…"),
                     .what = tr("Changes the name or the e-mail address"),
                     .dialog = std::bind_front(editUser, std::ref(session)),
                     .notice = userChange,
                     .place = ActionPlace::Button},
                    {.name = u"grantRole"_s,
                     .text = tr("Gr&ant role…"),
                     .what = tr("Everywhere, or within a scope"),
                     .dialog =
                         [&session, &names](const User &user, QWidget *parent) {
                             return grantRole(session, names, {user.id, user.email}, {}, parent);
                         },
                     .notice = about(tr("The role was granted to %1.")),
                     .isShown = [=](const User &user) { return mayGrant && user.enabled; },
                     .place = ActionPlace::Main},
                    reportingAccess<User>(
                        {.name = u"enableUser"_s,
                         .text = tr("E&nable…"),
                         .what = tr("Allows the user to sign in again"),
                         .question = userEnabling,
                         .call = callById(session, &BrokerApis::users, &UserApi::setEnabled, true),
                         .notice = about(tr("%1 was enabled.")),
                         .isShown = [](const User &user) { return !user.enabled; }}),
                    {.name = u"disableUser"_s,
                     .text = tr("&Disable…"),
                     .what = tr("Signs the user out and revokes all API tokens"),
                     .dialog = std::bind_front(userDisabling, context),
                     .notice = about(tr("%1 was disabled.")),
                     .isShown =
                         [&session](const User &user) {
                             return user.enabled && user.id != session.user().id;
                         },
                     .isDangerous = true}}};
    const auto more = signInActions(session);
    record.actions.insert(record.actions.end(), more.begin(), more.end());
    record.actions.push_back({.name = u"eraseUserName"_s,
                              .text = tr("Erase name…"),
                              .what = tr("Replaces the name and email address with a placeholder"),
                              .question = nameErasure,
                              .call = callById(session, &BrokerApis::users, &UserApi::eraseName),
                              .notice = about(tr("The name of %1 was erased from the account.")),
                              .isShown = [](const User &user) { return !user.enabled; },
                              .place = ActionPlace::Menu});
    return record;
}

} // namespace sb::console
