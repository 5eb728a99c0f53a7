#pragma once

#include "server/platform/http/request.h"
#include "server/platform/http/response.h"
#include "server/requests/decide/request_comments.h"

namespace sb::handlers {

class RequestCommentHandler
{
public:
    /// `comments` must outlive the handler.
    explicit RequestCommentHandler(const services::RequestComments &comments) : m_comments(comments)
    {}

    [[nodiscard]] http::Response add(const http::Request &request) const;
    [[nodiscard]] http::Response list(const http::Request &request) const;
    [[nodiscard]] http::Response redact(const http::Request &request) const;

private:
    const services::RequestComments &m_comments;
};

} // namespace sb::handlers
