// Number of statements that PostgreSQL rejected because its disk was full.
#pragma once

#include <atomic>

#include <QtGlobal>

namespace sb::storage {

/// Counted for this process since it started.
inline std::atomic<quint64> fullDiskRefusals = 0;

} // namespace sb::storage
