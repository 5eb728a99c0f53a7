// Invites colleagues. Without a mail server, it shows their links once.
#include "console/forms/form_fields.h"
#include "console/forms/once_dialog.h"
#include "console/identity/people.h"
#include "shared/contract/routes.h"
#include "shared/model/permission.h"

#include <algorithm>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

struct InviteInput
{
    QStringList addresses = {};
    std::optional<QUuid> roleId = {};
};

bool mayGrantEverywhere(const Session &session, const api::Role &role)
{
    return holdsEverywhere(session, model::permissions::userRoleEdit) &&
           std::ranges::all_of(role.permissions,
                               std::bind_front(holdsEverywhere, std::cref(session)));
}

class InviteDialog final : public FormFields<InviteInput, OnceDialog>
{
public:
    InviteDialog(Session &ofUser, QWidget *parent)
        : FormFields(ofUser, tr("Invite people"), tr("&Invite"), parent)
    {
        setObjectName(u"inviteDialog"_s);
        m_addresses = words(u"email"_s, tr("&Addresses"), &InviteInput::addresses,
                            {.tip = tr("With spaces or commas between them"),
                             .placeholder = u"ben@example.org, dora@example.org"_s,
                             .whenEmpty = tr("Enter an e-mail address.")});
        auto *role = new QComboBox(this);
        role->addItem(tr("No role"));
        add(u"role_id"_s, tr("&Role"), role, &QComboBox::currentIndexChanged,
            {.hint = tr("The role holds for all secrets. To request changes, people need a role "
                        "such as “developer”. With an identity provider, choose no role, "
                        "because roles come from its groups.")},
            {.read = [role](InviteInput &input) {
                if (role->currentData().isValid())
                    input.roleId = role->currentData().toUuid();
            }});
        using Roles = client::Page<api::Role>;
        session().apis().roles.list(
            {.limit = 1000}, this, [this, role](const client::ApiResult<Roles> &answer) {
                if (!answer)
                    return showProblem(problemText(answer.error()));
                // Other roles may be meant for one folder, and this grant has no scope.
                for (const api::Role &each : answer->items) {
                    if (!each.isSystem)
                        continue;
                    role->addItem(each.name, each.id);
                    if (each.name == "developer"_L1 && mayGrantEverywhere(session(), each))
                        presetRole(*role, role->count() - 1);
                }
            });
    }

protected:
    void send() override
    {
        if (!isValid())
            return;
        m_hasSent = true;
        m_left = typed();
        m_left.addresses.removeDuplicates();
        m_failed.clear();
        m_causes.clear();
        inviteNext();
    }

private:
    /// With an identity provider, the server refuses an invitation with a role.
    void presetRole(QComboBox &role, int index)
    {
        session().people().get(
            contract::pathOf(contract::routes::authMethods), {}, this,
            [this, &role, index](const client::ApiResult<client::JsonResponse> &methods) {
                // The field must not change once the invitations are on their way.
                if (methods && methods->value[u"identity_provider"].isUndefined() &&
                    role.currentIndex() == 0 && !m_hasSent)
                    role.setCurrentIndex(index);
            });
    }

    void inviteNext()
    {
        if (m_left.addresses.isEmpty())
            return finishInviting();
        const QString address = m_left.addresses.takeFirst();
        const auto take = [this, address](client::ApiResult<client::NewInvitation> answer) {
            if (!answer) {
                m_failed.append(address);
                m_causes.append(
                    tr("%1 is not invited: %2").arg(oneLine(address), problemText(answer.error())));
            } else if (!answer->url.isEmpty()) {
                m_links.push_back(std::move(*answer));
            }
            inviteNext();
        };
        // A second attempt needs a new link, so it has a new key and renews the invitation.
        session().apis().users.invite({.email = address, .roleId = m_left.roleId},
                                      core::toText(QUuid::createUuid()), call(), take);
    }

    void finishInviting()
    {
        if (m_links.empty() && m_failed.isEmpty())
            return accept();
        if (m_links.empty())
            m_addresses->setText(m_failed.join(u' '));
        else
            showLinks();
        if (!m_causes.isEmpty())
            showProblem(m_causes.join(u'\n'));
    }

    void showLinks()
    {
        QByteArray text;
        for (const client::NewInvitation &link : m_links) {
            if (m_links.size() > 1)
                text.append(link.invitation.email.toUtf8()).append(' ');
            text.append(core::viewOf(link.url)).append('\n');
        }
        text.chop(1);
        m_links.clear();
        setWarning(tr("The server sends no mail, so it shows each link only this once."),
                   tr("I have passed the &links on"));
        showSecret(tr("Invitation links"),
                   tr("Give each person only their own link. It works once, within 3 days."),
                   core::SecretBytes::takeFrom(text));
    }

    QLineEdit *m_addresses = nullptr;
    bool m_hasSent = false;
    /// Those who are not invited yet.
    InviteInput m_left;
    QStringList m_failed;
    QStringList m_causes;
    std::vector<client::NewInvitation> m_links;
};

} // namespace

QDialog *invitePeople(Session &session, QWidget *parent)
{
    return new InviteDialog(session, parent);
}

} // namespace sb::console
