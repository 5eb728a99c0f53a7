// Routes that ask to undo an executed change.
#pragma once

#include "server/platform/http/request.h"
#include "server/platform/http/response.h"
#include "server/requests/submit/request_undo.h"

namespace sb::handlers {

class RequestUndoHandler
{
public:
    /// Without `pagesUrl`, requests have no link.
    RequestUndoHandler(const services::RequestUndo &undo, QString pagesUrl)
        : m_undo(undo), m_pagesUrl(std::move(pagesUrl))
    {}

    [[nodiscard]] http::Response preview(const http::Request &request) const;
    [[nodiscard]] http::Response submit(const http::Request &request) const;

private:
    const services::RequestUndo &m_undo;
    QString m_pagesUrl;
};

} // namespace sb::handlers
