// Interface of a store that creates temporary database users (docs/database-users.md).
#pragma once

#include "agent/providers/boot_clock.h"
#include "agent/providers/provider.h"
#include "shared/process/json_log.h"

namespace sb::agent {

struct CreatedDatabaseUser
{
    QString leaseId = {};
    /// Identifies the mount, also among other Vaults.
    QString issuer = {};
    QString username = {};
    core::SecretBytes password = {};
    /// The lease has expired by this time.
    BootClock::time_point endsAt = {};
};

/// Errors have the same meaning as those of Provider.
class DatabaseUserSource
{
public:
    DatabaseUserSource() = default;
    DatabaseUserSource(const DatabaseUserSource &) = delete;
    DatabaseUserSource &operator=(const DatabaseUserSource &) = delete;
    virtual ~DatabaseUserSource() = default;

    /// Creates a user with the target's role that ends by `end`, even if this agent is gone by
    /// then. `name` appears in its username. Every call can create another user, so never retry it
    /// within a claim. After an error, it has tried to revoke whatever it created. Unavailable
    /// means that it created nothing.
    [[nodiscard]] virtual core::Result<CreatedDatabaseUser>
    createUser(const Target &target, const QString &name, BootClock::time_point end,
               const std::stop_token &stop) = 0;

    /// Returns whether the store knows the lease. That includes an expired one whose user it hasn't
    /// dropped yet. Like `revokeLease`, returns InvalidValue for a lease from another mount. Also
    /// does so if the mount is not the `issuer`.
    [[nodiscard]] virtual core::Result<bool> hasLease(const QString &leaseId, const QString &issuer,
                                                      const std::stop_token &stop) = 0;
    /// Returns once the user is dropped. Also succeeds for a lease that the store doesn't know.
    [[nodiscard]] virtual WriteStep<void> revokeLease(const QString &leaseId,
                                                      const std::stop_token &stop) = 0;
};

/// Revokes a user that the server has not recorded, even if the job was stopped. Returns whether
/// that succeeded.
inline bool discardUser(DatabaseUserSource &source, const CreatedDatabaseUser &user)
{
    const auto revoked = source.revokeLease(user.leaseId, {});
    if (!revoked)
        process::logLine(
            process::LogLevel::Warning, u"sb.agent.job",
            u"Could not revoke an unused database user. It will expire on its own.",
            [&](auto &json) {
                json.field(u"username", user.username).field(u"error", revoked.error().message);
            });
    return revoked.has_value();
}

} // namespace sb::agent
