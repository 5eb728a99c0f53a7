#include "server/platform/rest/claimed_identity.h"

#include "shared/core/uuid_text.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;

core::Result<void> checkClaimedIdentity(const domain::Caller &caller,
                                        const std::optional<QString> &claimed,
                                        const QString &pointer)
{
    if (!claimed || core::uuidFromText(*claimed) == caller.id)
        return {};
    return core::failure(core::ErrorCode::IdentityMismatch, u"must be your own ID or omitted"_s,
                         pointer);
}

} // namespace sb::handlers
