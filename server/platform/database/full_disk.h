// Number of statements that PostgreSQL rejected because its disk was full.
#pragma once

#include <atomic>

#include <QtGlobal>

namespace sb::storage {

/// For this process, since its start.
inline std::atomic<quint64> fullDiskRefusals = 0;

} // namespace sb::storage
