#include "server/policies/coverage/effect_summaries.h"

#include "server/platform/common/sentence_text.h"
#include "shared/core/wording.h"

#include <map>

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

QString summarySentence(const api::EffectRow &row, const QString &subject, const QString &details)
{
    return u"Rules %1 for %2 (%3). %4"_s.arg(row.isMixed ? u"change"_s : u"get WEAKER"_s, subject,
                                             details, row.summary);
}

QString sharedLineOf(const std::vector<api::EffectRow *> &rows)
{
    constexpr qsizetype maxNamed = 20;
    QStringList folders;
    int secrets = 0;
    for (const api::EffectRow *row : rows) {
        secrets += row->secrets;
        if (folders.size() < maxNamed)
            folders.append(row->folder);
    }
    if (std::ssize(rows) > maxNamed)
        folders.append(u"%1 more"_s.arg(std::ssize(rows) - maxNamed));
    const QString count = countText(std::ssize(rows), u"folder"_s);
    return summarySentence(*rows.front(),
                           secrets == 0 ? u"%1 without known secrets"_s.arg(count)
                                        : u"%1 in %2"_s.arg(countText(secrets, u"secret"_s), count),
                           core::enumeration(folders));
}

} // namespace

QString summaryLineOf(const api::EffectRow &row)
{
    if (row.summary.isEmpty())
        return {};
    return summarySentence(row, row.folder,
                           row.storeId.isNull() ? u"store not connected yet"_s
                           : row.secrets == 0   ? u"no known secrets"_s
                                                : countText(row.secrets, u"secret"_s));
}

void addSummaryLines(std::vector<api::EffectRow> &rows)
{
    std::map<std::pair<QString, bool>, std::vector<api::EffectRow *>> groups;
    for (api::EffectRow &row : rows) {
        row.summaryLine = summaryLineOf(row);
        if (!row.summary.isEmpty() && !row.storeId.isNull())
            groups[{row.summary, row.isMixed}].push_back(&row);
    }
    for (const auto &[summary, group] : groups) {
        if (group.size() == 1)
            continue;
        const QString line = sharedLineOf(group);
        for (api::EffectRow *row : group)
            row->summaryLine = line;
    }
}

} // namespace sb::domain
