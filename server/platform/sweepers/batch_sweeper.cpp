#include "server/platform/sweepers/batch_sweeper.h"

namespace sb::sweepers {

namespace {
constexpr int batch = 100;
} // namespace

Swept BatchSweeper::sweep()
{
    const int done = m_work(systemCall(), batch);
    return {.changed = done, .more = done == batch};
}

} // namespace sb::sweepers
