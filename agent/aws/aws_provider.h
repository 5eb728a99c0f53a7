// AWS Secrets Manager. A write adds a new version next to the current one and then makes it
// current, unless another writer got there first.
#pragma once

#include "agent/aws/aws_value.h"
#include "agent/providers/provider.h"
#include "shared/crypto/random_source.h"
#include "shared/outbound/aws/json_client.h"

#include <map>
#include <mutex>

namespace sb::agent {

class AwsProvider final : public Provider
{
public:
    /// Doesn't contact AWS. `random` must outlive this object.
    AwsProvider(aws::Settings settings, crypto::RandomSource &random);

    /// Reads the current version. A secret that isn't a JSON object has the single key `value`. A
    /// secret that is marked for deletion is reported as missing.
    [[nodiscard]] core::Result<StoredSecret> read(const Target &target,
                                                  const std::stop_token &stop) override;
    [[nodiscard]] core::Result<StoredSecret> readEarlier(const Target &target,
                                                         const EarlierVersion &version,
                                                         const std::stop_token &stop) override;
    [[nodiscard]] core::Result<void> checkOnlyValue(const StoredSecret &before, const QString &key,
                                                    const core::SecretBytes &value) const override;
    /// Compares the version using metadata only. Unlike a read, this doesn't update the secret's
    /// LastAccessedDate.
    [[nodiscard]] core::Result<bool> isAtVersion(const Target &target, const QString &version,
                                                 const std::stop_token &stop) override;
    [[nodiscard]] QString noteOnValue(const StoredSecret &secret, const QString &key,
                                      const core::SecretBytes &value) const override;
    [[nodiscard]] std::optional<Outline> outlineOf(const Target &target, const StoredSecret &before,
                                                   const core::SecretBytes &content) const override;
    [[nodiscard]] WriteResult write(const Target &target, const StoredSecret &before,
                                    const core::SecretBytes &content,
                                    const std::stop_token &stop) override;
    /// Marks the secret for deletion in 30 days.
    [[nodiscard]] WriteStep<void> remove(const Target &target, const StoredSecret &before,
                                         const std::stop_token &stop) override;
    [[nodiscard]] WriteStep<void> restore(const Target &target, const StoredSecret &deleted,
                                          const std::stop_token &stop) override;
    [[nodiscard]] core::Result<Settled>
    settle(const Target &target, const QString &version, const StoredSecret &now,
           const std::function<Holds(const StoredSecret &)> &holds,
           const std::stop_token &stop) override;
    /// Lists secrets, with their tags as labels. Asks AWS to filter by the target's name prefix and
    /// tags. Retries each page while AWS is unavailable.
    [[nodiscard]] core::Result<std::vector<ListedSecret>>
    list(const ListTarget &target, const std::stop_token &stop) override;
    /// Checks that AWS accepts the credentials. This needs no permissions.
    [[nodiscard]] core::Result<void> probe(const std::stop_token &stop) override;

private:
    /// Metadata of a secret, without its value.
    struct Facts
    {
        /// Versions with the labels AWSCURRENT and AWSPREVIOUS. Empty if no version has the label.
        QString current = {};
        QString previous = {};
        /// Latest version that an agent wrote, current or not.
        QString own = {};
        QJsonObject tags = {};
        /// AWS service that manages the secret, such as `rds`.
        QString owner = {};
        /// Region that accepts changes. Other regions have replicas.
        QString primaryRegion = {};
        bool hasReplicas = false;
        bool isDeleted = false;
        /// True if a version has the AWSPENDING label, which rotations use.
        bool isPending = false;
    };

    /// A new version.
    struct Draft
    {
        QString id = {};
        AwsValue value = {};
    };

    [[nodiscard]] core::Result<codec::JsonDocument>
    call(const QByteArray &operation, QByteArray body, const std::stop_token &stop,
         std::chrono::milliseconds timeout = std::chrono::seconds(15));
    /// Makes a call that modifies the secret, provided that the claim is still valid.
    [[nodiscard]] WriteStep<void> change(const Target &target, const QByteArray &operation,
                                         QByteArray body, const std::stop_token &stop);
    /// Returns the secret's metadata. Fails with NotFound if the secret doesn't exist.
    [[nodiscard]] core::Result<Facts> describe(const QString &name, const std::stop_token &stop);
    /// Checks that the job may change the secret. Returns the version that this job has already
    /// written, or an empty string if there is none.
    [[nodiscard]] WriteStep<QString> checkFacts(const Target &target, const Facts &facts) const;
    [[nodiscard]] core::Result<void> create(const QString &name, const Draft &draft,
                                            const std::stop_token &stop);
    /// Makes the draft current in place of `version`, which is empty for a secret without a value.
    [[nodiscard]] WriteResult replace(const Target &target, const Draft &draft,
                                      const QString &version, const std::stop_token &stop);
    /// Adds the draft as a non-current version. If the job has generated values and an earlier
    /// claim already added the draft, that draft is kept.
    [[nodiscard]] core::Result<void> stage(const Target &target, const Draft &draft,
                                           const std::stop_token &stop);
    /// Makes the draft current. Fails with Conflict if `before` is no longer the current version.
    [[nodiscard]] core::Result<void> promote(const QString &name, const QString &draft,
                                             const QString &before, const std::stop_token &stop);
    /// Removes the agent's label from a version that never became current, so that AWS eventually
    /// deletes it.
    void abandon(const QString &name, const QString &draft);
    /// Returns when the secret's version was created, or nullopt if the agent lacks permission to
    /// ask.
    [[nodiscard]] core::Result<std::optional<core::Timestamp>>
    askCreationOf(const ListedSecret &secret, const std::stop_token &stop);
    /// Fills in when each secret's current version was created, asking AWS once per version. A
    /// listing only has the time of the last change, which tagging updates too.
    void addVersionTimes(std::vector<ListedSecret> &listed, const std::stop_token &stop);

    const QString m_region;
    crypto::RandomSource &m_random;
    aws::JsonClient m_aws;
    std::mutex m_mutex;
    /// Cache of each secret's version in the last listing, with the result of `askCreationOf`.
    std::map<QString, std::pair<QString, std::optional<core::Timestamp>>> m_listed;
};

} // namespace sb::agent
