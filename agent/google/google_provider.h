// Google Secret Manager. Versions are numbered, so the response to a write shows whether another
// writer got there first.
#pragma once

#include "agent/google/google_settings.h"
#include "agent/providers/cloud_channel.h"
#include "agent/providers/cloud_provider.h"
#include "shared/codec/json_reader.h"

namespace sb::agent {

class GoogleProvider final : public CloudProvider
{
public:
    /// Doesn't contact Google. `random` must outlive this object.
    GoogleProvider(GoogleSettings settings, crypto::RandomSource &random);

    [[nodiscard]] core::Result<Settled>
    settle(const Target &target, const QString &version, const StoredSecret &now,
           const std::function<Holds(const StoredSecret &)> &holds,
           const std::stop_token &stop) override;
    /// Lists secrets, which takes one extra call per secret to get its version. Retries each call
    /// while Google is unavailable.
    [[nodiscard]] core::Result<std::vector<ListedSecret>>
    list(const ListTarget &target, const std::stop_token &stop) override;
    /// Checks that Google accepts the login and serves the project. This needs no permissions.
    [[nodiscard]] core::Result<void> probe(const std::stop_token &stop) override;

private:
    enum class State { Disabled, Destroyed };

    struct Version
    {
        /// 0 if there is no version.
        qint64 number = 0;
        /// The value, or PreconditionFailed if Google refuses to return this version.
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

    /// Returns the API URL that has `path` after `…/secrets`. `path` must be percent-encoded.
    [[nodiscard]] QUrl urlOf(const QString &path) const;
    /// Sends a GET request. Errors come from googleRefusal().
    [[nodiscard]] core::Result<codec::JsonDocument> get(const QString &right, const QString &path,
                                                        const std::stop_token &stop);
    [[nodiscard]] core::Result<codec::JsonDocument>
    describe(const QString &name, const QString &version, const std::stop_token &stop);
    /// Fetches the value of a version. `version` is a number or `latest`.
    [[nodiscard]] core::Result<Version> access(const QString &name, const QString &version,
                                               const std::stop_token &stop);
    [[nodiscard]] core::Result<Version> newestOf(const QString &name, const std::stop_token &stop);
    /// Finds out why Google refuses to return a version. Fails if the version is neither disabled
    /// nor destroyed.
    [[nodiscard]] core::Result<State> stateOf(const QString &name, const Version &version,
                                              const std::stop_token &stop);
    /// Leaves the time unset after an error, because a read doesn't need permission to describe
    /// versions.
    void addCreationTime(const Target &target, StoredSecret &secret, const std::stop_token &stop);
    [[nodiscard]] core::Result<StoredSecret> contentOf(const Target &target,
                                                       const std::stop_token &stop);
    /// Fetches the creation time of `version.next` for checkUndoneVersion().
    [[nodiscard]] core::Result<QString> checkTimeOfNext(const QString &name,
                                                        const EarlierVersion &version,
                                                        const std::stop_token &stop);
    /// Adds a note if an alias still points to the version that the write replaced.
    [[nodiscard]] Settled withAliases(const QString &name, Settled written,
                                      const std::stop_token &stop);
    /// Creates the secret without a version. Also succeeds if it already exists.
    [[nodiscard]] core::Result<void> create(const Target &target, const std::stop_token &stop);
    /// Fills in the secret's latest version. Returns nullopt if the secret should be left out of
    /// the listing.
    [[nodiscard]] core::Result<std::optional<ListedSecret>>
    withVersion(ListedSecret secret, const ListTarget &target, const std::stop_token &stop);

    const GoogleSettings m_settings;
    CloudChannel m_channel;
};

} // namespace sb::agent
