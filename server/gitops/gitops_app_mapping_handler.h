// Mappings from secrets to the ArgoCD applications that use them (docs/gitops.md).
#pragma once

#include "server/gitops/gitops_mapping_admin.h"
#include "server/platform/http/request.h"
#include "server/platform/http/response.h"

namespace sb::handlers {

class GitopsAppMappingHandler
{
public:
    explicit GitopsAppMappingHandler(const services::GitopsMappingAdmin &mappings)
        : m_mappings(mappings)
    {}

    [[nodiscard]] http::Response create(const http::Request &request) const;
    [[nodiscard]] http::Response list(const http::Request &request) const;
    [[nodiscard]] http::Response remove(const http::Request &request) const;

private:
    const services::GitopsMappingAdmin &m_mappings;
};

} // namespace sb::handlers
