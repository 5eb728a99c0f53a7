#include "console/locks/locks_dialog.h"

#include "console/forms/confirm_dialog.h"
#include "console/forms/list_dialog.h"
#include "console/locks/signing_key.h"
#include "console/tables/columns.h"
#include "shared/lock/lock_yaml.h"
#include "shared/lock/own_locks.h"

#include <QClipboard>
#include <QFileDialog>
#include <QGuiApplication>

namespace sb::console {

using namespace Qt::StringLiterals;
using core::Result;

std::vector<Column<LocksDialog::Row>> LocksDialog::columns()
{
    Column<Row> agent = textColumn(u"agent"_s, tr("Agent key"), 376, &Row::agent);
    agent.isMono = true;
    return {nameColumn(u"place"_s, tr("Locked location"), 240, &Row::place),
            textColumn(u"name"_s, tr("Signing as"), 200, &Row::ownName), agent};
}

LocksDialog::LocksDialog(QWidget *parent)
    : PlainDialog(parent), m_places(new RowTableModel<Row>(
                               columns(), [](const Row &row) { return row.place; }, this)),
      m_panel(new TablePanel(*m_places, tr("Locked locations"), this))
{
    setObjectName(u"locksDialog"_s);
    const auto makeButton = [this](const QString &name, const QString &text, const QString &tip,
                                   void (LocksDialog::*action)()) {
        auto *button = new QPushButton(text, this);
        button->setObjectName(name);
        button->setToolTip(tip);
        button->setAutoDefault(false);
        connect(button, &QPushButton::clicked, this, action);
        return button;
    };
    QPushButton *copy =
        makeButton(u"copyKey"_s, tr("Copy my &key"),
                   tr("Copy your public key for the lock file. A key is created on first use"),
                   &LocksDialog::copyKey);
    QPushButton *add =
        makeButton(u"addLock"_s, tr("&Add lock file…"),
                   tr("Treat the locations in a lock file as locked in this console and sbctl"),
                   &LocksDialog::chooseFile);
    m_remove = makeButton(u"removeLock"_s, tr("&Remove…"),
                          tr("Remove the selected location's lock file from this machine"),
                          &LocksDialog::removeFile);
    m_panel->setRowName(tr("location"), tr("locations"));
    m_panel->setEmptyText({.title = tr("No lock files"),
                           .detail = tr("You need a lock file only if your secrets are locked.")});
    QVBoxLayout &column =
        fillListDialog(*this, *m_panel, {copy, add, m_remove}, m_remove,
                       {.title = tr("Locks"), .close = tr("Close this window (Esc)")}, {900, 440});
    QLabel *hint =
        makeLabel(TextRole::Muted,
                  tr("The server cannot read or change secrets in these locations. Get lock files "
                     "from Git or from the operator who manages them, never from the server."),
                  this);
    hint->setWordWrap(true);
    m_result->setObjectName(u"result"_s);
    column.insertWidget(1, hint);
    column.insertWidget(column.indexOf(m_panel) + 1, m_result);
    connect(&m_panel->view(), &TableView::currentSourceRowChanged, this,
            [this](int row) { m_remove->setEnabled(row >= 0); });
    connect(m_panel, &TablePanel::refreshWanted, this, &LocksDialog::reload);
    reload();
}

void LocksDialog::reload()
{
    const auto locks = lock::readOwnLocks();
    const auto key = findOwnKey();
    if (!locks || !key)
        m_result->showMessage(Tone::Bad, locks ? key.error().message : locks.error().message);
    const std::optional<lock::SshKey> own = key.value_or(std::nullopt);
    std::vector<Row> rows;
    for (const lock::LockFile &file : locks.value_or(lock::OwnLocks())) {
        const QString name = own ? file.nameOf(*own) : QString();
        for (const lock::Place &place : file.places) {
            if (place.isLocked())
                rows.push_back({.place = lock::placeText(place.where),
                                .ownName = name.isEmpty() ? tr("Your key is not listed") : name,
                                .agent = QString::fromLatin1(file.agent.toBase64()),
                                .file = file});
        }
    }
    m_places->setRows(std::move(rows));
    m_remove->setEnabled(m_panel->view().currentSourceRow() >= 0);
}

void LocksDialog::copyKey()
{
    // Ignore a second click while we wait for the keychain, because it would create a second key.
    if (m_keychain.isRunning())
        return;
    readOrMakeSigningKey(m_keychain.start(), [this](const Result<core::SecretBytes> &key) {
        m_keychain.cancel();
        if (!key)
            return m_result->showMessage(Tone::Bad, key.error().message);
        const QString line = lock::toText(lock::publicKeyOf(*key));
        QGuiApplication::clipboard()->setText(line);
        m_result->showMessage(Tone::Good, tr("Copied. Send this key to the operator who manages "
                                             "the lock file. It is safe to share.\n%1")
                                              .arg(line));
    });
}

void LocksDialog::chooseFile()
{
    auto *dialog = new QFileDialog(this, tr("Add lock file"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    // Queued, so that any confirmation opens after the file dialog has closed.
    connect(dialog, &QFileDialog::fileSelected, this, &LocksDialog::addFile, Qt::QueuedConnection);
    dialog->open();
}

void LocksDialog::addFile(const QString &path)
{
    const auto file = lock::readLockFile(path);
    const auto known = lock::readOwnLocks();
    if (!file || !known)
        return m_result->showMessage(Tone::Bad,
                                     file ? known.error().message : file.error().message);
    apply(tr("&Replace lock file"), lock::lossesOf(*known, *file), tr("Lock file added."),
          [added = *file] { return lock::addOwnLock(added); });
}

void LocksDialog::removeFile()
{
    const lock::LockFile file = m_places->at(m_panel->view().currentSourceRow()).file;
    lock::LockFile withoutPlaces = file;
    withoutPlaces.places.clear();
    apply(tr("&Remove lock file"), lock::lossesOf({file}, withoutPlaces), tr("Lock file removed."),
          [file] { return lock::removeOwnLock(file); });
}

void LocksDialog::apply(const QString &action, const QStringList &losses, const QString &result,
                        const std::function<Result<void>()> &change)
{
    const auto run = [this, result, change] {
        const auto changed = change();
        m_result->showMessage(changed ? Tone::Good : Tone::Bad,
                              changed ? result : changed.error().message);
        reload();
    };
    if (losses.isEmpty())
        return run();
    auto *question = new ConfirmDialog(
        {.title = QString(action).remove(u'&') + u'?',
         .what = losses.join(u"\n\n"_s),
         .action = action},
        [](QObject *, const client::ResponseCallback<void> &done) { done({}); }, this);
    question->setAttribute(Qt::WA_DeleteOnClose);
    connect(question, &QDialog::accepted, this, run);
    question->open();
}

} // namespace sb::console

#include "moc_locks_dialog.cpp"
