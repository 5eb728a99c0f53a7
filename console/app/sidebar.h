// The left edge of the window. It shows the server, the search button, the pages and the user's
// menu button.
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
    /// Clicking the user's name opens `menu`.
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
