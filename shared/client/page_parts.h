// Reassembles a page of a list that was too large for one response.
#pragma once

#include "shared/client/api_channel.h"

namespace sb::client {

/// Returns a callback for `call` that passes the response on to `callback`. If the server cut the
/// page short because of its size, the missing rows are first fetched and added to the body.
[[nodiscard]] HttpCallback joiningPageParts(const ApiChannel &channel, const ApiCall &call,
                                            QObject *context, HttpCallback callback);

/// Returns the cursor in `Link: </path?limit=2&cursor=…>; rel="next"`. Empty on the last page.
[[nodiscard]] QString nextCursorOf(const HttpResponse &response);

} // namespace sb::client
