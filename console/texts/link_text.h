// Finds URLs in text written by other users.
#pragma once

#include <vector>

#include <QUrl>

namespace sb::console {

struct TextLink
{
    qsizetype from = 0;
    qsizetype size = 0;
    QUrl url = {};
};

/// Returns the http and https URLs in the text. Skips those that could be misleading: with a
/// username, with hidden characters, or with a host that isn't plain ASCII.
[[nodiscard]] std::vector<TextLink> linksIn(const QString &text);

} // namespace sb::console
