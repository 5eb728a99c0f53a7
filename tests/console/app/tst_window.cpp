// The main window around its pages: sidebar, account menu, search, tray, and the texts of errors.
#include "console/app/command_palette.h"
#include "console/pages/object_page.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/proxied_fixture.h"
#include "tests/console/support/seeded_data.h"

#include <QMenu>
#include <QMessageBox>
#include <QTest>
#include <QWindow>

using namespace Qt::StringLiterals;
using namespace sb;
using test::ConsoleBench;

namespace {

QColor colourAt(QWidget &widget, const QPoint &place)
{
    const QImage image = widget.grab().toImage();
    return image.pixelColor(place * image.devicePixelRatio());
}

QColor accent()
{
    return console::coloursFor(console::currentPalette()).accent;
}

/// Searches, and opens the first result that begins with `title`.
void openResult(ConsoleBench &bench, const QString &words, const QString &title)
{
    test::triggerMenu(bench.window(), u"&Search…"_s);
    auto *palette = bench.dialog<console::CommandPalette>();
    test::typeInto(palette, u"words"_s, words);
    auto *list = ConsoleBench::child<QListWidget>(palette, u"commands"_s);
    if (!ConsoleBench::waitFor(
            [&] { return !list->findItems(title, Qt::MatchStartsWith).isEmpty(); }))
        qFatal("there is no result %s", qPrintable(title));
    list->setCurrentItem(list->findItems(title, Qt::MatchStartsWith).front());
    QTest::keyClick(ConsoleBench::child<QLineEdit>(palette, u"words"_s), Qt::Key_Return);
}

} // namespace

class TestWindow : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void theSidebarHasNoEmptyHeadingAndShowsPageAndFocus()
    {
        ConsoleBench bench;
        bench.broker.submitPatch();
        bench.signIn(u"approver"_s);
        auto *pages = ConsoleBench::child<QListWidget>(&bench.window(), u"navigation"_s);
        QVERIFY(pages->findItems(u"Rules"_s, Qt::MatchExactly).front()->isHidden());
        QVERIFY(!pages->findItems(u"Operation"_s, Qt::MatchExactly).front()->isHidden());
        const QRect page = pages->visualItemRect(pages->currentItem());
        QCOMPARE(colourAt(*pages->viewport(), {page.left() + 1, page.center().y()}), accent());
        const QPoint frame(page.center().x(), page.top() + 1);
        QVERIFY(colourAt(*pages->viewport(), frame) != accent());
        bench.window().activateWindow();
        pages->setFocus();
        QVERIFY(ConsoleBench::waitFor([&] { return pages->hasFocus(); }));
        QCOMPARE(colourAt(*pages->viewport(), frame), accent());

        auto *requests = bench.page<console::TablePage>(u"requests"_s);
        test::chooseRow(requests, u"app/db"_s);
        QCOMPARE(colourAt(*requests->panel().view().viewport(), {1, 8}), accent());
    }

    void aPageIsMadeWhenItIsOpened()
    {
        ConsoleBench bench;
        bench.signIn(u"admin"_s);
        const auto rolePages = [&] {
            return bench.window().findChildren<console::Page *>(u"roles"_s);
        };
        QVERIFY(bench.window().pageInfo(u"roles"_s));
        QVERIFY(rolePages().isEmpty());
        for (const QString &id : {u"roles"_s, u"users"_s, u"roles"_s})
            bench.window().showPage(id);
        QCOMPARE(rolePages(), QList{bench.window().currentPage()});
    }

    void theAccountIsBehindTheName()
    {
        ConsoleBench bench;
        bench.broker.sql("UPDATE users SET display_name = 'R&D' WHERE email LIKE 'developer@%'");
        bench.signIn(u"developer"_s);
        const auto *name = ConsoleBench::child<QToolButton>(&bench.window(), u"account"_s);
        QVERIFY(name->isVisible() && name->shortcut().isEmpty());
        QStringList items;
        for (const QAction *item : name->menu()->actions())
            items.append(item->text().remove(u'&'));
        QCOMPARE(items.join(u'|'),
                 u"Change password…|Second factor…|My sessions…||Lock|Sign out"_s);
        name->menu()->actions().back()->trigger();
        QVERIFY(ConsoleBench::waitFor([&] { return !bench.session().isSignedIn(); }));
    }

    void theSearchFindsObjects()
    {
        ConsoleBench bench;
        const test::SeededData data = test::seed(bench.broker);
        bench.signIn(u"ann"_s);
        const auto comesToShow = [&](const QString &page, const QString &fact,
                                     const QString &text) {
            return ConsoleBench::waitFor(
                [&] { return test::factIn(bench.window().page(page), fact).contains(text); });
        };
        openResult(bench, u"zoe"_s, u"User: zoe@example.org"_s);
        QVERIFY(comesToShow(u"users"_s, u"E-mail"_s, u"zoe@example.org"_s));
        openResult(bench, u"relay eu-1"_s, u"Secret: mail/relay"_s);
        QVERIFY(comesToShow(u"secrets"_s, u"Secret"_s, u"mail/relay"_s));
        openResult(bench, u"leaked dora"_s, u"Request: shop/database"_s);
        QVERIFY(comesToShow(u"requests"_s, u"Justification"_s, u"leaked into a log"_s));

        test::triggerMenu(bench.window(), u"&Search…"_s);
        auto *palette = bench.dialog<console::CommandPalette>();
        test::typeInto(palette, u"words"_s, u"xyzzy"_s);
        const auto *nothing = ConsoleBench::child<QLabel>(palette, u"nothing"_s);
        QVERIFY(ConsoleBench::waitFor([&] {
            return nothing->isVisible() && nothing->text() == u"Nothing matches “xyzzy”."_s;
        }));
    }

    void theWindowReturnsFromTheTrayToItsPlace()
    {
        ConsoleBench bench;
        bench.signIn(u"approver"_s);
        console::MainWindow &window = bench.window();
        window.setHasTray(true);
        window.resize(window.minimumSize());
        window.move(0, 40);
        QTest::qWait(50);
        const int top = window.y();
        window.close();
        const auto *question = bench.dialog<QMessageBox>();
        // Qt's own icon has white, grey and black.
        const QImage icon = question->iconPixmap().toImage();
        for (int at = 0; at < icon.width(); ++at)
            QVERIFY(icon.pixelColor(at, icon.height() / 2) != QColor(Qt::white));
        QCOMPARE(question->defaultButton()->property("tone").toString(), u"primary"_s);
        ConsoleBench::click(question->defaultButton());
        QVERIFY(ConsoleBench::waitFor([&] { return !window.isVisible(); }));
        // As a window manager does it with a window that is gone.
        window.move(0, 0);
        window.raiseUp();
        QVERIFY(ConsoleBench::waitFor([&] { return window.y() == top; }));
    }

    void aFormNoticesThatTheServerIsBack()
    {
        test::ProxiedBench bench;
        bench.signIn(u"admin"_s);
        test::clickOn(bench.page<console::ObjectPage>(u"projects"_s), u"newProject"_s);
        auto *dialog = bench.dialog<console::FormDialog>();
        test::typeInto(dialog, u"name"_s, u"shop"_s);
        bench.proxy.spoil("POST /api/v1/projects", {.cut = true});
        test::clickOn(dialog, u"send"_s);
        QVERIFY(ConsoleBench::waitFor([&] { return !dialog->problem().isEmpty(); }));
        QVERIFY2(dialog->problem().startsWith(u"The server did not respond."_s) &&
                     !dialog->problem().contains(u"POST"_s),
                 qPrintable(dialog->problem()));
        bench.proxy.spoilNothing();
        bench.session().retryNow();
        QVERIFY(ConsoleBench::waitFor(
            [&] { return dialog->problem() == u"The server responds again. Try again."_s; }));
    }

    void aMissingPermissionIsSaidOnceAndInWords()
    {
        ConsoleBench bench;
        bench.broker.grant(bench.broker.addUser(u"nina"_s), u"developer"_s,
                           R"({"secret_ref_prefix":"shop/"})");
        bench.signIn(u"nina"_s);
        QStringList texts;
        const auto note = [&texts](const auto &answer) {
            texts.append(answer ? QString() : console::problemText(answer.error()));
        };
        QObject context;
        bench.session().audit().list({}, {}, &context, note);
        QVERIFY(ConsoleBench::waitFor([&] { return texts.size() == 1; }));
        QCOMPARE(texts.back(), u"You need a role without a scope that lets you read the audit "
                               "trail. Ask an administrator."_s);
        client::RequestDraft draft;
        draft.targetProviderType = u"file"_s;
        draft.targetSecretRef = u"payroll/db"_s;
        bench.session().requests().submitRead(draft, {}, client::IdempotencyKey().text(), &context,
                                              note);
        QVERIFY(ConsoleBench::waitFor([&] { return texts.size() == 2; }));
        QCOMPARE(texts.back(),
                 u"To read all keys of the file secret “payroll/db”, you need a role that lets you "
                 "request access. Ask an administrator."_s);
    }
};

QTEST_MAIN(TestWindow)
#include "tst_window.moc"
