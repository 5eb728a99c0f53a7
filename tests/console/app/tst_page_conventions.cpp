// What all pages have in common: keys, and a header that fits.
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/cut_texts.h"
#include "tests/console/support/detail_reader.h"
#include "tests/console/support/settle.h"

#include <QFileDialog>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using console::TablePage;
using test::ConsoleFixture;

class TestPageConventions : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void ctrlNOpensPageFormOrFallsBackToNewRequest()
    {
        ConsoleFixture fixture;
        fixture.broker.addUser(u"ann"_s, {u"admin"_s, u"developer"_s});
        fixture.signIn(u"ann"_s);
        for (const QString &id :
             {u"policies"_s, u"users"_s, u"roles"_s, u"stores"_s, u"projects"_s, u"audit"_s}) {
            fixture.window().showPage(id);
            fixture.window().activateWindow();
            QVERIFY(QTest::qWaitForWindowActive(&fixture.window(), test::deadlineMs));
            QTest::keyClick(&fixture.window(), Qt::Key_N, Qt::ControlModifier);
            test::settle(fixture.session());
            QWidget *form = QApplication::activeModalWidget();
            QVERIFY2(form, qPrintable(id));
            QCOMPARE(form->inherits("sb::console::SubmitRequestDialog"), id == u"audit"_s);
            form->close();
        }
    }

    void homeAndEndSelectTheFirstAndTheLastRow()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"admin"_s);
        console::TableView &list = fixture.page<TablePage>(u"users"_s)->panel().view();
        QTRY_VERIFY(list.model()->rowCount() > 2);
        QTest::keyClick(&list, Qt::Key_End);
        QVERIFY(list.selectionModel()->isRowSelected(list.model()->rowCount() - 1));
        QTest::keyClick(&list, Qt::Key_Home);
        QVERIFY(list.selectionModel()->isRowSelected(0));
    }

    void headerButtonsAreNotClippedAtMinimumWidth()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"admin"_s);
        fixture.window().resize(800, 600);
        for (const QString &id : {u"policies"_s, u"coverage"_s, u"projects"_s, u"users"_s,
                                  u"roles"_s, u"stores"_s, u"jobs"_s, u"audit"_s, u"inbox"_s}) {
            const console::PageHeading &heading = fixture.page<console::Page>(id)->heading();
            test::settle(fixture.session());
            QCOMPARE(test::cutTextsIn(heading).join(u'\n'), QString());
            QVERIFY(heading.mapTo(&fixture.window(), heading.rect().topRight()).x() < 800);
        }
    }

    void longDetailSectionCanBeSearchedAndExported()
    {
        ConsoleFixture fixture;
        fixture.broker.addUser(u"zoe"_s, {u"developer"_s});
        for (int number = 0; number < 10; ++number)
            (void)fixture.broker.login(u"zoe"_s);
        fixture.broker.sql("UPDATE sessions SET program = 'Firefox' WHERE id = "
                           "(SELECT id FROM sessions ORDER BY created_at DESC LIMIT 1)");
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<TablePage>(u"users"_s);
        const auto shown = [page] {
            return test::sectionIn(page, u"userSessions"_s).count(u"with password"_s);
        };
        test::chooseRow(page, u"zoe"_s);
        QTRY_COMPARE(shown(), 8);
        test::typeInto(page, u"searchSection"_s, u"firefox"_s);
        QTRY_COMPARE(shown(), 1);

        const QTemporaryDir folder;
        const auto exportTo = [&](const QString &name) {
            test::press(page, u"exportSection"_s, u"Sessions"_s);
            auto *choice = fixture.dialog<QFileDialog>();
            Q_EMIT choice->fileSelected(folder.filePath(name));
            choice->close();
        };
        exportTo(u"missing/sessions.csv"_s);
        QTRY_VERIFY(page->notice().contains(u"failed"_s));
        exportTo(u"sessions.csv"_s);
        QTRY_VERIFY(page->notice().startsWith(u"Exported"_s));
        QFile file(folder.filePath(u"sessions.csv"_s));
        QVERIFY(file.open(QIODevice::ReadOnly));
        QCOMPARE(file.readAll().count("password"),
                 fixture.broker.count("sessions WHERE user_id = '" +
                                      fixture.broker.idOf(u"zoe"_s).toByteArray() + "'"));

        // The search must not hide the sessions of the next person.
        test::chooseRow(page, u"admin@"_s);
        QTRY_VERIFY(test::sectionIn(page, u"userSessions"_s).contains(u"this session"_s));
    }
};

QTEST_MAIN(TestPageConventions)
#include "tst_page_conventions.moc"
