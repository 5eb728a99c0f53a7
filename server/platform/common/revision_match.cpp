#include "server/platform/common/revision_match.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace sb::domain {

core::Result<void> checkRevision(const RevisionMatch &match, qint64 revision)
{
    if (!match.wanted || std::ranges::contains(*match.wanted, revision))
        return {};
    return core::failure(core::ErrorCode::PreconditionFailed,
                         u"This object has changed since you fetched it. Fetch it again and "
                         u"reapply your change. Its ETag is now \"%1\"."_s.arg(revision));
}

} // namespace sb::domain
