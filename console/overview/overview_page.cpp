// The overview page. One column shows what needs attention and the latest requests. The other shows
// rule coverage, requests per day, and the stores.
#include "console/agents/create_agent_dialog.h"
#include "console/overview/attention.h"
#include "console/overview/overview_loader.h"
#include "console/pages/records.h"
#include "console/parts/bar.h"
#include "console/parts/section_view.h"
#include "console/requests/text/request_words.h"
#include "console/session/profile_store.h"
#include "console/style/time_text.h"
#include "console/widgets/reading_area.h"
#include "console/widgets/tab_order.h"
#include "shared/core/uuid_text.h"
#include "shared/model/permission.h"

#include <algorithm>

#include <QLocale>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

const QString daysAsTable = u"dashboard/tables"_s;

/// Returns e.g. `stores, rules and secrets`.
QString subjectsText(const QStringList &subjects)
{
    return subjects.size() == 1
               ? subjects.front()
               : tr("%1 and %2")
                     .arg(subjects.first(subjects.size() - 1).join(u", "_s), subjects.back());
}

/// Returns the text that explains why a subject isn't shown.
QString unavailableText(const OverviewGaps &gaps, const QString &subject)
{
    return gaps.forbidden.contains(subject)
               ? tr("You do not have permission to view %1.").arg(subject)
           : gaps.failed.isEmpty() ? tr("Loading…")
                                   : tr("Could not load this section.");
}

Chip chipInOverview(const api::Store &store)
{
    if (store.hasHealth(api::StoreHealth::Unchecked))
        return {tr("not checked"), Tone::Neutral};
    if (store.hasHealth(api::StoreHealth::Failing))
        return {tr("not working"), Tone::Bad};
    const auto online = std::ranges::count_if(store.agents, [](const api::StoreAgent &agent) {
        return agent.status == api::AgentStatus::Active;
    });
    if (online == 0 || (store.health && !store.hasHealth(api::StoreHealth::Working)))
        return {tr("no agents online"), Tone::Bad};
    return {counted(static_cast<int>(online), tr("agent online"), tr("agents online")), Tone::Good};
}

class OverviewPage final : public Page
{
public:
    OverviewPage(const PageInfo &info, const PageContext &context, QWidget *parent)
        : Page(info, parent), m_session(context.session), m_store(context.store)
    {
        setProperty("role", u"ground"_s);
        setAttribute(Qt::WA_StyledBackground);
        auto *content = new QWidget(this);
        column().setContentsMargins(0, 0, 0, 0);
        column().addWidget(new ReadingArea(info.title, content, this), 1);
        auto *whole = new QVBoxLayout(content);
        whole->setContentsMargins(spacing::four, spacing::three, spacing::four, spacing::one);
        whole->setSpacing(spacing::two);
        m_title->setObjectName(u"verdict"_s);
        m_title->setWordWrap(true);
        whole->addWidget(m_title);
        whole->addLayout(m_columns);
        whole->addStretch(1);
        m_columns->setSpacing(spacing::three);
        addColumn({m_attention, m_latest}, 1);
        m_side = addColumn({framed(*m_coverage), framed(*m_days), m_stores}, 0);
        auto *share = new QVBoxLayout(m_share);
        share->setContentsMargins(0, 0, 0, 0);
        share->setSpacing(spacing::one);
        auto *numbers = new QHBoxLayout;
        numbers->setSpacing(spacing::one);
        numbers->addWidget(m_own);
        QLabel *meaning = makeLabel(TextRole::Muted, tr("secrets have their own rule"), this);
        meaning->setContentsMargins(0, scaled(5), 0, 0);
        numbers->addWidget(meaning, 1);
        share->addLayout(numbers);
        share->addWidget(m_rules);
        m_share->hide();
        m_chart->hide();
        connect(&m_loader, &OverviewLoader::changed, this, &OverviewPage::showFacts);
    }

    void refresh() override { m_loader.loadAll(); }

    void followChange(const ReceivedEvents &events) override { m_loader.follow(events); }

    void takeFocus() override
    {
        const QList<QWidget *> order = tabOrderIn(*this);
        const auto button = std::ranges::find_if(
            order, [](QWidget *each) { return qobject_cast<QPushButton *>(each) != nullptr; });
        // While lines are still loading, the first button can change, so keep the focus on the
        // page.
        (button == order.end() || !m_loader.gaps().loading.isEmpty() ? this : *button)->setFocus();
    }

protected:
    void resizeEvent(QResizeEvent *event) override
    {
        Page::resizeEvent(event);
        const bool isWide = width() >= scaled(960);
        m_columns->setDirection(isWide ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
        m_side->setMinimumWidth(isWide ? scaled(360) : 0);
        m_side->setMaximumWidth(isWide ? scaled(360) : QWIDGETSIZE_MAX);
    }

private:
    QWidget *addColumn(const std::vector<QWidget *> &parts, int stretch)
    {
        auto *holder = new QWidget(this);
        auto *layout = new QVBoxLayout(holder);
        layout->setContentsMargins(0, 0, 0, 0);
        layout->setSpacing(spacing::two);
        for (QWidget *part : parts)
            layout->addWidget(part);
        layout->addStretch(1);
        m_columns->addWidget(holder, stretch);
        return holder;
    }

    QWidget *framed(SectionView &section)
    {
        auto *card = new QFrame(this);
        card->setProperty("role", u"card"_s);
        auto *layout = new QVBoxLayout(card);
        layout->setContentsMargins(spacing::two, spacing::two - 2, spacing::two, spacing::two);
        layout->addWidget(&section);
        return card;
    }

    void showFacts()
    {
        const OverviewGaps gaps = m_loader.gaps();
        showAttention(gaps);
        showLatest(gaps);
        showCoverage(gaps);
        showDays(gaps);
        showStores(gaps);
        if (window()->focusWidget() == this)
            takeFocus();
    }

    void act(const Attention &line)
    {
        QDialog *dialog = nullptr;
        switch (line.nextStep) {
        case Attention::NextStep::OpenPage:
            Q_EMIT pageWanted(line.page, line.argument);
            return;
        case Attention::NextStep::ConnectStore:
            dialog = new CreateAgentDialog(m_session, window());
            break;
        case Attention::NextStep::InvitePeople:
            dialog = invitePeople(m_session, window());
            break;
        case Attention::NextStep::ProtectFolder:
            dialog = protectFolder(m_session, line.argument, window());
            break;
        }
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        connect(dialog, &QDialog::finished, this, [this] {
            if (m_session.isSignedIn())
                refresh();
        });
        dialog->open();
    }

    static CardLine cardLineOf(const Attention &line, const Callback &run)
    {
        return {.name = tr("Problem"),
                .badge = {.icon = line.icon, .tone = line.tone},
                .title = Sentence().add(line.title, Emphasis::Bold),
                .note = line.note,
                .actions = {{.name = line.name,
                             .text = line.button,
                             .run = run,
                             .what = line.title,
                             .isButton = true}}};
    }

    void showAttention(const OverviewGaps &gaps)
    {
        Section section{.name = u"attention"_s};
        int count = 0;
        for (const Attention &line :
             attentionOf(m_loader.facts(), m_session.user(), currentTime())) {
            section.lines.push_back(cardLineOf(line, [this, line] { act(line); }));
            count += line.tone == Tone::Good ? 0 : 1;
        }
        if (!gaps.failed.isEmpty())
            section.lines.insert(
                section.lines.begin(),
                cardLineOf({.name = u"retry"_s,
                            .icon = u"error"_s,
                            .title = tr("Could not check %1").arg(subjectsText(gaps.failed)),
                            .note = gaps.problem,
                            .button = tr("Try again")},
                           [this] { refresh(); }));
        QStringList remarks;
        if (!gaps.loading.isEmpty() && count > 0)
            remarks << tr("Still checking %1…").arg(subjectsText(gaps.loading));
        if (!gaps.forbidden.isEmpty())
            remarks
                << tr("You do not have permission to check %1.").arg(subjectsText(gaps.forbidden));
        section.text = remarks.join(u' ');
        m_attention->card().setUnfolded(true);
        m_attention->setSection(section);
        const auto &coverage = m_loader.facts().coverage;
        const QString allWell = gaps.forbidden.isEmpty() && !(coverage && coverage->isPartial)
                                    ? tr("Nothing needs attention")
                                    : tr("Nothing you have access to needs attention");
        m_title->setText(
            count > 0 ? counted(count, tr("item needs attention"), tr("items need attention"))
            : gaps.isComplete()      ? allWell
            : gaps.loading.isEmpty() ? tr("Some checks could not be completed")
                                     : tr("Loading…"));
    }

    CardLine cardLineOf(const api::AccessRequest &request)
    {
        const api::RequestSummary summary = summaryOf(request);
        const QString name = requesterNameText(request);
        QString rest = summary.sentence;
        Sentence title;
        if (rest.startsWith(name)) {
            title.add(oneLine(name), Emphasis::Bold);
            rest.remove(0, name.size());
        }
        const qsizetype place = rest.lastIndexOf(summary.place);
        title.add(oneLine(rest.left(place)));
        if (place >= 0)
            title.addLink(oneLine(summary.place), linkTo(u"inbox"_s, core::toText(request.id)));
        return {.name = tr("Request"),
                .badge = {.person = name},
                .title = title,
                .chip = request.isProduction() ? Chip{tr("Production"), Tone::Production} : Chip(),
                .aside = request.isPending() ? voteCountText(request) : statusOf(request).text};
    }

    void showLatest(const OverviewGaps &gaps)
    {
        const auto &latest = m_loader.facts().latest;
        Section section{.name = u"latest"_s,
                        .title = tr("Latest requests"),
                        .action = {u"allRequests"_s, tr("Show all"),
                                   linkTo(u"inbox"_s, u"status="_s),
                                   tr("Show all requests you have access to")}};
        if (!latest)
            section.text = unavailableText(gaps, tr("requests"));
        else if (latest->items.empty())
            section.text = tr("There are no requests that you have access to.");
        else
            for (const api::AccessRequest &request : latest->items)
                section.lines.push_back(cardLineOf(request));
        m_latest->setSection(section);
    }

    void showCoverage(const OverviewGaps &gaps)
    {
        Section section{.name = u"coverage"_s, .title = tr("Coverage")};
        const auto sum = coverageSumOf(m_loader.facts());
        if (!sum) {
            section.text = unavailableText(gaps, tr("folders"));
            return m_coverage->setSection(section);
        }
        const bool mayEdit = m_session.may(model::permissions::policyEdit);
        section.action = {u"rules"_s, tr("Rules"), linkTo(mayEdit ? u"policies"_s : u"coverage"_s),
                          tr("Show which rule applies to each folder")};
        const int all = sum->own + sum->byDefault + sum->likeProduction + sum->refused;
        m_own->setText(tr("%1 of %2").arg(QLocale().toString(sum->own), QLocale().toString(all)));
        m_rules->setSegments(
            {{sum->own, tr("own rule"), Tone::Info},
             {sum->byDefault, tr("default rule"), Tone::Muted},
             {sum->likeProduction,
              sum->likeProduction == 1 ? tr("default rule, but looks like production")
                                       : tr("default rule, but look like production"),
              Tone::Bad},
             {sum->refused, tr("cannot be requested"), Tone::Neutral}});
        section.widget = all > 0 ? m_share : nullptr;
        if (m_loader.facts().coverage->isPartial)
            section.text = tr("Includes only secrets you have access to.");
        else if (all == 0)
            section.text = tr("No known secrets yet.");
        m_coverage->setSection(section);
    }

    void showDays(const OverviewGaps &gaps)
    {
        const auto &figures = m_loader.facts().figures;
        if (!figures)
            return m_days->setSection({.name = u"days"_s,
                                       .title = tr("Requests"),
                                       .text = unavailableText(gaps, tr("requests"))});
        std::vector<Segment> segments{{0, tr("executed"), Tone::Good},
                                      {0, tr("waiting"), Tone::Info},
                                      {0, tr("failed"), Tone::Bad},
                                      {0, tr("not executed"), Tone::Muted}};
        std::vector<BarDay> days;
        std::vector<CardLine> table;
        int all = 0;
        for (const api::DayStats &day : figures->days) {
            const BarDay shown{
                &day == &figures->days.back()
                    ? tr("Today")
                    : QLocale().toString(QDate::fromString(day.day, Qt::ISODate), u"d MMM"_s),
                {day.executed, day.pending + day.approved, day.failed,
                 day.rejected + day.expired + day.cancelled}};
            Sentence counts;
            for (std::size_t at = 0; at < segments.size(); ++at) {
                segments[at].count += shown.counts[at];
                all += shown.counts[at];
                if (shown.counts[at] > 0)
                    counts.addItem(counted(shown.counts[at], segments[at].text, segments[at].text));
            }
            days.push_back(shown);
            if (!counts.text.isEmpty())
                table.insert(table.begin(), {.name = tr("Day"),
                                             .lead = shown.name,
                                             .leadRole = TextRole::Body,
                                             .text = counts});
        }
        m_chart->setSegments(segments, days);
        const bool isTable = !m_store.layout(daysAsTable).isEmpty();
        const auto toggle = [this, isTable] {
            m_store.setLayout(daysAsTable, isTable ? QByteArray() : "shown"_ba);
            showFacts();
        };
        m_days->setSection(
            {.name = u"days"_s,
             .title = tr("%1 in the last %2 days")
                          .arg(counted(all, tr("request"), tr("requests")))
                          .arg(days.size()),
             .action = {u"asTable"_s, isTable ? tr("Show chart") : tr("Show table"), toggle,
                        tr("Requests are counted on the day they were created")},
             .lines = isTable ? table : std::vector<CardLine>(),
             .widget = isTable ? nullptr : m_chart,
             .text = isTable && all == 0 ? tr("No requests in this period.") : QString()});
    }

    void showStores(const OverviewGaps &gaps)
    {
        const auto &stores = m_loader.facts().stores;
        Section section{.name = u"stores"_s,
                        .lines = {{.title = Sentence().add(tr("Stores"), Emphasis::Bold)}}};
        if (!stores) {
            section.rest = {{.name = tr("Stores"), .text = unavailableText(gaps, tr("stores"))}};
            return m_stores->setSection(section);
        }
        section.lines.front().actions = {
            {u"allStores"_s, tr("Show"), linkTo(u"stores"_s), tr("Show stores and their agents")}};
        std::optional<core::Timestamp> discovery;
        for (const api::Store &store : stores->items) {
            section.lines.push_back(
                {.name = tr("Store"),
                 .badge = {.icon = u"store"_s},
                 .title = Sentence()
                              .add(nameInOverview(store), Emphasis::Bold)
                              .addItem(counted(store.secretCount, tr("secret"), tr("secrets")),
                                       Emphasis::Muted),
                 .status = chipInOverview(store)});
            discovery = std::max(discovery, store.lastDiscoveryAt);
        }
        section.rest = {{.name = tr("Discovery"),
                         .text = discovery ? tr("Last discovery: %1").arg(relativeText(*discovery))
                                 : stores->items.empty() ? tr("No stores connected yet.")
                                                         : tr("No successful discovery yet.")}};
        m_stores->setSection(section);
    }

    Session &m_session;
    ProfileStore &m_store;
    OverviewLoader m_loader{m_session, *this};
    QLabel *m_title = makeLabel(TextRole::Title, tr("Loading…"), this);
    QBoxLayout *m_columns = new QBoxLayout(QBoxLayout::LeftToRight);
    QWidget *m_side = nullptr;
    SectionView *m_attention = new SectionView(this);
    SectionView *m_latest = new SectionView(this);
    SectionView *m_coverage = new SectionView(this);
    SectionView *m_days = new SectionView(this);
    SectionView *m_stores = new SectionView(this);
    /// Contains the number of secrets with their own rule, and the coverage bar below it.
    QWidget *m_share = new QWidget(this);
    QLabel *m_own = makeLabel(TextRole::Title, {}, this);
    Bar *m_rules = new Bar(tr("Secrets by rule"), Qt::Vertical, this);
    Bar *m_chart = new Bar(tr("Requests by day"), Qt::Horizontal, this);
};

} // namespace

PageEntry overviewPage()
{
    return pageOf<OverviewPage>(
        {.id = u"overview"_s, .title = tr("Overview"), .icon = u"dashboard"_s});
}

} // namespace sb::console
