#include "server/platform/transactions/dry_run.h"

#include "server/platform/database/transaction.h"

namespace sb::services {

using namespace Qt::StringLiterals;

namespace {

constexpr int dryRunAttempts = 3;

} // namespace

core::Result<void> DryRun::perform(const domain::CallContext &call,
                                   const std::function<void()> &work) const
{
    const Slot place = m_places.take(call.actor.id);
    if (!place)
        return core::failure(core::Error{.code = core::ErrorCode::Unavailable,
                                         .message = u"Another dry run is in progress. Try again."_s,
                                         .retryAfterSeconds = 1});
    for (int attempt = 1;; ++attempt) {
        try {
            // Rolled back by its destructor, because nothing commits it.
            storage::EnclosingTransaction whole(m_database.connection());
            work();
            m_auditLog.forget();
            return {};
        } catch (const storage::StorageError &error) {
            m_auditLog.forget();
            if (!error.isRetryable() || attempt == dryRunAttempts)
                throw;
        }
    }
}

} // namespace sb::services
