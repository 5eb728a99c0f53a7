// A lock that only one session can hold, across all servers.
#pragma once

#include "server/platform/database/database.h"

#include <memory>

#include <QString>

namespace sb::storage {

/// Held by the calling thread's connection until this object is destroyed or the connection ends.
/// It only avoids duplicate work: the statements' own conditions are what protects the data.
class AdvisoryLock
{
public:
    /// Returns nullptr if another session holds the lock `name`. Throws StorageError.
    [[nodiscard]] static std::unique_ptr<AdvisoryLock> tryTake(const Database &database,
                                                               const QString &name);
    AdvisoryLock(const AdvisoryLock &) = delete;
    AdvisoryLock &operator=(const AdvisoryLock &) = delete;
    ~AdvisoryLock();

private:
    AdvisoryLock(const Database &database, QString name);

    const Database &m_database;
    QString m_name;
};

} // namespace sb::storage
