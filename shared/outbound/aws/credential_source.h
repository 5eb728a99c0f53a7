// Finds AWS credentials in the same order as AWS's own tools: the environment, a profile's role,
// web identity, a profile's keys or credential process, the container, and instance metadata.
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

    /// Returns the credentials, renewing them when they are within five minutes of expiring. The
    /// old ones stay in use while renewal is failing or running in another thread.
    /// Fails with Unavailable if there are no credentials by the deadline `until`. The message
    /// names the source that failed. Thread-safe.
    [[nodiscard]] core::Result<Credentials> get(Clock::time_point until);
    /// Call this after AWS has rejected credentials. Returns true if the source has different ones,
    /// which get() will then return.
    [[nodiscard]] bool replace(const Credentials &refused, Clock::time_point until);

private:
    /// Returns the cached credentials if they will stay valid for at least `goodFor`.
    [[nodiscard]] std::optional<Credentials> kept(std::chrono::seconds goodFor) const;
    void keep(Credentials credentials);
    /// Like find(), but all errors become Unavailable, and the origin is logged when it changes.
    /// The caller must hold m_fetching.
    [[nodiscard]] core::Result<Credentials> fetch(Clock::time_point until);
    /// Tries each source in turn. Sets `origin` to a description of where the credentials came
    /// from.
    [[nodiscard]] core::Result<Credentials> find(Clock::time_point until, QString &origin) const;
    /// Returns the credentials of the container or of the instance metadata service.
    [[nodiscard]] core::Result<Credentials> ofContainerOrMachine(Clock::time_point until) const;

    /// What ofWebIdentity() needs to exchange a web identity token for a role's credentials.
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
    /// Returns a profile's credentials. Fails with NotFound if the profile doesn't exist or has
    /// none. `depth` is the length of the `source_profile` chain so far.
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
