#include "console/app/settings_dialog.h"

namespace sb::console {

using namespace Qt::StringLiterals;

SettingsDialog::SettingsDialog(ProfileStore &store, bool hasTray, QWidget *parent)
    : FormDialog(tr("Settings"), tr("&Save settings"), Enter::Sends, parent), m_store(store),
      m_idle(new QSpinBox(this)), m_clipboard(new QSpinBox(this))
{
    setObjectName(u"settingsDialog"_s);
    m_idle->setObjectName(u"idleLock"_s);
    m_idle->setRange(0, 480);
    m_idle->setSuffix(tr(" minutes"));
    m_idle->setSpecialValueText(tr("never"));
    m_idle->setValue(static_cast<int>(store.idleLock().count()));
    m_clipboard->setObjectName(u"clipboard"_s);
    m_clipboard->setRange(1, 300);
    m_clipboard->setSuffix(tr(" seconds"));
    m_clipboard->setValue(static_cast<int>(store.clipboardTime().count()));
    addRow(
        tr("&Lock after"), m_idle,
        tr("Lock the console and sign out after your desktop has been idle this long. 0 = never."));
    addRow(tr("&Clear clipboard after"), m_clipboard,
           tr("Clear a copied secret from the clipboard, unless you have since copied something "
              "else."));
    if (hasTray) {
        m_closing = new QComboBox(this);
        m_closing->setObjectName(u"closing"_s);
        m_closing->addItem(tr("Ask every time"), static_cast<int>(ClosingChoice::Ask));
        m_closing->addItem(tr("Keep running in the system tray"),
                           static_cast<int>(ClosingChoice::KeepRunning));
        m_closing->addItem(tr("Quit"), static_cast<int>(ClosingChoice::Quit));
        m_closing->setCurrentIndex(m_closing->findData(static_cast<int>(store.closing())));
        addRow(tr("&When I close the window"), m_closing);
        m_closing->setToolTip(tr("While the console is in the system tray, you will be notified "
                                 "about new requests until it locks"));
    }
    m_idle->setFocus();
}

void SettingsDialog::send()
{
    m_store.setIdleLock(std::chrono::minutes(m_idle->value()));
    m_store.setClipboardTime(std::chrono::seconds(m_clipboard->value()));
    if (m_closing)
        m_store.setClosing(static_cast<ClosingChoice>(m_closing->currentData().toInt()));
    accept();
}

} // namespace sb::console

#include "moc_settings_dialog.cpp"
