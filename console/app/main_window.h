// Main window with the sidebar, its menu and the pages that the user may see. It uses pages only
// through the `Page` interface.
#pragma once

#include "console/app/desktop_input.h"
#include "console/app/login_flow.h"
#include "console/app/open_dialogs.h"
#include "console/app/page_registry.h"
#include "console/app/sidebar.h"
#include "console/app/theme.h"
#include "console/session/event_effects.h"
#include "console/session/idle_lock.h"
#include "console/widgets/offline_banner.h"

#include <map>

#include <QMainWindow>
#include <QPointer>
#include <QStackedWidget>

namespace sb::console {

class MainWindow : public QMainWindow
{
    Q_OBJECT

public:
    /// Every parameter except `parent` must outlive the window.
    MainWindow(Session &session, ProfileStore &store, CredentialStore &credentials, Theme &theme,
               QWidget *parent = nullptr);
    ~MainWindow() override;

    /// Resumes a remembered login or shows the sign-in form. Call this first, at startup.
    void begin();
    /// Returns the description of the page with this id, or nullptr if the user has no such page.
    [[nodiscard]] const PageInfo *pageInfo(const QString &id) const;
    /// Returns the page with this id, creating it on first use, or nullptr if the user has no such
    /// page.
    [[nodiscard]] Page *page(const QString &id);
    [[nodiscard]] Page *currentPage() const;
    void showPage(const QString &id, const QString &argument = {});
    void askForLogin(const QString &why = {});
    /// Opens the request in the inbox. If the user isn't signed in, it opens after the next
    /// sign-in.
    void openRequest(const QUuid &id);
    /// Shows the window in front of all others, even if it was minimised.
    void raiseUp();

    /// Sets whether there is a tray icon, from which the user can reopen a closed window.
    void setHasTray(bool hasTray) { m_hasTray = hasTray; }

    /// Quits the program, even if closing the window would only hide it.
    void quit();

    /// Returns nullptr while no sign-in form is open.
    [[nodiscard]] LoginDialog *loginDialog() const { return m_login.form(); }

    /// The menu that opens when the user clicks their name in the sidebar or presses F10.
    [[nodiscard]] QMenu &menu() const { return *m_menu; }

    [[nodiscard]] const IdleLock &idleLock() const { return m_idle; }

Q_SIGNALS:
    /// Number of requests that the user may decide.
    void waitingChanged(int count);

protected:
    void closeEvent(QCloseEvent *event) override;
    /// Makes the Tab key follow the visual order of the widgets.
    bool focusNextPrevChild(bool next) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    /// A page that the user may open.
    struct PageSlot
    {
        const PageEntry *entry = nullptr;
        /// The page's item in the Go menu, if it has one.
        QAction *go = nullptr;
        Page *made = nullptr;
    };

    /// An entry in the navigation, identified by the id of its first page.
    struct NavigationSection
    {
        QString title = {};
        QStringList pageIds = {};
        /// If false, the entry only appears while one of its pages is open.
        bool isListed = true;
        bool isManaging = false;
    };

    void makeMenu();
    void addFrameKeys();
    [[nodiscard]] QWidget *makeWorkArea();
    void makeCentral();
    void followState(Session::State state);
    /// Restores the focus to where it was before the console was locked or the session ended.
    void returnFocus();
    /// Shows the message on the current page.
    void showNotice(const QString &text);
    /// Moves the focus to the content of the current page.
    void focusPage();
    void buildPages();
    /// Rebuilds the pages after a permission change.
    void renewPages();
    void addSection(const PageSection &section);
    [[nodiscard]] bool mayOpen(const PageInfo &info) const;
    /// Shows the navigation entries available to the user, and the current entry's tabs.
    void updateNavigation();
    void showTabs(const QString &title, const QStringList &pageIds);
    /// Cycles the focus through the sidebar, the list and the detail pane.
    void focusNextPart(bool isForward);
    void makePage(PageSlot &slot);
    /// Moves the focus into the page that is selected in the navigation.
    void enterChosenPage();
    void showProfile();
    void refreshPages(const ReceivedEvents &events);
    /// Offers “New request” on every page. The action gets the Ctrl+N shortcut, unless the current
    /// page uses that shortcut itself.
    void offerNewRequest();
    void setCount(const QString &pageId, int count);
    void setTheme(ThemeChoice choice);
    void showPalette();
    void showSettings();
    void applySettings();
    void askWhetherToStay();
    void hideInTray();

    Session &m_session;
    ProfileStore &m_store;
    Theme &m_theme;
    IdleLock m_idle;
    DesktopInput m_desktopInput;
    QMenu *m_menu;
    Sidebar *m_sidebar;
    OfflineBanner *m_offline;
    Banner *m_expired;
    NavigationList *m_navigation;
    /// Keyed by page id.
    std::map<QString, PageSlot> m_pageSlots;
    std::vector<NavigationSection> m_sections;
    QStackedWidget *m_pages;
    Cover *m_cover;
    LoginFlow m_login;
    QMenu *m_goMenu = nullptr;
    QAction *m_newRequestAction = nullptr;
    QAction *m_signInAction = nullptr;
    QAction *m_lockAction = nullptr;
    QAction *m_signOutAction = nullptr;
    QAction *m_refreshAction = nullptr;
    QAction *m_paletteAction = nullptr;
    OpenDialogs m_dialogs{*this};
    /// The widget that had the focus before the console was locked or the session ended.
    QPointer<QWidget> m_focusBefore;
    bool m_arePagesStale = false;
    int m_waiting = 0;
    bool m_hasTray = false;
    /// Position and size of the window while it is in the tray.
    QByteArray m_geometryBeforeTray;
    bool m_isQuitting = false;
    /// The page and argument to open once the user has signed in.
    std::pair<QString, QString> m_wantedPage;
};

} // namespace sb::console
