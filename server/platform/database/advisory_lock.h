// A lock that only one session can hold, across all servers.
#pragma once

#include "server/platform/database/database.h"

#include <memory>

#include <QString>

namespace sb::storage {

/// Held by the calling thread's connection until this object is destroyed or the connection ends.
/// The lock only avoids duplicate work. The data itself is protected by the conditions in the SQL
/// statements.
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
