// The page of a Record: its list, the details of the selected object, and its actions.
#pragma once

#include "console/pages/detail_loader.h"
#include "console/pages/object_page.h"
#include "console/pages/record_panel.h"
#include "console/style/tr.h"

namespace sb::console {

class StoryDetail;

/// The part of RecordPage that does not depend on the type of the objects.
class RecordPageBase : public ObjectPage
{
public:
    using ObjectPage::ObjectPage;

    [[nodiscard]] NameDirectory &names() { return m_names; }

    /// Shows only rows whose columns have these texts, such as `status=offline`. An ID selects its
    /// object instead.
    void open(const QString &filter) override;

    /// For `sections`: returns more data of the selected object. `call(context, done)` fetches it
    /// once for each `key`, and again with each refresh. `sections` is called when it has arrived.
    ///
    ///     const auto jobs = page.load<client::Page<Job>>(u"jobs"_s, callOf(…, filter, request));
    ///     Section section{.title = tr("Jobs"), .text = jobs.text};
    ///     if (jobs) …
    template <typename V, typename Call> Loaded<V> load(const QString &key, const Call &call)
    {
        return m_loader.load<V>(key, call);
    }

    /// Returns what a link does that opens a dialog. After a success, the page tells `notice`, and
    /// loads list and detail again.
    [[nodiscard]] Callback opening(const std::function<QDialog *(QWidget *parent)> &dialog,
                                   const QString &notice = {});
    /// The same for a question before a call.
    [[nodiscard]] Callback asking(const Confirmation &question, const ConfirmDialog::Action &call,
                                  const QString &notice = {});

    /// Returns the action of another kind of object for a line of a card, such as “Revoke…”.
    template <typename T>
    [[nodiscard]] Action actionFor(const T &object, const RecordAction<T> &action)
    {
        return {.name = action.name,
                .text = QString(action.text).remove(u'&'),
                .run = [=, this] { follow(beginAction(object, action, window())); },
                .what = action.what};
    }

protected:
    /// `table` must be a child of the page.
    void showRecords(RecordTable &table);
    /// Updates the list and the details after names have arrived.
    void refreshTexts();
    /// Returns the last line of the details. Empty leaves it out.
    [[nodiscard]] virtual QString shownId(int row) const;
    /// Adds a widget across the page, between the header and the list.
    void addBand(QWidget &band);

    void fetchRelated() override;
    void fetch(const client::PageRequest &page) override;
    void showRow(int row) override;

private:
    void showList();
    void addToHeader(const RecordTable::Button &look, const std::function<void()> &press);
    void makeHeader();
    void makeFooter();
    void addStoryButton(std::size_t action);
    void fillMenu(QMenu &menu);
    void activateRow();
    /// Presses the button of the first offered action that has this flag. False without one.
    bool pressFirst(bool RecordTable::Button::*flag);
    void follow(const RecordTable::Begun &action);

    NameDirectory m_names{session()};
    RecordTable *m_table = nullptr;
    StoryDetail *m_story = nullptr;
    DetailLoader m_loader{[this] { showCurrentRow(); }};
    /// By action. Null for one in the header.
    std::vector<QPushButton *> m_buttons;
};

template <typename T> class RecordPage : public RecordPageBase
{
public:
    using RecordPageBase::RecordPageBase;

    /// Called once, after the constructor.
    void start(Record<T> record)
    {
        m_model = new RecordTableOf<T>(std::move(record), this);
        showRecords(*m_model);
    }

protected:
    [[nodiscard]] RowTableModel<T> &model() { return *m_model; }

    /// Returns the selected objects in the displayed order. After `panel().view().allowSeveral()`
    /// they can be several, and `sections` is called whenever they change.
    [[nodiscard]] std::vector<T> selected()
    {
        std::vector<T> objects;
        for (const int row : panel().view().selectedSourceRows())
            objects.push_back(m_model->at(row));
        return objects;
    }

private:
    RecordTableOf<T> *m_model = nullptr;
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
