#include "console/requests/decide/decision_view.h"

#include "console/requests/text/decision_text.h"
#include "console/requests/view/request_view.h"
#include "console/style/tr.h"
#include "console/texts/key_text.h"
#include "shared/api/change_text.h"
#include "shared/api/request_text.h"
#include "shared/core/uuid_text.h"

#include <algorithm>
#include <ranges>

#include <QCheckBox>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::AccessRequest;
using api::DecisionConcern;
using api::DecisionItem;

namespace {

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

/// With `hasKeyTable`, the facts don't repeat the keys.
QString factsOfLine(const AccessRequest &request, bool hasKeyTable)
{
    // Flatten user text to one line, so that its line breaks can't look like additional facts.
    QStringList facts{
        hasKeyTable ? oneLine(api::changeText(request, api::Tense::Order)) : actionTextOf(request),
        request.correctsId ? tr("Corrected by the requester.") : QString(),
        oneLine(api::askedValueLines(request.askedValues, request.isPending()).join(u"; "_s))};
    facts.removeAll(QString());
    return facts.join(u'\n');
}

void addLine(Sentence &text, const QString &line, Emphasis emphasis)
{
    if (!line.isEmpty())
        text.add(text.text.isEmpty() ? line : QString(u'\n' + line), emphasis);
}

bool needsConfirming(const DecisionConcern &concern)
{
    return toneOfLevel(concern.level) != Tone::Info;
}

/// Returns the concerns about the request that need a confirmation, most serious first.
std::vector<DecisionConcern> concernsAbout(const QUuid &id, const api::DecisionPreview &preview)
{
    const auto applies = [text = core::toText(id)](const DecisionConcern &concern) {
        return needsConfirming(concern) && concern.requestIds.contains(text);
    };
    return preview.concerns | std::views::filter(applies) | std::ranges::to<std::vector>();
}

bool isCommentConcern(const DecisionConcern &concern)
{
    return concern.kind == "comment"_L1;
}

Tone toneOfConcern(const DecisionConcern &concern)
{
    return concern.code == "deletes_secret"_L1 ? Tone::Bad : toneOfLevel(concern.level);
}

/// Returns e.g. `comment, value problem`.
Chip chipOfConcerns(const std::vector<DecisionConcern> &concerns)
{
    QStringList kinds;
    for (const DecisionConcern &concern : concerns)
        kinds.append(QString(concern.kind).replace(u'_', u' '));
    kinds.removeDuplicates();
    return {kinds.join(u", "_s),
            std::ranges::contains(concerns, Tone::Bad, toneOfConcern) ? Tone::Bad : Tone::Warning};
}

/// Returns the full version of each text that the banners or the details only show an excerpt of.
std::vector<CardLine> linesOfLongTexts(const api::DecisionPreview &preview, bool isList)
{
    std::vector<CardLine> lines;
    if (!isList && isLongQuote(preview.items.front().request.justification))
        lines.push_back({.name = tr("Full reason"),
                         .text = preview.items.front().request.justification,
                         .caption = tr("Full reason")});
    for (const DecisionConcern &concern : preview.concerns) {
        if (isLongQuote(concern.quote))
            lines.push_back({.name = tr("Full comment"),
                             .text = concern.quote,
                             .caption = introductionOf(concern)});
    }
    return lines;
}

std::vector<CardLine> linesOfDetails(const api::DecisionPreview &preview)
{
    std::vector<CardLine> lines;
    for (const api::DecisionDetail &detail : preview.details) {
        // The headline already shows this.
        if (detail.text == requesterText(preview.items.front().request))
            continue;
        Sentence text(oneLine(api::withLocalTimes(detail.text)));
        text.addItem(oneLine(detail.subject), Emphasis::Muted);
        lines.push_back({.name = detail.label, .lead = detail.label, .text = text});
    }
    return lines;
}

QVBoxLayout *makeTightColumn(QWidget *parent, int gap)
{
    auto *column = new QVBoxLayout(parent);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(gap);
    return column;
}

} // namespace

/// One request in the list.
class DecisionView::Line final : public QFrame
{
public:
    Line(const AccessRequest &request, QWidget *parent) : QFrame(parent)
    {
        const QString id = core::toText(request.id);
        setObjectName(u"line-"_s + id);
        setProperty("role", u"line"_s);
        tick->setObjectName(u"tick-"_s + id);
        tick->setAccessibleName(oneLine(request.shownName()));
        tick->setToolTip(console::tr("Deselect to skip this request"));
        auto *secret = new TextBlock(console::tr("Secret"), this);
        secret->setFont(fontOf(TextRole::Mono));
        secret->setIsName(true);
        secret->setSentence(oneLine(request.shownName()));
        m_facts->setObjectName(u"facts-"_s + id);
        m_facts->setIsName(true);
        setTone(*m_facts, u"muted"_s);
        m_values->setObjectName(u"values-"_s + id);
        m_values->setIsName(true);
        auto *grid = new QGridLayout(this);
        grid->setContentsMargins(spacing::two, scaled(5), spacing::two, scaled(4));
        grid->setHorizontalSpacing(spacing::half);
        grid->setVerticalSpacing(0);
        grid->setColumnStretch(1, 1);
        grid->addWidget(tick, 0, 0, Qt::AlignTop);
        grid->addWidget(secret, 0, 1);
        grid->addWidget(m_chip, 0, 2, Qt::AlignTop);
        grid->addWidget(m_facts, 1, 1, 1, 2);
        grid->addWidget(m_values, 2, 1, 1, 2);
    }

    void showItem(const DecisionItem &item, const api::DecisionPreview &preview)
    {
        const Chip chip = chipOfConcerns(concernsAbout(item.request.id, preview));
        const Sentence table = plainKeyTableOf(item.request);
        m_values->setSentence(table);
        m_values->setVisible(!table.text.isEmpty());
        m_known = factsOfLine(item.request, !table.text.isEmpty());
        if (!item.isDecidable()) {
            addLine(m_known, oneLine(api::withLocalTimes(item.whyNot)), Emphasis::Bold);
            remark.clear();
        }
        showFacts();
        m_chip->setChip(chip);
        QStringList spoken{m_known.text, table.text, chip.text};
        spoken.removeAll(QString());
        tick->setAccessibleDescription(spoken.join(u'\n'));
        tick->setVisible(!preview.isAllOrNone);
        tick->setEnabled(item.isDecidable());
        tick->setChecked(item.isDecidable() && (tick->isChecked() || preview.isAllOrNone));
    }

    void showFacts()
    {
        Sentence facts = m_known;
        addLine(facts, remark, Emphasis::Caution);
        m_facts->setSentence(facts, true);
        m_facts->setVisible(!facts.text.isEmpty());
    }

    [[nodiscard]] const QWidget &values() const { return *m_values; }

    QCheckBox *const tick = new QCheckBox(this);
    /// Says why the request was left unselected.
    QString remark;

private:
    Sentence m_known;
    ChipLabel *m_chip = new ChipLabel(this);
    TextBlock *m_facts = new TextBlock(console::tr("Request details"), this);
    /// Separate from `m_facts`, because a URL in a value must not become a link.
    TextBlock *m_values = new TextBlock(console::tr("Keys and values"), this);
};

DecisionView::DecisionView(NameOf projectName, QWidget *parent)
    : QWidget(parent), m_projectName(std::move(projectName)),
      m_headline(new Headline(tr("Request"), TextRole::Strong, this)),
      m_pane(new LimitedArea(tr("Concerns and details"), new QWidget, this))
{
    m_reason->setObjectName(u"requestReason"_s);
    m_keys->setObjectName(u"requestKeys"_s);
    m_keys->setUnfolded(true);
    m_list->setProperty("role", u"card"_s);
    makeTightColumn(m_list, 0);
    makeTightColumn(m_pane->widget(), spacing::one)->addWidget(m_details);
    QVBoxLayout *column = makeTightColumn(this, spacing::one);
    for (QWidget *part : std::initializer_list<QWidget *>{m_headline, m_reason, m_pane, m_keys,
                                                          m_list, m_longTexts})
        column->addWidget(part);
    m_headline->title().setSentence(tr("Loading…"));
    m_pane->hide();
    m_list->hide();
}

void DecisionView::setPreview(const api::DecisionPreview &preview)
{
    const api::DecisionPreview before = std::exchange(m_preview, preview);
    const AccessRequest &first = preview.items.front().request;
    // A list never turns into a single request, which would be selected without the user's doing.
    const bool isList = preview.items.size() > 1 || !m_lines.isEmpty();
    if (isList) {
        m_headline->title().setSentence(oneLine(preview.sentence));
        // Include the email address, because some users can choose their own display name.
        Sentence line(oneLine(requesterText(first)));
        // The count reveals concerns that are scrolled out of view.
        if (const int count =
                static_cast<int>(std::ranges::count_if(preview.concerns, needsConfirming)))
            line.addItem(counted(count, tr("concern"), tr("concerns")), Emphasis::Caution);
        m_headline->showLine({}, line);
        showLines(before);
        m_reason->hide();
        m_keys->hide();
        m_details->setLines({}, linesOfDetails(preview));
    } else {
        showHeadline(*m_headline, first, m_projectName);
        const QString emergency =
            first.emergency ? api::emergencyText(*first.emergency) : QString();
        m_reason->setLines(
            {}, {lineOfReason(first, first.justification),
                 {.name = tr("Emergency"), .lead = tr("Emergency"), .text = oneLine(emergency)}});
        m_keys->setLines(linesOfKeys(first), linesBelowKeys(first));
    }
    showConcerns();
    m_pane->setVisible(!preview.concerns.empty() || !m_details->isHidden());
    m_longTexts->setLines({}, linesOfLongTexts(preview, isList));
}

void DecisionView::setRoom(int height)
{
    constexpr int headingAndFirstLine = 170;
    const int most = std::min(height / 2, height - scaled(headingAndFirstLine));
    m_pane->setMaximumHeight(m_lines.isEmpty() ? QWIDGETSIZE_MAX : std::max(scaled(56), most));
}

void DecisionView::showConcerns()
{
    const auto shareBanner = [](const DecisionConcern &left, const DecisionConcern &right) {
        return toneOfConcern(left) == toneOfConcern(right) && left.isNew == right.isNew &&
               isCommentConcern(left) == isCommentConcern(right);
    };
    m_newConcern = nullptr;
    std::size_t used = 0;
    for (const auto &group : m_preview.concerns | std::views::chunk_by(shareBanner)) {
        if (used == m_banners.size())
            static_cast<QVBoxLayout *>(m_pane->widget()->layout())
                ->insertWidget(static_cast<int>(used), m_banners.emplace_back(new Banner(this)));
        Banner *banner = m_banners[used++];
        Sentence text;
        for (const DecisionConcern &concern : group)
            addConcernTo(text, concern);
        banner->setObjectName(isCommentConcern(group.front()) ? u"colleagueComment"_s
                                                              : u"warnings"_s);
        banner->showMessage(toneOfConcern(group.front()), text);
        if (group.front().isNew && !m_newConcern)
            m_newConcern = banner;
    }
    for (Banner *unused : m_banners | std::views::drop(used)) {
        unused->setObjectName(QString());
        unused->hide();
    }
}

void DecisionView::showLines(const api::DecisionPreview &before)
{
    QHash<QUuid, Line *> unused = std::exchange(m_lines, {});
    // A preview that wasn't from the server has no token.
    const bool isFirst = before.token.isEmpty();
    for (const DecisionItem &item : m_preview.items) {
        const QUuid &id = item.request.id;
        Line *line = unused.take(id);
        const auto isUnread = [&before](const DecisionConcern &concern) {
            return concern.isNew && !std::ranges::contains(before.concerns, concern);
        };
        if (!line) {
            line = new Line(item.request, m_list);
            line->tick->setChecked(isFirst && !item.needsOptIn);
            if (!isFirst)
                line->remark = tr("Added while this window was open.");
            connect(line->tick, &QCheckBox::clicked, this, [this, line] {
                line->remark.clear();
                line->showFacts();
                Q_EMIT selectionChanged();
            });
        } else if (line->tick->isChecked() && !m_preview.isAllOrNone &&
                   std::ranges::any_of(concernsAbout(id, m_preview), isUnread)) {
            line->tick->setChecked(false);
            line->remark = tr("Deselected because of a new concern.");
        }
        line->showItem(item, m_preview);
        setTone(*line, m_lines.isEmpty() ? u"first"_s : QString());
        m_lines.insert(id, line);
        m_list->layout()->removeWidget(line);
        m_list->layout()->addWidget(line);
    }
    qDeleteAll(unused);
    m_list->show();
}

std::optional<int> DecisionView::bottomOfValues() const
{
    std::optional<int> bottom;
    const auto include = [&](const QWidget &values) {
        if (values.isVisibleTo(this))
            bottom =
                std::max(bottom.value_or(0), values.mapTo(this, QPoint(0, values.height())).y());
    };
    for (const Line *line : m_lines)
        include(line->values());
    for (const QObject *child : m_keys->children()) {
        // A key's title is its plain value.
        const auto *row = dynamic_cast<const CardLineView *>(child);
        if (row && !row->line().title.text.isEmpty())
            include(*row);
    }
    return bottom;
}

QStringList DecisionView::selectedIds() const
{
    QStringList ids;
    for (const DecisionItem &item : m_preview.items) {
        const Line *line = m_lines.value(item.request.id);
        if (item.isDecidable() && (!line || line->tick->isChecked()))
            ids.append(core::toText(item.request.id));
    }
    return ids;
}

QList<QAbstractButton *> DecisionView::heldBySharedWarnings() const
{
    const auto isSharedWarning = [](const DecisionConcern &concern) {
        return concern.kind == "warning"_L1 && concern.requestIds.size() > 1;
    };
    QList<QAbstractButton *> ticks;
    for (const DecisionItem &item : m_preview.items) {
        const Line *line = m_lines.value(item.request.id);
        const auto concerns = concernsAbout(item.request.id, m_preview);
        if (line && item.isDecidable() && item.needsOptIn && !line->tick->isChecked() &&
            !concerns.empty() && std::ranges::all_of(concerns, isSharedWarning))
            ticks.append(line->tick);
    }
    return ticks;
}

} // namespace sb::console

#include "moc_decision_view.cpp"
