// The submission steps that ask other people for values.
#pragma once

#include "server/platform/transactions/unit_of_work.h"
#include "server/requests/access_request.h"

namespace sb::services {

struct Submission;
struct SubmittedValue;

/// How this server can reach the people who are asked.
struct AskCapabilities
{
    bool hasMailServer = false;
    /// Empty if there is no page for a link to open.
    QString pagesUrl = {};
};

/// Returns InvalidValue at `pointer` if this server cannot create links.
[[nodiscard]] core::Result<void> checkHasLinks(const AskCapabilities &means,
                                               const QString &pointer);

class RequestAsks
{
public:
    explicit RequestAsks(AskCapabilities means) : m_capabilities(std::move(means)) {}

    /// Returns who is asked for each value, and who entered the values that a correction keeps.
    /// Call this only for a caller who may make the request, because the error reveals whether a
    /// user exists.
    [[nodiscard]] core::Result<api::AskedValues> resolve(storage::Transaction &tx,
                                                         const domain::AccessRequest &request,
                                                         const Submission &submission) const;
    /// Marks the stored request as waiting for its missing values, and notifies the colleagues.
    [[nodiscard]] std::vector<AuditEvent> open(storage::Transaction &tx,
                                               const domain::AccessRequest &request) const;

private:
    [[nodiscard]] core::Result<api::AskedValue> askedOf(storage::Transaction &tx,
                                                        const domain::AccessRequest &request,
                                                        const SubmittedValue &value) const;

    AskCapabilities m_capabilities;
};

} // namespace sb::services
