// One kind of object as data: its list, its details and its actions. RecordPage and RecordPanel
// show them.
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

/// Returns a call of a client, with `first` as its first arguments. Each sign-in makes new clients,
/// so it looks for them when it runs.
template <typename Api, typename Method, typename... First>
auto callOf(Session &session, Api BrokerApis::*api, Method method, const First &...first)
{
    return [&session, api, method, first...](auto &&...given) {
        (session.apis().*api.*method)(first..., std::forward<decltype(given)>(given)...);
    };
}

/// Returns a call with the ID of an object, and with `rest` after it.
template <typename Api, typename Method, typename... Rest>
auto callById(Session &session, Api BrokerApis::*api, Method method, const Rest &...rest)
{
    return [&session, api, method, rest...](const auto &object, QObject *context,
                                            client::ResponseCallback<void> done) {
        (session.apis().*api.*method)(object.id, rest..., context, std::move(done));
    };
}

/// Calls `list` for each page of a short list, and gives `done` all rows as one page.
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

/// Where the button of a RecordAction stands. Those with the same placement keep their order.
enum class ActionPlacement {
    /// At the left of the footer. The last links go into the menu “More” if there is no room.
    Link,
    /// Always in that menu.
    Menu,
    /// At the right of the footer.
    Button,
    /// There too, and blue. If several are shown, only the last one is blue.
    Main,
    /// In the header, before and after the button of `creation`. The action gets an empty object,
    /// and is always shown.
    HeaderLink,
    Header,
};

/// A button for an object. It asks a question before it makes the call, or opens a dialog that does
/// so, or does something else.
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
    /// What the page says after a success.
    std::function<QString(const T &)> notice{};
    std::function<bool(const T &)> isShown{};
    std::function<bool(const T &)> isPossible{};
    /// The default action: Enter on a row triggers it.
    bool isUsual = false;
    /// The Delete key on a row triggers this action.
    bool isDangerous = false;
    /// In a RecordPanel: needs any row for which it is possible, not a selected one.
    bool isForAll = false;
    ActionPlacement placement = ActionPlacement::Link;
    /// Replaces `text`, e.g. with `Change 6…`.
    std::function<QString(const T &)> textFor{};
};

template <typename T> struct Record
{
    QString one = {};
    QString many = {};
    /// Its icon is that of the page, and its button that of `creation`.
    EmptyStateText empty = {};
    /// What files, Ctrl+C, the search and `open` see of an object. The column with `isFirstOrder`
    /// orders the list, and so keeps groups together.
    std::vector<Column<T>> columns = {};
    /// Placeholder of the search field. Without one, the field appears only after Ctrl+F.
    QString searchHint = {};
    /// Without it, the list is a table of `columns`.
    std::function<ListRow(const T &)> row{};
    /// The detail beside the list. It is called again whenever something may have changed. The page
    /// has `load`, `linkTo` and `opening` for it. Without it, the page is a table with the buttons
    /// of the header.
    std::function<DetailContent(const T &, ObjectPage &page)> sections{};
    /// The detail is the narrow part. That is always so beside a table.
    bool isListWide = false;
    /// Names that the texts need.
    std::vector<NameDirectory::Kind> names = {};
    std::function<void(const client::PageRequest &, QObject *,
                       client::ResponseCallback<client::Page<T>>)>
        list{};
    /// Without a name, the user may not create objects.
    RecordAction<T> creation = {};
    std::vector<RecordAction<T>> actions = {};
};

} // namespace sb::console
