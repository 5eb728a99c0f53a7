// The forms that grant a role to a person or group, and that set a grant's end date.
#include "console/forms/choice_detail.h"
#include "console/forms/name_field.h"
#include "console/forms/record_form.h"
#include "console/identity/people.h"
#include "console/pages/access_notice.h"
#include "console/style/time_text.h"
#include "console/texts/permission_text.h"
#include "shared/api/grant_end.h"
#include "shared/client/dry_run_calls.h"
#include "shared/model/permission.h"

#include <algorithm>
#include <set>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::GroupRole;
using api::UserRole;
using Kind = NameDirectory::Kind;

namespace {

template <typename Form> QComboBox *addGrantEnd(Form &form, FieldText text)
{
    auto *list = new QComboBox(&form);
    list->setEditable(true);
    list->setInsertPolicy(QComboBox::NoInsert);
    list->setCompleter(nullptr);
    list->addItems(
        {u"1 day"_s, u"1 week"_s, u"2 weeks"_s, u"30 days"_s, u"90 days"_s, tr("No end")});
    list->setCurrentIndex(-1);
    list->lineEdit()->setObjectName(u"ends_at"_s);
    list->lineEdit()->setPlaceholderText(text.placeholder);
    text.tip =
        tr("A duration, an end date like 2027-01-10 (inclusive), or a time in your time zone");
    const auto typed = [=] { return list->currentText().trimmed(); };
    const auto isNever = [=] {
        return QStringList{tr("never"), tr("No end")}.contains(typed(), Qt::CaseInsensitive);
    };
    const auto typedEnd = [=] {
        return api::grantEndFromText(typed(),
                                     QDateTime::fromSecsSinceEpoch(currentTime().seconds()));
    };
    // Convert a duration to an end date as soon as it's typed, so that the saved date is the one
    // that the form showed.
    const auto end = std::make_shared<std::optional<core::Timestamp>>();
    QObject::connect(list, &QComboBox::editTextChanged, list, [=] {
        const auto time = typedEnd();
        *end = time ? std::optional(*time) : std::nullopt;
    });
    return form.add(u"ends_at"_s, tr("&Until"), list, &QComboBox::editTextChanged, text,
                    {.read =
                         [=](UserRole &grant) {
                             grant.endsAt = *end;
                             grant.neverEnds = isNever() ? std::optional(true) : std::nullopt;
                         },
                     .describe = [=](const UserRole &) { return typed(); },
                     .problem =
                         [=] {
                             return *end || isNever() || typed().isEmpty()
                                        ? QString()
                                        : tr("Enter a duration like “2 weeks” or an end date like "
                                             "“2027-01-10”.");
                         }});
}

QString grantEndEffect(const UserRole &grant)
{
    return grant.endsAt ? tr("The role is valid until %1.").arg(api::grantEndText(*grant.endsAt))
           : grant.neverEnds ? tr("The role does not expire.")
                             : QString();
}

/// The current holders of a role.
struct RoleHolders
{
    std::vector<UserRole> people = {};
    std::vector<GroupRole> groups = {};

    [[nodiscard]] std::set<api::Scope> scopes() const
    {
        std::set<api::Scope> all;
        for (const UserRole &grant : people)
            all.insert(grant.scope);
        for (const GroupRole &grant : groups)
            all.insert(grant.scope);
        return all;
    }
};

/// True if `scope` differs from `held` only by omitting some of its limits or shortening its path
/// prefix.
bool isWiderScope(const api::Scope &scope, const api::Scope &held)
{
    return scope != held && std::ranges::all_of(scope, [&](const auto &limit) {
               const auto own = held.find(limit.first);
               return own != held.end() &&
                      (limit.first == "secret_ref_prefix"_L1 ? own->second.startsWith(limit.second)
                                                             : own->second == limit.second);
           });
}

/// Base class of the forms that grant a role. Until the user changes the scope, it defaults to the
/// one that all holders of the chosen role share.
template <typename Grant> class GrantForm : public FormFields<Grant, FormDialog>
{
protected:
    GrantForm(Session &session, NameDirectory &names, const QString &title, const QString &sendText,
              QWidget *parent)
        : FormFields<Grant, FormDialog>(title, sendText, FormDialog::Enter::Sends, parent),
          m_session(session), m_names(names)
    {}

    [[nodiscard]] virtual bool namesHolder(const Grant &grant) const = 0;
    [[nodiscard]] virtual RuleEffect effectOf(const Grant &grant) const = 0;
    virtual void save(const Grant &grant, QObject *context) = 0;

    void addRole()
    {
        auto *field = new NameField(tr("Choose a role"), tr("Role"), this);
        const auto offer = [this, field] { field->offer(m_names.entries(Kind::Roles)); };
        QObject::connect(&m_names, &NameDirectory::changed, field, offer);
        offer();
        showChoiceDetail(*field, [this](const QVariant &id) {
            const auto role = m_names.role(id.toUuid());
            return role ? u"· %1"_s.arg(permissionsText(role->permissions)) : QString();
        });
        addName(u"role_id"_s, tr("&Role"), field, &Grant::roleId,
                {.tip = tr("Choose a role or type part of its name"),
                 .whenEmpty = tr("There is no role with this name. Choose one from the list.")});
    }

    void addName(const QString &name, const QString &label, NameField *field, QUuid Grant::*id,
                 const FieldText &text)
    {
        this->add(
            name, label, field, &QComboBox::editTextChanged, text,
            {.read = [=](Grant &grant) { grant.*id = field->value().value_or(QUuid()); },
             .describe = [this, id](const Grant &grant) { return m_names.nameOf(grant.*id); }});
    }

    /// Adds the scope field and the notes. Call this after adding all other fields.
    void finish(const Grant &first)
    {
        m_scope = this->bounds(u"scope"_s, tr("&Where"), &Grant::scope, ScopeEditor::scopeKeys(),
                               m_names);
        this->addBesideLabel(*m_scope, {&m_scope->changeLink()});
        m_effect->setObjectName(u"effect"_s);
        this->addBelowForm(*m_effect);
        m_preview = &this->addPreview(m_session);
        this->reserveRoom(140);
        m_preview->offerCorrection([this](const api::PathCheck &mistake) {
            api::Scope scope = m_scope->value();
            correctPlace(scope, mistake);
            m_scope->setValue(scope);
        });
        QObject::connect(m_preview, &ChangePreview::resultReady, this, [this] { explain(); });
        m_names.refresh(Kind::Roles);
        this->fillFields(first);
        this->fields().observe([this](const std::any &) { follow(); });
    }

    void send() final
    {
        if (!this->isValid())
            return;
        if (m_holderCall.isRunning())
            m_waiting = this->typed();
        else
            save(this->typed(), this->call().start());
    }

    Session &m_session;
    NameDirectory &m_names;
    RoleHolders m_holders;

private:
    void follow()
    {
        const Grant grant = this->typed();
        if (std::exchange(m_roleId, grant.roleId) != grant.roleId)
            return fetchPeople();
        m_preview->follow(namesHolder(grant) && !m_roleId.isNull()
                              ? DryRunCalls{client::dry_run::creating(grant)}
                              : DryRunCalls());
        explain();
    }

    void fetchPeople()
    {
        m_holderCall.cancel();
        m_holders = {};
        if (m_roleId.isNull() || !holdsEverywhere(m_session, model::permissions::userRoleEdit))
            return presetScope();
        QObject *context = m_holderCall.start();
        fetchHolders(m_session, m_roleId, std::nullopt, context,
                     m_holderCall.ending<client::Page<UserRole>>([this](const auto &response) {
                         if (!response)
                             return handleHoldersError(response.error());
                         m_holders.people = response->items;
                         fetchGroups();
                     }));
        follow();
    }

    void fetchGroups()
    {
        if (!holdsEverywhere(m_session, model::permissions::userEdit) &&
            !holdsEverywhere(m_session, model::permissions::auditRead))
            return presetScope();
        QObject *context = m_holderCall.start();
        fetchWhole<GroupRole>(
            callOf(m_session, &BrokerApis::groupRoles, &client::GroupRoleApi::list), context,
            m_holderCall.ending<client::Page<GroupRole>>([this](const auto &response) {
                if (!response)
                    return handleHoldersError(response.error());
                m_holders.groups = response->items;
                std::erase_if(m_holders.groups,
                              [this](const GroupRole &each) { return each.roleId != m_roleId; });
                presetScope();
            }));
    }

    void handleHoldersError(const client::ApiError &error)
    {
        m_waiting.reset();
        presetScope();
        this->showProblem(tr("Could not load this role's members. Check the “Where” field before "
                             "you continue. %1")
                              .arg(problemText(error)));
    }

    void presetScope()
    {
        const QString seen = m_effect->text();
        if (const auto scopes = m_holders.scopes(); m_scope->value() == m_preset) {
            m_preset = scopes.size() == 1 ? *scopes.begin() : api::Scope();
            m_scope->setValue(m_preset);
        }
        follow();
        const auto waiting = std::exchange(m_waiting, std::nullopt);
        if (!waiting || !this->isVisible())
            return;
        if (waiting == this->typed() && m_effect->text() == seen)
            this->sendButton().click();
        else
            this->problemNote().showMessage(
                Tone::Info, tr("Not saved yet. Check the form, then submit it again."));
    }

    [[nodiscard]] RuleEffect noteOf(const Grant &grant) const
    {
        RuleEffect effect = effectOf(grant);
        const auto scopes = m_holders.scopes();
        // Don't warn about a broader scope if the server's preview already warns about the folder,
        // because that warning is more precise.
        if (scopes.empty() || m_preview->isBeyondFolder() ||
            !std::ranges::all_of(scopes, std::bind_front(isWiderScope, grant.scope)))
            return effect;
        const QString wider = tr("This scope is broader than that of any current member.");
        return {effect.tone == Tone::Info ? wider : u"%1 %2"_s.arg(wider, effect.text),
                Tone::Warning};
    }

    void explain()
    {
        const Grant grant = this->typed();
        const auto others = m_holders.people.size();
        m_scope->setRemark(m_holders.scopes() != std::set<api::Scope>{grant.scope} ? QString()
                           : others > 1 ? tr("same as the other %1").arg(others)
                                        : tr("same as before"));
        const RuleEffect note = noteOf(grant);
        m_effect->showMessage(note.tone, note.text);
        // The server's preview replaces our description of the effect, but not our warnings.
        m_effect->setVisible(note.tone != Tone::Info || m_preview->isHidden());
    }

    ScopeEditor *m_scope = nullptr;
    Banner *m_effect = new Banner(this);
    ChangePreview *m_preview = nullptr;
    /// The role that `m_holders` belongs to.
    QUuid m_roleId;
    api::Scope m_preset;
    /// A grant that the user submitted before the holders had loaded.
    std::optional<Grant> m_waiting;
    client::CallSlot m_holderCall{this};
};

class PersonGrantForm final : public GrantForm<UserRole>
{
public:
    PersonGrantForm(Session &session, NameDirectory &names, const NameDirectory::Entry &user,
                    const NameDirectory::Entry &role, const api::Scope &scope, QWidget *parent)
        : GrantForm(session, names,
                    !role.first.isNull()  ? tr("Add a person to “%1”").arg(oneLine(role.second))
                    : user.first.isNull() ? tr("Grant a role")
                                          : tr("Grant a role to %1").arg(oneLine(user.second)),
                    role.first.isNull() ? tr("&Grant role") : tr("&Add person"), parent),
          m_userNames{user}
    {
        setObjectName(u"grantRoleDialog"_s);
        if (user.first.isNull() && role.first.isNull())
            addPerson(user);
        auto *line = new QHBoxLayout;
        column().addLayout(line);
        continueInNew(*line, 1);
        if (role.first.isNull())
            addRole();
        else
            addPerson(user);
        continueInNew(*line, 0);
        addGrantEnd(*this, {.placeholder = tr("No end")})->setFixedWidth(scaled(150));
        continueInNew(column(), 0);
        finish({.userId = user.first, .roleId = role.first, .scope = scope});
        connect(this, &QDialog::accepted, &names, [&names] { names.reload(Kind::Grants); });
    }

private:
    void continueInNew(QBoxLayout &outer, int stretch)
    {
        QFormLayout *rows = makeFormLayout();
        outer.addLayout(rows, stretch);
        continueIn(*rows);
    }

    void addPerson(const NameDirectory::Entry &user)
    {
        const bool hasList = m_session.may(model::permissions::userEdit);
        auto *field =
            new NameField(hasList ? tr("Name or email") : tr("User ID"), tr("Person"), this);
        field->choose(user);
        showChoiceDetail(*field,
                         [this](const QVariant &id) { return m_userNames.value(id.toUuid()); });
        addName(u"user_id"_s, tr("&Person"), field, &UserRole::userId,
                {.tip = tr("A person or service account. Type any part of the name"),
                 .whenEmpty = tr("There is no user with this name. Choose one from the list.")});
        if (!hasList)
            return;
        fetchWhole<api::User>(
            callOf(m_session, &BrokerApis::users, &client::UserApi::list), this,
            [this, field](const client::ApiResult<client::Page<api::User>> &response) {
                if (!response)
                    return showProblem(problemText(response.error()));
                std::vector<NameDirectory::Entry> users;
                for (const api::User &each : response->items) {
                    users.emplace_back(each.id, each.email);
                    m_userNames.insert(each.id, each.displayName);
                }
                std::ranges::sort(users, {}, &NameDirectory::Entry::second);
                field->offer(users, m_userNames);
            });
    }

    [[nodiscard]] bool namesHolder(const UserRole &grant) const override
    {
        return !grant.userId.isNull();
    }

    [[nodiscard]] RuleEffect effectOf(const UserRole &grant) const override
    {
        const QString who = oneLine(m_userNames.value(grant.userId));
        RuleEffect effect =
            grantEffect(who.isEmpty() ? tr("This person") : who, m_names.role(grant.roleId),
                        grant.scope, std::cref(m_names));
        effect.text = QString(effect.text + u' ' + grantEndEffect(grant)).trimmed();
        const auto isLasting = [&](const UserRole &held) {
            return held.userId == grant.userId && held.scope == grant.scope && !held.endsAt &&
                   !held.fromGroup;
        };
        if (grant.endsAt && std::ranges::any_of(m_holders.people, isLasting))
            return {tr("This person already has this role permanently. If you set an end date, "
                       "they will lose the role on that date."),
                    Tone::Warning};
        return effect;
    }

    void save(const UserRole &grant, QObject *context) override
    {
        m_session.apis().roles.grant(grant, key().text(), context, closing<UserRole>());
    }

    QHash<QUuid, QString> m_userNames;
};

class GroupGrantForm final : public GrantForm<GroupRole>
{
public:
    GroupGrantForm(Session &session, NameDirectory &names, const QUuid &roleId, QWidget *parent)
        : GrantForm(session, names, tr("Add a group to a role"), tr("&Add group"), parent)
    {
        setObjectName(u"grantGroupRoleDialog"_s);
        // The server compares group names byte by byte. It's still safe for this field to trim its
        // text, because nobody types a trailing space on purpose.
        line(u"group_name"_s, tr("&Group"), &GroupRole::group,
             {.hint = tr("Exactly as it appears in your identity provider (case-sensitive)."),
              .whenEmpty = tr("Enter a group name.")});
        if (roleId.isNull())
            addRole();
        const auto nameRole = [this, roleId] {
            if (const auto role = m_names.role(roleId))
                setHeading(tr("Add a group to “%1”").arg(oneLine(role->name)));
        };
        connect(&names, &NameDirectory::changed, this, nameRole);
        nameRole();
        finish({.roleId = roleId});
    }

private:
    [[nodiscard]] bool namesHolder(const GroupRole &grant) const override
    {
        return !grant.group.isEmpty();
    }

    [[nodiscard]] RuleEffect effectOf(const GroupRole &grant) const override
    {
        return grantEffect(tr("Everyone in the group"), m_names.role(grant.roleId), grant.scope,
                           std::cref(m_names));
    }

    void save(const GroupRole &grant, QObject *context) override
    {
        m_session.apis().groupRoles.create(grant, key().text(), context, closing<GroupRole>());
    }
};

} // namespace

QDialog *grantRole(Session &session, NameDirectory &names, const NameDirectory::Entry &user,
                   const NameDirectory::Entry &role, QWidget *parent, const api::Scope &scope)
{
    return reportingAccess(new PersonGrantForm(session, names, user, role, scope, parent));
}

QDialog *grantGroupRole(Session &session, NameDirectory &names, const QUuid &roleId,
                        QWidget *parent)
{
    return reportingAccess(new GroupGrantForm(session, names, roleId, parent));
}

QDialog *changeGrantEnd(Session &session, const UserRole &grant, const NameDirectory &names,
                        QWidget *parent)
{
    // Granting the role again updates the end date of the existing grant.
    auto *form = new RecordForm<UserRole>(
        u"grantEndDialog"_s,
        tr("Set the end date of the “%1” role for %2")
            .arg(oneLine(names.nameOf(grant.roleId)), oneLine(holderAddress(grant, names))),
        tr("&Set end date"), {.userId = grant.userId, .roleId = grant.roleId, .scope = grant.scope},
        parent);
    form->setSubheading(withCapitalStart(grantPlace(grant.scope, names)));
    addGrantEnd(*form, {.placeholder = tr("Choose a duration, or type an end date like 2027-01-10"),
                        .whenEmpty = tr("Enter an end date, or choose “No end”.")});
    const QString before =
        grant.endsAt
            ? tr("The role is currently valid until %1.").arg(api::grantEndText(*grant.endsAt))
            : tr("The role currently has no end date.");
    form->showEffectOf([before](const UserRole &typed) {
        return RuleEffect{typed.endsAt || typed.neverEnds ? grantEndEffect(typed) : before};
    });
    return reportingAccess(
        form->start({.create = callOf(session, &BrokerApis::roles, &client::RoleApi::grant)}));
}

} // namespace sb::console
