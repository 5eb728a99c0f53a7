// Finds AWS credentials in the same order as AWS's own tools: environment, role of a profile, web
// identity, keys or program of a profile, container, instance metadata.
#pragma once

#include "shared/core/result.h"
#include "shared/outbound/aws/profiles.h"
#include "shared/outbound/aws/settings.h"
#include "shared/outbound/aws/signature.h"
#include "shared/outbound/https_client.h"

#include <chrono>
#include <mutex>
#include <optional>

namespace sb::aws {

class CredentialSource
{
public:
    /// Both references must outlive this object.
    CredentialSource(const Settings &settings, const outbound::HttpsClient &client)
        : m_settings(settings), m_client(client)
    {}

    using Clock = std::chrono::steady_clock;

    /// Returns the credentials. Renews them from five minutes before they expire. The old ones stay
    /// in use while renewal fails or runs in another thread.
    /// Fails with Unavailable if there are none by `until`. The message names the source that
    /// failed. Thread-safe.
    [[nodiscard]] core::Result<Credentials> get(Clock::time_point until);
    /// For credentials that AWS rejected. Returns true if the source now has different ones, which
    /// get() then returns.
    [[nodiscard]] bool replace(const Credentials &refused, Clock::time_point until);

private:
    /// Returns the cached credentials if they stay valid for `goodFor`.
    [[nodiscard]] std::optional<Credentials> kept(std::chrono::seconds goodFor) const;
    void keep(Credentials credentials);
    /// Like find(), but fails only with Unavailable, and logs a new origin. Requires m_fetching.
    [[nodiscard]] core::Result<Credentials> fetch(Clock::time_point until);
    /// Sets `origin` to where the credentials come from, in words.
    [[nodiscard]] core::Result<Credentials> find(Clock::time_point until, QString &origin) const;
    /// Returns the credentials of the container or of the instance metadata service.
    [[nodiscard]] core::Result<Credentials> ofSurroundings(Clock::time_point until) const;

    /// Returns the credentials of a role for the token of a web identity.
    struct WebIdentity
    {
        QString tokenFile = {};
        QString roleArn = {};
        QString sessionName = {};
    };

    [[nodiscard]] core::Result<Credentials> ofWebIdentity(const WebIdentity &identity,
                                                          Clock::time_point until) const;
    [[nodiscard]] core::Result<Credentials> ofContainer(Clock::time_point until) const;
    [[nodiscard]] core::Result<Profile> profile(const QString &name) const;
    /// Fails with NotFound if there is no such profile or if it has no credentials. `depth` counts
    /// the profiles that refer to each other.
    [[nodiscard]] core::Result<Credentials> ofProfile(const QString &name, const Profile &profile,
                                                      Clock::time_point until, int depth = 1) const;
    /// Assumes the profile's role with the credentials of its source.
    [[nodiscard]] core::Result<Credentials> ofRole(const QString &name, const Profile &profile,
                                                   Clock::time_point until, int depth) const;
    [[nodiscard]] outbound::HttpsRequest stsRequest(Clock::time_point until) const;
    [[nodiscard]] core::Result<Credentials> ofMachine(Clock::time_point until) const;

    const Settings &m_settings;
    const outbound::HttpsClient &m_client;
    /// Held while credentials are fetched. Callers with valid credentials do not wait for it.
    std::timed_mutex m_fetching;
    /// The next renewal after a failed one starts no earlier than this. Guarded by m_fetching.
    Clock::time_point m_restUntil;
    /// The origin that was logged last. Guarded by m_fetching.
    QString m_origin;
    /// Guards m_kept. Never held during a network call.
    mutable std::mutex m_mutex;
    std::optional<Credentials> m_kept;
};

} // namespace sb::aws
