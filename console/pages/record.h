// One kind of object as data: its list, its details and its actions. RecordPage and RecordPanel
// show them.
#pragma once

#include "console/forms/confirm_dialog.h"
#include "console/session/name_directory.h"
#include "console/session/session.h"
#include "console/tables/table_model.h"
#include "console/widgets/empty_state.h"
#include "console/widgets/fact_list.h"

namespace sb::console {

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
                                            client::PeopleCallback<void> done) {
        (session.apis().*api.*method)(object.id, rest..., context, std::move(done));
    };
}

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
    std::function<void(const T &, QObject *, client::PeopleCallback<void>)> call{};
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
};

template <typename T> struct Record
{
    QString one = {};
    QString many = {};
    /// Its icon is that of the page, and its button that of `creation`.
    EmptyStateText empty = {};
    std::vector<Column<T>> columns = {};
    std::function<QString(const T &)> title{};
    /// The page adds the ID.
    std::function<std::vector<Fact>(const T &)> facts{};
    /// Names that the texts need.
    std::vector<NameDirectory::Kind> names = {};
    std::function<void(const client::PageRequest &, QObject *,
                       client::PeopleCallback<client::Page<T>>)>
        list{};
    /// Without a name, the user may not create objects.
    RecordAction<T> creation = {};
    std::vector<RecordAction<T>> actions = {};
};

} // namespace sb::console
