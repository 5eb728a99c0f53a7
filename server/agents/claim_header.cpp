#include "server/agents/claim_header.h"

#include "shared/core/uuid_text.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;

core::Result<std::optional<QUuid>> claimIdOf(const http::Request &request)
{
    const auto text = request.header("x-claim-id");
    if (!text)
        return std::optional<QUuid>();
    const auto id = core::uuidFromText(QString::fromLatin1(*text));
    if (!id)
        return core::failure(core::ErrorCode::InvalidHeader, u"must be a UUID"_s, u"X-Claim-Id"_s);
    return id;
}

core::Result<QUuid> requiredClaimIdOf(const http::Request &request)
{
    const auto id = claimIdOf(request);
    if (!id)
        return core::failure(id);
    if (!*id)
        return core::failure(core::ErrorCode::InvalidHeader, u"is required"_s, u"X-Claim-Id"_s);
    return **id;
}

} // namespace sb::handlers
