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

    /// Returns the selected objects in display order. After `panel().view().allowSeveral()`, there
    /// can be more than one, and `sections` is called whenever the selection changes.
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

/// Returns the entry for a page that has its own class.
template <typename P> PageEntry pageOf(const PageInfo &info)
{
    return {.info = info, .make = [=](const PageContext &context, QWidget *parent) -> Page * {
                return new P(info, context, parent);
            }};
}

/// Returns the entry for a page that is built from a Record.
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
