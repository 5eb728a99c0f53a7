// One kind of object as data: its list, its details and its actions. RecordPage shows them.
#pragma once

#include "console/pages/object_page.h"
#include "console/session/name_directory.h"
#include "console/style/tr.h"

#include <QUrlQuery>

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
    /// Enter in the list presses it.
    bool isUsual = false;
    /// The Delete key in the list presses it.
    bool isDangerous = false;
    /// In a RecordPanel: needs any row for which it is possible, not a selected one.
    bool isForAll = false;

    [[nodiscard]] QDialog *makeDialog(const T &object, QWidget *parent) const
    {
        if (dialog)
            return dialog(object, parent);
        return new ConfirmDialog(
            question(object),
            [object, make = call](QObject *context, client::PeopleCallback<void> done) {
                make(object, context, std::move(done));
            },
            parent);
    }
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

template <typename T> class RecordPage : public ObjectPage
{
public:
    using ObjectPage::ObjectPage;

    /// Called once, after the constructor.
    void start(Record<T> record)
    {
        m_record = std::move(record);
        const RecordAction<T> &creation = m_record.creation;
        m_record.empty.icon = info().icon;
        m_record.empty.action = QString(creation.text).remove(QLatin1Char('&'));
        m_model = new RowTableModel<T>(m_record.columns, this);
        showObjects(*m_model, m_record.empty);
        panel().setRowName(m_record.one, m_record.many);
        if (!creation.name.isEmpty())
            addMainAction(creation.name, creation.text, creation.what,
                          [this] { run(m_record.creation, {}); });
        for (const RecordAction<T> &action : m_record.actions)
            m_buttons.push_back(addButton(action));
        connect(&m_names, &NameDirectory::changed, this, &RecordPage::refreshTexts);
    }

    [[nodiscard]] NameDirectory &names() { return m_names; }

    /// Shows only rows whose columns have these texts, such as `status=offline`. An ID selects its
    /// object instead.
    void open(const QString &filter) override
    {
        if (const auto id = core::uuidFromText(filter))
            return select(*id);
        clearFilters();
        const QUrlQuery texts(filter);
        for (int column = 0; column < m_model->columnCount(); ++column)
            panel().filter().setColumnFilter(column,
                                             texts.queryItemValue(m_model->columnId(column)));
    }

protected:
    [[nodiscard]] RowTableModel<T> &model() { return *m_model; }

    /// Updates the list and the details after names have arrived.
    void refreshTexts()
    {
        m_model->refreshTexts();
        showCurrentRow();
    }

    /// Returns the last line of the details. Empty leaves it out.
    [[nodiscard]] virtual QString shownId(int row) const { return m_model->rowId(row); }

    /// Adds a RecordPanel as the tab at that index of the details.
    template <typename Panel> void addPanel(int at, Panel &panel, const QString &title)
    {
        int place = 0;
        for (QPushButton *button : panel.buttons())
            panel.bar().insertWidget(place++, button);
        connect(&panel, &TablePanel::noticeRaised, this, &Page::noticeRaised);
        detail().addPanel(at, panel, title);
    }

    void fetchRelated() override
    {
        for (const NameDirectory::Kind kind : m_record.names)
            m_names.refresh(kind);
    }

    void fetch(const client::PageRequest &page) override
    {
        QObject *context = callContext();
        m_record.list(page, context, receiving(*m_model));
    }

    void showRow(int row) override
    {
        const T &object = m_model->at(row);
        std::vector<Fact> facts = m_record.facts(object);
        facts.push_back({tr("ID"), shownId(row), true});
        detail().show(m_record.title(object), facts, currentJson());
        for (std::size_t at = 0; at < m_buttons.size(); ++at) {
            const RecordAction<T> &action = m_record.actions[at];
            m_buttons[at]->setVisible(!action.isShown || action.isShown(object));
            m_buttons[at]->setEnabled(!action.isPossible || action.isPossible(object));
        }
    }

private:
    QPushButton *addButton(const RecordAction<T> &action)
    {
        const auto press = [this, &action] {
            // The list may change meanwhile.
            const T object = m_model->at(currentRow());
            run(action, object);
        };
        QPushButton *button =
            action.isDangerous
                ? addDangerousAction(action.name, action.text, action.what, press)
                : addAction(action.name, action.text, action.what, action.icon, press);
        if (action.isUsual)
            openWith(*button);
        return button;
    }

    void run(const RecordAction<T> &action, const T &object)
    {
        if (action.run)
            return action.run(object);
        openDialog(action.makeDialog(object, window()),
                   action.notice ? action.notice(object) : QString());
    }

    NameDirectory m_names{session()};
    Record<T> m_record;
    RowTableModel<T> *m_model = nullptr;
    std::vector<QPushButton *> m_buttons;
};

/// Returns a page with a class of its own.
template <typename P> PageEntry pageOf(const PageInfo &info)
{
    return {.info = info, .make = [=](const PageContext &context, QWidget *parent) -> Page * {
                return new P(info, context, parent);
            }};
}

/// Returns the page of a record.
template <typename T>
PageEntry pageOf(const PageInfo &info, Record<T> (*make)(Session &session, NameDirectory &names))
{
    return {.info = info, .make = [=](const PageContext &context, QWidget *parent) -> Page * {
                auto *page = new RecordPage<T>(info, context, parent);
                page->start(make(context.session, page->names()));
                return page;
            }};
}

} // namespace sb::console
