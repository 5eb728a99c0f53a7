// How the main window closes, hides in the system tray, and returns from there.
#include "console/app/main_window.h"
#include "console/style/text_style.h"

#include <QCheckBox>
#include <QCloseEvent>
#include <QCoreApplication>
#include <QMessageBox>
#include <QPushButton>

namespace sb::console {

using namespace Qt::StringLiterals;

void MainWindow::quit()
{
    m_isQuitting = true;
    // This first sends a close event to every window, so a dialog with unsaved input can cancel
    // quitting.
    QCoreApplication::quit();
    m_isQuitting = false;
}

void MainWindow::closeEvent(QCloseEvent *event)
{
    m_store.setWindowGeometry(saveGeometry());
    // Don't stay in the tray unless signed in, because no notifications would arrive.
    const bool mayStay = m_hasTray && !m_isQuitting && m_session.isSignedIn();
    if (!mayStay || m_store.closing() == ClosingChoice::Quit)
        return QMainWindow::closeEvent(event);
    event->ignore();
    if (m_store.closing() == ClosingChoice::KeepRunning)
        hideInTray();
    else
        askWhetherToStay();
}

void MainWindow::hideInTray()
{
    m_geometryBeforeTray = saveGeometry();
    hide();
}

void MainWindow::askWhetherToStay()
{
    auto *question = new QMessageBox(this);
    question->setObjectName(u"closing"_s);
    question->setAttribute(Qt::WA_DeleteOnClose);
    question->setWindowTitle(tr("Close window"));
    question->setIcon(QMessageBox::Question);
    question->setText(tr("Keep running in the system tray?"));
    question->setInformativeText(
        tr("You will be notified about new requests until the console locks."));
    auto *always = new QCheckBox(tr("&Remember my choice"), question);
    always->setObjectName(u"always"_s);
    question->setCheckBox(always);
    QPushButton *stay = question->addButton(tr("&Keep running"), QMessageBox::AcceptRole);
    QPushButton *end = question->addButton(tr("&Quit"), QMessageBox::DestructiveRole);
    question->addButton(QMessageBox::Cancel);
    question->setDefaultButton(stay);
    setTone(*stay, u"primary"_s);
    connect(stay, &QPushButton::clicked, this, [this, always] {
        if (always->isChecked())
            m_store.setClosing(ClosingChoice::KeepRunning);
        hideInTray();
    });
    connect(end, &QPushButton::clicked, this, [this, always] {
        if (always->isChecked())
            m_store.setClosing(ClosingChoice::Quit);
        quit();
    });
    question->open();
}

void MainWindow::raiseUp()
{
    // Restore the geometry, or the window manager would position the window as if it were new.
    if (const QByteArray savedGeometry = std::exchange(m_geometryBeforeTray, {});
        !savedGeometry.isEmpty())
        restoreGeometry(savedGeometry);
    setWindowState(windowState() & ~Qt::WindowMinimized);
    show();
    raise();
    activateWindow();
}

} // namespace sb::console
