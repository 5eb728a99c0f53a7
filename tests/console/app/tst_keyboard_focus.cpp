// Where the keys go: Ctrl+F from every part of the window, and after a button that hides itself.
#include "console/pages/object_page.h"
#include "console/requests/inbox_page.h"
#include "tests/console/support/admin_clicks.h"

#include <QPushButton>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::ConsoleBench;

namespace {

/// Returns the inbox with one request in its list.
console::InboxPage *openInbox(ConsoleBench &bench)
{
    if (bench.broker.submitPatch().isEmpty())
        qFatal("no request");
    bench.signIn(u"approver"_s);
    auto *inbox = bench.page<console::InboxPage>(u"inbox"_s);
    const auto *approve = ConsoleBench::child<QPushButton>(inbox, u"approve"_s);
    if (!ConsoleBench::waitFor([&] { return approve->isVisible() && approve->isEnabled(); }))
        qFatal("nothing can be approved");
    return inbox;
}

} // namespace

class TestKeyboardFocus : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void ctrlFLeadsToTheFilterFromEverywhere()
    {
        ConsoleBench bench;
        console::InboxPage *inbox = openInbox(bench);
        for (QWidget *part : std::initializer_list<QWidget *>{
                 bench.window().findChild<console::NavigationList *>(),
                 ConsoleBench::child<QPushButton>(inbox, u"approve"_s), &inbox->panel().view()}) {
            part->setFocus();
            QCOMPARE(bench.window().focusWidget(), part);
            QTest::keyClick(part, Qt::Key_F, Qt::ControlModifier);
            QCOMPARE(bench.window().focusWidget(), &inbox->panel().quickFilter());
        }
    }

    void aListBelowHasItsOwnFilter()
    {
        ConsoleBench bench;
        bench.signIn(u"admin"_s);
        QCOMPARE(bench.broker.post(u"/api/v1/projects"_s, u"admin"_s, R"({"name":"shop"})").status,
                 201);
        auto *page = bench.page<console::ObjectPage>(u"projects"_s);
        test::chooseRow(page, u"shop"_s);
        console::TablePanel &below = test::listIn(page, u"environments"_s);
        QVERIFY(ConsoleBench::waitFor([&] { return below.isVisible(); }));
        below.takeFocus();
        QTest::keyClick(bench.window().focusWidget(), Qt::Key_F, Qt::ControlModifier);
        QCOMPARE(bench.window().focusWidget(), &below.quickFilter());
        page->panel().takeFocus();
        QTest::keyClick(bench.window().focusWidget(), Qt::Key_F, Qt::ControlModifier);
        QCOMPARE(bench.window().focusWidget(), &page->panel().quickFilter());
    }

    void theListHasTheFocusAfterClearFilter()
    {
        ConsoleBench bench;
        console::InboxPage *inbox = openInbox(bench);
        console::TablePanel &panel = inbox->panel();
        panel.quickFilter().setFocus();
        QTest::keyClicks(&panel.quickFilter(), u"nowhere"_s);
        QVERIFY(ConsoleBench::waitFor([&] { return panel.shownState() == u"filtered"_s; }));
        ConsoleBench::click(ConsoleBench::child<QPushButton>(inbox, u"emptyStateAction"_s));
        QVERIFY(ConsoleBench::waitFor([&] { return panel.shownState() == u"table"_s; }));
        QCOMPARE(bench.window().focusWidget(), &panel.view());
    }

    void aButtonThatHidesLeavesTheFocusOnThePage()
    {
        ConsoleBench bench;
        console::InboxPage *inbox = openInbox(bench);
        auto *approve = ConsoleBench::child<QPushButton>(inbox, u"approve"_s);
        approve->setFocus();
        inbox->panel().quickFilter().setText(u"nowhere"_s);
        QVERIFY(ConsoleBench::waitFor([&] { return !approve->isVisible(); }));
        QVERIFY(inbox->isAncestorOf(bench.window().focusWidget()));
    }
};

QTEST_MAIN(TestKeyboardFocus)
#include "tst_keyboard_focus.moc"
