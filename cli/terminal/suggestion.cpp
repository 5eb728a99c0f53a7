#include "cli/terminal/suggestion.h"

#include "cli/terminal/terminal_text.h"
#include "shared/core/nearest_word.h"

namespace sb::cli {

using namespace Qt::StringLiterals;

QString didYouMean(const QString &typed, const QStringList &known)
{
    const QString nearest = core::nearestWord(typed, known);
    return nearest.isEmpty() ? QString() : u" Did you mean “%1”?"_s.arg(terminalSafe(nearest));
}

} // namespace sb::cli
