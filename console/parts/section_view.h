// Shows a Section. A page without a list, such as the overview, can put it into its own layout.
#pragma once

#include "console/parts/card.h"
#include "console/parts/detail_content.h"

#include <QLineEdit>
#include <QPointer>

namespace sb::console {

class SectionView final : public QWidget
{
    Q_OBJECT

public:
    explicit SectionView(QWidget *parent = nullptr);

    /// Shows `section`. Unchanged parts keep their focus. An empty section hides the view.
    void setSection(const Section &section);
    /// Collapses the card and clears the search. Call it when switching to another object.
    void startOver();

    [[nodiscard]] Card &card() { return *m_card; }

private:
    void offerSearch(bool isOffered);
    void showLines();
    void showBoxes(const std::vector<PeopleBox> &boxes);
    void showWidget(QWidget *widget);

    QVBoxLayout *m_column;
    QWidget *m_heading;
    TextBlock *m_title;
    ActionButton *m_action;
    ActionButton *m_export;
    /// Null until a section needs it.
    QLineEdit *m_search = nullptr;
    std::vector<CardLine> m_lines;
    std::vector<CardLine> m_rest;
    Card *m_card;
    QWidget *m_boxRow = nullptr;
    std::vector<PeopleBox> m_boxes;
    std::vector<TextBlock *> m_boxTitles;
    Timeline *m_timeline;
    QPointer<QWidget> m_widget;
    TextBlock *m_text;
};

} // namespace sb::console
