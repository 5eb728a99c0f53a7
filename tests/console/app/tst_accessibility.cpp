// Every interactive widget needs an accessible name and a description that adds information. The
// test checks every page and dialog as a screen reader sees them.
#include "console/app/theme.h"
#include "console/forms/confirm_dialog.h"
#include "console/login/login_dialog.h"
#include "console/pages/records.h"
#include "console/pages/table_page.h"
#include "console/widgets/icon_label.h"
#include "console/widgets/reading_area.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/every_dialog.h"
#include "tests/console/support/settle.h"

#include <QAccessible>
#include <QComboBox>
#include <QScrollBar>
#include <QStyleOption>
#include <QTabWidget>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::ConsoleFixture;

namespace {

bool isInteractive(QAccessible::Role role)
{
    switch (role) {
    case QAccessible::PushButton:
    case QAccessible::ButtonMenu:
    case QAccessible::ButtonDropDown:
    case QAccessible::CheckBox:
    case QAccessible::RadioButton:
    case QAccessible::ComboBox:
    case QAccessible::EditableText:
    case QAccessible::SpinBox:
    case QAccessible::List:
    case QAccessible::Table:
    case QAccessible::Tree:
    case QAccessible::MenuItem:
    case QAccessible::PageTab:
        return true;
    default:
        return false;
    }
}

/// True for parts of a composite widget, which provides their names.
bool isPart(const QObject *object)
{
    return !object || object->objectName().startsWith("qt_"_L1) ||
           object->inherits("QCalendarWidget") || object->inherits("QLineEditIconButton") ||
           (object->parent() && (object->parent()->inherits("QComboBox") ||
                                 object->parent()->inherits("QAbstractSpinBox") ||
                                 object->parent()->inherits("QTabBar")));
}

/// Compares letters and digits only: `Save &as …` becomes `saveas`.
QString bare(const QString &text)
{
    QString letters;
    for (const QChar character : text) {
        if (character.isLetterOrNumber())
            letters += character.toLower();
    }
    return letters;
}

QString errorTextOf(const QAccessibleInterface &each)
{
    const QString name = bare(each.text(QAccessible::Name));
    if (name.isEmpty())
        return u"no name"_s;
    // Read-only widgets need no description, and Qt allows menu items without one.
    if (each.state().readOnly || each.role() == QAccessible::MenuItem)
        return {};
    const QString description = bare(each.text(QAccessible::Description));
    return description.isEmpty()        ? u"no description"_s
           : name.contains(description) ? u"a description that says no more than the name"_s
                                        : QString();
}

void walk(QAccessibleInterface *each, QStringList &faults)
{
    if (!each || !each->isValid() || each->state().invisible)
        return;
    const QObject *object = each->object();
    if (isInteractive(each->role()) && !isPart(object)) {
        if (const QString fault = errorTextOf(*each); !fault.isEmpty())
            faults.append(u"%1: %2 “%3” %4 in %5"_s.arg(
                fault, QString::fromLatin1(object->metaObject()->className()),
                each->text(QAccessible::Name), object->objectName(),
                object->parent() ? QString::fromLatin1(object->parent()->metaObject()->className())
                                 : QString()));
    }
    // Cells and items belong to the models.
    if (each->role() == QAccessible::Table || each->role() == QAccessible::List)
        return;
    for (int at = 0; at < each->childCount(); ++at)
        walk(each->child(at), faults);
}

QStringList unspokenIn(QWidget *widget)
{
    QStringList faults;
    walk(QAccessible::queryAccessibleInterface(widget), faults);
    return faults;
}

/// Returns mnemonics that are used twice. Such a mnemonic only moves the focus.
QStringList doubledMnemonicsIn(QWidget *widget)
{
    QMultiMap<QString, QString> meanings;
    const auto add = [&meanings](const QString &text) {
        if (const QKeySequence keys = QKeySequence::mnemonic(text); !keys.isEmpty())
            meanings.insert(keys.toString(), text);
    };
    for (const QAbstractButton *button : widget->findChildren<QAbstractButton *>()) {
        if (button->isVisible() && button->isEnabled())
            add(button->text());
    }
    for (const QLabel *label : widget->findChildren<QLabel *>()) {
        if (label->isVisible() && label->buddy() && label->buddy()->isEnabled())
            add(label->text());
    }
    for (const QTabBar *bar : widget->findChildren<QTabBar *>()) {
        for (int at = 0; bar->isVisible() && at < bar->count(); ++at) {
            if (bar->isTabVisible(at))
                add(bar->tabText(at));
        }
    }
    QStringList doubled;
    for (const QString &keys : meanings.uniqueKeys()) {
        if (meanings.count(keys) > 1)
            doubled.append(keys + u": "_s + meanings.values(keys).join(u" | "_s));
    }
    return doubled;
}

/// Returns access keys that do nothing, because the field of the label cannot have the focus.
QStringList idleMnemonicsIn(QWidget *widget)
{
    QStringList idle;
    for (const QLabel *label : widget->findChildren<QLabel *>()) {
        const bool hasKey = !QKeySequence::mnemonic(label->text()).isEmpty();
        if (hasKey && label->isVisible() && label->buddy() &&
            label->buddy()->focusPolicy() == Qt::NoFocus)
            idle.append(label->text());
    }
    return idle;
}

/// Returns all problems of the visible widgets.
QStringList faultsIn(ConsoleFixture &fixture, QWidget *widget, const QString &where)
{
    test::settle(fixture.session());
    QStringList faults;
    for (const QString &fault : unspokenIn(widget))
        faults.append(where + u": "_s + fault);
    for (const QString &doubled : doubledMnemonicsIn(widget))
        faults.append(u"%1: twice: %2"_s.arg(where, doubled));
    for (const QString &idle : idleMnemonicsIn(widget))
        faults.append(u"%1: the access key does nothing: %2"_s.arg(where, idle));
    return faults;
}

/// Returns the steps of the Tab key that lead up, or left in the same line. One of them leads back
/// to the start. A side column begins at the top again.
QStringList backwardStepsIn(QDialog &dialog)
{
    const auto rectOf = [&dialog](const QWidget *widget) {
        return QRect(widget->mapTo(&dialog, QPoint()), widget->size());
    };
    const auto *side = dialog.findChild<QWidget *>(u"side"_s);
    QStringList steps;
    QTest::keyClick(&dialog, Qt::Key_Tab);
    const QWidget *first = dialog.focusWidget();
    const QWidget *now = first;
    do {
        const QWidget *before = now;
        QTest::keyClick(dialog.focusWidget(), Qt::Key_Tab);
        now = dialog.focusWidget();
        if (side && side->isAncestorOf(now) && !side->isAncestorOf(before))
            continue;
        const QRect from = rectOf(before);
        const QRect to = rectOf(now);
        const bool isInLine = to.center().y() >= from.top() && to.center().y() <= from.bottom();
        if (to.center().y() < from.top() || (isInLine && to.right() < from.left()))
            steps.append(u"%1: from %2 back to %3"_s.arg(dialog.objectName(), before->objectName(),
                                                         now->objectName()));
    } while (now != first);
    return steps;
}

} // namespace

class TestAccessibility : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void checkerFindsButtonsWithoutNameOrUsefulDescription()
    {
        QWidget widget;
        auto *layout = new QVBoxLayout(&widget);
        const auto add = [layout](const QString &name, const QString &toolTip) {
            auto *button = new QPushButton(name);
            button->setToolTip(toolTip);
            layout->addWidget(button);
        };
        add({}, u"Says what it is good for"_s);
        add(u"&Delete …"_s, {});
        add(u"&Delete …"_s, u"Delete"_s);
        add(u"&Delete …"_s, u"For good, with all that belongs to it"_s);
        widget.show();
        const QStringList faults = unspokenIn(&widget);
        QCOMPARE(faults.size(), 3);
        QVERIFY2(faults[0].startsWith(u"no name"_s), qPrintable(faults[0]));
        QVERIFY2(faults[1].startsWith(u"no description"_s), qPrintable(faults[1]));
        QVERIFY2(faults[2].startsWith(u"a description that"_s), qPrintable(faults[2]));
    }

    void everyPageHasAccessibleLabels()
    {
        const test::ArgocdServer argocd;
        ConsoleFixture fixture(test::withGitops);
        const test::SeededData data = test::seed(fixture.broker);
        test::seedAdministration(fixture.broker);
        test::seedIntegration(fixture.broker, argocd);
        fixture.signIn(u"ann"_s);
        QStringList faults;
        for (const console::PageEntry &entry : console::allPages()) {
            fixture.window().showPage(entry.info.id,
                                      entry.info.id == u"secrets"_s ? data.secret : QString());
            console::Page *page = fixture.window().currentPage();
            QCOMPARE(page->info().id, entry.info.id);
            // Some widgets of a page exist only while a row is selected.
            if (auto *listing = qobject_cast<console::TablePage *>(page)) {
                QVERIFY2(ConsoleFixture::waitFor(
                             [&] { return listing->panel().filter().rowCount() > 0; }),
                         qPrintable(entry.info.id));
                listing->panel().view().selectSourceRow(0);
            }
            faults += faultsIn(fixture, &fixture.window(), entry.info.id);
            if (auto *details = page->findChild<QPushButton *>(u"details"_s))
                details->setChecked(true);
            for (QTabWidget *tabs : page->findChildren<QTabWidget *>()) {
                for (int at = 0; at < tabs->count(); ++at) {
                    if (!tabs->isVisible() || !tabs->isTabVisible(at))
                        continue;
                    tabs->setCurrentIndex(at);
                    faults += faultsIn(fixture, &fixture.window(),
                                       entry.info.id + u'/' + tabs->tabText(at));
                }
            }
        }
        faults.removeDuplicates();
        QVERIFY2(faults.isEmpty(), qPrintable(faults.join(u'\n')));
    }

    void everyDialogHasAccessibleLabels()
    {
        ConsoleFixture fixture;
        const test::SeededData data = test::seed(fixture.broker);
        fixture.window().askForLogin();
        QStringList faults = faultsIn(fixture, &fixture.window(), u"login"_s);
        test::clickOn(fixture.window().loginDialog(), u"advanced"_s);
        faults += faultsIn(fixture, &fixture.window(), u"login, advanced"_s);
        fixture.signIn(u"ann"_s);
        console::NameDirectory names(fixture.session());
        for (const auto &dialog : test::everyDialog(fixture, names, data)) {
            dialog->show();
            faults += faultsIn(fixture, dialog.get(),
                               dialog->objectName() + u' ' + dialog->windowTitle());
            dialog->hide();
        }
        QVERIFY2(faults.isEmpty(), qPrintable(faults.join(u'\n')));
    }

    void aFieldReportsItsErrorUntilItIsFixed()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"admin"_s);
        const std::unique_ptr<QDialog> dialog(
            console::newUser(fixture.session(), [](const api::User &) {}));
        dialog->show();
        auto *email = ConsoleFixture::child<QLineEdit>(dialog.get(), u"email"_s);
        const QString hint = email->accessibleDescription();
        test::clickOn(dialog.get(), u"send"_s);
        QVERIFY2(email->accessibleDescription().contains(u"Enter an email"_s),
                 qPrintable(email->accessibleDescription()));
        email->setText(u"new@example.org"_s);
        test::clickOn(dialog.get(), u"send"_s);
        QCOMPARE(email->accessibleDescription(), hint);
    }

    void tabOrderMatchesVisualOrder()
    {
        ConsoleFixture fixture;
        const test::SeededData data = test::seed(fixture.broker);
        fixture.signIn(u"ann"_s);
        console::NameDirectory names(fixture.session());
        console::CredentialStore credentials;
        QStringList faults;
        auto dialogs = test::everyDialog(fixture, names, data);
        dialogs.push_back(std::make_unique<console::LoginDialog>(fixture.session(), fixture.store(),
                                                                 credentials, QString()));
        for (const auto &dialog : dialogs) {
            dialog->show();
            QVERIFY(QTest::qWaitForWindowActive(dialog.get(), test::deadlineMs));
            if (const QStringList steps = backwardStepsIn(*dialog); steps.size() > 1)
                faults += steps;
            dialog->hide();
        }
        QVERIFY2(faults.isEmpty(), qPrintable(faults.join(u'\n')));
    }

    void focusIsRestoredAfterFailedCall()
    {
        const auto fail = [](QObject *context, const client::ResponseCallback<void> &done) {
            QTimer::singleShot(0, context, [done] {
                done(client::apiFailure(client::ApiError::unreachable(u"it is away"_s)));
            });
        };
        console::ConfirmDialog dialog({.title = u"Do it?"_s, .action = u"Do it"_s}, fail);
        dialog.show();
        QVERIFY(QTest::qWaitForWindowActive(&dialog, test::deadlineMs));
        // A key pressed twice must not confirm.
        const auto *focused = qobject_cast<QPushButton *>(dialog.focusWidget());
        QVERIFY(focused && focused->text() == "Cancel"_L1);
        auto *send = ConsoleFixture::child<QPushButton>(&dialog, u"send"_s);
        QTest::keyClick(&dialog, Qt::Key_Tab);
        QCOMPARE(dialog.focusWidget(), send);
        QTest::keyClick(send, Qt::Key_Space);
        QVERIFY(ConsoleFixture::waitFor([&] { return !dialog.problem().isEmpty(); }));
        QCOMPARE(dialog.focusWidget(), send);
    }

    void themeChangeDoesNotMoveFocus()
    {
        console::ConfirmDialog dialog(
            {.title = u"Do it?"_s, .action = u"Do it"_s, .isDanger = false}, {});
        dialog.show();
        QVERIFY(QTest::qWaitForWindowActive(&dialog, test::deadlineMs));
        auto *send = ConsoleFixture::child<QPushButton>(&dialog, u"send"_s);
        QCOMPARE(dialog.focusWidget(), send);
        QEvent restyled(QEvent::StyleChange);
        QCoreApplication::sendEvent(send->parentWidget(), &restyled);
        QCOMPARE(dialog.focusWidget(), send);
    }

    void aStatusIconFollowsTheTheme()
    {
        console::Theme theme;
        theme.apply(console::ThemeChoice::Dark);
        console::IconLabel status(16);
        status.showIcon(u"done"_s, console::Tone::Good);
        status.show();
        const QImage dark = status.pixmap().toImage();
        theme.apply(console::ThemeChoice::Light);
        QVERIFY(ConsoleFixture::waitFor([&] { return status.pixmap().toImage() != dark; }));
    }

    /// Qt puts a list in the style of a menu into a second frame.
    void comboBoxDoesNotUseMenuStylePopup()
    {
        console::Theme theme;
        theme.apply(console::ThemeChoice::Light);
        QComboBox list;
        list.ensurePolished();
        QStyleOptionComboBox option;
        option.initFrom(&list);
        QCOMPARE(list.style()->styleHint(QStyle::SH_ComboBox_Popup, &option, &list), 0);
    }

    /// The natural second press would close the dialog and lose the input.
    void afterAFailureTheFocusIsNeverOnCancel()
    {
        ConsoleFixture fixture;
        const test::SeededData data = test::seed(fixture.broker);
        // The server refuses most of what the dialogs send for this user.
        fixture.signIn(u"dora"_s);
        console::NameDirectory names(fixture.session());
        QStringList faults;
        int tried = 0;
        for (const auto &dialog : test::everyDialog(fixture, names, data)) {
            auto *form = qobject_cast<console::FormDialog *>(dialog.get());
            if (!form)
                continue;
            form->show();
            QVERIFY(QTest::qWaitForWindowActive(form, test::deadlineMs));
            auto *send = ConsoleFixture::child<QPushButton>(form, u"send"_s);
            test::settle(fixture.session());
            if (!send->isVisible() || !send->isEnabled())
                continue;
            send->setFocus();
            QTest::keyClick(send, Qt::Key_Space);
            QVERIFY(ConsoleFixture::waitFor(
                [&] { return !form->isVisible() || !form->problem().isEmpty(); }));
            const auto *focused = qobject_cast<QPushButton *>(form->focusWidget());
            if (form->isVisible() && focused && focused != send)
                faults.append(
                    u"%1: the focus is on “%2”"_s.arg(form->objectName(), focused->text()));
            tried += form->isVisible() ? 1 : 0;
            form->hide();
        }
        QVERIFY2(faults.isEmpty(), qPrintable(faults.join(u'\n')));
        QVERIFY2(tried > 10, qPrintable(QString::number(tried)));
    }

    void longJustificationScrollsWithKeyboard()
    {
        ConsoleFixture fixture;
        const QString why = QString(u"Because of this. "_s).repeated(200).trimmed();
        const test::Reply made =
            fixture.broker.post(u"/api/v1/requests"_s, u"developer"_s,
                                R"({"target_provider_type":"file","target_secret_ref":"app/db",)"
                                R"("key_values":{"K":"v"},"justification":")" +
                                    why.toLatin1() + R"("})");
        QCOMPARE(made.status, 201);
        fixture.signIn(u"approver"_s);
        auto *page = fixture.page<console::TablePage>(u"inbox"_s);
        auto *area = page->findChild<console::ReadingArea *>(u"story"_s);
        QVERIFY(ConsoleFixture::waitFor([&] {
            return area->isVisible() && area->verticalScrollBar()->maximum() > 0 &&
                   area->verticalScrollBar()->pageStep() > 0;
        }));
        for (int steps = 0; steps < 40 && !area->hasFocus(); ++steps)
            QTest::keyClick(QApplication::focusWidget() ? QApplication::focusWidget()
                                                        : &fixture.window(),
                            Qt::Key_Tab);
        QVERIFY(area->hasFocus());
        QTest::keyClick(area, Qt::Key_PageDown);
        QVERIFY2(area->verticalScrollBar()->value() > 0,
                 qPrintable(u"%1 of %2, step %3, focus %4"_s.arg(area->verticalScrollBar()->value())
                                .arg(area->verticalScrollBar()->maximum())
                                .arg(area->verticalScrollBar()->pageStep())
                                .arg(area->hasFocus())));
    }
};

QTEST_MAIN(TestAccessibility)
#include "tst_accessibility.moc"
