// The URLs of chat and webhook channels. Anyone who knows one can post to it, so plans and files
// show only its host: `slack:https://hooks.slack.com/…`.
#pragma once

#include <QJsonObject>
#include <QStringList>

namespace sb::cli {

/// Returns the object with all channel URLs in it shortened, as the server shows them to callers
/// who may not edit them. The object may be a whole file or any part of one.
[[nodiscard]] QJsonObject withShortenedUrls(QJsonObject object);

/// Returns whether this workflow or watch has a shortened URL. A real stored URL can't be mistaken
/// for one.
[[nodiscard]] bool hasShortenedUrl(const QJsonObject &object);

/// Like hasShortenedUrl, for a whole file or any part of one.
[[nodiscard]] bool containsShortenedUrl(const QJsonValue &part);

/// Replaces the shortened URLs in `wanted` (a workflow or watch) with the stored URLs that they
/// stand for. These are the stored URLs of the same kind and host that `wanted` doesn't list in
/// full. Returns an error for each kind and host with a different number of shortened and stored
/// URLs, because it's then unclear which channels are meant.
[[nodiscard]] QStringList restoreUrls(QJsonObject &wanted, const QJsonObject &stored);

} // namespace sb::cli
