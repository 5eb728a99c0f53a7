// The page of a Record: its list, the details of the selected object, and its actions.
#pragma once

#include "console/pages/object_page.h"
#include "console/pages/record_panel.h"
#include "console/style/tr.h"

namespace sb::console {

/// The part of RecordPage that does not depend on the type of the objects.
class RecordPageBase : public ObjectPage
{
public:
    using ObjectPage::ObjectPage;

    [[nodiscard]] NameDirectory &names() { return m_names; }

    /// Shows only rows whose columns have these texts, such as `status=offline`. An ID selects its
    /// object instead.
    void open(const QString &filter) override;

protected:
    /// `table` must be a child of the page.
    void showRecords(RecordTable &table);
    /// Updates the list and the details after names have arrived.
    void refreshTexts();
    /// Returns the last line of the details. Empty leaves it out.
    [[nodiscard]] virtual QString shownId(int row) const;
    /// Adds a tab at that index of the details.
    void addPanel(int at, RecordPanelBase &panel, const QString &title);

    void fetchRelated() override;
    void fetch(const client::PageRequest &page) override;
    void showRow(int row) override;

private:
    QPushButton *addButton(std::size_t action);
    void follow(const RecordTable::Begun &action);

    NameDirectory m_names{session()};
    RecordTable *m_table = nullptr;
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
