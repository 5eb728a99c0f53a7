// One secret: its keys, its rules, what is going on with it, and its history.
#include "console/inventory/secret_page_columns.h"
#include "console/locks/known_locks.h"
#include "console/pages/records.h"
#include "console/requests/inbox_page.h"
#include "console/requests/request_columns.h"
#include "console/requests/submit/key_choice_dialog.h"
#include "console/style/icon.h"
#include "console/tables/columns.h"
#include "console/texts/key_text.h"
#include "console/texts/secret_text.h"
#include "console/widgets/banner.h"
#include "shared/api/later_text.h"
#include "shared/api/provider_types.h"
#include "shared/api/request_text.h"
#include "shared/model/permission.h"

#include <utility>

#include <QApplication>
#include <QMenu>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::HistoryKind;
using api::SecretDetails;
using api::SecretHistoryEntry;
using api::SecretKey;

namespace {

// Of secretKeyColumns().
constexpr int changeKeyColumn = 2;
constexpr int readKeyColumn = 3;

QStringList keyNamesOf(const SecretDetails &secret)
{
    QStringList names;
    for (const SecretKey &key : secret.keys)
        names.append(key.name);
    return names;
}

/// Returns a request for the secret, without keys.
api::AccessRequest requestAbout(const SecretDetails &secret, api::RequestType type)
{
    api::AccessRequest request{.type = type,
                               .targetProviderType = secret.location.providerType,
                               .targetSecretRef = secret.location.effectiveRef,
                               .kvMount = secret.location.kvMount,
                               .clusterName = secret.location.clusterName,
                               .projectId = secret.projectId,
                               .environment = secret.environment};
    if (request.kvMount)
        request.targetProviderConfig.insert(u"kvMount"_s, *request.kvMount);
    if (!request.clusterName)
        request.unnamedStore = true;
    return request;
}

QString absenceText(const SecretDetails &secret)
{
    if (secret.state == api::SecretState::Present)
        return {};
    return secret.state == api::SecretState::Missing ? tr("Missing. The agent no longer finds it.")
                                                     : tr("No agent has seen it yet.");
}

std::vector<Fact> detailFacts(const SecretDetails &secret)
{
    // The title cuts a long name, and replaces invisible characters.
    constexpr qsizetype longName = 48;
    const QString name = secret.shownName();
    const bool hasOneRule = secret.changeApprovalText == secret.readApprovalText;
    const auto timeText = [](const std::optional<core::Timestamp> &time) {
        return time ? exactText(*time) : QString();
    };
    const api::AccessRequest place = requestAbout(secret, api::RequestType::Read);
    return {
        {tr("Secret"), name.size() > longName || oneLine(name) != name ? name : QString(), true},
        {tr("Status"), absenceText(secret)},
        {tr("Due"), api::withLocalTimes(secret.dueText)},
        lockFact(secret.location, secret.isLocked),
        {hasOneRule ? tr("A change or read needs") : tr("A change needs"),
         api::withLocalTimes(secret.changeApprovalText)},
        {tr("A read needs"), hasOneRule ? QString() : api::withLocalTimes(secret.readApprovalText)},
        {tr("Environment"), secret.environment
                                ? tr("%1 of %2").arg(*secret.environment, secret.projectName)
                                : QString()},
        {tr("Store"), storeText(place)},
        // Without keys, their list says why.
        {tr("Keys"), secret.keys.empty() ? QString() : api::withLocalTimes(secret.keysText)},
        {tr("Last changed"), secret.changedText.isEmpty()
                                 ? timeText(secret.changedAt)
                                 : api::withLocalTimes(secret.changedText)},
        {tr("Last seen"), timeText(secret.lastSeenAt)},
        {tr("Version"),
         api::factsOf(place.targetProviderType).hasReadableVersions ? secret.version : QString()},
        {tr("Changes outside"), secret.outsideChanges ? QString() : tr("Ignored")},
        {tr("Labels"), labelsText(secret.labels)}};
}

QString historyIcon(const SecretHistoryEntry &entry)
{
    if (entry.kind == HistoryKind::Changed)
        return u"patch"_s;
    if (entry.kind == HistoryKind::Read)
        return u"read"_s;
    return entry.kind == HistoryKind::Undone ? u"undo"_s : u"warning"_s;
}

} // namespace

std::vector<Column<SecretHistoryEntry>> historyColumns()
{
    using Entry = SecretHistoryEntry;
    // People can choose their name.
    Column<Entry> requester =
        textColumn(u"requester"_s, tr("Requester"), 136, &Entry::requesterEmail);
    requester.rank = 2;
    Column<Entry> approval = textColumn(u"approval"_s, tr("Approval"), 160, &Entry::approvalText);
    approval.rank = 1;
    Column<Entry> when = timeColumn(u"at"_s, tr("When"), 184, &Entry::at);
    // People look for a day, such as last Tuesday.
    when.text = [](const Entry &row) { return api::laterText(row.at); };
    return {when,
            {.id = u"text"_s,
             .title = tr("What"),
             .text =
                 [](const Entry &row) {
                     if (row.undo)
                         return tr("%1 Undone %2.").arg(row.text, relativeText(row.undo->at));
                     return u"%1 %2"_s.arg(row.text, api::withLocalTimes(row.laterText)).trimmed();
                 },
             .width = 240,
             .isName = true,
             .icon = historyIcon},
            requester,
            approval,
            textColumn(u"justification"_s, tr("Reason"), 160, &Entry::justification)};
}

std::vector<Column<SecretKey>> secretKeyColumns()
{
    Column<SecretKey> name = nameColumn(u"name"_s, tr("Key"), 176, &SecretKey::name);
    name.isMono = true;
    Column<SecretKey> set =
        timeColumn(u"set"_s, tr("Last set"), 104, &SecretKey::lastSetAt, tr("not known"));
    set.rank = 1;
    const auto action = [](const QString &id, const QString &title, const QString &what) {
        return Column<SecretKey>{.id = id,
                                 .title = title,
                                 .text = always(QString(title + u'…')),
                                 .width = 88,
                                 .toolTip = always(what),
                                 .tone = always(Tone::Info)};
    };
    return {name, set, action(u"change"_s, tr("Change"), tr("Requests a new value for this key")),
            action(u"read"_s, tr("Read"), tr("Requests to see the value of this key"))};
}

namespace {

/// The history is the list of the page. The rest stands above it.
class SecretPage final : public TablePage
{
public:
    SecretPage(const PageInfo &info, const PageContext &context, QWidget *parent)
        : TablePage(info, context, parent)
    {
        makeHistory();
        makeNotes();
        makeAbout();
        makeKeys();
        m_keysPause.setSingleShot(true);
        m_keysPause.callOnTimeout(this, [this] {
            if (isVisible() && session().isSignedIn())
                fetchDetails();
        });
        showSecret({});
    }

    void open(const QString &secret) override
    {
        m_argument = secret;
        m_id = QUuid(secret.section(u' ', 0, 0));
        m_wantsKeys = true;
        m_history.clear();
        m_open->clear();
        clearFilters();
        const QSignalBlocker quiet(m_kind);
        m_kind->setCurrentIndex(0);
        showSecret({});
        startOver();
    }

    void refresh() override
    {
        if (!m_id.isNull())
            TablePage::refresh();
    }

    void refreshAll() override
    {
        m_wantsKeys = true;
        TablePage::refreshAll();
    }

protected:
    void fetch(const client::PageRequest &page) override
    {
        QObject *context = callContext();
        session().apis().inventory.history(m_id, m_kind->currentData().toString(), page, context,
                                           receiving(m_history));
    }

    void fetchRelated() override
    {
        fetchDetails();
        m_open->reload();
    }

    void received() override
    {
        if (panel().view().currentSourceRow() < 0)
            panel().view().selectSourceRow(0);
        offerForEntry();
    }

private:
    template <typename Action>
    QPushButton *addButton(QBoxLayout &bar, const RecordTable::Button &look, Action action)
    {
        auto *button =
            new QPushButton(look.icon.isEmpty() ? QIcon() : icon(look.icon), look.text, this);
        button->setObjectName(look.name);
        button->setToolTip(look.what);
        button->setAutoDefault(false);
        bar.addWidget(button);
        connect(button, &QPushButton::clicked, this, action);
        return button;
    }

    void makeHistory()
    {
        showTable(m_history);
        heading().makePlain();
        column().insertWidget(0, &heading());
        heading().title().setText(tr("History"));
        panel().view().setAccessibleName(tr("History"));
        panel().setRowName(tr("entry"), tr("entries"));
        panel().setEmptyText(
            {.title = tr("Nothing yet"),
             .detail = tr(
                 "The history has the executed requests that you may see, and changes outside.")});
        m_kind->addItem(tr("Reads and changes"));
        m_kind->addItem(tr("Reads"), u"read"_s);
        m_kind->addItem(tr("Changes"), u"patch"_s);
        m_kind->setObjectName(u"kind"_s);
        m_kind->setAccessibleName(tr("Action"));
        m_kind->setToolTip(tr("Shows only who has read the secret, or only who has changed it"));
        panel().bar().insertWidget(0, m_kind);
        connect(m_kind, &QComboBox::currentIndexChanged, this, &SecretPage::startOver);
        m_showRequest = addButton(
            headingBar(),
            {u"showRequest"_s, tr("Sho&w request"), tr("Opens the request of the selected entry")},
            [this] { showRequest(entry().requestId.value_or(QUuid())); });
        openWith(*m_showRequest);
        m_undo =
            addButton(headingBar(),
                      {u"undo"_s, tr("&Undo…"),
                       tr("Requests the keys as they were before the selected change"), u"undo"_s},
                      &SecretPage::undo);
        connect(&panel().view(), &TableView::currentSourceRowChanged, this,
                &SecretPage::offerForEntry);
    }

    void makeAbout()
    {
        using api::RequestType;
        applyRole(m_about->title(), TextRole::Title);
        column().insertWidget(0, m_about, 1);
        QHBoxLayout &bar = m_about->bar();
        m_production->setProperty("role", u"production"_s);
        bar.addWidget(m_production, 0, Qt::AlignVCenter);
        m_requestButtons = {
            addButton(bar,
                      {u"change"_s, tr("&Change…"), tr("Requests new values for this secret"),
                       u"patch"_s},
                      [this] { request(requestAbout(m_secret, RequestType::Patch)); }),
            addButton(
                bar,
                {u"read"_s, tr("&Read…"), tr("Requests to see values of this secret"), u"read"_s},
                [this] { request(requestAbout(m_secret, RequestType::Read)); }),
            addButton(bar,
                      {u"rotate"_s, tr("Ro&tate…"),
                       tr("Requests random values for the keys that you choose"), u"random"_s},
                      &SecretPage::chooseKeysToRotate)};
        m_edit = addButton(bar,
                           {u"editWatch"_s, tr("&Edit watch…"),
                            tr("Sets the due date, and whether changes outside are ignored")},
                           &SecretPage::edit);
        m_open = new RecordPanel<api::AccessRequest>(u"openRequests"_s, tr("Open requests"),
                                                     openRequests(), this);
        m_open->bar().insertWidget(0, m_open->buttons().front());
        m_about->addPanel(1, *m_open, tr("Open re&quests and accesses"));
        connect(m_open, &TablePanel::noticeRaised, this, &Page::noticeRaised);
    }

    /// They stand above and below the heading of the history.
    void makeNotes()
    {
        m_historyNote->setObjectName(u"historyNote"_s);
        m_historyNote->setWordWrap(true);
        column().insertWidget(1, m_historyNote);
        m_outside->setObjectName(u"changedOutside"_s);
        column().insertWidget(0, m_outside);
        connect(m_outside, &Banner::actionTriggered, this, &SecretPage::acknowledge);
    }

    void makeKeys()
    {
        m_keyList = new TablePanel(m_keys, tr("Keys"), m_about);
        m_keyList->setObjectName(u"keys"_s);
        m_keyList->setRowName(tr("key"), tr("keys"));
        m_about->addLeadingPanel(*m_keyList);
        connect(m_keyList, &TablePanel::refreshWanted, this, &SecretPage::refreshAll);
        connect(m_keyList, &TablePanel::noticeRaised, this, &Page::noticeRaised);
        TableView &view = m_keyList->view();
        view.setAccessibleDescription(tr("Enter requests a change of the key, or a read in the "
                                         "column “Read”. The menu key shows both."));
        const auto press = [this](const QModelIndex &cell) {
            requestKey(m_keyList->filter().mapToSource(cell).row(), cell.column() == readKeyColumn
                                                                        ? api::RequestType::Read
                                                                        : api::RequestType::Patch);
        };
        connect(&view, &TableView::activated, this, press);
        connect(&view, &TableView::clicked, this, [press](const QModelIndex &cell) {
            if (cell.column() >= changeKeyColumn)
                press(cell);
        });
        connect(&view, &TableView::contextMenuWanted, this, [this](QMenu *menu, int row) {
            if (!m_secret.mayRequest)
                return;
            menu->addAction(icon(u"patch"_s), tr("Change…"), this,
                            [this, row] { requestKey(row, api::RequestType::Patch); });
            menu->addAction(icon(u"read"_s), tr("Read…"), this,
                            [this, row] { requestKey(row, api::RequestType::Read); });
        });
    }

    void requestKey(int row, api::RequestType type)
    {
        // On some desktops, one click also activates the cell.
        if (!m_secret.mayRequest || row < 0 || row >= m_keys.rowCount() ||
            QApplication::activeModalWidget())
            return;
        api::AccessRequest wanted = requestAbout(m_secret, type);
        wanted.targetKeys.append(m_keys.at(row).name);
        request(wanted);
    }

    void acknowledge()
    {
        if (!m_secret.changedOutsideAt || m_acknowledgement.isRunning())
            return;
        QObject *context = m_acknowledgement.start();
        session().apis().inventory.acknowledge(
            m_id, *m_secret.changedOutsideAt, context,
            m_acknowledgement.ending<void>([this](const client::ApiResult<void> &answer) {
                if (answer)
                    tell({.text = tr("The audit trail now says that the change was in order.")});
                else
                    tell({.text = problemText(answer.error()), .tone = Tone::Bad});
                refresh();
            }));
    }

    Record<api::AccessRequest> openRequests()
    {
        std::vector<Column<api::AccessRequest>> columns = requestColumns();
        std::erase_if(columns, [](const auto &each) {
            return each.id == "target"_L1 || each.id == "project"_L1 || each.id == "environment"_L1;
        });
        return {.one = tr("request"),
                .many = tr("requests"),
                .empty = {.title = tr("No open request and no running access that you may see")},
                .columns = std::move(columns),
                .list =
                    [this](const client::PageRequest &page, QObject *caller,
                           client::PeopleCallback<client::Page<api::AccessRequest>> done) {
                        session().requests().list({.secretId = core::toText(m_id), .isOpen = true},
                                                  page, caller, std::move(done));
                    },
                .actions = {{.name = u"showOpenRequest"_s,
                             .text = tr("Show request"),
                             .what = tr("Opens the selected request (Enter)"),
                             .run = [this](const api::AccessRequest &row) { showRequest(row.id); },
                             .isUsual = true}}};
    }

    void fetchDetails()
    {
        const client::InventoryApi &inventory = session().apis().inventory;
        QObject *context = m_details.start();
        (m_wantsKeys ? inventory.refresh : inventory.details)(
            m_id, context,
            m_details.ending<SecretDetails>([this](const client::ApiResult<SecretDetails> &answer) {
                if (!answer)
                    return failDetails(answer.error());
                m_wantsKeys = false;
                notices().remove(info().id);
                showSecret(*answer);
            }));
    }

    void failDetails(const client::ApiError &error)
    {
        // The window tells of an ended session and of a server that is away.
        if (error.kind != client::ApiError::Kind::Refused || error.status == 401 || !isVisible())
            return;
        if (error.status == 404)
            showSecret({});
        if (!client::isMissingFeature(error))
            return tell({.text = problemText(error), .tone = Tone::Bad, .subject = info().id});
        // The list has all that an older server knows.
        Q_EMIT pageWanted(info().listId, m_argument);
        Q_EMIT noticeRaised(problemText(error));
    }

    /// Without an ID, the secret is not loaded.
    void showSecret(const SecretDetails &secret)
    {
        m_secret = secret;
        if (secret.id.isNull())
            m_about->show(m_argument.section(u' ', 1), {});
        else
            m_about->show(secret.shownName(), detailFacts(secret));
        if (secret.changedOutsideAt)
            m_outside->show(Tone::Bad,
                            tr("Changed outside Secret Broker, noticed %1.")
                                .arg(exactText(*secret.changedOutsideAt)),
                            secret.mayEdit ? tr("That was in order") : QString());
        else
            m_outside->hide();
        m_historyNote->setText(oneLine(api::withLocalTimes(secret.historyNote)));
        m_historyNote->setVisible(!secret.historyNote.isEmpty());
        for (const int action : {changeKeyColumn, readKeyColumn})
            m_keyList->view().showColumn(action, secret.mayRequest);
        m_production->setVisible(secret.environmentType == api::EnvironmentType::Prod);
        for (QPushButton *button : m_requestButtons)
            button->setVisible(secret.mayRequest);
        m_edit->setVisible(secret.mayEdit);
        m_keyList->setEmptyText({.title = api::withLocalTimes(secret.keysText)});
        m_keys.setRows(secret.keys);
        offerForEntry();
        if (secret.isRefreshing)
            m_keysPause.start(keysPause);
    }

    /// Returns the selected entry of the history, or an empty one.
    SecretHistoryEntry entry()
    {
        const int row = panel().view().currentSourceRow();
        return row < 0 || row >= m_history.rowCount() ? SecretHistoryEntry() : m_history.at(row);
    }

    void offerForEntry()
    {
        m_showRequest->setEnabled(entry().requestId.has_value());
        m_undo->setVisible(m_secret.mayRequest);
        m_undo->setEnabled(entry().mayUndo);
    }

    void showRequest(const QUuid &id) { Q_EMIT pageWanted(u"inbox"_s, core::toText(id)); }

    /// It shows a new request, and what that waits for.
    InboxPage &inbox() { return *window()->findChild<InboxPage *>(); }

    void request(const api::AccessRequest &wanted)
    {
        auto *dialog = new SubmitRequestDialog(session(), store(), window());
        dialog->startWith(wanted);
        inbox().openSubmit(dialog);
    }

    void chooseKeysToRotate()
    {
        const auto rotate = [this, patch = requestAbout(m_secret, api::RequestType::Patch)](
                                const QStringList &keys) {
            api::AccessRequest wanted = patch;
            wanted.targetKeys = keys;
            for (const QString &key : keys)
                wanted.generatedValues.insert(key, QJsonObject());
            request(wanted);
        };
        // The user names the key in the form.
        if (m_secret.keys.empty())
            return rotate({QString()});
        auto *choice = new KeyChoiceDialog(
            tr("Rotate keys of “%1”").arg(oneLine(m_secret.shownName())),
            tr("An agent writes random values after approval. That does not change the password in "
               "the database or service that checks it."),
            keyNamesOf(m_secret), window());
        connect(choice, &KeyChoiceDialog::chosen, this, rotate);
        choice->open();
    }

    void undo()
    {
        QObject *context = m_change.start();
        session().requests().get(
            entry().requestId.value_or(QUuid()), context,
            m_change.ending<api::AccessRequest>(
                [this](const client::ApiResult<api::AccessRequest> &change) {
                    if (!change)
                        return tell({.text = problemText(change.error()), .tone = Tone::Bad});
                    inbox().openUndo(new UndoDialog(session(), *change,
                                                    UndoDialog::Start::FromChange, window()));
                }));
    }

    void edit()
    {
        QDialog *dialog = editSecretWatch(session(), m_secret, window());
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        connect(dialog, &QDialog::accepted, this, [this] { tell({.text = tr("Watch saved.")}); });
        // One of its two calls may have succeeded before the user cancels.
        connect(dialog, &QDialog::finished, this, &SecretPage::refresh);
        dialog->open();
    }

    /// Its lists refer to the models, so it is made before them and deleted before them.
    ObjectDetail *m_about = new ObjectDetail(this);
    RowTableModel<SecretHistoryEntry> &m_history =
        *new RowTableModel<SecretHistoryEntry>(historyColumns(), this);
    RowTableModel<SecretKey> &m_keys = *new RowTableModel<SecretKey>(
        secretKeyColumns(), [](const SecretKey &key) { return key.name; }, this);
    QComboBox *m_kind = new QComboBox(this);
    QLabel *m_production = makeLabel(TextRole::Body, tr("Production"), this);
    Banner *m_outside = new Banner(this);
    QLabel *m_historyNote = makeLabel(TextRole::Muted, {}, this);
    TablePanel *m_keyList = nullptr;
    RecordPanel<api::AccessRequest> *m_open = nullptr;
    std::vector<QPushButton *> m_requestButtons;
    QPushButton *m_edit = nullptr;
    QPushButton *m_showRequest = nullptr;
    QPushButton *m_undo = nullptr;
    QString m_argument;
    QUuid m_id;
    SecretDetails m_secret;
    /// The next call asks an agent for the keys. Refreshes that the user has not asked for do not.
    bool m_wantsKeys = false;
    CallSlot m_details{this};
    CallSlot m_change{this};
    CallSlot m_acknowledgement{this};
    QTimer m_keysPause;
};

} // namespace

PageEntry secretPage()
{
    return pageOf<SecretPage>({.id = u"secret"_s,
                               .title = tr("Secret"),
                               .icon = u"secret"_s,
                               .permission = model::permissions::secretList,
                               .listId = u"secrets"_s});
}

} // namespace sb::console
