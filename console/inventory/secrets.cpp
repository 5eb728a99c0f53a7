// Secrets that agents have discovered.
#include "console/agents/discovery_watch.h"
#include "console/inventory/secret_detail.h"
#include "console/pages/records.h"
#include "console/style/icon.h"
#include "console/tables/columns.h"
#include "console/texts/key_text.h"
#include "console/texts/secret_text.h"
#include "console/texts/store_type.h"
#include "console/widgets/banner.h"

#include <algorithm>

#include <QKeyEvent>
#include <QMenu>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::DiscoveredSecret;

namespace {

constexpr std::chrono::milliseconds typingPause(350);
/// View IDs. Any other view ID is a secret status.
const QString allSecrets;
const QString pastDue = u"overdue"_s;
const QString dueSoon = u"due"_s;
const QString changedOutside = u"outside"_s;
constexpr std::int64_t dueSoonSeconds = 30LL * 24 * 3600;

/// Returns the less common views, which only have a tab while they are shown.
std::vector<HeadingTab> rarerViewsOfSecrets()
{
    return {{dueSoon, tr("Due within 30 days"), tr("Secrets that are overdue or due soon")},
            {u"present"_s, tr("Present"), tr("Secrets that agents can find")},
            {u"missing"_s, tr("Missing"), tr("Secrets that agents can no longer find")}};
}

bool isPresent(const DiscoveredSecret &secret)
{
    return secret.status == api::SecretStatus::Present;
}

ListRow rowOfSecret(const DiscoveredSecret &secret, bool isByDate)
{
    ListRow row{.kind = RowKind::Name, .badge = {.icon = u"secret"_s}};
    const QString name = secret.shownName();
    // Skip the last character, because a name may end with a slash.
    const qsizetype slash = isByDate ? -1 : name.lastIndexOf(u'/', -2);
    if (!isByDate)
        row.group = slash > 0 ? oneLine(name.left(slash)) : tr("No folder");
    if (secret.environmentType == api::EnvironmentType::Prod && !isByDate)
        row.groupChip = {tr("Production"), Tone::Production};
    row.title = oneLine(slash > 0 ? name.mid(slash + 1) : name);
    if (!secret.matchingKeys.isEmpty())
        row.title.add(u' ' + oneLine(secret.matchingKeys.join(u", "_s)), Emphasis::Muted);
    QStringList remarks;
    for (const api::RequestTag &tag : secret.tags) {
        if (tag.level == "warning"_L1 || tag.level == "danger"_L1)
            row.chips.push_back({oneLine(tag.text), toneOfLevel(tag.level)});
        else
            remarks.append(oneLine(tag.text));
    }
    // Only due dates that are near get a tag, so show later ones as a remark.
    if (isByDate && secret.dueAt && *secret.dueAt > currentTime().plusSeconds(dueSoonSeconds))
        remarks.prepend(tr("due %1").arg(relativeText(*secret.dueAt)));
    row.aside = remarks.join(u" · "_s);
    return row;
}

class SecretsPage final : public TablePage
{
public:
    SecretsPage(const PageInfo &info, const PageContext &context, QWidget *parent)
        : TablePage(info, context, parent), m_detail(*this, context)
    {
        showSplit(m_model, m_detail.view());
        makeList();
        makeSearch();
        makeHeading();
        explainEmptyList();
    }

    ~SecretsPage() override
    {
        // Disconnect now, because the base classes delete the list later, which can change its
        // selection.
        panel().view().removeEventFilter(this);
        panel().view().selectionModel()->disconnect(this);
    }

    /// If `argument` comes from `secretArgument`, shows that secret and looks up its keys. An
    /// argument like `status=overdue` shows a view, and any other text is used as a search.
    void open(const QString &argument) override
    {
        const auto id = core::uuidFromText(argument.section(u' ', 0, 0));
        if (!id) {
            const bool isView = argument.startsWith("status="_L1);
            clearFilters();
            panel().quickFilter().setText(isView ? QString() : argument);
            return showView(isView ? argument.section(u'=', 1) : allSecrets);
        }
        m_keepsDetail = true;
        m_detail.showId(*id, argument.section(u' ', 1));
        panel().view().selectSourceRow(-1);
        panel().view().selectSourceRow(m_model.rowOf(core::toText(*id)));
        split().openDetail();
    }

protected:
    void fetch(const client::PageRequest &page) override
    {
        QObject *context = callContext();
        const client::SecretFilter wanted = filter();
        session().apis().inventory.secrets(
            wanted, page, context,
            [this, page, take = receiving(m_model), hasLabels = !wanted.labels.isEmpty()](
                client::ApiResult<client::Page<DiscoveredSecret>> response) {
                if (response && page.cursor.isEmpty()) {
                    // No secret has these labels, so search again and treat them as ordinary words.
                    // A word with a colon can also mean STORE:NAME.
                    if (hasLabels && response->items.empty() && std::exchange(m_readsLabels, false))
                        return fetch(page);
                    m_searchLimitNote = oneLine(response->note);
                }
                take(std::move(response));
            });
    }

    void fetchRelated() override
    {
        m_readsLabels = true;
        m_detail.refresh();
        session().apis().inventory.summary(m_summaryCall, [this](const auto &response) {
            m_summary = response.value_or(api::SecretsSummary());
            // Don't show an expired session or an unreachable server here, because the main window
            // reports those.
            const bool isHandled =
                response || !client::isRefusal(response.error()) || response.error().status == 401;
            m_summaryProblem = isHandled ? QString() : problemText(response.error());
            showTabs();
            showNote();
        });
    }

    void received() override
    {
        explainEmptyList();
        if (m_model.rows().empty() && session().may(model::permissions::agentList))
            askForFailingStore();
        TableView &list = panel().view();
        const int shown = m_model.rowOf(core::toText(m_detail.shownId()));
        const bool keepsDetail = std::exchange(m_keepsDetail, true) && !m_detail.shownId().isNull();
        if (list.selectedSourceRows().empty() && shown >= 0) {
            list.selectSourceRow(shown);
        } else if (list.selectedSourceRows().empty() && !keepsDetail) {
            m_detail.show({});
            list.selectSourceRow(panel().filter().mapToSource(panel().filter().index(0, 0)).row());
        }
        showSelected();
        showTabs();
        showNote();
        if (std::exchange(m_entersListOnLoad, false) && panel().quickFilter().hasFocus())
            panel().enterList();
    }

    /// Looks up the keys when Enter is pressed. We can't use row activation for this, because on
    /// some desktops a single click activates a row, and that must not start a job.
    bool eventFilter(QObject *watched, QEvent *event) override
    {
        const int key =
            event->type() == QEvent::KeyPress ? static_cast<QKeyEvent *>(event)->key() : 0;
        if (watched != &panel().view() || (key != Qt::Key_Return && key != Qt::Key_Enter))
            return TablePage::eventFilter(watched, event);
        m_detail.lookUpKeys();
        split().openDetail();
        return true;
    }

private:
    void makeList()
    {
        panel().setRowName(tr("secret"), tr("secrets"));
        panel().searchOnServer();
        const auto rowAt = [this](int row) {
            const DiscoveredSecret &secret = m_model.at(row);
            return rowOfSecret(secret, isByDate());
        };
        m_model.setSpokenText([rowAt](int row) { return spokenText(rowAt(row)); });
        panel().showAsRows(rowAt, tr("Name, key or label"));
        split().setListWidth(Split::ListWidth::Short);
        m_note->setObjectName(u"listNote"_s);
        auto *above = new QWidget(this);
        auto *margins = new QVBoxLayout(above);
        margins->setContentsMargins(12, 0, 12, 0);
        margins->addWidget(m_note);
        panel().addAboveRows(*above);
        connect(m_note, &Banner::actionTriggered, this,
                [this] { m_detail.changeSeveral(secretsNeedingChange()); });
        TableView &list = panel().view();
        list.setAccessibleDescription(
            tr("Press Enter to look up the keys, or the menu key for more actions."));
        list.allowSeveral();
        list.installEventFilter(this);
        connect(list.selectionModel(), &QItemSelectionModel::selectionChanged, this,
                &SecretsPage::showSelected);
        connect(&list, &TableView::doubleClicked, &m_detail, &SecretDetail::lookUpKeys);
        connect(&list, &TableView::contextMenuWanted, this,
                [this](QMenu *menu) { m_detail.fillMenu(*menu); });
        connect(&panel(), &TablePanel::emptyActionTriggered, m_discovery, &DiscoveryWatch::start);
    }

    void makeSearch()
    {
        QLineEdit &search = panel().quickFilter();
        search.setToolTip(
            tr("Search by name, key, provider, store, KV mount or a label like app:shop (Ctrl+F)"));
        m_typing.setSingleShot(true);
        m_typing.setInterval(typingPause);
        connect(&m_typing, &QTimer::timeout, this, &SecretsPage::startList);
        connect(&search, &QLineEdit::textChanged, this, [this] { m_typing.start(); });
        connect(&search, &QLineEdit::returnPressed, this, [this] {
            m_entersListOnLoad = true;
            startList();
        });
    }

    void makeHeading()
    {
        connect(&heading(), &PageHeading::tabChosen, this, [this](const QString &view) {
            showView(view);
            // Leave the focus on the tabs if they have it, so that the arrow keys can move on to
            // the next view.
            if (!heading().tabs().hasFocus())
                takeFocus();
        });
        showTabs();
        auto *options = new QPushButton(tr("&Options"), this);
        options->setObjectName(u"listOptions"_s);
        options->setToolTip(tr("Sort, filter or export the list, or discover secrets"));
        setTone(*options, u"quiet"_s);
        options->setMenu(makeOptions(options));
        headingBar().addWidget(options);
        if (!session().may(model::permissions::secretRequest))
            return;
        auto *add = new QPushButton(icon(u"add"_s), tr("New secret…"), this);
        add->setObjectName(u"newSecret"_s);
        add->setToolTip(tr("Request a new secret with its initial values"));
        headingBar().addWidget(add);
        connect(add, &QPushButton::clicked, this, [this] { m_detail.requestNew(); });
    }

    QMenu *makeOptions(QWidget *parent)
    {
        auto *menu = new QMenu(parent);
        QAction *byDate = menu->addAction(tr("S&ort by due date"), this, [this] {
            m_wantsDates = !m_wantsDates;
            showView(m_view);
        });
        byDate->setCheckable(true);
        connect(menu, &QMenu::aboutToShow, this, [this, byDate] {
            byDate->setChecked(isByDate());
            byDate->setEnabled(!isDueDateView());
        });
        QMenu *only = menu->addMenu(icon(u"filter"_s), tr("&Show only"));
        for (const HeadingTab &view : rarerViewsOfSecrets())
            only->addAction(view.title, this, [this, id = view.id] { showView(id); });
        only->addSeparator();
        const QStringList filtered{u"cluster"_s, u"project"_s, u"environment"_s};
        for (int column = 0; column < m_model.columnCount(); ++column) {
            if (filtered.contains(m_model.styleOf(column).id))
                only->addAction(
                    tr("%1…").arg(m_model.headerData(column, Qt::Horizontal).toString()), this,
                    [this, column] { panel().view().askForFilter(column); });
        }
        menu->addAction(icon(u"export"_s), tr("&Export…"), &panel(), &TablePanel::chooseExport);
        if (session().may(model::permissions::jobCreate))
            menu->addAction(icon(u"search"_s), tr("&Discover secrets…"), m_discovery,
                            &DiscoveryWatch::start);
        return menu;
    }

    void showTabs()
    {
        const auto titled = [](const QString &title, std::int64_t count) {
            return count > 0 ? u"%1 %2"_s.arg(title, QLocale().toString(qint64{count})) : title;
        };
        // The row count is only the total if the list is unfiltered and fully loaded.
        if (m_view == allSecrets && panel().quickFilter().text().isEmpty())
            m_total = m_model.hasMore() ? 0 : m_model.rowCount();
        std::vector<HeadingTab> tabs{
            {allSecrets, titled(tr("All"), m_total), tr("All secrets you have permission to list")},
            {pastDue, titled(tr("Overdue"), m_summary.overdue), tr("Most overdue secrets first")},
            {changedOutside, titled(tr("Changed outside"), m_summary.changedOutside),
             tr("Secrets that were changed directly in their store")}};
        std::ranges::copy_if(rarerViewsOfSecrets(), std::back_inserter(tabs),
                             [this](const HeadingTab &tab) { return tab.id == m_view; });
        heading().setTabs(tabs, m_view);
    }

    /// Updates the banner above the list, which explains what the list leaves out, or offers to
    /// change the due secrets.
    void showNote()
    {
        const std::size_t work = isDueDateView() && session().may(model::permissions::secretRequest)
                                     ? secretsNeedingChange().size()
                                     : 0;
        QStringList lines{m_summaryProblem.isEmpty()
                              ? QString()
                              : tr("Could not count overdue secrets. %1").arg(m_summaryProblem),
                          m_searchLimitNote, isDueDateView() ? oneLine(m_summary.text) : QString(),
                          m_view == changedOutside ? oneLine(m_summary.watchNote) : QString()};
        lines.removeAll(QString());
        if (lines.isEmpty() && work > 0)
            lines.append(tr("You can change all of these secrets at once."));
        if (lines.isEmpty())
            return m_note->hide();
        m_note->showMessage(m_summaryProblem.isEmpty() ? Tone::Info : Tone::Bad, lines.join(u' '),
                            work > 0 ? tr("Change %1…").arg(work) : QString());
    }

    void showView(const QString &view)
    {
        m_view = view;
        m_model.clear();
        m_note->hide();
        startList();
    }

    void startList()
    {
        m_typing.stop();
        m_keepsDetail = false;
        startOver();
    }

    /// Shows the selection in the detail pane. If the shown secret has dropped out of the list, the
    /// pane keeps showing it.
    void showSelected()
    {
        std::vector<DiscoveredSecret> selected;
        for (const int row : panel().view().selectedSourceRows())
            selected.push_back(m_model.at(row));
        if (!selected.empty() || m_detail.shownId().isNull())
            m_detail.show(std::move(selected));
    }

    [[nodiscard]] bool isDueDateView() const { return m_view == pastDue || m_view == dueSoon; }

    [[nodiscard]] bool isByDate() const { return m_wantsDates || isDueDateView(); }

    /// Returns the listed secrets that have a due date and no pending change.
    std::vector<DiscoveredSecret> secretsNeedingChange()
    {
        std::vector<DiscoveredSecret> secrets;
        for (int row = 0; row < m_model.rowCount(); ++row) {
            const DiscoveredSecret &secret = m_model.at(row);
            if (panel().filter().matches(row) && secret.dueAt && isPresent(secret) &&
                !secret.changeWaits.value_or(false))
                secrets.push_back(secret);
        }
        return secrets;
    }

    client::SecretFilter filter()
    {
        client::SecretFilter wanted{.withKeys = true,
                                    .order = isByDate() ? api::SecretOrder::Due
                                                        : api::SecretOrder::Project};
        QStringList words;
        for (const QString &word : panel().quickFilter().text().simplified().split(u' '))
            (m_readsLabels && word.indexOf(u':') > 0 ? wanted.labels : words).append(word);
        wanted.search = words.join(u' ');
        if (m_view == pastDue)
            wanted.dueBefore = currentTime();
        else if (m_view == dueSoon)
            wanted.dueBefore = currentTime().plusSeconds(dueSoonSeconds);
        else if (m_view == changedOutside)
            wanted.changedOutside = true;
        else
            wanted.status = m_view;
        return wanted;
    }

    /// Checks whether a store has a problem, which could explain an empty list.
    void askForFailingStore()
    {
        session().apis().inventory.stores(
            {.limit = 1000}, m_storeCall, [this](const auto &response) {
                // Ignore errors. The stores page explains why stores can't be listed.
                if (!response)
                    return;
                const auto found =
                    std::ranges::find_if(response->items, &api::Store::needsAttention);
                m_storeProblem = found == response->items.end()
                                     ? QString()
                                     : tr("Secrets from store “%1” may be missing. %2")
                                           .arg(oneLine(found->name.isEmpty()
                                                            ? storeTypeName(found->providerType)
                                                            : found->name),
                                                oneLine(found->healthText));
                explainEmptyList();
            });
    }

    /// Sets the advice that is shown when no secret matches.
    void explainEmptyList()
    {
        const bool isSearch = !panel().quickFilter().text().isEmpty();
        const bool offersDiscovery =
            m_view == allSecrets && session().may(model::permissions::jobCreate);
        const QString advice =
            isSearch ? tr("You can search by name, known key, store or a label like app:shop. To "
                          "filter by project or environment, use “Options”.")
            : m_view == allSecrets ? tr("Agents report secret names, never hidden values.")
                                   : tr("See the “All” tab for other secrets.");
        panel().setEmptyText(
            {.icon = info().icon,
             .title = tr("No secrets found"),
             .detail = QStringList{m_storeProblem, advice}.join(u"\n\n"_s).trimmed(),
             .action = offersDiscovery ? tr("Discover secrets…") : QString()});
    }

    RowTableModel<DiscoveredSecret> &m_model =
        *new RowTableModel<DiscoveredSecret>(secretColumns(), this);
    SecretDetail m_detail;
    DiscoveryWatch *m_discovery = new DiscoveryWatch(session(), *this);
    Banner *m_note = new Banner(this);
    QString m_view = allSecrets;
    bool m_wantsDates = false;
    /// Whether the detail pane keeps its secret when rows arrive. It is false after the view or
    /// search changes, so that the first of the new rows gets selected.
    bool m_keepsDetail = true;
    /// Whether search words with a colon are treated as labels. False after no secret matched those
    /// labels.
    bool m_readsLabels = true;
    /// The server's note on what the search didn't cover.
    QString m_searchLimitNote;
    /// The total number of secrets, or 0 if unknown.
    int m_total = 0;
    api::SecretsSummary m_summary;
    QString m_summaryProblem;
    client::CallSlot m_summaryCall{this};
    /// Delays the search until the user stops typing.
    QTimer m_typing;
    /// The user pressed Enter in the search field, so the focus moves to the list when the rows
    /// arrive.
    bool m_entersListOnLoad = false;
    client::CallSlot m_storeCall{this};
    /// A message that names a failing store and the cause. Empty if all stores are working.
    QString m_storeProblem;
};

} // namespace

std::vector<Column<DiscoveredSecret>> secretColumns()
{
    using Secret = DiscoveredSecret;
    return {{.id = u"ref"_s, .title = tr("Secret"), .text = &Secret::shownName, .isName = true},
            textColumn(u"provider"_s, tr("Provider"), 88, &Secret::providerType),
            textColumn(u"cluster"_s, tr("Store"), 88, &Secret::clusterName),
            textColumn(u"mount"_s, tr("KV mount"), 88, mountOf),
            {.id = u"project"_s, .title = tr("Project"), .text = &Secret::projectName},
            {.id = u"environment"_s,
             .title = tr("Environment"),
             .text = [](const Secret &row) { return row.environment.value_or(QString()); }},
            {.id = u"status"_s,
             .title = tr("Status"),
             .text = [](const Secret &row) { return row.status.text(); }},
            {.id = u"labels"_s,
             .title = tr("Labels"),
             .text = [](const Secret &row) { return labelsText(row.labels); }},
            textColumn(u"version"_s, tr("Version"), 80, &Secret::version),
            timeColumn(u"seen"_s, tr("Last seen"), 128, &Secret::lastSeenAt),
            timeColumn(u"due"_s, tr("Due"), 96, &Secret::dueAt),
            timeColumn(u"outside"_s, tr("Changed outside"), 128, &Secret::changedOutsideAt)};
}

PageEntry secretsPage()
{
    return pageOf<SecretsPage>({.id = u"secrets"_s,
                                .title = tr("Secrets"),
                                .icon = u"secret"_s,
                                .permission = model::permissions::secretList});
}

} // namespace sb::console
