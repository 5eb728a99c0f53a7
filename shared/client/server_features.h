// What a client does if the server is older than the client.
//
// Every server refuses the paths, members and query parameters that it does not know, so it never
// ignores one. A client therefore just makes its call. Only after a refusal that concerns a newer
// feature does it ask the server for its version, to tell the user the real reason.
#pragma once

#include "shared/client/api_channel.h"

#include <functional>
#include <memory>
#include <optional>

#include <QVersionNumber>

namespace sb::client {

/// Copies share the version, which is fetched once.
class ServerFeatures
{
public:
    explicit ServerFeatures(ApiChannel channel) : m_channel(std::move(channel)) {}

    /// For a client that must know before its call. `name` is a route, the JSON pointer of a member
    /// or a query parameter. The callback gets false only if the server is known to lack it. For a
    /// name that every server has, it runs at once.
    void has(const QString &name, QObject *context, std::function<void(bool)> callback) const;

    /// Returns a callback for `call` that passes each result on to `callback`. If the server has
    /// refused the call because it lacks a feature, the error says that.
    [[nodiscard]] HttpCallback explaining(const ApiCall &call, QObject *context,
                                          HttpCallback callback) const;

private:
    /// The version is null if the server does not tell it.
    void fetchVersion(QObject *context, std::function<void(const QVersionNumber &)> callback) const;

    ApiChannel m_channel;
    std::shared_ptr<std::optional<QVersionNumber>> m_version =
        std::make_shared<std::optional<QVersionNumber>>();
};

/// Returns `This server is too old for comments. Upgrade it to version 0.3.0 or later.` `name` is
/// as for ServerFeatures::has. Empty if every server has it.
[[nodiscard]] QString missingFeatureText(const QString &name);

/// True if the error has that text. Its status is still that of the server's refusal.
[[nodiscard]] bool isMissingFeature(const ApiError &error);

} // namespace sb::client
