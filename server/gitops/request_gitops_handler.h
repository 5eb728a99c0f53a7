// Status of the ArgoCD applications that a patch affects (docs/gitops.md).
#pragma once

#include "server/gitops/gitops_status.h"
#include "server/platform/http/request.h"
#include "server/platform/http/response.h"

namespace sb::handlers {

class RequestGitopsHandler
{
public:
    explicit RequestGitopsHandler(const services::GitopsStatus &status) : m_status(status) {}

    [[nodiscard]] http::Response list(const http::Request &request) const;

private:
    const services::GitopsStatus &m_status;
};

} // namespace sb::handlers
