#include "cli/requests/view/secret_notes.h"

#include "cli/terminal/terminal_text.h"
#include "shared/core/wording.h"

#include <algorithm>
#include <utility>

namespace sb::cli {

using namespace Qt::StringLiterals;

void SecretNotes::add(const QString &name, const QStringList &texts)
{
    for (const QString &text : texts) {
        const auto same = std::ranges::find(m_notes, text, &Note::text);
        if (same == m_notes.end())
            m_notes.push_back({.text = text, .names = QStringList{name}});
        else if (!same->names.contains(name))
            same->names.append(name);
    }
}

QStringList SecretNotes::lines() const
{
    const QString everySecret =
        m_secretCount == 2 ? u"Both secrets"_s : u"All %1 secrets"_s.arg(m_secretCount);
    QStringList printed;
    QStringList previous;
    for (const auto &[text, names] : m_notes) {
        if (m_secretCount > 1 && std::exchange(previous, names) != names)
            printed.append((std::cmp_equal(names.size(), m_secretCount)
                                ? everySecret
                                : terminalSafe(core::enumeration(names))) +
                           u':');
        printed.append(m_secretCount > 1 ? QString(u"  "_s + text) : text);
    }
    return printed;
}

} // namespace sb::cli
