#include "console/forms/form_fields.h"
#include "console/forms/once_dialog.h"
#include "console/pages/records.h"
#include "console/tables/columns.h"
#include "console/texts/workflow_text.h"
#include "shared/model/permission.h"

namespace sb::console {

using namespace Qt::StringLiterals;
using api::ApiToken;

namespace {

bool isOver(const ApiToken &token)
{
    return token.expiresAt <= currentTime();
}

QString tokenPermissionsText(const ApiToken &token)
{
    return token.hasAllPermissions ? tr("all of the user's permissions")
                                   : token.permissions.join(u", "_s);
}

std::vector<Column<ApiToken>> tokenColumns()
{
    Column<ApiToken> expiry = timeColumn(u"expires"_s, tr("Expires"), 136, &ApiToken::expiresAt);
    expiry.tone = [](const ApiToken &row) { return isOver(row) ? Tone::Muted : Tone::Good; };
    expiry.icon = [](const ApiToken &row) { return isOver(row) ? u"cancel"_s : u"done"_s; };
    return {nameColumn(u"name"_s, tr("Name"), 160, &ApiToken::name), expiry,
            textColumn(u"permissions"_s, tr("Permissions"), 240, tokenPermissionsText),
            timeColumn(u"used"_s, tr("Last used"), 128, &ApiToken::lastUsedAt, tr("never"))};
}

/// Creates an API token and shows it once.
class NewTokenDialog final : public FormFields<api::NewApiToken, OnceDialog>
{
public:
    NewTokenDialog(Session &session, const api::User &user, QWidget *parent)
        : FormFields(session, tr("Create API token for %1").arg(oneLine(user.email)),
                     tr("&Create token"), parent),
          m_userId(user.id),
          m_all(new QCheckBox(tr("&All of the user's current permissions"), this))
    {
        using api::NewApiToken;
        setObjectName(u"newTokenDialog"_s);
        m_all->setObjectName(u"all"_s);
        m_all->setChecked(true);
        QLineEdit *name = line(u"name"_s, tr("&Name"), &NewApiToken::name,
                               {.tip = tr("Identifies the program that uses the token"),
                                .placeholder = tr("For example, ci-deploy"),
                                .whenEmpty = tr("Enter a name.")});
        duration(u"expires_in_seconds"_s, tr("E&xpires after"), &NewApiToken::lifetimeSeconds,
                 {.tip = tr("The token stops working after this time")});
        addRow(tr("Permissions"), m_all, tr("Roles granted later will not apply to this token."));
        PermissionPicker *only =
            permissions(u"permissions"_s, tr("&Only these"), &NewApiToken::permissions,
                        session.user().permissions,
                        {.hint = tr("A token never has more permissions than its user.")});
        setFieldVisible(*only, false);
        connect(m_all, &QCheckBox::toggled, this, [this, only](bool isAll) {
            setFieldVisible(*only, !isAll);
            makeRoom();
        });
        showEffectOf([this, who = oneLine(user.name())](const NewApiToken &token) -> RuleEffect {
            if (isShowing())
                return {};
            return {
                tr("Anyone with this token can act as %1, with these permissions, for the next %2.")
                    .arg(who, durationText(token.lifetimeSeconds))};
        });
        constexpr std::int64_t month = 30 * 86'400;
        fillFields({.lifetimeSeconds = month});
        name->setFocus();
    }

protected:
    void send() override
    {
        if (!isValid())
            return;
        api::NewApiToken wanted = typed();
        if (m_all->isChecked())
            wanted.permissions.reset();
        else if (!wanted.permissions)
            return showFault(u"/permissions"_s, tr("Select at least one permission."));
        session().apis().users.makeToken(
            m_userId, wanted, key().text(), call(), [this](auto response) {
                if (!response)
                    return fail(response.error());
                Q_EMIT made(response->token.id);
                showResult({.heading = tr("API token created"),
                            .subheading = tr("Send this token in the HTTP header “Authorization: "
                                             "Bearer <token>”. It will not be shown again."),
                            .afterLock = tr("The token can no longer be shown. If you did not save "
                                            "it, revoke it and create a new one.")});
                addItem({.name = oneLine(response->token.name)}, std::move(response->secret));
            });
    }

private:
    QUuid m_userId;
    QCheckBox *m_all;
};

} // namespace

QDialog *newToken(Session &session, const api::User &user, QWidget *parent)
{
    return new NewTokenDialog(session, user, parent);
}

Record<ApiToken> tokens(Session &session, const api::User &user)
{
    // A personal token can only be created by its owner.
    const bool mayMake = user.isService() || user.id == session.user().id;
    Record<ApiToken> record{
        .one = tr("token"),
        .many = tr("tokens"),
        .empty = {.icon = u"secret"_s,
                  .title = tr("No tokens"),
                  .detail = mayMake ? tr("Programs use tokens to call the API.")
                                    : tr("Personal tokens can only be created by their owner.")},
        .columns = tokenColumns(),
        .list = callOf(session, &BrokerApis::users, &client::UserApi::tokens, user.id),
        .actions = {
            {.name = u"revokeToken"_s,
             .text = tr("&Revoke…"),
             .what = tr("Programs will no longer be able to use this token"),
             .question = [](const ApiToken &token) -> Confirmation {
                 return {
                     .title = tr("Revoke token “%1”?").arg(oneLine(token.name)),
                     .what =
                         tr("Programs that use this token will no longer be able to call the API."),
                     .action = tr("&Revoke token")};
             },
             .call =
                 [&session, owner = user.id](const ApiToken &token, QObject *context,
                                             client::ResponseCallback<void> done) {
                     session.apis().users.revokeToken(owner, token.id, context, std::move(done));
                 },
             .isDangerous = true}}};
    if (mayMake)
        record.creation = {.name = u"newToken"_s,
                           .text = tr("&Create token…"),
                           .what = tr("The token is shown only once"),
                           .icon = u"add"_s,
                           .dialog = [&session, user](const ApiToken &, QWidget *parent) {
                               return newToken(session, user, parent);
                           }};
    return record;
}

} // namespace sb::console
