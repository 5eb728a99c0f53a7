// Secrets that agents have discovered, without their values.
#include "console/agents/discovery_watch.h"
#include "console/pages/records.h"
#include "console/requests/inbox_page.h"
#include "console/requests/submit/change_several_dialog.h"
#include "console/requests/submit/submit_request_dialog.h"
#include "console/session/call_slot.h"
#include "console/style/text_style.h"
#include "console/tables/columns.h"
#include "console/texts/secret_text.h"
#include "console/widgets/banner.h"

#include <algorithm>

#include <QMenu>
#include <QRegularExpression>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::DiscoveredSecret;

namespace {

constexpr std::chrono::milliseconds typingPause(350);
/// In the list of statuses, although they are none.
const QString pastDue = u"overdue"_s;
const QString dueSoon = u"due"_s;
const QString changedOutside = u"outside"_s;
constexpr std::int64_t dueSoonSeconds = 30LL * 24 * 3600;

bool isPresent(const DiscoveredSecret &secret)
{
    return secret.status == api::SecretStatus::Present;
}

bool isOverdue(const DiscoveredSecret &secret)
{
    return secret.dueAt && *secret.dueAt <= currentTime();
}

/// Servers up to version 0.4.0 send no tags.
QString alarmsOf(const DiscoveredSecret &secret)
{
    QStringList texts;
    for (const api::RequestTag &tag : secret.tags)
        texts.append(tag.text);
    if (texts.isEmpty())
        texts = QStringList{isPresent(secret) ? QString() : tr("missing"),
                            isOverdue(secret) ? tr("overdue") : QString(),
                            secret.changedOutsideAt ? tr("changed outside") : QString()};
    texts.removeAll(QString());
    return texts.join(u", "_s);
}

Tone toneOfSecret(const DiscoveredSecret &secret)
{
    if (secret.changedOutsideAt)
        return Tone::Bad;
    return isOverdue(secret) || !isPresent(secret) ? Tone::Warning : Tone::Neutral;
}

SecretToChange toChange(const DiscoveredSecret &secret)
{
    client::RequestDraft draft{
        {.targetProviderType = secret.providerType, .targetSecretRef = secret.secretRef}};
    if (const QString mount = mountOf(secret); !mount.isEmpty())
        draft.targetProviderConfig.insert(u"kvMount"_s, mount);
    if (secret.clusterName.isEmpty())
        draft.unnamedStore = true;
    else
        draft.clusterName = secret.clusterName;
    if (secret.projectId)
        draft.project = core::toText(*secret.projectId);
    draft.environment = secret.environment;
    return {.name = secret.shownName(), .draft = draft};
}

bool isLabel(const QString &word)
{
    return word.indexOf(u':') > 0;
}

/// Splits `a:b c:d` into its words.
QStringList wordsFrom(const QString &text)
{
    static const QRegularExpression separators(u"[,\\s]+"_s);
    return text.split(separators, Qt::SkipEmptyParts);
}

/// A word without a colon is still being typed and is ignored.
QStringList labelsFrom(const QString &text)
{
    QStringList labels = wordsFrom(text);
    labels.removeIf([](const QString &word) { return !isLabel(word); });
    return labels;
}

class SecretsPage final : public RecordPage<DiscoveredSecret>
{
public:
    SecretsPage(const PageInfo &info, const PageContext &context, QWidget *parent)
        : RecordPage(info, context, parent), m_labels(new QLineEdit(this)),
          m_problem(makeLabel(TextRole::Body, {}, this)), m_status(new QComboBox(this))
    {
        start(record());
        explainEmptyList();
        panel().searchOnServer();
        panel().quickFilter().setToolTip(
            tr("Words in the name, keys, provider, store or KV mount, in any order"));
        makeFilters();
        makeAlarms();
        makeButtons();
        m_typing.setSingleShot(true);
        m_typing.setInterval(typingPause);
        connect(&m_typing, &QTimer::timeout, this, &SecretsPage::startOver);
        connect(&panel().quickFilter(), &QLineEdit::textChanged, this,
                [this] { m_typing.start(); });
        connect(&panel().quickFilter(), &QLineEdit::returnPressed, this, [this] {
            m_typing.stop();
            m_isEntering = true;
            startOver();
        });
    }

    ~SecretsPage() override
    {
        // The base classes delete the list later, which can change its selection.
        panel().view().disconnect(this);
        panel().view().selectionModel()->disconnect(this);
    }

    /// Selects a secret, given as `ID PATH`. The server searches for it, as the list can be long.
    /// `status=overdue` shows the overdue secrets instead.
    void open(const QString &secret) override
    {
        if (secret.startsWith("status="_L1))
            return showOnly(secret.section(u'=', 1));
        m_labels->clear();
        m_status->setCurrentIndex(0);
        panel().quickFilter().setText(secret.section(u' ', 1));
        m_typing.stop();
        startOver();
        RecordPage::open(secret.section(u' ', 0, 0));
    }

protected:
    /// The row says it all, and Enter opens the secret.
    void showRow(int) override {}

    void fetchRelated() override
    {
        RecordPage::fetchRelated();
        QObject *context = m_summaryCall.start();
        session().apis().inventory.summary(
            context,
            m_summaryCall.ending<api::SecretsSummary>(
                [this](const client::ApiResult<api::SecretsSummary> &answer) {
                    if (answer)
                        return showAlarms(*answer);
                    // The window tells of an ended session and of a server that is away.
                    if (answer.error().kind == client::ApiError::Kind::Refused &&
                        answer.error().status != 401 && !client::isMissingFeature(answer.error()))
                        m_alarms->show(Tone::Warning, tr("Overdue secrets could not be counted. %1")
                                                          .arg(problemText(answer.error())));
                }));
    }

    void received() override
    {
        QSet<QUuid> projects;
        for (const DiscoveredSecret &secret : model().rows()) {
            if (secret.projectId)
                projects.insert(*secret.projectId);
        }
        names().learn(NameDirectory::Kind::Projects, projects);
        explainEmptyList();
        if (model().rows().empty() && session().may(model::permissions::agentList))
            askForFailingStore();
        panel().view().groupBy(isAboutDates() ? QStringList()
                                              : QStringList{u"project"_s, u"environment"_s});
        RecordPage::received();
        offerButtons();
        if (std::exchange(m_isEntering, false) && panel().quickFilter().hasFocus())
            panel().enterList();
    }

private:
    Record<DiscoveredSecret> record()
    {
        const NameOf nameOf = std::cref(names());
        const auto isProduction = [this](const DiscoveredSecret &secret) {
            return names().isProduction(secret.projectId.value_or(QUuid()),
                                        secret.environment.value_or(QString()));
        };
        return {.one = tr("secret"),
                .many = tr("secrets"),
                .columns = secretColumns(nameOf, isProduction),
                .names = {NameDirectory::Kind::Environments},
                .list =
                    [this](const client::PageRequest &page, QObject *caller,
                           const client::PeopleCallback<client::Page<DiscoveredSecret>> &done) {
                        fetchSecrets(page, caller, done);
                    },
                .creation = discovery<DiscoveredSecret>(session(), *this)};
    }

    void fetchSecrets(const client::PageRequest &page, QObject *caller,
                      const client::PeopleCallback<client::Page<DiscoveredSecret>> &done)
    {
        session().apis().inventory.secrets(
            filter(), page, caller,
            [this, done, isFirst = page.cursor.isEmpty()](
                client::ApiResult<client::Page<DiscoveredSecret>> answer) {
                if (answer && isFirst) {
                    m_gap->setText(oneLine(answer->note));
                    m_gap->setVisible(!answer->note.isEmpty());
                }
                done(std::move(answer));
            });
    }

    void makeAlarms()
    {
        m_gap->setObjectName(u"searchGap"_s);
        m_gap->setWordWrap(true);
        m_gap->hide();
        column().insertWidget(0, m_gap);
        m_alarms->setObjectName(u"alarms"_s);
        column().insertWidget(0, m_alarms);
        connect(m_alarms, &Banner::actionTriggered, this, [this] { showOnly(m_offeredStatus); });
        connect(m_status, &QComboBox::currentIndexChanged, this, [this] {
            // The server's order is that of the work.
            if (isAboutDates())
                panel().view().sortByColumn(-1, Qt::AscendingOrder);
        });
    }

    /// Its button leads to the next list that has work, and at last back to all secrets.
    void showAlarms(const api::SecretsSummary &summary)
    {
        if (summary.text.isEmpty())
            return m_alarms->hide();
        const QString status = m_status->currentData().toString();
        QString action = tr("Show all");
        m_offeredStatus.clear();
        if (summary.overdue > 0 && status != pastDue && status != changedOutside) {
            m_offeredStatus = pastDue;
            action = tr("Show overdue");
        } else if (summary.changedOutside > 0 && status != changedOutside) {
            m_offeredStatus = changedOutside;
            action = tr("Show changed outside");
        }
        m_alarms->show(Tone::Warning, oneLine(summary.text), action);
    }

    void showOnly(const QString &status)
    {
        m_labels->clear();
        clearFilters();
        m_typing.stop();
        const int at = status.isEmpty() ? 0 : std::max(0, m_status->findData(status));
        if (at == m_status->currentIndex())
            startOver();
        m_status->setCurrentIndex(at);
    }

    [[nodiscard]] bool isAboutDates() const
    {
        const QString status = m_status->currentData().toString();
        return status == pastDue || status == dueSoon;
    }

    void makeButtons()
    {
        TableView &view = panel().view();
        view.allowSeveral();
        auto *bar = new QHBoxLayout;
        bar->setSpacing(spacing::one);
        column().addLayout(bar);
        const auto add = [this, bar](const QString &name, const QString &text, const QString &what,
                                     const std::function<void()> &action) {
            auto *button = new QPushButton(text, this);
            button->setObjectName(name);
            button->setToolTip(what);
            button->setAutoDefault(false);
            bar->addWidget(button);
            connect(button, &QPushButton::clicked, this, action);
            return button;
        };
        m_show = add(u"showSecret"_s, tr("Sho&w secret"),
                     tr("Opens its keys, its open requests and its history"),
                     [this] { showSecret(model().at(currentRow())); });
        openWith(*m_show);
        m_request = add(u"requestAccess"_s, tr("&Read…"), tr("Opens a new request for this secret"),
                        [this] { openDialog(requestFor(model().at(currentRow()), window())); });
        m_change = add(u"changeSelected"_s, tr("&Change…"),
                       tr("Opens one form for the selected secrets. Shift or Ctrl selects several"),
                       [this] { change(panel().view().selectedSourceRows()); });
        m_changeDue = add(u"changeDue"_s, tr("Change &all due…"),
                          tr("Opens one form for the listed secrets for which no change waits"),
                          [this] { change(rowsWithWork()); });
        setTone(*m_changeDue, u"primary"_s);
        bar->addStretch(1);
        connect(&view, &TableView::currentSourceRowChanged, this, &SecretsPage::offerButtons);
        connect(view.selectionModel(), &QItemSelectionModel::selectionChanged, this,
                &SecretsPage::offerButtons);
        connect(&view, &TableView::contextMenuWanted, this, [this](QMenu *menu) {
            for (const QPushButton *button : {m_show, m_request, m_change}) {
                if (button->isVisible())
                    menu->addAction(button->text(), button, &QPushButton::click);
            }
        });
        offerButtons();
    }

    void offerButtons()
    {
        const bool mayRequest = session().may(model::permissions::secretRequest);
        const std::size_t selected = panel().view().selectedSourceRows().size();
        m_show->setEnabled(currentRow() >= 0);
        m_request->setVisible(mayRequest);
        m_request->setEnabled(currentRow() >= 0 && selected < 2);
        m_change->setVisible(mayRequest);
        m_change->setEnabled(selected > 0);
        m_change->setText(selected > 1 ? tr("&Change %1 secrets…").arg(selected) : tr("&Change…"));
        m_changeDue->setVisible(mayRequest && isAboutDates() && !rowsWithWork().empty());
    }

    std::vector<int> rowsWithWork()
    {
        const TableFilterModel &shown = panel().filter();
        std::vector<int> rows;
        for (int at = 0; at < shown.rowCount(); ++at) {
            const int row = shown.mapToSource(shown.index(at, 0)).row();
            if (row >= 0 && model().at(row).dueAt && isPresent(model().at(row)) &&
                !model().at(row).changeWaits.value_or(false))
                rows.push_back(row);
        }
        return rows;
    }

    void change(const std::vector<int> &rows)
    {
        std::vector<SecretToChange> secrets;
        secrets.reserve(rows.size());
        for (const int row : rows)
            secrets.push_back(toChange(model().at(row)));
        auto *dialog = new ChangeSeveralDialog(session(), std::move(secrets), {}, window());
        connect(dialog, &ChangeSeveralDialog::told, this, &Page::tell);
        openDialog(dialog);
    }

    client::SecretFilter filter()
    {
        client::SecretFilter wanted{.search = panel().quickFilter().text().simplified(),
                                    .labels = labelsFrom(m_labels->text()),
                                    .withKeys = true,
                                    .order = isAboutDates() ? api::SecretOrder::Due
                                                            : api::SecretOrder::Project};
        const QString status = m_status->currentData().toString();
        if (status == pastDue)
            wanted.dueBefore = currentTime();
        else if (status == dueSoon)
            wanted.dueBefore = currentTime().plusSeconds(dueSoonSeconds);
        else if (status == changedOutside)
            wanted.changedOutside = true;
        else
            wanted.status = status;
        return wanted;
    }

    void showSecret(const DiscoveredSecret &secret)
    {
        Q_EMIT pageWanted(u"secret"_s, secretArgument(secret.id, secret.shownName()));
    }

    void makeFilters()
    {
        m_labels->setObjectName(u"labels"_s);
        m_labels->setAccessibleName(tr("Labels"));
        m_labels->setPlaceholderText(tr("Labels, such as app:shop"));
        m_labels->setMinimumWidth(
            fontMetrics().horizontalAdvance(m_labels->placeholderText() + u"mmm"_s));
        m_labels->setToolTip(
            tr("Shows only secrets with all of these labels, separated by spaces"));
        m_labels->setClearButtonEnabled(true);
        connect(m_labels, &QLineEdit::textChanged, this, [this] {
            setTone(*m_labels, {});
            m_problem->hide();
            m_typing.start();
        });
        connect(m_labels, &QLineEdit::editingFinished, this, &SecretsPage::checkLabels);
        m_problem->setObjectName(u"labelProblem"_s);
        m_problem->setText(
            tr("Enter labels with name and value, such as app:shop. Other words do not filter."));
        m_problem->setProperty("tone", u"bad"_s);
        m_problem->setWordWrap(true);
        m_problem->hide();
        column().insertWidget(0, m_problem);
        panel().bar().insertWidget(0, m_labels);
        m_status->addItem(tr("Any status"));
        m_status->addItem(tr("present"), u"present"_s);
        m_status->addItem(tr("missing"), u"missing"_s);
        m_status->addItem(tr("overdue"), pastDue);
        m_status->addItem(tr("due in 30 days"), dueSoon);
        m_status->addItem(tr("changed outside"), changedOutside);
        addFilter(1, *m_status, u"status"_s, tr("Status"),
                  tr("Shows only secrets that agents find or miss, that come due, or that were "
                     "changed outside"));
    }

    /// Marks labels that do not filter.
    void checkLabels()
    {
        const QStringList words = wordsFrom(m_labels->text());
        const bool isGood = std::all_of(words.begin(), words.end(), isLabel);
        setTone(*m_labels, isGood ? QString() : u"bad"_s);
        m_problem->setVisible(!isGood);
    }

    /// The list may be empty because a store does not work.
    void askForFailingStore()
    {
        using Stores = client::Page<api::Store>;
        QObject *context = m_storeCall.start();
        session().apis().inventory.stores(
            {.limit = 1000}, context,
            m_storeCall.ending<Stores>([this](const client::ApiResult<Stores> &answer) {
                // The page of stores tells why they cannot be listed.
                if (!answer)
                    return;
                const auto found = std::ranges::find_if(answer->items, &api::Store::needsAttention);
                m_storeProblem = found == answer->items.end()
                                     ? QString()
                                     : tr("Secrets of the store “%1” may be missing. %2")
                                           .arg(oneLine(found->name.isEmpty() ? found->providerType
                                                                              : found->name),
                                                oneLine(found->healthText));
                explainEmptyList();
            }));
    }

    /// Says what to do when no secret matches.
    void explainEmptyList()
    {
        const QString advice =
            panel().quickFilter().text().isEmpty()
                ? tr("No known secret matches. Agents report the names of secrets, never their "
                     "values.")
                : tr("The search covers names, known keys, providers, stores and KV mounts. For a "
                     "project or an environment, use “Filter by” under “Options” instead.");
        panel().setEmptyText(
            {.icon = info().icon,
             .title = tr("No secrets found"),
             .detail = QStringList{m_storeProblem, advice}.join(u"\n\n"_s).trimmed(),
             .action = session().may(model::permissions::jobCreate) ? tr("Discover secrets…")
                                                                    : QString()});
    }

    /// Returns the dialog that requests access to the secret.
    QDialog *requestFor(const DiscoveredSecret &secret, QWidget *parent)
    {
        auto *dialog = new SubmitRequestDialog(session(), store(), parent);
        dialog->startWith(secret);
        // The requests page shows the request, and what it waits for.
        if (auto *requests = window()->findChild<InboxPage *>())
            requests->expectRequestOf(*dialog);
        return dialog;
    }

    QLineEdit *m_labels;
    QLabel *m_problem;
    QComboBox *m_status;
    Banner *m_alarms = new Banner(this);
    /// The list to which the button of the alarms leads.
    QString m_offeredStatus;
    CallSlot m_summaryCall{this};
    /// Says what the search has not covered.
    QLabel *m_gap = makeLabel(TextRole::Body, {}, this);
    QPushButton *m_show = nullptr;
    QPushButton *m_request = nullptr;
    QPushButton *m_change = nullptr;
    QPushButton *m_changeDue = nullptr;
    /// Delays the search until the user stops typing.
    QTimer m_typing;
    /// The user has pressed Enter in the search and goes on in the list when its rows arrive.
    bool m_isEntering = false;
    CallSlot m_storeCall{this};
    /// Names a store that does not work, with the cause. Empty if all work.
    QString m_storeProblem;
};

} // namespace

std::vector<Column<DiscoveredSecret>>
secretColumns(const NameOf &projectName,
              const std::function<bool(const DiscoveredSecret &)> &isProduction)
{
    const auto environment = [](const DiscoveredSecret &row) {
        return row.environment.value_or(QString());
    };
    std::vector<Column<DiscoveredSecret>> columns{
        {.id = u"ref"_s,
         .title = tr("Secret"),
         .text =
             [](const DiscoveredSecret &row) {
                 return row.matchingKeys.isEmpty()
                            ? row.shownName()
                            : u"%1 (%2)"_s.arg(row.shownName(), row.matchingKeys.join(u", "_s));
             },
         .width = 320,
         .isName = true,
         .cut = Qt::ElideLeft,
         .isMono = true,
         .exact = &DiscoveredSecret::shownName},
        textColumn(u"provider"_s, tr("Provider"), 88, &DiscoveredSecret::providerType),
        textColumn(u"cluster"_s, tr("Store"), 88, &DiscoveredSecret::clusterName),
        {.id = u"mount"_s, .title = tr("KV mount"), .text = mountOf, .width = 88, .rank = 2},
        {.id = u"project"_s,
         .title = tr("Project"),
         .text =
             [=](const DiscoveredSecret &row) {
                 return row.projectId ? projectName(*row.projectId) : QString();
             },
         .width = 136,
         .rank = 2},
        {.id = u"environment"_s,
         .title = tr("Environment"),
         .text =
             [=](const DiscoveredSecret &row) {
                 return isProduction(row) ? tr("Production") : environment(row);
             },
         .width = 136,
         .rank = 1,
         .toolTip = environment,
         .exact = environment,
         .tone =
             [=](const DiscoveredSecret &row) {
                 return isProduction(row) ? Tone::Production : Tone::Neutral;
             }},
        {.id = u"status"_s,
         .title = tr("Status"),
         .text = alarmsOf,
         .width = 240,
         .less =
             [](const DiscoveredSecret &left, const DiscoveredSecret &right) {
                 return left.dueAt && (!right.dueAt || *left.dueAt < *right.dueAt);
             },
         .exact = [](const DiscoveredSecret &row) { return row.status.text(); },
         .tone = toneOfSecret,
         .icon =
             [](const DiscoveredSecret &row) {
                 return toneOfSecret(row) == Tone::Neutral ? QString() : u"warning"_s;
             }},
        {.id = u"labels"_s,
         .title = tr("Labels"),
         .text = [](const DiscoveredSecret &row) { return labelsText(row.labels); },
         .width = 160,
         .rank = 2},
        textColumn(u"version"_s, tr("Version"), 80, &DiscoveredSecret::version),
        timeColumn(u"seen"_s, tr("Last seen"), 128, &DiscoveredSecret::lastSeenAt),
        timeColumn(u"due"_s, tr("Due"), 96, &DiscoveredSecret::dueAt),
        timeColumn(u"outside"_s, tr("Changed outside"), 128, &DiscoveredSecret::changedOutsideAt)};
    const QStringList first{u"ref"_s, u"project"_s, u"environment"_s, u"status"_s};
    for (Column<DiscoveredSecret> &column : columns)
        column.isHidden = !first.contains(column.id);
    return columns;
}

PageEntry secretsPage()
{
    return pageOf<SecretsPage>({.id = u"secrets"_s,
                                .title = tr("Secrets"),
                                .icon = u"secret"_s,
                                .permission = model::permissions::secretList});
}

} // namespace sb::console
