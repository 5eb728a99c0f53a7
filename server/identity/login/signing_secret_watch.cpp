#include "server/identity/login/signing_secret_watch.h"

#include <QLoggingCategory>

namespace sb::sweepers {

namespace {
Q_LOGGING_CATEGORY(secretsLog, "sb.secrets")
} // namespace

Swept SigningSecretWatch::sweep()
{
    const auto isAnother = m_unitOfWork.write(
        systemCall(), [&](storage::Transaction &tx) -> core::Result<services::Unaudited<bool>> {
            storage::signing_secrets::use(tx, m_secrets.current, m_isStart);
            return services::Unaudited<bool>{
                .why = services::AuditExemption::LastSeen,
                .value = storage::signing_secrets::isAnotherInUse(tx, m_secrets)};
        });
    m_isStart = false;
    if (!isAnother.value_or(false))
        return {};
    qCWarning(secretsLog,
              "Another server using this database has a different SB_JWT_SECRET, so a login on one "
              "server is not valid on the other. Set the same value on all servers. During a "
              "rotation, each server also needs the other value as SB_JWT_SECRET_PREVIOUS.");
    return {.changed = 1};
}

} // namespace sb::sweepers
