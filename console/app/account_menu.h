// Menu items for the signed-in user's account.
#pragma once

#include "console/session/session.h"

#include <QAction>
#include <QDialog>
#include <QMenu>

namespace sb::console {

class AccountMenu final : public QObject
{
    Q_OBJECT

public:
    /// Adds its items to `menu`, which owns this object. `session` and `window` must outlive it.
    AccountMenu(Session &session, QWidget &window, QMenu &menu);

Q_SIGNALS:
    void passwordChangeWanted();

private:
    void showState();
    void open(QDialog *dialog);

    Session &m_session;
    QWidget &m_window;
    QAction *m_password;
    QAction *m_secondFactor;
    QAction *m_sessions;
    QAction *m_locks;
};

} // namespace sb::console
