// The dialog for inviting people. If the server can't send email, the dialog shows their links
// once.
#include "console/forms/form_fields.h"
#include "console/forms/once_dialog.h"
#include "console/identity/address_list.h"
#include "console/identity/people.h"
#include "shared/contract/routes.h"
#include "shared/model/permission.h"

#include <algorithm>

#include <QPlainTextEdit>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

struct InviteInput
{
    std::optional<api::Role> role = {};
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
        : FormFields(ofUser, tr("Invite people"), tr("&Invite people"), parent)
    {
        setObjectName(u"inviteDialog"_s);
        sendButton().setToolTip(tr("Or press Ctrl+Enter in any field"));
        m_addresses->setObjectName(u"email"_s);
        m_addresses->setTabChangesFocus(true);
        m_addresses->setFixedHeight(fontMetrics().height() * 4 + spacing::three);
        m_addresses->setPlaceholderText(u"Ben Okafor <ben@example.org>, dora@example.org"_s);
        m_addresses->setToolTip(tr("Type email addresses, or paste them from your email client"));
        addField(u"/email"_s, tr("&People"), m_addresses);
        m_role->addItem(tr("No role"));
        add(u"role_id"_s, tr("&Role"), m_role, &QComboBox::currentIndexChanged,
            {.tip = tr("To limit a role to one folder, grant it after sending the invitation")},
            {.read = [this](InviteInput &input) {
                input.role = m_roles.at(static_cast<std::size_t>(m_role->currentIndex()));
            }});
        showEffectOf([this](const InviteInput &input) { return effectOf(input); });
        using Roles = client::Page<api::Role>;
        session().apis().roles.list({.limit = 1000}, this,
                                    [this](const client::ApiResult<Roles> &response) {
                                        if (!response)
                                            return showProblem(problemText(response.error()));
                                        offerRoles(response->items);
                                    });
    }

protected:
    void send() override
    {
        auto people = readAddressList(m_addresses->toPlainText());
        if (!people)
            return showFault(u"/email"_s, people.error().message);
        m_hasSent = true;
        m_left = std::move(*people);
        if (const auto role = typed().role) {
            for (api::Invitee &person : m_left)
                person.roleId = role->id;
        }
        m_failed.clear();
        m_causes.clear();
        inviteNext();
    }

    [[nodiscard]] QString status() const override
    {
        const auto left = static_cast<int>(untouched().size());
        return left == 0 ? QString()
                         : tr("%1 not copied yet.").arg(counted(left, tr("link"), tr("links")));
    }

private:
    [[nodiscard]] RuleEffect effectOf(const InviteInput &input) const
    {
        if (input.role)
            return grantEffect(tr("Each person"), input.role, {}, {});
        return {m_hasProvider
                    ? tr("Each person will receive roles based on their groups in your identity "
                         "provider.")
                    : tr("People without a role can sign in but cannot do anything else.")};
    }

    void offerRoles(const std::vector<api::Role> &roles)
    {
        int usual = 0;
        // Only offer built-in roles. A custom role may be intended for one folder, and this grant
        // has no scope.
        for (const api::Role &each : roles) {
            if (!each.isSystem)
                continue;
            if (each.name == "developer"_L1 && mayGrantEverywhere(session(), each))
                usual = m_role->count();
            m_roles.emplace_back(each);
            m_role->addItem(each.name);
        }
        session().broker().get(
            contract::pathOf(contract::routes::authMethods), {}, this,
            [this, usual](const client::ApiResult<client::JsonResponse> &methods) {
                // Don't change the role field once the invitations are being sent.
                if (!methods || m_hasSent)
                    return;
                // With an identity provider, the server refuses invitations that include a role, so
                // don't preselect one.
                m_hasProvider = !methods->value[u"identity_provider"].isUndefined();
                if (!m_hasProvider && m_role->currentIndex() == 0)
                    m_role->setCurrentIndex(usual);
                fillFields(typed());
            });
    }

    void inviteNext()
    {
        if (m_left.empty())
            return finishInviting();
        const api::Invitee person = m_left.front();
        m_left.erase(m_left.begin());
        const auto take = [this, person](client::ApiResult<client::NewInvitation> response) {
            if (!response) {
                m_failed.append(addressLine(person));
                m_causes.append(tr("Could not invite %1: %2")
                                    .arg(oneLine(person.email), problemText(response.error())));
            } else if (!response->url.isEmpty()) {
                m_links.emplace_back(person, std::move(response->url));
            }
            inviteNext();
        };
        // Use a new idempotency key for each attempt. A retry then renews the invitation, and so
        // gets the new link that it needs.
        session().apis().users.invite(person, core::toText(QUuid::createUuid()), call(), take);
    }

    void finishInviting()
    {
        if (!m_links.empty())
            return showLinks();
        if (m_failed.isEmpty())
            return accept();
        m_addresses->setPlainText(m_failed.join(u'\n'));
        showProblem(m_causes.join(u'\n'));
    }

    void showLinks()
    {
        showResult({.heading = tr("%1 invited")
                                   .arg(counted(static_cast<int>(m_links.size()), tr("person"),
                                                tr("people"))),
                    .subheading = tr("This server does not send email. Give each person their "
                                     "link. Each link can be used once and is valid for 3 days."),
                    .afterLock = tr("The links can no longer be shown. Re-invite anyone who did "
                                    "not receive theirs.")});
        for (auto &[person, url] : std::exchange(m_links, {})) {
            const QString address = oneLine(person.email);
            const QString name =
                person.displayName.isEmpty() ? address : oneLine(person.displayName);
            Sentence title = Sentence().add(name, Emphasis::Bold);
            if (name != address)
                title.add(u"   "_s + address, Emphasis::Muted);
            addItem({.kind = OnceItem::Kind::Link,
                     .name = tr("Link for %1").arg(address),
                     .title = title,
                     .badge = {.person = name}},
                    std::move(url));
        }
        if (m_causes.isEmpty())
            return;
        // Use a separate banner, so that the confirmation shown before closing doesn't replace this
        // message.
        auto *refused = new Banner(this);
        refused->setObjectName(u"refused"_s);
        addBelowForm(*refused);
        refused->showMessage(Tone::Bad, m_causes.join(u'\n'));
    }

    QPlainTextEdit *m_addresses = new QPlainTextEdit(this);
    QComboBox *m_role = new QComboBox(this);
    /// One element for each entry in `m_role`.
    std::vector<std::optional<api::Role>> m_roles{std::nullopt};
    bool m_hasProvider = false;
    bool m_hasSent = false;
    /// The people who haven't been invited yet.
    std::vector<api::Invitee> m_left;
    QStringList m_failed;
    QStringList m_causes;
    std::vector<std::pair<api::Invitee, core::SecretBytes>> m_links;
};

} // namespace

QDialog *invitePeople(Session &session, QWidget *parent)
{
    return new InviteDialog(session, parent);
}

} // namespace sb::console
