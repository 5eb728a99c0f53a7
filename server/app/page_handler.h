// The pages for browsers: the files of resources/web. They hold no data, so everybody gets them.
#pragma once

#include "server/platform/http/request.h"
#include "server/platform/http/response.h"

#include <QHash>

namespace sb::handlers {

class PageHandler
{
public:
    PageHandler();

    /// All pages are one document. Its script shows what the address names.
    [[nodiscard]] http::Response page(const http::Request &request) const;
    [[nodiscard]] core::Result<http::Response> file(const http::Request &request) const;

private:
    QByteArray m_document;
    QHash<QString, http::Response> m_files;
};

} // namespace sb::handlers
