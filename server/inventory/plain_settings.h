// Plain settings: finds the keys that are plain, and keeps their values encrypted (invariant S1).
// Return a value only in a response to GET, because other responses are stored for replay.
//
// The functions that read take a constant number of queries, however many secrets they get. To skip
// them on a hot path, check storage::plain_values::isInUse first.
#pragma once

#include "server/inventory/plain_value_repository.h"
#include "shared/api/job.h"

namespace sb::services {

class FingerprintKey;

/// Returns the list that applies today to each place, in the same order. It comes from the workflow
/// for reads, and is empty for locked secrets and database users. Replaces the places' projects
/// and environments with those of the targets that cover them.
[[nodiscard]] std::vector<QStringList> plainKeysAt(storage::Transaction &tx,
                                                   std::vector<domain::ScopeTarget> &places);

class PlainSettings
{
public:
    explicit PlainSettings(const FingerprintKey &key) : m_key(key) {}

    /// Returns the secrets by the given IDs, and omits those that don't exist. Checks no
    /// permission: use domain::maySeeCurrentValues.
    [[nodiscard]] QHash<QUuid, domain::CurrentValues> load(storage::Transaction &tx,
                                                           const QSet<QUuid> &secretIds) const;
    /// Like load(), but only returns the keys that have a value.
    [[nodiscard]] QHash<QUuid, QStringList> shownKeys(storage::Transaction &tx,
                                                      const QSet<QUuid> &secretIds) const;

    /// Stores the listed values among those that the job's agent reported for `version`. Call this
    /// after the rest of the report was taken. Stores nothing if that was ignored as outdated.
    void takeReported(storage::Transaction &tx, const api::Job &job, const QString &version,
                      const domain::PlainValues &reported) const;
    /// Removes the stored values that may no longer be shown. Returns how many secrets had some.
    [[nodiscard]] int removeUnlisted(storage::Transaction &tx, const QSet<QUuid> &secretIds) const;

    /// Encrypts the new value in a change. The result can't be moved to another wrap.
    [[nodiscard]] QByteArray sealNewValue(const QUuid &wrapId, const api::PlainValue &value) const;
    /// Returns nullopt if `sealed` is empty or has been tampered with.
    [[nodiscard]] std::optional<api::PlainValue> openNewValue(const QUuid &wrapId,
                                                              const QByteArray &sealed) const;

private:
    [[nodiscard]] domain::PlainValues open(const storage::StoredValues &stored) const;
    void save(storage::Transaction &tx, const storage::StoredValues &stored,
              const domain::PlainValues &values) const;

    const FingerprintKey &m_key;
};

} // namespace sb::services
