// The page of a Record: its list, the details of the selected object, and its actions.
#pragma once

#include "console/pages/object_page.h"
#include "console/pages/record_panel.h"
#include "console/style/tr.h"

namespace sb::console {

template <typename T> class RecordPage : public ObjectPage
{
public:
    using ObjectPage::ObjectPage;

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
