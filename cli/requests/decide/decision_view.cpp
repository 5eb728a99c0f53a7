#include "cli/requests/decide/decision_view.h"

#include "cli/requests/view/key_view.h"
#include "cli/requests/view/request_view.h"
#include "cli/requests/view/set_view.h"
#include "cli/terminal/questions.h"
#include "cli/terminal/terminal_text.h"
#include "cli/terminal/text_width.h"
#include "shared/api/request_text.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"

#include <algorithm>
#include <utility>

namespace sb::cli {

using namespace Qt::StringLiterals;
using api::AccessRequest;
using api::DecisionConcern;

namespace {

const QString indent = u"  "_s;

/// Collects the rows of a confirmation.
class Rows
{
public:
    Rows(std::optional<int> width, QString margin) : m_width(width), m_margin(std::move(margin)) {}

    void add(const QString &line)
    {
        if (!line.isEmpty())
            m_rows += markedRows(m_margin + line, m_width);
    }

    /// Adds a line under a heading that names its secrets. Consecutive lines share the heading.
    void addAbout(const QString &subject, const QString &line)
    {
        if (subject != std::exchange(m_subject, subject) && !subject.isEmpty())
            add(terminalSafe(subject) + u':');
        add(subject.isEmpty() ? line : indent + line);
    }

    void add(const DecisionConcern &concern)
    {
        QString label = concern.isNew ? u"New: "_s : QString();
        if (concern.kind == "warning"_L1)
            label = concern.isNew ? u"New warning: "_s : u"Warning: "_s;
        addAbout(concern.subject, label + shownText(concern.text));
        if (concern.quote.isEmpty())
            return;
        const QString mark = m_margin + (concern.subject.isEmpty() ? u"  | "_s : u"    | "_s);
        for (const QString &line : concern.quote.split(u'\n'))
            m_rows += markedRows(mark + terminalSafe(line), m_width);
    }

    [[nodiscard]] QStringList take() { return std::exchange(m_rows, {}); }

private:
    std::optional<int> m_width;
    QString m_margin;
    QString m_subject;
    QStringList m_rows;
};

/// Returns tags such as `[comment]` for the concerns that not every request has, because their
/// headings only name the first few secrets.
QString tagsOf(const AccessRequest &request, const Concerns &concerns)
{
    QStringList tags;
    for (const DecisionConcern &concern : concerns) {
        if (!concern.subject.isEmpty() && levelOf(concern) != Concern::None &&
            concern.requestIds.contains(core::toText(request.id)))
            tags.append(u" [%1]"_s.arg(terminalSafe(concern.kind).replace(u'_', u' ')));
    }
    tags.removeDuplicates();
    return tags.join(QString());
}

/// Returns one line per request, and its plain values. Similar requests also get their ID and
/// action, which members of a set share.
QStringList itemLines(const std::vector<AccessRequest> &requests, const Concerns &concerns)
{
    QStringList lines = memberLines(requests);
    std::vector<QStringList> rows;
    rows.reserve(requests.size());
    for (const AccessRequest &request : requests) {
        QString &line = lines[std::ssize(rows)];
        line += tagsOf(request, concerns);
        rows.push_back(
            {shortIdOf(request.id), request.summary.value_or(api::RequestSummary()).action, line});
    }
    return withKeyLines(requests.front().set ? lines : alignedLines(rows), requests);
}

} // namespace

Concern levelOf(const DecisionConcern &concern)
{
    if (concern.stopsScripts)
        return Concern::LikelyMistake;
    return concern.level == "info"_L1 ? Concern::None : Concern::Routine;
}

Concern highestLevelOf(const Concerns &concerns)
{
    return concerns.empty() ? Concern::None : levelOf(std::ranges::max(concerns, {}, levelOf));
}

std::optional<int> widthOfLines(bool isOutput)
{
    constexpr int usualWidth = 80;
    if (isOutput || (!terminalWidth() && !canReachUser()))
        return terminalWidth();
    // printError() starts each line with the program's name.
    return terminalWidth().value_or(usualWidth) - cellsOf(u"sbctl: ");
}

QStringList concernRows(const Concerns &concerns, std::optional<int> width)
{
    Rows rows(width, {});
    for (const DecisionConcern &concern : concerns)
        rows.add(concern);
    return rows.take();
}

QStringList reminderRows(Concerns concerns, std::optional<int> width)
{
    constexpr int subjectCells = 70;
    constexpr int textCells = 300;
    std::erase_if(concerns, [](const auto &each) { return levelOf(each) == Concern::None; });
    if (concerns.empty())
        return {};
    DecisionConcern worst = std::ranges::max(
        concerns, {}, [](const auto &each) { return std::pair(each.isNew, levelOf(each)); });
    worst.subject = cutAtEnd(terminalSafe(worst.subject), subjectCells);
    worst.text = cutAtEnd(shownText(worst.text), textCells);
    worst.quote = cutAtEnd(terminalSafe(worst.quote.simplified()), textCells);
    Rows rows(width, indent);
    rows.add(worst);
    return QStringList{concerns.size() == 1 ? u"As shown above:"_s
                                            : u"One of the concerns shown above:"_s} +
           rows.take();
}

QStringList listRows(const Decision &decision, std::optional<int> width)
{
    const api::DecisionPreview &preview = decision.preview;
    Rows rows(width, indent);
    for (const DecisionConcern &concern : preview.concerns)
        rows.add(concern);
    for (const api::DecisionDetail &detail : preview.details)
        rows.addAbout(detail.subject,
                      u"%1: %2"_s.arg(terminalSafe(detail.label), shownText(detail.text)));
    const std::vector<AccessRequest> requests = decision.decidable();
    for (const AccessRequest &request : requests) {
        for (const QString &line : api::askedValueLines(request.askedValues, request.isPending()))
            rows.addAbout(u"For "_s + request.shownName(), u"Value of "_s + terminalSafe(line));
    }
    QStringList all =
        markedRows(shownText(preview.sentence) +
                       (decision.mainRequest().isProduction() ? u" [Production]"_s : QString()),
                   width) +
        rows.take();
    // A blank line separates the remarks from the list of secrets.
    if (!preview.concerns.empty())
        all.append(QString());
    const QStringList lines = itemLines(requests, preview.concerns);
    for (const QString &line : lines)
        rows.add(line);
    const QStringList items = rows.take();
    all += items;
    // Long keys or many values could push other requests off the screen, so list those again.
    constexpr qsizetype maxValueLinesOnScreen = 12;
    if ((items.size() > 2 * lines.size() ||
         lines.size() > std::ssize(requests) + maxValueLinesOnScreen) &&
        !requests.front().set) {
        for (const AccessRequest &request : requests)
            rows.add(shortTitle(request));
    }
    for (const QString &note : preview.notes)
        rows.add(shownText(note));
    return all + rows.take();
}

QString shownText(const QString &text)
{
    return terminalSafe(api::withLocalTimes(text));
}

QString despiteText(const Concerns &concerns)
{
    QStringList nouns;
    for (const auto &[kind, noun] : {std::pair(u"comment"_s, u"the comment"_s),
                                     {u"value_problem"_s, u"the value problem"_s},
                                     {u"warning"_s, u"the warning"_s}}) {
        const auto count = std::ranges::count_if(concerns, [&](const DecisionConcern &concern) {
            return concern.kind == kind && levelOf(concern) != Concern::None;
        });
        if (count > 0)
            nouns.append(count == 1 ? noun : QString(noun + u's'));
    }
    return nouns.isEmpty() ? QString() : QString(u" despite "_s + core::enumeration(nouns));
}

} // namespace sb::cli
