#include "server/identity/users/user_admin.h"

#include "server/identity/invitations/invitation_repository.h"
#include "server/identity/login/api_token_repository.h"
#include "server/identity/login/login_counter_repository.h"
#include "server/identity/login/password_rules.h"
#include "server/identity/login/session_repository.h"
#include "server/identity/oidc/external_accounts.h"
#include "server/identity/oidc/user_identity_repository.h"
#include "server/identity/scim/scim_token_repository.h"
#include "server/identity/scim/scim_user_repository.h"
#include "server/identity/users/account_takeover.h"
#include "server/identity/users/user_repository.h"
#include "server/platform/common/email_rules.h"
#include "server/platform/common/not_found.h"
#include "server/platform/common/permission_rules.h"
#include "server/platform/crypto/password_hash.h"
#include "server/platform/transactions/current_actor.h"
#include "shared/api/unknown_name.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"
#include "shared/model/permission.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using api::UserKind;
using core::ErrorCode;
using core::failure;
using core::Result;
using storage::Transaction;

namespace {

core::Failure noSuchUser()
{
    return notFound(u"user");
}

api::AccessResult resultOfDisabling(Transaction &tx, const QUuid &userId)
{
    api::AccessResult result{.text = u"The account will keep its grants but cannot use them."_s};
    for (const QString &name : storage::scim_tokens::namesBy(tx, userResource(userId)))
        result.warnings.append(
            u"The SCIM token %1 was created by this user and is still valid. Replace it."_s.arg(
                core::quoted(name)));
    return result;
}

template <typename T> Result<void> done(const Result<T> &outcome)
{
    return outcome ? Result<void>() : Result<void>(failure(outcome));
}

} // namespace

Result<AddedUser> UserAdmin::add(const domain::CallContext &call, const api::User &user,
                                 const std::optional<core::SecretBytes> &password) const
{
    if (!user.kind.isKnown())
        return failure(ErrorCode::InvalidValue,
                       api::unknownName<UserKind>(u"kind", user.kind.text()), u"/kind"_s);
    const bool isPerson = user.kind == UserKind::Person;
    NewUser wanted{.user = user};
    wanted.user.mustChangePassword = isPerson;
    AddedUser added;
    if (password) {
        // An empty password would otherwise be treated as missing.
        if (password->isEmpty())
            return failure(ErrorCode::InvalidValue, u"must not be empty"_s, u"/password"_s);
        wanted.password = password->clone();
    } else if (isPerson) {
        added.madePassword = makePassword(m_random);
        wanted.password = added.madePassword.clone();
    }
    auto made = m_making.add(call, wanted);
    if (!made)
        return failure(made);
    added.user = std::move(*made);
    return added;
}

domain::Page<api::User> UserAdmin::found(Transaction &tx, const domain::PageRequest &page,
                                         const std::optional<QString> &email) const
{
    if (!email)
        return storage::users::list(tx, page);
    domain::Page<api::User> found;
    if (auto user = storage::users::findByEmail(tx, domain::normalisedEmail(*email));
        user && !page.after)
        found.items.push_back(std::move(user->user));
    return found;
}

void UserAdmin::addLocks(Transaction &tx, std::vector<api::User> &users) const
{
    std::vector<QByteArray> subjects;
    subjects.reserve(users.size());
    for (const api::User &user : users)
        subjects.push_back(m_fingerprints.ofLoginSubject(user.email));
    const auto locks = storage::login_counters::locksOf(tx, subjects);
    for (std::size_t at = 0; at < users.size(); ++at) {
        if (const auto lock = locks.find(subjects[at]); lock != locks.end())
            users[at].lockedUntil = lock->second;
    }
}

Result<domain::Page<api::User>> UserAdmin::list(const domain::PageRequest &page,
                                                const std::optional<QString> &email) const
{
    return m_unitOfWork.read([&](Transaction &tx) -> Result<domain::Page<api::User>> {
        auto users = found(tx, page, email);
        addLocks(tx, users.items);
        return users;
    });
}

Result<api::User> UserAdmin::get(const QUuid &id) const
{
    return m_unitOfWork.read([&](Transaction &tx) -> Result<api::User> {
        const auto user = storage::users::find(tx, id);
        if (!user)
            return noSuchUser();
        std::vector<api::User> found{user->user};
        addLocks(tx, found);
        return std::move(found.front());
    });
}

Result<api::AccessResponse> UserAdmin::setEnabled(const domain::CallContext &call, const QUuid &id,
                                                  bool enabled) const
{
    using Switched = MaybeAudited<api::AccessResponse>;
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Switched> {
        const LastAdmin lastAdmin(tx);
        const auto actor = currentActor(tx, call, model::permissions::userEdit);
        if (!actor)
            return failure(actor);
        const auto user = storage::users::findForUpdate(tx, id);
        if (!user)
            return noSuchUser();
        // If we enabled the account, the person would count as an approver without being able to
        // log in with the provider.
        if (enabled && isShutOut(tx, storage::scim_users::findByAccount(tx, id)))
            return failure(ErrorCode::WrongState,
                           u"This user was deactivated by the identity provider. Reactivate them "
                           u"there first. If you no longer use SCIM, revoke the SCIM tokens."_s);
        const auto response = [&] {
            return api::AccessResponse{.access = enabled ? AccessResults(tx, call).ofUser(id)
                                                         : resultOfDisabling(tx, id)};
        };
        if (user->user.enabled == enabled && !enabled &&
            storage::scim_users::setDisabling(tx, id, false))
            return Switched{
                .value = response(),
                .events = {
                    {.action = u"user.disable"_s,
                     .resource = userResource(id),
                     .metadata = {{u"email"_s, user->user.email},
                                  {u"before"_s, QJsonObject{{u"scim_can_enable"_s, true}}},
                                  {u"after"_s, QJsonObject{{u"scim_can_enable"_s, false}}}}}}};
        if (user->user.enabled == enabled)
            return Switched{.value = response()};
        // Check for escalation, because this may be the caller's own old account. Future roles from
        // groups don't matter here: they only go to whoever logs in with the identity provider, and
        // enabling doesn't change who that is.
        if (enabled) {
            const domain::AccountPower asBefore{.permissions =
                                                    storage::user_roles::powersOf(tx, id)};
            if (const auto may = domain::checkMayTakeOver(*actor, asBefore); !may)
                return failure(may);
        }
        auto events = m_switch.turn(tx, user->user, enabled, lastAdmin);
        if (!events)
            return failure(events);
        return Switched{.value = response(), .events = std::move(*events)};
    });
}

Result<void> UserAdmin::setPassword(const domain::CallContext &call, const QUuid &id,
                                    const core::SecretBytes &password) const
{
    const auto user = get(id);
    if (!user)
        return failure(user);
    if (user->kind == UserKind::Service)
        return failure(ErrorCode::WrongState,
                       u"Service accounts do not have passwords. Create an API token instead."_s);
    // A stolen session must not allow a password change without the current password.
    if (id == call.actor.id)
        return failure(
            ErrorCode::Forbidden,
            u"To change your own password, use /api/v1/auth/password with your current password."_s);
    if (const auto fit = domain::checkPassword(password, user->email, u"/password"_s); !fit)
        return failure(fit);
    const QString hash = crypto::hashPassword(password);

    return done(m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<bool>> {
        // The lock prevents the user from gaining permissions between our check and the password
        // change.
        storage::user_roles::lockChanges(tx);
        const auto actor = currentActor(tx, call, model::permissions::userEdit);
        if (!actor)
            return failure(actor);
        if (!storage::users::findForUpdate(tx, id))
            return noSuchUser();
        if (const auto may = checkMayTakeOver(tx, *actor, id); !may)
            return failure(may);
        // A linked account can gain permissions from groups at any login, so the check above isn't
        // enough for it.
        if (storage::user_identities::isLinked(tx, id))
            return failure(ErrorCode::WrongState,
                           u"This user logs in with the identity provider. To set a password, "
                           "unlink the user first."_s);
        storage::users::setPassword(tx, id, hash, true);
        storage::invitations::endFor(tx, id);
        storage::login_counters::clear(tx, m_fingerprints.ofLoginSubject(user->email));
        const int sessions = storage::sessions::revokeAllOf(tx, id);
        const int tokens = storage::api_tokens::revokeAllOf(tx, id);
        return Audited<bool>(true, AuditEvent{.action = u"user.set_password"_s,
                                              .resource = userResource(id),
                                              .metadata = {{u"email"_s, user->email},
                                                           {u"sessions_ended"_s, sessions},
                                                           {u"tokens_revoked"_s, tokens}}});
    }));
}

Result<void> UserAdmin::unlock(const domain::CallContext &call, const QUuid &id) const
{
    return done(m_unitOfWork.write(call, [&](Transaction &tx) -> Result<MaybeAudited<bool>> {
        const auto user = storage::users::find(tx, id);
        if (!user)
            return noSuchUser();
        if (!storage::login_counters::clear(tx, m_fingerprints.ofLoginSubject(user->user.email)))
            return MaybeAudited<bool>{};
        return MaybeAudited<bool>{.value = true,
                                  .events = {{.action = u"user.unlock"_s,
                                              .resource = userResource(id),
                                              .metadata = {{u"email"_s, user->user.email}}}}};
    }));
}

} // namespace sb::services
