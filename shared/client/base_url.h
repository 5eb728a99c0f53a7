#pragma once

#include <QString>
#include <QUrl>

namespace sb::client {

/// Returns the URL percent-encoded, without query, fragment or trailing slashes, so that a path can
/// be appended. QUrl::StripTrailingSlash isn't enough, because it keeps the root path's slash since
/// Qt 6.8.
[[nodiscard]] QString baseOf(const QUrl &url);

} // namespace sb::client
