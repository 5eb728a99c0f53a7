#pragma once

#include "server/platform/http/request.h"
#include "server/platform/http/response.h"
#include "server/requests/decide/request_decision.h"
#include "server/requests/query/request_explanation.h"
#include "server/requests/query/request_query.h"
#include "server/requests/query/request_timeline.h"
#include "server/requests/submit/request_submission.h"

namespace sb::handlers {

/// Services that the handler calls. All must outlive it.
struct RequestServices
{
    const services::RequestSubmission &submission;
    const services::RequestQuery &query;
    const services::RequestDecision &decision;
    const services::RequestExplainer &explainer;
    const services::RequestTimeline &timeline;
};

class RequestHandler
{
public:
    /// Without `pagesUrl`, requests have no link.
    explicit RequestHandler(const RequestServices &services, QString pagesUrl = {})
        : m_services(services), m_pagesUrl(std::move(pagesUrl))
    {}

    [[nodiscard]] http::Response submitPatch(const http::Request &request) const;
    [[nodiscard]] http::Response submitRead(const http::Request &request) const;
    [[nodiscard]] http::Response list(const http::Request &request) const;
    [[nodiscard]] http::Response get(const http::Request &request) const;
    [[nodiscard]] http::Response approve(const http::Request &request) const;
    [[nodiscard]] http::Response reject(const http::Request &request) const;
    [[nodiscard]] http::Response decline(const http::Request &request) const;
    [[nodiscard]] http::Response cancel(const http::Request &request) const;
    [[nodiscard]] http::Response explain(const http::Request &request) const;
    [[nodiscard]] http::Response timeline(const http::Request &request) const;

private:
    [[nodiscard]] http::Response submit(const http::Request &request,
                                        domain::RequestType type) const;
    /// Only GET of one request returns the approvals.
    [[nodiscard]] http::Response answerWithoutApprovals(domain::AccessRequest request,
                                                        int status = 200) const;

    RequestServices m_services;
    QString m_pagesUrl;
};

} // namespace sb::handlers
