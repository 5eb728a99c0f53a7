#include "cli/core/old_server.h"

#include "shared/contract/routes.h"

namespace sb::cli {

using namespace Qt::StringLiterals;

bool isOldServer(Session &session)
{
    // Every server has a workflow.
    const auto workflows = session.tryGet(contract::pathOf(contract::routes::workflows));
    return workflows && workflows->value[0][u"remind_after_seconds"].isUndefined();
}

void requireNewServer(Session &session, const QString &feature)
{
    if (isOldServer(session))
        stop(u"This server is too old for %1. Upgrade it."_s.arg(feature), exit_codes::refused);
}

void requireNewRequest(const QJsonObject &request, const QString &refusal)
{
    if (!request.contains("comment_count"_L1))
        stop(refusal, exit_codes::refused);
}

} // namespace sb::cli
