// Interface of a store that creates temporary database users (docs/database-users.md).
#pragma once

#include "agent/providers/boot_clock.h"
#include "agent/providers/provider.h"
#include "shared/process/json_log.h"

namespace sb::agent {

struct CreatedDatabaseUser
{
    QString leaseId = {};
    /// Identifies the mount uniquely, even across Vault servers.
    QString issuer = {};
    QString username = {};
    core::SecretBytes password = {};
    /// The latest time at which the lease can expire.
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

    /// Creates a user with the target's role. The user expires by `end`, even if this agent is gone
    /// by then, and has `name` in its username. Every call can create another user, so never retry
    /// within a claim. Before returning an error, this function tries to revoke whatever it
    /// created. Unavailable means that nothing was created.
    [[nodiscard]] virtual core::Result<CreatedDatabaseUser>
    createUser(const Target &target, const QString &name, BootClock::time_point end,
               const std::stop_token &stop) = 0;

    /// Returns whether the store knows the lease, including an expired one whose user it hasn't
    /// dropped yet. Like `revokeLease`, returns InvalidValue for a lease from another mount. It
    /// also returns InvalidValue if the mount doesn't match `issuer`.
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
