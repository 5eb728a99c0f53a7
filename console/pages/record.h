// A Record describes one kind of object declaratively: its list, its details and its actions.
// RecordPage and RecordPanel display it.
#pragma once

#include "console/forms/confirm_dialog.h"
#include "console/parts/detail_content.h"
#include "console/parts/row.h"
#include "console/session/name_directory.h"
#include "console/session/session.h"
#include "console/tables/table_model.h"
#include "console/widgets/empty_state.h"

namespace sb::console {

class ObjectPage;

/// Returns a function that calls an API method with `first` as its leading arguments. It looks up
/// the API client on each call, because every sign-in creates new clients.
template <typename Api, typename Method, typename... First>
auto callOf(Session &session, Api BrokerApis::*api, Method method, const First &...first)
{
    return [&session, api, method, first...](auto &&...given) {
        (session.apis().*api.*method)(first..., std::forward<decltype(given)>(given)...);
    };
}

/// Returns a function that calls an API method with an object's ID, followed by `rest`.
template <typename Api, typename Method, typename... Rest>
auto callById(Session &session, Api BrokerApis::*api, Method method, const Rest &...rest)
{
    return [&session, api, method, rest...](const auto &object, QObject *context,
                                            client::ResponseCallback<void> done) {
        (session.apis().*api.*method)(object.id, rest..., context, std::move(done));
    };
}

/// Fetches every page of a short list, and passes all rows to `done` as one page.
template <typename T, typename List>
void fetchWhole(const List &list, QObject *context,
                const client::ResponseCallback<client::Page<T>> &done,
                const client::Page<T> &before = {})
{
    const client::PageRequest request{.limit = 1000, .cursor = before.nextCursor};
    list(request, context, [=](client::ApiResult<client::Page<T>> response) {
        if (!response)
            return done(std::move(response));
        response->items.insert(response->items.begin(), before.items.begin(), before.items.end());
        if (response->nextCursor.isEmpty())
            return done(std::move(response));
        fetchWhole(list, context, done, *response);
    });
}

/// Where a RecordAction's button appears. Buttons with the same placement keep their order.
enum class ActionPlacement {
    /// At the left of the footer. The last links go into the menu “More” if there is no room.
    Link,
    /// Always in the “More” menu.
    Menu,
    /// At the right of the footer.
    Button,
    /// Like Button, but blue. If several are shown, only the last one is blue.
    Main,
    /// In the header, before (HeaderLink) or after (Header) the `creation` button. The action
    /// receives an empty object, and is always shown.
    HeaderLink,
    Header,
};

/// An action button for an object. It does one of three things: it asks `question` and then runs
/// `call`, it opens a `dialog` that sends its own API call, or it just calls `run`.
template <typename T> struct RecordAction
{
    QString name = {};
    QString text = {};
    /// Its tool tip.
    QString what = {};
    QString icon = {};
    std::function<Confirmation(const T &)> question{};
    std::function<void(const T &, QObject *, client::ResponseCallback<void>)> call{};
    std::function<QDialog *(const T &, QWidget *parent)> dialog{};
    std::function<void(const T &)> run{};
    /// The notice that the page shows on success.
    std::function<QString(const T &)> notice{};
    std::function<bool(const T &)> isShown{};
    std::function<bool(const T &)> isPossible{};
    /// The default action: Enter on a row triggers it.
    bool isUsual = false;
    /// The Delete key on a row triggers this action.
    bool isDangerous = false;
    /// In a RecordPanel, lets the action run without a selection. Its button is then enabled if the
    /// action is possible for at least one row.
    bool isForAll = false;
    ActionPlacement placement = ActionPlacement::Link;
    /// Replaces `text`, e.g. with `Change 6…`.
    std::function<QString(const T &)> textFor{};
};

template <typename T> struct Record
{
    QString one = {};
    QString many = {};
    /// Shown when the list is empty. The icon comes from the page, and the button from `creation`.
    EmptyStateText empty = {};
    /// The columns used for exports, Ctrl+C, the search and `open`. The column with `isFirstOrder`
    /// sorts the list, which keeps groups together.
    std::vector<Column<T>> columns = {};
    /// The search field's placeholder. If it's empty, the field only appears after Ctrl+F.
    QString searchHint = {};
    /// Returns an object's list row. If unset, the list is shown as a table of `columns`.
    std::function<ListRow(const T &)> row{};
    /// Returns the content of the detail pane. It's called again whenever something may have
    /// changed, and can use the page's `load`, `linkTo` and `opening`. If unset, the page is just a
    /// table with the header's buttons.
    std::function<DetailContent(const T &, ObjectPage &page)> sections{};
    /// Makes the list wide and the detail pane narrow. This is always the case if the list is a
    /// table.
    bool isListWide = false;
    /// The kinds of names that must be loaded to display the objects.
    std::vector<NameDirectory::Kind> names = {};
    std::function<void(const client::PageRequest &, QObject *,
                       client::ResponseCallback<client::Page<T>>)>
        list{};
    /// The action that creates an object. Leave its name empty if the user may not create any.
    RecordAction<T> creation = {};
    std::vector<RecordAction<T>> actions = {};
};

} // namespace sb::console
