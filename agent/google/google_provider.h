// Google Secret Manager. Its versions are numbered, so the answer to a write tells whether another
// writer was faster.
#pragma once

#include "agent/google/google_settings.h"
#include "agent/providers/cloud_channel.h"
#include "agent/providers/cloud_provider.h"
#include "shared/codec/json_reader.h"

namespace sb::agent {

class GoogleProvider final : public CloudProvider
{
public:
    /// Makes no call. `random` must outlive this object.
    GoogleProvider(GoogleSettings settings, crypto::RandomSource &random);

    [[nodiscard]] core::Result<Settled>
    settle(const Target &target, const QString &version, const StoredSecret &now,
           const std::function<Holds(const StoredSecret &)> &holds,
           const std::stop_token &stop) override;
    /// Needs one more call for each secret. Retries each call while Google is unavailable.
    [[nodiscard]] core::Result<std::vector<ListedSecret>>
    list(const ListTarget &target, const std::stop_token &stop) override;
    /// Checks that Google accepts the login and serves the project. It needs no right for that.
    [[nodiscard]] core::Result<void> probe(const std::stop_token &stop) override;

private:
    enum class State { Disabled, Destroyed };

    struct Version
    {
        /// 0 if there is no version.
        qint64 number = 0;
        /// The error is PreconditionFailed if Google does not give out this version.
        core::Result<core::SecretBytes> bytes = {};
    };

    [[nodiscard]] core::Result<StoredSecret> readNewest(const Target &target,
                                                        const std::stop_token &stop) override;
    [[nodiscard]] core::Result<StoredSecret> readVersion(const Target &target,
                                                         const EarlierVersion &version,
                                                         const std::stop_token &stop) override;
    [[nodiscard]] WriteStep<Settled> addVersion(const Target &target, const StoredSecret &before,
                                                const core::SecretBytes &bytes,
                                                const std::stop_token &stop) override;

    /// `path` follows `…/secrets`, and is percent-encoded.
    [[nodiscard]] QUrl urlOf(const QString &path) const;
    /// Has the errors of googleRefusal().
    [[nodiscard]] core::Result<codec::JsonDocument> get(const QString &right, const QString &path,
                                                        const std::stop_token &stop);
    [[nodiscard]] core::Result<codec::JsonDocument>
    describe(const QString &name, const QString &version, const std::stop_token &stop);
    /// `version` is a number or `latest`.
    [[nodiscard]] core::Result<Version> access(const QString &name, const QString &version,
                                               const std::stop_token &stop);
    [[nodiscard]] core::Result<Version> newestOf(const QString &name, const std::stop_token &stop);
    /// For a version that Google does not give out. Fails with any other reason than its state.
    [[nodiscard]] core::Result<State> stateOf(const QString &name, const Version &version,
                                              const std::stop_token &stop);
    [[nodiscard]] core::Result<StoredSecret> contentOf(const Target &target,
                                                       const std::stop_token &stop);
    /// Fetches the creation time of `version.next` for checkUndoneVersion().
    [[nodiscard]] core::Result<QString> checkTimeOfNext(const QString &name,
                                                        const EarlierVersion &version,
                                                        const std::stop_token &stop);
    /// Adds a note if an alias names the version that the write has replaced.
    [[nodiscard]] Settled withAliases(const QString &name, Settled written,
                                      const std::stop_token &stop);
    /// Also succeeds if the secret exists.
    [[nodiscard]] core::Result<void> create(const Target &target, const std::stop_token &stop);
    /// Returns nullopt for a secret that is not to be reported.
    [[nodiscard]] core::Result<std::optional<ListedSecret>>
    withVersion(ListedSecret secret, const ListTarget &target, const std::stop_token &stop);

    const GoogleSettings m_settings;
    CloudChannel m_channel;
};

} // namespace sb::agent
