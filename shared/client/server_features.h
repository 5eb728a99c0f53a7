// Handles servers that are older than the client.
//
// Every server rejects unknown paths, members and query parameters instead of ignoring them, so a
// client can simply make its call. Only if a rejection concerns a newer feature does the client
// fetch the server's version, in order to show the user the real reason.
#pragma once

#include "shared/client/api_channel.h"

#include <functional>
#include <memory>
#include <optional>

#include <QVersionNumber>

namespace sb::client {

/// The server's version is fetched once, and copies of this object share it.
class ServerFeatures
{
public:
    explicit ServerFeatures(ApiChannel channel) : m_channel(std::move(channel)) {}

    /// Checks for a feature, for clients that need to know before making a call. `name` is a route,
    /// a member's JSON pointer or a query parameter. The callback gets false only if the server is
    /// known to lack the feature. It runs immediately if every server has the feature.
    void has(const QString &name, QObject *context, std::function<void(bool)> callback) const;

    /// Returns a callback for `call` that forwards each result to `callback`. If the server
    /// rejected the call because it lacks a feature, the error is rewritten to explain that.
    [[nodiscard]] HttpCallback explaining(const ApiCall &call, QObject *context,
                                          HttpCallback callback) const;

private:
    /// The version is null if the server doesn't report it.
    void fetchVersion(QObject *context, std::function<void(const QVersionNumber &)> callback) const;

    ApiChannel m_channel;
    std::shared_ptr<std::optional<QVersionNumber>> m_version =
        std::make_shared<std::optional<QVersionNumber>>();
};

/// Returns e.g. `This server is too old to support comments. Upgrade it to version 0.3.0 or later.`
/// `name` is as in ServerFeatures::has. Empty if every server has the feature.
[[nodiscard]] QString missingFeatureText(const QString &name);

/// True if the error is a missing-feature error from ServerFeatures::explaining. Its status is
/// still the one that the server sent.
[[nodiscard]] bool isMissingFeature(const ApiError &error);

} // namespace sb::client
