#include "cli/requests/watch/comparison_wait.h"

#include "cli/terminal/terminal_text.h"
#include "shared/client/inventory_api.h"
#include "shared/process/terminal.h"

#include <QDeadlineTimer>

namespace sb::cli {

using namespace std::chrono_literals;

namespace {

/// The server gives up on agents after two minutes, and explains why. This is only a fallback.
constexpr auto maxComparisonTime = 3min;

void replaceProgressLine(const QString &text)
{
    (void)process::writeToTerminal(process::errorOutput,
                                   QByteArray("\r\x1b[K" + terminalSafe(text).toUtf8()));
}

} // namespace

client::ApiResult<api::Comparison> awaitComparison(const Session &session,
                                                   const api::ComparisonInput &sides)
{
    const client::InventoryApi inventory(session.api());
    const auto started = session.tryCall(inventory.startComparison, sides);
    if (!started)
        return client::apiFailure(started);
    const bool showsProgress = process::isTerminal(process::errorOutput);
    const QDeadlineTimer deadline(maxComparisonTime);
    for (bool hasProgressLine = false;; hasProgressLine = showsProgress) {
        auto comparison =
            session.tryCall(inventory.comparison, sides, started->since, showsProgress ? 2s : 20s);
        if (!comparison || !comparison->isRefreshing || deadline.hasExpired()) {
            if (hasProgressLine)
                replaceProgressLine({});
            return comparison;
        }
        if (showsProgress)
            replaceProgressLine(comparison->progressText);
    }
}

} // namespace sb::cli
