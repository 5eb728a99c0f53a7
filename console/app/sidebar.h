// The left edge of the window: the server, the search, the pages, and the user with the menu.
#pragma once

#include "console/app/navigation_list.h"
#include "console/parts/chip.h"
#include "console/session/connection_profile.h"
#include "console/widgets/line_label.h"

#include <QToolButton>

namespace sb::console {

class Sidebar final : public QFrame
{
    Q_OBJECT

public:
    /// A click on the name of the user opens `menu`.
    Sidebar(QMenu &menu, QWidget *parent);

    [[nodiscard]] NavigationList &navigation() { return *m_navigation; }

    void setProfile(const ConnectionProfile &profile, const QString &person);

Q_SIGNALS:
    void searchWanted();

private:
    LineLabel *m_server;
    ChipLabel *m_environment;
    NavigationList *m_navigation;
    QToolButton *m_person;
};

} // namespace sb::console
