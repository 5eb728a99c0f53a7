#include "console/inventory/secret_history_dialog.h"

#include "console/forms/list_dialog.h"
#include "console/inventory/secret_content.h"
#include "console/pages/table_page.h"
#include "console/session/session.h"
#include "console/style/tr.h"

#include <QComboBox>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

class SecretHistoryDialog final : public PlainDialog
{
public:
    SecretHistoryDialog(Session &session, const api::SecretDetails &secret, Page &page)
        : PlainDialog(page.window()), m_session(session), m_id(secret.id)
    {
        setObjectName(u"secretHistoryDialog"_s);
        setAttribute(Qt::WA_DeleteOnClose);
        m_panel->setObjectName(u"history"_s);
        m_panel->setRowName(tr("entry"), tr("entries"));
        m_panel->setEmptyText({.title = tr("No entries")});
        m_kind->addItem(tr("Reads and changes"));
        m_kind->addItem(tr("Reads"), u"read"_s);
        m_kind->addItem(tr("Changes"), u"patch"_s);
        m_kind->setObjectName(u"kind"_s);
        m_kind->setAccessibleName(tr("Action"));
        m_kind->setToolTip(tr("Show only reads or only changes"));
        m_panel->bar().insertWidget(0, m_kind);
        auto *open = new QPushButton(tr("Sho&w request"), this);
        open->setObjectName(u"showRequest"_s);
        open->setToolTip(tr("Open the request for the selected entry (Enter)"));
        open->setAutoDefault(false);
        open->setEnabled(false);
        fillListDialog(*this, *m_panel, {open}, nullptr,
                       {.title = tr("History of %1").arg(oneLine(secret.shownName().right(60))),
                        .close = tr("Close this window (Esc)")},
                       {940, 490});
        connect(m_kind, &QComboBox::currentIndexChanged, this, [this] {
            m_entries->clear();
            fetch({});
        });
        connect(m_panel, &TablePanel::refreshWanted, this, [this] { fetch({}); });
        connect(m_panel, &TablePanel::moreWanted, this, [this] {
            if (!m_call.isRunning() && !m_cursor.isEmpty())
                fetch(m_cursor);
        });
        connect(&m_panel->view(), &TableView::currentSourceRowChanged, open, [this, open](int row) {
            open->setEnabled(row >= 0 && m_entries->at(row).mayOpenRequest);
        });
        connect(&m_panel->view(), &TableView::rowActivated, open, &QPushButton::click);
        connect(open, &QPushButton::clicked, &page, [this, &page] {
            const QUuid request =
                m_entries->at(m_panel->view().currentSourceRow()).requestId.value();
            accept();
            Q_EMIT page.pageWanted(u"inbox"_s, core::toText(request));
        });
        fetch({});
    }

    /// Delete the panel first. It refers to the model, which is an older child and would be deleted
    /// before it.
    ~SecretHistoryDialog() override { delete m_panel; }

private:
    void fetch(const QString &cursor)
    {
        if (m_entries->rowCount() == 0)
            m_entries->beginLoading();
        const auto show = [this,
                           isFirst = cursor.isEmpty()](const client::ApiResult<QString> &next) {
            if (!next)
                return m_entries->fail(problemText(next.error()));
            if (isFirst)
                m_entries->showCollected();
            else
                m_entries->appendCollected();
            m_cursor = *next;
            m_entries->setHasMore(!m_cursor.isEmpty());
        };
        QObject *context = m_call.start();
        m_session.apis().inventory.history(m_id, m_kind->currentData().toString(),
                                           {.limit = 200, .cursor = cursor}, context,
                                           collecting(m_call, *m_entries, show));
    }

    Session &m_session;
    QUuid m_id;
    RowTableModel<api::SecretHistoryEntry> *m_entries =
        new RowTableModel<api::SecretHistoryEntry>(historyColumns(), this);
    TablePanel *m_panel = new TablePanel(*m_entries, tr("History"), this);
    QComboBox *m_kind = new QComboBox(this);
    QString m_cursor;
    client::CallSlot m_call{this};
};

} // namespace

QDialog *showSecretHistory(Session &session, const api::SecretDetails &secret, Page &page)
{
    return new SecretHistoryDialog(session, secret, page);
}

} // namespace sb::console
