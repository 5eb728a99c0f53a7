// Where the keys go: Ctrl+F from every part of the window, and after a button that hides itself.
#include "console/pages/object_page.h"
#include "console/requests/fields/key_value_editor.h"
#include "console/requests/inbox/inbox_page.h"
#include "tests/console/support/admin_clicks.h"

#include <QClipboard>
#include <QPushButton>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::ConsoleFixture;

namespace {

/// Returns the inbox with one request in its list.
console::InboxPage *openInbox(ConsoleFixture &fixture)
{
    if (fixture.broker.submitPatch().isEmpty())
        qFatal("no request");
    fixture.signIn(u"approver"_s);
    auto *inbox = fixture.page<console::InboxPage>(u"inbox"_s);
    const auto *approve = ConsoleFixture::child<QPushButton>(inbox, u"approve"_s);
    if (!ConsoleFixture::waitFor([&] { return approve->isVisible() && approve->isEnabled(); }))
        qFatal("nothing can be approved");
    return inbox;
}

} // namespace

class TestKeyboardFocus : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void ctrlFFocusesFilterFromAnyWidget()
    {
        ConsoleFixture fixture;
        console::InboxPage *inbox = openInbox(fixture);
        for (QWidget *part : std::initializer_list<QWidget *>{
                 fixture.window().findChild<console::NavigationList *>(),
                 ConsoleFixture::child<QPushButton>(inbox, u"approve"_s), &inbox->panel().view()}) {
            part->setFocus();
            QCOMPARE(fixture.window().focusWidget(), part);
            QTest::keyClick(part, Qt::Key_F, Qt::ControlModifier);
            QCOMPARE(fixture.window().focusWidget(), &inbox->panel().quickFilter());
        }
    }

    void theListHasTheFocusAfterClearFilter()
    {
        ConsoleFixture fixture;
        console::InboxPage *inbox = openInbox(fixture);
        console::TablePanel &panel = inbox->panel();
        panel.quickFilter().setFocus();
        QTest::keyClicks(&panel.quickFilter(), u"nowhere"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return panel.shownState() == u"filtered"_s; }));
        ConsoleFixture::click(ConsoleFixture::child<QPushButton>(inbox, u"emptyStateAction"_s));
        QVERIFY(ConsoleFixture::waitFor([&] { return panel.shownState() == u"table"_s; }));
        QCOMPARE(fixture.window().focusWidget(), &panel.view());
    }

    void focusStaysOnPageWhenFocusedButtonHides()
    {
        ConsoleFixture fixture;
        console::InboxPage *inbox = openInbox(fixture);
        auto *approve = ConsoleFixture::child<QPushButton>(inbox, u"approve"_s);
        approve->setFocus();
        inbox->panel().quickFilter().setText(u"nowhere"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return !approve->isVisible(); }));
        QVERIFY(inbox->isAncestorOf(fixture.window().focusWidget()));
    }

    void typingReplacesSpinBoxValue()
    {
        const ConsoleFixture fixture;
        QWidget form;
        auto *column = new QVBoxLayout(&form);
        const std::array numbers{new QSpinBox, new QSpinBox, new QSpinBox};
        for (QSpinBox *number : numbers) {
            number->setValue(1);
            column->addWidget(number);
        }
        numbers[0]->setFocus();
        form.show();
        QTRY_VERIFY(numbers[0]->hasFocus());
        QTest::keyClick(form.focusWidget(), Qt::Key_2);
        numbers[1]->setFocus();
        QTest::keyClick(form.focusWidget(), Qt::Key_2);
        QTest::mouseClick(form.windowHandle(), Qt::LeftButton, {}, numbers[2]->geometry().center());
        QCoreApplication::processEvents();
        QTest::keyClick(form.focusWidget(), Qt::Key_2);
        for (const QSpinBox *number : numbers)
            QCOMPARE(number->value(), 2);
    }

    void typingGoesToValueFieldAfterChoosingManualEntry()
    {
        console::KeyValueEditor keys;
        keys.offerKeys({{.name = u"K"_s}});
        keys.show();
        auto *kinds = keys.rowOf(u"K"_s).findChild<QComboBox *>(u"kind"_s);
        kinds->setFocus();
        QTest::keyClick(kinds, Qt::Key_Down);
        QTest::keyClicks(keys.focusWidget(), u"river"_s);
        const client::PatchValue entered = keys.rowOf(u"K"_s).value();
        QCOMPARE(entered.value.view(), "river");
    }

    void arrowKeysMovePastManualEntryOption()
    {
        console::KeyValueEditor keys;
        keys.offerKeys({{.name = u"K"_s}});
        keys.show();
        const console::KeyRow &row = keys.rowOf(u"K"_s);
        row.findChild<QComboBox *>(u"kind"_s)->setFocus();
        for (const Qt::Key arrow : {Qt::Key_Down, Qt::Key_Down})
            QTest::keyClick(keys.focusWidget(), arrow);
        QVERIFY(row.is(console::KeyRow::Kind::Random));
        for (const Qt::Key arrow : {Qt::Key_Up, Qt::Key_Up, Qt::Key_Up})
            QTest::keyClick(keys.focusWidget(), arrow);
        QVERIFY(row.is(console::KeyRow::Kind::Unchanged));
    }

    void pasteGoesToValueFieldAfterChoosingManualEntry()
    {
        console::KeyValueEditor keys;
        keys.offerKeys({{.name = u"K"_s}});
        keys.show();
        keys.rowOf(u"K"_s).findChild<QComboBox *>(u"kind"_s)->setFocus();
        QTest::keyClick(keys.focusWidget(), Qt::Key_Down);
        QGuiApplication::clipboard()->setText(u"river"_s);
        QTest::keyClick(keys.focusWidget(), Qt::Key_V, Qt::ControlModifier);
        const client::PatchValue entered = keys.rowOf(u"K"_s).value();
        QCOMPARE(entered.value.view(), "river");
    }

    void enterKeyExpandsBannerDetails()
    {
        console::Banner note;
        note.showMessage(console::Tone::Info, u"Effect."_s, {}, u"More."_s);
        auto *shown = note.findChild<console::TextBlock *>();
        QCOMPARE(shown->text(), u"Effect. Details"_s);
        shown->setFocus();
        QTRY_VERIFY(shown->hasFocus());
        QTest::keyClick(shown, Qt::Key_Return);
        QCOMPARE(shown->text(), u"Effect. Hide details\nMore."_s);
    }
};

QTEST_MAIN(TestKeyboardFocus)
#include "tst_keyboard_focus.moc"
