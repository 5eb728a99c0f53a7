#include "shared/core/nearest_word.h"

#include <algorithm>
#include <vector>

namespace sb::core {

qsizetype editDistance(const QString &left, const QString &right)
{
    const auto width = static_cast<std::size_t>(right.size()) + 1;
    std::vector<qsizetype> beforeLast(width);
    std::vector<qsizetype> last(width);
    std::vector<qsizetype> row(width);
    for (std::size_t at = 0; at < width; ++at)
        row[at] = static_cast<qsizetype>(at);
    for (qsizetype l = 1; l <= left.size(); ++l) {
        std::swap(beforeLast, last);
        std::swap(last, row);
        row[0] = l;
        for (qsizetype r = 1; r <= right.size(); ++r) {
            const auto at = static_cast<std::size_t>(r);
            const bool isSame = left[l - 1] == right[r - 1];
            row[at] = std::min({last[at] + 1, row[at - 1] + 1, last[at - 1] + (isSame ? 0 : 1)});
            if (l > 1 && r > 1 && left[l - 1] == right[r - 2] && left[l - 2] == right[r - 1])
                row[at] = std::min(row[at], beforeLast[at - 2] + 1);
        }
    }
    return row.back();
}

QString nearestWord(const QString &typed, const QStringList &known)
{
    constexpr qsizetype lettersPerMistake = 4;
    // Anything longer isn't a mistyped word, and would be slow to compare.
    constexpr qsizetype maxWordLength = 200;
    const QString wanted = typed.toLower();
    if (wanted.isEmpty() || wanted.size() > maxWordLength)
        return {};
    QString nearest;
    qsizetype least = std::max<qsizetype>(1, wanted.size() / lettersPerMistake) + 1;
    for (const QString &word : known) {
        const QString candidate = word.toLower();
        if (std::abs(candidate.size() - wanted.size()) >= least)
            continue;
        const qsizetype distance = editDistance(wanted, candidate);
        if (distance < least) {
            least = distance;
            nearest = word;
        }
    }
    if (!nearest.isEmpty())
        return nearest;
    // Otherwise, accept a prefix that matches exactly one word.
    const auto begins = [&](const QString &word) {
        return word.startsWith(wanted, Qt::CaseInsensitive);
    };
    return std::count_if(known.begin(), known.end(), begins) == 1
               ? *std::find_if(known.begin(), known.end(), begins)
               : QString();
}

} // namespace sb::core
