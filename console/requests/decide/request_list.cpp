#include "console/requests/decide/request_list.h"

#include "console/parts/card.h"
#include "console/requests/text/batch_text.h"
#include "console/requests/text/decision_text.h"
#include "console/requests/text/request_words.h"
#include "console/style/text_style.h"
#include "console/style/time_text.h"
#include "console/style/tr.h"
#include "console/texts/key_text.h"
#include "shared/api/access_text.h"
#include "shared/api/change_text.h"
#include "shared/api/later_text.h"
#include "shared/api/request_text.h"
#include "shared/core/uuid_text.h"

#include <algorithm>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::AccessRequest;

namespace {

void showRemark(QLabel &label, const QString &text, const QString &tone)
{
    label.setText(text);
    setTone(label, tone);
    label.setVisible(!text.isEmpty());
}

QString shortReasonOf(const AccessRequest &request)
{
    return isLongQuote(request.justification)
               ? tr("Too long to show here. See the full reason below the list.")
               : oneLine(request.justification);
}

/// Returns the shared reason if there is one, and otherwise the reasons that are too long for their
/// request's line.
std::vector<CardLine> linesOfReasons(const std::vector<AccessRequest> &requests, bool hasOneReason)
{
    if (hasOneReason)
        return {{.name = tr("Reason"),
                 .text = requests.front().justification,
                 .caption = tr("Reason")}};
    std::vector<CardLine> lines;
    for (const AccessRequest &request : requests) {
        if (isLongQuote(request.justification))
            lines.push_back({.name = tr("Reason"),
                             .text = request.justification,
                             .caption = tr("Reason for %1").arg(oneLine(request.shownName()))});
    }
    return lines;
}

/// Returns e.g. `PASSWORD (replaced; random, 32 characters)`.
QString keyWithMarks(const AccessRequest &request, const QString &key)
{
    const api::KeyChanges changes = request.keyChanges.value_or(api::KeyChanges());
    const auto known = std::ranges::find(changes.keys, key, &api::KeyChange::keyName);
    QStringList marks;
    if (request.removedKeys.contains(key))
        marks << tr("remove");
    // Skip suspicious key names, which get their own warning.
    if (known != changes.keys.end() && !known->isSuspicious &&
        (known->state != api::KeyState::Removed || marks.isEmpty()))
        marks << labelOfKeyState(known->state) << known->note;
    if (request.generatedValues.contains(key))
        marks << randomValueText(request, key);
    if (request.valueChecks) {
        // Skip value problems, which also get their own warning.
        for (const api::ValueFinding &finding : request.valueChecks->findings) {
            if (finding.keyName == key && !finding.isProblem())
                marks << finding.text;
        }
    }
    marks.removeAll(QString());
    return marks.isEmpty() ? key : u"%1 (%2)"_s.arg(key, marks.join(u"; "_s));
}

/// Describes what the request does, naming each key once.
QString actionTextOf(const AccessRequest &request)
{
    const QString change = api::changeText(request, api::Tense::Order);
    QStringList keys;
    for (const QString &key : request.targetKeys)
        keys.append(keyWithMarks(request, key));
    const QString verb = !change.isEmpty()   ? QString(change + u':')
                         : request.isPatch() ? tr("Change")
                                             : tr("Read");
    return oneLine(
        u"%1 %2"_s.arg(verb, keys.isEmpty() ? allKeysText(request) : keys.join(u", "_s)));
}

/// If only some values were checked, returns a note that names them, so that the result doesn't
/// seem to cover the unchecked ones too.
QString partialCheckText(const AccessRequest &request)
{
    const auto &checks = request.valueChecks;
    return checks && checks->checkedKeys.size() < request.targetKeys.size()
               ? oneLine(checks->summaryText)
               : QString();
}

/// Returns a remark for a corrected request, so that an approver who read the original knows that
/// this one is different.
QString correctionRemarkOf(const AccessRequest &request)
{
    if (!request.correctsId)
        return {};
    return request.correction && !request.correction->changes.isEmpty()
               ? tr("Corrected by the requester: %1")
                     .arg(oneLine(api::withLocalTimes(request.correction->changes.join(u' '))))
               : tr("Corrected by the requester. The keys or values may have changed.");
}

QStringList factsOfLine(const AccessRequest &request, bool hasOneReason, bool showsEffect)
{
    // Flatten user text to one line, so that its line breaks can't look like additional facts.
    QStringList facts{
        actionTextOf(request),
        correctionRemarkOf(request),
        partialCheckText(request),
        request.dueAt ? tr("Next due %1").arg(api::laterText(*request.dueAt)) : QString(),
        api::accessText(request, currentTime()),
        oneLine(api::undoText(request)),
        request.notBefore ? tr("Not before %1").arg(api::notBeforeText(request, currentTime()))
                          : QString(),
        oneLine(api::askedValueLines(request.askedValues, request.isPending()).join(u"; "_s)),
        hasOneReason || request.justification.isEmpty()
            ? QString()
            : tr("Reason: %1").arg(shortReasonOf(request)),
        request.history && request.history->isFirstForProject ? historyText(request) : QString(),
        showsEffect && request.requiredApprovals > 1 ? approvalEffect(request) : QString()};
    facts.removeAll(QString());
    return facts;
}

} // namespace

RequestLine::RequestLine(const AccessRequest &request, bool showsEffect, QWidget *parent)
    : QFrame(parent), m_showsEffect(showsEffect), m_tick(new QCheckBox(this)),
      m_facts(new TextBlock(console::tr("Request for %1").arg(oneLine(request.shownName())), this)),
      m_comments(
          new TextBlock(console::tr("Comments on %1").arg(oneLine(request.shownName())), this)),
      m_result(makeLabel(TextRole::Body, {}, this))
{
    const QString id = core::toText(request.id);
    setProperty("role", u"line"_s);
    m_tick->setObjectName(u"tick-"_s + id);
    m_tick->setAccessibleName(oneLine(request.shownName()));
    m_tick->setToolTip(console::tr("Deselect to skip this request"));
    auto *secret = new TextBlock(console::tr("Secret"), this);
    secret->setFont(fontOf(TextRole::Mono));
    secret->setIsName(true);
    secret->setSentence(request.shownName());
    m_facts->setObjectName(u"facts-"_s + id);
    m_facts->setIsName(true);
    setTone(*m_facts, u"muted"_s);
    m_comments->setObjectName(u"comment-"_s + id);
    setTone(*m_comments, u"warning"_s);
    m_result->setObjectName(u"result-"_s + id);
    m_result->setWordWrap(true);
    m_result->hide();
    auto *grid = new QGridLayout(this);
    grid->setContentsMargins(spacing::two, scaled(5), spacing::two, scaled(4));
    grid->setHorizontalSpacing(spacing::half);
    grid->setVerticalSpacing(0);
    grid->setColumnStretch(1, 1);
    grid->addWidget(m_tick, 0, 0, Qt::AlignTop);
    grid->addWidget(secret, 0, 1);
    grid->addWidget(m_facts, 1, 1);
    for (QLabel *&label : m_warnings) {
        label = makeLabel(TextRole::Body, {}, this);
        label->setWordWrap(true);
        grid->addWidget(label, grid->rowCount(), 1);
    }
    m_warnings.front()->setObjectName(u"warnings-"_s + id);
    grid->addWidget(m_comments, grid->rowCount(), 1);
    grid->addWidget(m_result, grid->rowCount(), 1);
}

bool RequestLine::hasWarning() const
{
    return !m_warnings.front()->isHidden();
}

QStringList RequestLine::showWarnings(const AccessRequest &request, const Shared &shared)
{
    std::map<Tone, QStringList> lines;
    for (const ShownWarning &warning : warningsOf(request)) {
        const auto same = std::ranges::find(shared.warnings, warning.text, &ShownWarning::text);
        if (same == shared.warnings.end())
            lines[warning.tone].append(console::tr("Warning: %1").arg(warning.text));
        else if (same->secrets.size() < shared.count && warning.tone != Tone::Info)
            lines[warning.tone].append(console::tr("See the warning above the list."));
    }
    for (const Tone tone : {Tone::Bad, Tone::Warning})
        lines[tone] += keyLines(request.keyChanges.value_or(api::KeyChanges()), tone);
    if (request.valueChecks)
        lines[Tone::Warning] += problemLines(request.valueChecks->findings);
    QStringList all;
    std::size_t used = 0;
    for (const Tone tone : {Tone::Bad, Tone::Warning, Tone::Info}) {
        lines[tone].removeDuplicates();
        all += lines[tone];
        if (!lines[tone].isEmpty() && !m_hidesWarnings)
            showRemark(*m_warnings.at(used++), lines[tone].join(u'\n'), toneName(tone));
    }
    while (used < m_warnings.size())
        m_warnings.at(used++)->hide();
    return all;
}

bool RequestLine::setRequest(const AccessRequest &request, const Shared &shared)
{
    const QStringList facts = factsOfLine(request, shared.hasOneReason, m_showsEffect);
    m_facts->setSentence(facts.join(u'\n'), true);
    const QStringList warnings = showWarnings(request, shared);
    Sentence comments;
    for (const api::Comment &comment : request.colleagueComments)
        comments.add(comments.text.isEmpty() ? QString() : u"\n"_s)
            .add((comment.requestId == request.id
                      ? console::tr("%1 commented: ")
                      : console::tr("%1 commented on the earlier request: "))
                     .arg(oneLine(authorText(comment))),
                 Emphasis::Bold)
            .add(oneLine(excerptOf(comment.text)));
    m_comments->setSentence(comments, true);
    m_comments->setVisible(!comments.text.isEmpty());
    const QString before = m_tick->accessibleDescription();
    m_tick->setAccessibleDescription(
        (facts + warnings + QStringList{comments.text}).join(u'\n').trimmed());
    return m_tick->accessibleDescription() != before;
}

void RequestLine::showResult(const QString &text, const QString &tone)
{
    showRemark(*m_result, text, tone);
}

void RequestLine::end(bool hasVote, bool affectsSet)
{
    m_hidesWarnings = !affectsSet;
    m_tick->setChecked(hasVote);
    m_tick->setEnabled(false);
    if (affectsSet)
        return;
    for (QLabel *label : m_warnings)
        label->hide();
}

RequestList::RequestList(const std::vector<AccessRequest> &requests, bool showsEffects,
                         QWidget *parent)
    : QWidget(parent), m_shared{.hasOneReason = reasonsOf(requests).size() == 1,
                                .count = std::ssize(requests)},
      m_notes(new WarningNotes(this))
{
    auto *card = new QFrame(this);
    card->setProperty("role", u"card"_s);
    auto *lines = new QVBoxLayout(card);
    lines->setContentsMargins(0, 0, 0, 0);
    lines->setSpacing(0);
    for (const AccessRequest &request : requests)
        lines->addWidget(m_lines.emplace_back(new RequestLine(request, showsEffects, card)));
    setTone(*m_lines.front(), u"first"_s);
    auto *reasons = new Card(this);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(spacing::one);
    column->addWidget(m_notes);
    column->addWidget(card);
    const bool isReasonFirst =
        m_shared.hasOneReason && !isLongQuote(requests.front().justification);
    column->insertWidget(isReasonFirst ? 0 : 2, reasons);
    reasons->setLines({}, linesOfReasons(requests, m_shared.hasOneReason));
    setRequests(requests);
}

bool RequestList::hasOwnWarning(std::size_t at) const
{
    return std::ranges::any_of(warningsOf(m_requests.at(at)), [this](const ShownWarning &warning) {
        return warning.tone != Tone::Info &&
               !std::ranges::contains(m_shared.warnings, warning.text, &ShownWarning::text);
    });
}

bool RequestList::setRequests(const std::vector<AccessRequest> &requests)
{
    const std::vector<AccessRequest> before = std::exchange(m_requests, requests);
    // Only a set shares its warnings. A batch's requests are unrelated, so each keeps its warnings
    // in its own line.
    const std::vector<ShownWarning> shared =
        requests.front().setId ? warningsOf(requests, 2) : std::vector<ShownWarning>();
    const bool hasOtherNotes = std::exchange(m_shared.warnings, shared) != shared;
    m_notes->setWarnings(shared, m_shared.count, m_action);
    bool hasChanged = hasOtherNotes;
    for (std::size_t at = 0; at < requests.size(); ++at) {
        if (before.empty() || hasOtherNotes || before[at] != requests[at])
            hasChanged = m_lines[at]->setRequest(requests[at], m_shared) || hasChanged;
    }
    return hasChanged;
}

void RequestList::setAction(const QString &action)
{
    if (std::exchange(m_action, action) != action)
        m_notes->setWarnings(m_shared.warnings, m_shared.count, action);
}

} // namespace sb::console
