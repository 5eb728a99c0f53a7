#include "console/app/account_menu.h"

#include "console/locks/locks_dialog.h"
#include "console/login/second_factor_dialog.h"
#include "console/pages/records.h"
#include "console/style/icon.h"

namespace sb::console {

using namespace Qt::StringLiterals;

AccountMenu::AccountMenu(Session &session, QWidget &window, QMenu &menu)
    : QObject(&menu), m_session(session), m_window(window),
      m_password(menu.addAction(icon(u"patch"_s), tr("Change &password…"))),
      m_secondFactor(menu.addAction(icon(u"secret"_s), tr("Second &factor…"))),
      m_sessions(menu.addAction(icon(u"user"_s), tr("&My sessions…"))),
      m_locks(menu.addAction(icon(u"lock"_s), tr("Loc&ks…")))
{
    connect(m_password, &QAction::triggered, this, &AccountMenu::passwordChangeWanted);
    connect(m_secondFactor, &QAction::triggered, this,
            [this] { open(new SecondFactorDialog(m_session, &m_window)); });
    connect(m_sessions, &QAction::triggered, this,
            [this] { open(showOwnSessions(m_session, &m_window)); });
    connect(m_locks, &QAction::triggered, this, [this] { open(new LocksDialog(&m_window)); });
    connect(&session, &Session::stateChanged, this, &AccountMenu::showState);
    showState();
}

void AccountMenu::showState()
{
    for (QAction *action : {m_password, m_secondFactor, m_sessions, m_locks})
        action->setEnabled(m_session.isSignedIn());
    // For single sign-on users, the identity provider manages the password and second factor.
    for (QAction *action : {m_password, m_secondFactor})
        action->setVisible(m_session.user().hasPasswordLogin);
}

void AccountMenu::open(QDialog *dialog)
{
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->open();
}

} // namespace sb::console

#include "moc_account_menu.cpp"
