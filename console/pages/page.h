// The interface between the main window and its pages. To add a page, derive from Page or
// TablePage, define `pageInfo`, and add a line to app/page_registry.cpp.
#pragma once

#include "console/session/event_effects.h"
#include "console/style/sentence.h"
#include "console/widgets/notice_bar.h"
#include "console/widgets/page_heading.h"

#include <functional>

#include <QString>
#include <QVBoxLayout>
#include <QWidget>

namespace sb::console {

class ProfileStore;
class Session;

/// Services for pages. They outlive every page.
struct PageContext
{
    Session &session;
    ProfileStore &store;
};

struct PageInfo
{
    /// Must not change, because layouts, links and tests refer to it.
    QString id = {};
    QString title = {};
    /// Icon name for console/style/icon.h.
    QString icon = {};
    /// Permission that the page requires. Empty: the page is available to all users.
    QString permission = {};
    /// Alternatives to `permission`, for a page that combines several subjects. A user with any of
    /// them may open the page.
    QStringList otherPermissions = {};
    /// Creates the page at sign-in, for pages that do work while hidden. Other pages are created
    /// when they are first opened.
    bool isMadeAtOnce = false;
    /// For a subpage about one object, which has no navigation entry: the ID of its parent list.
    QString listId = {};
};

/// A page belongs to one user. The window deletes its pages when that user signs out or another
/// signs in.
class Page : public QWidget
{
    Q_OBJECT

public:
    explicit Page(PageInfo info, QWidget *parent = nullptr);

    [[nodiscard]] const PageInfo &info() const { return m_info; }

    [[nodiscard]] PageHeading &heading() { return *m_heading; }

    [[nodiscard]] NoticeBar &notices() { return *m_notices; }

    /// Shows the result of an action at the bottom of the page.
    void showNotice(const Notice &notice) { m_notices->showNotice(notice); }

    /// Returns the displayed text of the notice. Empty without one.
    [[nodiscard]] QString notice() const { return m_notices->shown().text; }

    /// Returns a link callback that opens another page, and passes `argument` to its `open`.
    [[nodiscard]] Callback linkTo(const QString &pageId, const QString &argument = {});

    /// Sets the focus to the main content. Called when the user opens the page.
    virtual void takeFocus() { setFocus(); }

    /// Returns the widget that describes the selected object, if the page has one. F6 moves the
    /// focus there.
    [[nodiscard]] virtual QWidget *detailPart() const { return nullptr; }

    /// Fetches current data and keeps the old data until it arrives. Called when the page is shown.
    virtual void refresh() = 0;

    /// Called whenever the data may have changed on the server. The page may refresh later.
    virtual void followChange(const ReceivedEvents & /*events*/) { refresh(); }

    /// Return false while live events cover everything important on the page, so that it can be
    /// reloaded less often.
    [[nodiscard]] virtual bool needsPolling() const { return true; }

    /// Refresh requested by the user. Also fetches data that `refresh` skips.
    virtual void refreshAll() { refresh(); }

    /// True for pages, such as the inbox, that keep refreshing their data and navigation count
    /// while hidden. Requires `isMadeAtOnce`.
    [[nodiscard]] virtual bool refreshesInBackground() const { return false; }

    /// Returns false until the server is known to support the page. Emit `offerChanged` when this
    /// changes. Needs `isMadeAtOnce`.
    [[nodiscard]] virtual bool isOffered() const { return true; }

    /// Shows one object, e.g. the request with that id.
    virtual void open(const QString & /*argument*/) {}

Q_SIGNALS:
    /// Reports the number of waiting items to show in the navigation. A count of 0 is hidden.
    void countChanged(int count);
    void offerChanged();
    /// A message to show on the page that the user is viewing, which may not be this page.
    void noticeRaised(const QString &text);
    void pageWanted(const QString &pageId, const QString &argument);

protected:
    /// Layout of the page below its heading.
    [[nodiscard]] QVBoxLayout &column() { return *m_column; }

private:
    PageInfo m_info;
    QVBoxLayout *m_column;
    PageHeading *m_heading;
    NoticeBar *m_notices;
};

struct PageEntry
{
    PageInfo info = {};
    std::function<Page *(const PageContext &, QWidget *parent)> make = {};
};

} // namespace sb::console
