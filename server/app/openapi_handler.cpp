#include "server/app/openapi_handler.h"

#include "shared/crypto/sha256.h"

namespace sb::handlers {

void OpenApiHandler::publish(std::function<QByteArray()> write)
{
    m_answer = std::async(std::launch::deferred, [write = std::move(write)] {
        http::Response response = http::Response::json(write());
        // All servers of one version return the same tag.
        response.headers.emplace_back("ETag",
                                      '"' + crypto::sha256(response.body).toHex().first(32) + '"');
        return response;
    });
}

http::Response OpenApiHandler::get(const http::Request &) const
{
    return m_answer.get();
}

} // namespace sb::handlers
