#include "console/dashboard/dashboard_page.h"

#include "console/session/error_text.h"
#include "console/session/profile_store.h"
#include "console/session/session.h"
#include "console/style/text_style.h"
#include "console/style/time_text.h"
#include "console/widgets/reading_area.h"
#include "shared/core/time_zone.h"
#include "shared/model/permission.h"

#include <algorithm>

#include <QHBoxLayout>
#include <QVBoxLayout>

namespace sb::console {

using namespace Qt::StringLiterals;
using client::ApiResult;

namespace {

/// Largest page that the server returns.
constexpr int largestPage = 1000;
constexpr int shownDays = 14;
constexpr std::chrono::seconds pause(5);

/// Width in pixels that a card or a figure needs.
constexpr int widthOfOne = 320;

} // namespace

PageInfo DashboardPage::pageInfo()
{
    return {.id = u"dashboard"_s, .title = tr("Dashboard"), .icon = u"dashboard"_s};
}

DashboardPage::DashboardPage(const PageContext &context, QWidget *parent)
    : Page(pageInfo(), parent), m_session(context.session), m_zone(core::localTimeZone()),
      m_asTables(new QCheckBox(tr("Show &tables"), this)), m_stack(new QStackedWidget(this)),
      m_message(new EmptyState(this)), m_taskGrid(new QGridLayout), m_figureGrid(new QGridLayout),
      m_charts(new QWidget(this)), m_tables(new QWidget(this)),
      m_tableRow(new QBoxLayout(QBoxLayout::LeftToRight, m_tables)),
      m_days(new FigureTable(m_tables)), m_times(new FigureTable(m_tables))
{
    m_asTables->setObjectName(u"asTables"_s);
    m_asTables->setToolTip(tr("Shows the numbers of the charts"));
    heading().actions().addWidget(m_asTables);
    column().addWidget(m_stack, 1);
    auto *content = new QWidget(this);
    auto *rows = new QVBoxLayout(content);
    rows->setContentsMargins(0, spacing::one, 0, 0);
    rows->setSpacing(spacing::two);
    m_reviews->setObjectName(u"reviews"_s);
    rows->addWidget(m_reviews);
    connect(m_reviews, &Banner::actionTriggered, this,
            [this] { Q_EMIT pageWanted(u"inbox"_s, u"status=review"_s); });
    m_stores->setObjectName(u"storeWarning"_s);
    rows->addWidget(m_stores);
    connect(m_stores, &Banner::actionTriggered, this,
            [this] { Q_EMIT pageWanted(u"stores"_s, u"status="_s); });
    m_secrets->setObjectName(u"secretAlarms"_s);
    rows->addWidget(m_secrets);
    connect(m_secrets, &Banner::actionTriggered, this,
            [this] { Q_EMIT pageWanted(u"secrets"_s, u"status=overdue"_s); });
    m_taskGrid->setSpacing(spacing::two);
    rows->addLayout(m_taskGrid);
    rows->addSpacing(spacing::one);
    auto *title = new QVBoxLayout;
    title->setSpacing(spacing::half);
    title->addWidget(
        makeLabel(TextRole::Heading, tr("Requests of the last %1 days").arg(shownDays), content));
    QLabel *counting = makeLabel(
        TextRole::Muted,
        tr("Each request counts on the day of its creation, with its current status."), content);
    counting->setWordWrap(true);
    title->addWidget(counting);
    rows->addLayout(title);
    m_figureGrid->setHorizontalSpacing(spacing::four);
    m_figureGrid->setVerticalSpacing(spacing::three);
    m_figureGrid->setContentsMargins(0, 0, 0, 0);
    m_charts->setLayout(m_figureGrid);
    rows->addWidget(m_charts);
    m_tableRow->setContentsMargins(0, 0, 0, 0);
    m_tableRow->setSpacing(spacing::three);
    m_tableRow->addWidget(m_days, 0, Qt::AlignLeft | Qt::AlignTop);
    m_tableRow->addWidget(m_times, 0, Qt::AlignLeft | Qt::AlignTop);
    m_tableRow->addStretch(1);
    m_tables->hide();
    rows->addWidget(m_tables);
    rows->addStretch(1);
    m_stack->addWidget(m_message);
    m_stack->addWidget(new ReadingArea(tr("Figures"), content, this));
    m_message->show({.icon = u"dashboard"_s, .title = tr("Loading…")});
    connect(m_asTables, &QCheckBox::toggled, this, [this](bool asTables) {
        m_charts->setVisible(!asTables);
        m_tables->setVisible(asTables);
    });
    const QString view = info().id + u"/tables"_s;
    m_asTables->setChecked(!context.store.layout(view).isEmpty());
    connect(m_asTables, &QCheckBox::toggled, this, [&store = context.store, view](bool asTables) {
        store.setLayout(view, asTables ? "shown"_ba : QByteArray());
    });
    m_pause.setSingleShot(true);
    m_pause.setInterval(pause);
    connect(&m_pause, &QTimer::timeout, this, [this] {
        if (std::exchange(m_isWanted, false) && m_session.isSignedIn())
            refresh();
    });
}

DashboardPage::~DashboardPage() = default;

void DashboardPage::refresh()
{
    // A series of changes causes one refresh.
    if (m_pause.isActive() || m_call.isRunning()) {
        m_isWanted = true;
        if (!m_pause.isActive())
            m_pause.start();
        return;
    }
    m_pause.start();
    fetchOverview();
}

void DashboardPage::fetchOverview()
{
    QObject *context = m_call.start();
    m_session.requests().overview(
        shownDays, m_zone, context,
        m_call.ending<api::Overview>([this](ApiResult<api::Overview> answer) {
            if (answer) {
                fetchReviews();
                fetchSecrets();
                // Whoever may list agents may list stores.
                if (answer->agents)
                    fetchStores();
                return show(*answer);
            }
            // The server may lack the data of a time zone.
            if (answer.error().status == 400 && m_zone != core::localTimeOffset()) {
                m_zone = core::localTimeOffset();
                return fetchOverview();
            }
            fail(answer.error());
        }));
}

void DashboardPage::fetchReviews()
{
    using Requests = client::Page<api::AccessRequest>;
    QObject *context = m_reviewCall.start();
    m_session.requests().list(
        {.toReview = true}, {.limit = largestPage}, context,
        m_reviewCall.ending<Requests>([this](const ApiResult<Requests> &answer) {
            if (!answer && !client::isMissingFeature(answer.error()))
                return fail(answer.error());
            if (!answer || answer->items.empty())
                return m_reviews->hide();
            m_reviews->show(Tone::Bad,
                            counted(static_cast<int>(answer->items.size()),
                                    tr("emergency waits for its review."),
                                    tr("emergencies wait for their review.")),
                            tr("Show emergencies"));
        }));
}

void DashboardPage::fetchStores()
{
    using Stores = client::Page<api::Store>;
    QObject *context = m_storeCall.start();
    m_session.apis().inventory.stores(
        {.limit = largestPage}, context,
        m_storeCall.ending<Stores>([this](const ApiResult<Stores> &answer) {
            if (!answer && !client::isMissingFeature(answer.error()))
                return fail(answer.error());
            const auto count =
                answer ? std::ranges::count_if(answer->items, &api::Store::needsAttention) : 0;
            if (count == 0)
                return m_stores->hide();
            m_stores->show(Tone::Warning,
                           counted(static_cast<int>(count),
                                   tr("store does not work, or is not checked yet."),
                                   tr("stores do not work, or are not checked yet.")),
                           tr("Show stores"));
        }));
}

void DashboardPage::fetchSecrets()
{
    if (!m_session.may(model::permissions::secretList))
        return;
    QObject *context = m_secretCall.start();
    m_session.apis().inventory.summary(
        context, m_secretCall.ending<api::SecretsSummary>(
                     [this](const ApiResult<api::SecretsSummary> &answer) {
                         if (!answer && !client::isMissingFeature(answer.error()))
                             return fail(answer.error());
                         if (!answer || answer->overdue == 0)
                             return m_secrets->hide();
                         m_secrets->show(Tone::Warning,
                                         tr("Secrets: %1").arg(oneLine(answer->text)),
                                         tr("Show overdue secrets"));
                     }));
}

TaskCard *DashboardPage::task(const QString &id) const
{
    for (TaskCard *each : m_tasks) {
        if (each->shown().id == id)
            return each;
    }
    return nullptr;
}

FigureView *DashboardPage::figure(const QString &id) const
{
    for (FigureView *each : m_figures) {
        if (each->shown().id == id)
            return each;
    }
    return nullptr;
}

void DashboardPage::show(const api::Overview &overview)
{
    for (const DashboardTask &shown : tasksOf(overview, currentTime())) {
        TaskCard *card = task(shown.id);
        if (!card) {
            card = new TaskCard(this);
            card->setObjectName(u"task-"_s + shown.id);
            connect(card, &QPushButton::clicked, this, [this, card] {
                Q_EMIT pageWanted(card->shown().page, card->shown().argument);
            });
            m_tasks.push_back(card);
        }
        card->show(shown);
    }
    std::vector<DashboardFigure> byDay;
    std::vector<DashboardFigure> byTime;
    for (const DashboardFigure &shown : figuresOf(overview)) {
        (shown.isByDay ? byDay : byTime).push_back(shown);
        FigureView *view = figure(shown.id);
        if (!view) {
            view = new FigureView(this);
            view->setObjectName(u"figure-"_s + shown.id);
            m_figures.push_back(view);
        }
        view->show(shown);
    }
    m_days->show(byDay);
    m_times->setVisible(!byTime.empty());
    if (!byTime.empty())
        m_times->show(byTime);
    place();
    m_stack->setCurrentIndex(1);
}

int DashboardPage::columns() const
{
    return std::clamp(width() / widthOfOne, 1, 3);
}

void DashboardPage::place()
{
    const auto fill = [](QGridLayout &grid, const auto &widgets, int columns) {
        const int count = static_cast<int>(widgets.size());
        for (int at = 0; at < count; ++at) {
            // The last one fills its row.
            const int span = at + 1 < count ? 1 : columns - at % columns;
            grid.addWidget(widgets[static_cast<std::size_t>(at)], at / columns, at % columns, 1,
                           span);
        }
        for (int column = 0; column < grid.columnCount(); ++column)
            grid.setColumnStretch(column, column < columns ? 1 : 0);
    };
    fill(*m_taskGrid, m_tasks, columns());
    fill(*m_figureGrid, m_figures, columns());
    const int needed = m_days->sizeHint().width() + m_times->sizeHint().width() + spacing::three;
    m_tableRow->setDirection(needed < width() - 2 * spacing::three ? QBoxLayout::LeftToRight
                                                                   : QBoxLayout::TopToBottom);
}

void DashboardPage::resizeEvent(QResizeEvent *event)
{
    Page::resizeEvent(event);
    place();
}

void DashboardPage::fail(const client::ApiError &error)
{
    if (m_figures.empty())
        m_message->show({.icon = u"error"_s,
                         .title = tr("The figures could not be loaded"),
                         .detail = problemText(error)});
    else if (error.kind != client::ApiError::Kind::Unreachable && error.status != 401)
        Q_EMIT noticeRaised(problemText(error));
}

} // namespace sb::console

#include "moc_dashboard_page.cpp"
