#include "console/forms/only_match.h"

#include "console/widgets/button_key.h"

#include <QCompleter>
#include <QKeyEvent>
#include <QLineEdit>

namespace sb::console {

namespace {

/// Completes the typed text if it matches exactly one entry. Returns true if the text changed.
bool completeText(QComboBox &list)
{
    const QString typed = list.currentText().trimmed();
    if (typed.isEmpty() || list.findText(typed, Qt::MatchFixedString) >= 0)
        return false;
    // Match email addresses from the start, because ann@example.org isn't joann@example.org.
    const Qt::MatchFlags how = typed.contains(u'@') ? Qt::MatchStartsWith : Qt::MatchContains;
    const QModelIndexList found = list.model()->match(
        list.model()->index(0, 0), list.completer()->completionRole(), typed, 2, how);
    if (found.size() != 1)
        return false;
    const QString before = list.currentText();
    list.setCurrentIndex(found.front().row());
    list.setEditText(list.itemText(found.front().row()));
    return list.currentText() != before;
}

class CompletingEnter final : public QObject
{
public:
    using QObject::QObject;

protected:
    bool eventFilter(QObject *watched, QEvent *event) override
    {
        return event->type() == QEvent::KeyPress && isEnter(*static_cast<QKeyEvent *>(event)) &&
               completeText(*static_cast<QComboBox *>(watched));
    }
};

} // namespace

void takeOnlyMatch(QComboBox &list)
{
    list.installEventFilter(new CompletingEnter(&list));
    QObject::connect(list.lineEdit(), &QLineEdit::editingFinished, &list,
                     [&list] { completeText(list); });
}

} // namespace sb::console
