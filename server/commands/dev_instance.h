// Data directory of `sb-server dev`: a private PostgreSQL, the keys, and the passwords of the
// seeded users.
#pragma once

#include "server/commands/private_cluster.h"
#include "server/config/server_config.h"
#include "server/identity/users/user_service.h"
#include "shared/crypto/random_source.h"

#include <memory>
#include <optional>
#include <vector>

#include <QLockFile>

namespace sb::app {

struct SeededUser
{
    QUuid id = {};
    QString email = {};
    QString role = {};
    /// Empty when the user has changed the password.
    QString password = {};
    bool isNew = false;
};

struct ReadyFile
{
    QString url = {};
    QString databaseUrl = {};
    std::vector<SeededUser> users = {};
};

class DevInstance
{
public:
    explicit DevInstance(const QString &directory);

    /// Creates the directory with access for this user only, and locks it against other servers.
    [[nodiscard]] core::Result<void> open();
    /// Creates the JWT secret and the master key on the first run. Keys from the environment take
    /// precedence.
    [[nodiscard]] core::Result<void> provideKeys(config::ServerConfig &config);
    /// Starts and migrates the private cluster. Returns the database URL for the server's role.
    /// Throws ClusterError and StorageError.
    [[nodiscard]] QString startDatabase();
    /// Creates one user for each of the roles admin, approver and developer on the first run. A
    /// non-empty `password` applies to all of them. Returns the seeded users that still have their
    /// original email address.
    [[nodiscard]] core::Result<std::vector<SeededUser>>
    seedUsers(const services::UserService &users, const core::SecretBytes &password);

private:
    [[nodiscard]] core::Result<core::SecretBytes> keyFile(const QString &name);
    [[nodiscard]] QString passwordPath(const QString &role) const;
    [[nodiscard]] core::Result<core::SecretBytes> passwordFile(const QString &role,
                                                               const core::SecretBytes &wanted);
    [[nodiscard]] core::Result<std::optional<SeededUser>>
    seedUser(const services::UserService &users, const QString &role,
             const core::SecretBytes &wanted, bool isNewDatabase);

    QString m_directory;
    crypto::SystemRandom m_random;
    QLockFile m_lock;
    std::unique_ptr<cluster::PrivateCluster> m_cluster;
};

/// Writes `{"url","database_url","version","users":[{"id","email","role","password"}]}` atomically,
/// with mode 0600.
[[nodiscard]] core::Result<void> writeReadyFile(const QString &path, const ReadyFile &content);

} // namespace sb::app
