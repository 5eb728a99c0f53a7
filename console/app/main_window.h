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

    /// First call after start. Resumes a remembered login or shows the sign-in form.
    void begin();
    /// Returns nullptr when the user has no such page.
    [[nodiscard]] const PageInfo *pageInfo(const QString &id) const;
    /// The same for the page itself. Makes it on first use.
    [[nodiscard]] Page *page(const QString &id);
    [[nodiscard]] Page *currentPage() const;
    void showPage(const QString &id, const QString &argument = {});
    void askForLogin(const QString &why = {});
    /// Opens the request in the inbox. Without a login, it opens after the next login.
    void openRequest(const QUuid &id);
    /// Shows the window in front of all others, even if it was minimised.
    void raiseUp();

    /// With a tray icon, the user can reopen a closed window.
    void setHasTray(bool hasTray) { m_hasTray = hasTray; }

    /// Ends the program, even if closing the window would only hide it.
    void quit();

    /// Returns nullptr while no sign-in form is open.
    [[nodiscard]] LoginDialog *loginDialog() const { return m_login.form(); }

    /// The menu of the user's button and of F10.
    [[nodiscard]] QMenu &menu() const { return *m_menu; }

    [[nodiscard]] const IdleLock &idleLock() const { return m_idle; }

Q_SIGNALS:
    /// Number of requests that the user may decide.
    void waitingChanged(int count);

protected:
    void closeEvent(QCloseEvent *event) override;
    /// The Tab key follows the order of the screen.
    bool focusNextPrevChild(bool next) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    /// A page that the user may open.
    struct PageSlot
    {
        const PageEntry *entry = nullptr;
        /// Its item in the menu, if it has one.
        QAction *go = nullptr;
        Page *made = nullptr;
    };

    /// An entry of the navigation. It has the id of its first page.
    struct NavigationSection
    {
        QString title = {};
        QStringList pageIds = {};
        /// Otherwise the entry appears only while one of its pages is open.
        bool isListed = true;
        bool isManaging = false;
    };

    void makeMenu();
    void addFrameKeys();
    [[nodiscard]] QWidget *makeWorkArea();
    void makeCentral();
    void followState(Session::State state);
    /// Sets the focus to where it was before the console was locked or the session ended.
    void returnFocus();
    /// Shows the message on the page that the user sees.
    void showNotice(const QString &text);
    /// Sets the focus to the content of the current page.
    void focusPage();
    void buildPages();
    /// Rebuilds the pages after a permission change.
    void renewPages();
    void addSection(const PageSection &section);
    [[nodiscard]] bool mayOpen(const PageInfo &info) const;
    /// Shows the entries that the user has, and the tabs of the current one.
    void updateNavigation();
    void showTabs(const QString &title, const QStringList &pageIds);
    /// Moves the focus from the sidebar to the list, to the detail, and back.
    void focusNextPart(bool isForward);
    void makePage(PageSlot &slot);
    /// Leads into the page of the current entry in the navigation.
    void enterChosenPage();
    void showProfile();
    void refreshPages(const ReceivedEvents &events);
    /// Offers a new request on every page. Ctrl+N belongs to the page's own action, if it has one.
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
    /// By id.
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
    /// Focus before the console was locked or the session ended.
    QPointer<QWidget> m_focusBefore;
    bool m_arePagesStale = false;
    int m_waiting = 0;
    bool m_hasTray = false;
    /// Position and size of the window while it is in the tray.
    QByteArray m_geometryBeforeTray;
    bool m_isQuitting = false;
    /// Page and argument requested before the login.
    std::pair<QString, QString> m_wantedPage;
};

} // namespace sb::console
