#include "tests/console/support/admin_clicks.h"

#include "console/forms/scope_editor.h"
#include "console/parts/card.h"
#include "console/widgets/text_block.h"

#include <QMenu>

namespace sb::test {

using namespace Qt::StringLiterals;

void clickOn(QWidget *parent, const QString &name)
{
    ConsoleFixture::click(ConsoleFixture::child<QPushButton>(parent, name));
}

void triggerMenu(console::MainWindow &window, const QString &text)
{
    for (QAction *action : window.menu().findChildren<QAction *>()) {
        if (action->text() == text && action->isVisible())
            return action->trigger();
    }
    qFatal("there is no menu item %s", qPrintable(text));
}

void chooseOption(QWidget *page, const QString &text)
{
    const auto *options = ConsoleFixture::child<QPushButton>(page, u"listOptions"_s);
    for (QAction *action : options->findChildren<QAction *>()) {
        if (action->text() == text)
            return action->trigger();
    }
    qFatal("there is no option %s", qPrintable(text));
}

void typeInto(QWidget *parent, const QString &name, const QString &text)
{
    ConsoleFixture::child<QLineEdit>(parent, name)->setText(text);
}

void chooseRow(console::TablePage *page, const QString &text)
{
    console::TableView &view = page->panel().view();
    const bool isThere = ConsoleFixture::waitFor([&] {
        const console::TableModel &table = view.table()->table();
        for (int row = 0; row < table.rowCount(); ++row) {
            if (table.searchText(row).contains(text.toLower())) {
                view.selectSourceRow(row);
                return true;
            }
        }
        return false;
    });
    if (!isThere)
        qFatal("no row tells of %s", qPrintable(text));
}

console::TablePanel &listIn(QWidget *parent, const QString &name)
{
    return *ConsoleFixture::child<console::TablePanel>(parent, name);
}

QComboBox *boundIn(QWidget *dialog, const QString &key)
{
    const auto *editor = dialog->findChild<console::ScopeEditor *>();
    if (!editor || !editor->field(key))
        qFatal("there is no field for %s", qPrintable(key));
    return editor->field(key);
}

QString effectIn(QWidget *dialog)
{
    return ConsoleFixture::child<console::Banner>(dialog, u"effect"_s)->text();
}

QString factIn(QWidget *page, const QString &name)
{
    for (const console::TextBlock *value : page->findChildren<console::TextBlock *>()) {
        if (value->isVisible() && value->accessibleName() == name)
            return value->toPlainText();
    }
    return {};
}

QString cardIn(QWidget *page)
{
    QStringList items;
    for (const console::Card *card : page->findChildren<console::Card *>()) {
        for (int at = 0; at < card->layout()->count(); ++at) {
            const QWidget *line = card->layout()->itemAt(at)->widget();
            if (line->isVisible() && line->objectName() == "cardItem"_L1)
                items.append(line->accessibleName());
        }
    }
    return items.join(u'\n');
}

QString approversIn(QWidget *page)
{
    const auto *people = page->findChild<QWidget *>(u"people"_s);
    return people && people->isVisible() ? people->accessibleName() : QString();
}

void waitUntilClosed(const QPointer<QDialog> &dialog)
{
    if (ConsoleFixture::waitFor([&] { return dialog.isNull() || !dialog->isVisible(); }))
        return;
    const auto *form = qobject_cast<console::FormDialog *>(dialog.data());
    qFatal("the dialog stays open: %s", form ? qPrintable(form->problem()) : "");
}

} // namespace sb::test
