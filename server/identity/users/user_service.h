// Creates users. It is used for the first administrator, for development and by UserAdmin.
#pragma once

#include "server/platform/transactions/unit_of_work.h"
#include "shared/core/secret_bytes.h"
#include "shared/crypto/random_source.h"

#include <optional>

namespace sb::services {

struct NewUser
{
    /// The email address, name and kind, and whether the password must be changed at the first
    /// login.
    api::User user = {};
    /// Empty for service accounts.
    core::SecretBytes password = {};
    /// Name of a role to grant globally, or empty.
    QString role = {};
};

/// Returns 24 characters of base64url with 144 random bits.
[[nodiscard]] core::SecretBytes makePassword(crypto::RandomSource &random);

class UserService
{
public:
    explicit UserService(const UnitOfWork &unitOfWork) : m_unitOfWork(unitOfWork) {}

    /// Creates a user. Returns InvalidValue for an invalid email address or password or an unknown
    /// role, and Conflict if the address is in use. Slow, because it hashes the password.
    [[nodiscard]] core::Result<api::User> add(const domain::CallContext &call,
                                              const NewUser &wanted) const;

    struct KnownUser
    {
        api::User user = {};
        /// Whether the password is correct.
        bool isRight = false;
    };

    /// Looks up a user and checks their password. Returns nullopt for an unknown email address.
    /// This isn't a login: attempts are neither counted nor audited, so it is only for programs
    /// that already have the password. Slow, because it hashes the password.
    [[nodiscard]] std::optional<KnownUser> findByPassword(const QString &email,
                                                          const core::SecretBytes &password) const;
    [[nodiscard]] bool isEmpty() const;
    /// Grants `admin` to the user if nobody has that role yet, and returns whether it was granted.
    /// Returns NotFound for an unknown user.
    [[nodiscard]] core::Result<bool> grantFirstAdmin(const domain::CallContext &call,
                                                     const QUuid &userId) const;

private:
    const UnitOfWork &m_unitOfWork;
};

} // namespace sb::services
