// Key service: lists the keys that protect stored data, and re-encrypts it with the current key.
#pragma once

#include "server/maintenance/kms_rewrap.h"
#include "server/platform/http/request.h"
#include "server/platform/http/response.h"

namespace sb::handlers {

class KmsHandler
{
public:
    explicit KmsHandler(const services::KmsRewrap &rewrap) : m_rewrap(rewrap) {}

    [[nodiscard]] http::Response status(const http::Request &request) const;
    [[nodiscard]] http::Response rewrap(const http::Request &request) const;

private:
    const services::KmsRewrap &m_rewrap;
};

} // namespace sb::handlers
