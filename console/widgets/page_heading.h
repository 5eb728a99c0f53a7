// Heading of a page: its title, the number of its objects, filters, and the main actions.
#pragma once

#include <QHBoxLayout>
#include <QLabel>

namespace sb::console {

class PageHeading : public QWidget
{
    Q_OBJECT

public:
    explicit PageHeading(const QString &title, QWidget *parent = nullptr);

    [[nodiscard]] QLabel &title() { return *m_title; }

    /// Layout for the main actions, at the right.
    [[nodiscard]] QHBoxLayout &actions() { return *m_actions; }

    /// Adds filters and other tools next to the title, or below it if there is no room.
    void setTools(QWidget &tools);
    /// Shows the number of objects, e.g. `25` or `100+`.
    void setCount(const QString &count);

    [[nodiscard]] QSize minimumSizeHint() const override;

protected:
    bool event(QEvent *event) override;

private:
    void placeTools();

    QLabel *m_title;
    QLabel *m_count;
    /// Title, tools and actions. Tools without room there stand below it.
    QHBoxLayout *m_row;
    QHBoxLayout *m_actions;
    QWidget *m_tools = nullptr;
    bool m_areToolsBelow = false;
};

} // namespace sb::console
