// A page's header: its title, its tabs, and its create buttons.
#pragma once

#include <vector>

#include <QHBoxLayout>
#include <QLabel>
#include <QTabBar>

namespace sb::console {

struct HeadingTab
{
    QString id = {};
    QString title = {};
    QString tip = {};
};

class PageHeading : public QFrame
{
    Q_OBJECT

public:
    explicit PageHeading(const QString &title, QWidget *parent = nullptr);

    [[nodiscard]] QLabel &title() { return *m_title; }

    [[nodiscard]] QTabBar &tabs() { return *m_tabs; }

    /// Layout for the main actions, at the right.
    [[nodiscard]] QHBoxLayout &actions() { return *m_actions; }

    /// Sets the tabs without emitting a signal. The tab bar is hidden if there is only one.
    void setTabs(const std::vector<HeadingTab> &tabs, const QString &currentId);
    /// Adds filters and other tools next to the title, or below it if there is no room.
    void setTools(QWidget &tools);
    /// Shows the number of objects, e.g. `25` or `100+`, after the title or in the current tab.
    void setCount(const QString &count);

    [[nodiscard]] QSize minimumSizeHint() const override;

Q_SIGNALS:
    void tabChosen(const QString &id);

protected:
    bool event(QEvent *event) override;

private:
    void showTitles();
    void arrange();
    /// Returns the width of the title with its tabs or its count.
    [[nodiscard]] int widthOfTitle() const;

    QLabel *m_title;
    QLabel *m_count;
    QTabBar *m_tabs;
    std::vector<HeadingTab> m_shownTabs;
    /// Contains `m_row` and the actions, which move below it in a narrow window.
    QBoxLayout *m_line = new QBoxLayout(QBoxLayout::LeftToRight);
    /// Contains the title and the tools. The tools move below it if they don't fit.
    QHBoxLayout *m_row;
    QHBoxLayout *m_actions;
    QWidget *m_tools = nullptr;
    bool m_areToolsBelow = false;
};

} // namespace sb::console
