#include "server/identity/users/user_service.h"

#include "server/identity/login/password_rules.h"
#include "server/identity/roles/grant_audit.h"
#include "server/identity/roles/user_role_repository.h"
#include "server/identity/users/user_repository.h"
#include "server/platform/common/email_rules.h"
#include "server/platform/common/name_rules.h"
#include "server/platform/crypto/password_hash.h"
#include "shared/core/wording.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using storage::Transaction;

Result<api::User> UserService::add(const domain::CallContext &call, const NewUser &wanted) const
{
    api::User user = wanted.user;
    const auto email = domain::checkEmail(user.email, u"/email"_s);
    if (!email)
        return failure(email);
    if (!user.displayName.isEmpty()) {
        if (const auto name = domain::checkName(user.displayName, u"/display_name"_s); !name)
            return failure(name);
    }
    const bool isPerson = user.kind == api::UserKind::Person;
    if (!isPerson && !wanted.password.isEmpty())
        return failure(ErrorCode::InvalidValue, u"must be omitted for service accounts"_s,
                       u"/password"_s);
    if (isPerson) {
        if (const auto fit = domain::checkPassword(wanted.password, *email, u"/password"_s); !fit)
            return failure(fit);
    }
    user.id = QUuid::createUuid();
    user.email = *email;
    user.displayName = user.displayName.trimmed();
    const QString hash = isPerson ? crypto::hashPassword(wanted.password) : QString();

    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<api::User>> {
        if (!storage::users::insert(tx, user, hash))
            return domain::addressTaken(user.email);
        std::vector<AuditEvent> events{
            {.action = u"user.create"_s,
             .resource = userResource(user.id),
             .metadata = {{u"email"_s, user.email}, {u"kind"_s, user.kind.text()}}}};
        if (!wanted.role.isEmpty()) {
            const auto role = storage::user_roles::findRole(tx, wanted.role);
            if (!role)
                return failure(ErrorCode::InvalidValue,
                               u"The role %1 does not exist."_s.arg(core::quoted(wanted.role)),
                               u"/role"_s);
            const api::UserRole grant{.id = QUuid::createUuid(),
                                      .userId = user.id,
                                      .roleId = *role,
                                      .grantedBy = call.actor.actor()};
            // A new user has no assignments yet, so this insert cannot conflict.
            (void)storage::user_roles::insert(tx, grant);
            events.push_back(grantEvent(grant, wanted.role));
        }
        return Audited<api::User>(storage::users::find(tx, user.id).value().user,
                                  std::move(events));
    });
}

core::SecretBytes makePassword(crypto::RandomSource &random)
{
    constexpr std::size_t randomBytes = 18;
    const core::SecretBytes drawn = random.bytes(randomBytes);
    QByteArray text = QByteArray(reinterpret_cast<const char *>(drawn.data()),
                                 static_cast<qsizetype>(drawn.size()))
                          .toBase64(QByteArray::Base64UrlEncoding);
    return core::SecretBytes::takeFrom(text);
}

std::optional<UserService::KnownUser>
UserService::findByPassword(const QString &email, const core::SecretBytes &password) const
{
    const auto stored =
        m_unitOfWork
            .read([&](Transaction &tx) -> Result<std::optional<storage::UserWithPassword>> {
                return storage::users::findByEmail(tx, email);
            })
            .value();
    if (!stored)
        return std::nullopt;
    return KnownUser{.user = stored->user,
                     .isRight = crypto::verifyPassword(stored->passwordHash, password)};
}

bool UserService::isEmpty() const
{
    return m_unitOfWork
        .readOnce([&](Transaction &tx) -> Result<bool> { return storage::users::isEmpty(tx); })
        .value();
}

Result<bool> UserService::grantFirstAdmin(const domain::CallContext &call,
                                          const QUuid &userId) const
{
    const QString adminRole = u"admin"_s;
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<MaybeAudited<bool>> {
        const QUuid role = storage::user_roles::findRole(tx, adminRole).value();
        if (storage::user_roles::isHeld(tx, role))
            return MaybeAudited<bool>{};
        if (!storage::users::findForUpdate(tx, userId))
            return failure(ErrorCode::NotFound, u"There is no user with this ID."_s);
        const api::UserRole grant{.id = QUuid::createUuid(),
                                  .userId = userId,
                                  .roleId = role,
                                  .grantedBy = call.actor.actor()};
        // Another server may have inserted the assignment first.
        if (!storage::user_roles::insert(tx, grant))
            return MaybeAudited<bool>{};
        return MaybeAudited<bool>{.value = true, .events = {grantEvent(grant, adminRole)}};
    });
}

} // namespace sb::services
