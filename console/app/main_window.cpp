#include "console/app/main_window.h"

#include "console/app/about_box.h"
#include "console/app/account_menu.h"
#include "console/app/command_palette.h"
#include "console/app/notifier.h"
#include "console/app/object_search.h"
#include "console/app/settings_dialog.h"
#include "console/requests/inbox/asked_value_banners.h"
#include "console/style/icon.h"
#include "console/style/text_style.h"
#include "console/style/time_text.h"
#include "console/widgets/button_key.h"
#include "console/widgets/first_size.h"
#include "console/widgets/secret_clipboard.h"
#include "console/widgets/tab_order.h"
#include "shared/core/uuid_text.h"
#include "shared/model/permission.h"

#include <algorithm>

#include <QActionGroup>
#include <QApplication>
#include <QDialog>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QMenu>
#include <QPushButton>
#include <QShortcut>
#include <QVBoxLayout>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// Makes the action's shortcut work in the window's dialogs too. By default, Qt only activates it
/// in the window itself.
void shareWithDialogs(QAction &action, const QWidget &window)
{
    QObject::connect(qApp, &QApplication::focusChanged, &action,
                     [&action, &window](const QWidget *, const QWidget *focused) {
                         QWidget *dialog = focused ? focused->window() : nullptr;
                         const QObject *owner = qobject_cast<QDialog *>(dialog);
                         while (owner && owner != &window)
                             owner = owner->parent();
                         if (dialog && owner)
                             dialog->addAction(&action);
                     });
}

const QString managingHeading = u"manage"_s;

/// Returns the id that represents the page in the navigation and tabs. A subpage uses its parent's
/// id.
QString navigationId(const PageInfo &info)
{
    return info.listId.isEmpty() ? info.id : info.listId;
}

} // namespace

MainWindow::MainWindow(Session &session, ProfileStore &store, CredentialStore &credentials,
                       Theme &theme, QWidget *parent)
    : QMainWindow(parent), m_session(session), m_store(store), m_theme(theme),
      m_menu(new QMenu(this)), m_sidebar(new Sidebar(*m_menu, this)),
      m_offline(new OfflineBanner([&session] { return session.untilRetry(); }, this)),
      m_expired(new Banner(this)), m_navigation(&m_sidebar->navigation()),
      m_pages(new QStackedWidget(this)), m_cover(new Cover(makeWorkArea(), this)),
      m_login(session, store, credentials, *m_cover)
{
    setObjectName(u"mainWindow"_s);
    resize(sizeOnScreen(*this, {1280, 840}));
    setMinimumSize(800, 470);
    m_expired->setObjectName(u"expired"_s);
    makeCentral();
    makeMenu();
    addFrameKeys();
    connect(&m_session, &Session::stateChanged, this, &MainWindow::followState);
    connect(&m_session, &Session::userChanged, this, &MainWindow::buildPages);
    connect(&m_session, &Session::refreshDue, this, &MainWindow::refreshPages);
    m_session.pollWhile(this, [this] {
        // Keep polling while a dialog is open, because the user may be about to vote or reveal.
        return !m_dialogs.isEmpty() || m_arePagesStale || !currentPage() ||
               currentPage()->needsPolling();
    });
    connect(&m_session, &Session::reachabilityChanged, this, [this] {
        if (const auto since = m_session.offlineSince())
            return m_offline->showOffline(*since, m_session.offlineStatus());
        m_offline->showOnline();
        for (FormDialog *form : findChildren<FormDialog *>())
            form->noticeServerIsBack();
    });
    connect(m_offline, &Banner::actionTriggered, &m_session, &Session::retryNow);
    connect(m_expired, &Banner::actionTriggered, this, [this] { askForLogin(); });
    connect(&m_login, &LoginFlow::noticeRaised, this, &MainWindow::showNotice);
    connect(&m_session, &Session::serverTimeReceived, this, &setServerTime);
    connect(&m_session, &Session::permissionsChanged, this, [this] {
        m_arePagesStale = true;
        renewPages();
    });
    connect(m_navigation, &NavigationList::pageChosen, this,
            [this](const QString &id) { showPage(id); });
    connect(m_navigation, &QListWidget::itemClicked, this, &MainWindow::enterChosenPage);
    connect(m_navigation, &QListWidget::itemActivated, this, &MainWindow::enterChosenPage);
    connect(m_sidebar, &Sidebar::searchWanted, m_paletteAction, &QAction::trigger);
    connect(&m_idle, &IdleLock::idled, &m_session, &Session::lock);
    connect(&m_idle, &IdleLock::inputWanted, &m_desktopInput, &DesktopInput::ask);
    connect(&m_desktopInput, &DesktopInput::seen, &m_idle, &IdleLock::noteInput);
    followState(m_session.state());
    const QByteArray geometry = m_store.windowGeometry();
    if (!geometry.isEmpty())
        restoreGeometry(geometry);
}

MainWindow::~MainWindow()
{
    // Dialogs and pages refer to members of the window, so they are deleted first.
    m_session.disconnect(this);
    m_navigation->disconnect(this);
    qDeleteAll(findChildren<QDialog *>(Qt::FindDirectChildrenOnly));
    // Avoid `takeCentralWidget`, because Qt would restyle every widget for its new parent.
    centralWidget()->hide();
    if (QWidget *focused = focusWidget())
        focused->clearFocus();
    delete centralWidget();
    SecretClipboard::ofProgram().clearNow();
}

QWidget *MainWindow::makeWorkArea()
{
    auto *work = new QWidget(this);
    work->setObjectName(u"workArea"_s);
    auto *row = new QHBoxLayout(work);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(0);
    row->addWidget(m_sidebar);
    row->addWidget(m_pages, 1);
    return work;
}

void MainWindow::makeCentral()
{
    auto *central = new QWidget(this);
    auto *column = new QVBoxLayout(central);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    auto *warnings = new Banner(central);
    warnings->setObjectName(u"accountWarnings"_s);
    warnings->hide();
    connect(&m_session, &Session::stateChanged, warnings, [this, warnings] {
        const QString text = m_session.user().warnings.join(u' ');
        if (m_session.isSignedIn() && !text.isEmpty())
            return warnings->showMessage(Tone::Warning, text);
        warnings->hide();
    });
    for (Banner *banner : std::initializer_list<Banner *>{
             m_offline, m_expired, warnings, new WantedValuesBanner(m_session, central)}) {
        banner->setProperty("across", true);
        column->addWidget(banner);
    }
    column->addWidget(m_cover, 1);
    m_cover->offerMenu(*m_menu);
    setCentralWidget(central);
}

void MainWindow::makeMenu()
{
    m_newRequestAction = m_menu->addAction(icon(u"add"_s), tr("&New request…"), this,
                                           [this] { showPage(u"inbox"_s, u"new"_s); });
    connect(m_pages, &QStackedWidget::currentChanged, this, &MainWindow::offerNewRequest);
    m_goMenu = m_menu->addMenu(tr("&Go"));
    QMenu *view = m_menu->addMenu(tr("&View"));
    m_refreshAction =
        view->addAction(icon(u"refresh"_s), tr("&Refresh"), QKeySequence::Refresh, this, [this] {
            if (Page *shown = currentPage())
                shown->refreshAll();
        });
    m_paletteAction = view->addAction(icon(u"search"_s), tr("&Search…"), QKeySequence(u"Ctrl+K"_s),
                                      this, &MainWindow::showPalette);
    QMenu *themeMenu = view->addMenu(icon(u"theme"_s), tr("&Theme"));
    auto *themeGroup = new QActionGroup(this);
    const std::pair<QString, ThemeChoice> choices[] = {{tr("Match &system"), ThemeChoice::System},
                                                       {tr("&Light"), ThemeChoice::Light},
                                                       {tr("&Dark"), ThemeChoice::Dark}};
    for (const auto &[name, choice] : choices) {
        QAction *action =
            themeMenu->addAction(name, this, [this, chosen = choice] { setTheme(chosen); });
        action->setCheckable(true);
        action->setChecked(m_store.theme() == choice);
        themeGroup->addAction(action);
    }
    m_menu->addSeparator();
    const auto *account = new AccountMenu(m_session, *this, *m_menu);
    connect(account, &AccountMenu::passwordChangeWanted, &m_login, &LoginFlow::changePassword);
    m_menu->addSeparator();
    m_menu->addAction(icon(u"settings"_s), tr("Se&ttings…"), QKeySequence(u"Ctrl+,"_s), this,
                      &MainWindow::showSettings);
    m_menu->addAction(icon(u"info"_s), tr("&About Secret Broker"), this,
                      [this] { showAbout(*this); });
    m_menu->addSeparator();
    m_signInAction = m_menu->addAction(tr("Sign &in"), this, [this] { askForLogin(); });
    m_lockAction = m_menu->addAction(icon(u"lock"_s), tr("&Lock"), QKeySequence(u"Ctrl+L"_s),
                                     &m_session, &Session::lock);
    shareWithDialogs(*m_lockAction, *this);
    m_signOutAction =
        m_menu->addAction(icon(u"logout"_s), tr("Sign &out"), this, [this] { m_login.signOut(); });
    m_menu->addAction(tr("&Quit"), QKeySequence(u"Ctrl+Q"_s), this, &MainWindow::quit);
}

void MainWindow::addFrameKeys()
{
    // Keeps the menu's shortcuts working while the sidebar is covered.
    addAction(m_menu->menuAction());
    new QShortcut(Qt::Key_F10, this, this, [this] {
        m_menu->popup(mapToGlobal(QPoint(10, height() - m_menu->sizeHint().height() - scaled(52))));
    });
    new QShortcut(Qt::Key_F6, this, this, [this] { focusNextPart(true); });
    new QShortcut(Qt::SHIFT | Qt::Key_F6, this, this, [this] { focusNextPart(false); });
}

void MainWindow::setTheme(ThemeChoice choice)
{
    m_store.setTheme(choice);
    m_theme.apply(choice);
}

void MainWindow::showPalette()
{
    // The palette does not list its own action.
    m_paletteAction->setVisible(false);
    std::vector<PaletteCommand> commands = commandsOf(m_menu->actions());
    m_paletteAction->setVisible(true);
    // The menu only lists pages, but people also search for the names in the sidebar.
    for (const NavigationSection &section : m_sections) {
        const PageInfo &first = m_pageSlots.at(section.pageIds.front()).entry->info;
        if (!section.title.isEmpty() && section.title != first.title)
            commands.push_back({.title = tr("Go: %1").arg(section.title),
                                .icon = icon(first.icon),
                                .run = [this, id = first.id] { showPage(id); }});
    }
    if (Page *shown = currentPage()) {
        for (PaletteCommand &each : commandsIn(*shown, shown->info().title))
            commands.push_back(std::move(each));
    }
    auto *palette = new CommandPalette(std::move(commands), this);
    palette->setAttribute(Qt::WA_DeleteOnClose);
    new ObjectSearch(m_session, *this, *palette);
    palette->open();
}

void MainWindow::showSettings()
{
    auto *settings = new SettingsDialog(m_store, m_hasTray, this);
    settings->setAttribute(Qt::WA_DeleteOnClose);
    connect(settings, &QDialog::accepted, this, &MainWindow::applySettings);
    settings->open();
}

void MainWindow::followState(Session::State state)
{
    using State = Session::State;
    const bool isSignedIn = state == State::SignedIn;
    m_signInAction->setEnabled(state == State::SignedOut || state == State::Locked ||
                               state == State::Expired);
    m_newRequestAction->setEnabled(isSignedIn);
    m_lockAction->setEnabled(isSignedIn);
    m_signOutAction->setEnabled(isSignedIn);
    m_refreshAction->setEnabled(isSignedIn);
    m_paletteAction->setEnabled(isSignedIn);
    m_goMenu->setEnabled(isSignedIn);
    m_expired->setVisible(state == State::Expired);
    applySettings();
    switch (state) {
    case State::SigningIn:
        return;
    case State::SignedIn:
        returnFocus();
        // Queued, so that the sign-in form closes first.
        QMetaObject::invokeMethod(
            this,
            [this] {
                if (!m_session.isSignedIn())
                    return;
                // If the browser was in front when the form closed, no widget has the focus.
                if (const QWidget *focused = focusWidget(); !focused || !focused->isVisible())
                    focusPage();
                m_dialogs.showAgain();
            },
            Qt::QueuedConnection);
        if (const auto wanted = std::exchange(m_wantedPage, {}); !wanted.first.isEmpty())
            showPage(wanted.first, wanted.second);
        break;
    case State::SignedOut:
        break;
    case State::PasswordDue:
    case State::SecondFactorDue:
        m_dialogs.hide();
        break;
    case State::Locked:
        m_focusBefore = focusWidget();
        m_dialogs.hide();
        forgetSecretsIn(*this);
        SecretClipboard::ofProgram().clearNow();
        break;
    case State::Expired:
        m_focusBefore = focusWidget();
        m_dialogs.hide();
        m_expired->showMessage(
            Tone::Warning,
            tr("Your session has ended. The data shown here is no longer being updated."),
            tr("Sign in"));
        break;
    }
    showProfile();
}

void MainWindow::returnFocus()
{
    if (m_focusBefore && m_focusBefore->isVisible())
        m_focusBefore->setFocus();
    else
        focusPage();
}

void MainWindow::showProfile()
{
    const ConnectionProfile &profile = m_session.profile();
    m_sidebar->setProfile(profile, m_session.user().name());
    const QString profileTitle = profile.title();
    const QString pause = pauseLabelOf(m_session.state());
    const QString name = !pause.isEmpty() ? tr("%1 — Secret Broker").arg(pause)
                         : m_waiting > 0  ? tr("(%1) Secret Broker").arg(m_waiting)
                                          : tr("Secret Broker");
    setWindowTitle(profileTitle.isEmpty() ? name : u"%1 — %2"_s.arg(name, profileTitle));
}

void MainWindow::renewPages()
{
    // Wait until all dialogs are closed, because rebuilding the pages would close them. That's
    // safe, since the server checks permissions anyway.
    if (!m_arePagesStale || !m_dialogs.isEmpty())
        return;
    const Page *shown = currentPage();
    const QString id = shown ? navigationId(shown->info()) : QString();
    buildPages();
    if (page(id))
        showPage(id);
}

void MainWindow::buildPages()
{
    m_arePagesStale = false;
    m_dialogs.destroy();
    m_waiting = 0;
    Q_EMIT waitingChanged(0);
    m_navigation->clear();
    m_goMenu->clear();
    m_pageSlots.clear();
    m_sections.clear();
    while (m_pages->count() > 0)
        delete m_pages->widget(0);
    m_store.setLayoutProfile(m_session.profile().id);
    for (const PageSection &section : allSections())
        addSection(section);
    m_goMenu->addAction(icon(u"requests"_s), tr("All requests"), this,
                        [this] { showPage(u"inbox"_s, u"status="_s); });
    for (const PageEntry &entry : allPages()) {
        if (!entry.info.listId.isEmpty() && mayOpen(entry.info))
            m_pageSlots[entry.info.id] = {.entry = &entry};
    }
    for (const PageEntry &entry : allPages()) {
        if (entry.info.isMadeAtOnce && mayOpen(entry.info))
            makePage(m_pageSlots.at(entry.info.id));
    }
    // Developers start on the Secrets page.
    const bool isDeveloper = pageInfo(u"secrets"_s) &&
                             !m_session.may(model::permissions::secretApprove) &&
                             m_session.may(model::permissions::secretRequest);
    if (!m_sections.empty())
        showPage(isDeveloper ? u"secrets"_s : isOverseer(m_session) ? u"overview"_s : u"inbox"_s);
    updateNavigation();
}

bool MainWindow::mayOpen(const PageInfo &info) const
{
    const auto isHeld = [this](const QString &permission) { return m_session.may(permission); };
    return !m_session.user().id.isNull() && (info.permission.isEmpty() || isHeld(info.permission) ||
                                             std::ranges::any_of(info.otherPermissions, isHeld));
}

void MainWindow::addSection(const PageSection &section)
{
    NavigationSection added{.title = section.title,
                            .isListed = !section.isForOverseers || isOverseer(m_session),
                            .isManaging = section.isManaging};
    if (section.isManaging && std::ranges::none_of(m_sections, &NavigationSection::isManaging) &&
        std::ranges::any_of(section.pages, std::bind_front(&MainWindow::mayOpen, this),
                            &PageEntry::info))
        m_navigation->addHeading(managingHeading, tr("Manage"));
    const auto number = std::ranges::count(m_sections, true, &NavigationSection::isListed) + 1;
    for (const PageEntry &entry : section.pages) {
        const PageInfo &info = entry.info;
        if (!mayOpen(info))
            continue;
        const bool isFirst = added.pageIds.isEmpty();
        const QString shortcut = isFirst && added.isListed ? u"Ctrl+%1"_s.arg(number) : QString();
        if (isFirst)
            m_navigation->addPage(info.id, section.title.isEmpty() ? info.title : section.title,
                                  info.icon, shortcut);
        added.pageIds.append(info.id);
        QAction *go = m_goMenu->addAction(icon(info.icon), info.title, QKeySequence(shortcut), this,
                                          [this, id = info.id] { showPage(id); });
        m_pageSlots[info.id] = {.entry = &entry, .go = go};
    }
    if (!added.pageIds.isEmpty())
        m_sections.push_back(std::move(added));
}

void MainWindow::updateNavigation()
{
    const Page *shown = currentPage();
    const QString currentId = shown ? navigationId(shown->info()) : QString();
    const QSignalBlocker quiet(m_navigation);
    bool managesAny = false;
    for (const NavigationSection &section : m_sections) {
        QStringList offered = section.pageIds;
        offered.removeIf([&](const QString &id) {
            const Page *made = m_pageSlots.at(id).made;
            return made && !made->isOffered() && id != currentId;
        });
        const bool isCurrent = offered.contains(currentId);
        const bool isOffered = isCurrent || (section.isListed && !offered.isEmpty());
        m_navigation->setOffered(section.pageIds.front(), isOffered);
        managesAny = managesAny || (isOffered && section.isManaging);
        if (isCurrent)
            m_navigation->choose(section.pageIds.front());
        if (offered.contains(shown ? shown->info().id : QString()) && !section.title.isEmpty())
            showTabs(section.title, offered);
    }
    m_navigation->setOffered(managingHeading, managesAny);
}

void MainWindow::showTabs(const QString &title, const QStringList &pageIds)
{
    std::vector<HeadingTab> tabs;
    for (const QString &id : pageIds)
        tabs.push_back({.id = id, .title = pageInfo(id)->title});
    Page &shown = *currentPage();
    shown.heading().title().setText(tabs.size() > 1 ? title : shown.info().title);
    shown.heading().setTabs(tabs, shown.info().id);
}

void MainWindow::makePage(PageSlot &slot)
{
    Page *made = slot.entry->make({m_session, m_store}, m_pages);
    slot.made = made;
    m_pages->addWidget(made);
    const QString id = made->info().id;
    QAction *go = slot.go;
    const auto offer = [this, made, go] {
        go->setVisible(made->isOffered());
        updateNavigation();
    };
    if (go) {
        connect(made, &Page::offerChanged, go, offer);
        offer();
    }
    connect(&made->heading(), &PageHeading::tabChosen, this, [this](const QString &tab) {
        // A tab that isn't a page is a view that the current page handles itself.
        if (pageInfo(tab))
            showPage(tab);
    });
    connect(made, &Page::countChanged, this, [this, id](int count) { setCount(id, count); });
    connect(made, &Page::pageWanted, this, &MainWindow::showPage);
    connect(made, &Page::noticeRaised, this, &MainWindow::showNotice);
}

void MainWindow::showNotice(const QString &text)
{
    if (Page *shown = currentPage())
        shown->showNotice({.text = text, .tone = Tone::Info});
}

const PageInfo *MainWindow::pageInfo(const QString &id) const
{
    const auto found = m_pageSlots.find(id);
    return found == m_pageSlots.end() ? nullptr : &found->second.entry->info;
}

Page *MainWindow::page(const QString &id)
{
    const auto found = m_pageSlots.find(id);
    if (found == m_pageSlots.end())
        return nullptr;
    if (!found->second.made)
        makePage(found->second);
    return found->second.made;
}

Page *MainWindow::currentPage() const
{
    return static_cast<Page *>(m_pages->currentWidget());
}

void MainWindow::showPage(const QString &id, const QString &argument)
{
    Page *wanted = page(id);
    if (!m_session.isSignedIn() && (!wanted || !argument.isEmpty())) {
        m_wantedPage = {id, argument};
        return;
    }
    if (!wanted)
        return;
    const bool isAtNavigation = m_navigation->hasFocus();
    const bool isAtTabs = currentPage()->heading().tabs().hasFocus();
    if (currentPage() != wanted)
        currentPage()->notices().removeBrief();
    m_pages->setCurrentWidget(wanted);
    updateNavigation();
    // Keep the focus in the navigation or the tabs, so that the arrow keys can move on to the next
    // page.
    if (isAtTabs && wanted->heading().tabs().isVisible())
        wanted->heading().tabs().setFocus();
    else if (!isAtNavigation)
        focusPage();
    if (m_session.isSignedIn())
        wanted->refresh();
    if (!argument.isEmpty())
        wanted->open(argument);
}

void MainWindow::enterChosenPage()
{
    if (const Page *shown = currentPage(); shown && !shown->info().listId.isEmpty())
        showPage(shown->info().listId);
    focusPage();
}

void MainWindow::focusPage()
{
    if (Page *shown = currentPage(); shown && shown->isVisible())
        shown->takeFocus();
}

void MainWindow::focusNextPart(bool isForward)
{
    const Page *shown = currentPage();
    if (!shown || !shown->isVisible())
        return;
    const QWidget *detail = shown->detailPart();
    const int parts = detail && detail->isVisible() ? 3 : 2;
    const int now = parts == 3 && detail->isAncestorOf(focusWidget()) ? 2
                    : shown->isAncestorOf(focusWidget())              ? 1
                                                                      : 0;
    const int next = (now + (isForward ? 1 : parts - 1)) % parts;
    const QWidget *before = focusWidget();
    if (next == 2)
        focusFirstIn(*detail);
    else if (next == 1)
        focusPage();
    // Fall back to the navigation if the part has no focusable widget.
    if (next == 0 || focusWidget() == before)
        m_navigation->setFocus(Qt::TabFocusReason);
}

bool MainWindow::focusNextPrevChild(bool next)
{
    // Qt also calls this when the focused widget is hidden, such as a button after it's clicked.
    // Move the focus to the page in that case, so that further typing doesn't end up in the
    // navigation.
    const QWidget *focused = focusWidget();
    const Page *shown = currentPage();
    if (!focused || focused->isVisible() || !shown || !shown->isVisible())
        return moveFocusIn(*centralWidget(), next);
    focusPage();
    return true;
}

void MainWindow::keyPressEvent(QKeyEvent *event)
{
    if (!pressFocusedButton(*this, *event))
        QMainWindow::keyPressEvent(event);
}

void MainWindow::offerNewRequest()
{
    const Page *shown = currentPage();
    const QKeySequence key(QKeySequence::New);
    // If two objects claim the same shortcut, Qt triggers neither.
    const bool isTaken =
        shown && std::ranges::contains(shown->findChildren<QShortcut *>(), key, &QShortcut::key);
    m_newRequestAction->setShortcut(isTaken ? QKeySequence() : key);
    m_newRequestAction->setVisible(m_session.may(model::permissions::secretRequest));
}

void MainWindow::openRequest(const QUuid &id)
{
    showPage(u"inbox"_s, core::toText(id));
}

void MainWindow::refreshPages(const ReceivedEvents &events)
{
    renewPages();
    for (int at = 0; at < m_pages->count(); ++at) {
        auto *each = static_cast<Page *>(m_pages->widget(at));
        if (each == m_pages->currentWidget() || each->refreshesInBackground())
            each->followChange(events);
    }
}

void MainWindow::setCount(const QString &pageId, int count)
{
    m_navigation->setCount(pageId, count);
    const Page *counting = page(pageId);
    if (counting && counting->refreshesInBackground()) {
        m_waiting = count;
        showProfile();
        Q_EMIT waitingChanged(count);
    }
}

void MainWindow::begin()
{
    m_login.begin();
}

void MainWindow::askForLogin(const QString &why)
{
    m_login.ask(why);
}

void MainWindow::applySettings()
{
    SecretClipboard::ofProgram().setKeepFor(m_store.clipboardTime());
    // An expired session leaves its data on the screen, so keep the idle lock running in that state
    // too.
    const Session::State state = m_session.state();
    const bool isNothingThere =
        state == Session::State::SignedOut || state == Session::State::Locked;
    m_idle.setLimit(isNothingThere ? std::chrono::minutes(0) : m_store.idleLock());
}

} // namespace sb::console

#include "moc_main_window.cpp"
