#include "server/app/route_table.h"
#include "server/commands/commands.h"
#include "server/openapi/api_page.h"
#include "server/openapi/openapi_document.h"
#include "server/platform/crypto/local_kms.h"
#include "server/platform/database/embedded_migrations.h"

#include <QJsonDocument>

namespace sb::app {

namespace {

struct NoObserver final : services::CommitObserver
{
    void committed() override {}
};

/// Builds the document of a server with all features enabled. The services are constructed but
/// never called, so no database is needed.
QJsonObject wholeDocument()
{
    crypto::SystemRandom random;
    config::ServerConfig config;
    config.jwtSecret = random.bytes(32);
    config.wrapMasterKey = random.bytes(32);
    config.gitops.enabled = true;
    const storage::Database database({});
    const storage::Migrator migrator(database, storage::embeddedMigrations());
    const services::AuditLog auditLog;
    const services::UnitOfWork unitOfWork(database, auditLog);
    NoObserver observer;
    const auto kms = crypto::LocalKms::make(random.bytes(32), random);
    ServiceSet services({.config = config,
                         .database = database,
                         .migrator = migrator,
                         .kms = *kms.value(),
                         .random = random,
                         .unitOfWork = unitOfWork,
                         .auditLog = auditLog,
                         .observer = observer,
                         .metricsText = [] { return QByteArray(); }},
                        services::FingerprintKey(random.bytes(32)));
    handlers::Routes routes;
    addApiRoutes(routes, services);
    return openapi::openApiDocument(routes.table, openapi::embeddedDescription());
}

} // namespace

int runOpenApi(const CommandLine &line)
{
    const QJsonObject document = wholeDocument();
    const QByteArray text =
        line.asMarkdown ? openapi::apiPage(document) : QJsonDocument(document).toJson();
    print(QString::fromUtf8(text).trimmed());
    return exit_codes::done;
}

} // namespace sb::app
