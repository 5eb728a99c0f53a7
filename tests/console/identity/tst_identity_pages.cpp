// Sessions that people list and end, and roles of groups.
#include "console/forms/confirm_dialog.h"
#include "console/forms/edit_dialog.h"
#include "console/forms/plain_dialog.h"
#include "console/pages/object_page.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/detail_reader.h"
#include "tests/console/support/proxied_fixture.h"
#include "tests/console/support/settle.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::clickOn;
using test::ConsoleFixture;

namespace {

const QByteArray openSessions = "sessions WHERE revoked_at IS NULL";

console::PlainDialog *openOwnSessions(ConsoleFixture &fixture, int count)
{
    test::triggerMenu(fixture.window(), u"&My sessions…"_s);
    auto *dialog = fixture.dialog<console::PlainDialog>(u"sessionsDialog"_s);
    if (!ConsoleFixture::waitFor(
            [&] { return test::listIn(dialog, u"sessions"_s).filter().rowCount() == count; }))
        qFatal("%d sessions are shown", test::listIn(dialog, u"sessions"_s).filter().rowCount());
    return dialog;
}

void confirmIt(ConsoleFixture &fixture)
{
    const QPointer<QDialog> confirm = fixture.dialog<console::ConfirmDialog>();
    clickOn(confirm, u"send"_s);
    test::waitUntilClosed(confirm);
}

} // namespace

class TestIdentityPages : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void failedListExportShowsErrorInsideDialog()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"developer"_s);
        auto *dialog = openOwnSessions(fixture, 1);
        const QTemporaryDir folder;
        test::listIn(dialog, u"sessions"_s).exportTo(folder.filePath(u"missing/sessions.csv"_s));
        const auto *notices = ConsoleFixture::child<console::NoticeBar>(dialog, u"notice"_s);
        QTRY_VERIFY(notices->shown().text.contains(u"sessions.csv failed: "_s));
        QVERIFY(notices->isVisible());
    }

    void ownSessionsAreListedAndEnded()
    {
        ConsoleFixture fixture;
        (void)fixture.broker.login(u"developer"_s);
        (void)fixture.broker.login(u"developer"_s);
        fixture.signIn(u"developer"_s);
        console::PlainDialog *dialog = openOwnSessions(fixture, 3);
        console::TableView &list = test::listIn(dialog, u"sessions"_s).view();
        auto *end = ConsoleFixture::child<QPushButton>(dialog, u"endSession"_s);
        const console::TableModel &sessions = list.table()->table();
        int own = -1;
        for (int row = 0; row < sessions.rowCount(); ++row) {
            if (sessions.searchText(row).contains(u"this session"_s))
                own = row;
        }
        QCOMPARE(own, 0);
        QVERIFY2(sessions.searchText(own).contains(u"sb-console on "_s),
                 qPrintable(sessions.searchText(own)));
        // The menu signs out of this one.
        list.selectSourceRow(own);
        QVERIFY(!end->isEnabled());
        list.selectSourceRow(1);
        QVERIFY(end->isEnabled());
        QVERIFY(QTest::qWaitForWindowActive(dialog, test::deadlineMs));
        list.setFocus();
        QTest::keyClick(&list, Qt::Key_Delete);
        confirmIt(fixture);
        QVERIFY(ConsoleFixture::waitFor([&] { return sessions.rowCount() == 2; }));
        clickOn(dialog, u"endOtherSessions"_s);
        confirmIt(fixture);
        QVERIFY(ConsoleFixture::waitFor([&] { return sessions.rowCount() == 1; }));
        QCOMPARE(fixture.broker.count(openSessions), 1);
        QVERIFY(!ConsoleFixture::child<QPushButton>(dialog, u"endOtherSessions"_s)->isEnabled());
        dialog->reject();
        fixture.window().currentPage()->refresh();
        test::settle(fixture.session());
        QVERIFY(fixture.session().isSignedIn());
    }

    void adminCanEndAnotherUsersSessions()
    {
        ConsoleFixture fixture;
        (void)fixture.broker.login(u"developer"_s);
        fixture.signIn(u"admin"_s);
        auto *users = fixture.page<console::ObjectPage>(u"users"_s);
        test::chooseRow(users, u"developer"_s);
        test::press(users, u"endOtherSessions"_s);
        confirmIt(fixture);
        QTRY_VERIFY(test::sectionIn(users, u"userSessions"_s).contains(u"not signed in anywhere"));
        QCOMPARE(fixture.broker.count(openSessions + " AND user_id = '" +
                                      fixture.broker.idOf(u"developer"_s).toByteArray() + "'"),
                 0);
        QVERIFY(fixture.session().isSignedIn());
    }

    void groupRoleIsGrantedAndRevoked()
    {
        test::ProxiedFixture fixture;
        fixture.signIn(u"admin"_s);
        fixture.proxy.spoil("GET /api/v1/auth/methods",
                            {.body = R"({"password":true,"identity_provider":"Corp"})"});
        auto *page = fixture.page<console::ObjectPage>(u"roles"_s);
        test::chooseRow(page, u"decides requests"_s);
        test::press(page, u"grantGroupRole"_s);
        const QPointer<console::FormDialog> dialog = fixture.dialog<console::FormDialog>();
        QTRY_COMPARE(dialog->windowTitle(), u"Add a group to “approver”"_s);
        clickOn(dialog, u"send"_s);
        QVERIFY(ConsoleFixture::child<QLabel>(dialog, u"fault-group_name"_s)->isVisible());
        test::typeInto(dialog, u"group_name"_s, u" Shop-Leads "_s);
        const QString effect = test::effectIn(dialog);
        QVERIFY2(effect.startsWith(u"Everyone in the group can "_s) &&
                     effect.contains(u"approve requests"_s) && effect.contains(u"everywhere"_s),
                 qPrintable(effect));
        clickOn(dialog, u"send"_s);
        test::waitUntilClosed(dialog.data());
        QCOMPARE(fixture.broker.count("group_roles WHERE group_name = 'Shop-Leads'"), 1);
        QTRY_VERIFY(test::sectionIn(page, u"groups"_s).contains(u"Shop-Leads"_s));
        test::press(page, u"allGroupRoles"_s);
        auto *all = fixture.dialog<console::PlainDialog>(u"groupRolesDialog"_s);
        console::TablePanel &list = test::listIn(all, u"groupRoles"_s);
        QTRY_COMPARE(list.filter().rowCount(), 1);
        test::settle(fixture.session());
        const QTemporaryDir folder;
        for (const QString &name : {u"groups.csv"_s, u"groups.ndjson"_s}) {
            QFile file(folder.filePath(name));
            list.exportTo(file.fileName());
            QTRY_VERIFY(file.exists());
            QVERIFY(file.open(QIODevice::ReadOnly));
            const QByteArray content = file.readAll();
            // JSON lines are the objects of the API, which name a role by its ID.
            const QString granted =
                name.endsWith(u".csv"_s)
                    ? u"approver"_s
                    : fixture.broker.value("SELECT id FROM roles WHERE name = 'approver'");
            QVERIFY2(content.contains("Shop-Leads") && content.contains(granted.toUtf8()),
                     content.constData());
        }
        all->reject();
        test::press(page, u"revokeGroupRole"_s, u"Shop-Leads"_s);
        confirmIt(fixture);
        QCOMPARE(fixture.broker.count("group_roles"), 0);
    }
};

QTEST_MAIN(TestIdentityPages)
#include "tst_identity_pages.moc"
