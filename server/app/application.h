// The running server. This class creates and connects all its components. Most tests include this
// header, so it avoids including any service headers.
#pragma once

#include "server/config/server_config.h"
#include "server/platform/http/route.h"
#include "shared/core/result.h"

#include <memory>

#include <QObject>

namespace sb::services {
class UserService;
} // namespace sb::services

namespace sb::app {

class Application : public QObject
{
    Q_OBJECT

public:
    /// `config` must be complete and valid. `config.databaseUrl` must use the server's own role.
    explicit Application(config::ServerConfig config);
    ~Application() override;

    /// Checks schema and keys, creates the first administrator if one is configured, listens, and
    /// starts the sweepers. Returns an error for the operator when the server cannot start. Throws
    /// StorageError when the database is unavailable.
    [[nodiscard]] core::Result<void> start();
    /// Returns a URL such as `http://127.0.0.1:8080`. Only valid after start().
    [[nodiscard]] QString url() const;

    [[nodiscard]] const services::UserService &users() const;

    /// Only valid after start(). Used by tests that visit every route.
    [[nodiscard]] const http::RouteTable &routes() const;

    /// Starts the shutdown. /readyz reports not ready for SB_DRAIN_DELAY. Then the listener closes,
    /// and running requests have API_SHUTDOWN_GRACE to finish. A second call skips the delay.
    void stop();

    /// Reads the certificate and key files again, if TLS is configured.
    void reloadTls();

Q_SIGNALS:
    void stopped();

private:
    class Parts;
    std::unique_ptr<Parts> m_parts;
};

} // namespace sb::app
