// The steps by which a submission asks others for values.
#pragma once

#include "server/platform/transactions/unit_of_work.h"
#include "server/requests/access_request.h"

namespace sb::services {

struct Submission;
struct SubmittedValue;

/// How this server reaches those who are asked.
struct AskCapabilities
{
    bool hasMailServer = false;
    /// Empty: there is no page that a link could open.
    QString pagesUrl = {};
};

/// Returns InvalidValue at `pointer` if this server cannot make links.
[[nodiscard]] core::Result<void> checkHasLinks(const AskCapabilities &means,
                                               const QString &pointer);

class RequestAsks
{
public:
    explicit RequestAsks(AskCapabilities means) : m_means(std::move(means)) {}

    /// Returns who is asked, and who has entered the values that a correction keeps. Call it only
    /// for a caller who may make the request, because its error tells whether a user exists.
    [[nodiscard]] core::Result<api::AskedValues> resolve(storage::Transaction &tx,
                                                         const domain::AccessRequest &request,
                                                         const Submission &submission) const;
    /// Lets the stored request wait for its missing values, and tells the colleagues.
    [[nodiscard]] std::vector<AuditEvent> open(storage::Transaction &tx,
                                               const domain::AccessRequest &request) const;

private:
    [[nodiscard]] core::Result<api::AskedValue> askedOf(storage::Transaction &tx,
                                                        const domain::AccessRequest &request,
                                                        const SubmittedValue &value) const;

    AskCapabilities m_means;
};

} // namespace sb::services
