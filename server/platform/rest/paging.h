// Keyset pagination: `limit`, an opaque `cursor`, and a Link header for the next page.
#pragma once

#include "server/platform/common/key_page.h"
#include "server/platform/common/page.h"
#include "server/platform/http/request.h"
#include "server/platform/http/response.h"
#include "shared/codec/json_writer.h"

#include <optional>

namespace sb::handlers {

/// Largest value of `limit`.
inline constexpr int maxPageSize = 1000;

/// Returns 400 invalid_query for a limit outside 1–1,000 or an invalid cursor.
[[nodiscard]] core::Result<domain::PageRequest> pageRequestOf(const http::Request &request);

/// Same for a list that is sorted by keys of these kinds.
[[nodiscard]] core::Result<domain::KeyPageRequest>
keyPageRequestOf(const http::Request &request, const std::vector<domain::KeyKind> &kinds);

/// Adds `Link: <…>; rel="next"`, the same request with the next cursor. Adds nothing on the last
/// page.
void addNextLink(http::Response &response, const http::Request &request,
                 const std::optional<domain::PageCursor> &next);
void addNextLink(http::Response &response, const http::Request &request,
                 const std::optional<QStringList> &nextKeys);

/// Returns the page as a JSON array, with the link to the next page. `write(JsonWriter &, item)`
/// writes one item.
template <typename Page, typename Write>
[[nodiscard]] http::Response pageResponse(const http::Request &request, const Page &page,
                                          const Write &write)
{
    codec::JsonWriter json;
    json.beginArray();
    for (const auto &item : page.items)
        write(json, item);
    json.endArray();
    http::Response response = http::Response::json(json.take());
    addNextLink(response, request, page.next);
    return response;
}

} // namespace sb::handlers
