// Navigation list of pages, with counters.
#pragma once

#include <QListWidget>

namespace sb::console {

class NavigationList : public QListWidget
{
    Q_OBJECT

public:
    explicit NavigationList(QWidget *parent = nullptr);

    void addPage(const QString &id, const QString &title, const QString &icon,
                 const QString &shortcut);
    /// Adds a heading above the pages that are added next. It can't be selected.
    void addHeading(const QString &id, const QString &title);
    void setCount(const QString &id, int count);
    void setOffered(const QString &id, bool isOffered);
    void choose(const QString &id);

Q_SIGNALS:
    void pageChosen(const QString &id);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    [[nodiscard]] QListWidgetItem *find(const QString &id) const;
};

} // namespace sb::console
