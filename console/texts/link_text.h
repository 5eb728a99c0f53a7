// Web addresses in texts of other users.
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

/// Returns the http and https addresses of the text. Leaves out those that may lead elsewhere than
/// they seem to: with a user name, with hidden characters, or with a host that is not plain ASCII.
[[nodiscard]] std::vector<TextLink> linksIn(const QString &text);

} // namespace sb::console
