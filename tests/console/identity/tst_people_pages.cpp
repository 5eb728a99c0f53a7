// Pages for roles, grants and accounts. The tests compare each action with the result on the
// server.
#include "console/forms/confirm_dialog.h"
#include "console/forms/edit_dialog.h"
#include "console/forms/form_dialog.h"
#include "console/forms/once_dialog.h"
#include "console/forms/permission_picker.h"
#include "console/forms/plain_dialog.h"
#include "console/identity/set_password_dialog.h"
#include "console/pages/object_page.h"
#include "console/pages/records.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/detail_reader.h"
#include "tests/console/support/shown_once.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::chooseRow;
using test::clickOn;
using test::ConsoleFixture;
using test::Reply;
using test::typeInto;
using test::waitUntilClosed;

namespace {

/// Creates the service account `robot@example.org`, and returns what the page then says.
QString noticeOfNewRobot(ConsoleFixture &fixture)
{
    auto *page = fixture.page<console::ObjectPage>(u"users"_s);
    clickOn(page, u"newUser"_s);
    const QPointer<console::OnceDialog> dialog =
        fixture.dialog<console::OnceDialog>(u"newUserDialog"_s);
    auto *kind = ConsoleFixture::child<QComboBox>(dialog, u"kind"_s);
    kind->setCurrentIndex(kind->findData(u"service"_s));
    typeInto(dialog, u"email"_s, u"robot@example.org"_s);
    clickOn(dialog, u"send"_s);
    waitUntilClosed(dialog.data());
    return ConsoleFixture::waitFor([&] { return !page->notice().isEmpty(); }) ? page->notice()
                                                                              : QString();
}

} // namespace

class TestPeoplePages : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void roleCanBeCreatedEditedAndDeleted()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::ObjectPage>(u"roles"_s);
        clickOn(page, u"newRole"_s);
        QPointer<console::EditDialogBase> dialog = fixture.dialog<console::EditDialogBase>();
        clickOn(dialog, u"send"_s);
        // The field shows the error, and nothing was sent.
        QVERIFY(ConsoleFixture::child<QLabel>(dialog, u"fault-name"_s)->isVisible());
        typeInto(dialog, u"name"_s, u"release"_s);
        auto *permissions =
            ConsoleFixture::child<console::PermissionPicker>(dialog, u"permissions"_s);
        QCOMPARE(permissions->boxOf(u"user_role.edit"_s)->text(), u"Grant roles"_s);
        QVERIFY(permissions->boxOf(u"user_role.edit"_s)->toolTip().startsWith(u"user_role.edit"));
        QVERIFY(permissions->picked().isEmpty());
        permissions->boxOf(u"secret.request"_s)->setChecked(true);
        clickOn(dialog, u"send"_s);
        waitUntilClosed(dialog.data());
        const QByteArray where = " FROM roles WHERE name = 'release'";
        QCOMPARE(fixture.broker.value("SELECT count(*)" + where), u"1"_s);

        chooseRow(page, u"release"_s);
        clickOn(page, u"editRole"_s);
        dialog = fixture.dialog<console::EditDialogBase>();
        permissions = ConsoleFixture::child<console::PermissionPicker>(dialog, u"permissions"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return permissions->isEnabled(); }));
        QCOMPARE(permissions->picked(), QStringList{u"secret.request"_s});
        permissions->boxOf(u"secret.list"_s)->setChecked(true);
        clickOn(dialog, u"send"_s);
        waitUntilClosed(dialog.data());
        QTRY_COMPARE(page->notice(), u"Role “release” updated. This affects no users yet."_s);
        const QString id = fixture.broker.value("SELECT id" + where);
        QCOMPARE(fixture.broker.get(u"/api/v1/roles/"_s + id, u"admin"_s)
                     .object()
                     .value("permissions"_L1)
                     .toArray()
                     .size(),
                 2);

        chooseRow(page, u"release"_s);
        clickOn(page, u"deleteRole"_s);
        auto *confirm = fixture.dialog<console::ConfirmDialog>();
        QVERIFY(!ConsoleFixture::child<QPushButton>(confirm, u"send"_s)->isEnabled());
        typeInto(confirm, u"name"_s, u"release"_s);
        clickOn(confirm, u"send"_s);
        waitUntilClosed(confirm);
        QCOMPARE(fixture.broker.value("SELECT count(*)" + where), u"0"_s);
        QTRY_COMPARE(page->notice(), u"Role “release” removed. This affects no users yet."_s);
    }

    void roleFormWarnsBeforeOverwritingConcurrentEdit()
    {
        ConsoleFixture fixture;
        const Reply made = fixture.broker.post(u"/api/v1/roles"_s, u"admin"_s,
                                               R"({"name":"r","permissions":["secret.list"]})");
        const QString path = u"/api/v1/roles/"_s + made.object().value("id"_L1).toString();
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::ObjectPage>(u"roles"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return page->panel().shownState() == u"table"_s; }));
        for (int row = 0; row < page->panel().view().table()->table().rowCount(); ++row) {
            if (page->panel().view().table()->table().index(row, 0).data().toString() == u"r"_s)
                page->panel().view().selectSourceRow(row);
        }
        clickOn(page, u"editRole"_s);
        QPointer<console::EditDialogBase> dialog = fixture.dialog<console::EditDialogBase>();
        auto *permissions =
            ConsoleFixture::child<console::PermissionPicker>(dialog, u"permissions"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return permissions->isEnabled(); }));
        permissions->boxOf(u"audit.read"_s)->setChecked(true);
        ConsoleFixture::child<QLineEdit>(dialog, u"description"_s)->setText(u"Reads the trail."_s);
        QCOMPARE(fixture.broker
                     .call("PUT", path + u"/permissions"_s, u"admin"_s,
                           R"({"permissions":["secret.list","secret.request"]})")
                     .status,
                 204);
        clickOn(dialog, u"send"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return !dialog->conflict().isEmpty(); }));
        // The dialog names the other user's change and keeps this user's selection. The server
        // still has the other user's version.
        QVERIFY(dialog->conflict().contains(u"Request changes and reads: not allowed → allowed"_s));
        QVERIFY(permissions->picked().contains(u"audit.read"_s));
        QVERIFY(!permissions->picked().contains(u"secret.request"_s));
        QCOMPARE(
            fixture.broker.get(path, u"admin"_s).object().value("permissions"_L1).toArray().size(),
            2);
        // After the warning, the second press overwrites the other user's version.
        clickOn(dialog, u"send"_s);
        waitUntilClosed(dialog.data());
        const QJsonArray now =
            fixture.broker.get(path, u"admin"_s).object().value("permissions"_L1).toArray();
        QVERIFY(now.contains(u"audit.read"_s) && !now.contains(u"secret.request"_s));
        QCOMPARE(fixture.broker.count("roles WHERE description = 'Reads the trail.'"), 1);
    }

    void scopedRoleIsGrantedAndRevoked()
    {
        ConsoleFixture fixture;
        const QUuid nora = fixture.broker.addUser(u"nora"_s);
        const QString hebrew = u"\u05d1\u05d5\u05d3\u05e7"_s;
        fixture.addRole(hebrew, R"(["secret.list"])");
        fixture.broker.sql("WITH p AS (INSERT INTO projects (name) VALUES ('portal') RETURNING id) "
                           "INSERT INTO environments (project_id, name, type) "
                           "SELECT id, 'prod', 'dev' FROM p");
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::ObjectPage>(u"roles"_s);
        chooseRow(page, hebrew);
        clickOn(page, u"grantRole"_s);
        QPointer<console::FormDialog> dialog =
            fixture.dialog<console::FormDialog>(u"grantRoleDialog"_s);
        auto *user = ConsoleFixture::child<QComboBox>(dialog, u"user_id"_s);
        QVERIFY(
            ConsoleFixture::waitFor([&] { return user->findText(u"nora@example.org"_s) >= 0; }));
        user->setEditText(u"nobody of that name"_s);
        clickOn(dialog, u"send"_s);
        QVERIFY(ConsoleFixture::child<QLabel>(dialog, u"fault-user_id"_s)->isVisible());
        user->setEditText(u"nora@example.org"_s);
        QComboBox *project = test::boundIn(dialog, u"project_id"_s);
        project->setEditText(u"no such project"_s);
        clickOn(dialog, u"send"_s);
        const auto *fault = ConsoleFixture::child<QLabel>(dialog, u"fault-scope"_s);
        QVERIFY2(fault->text().contains(u"does not exist"_s), qPrintable(fault->text()));
        QVERIFY(project->isVisible());
        // What the role covers in KV mounts depends on the rest of the scope.
        const auto mounts = [&] {
            return test::boundIn(dialog, u"kv_mount"_s)->lineEdit()->placeholderText();
        };
        QCOMPARE(mounts(), u"This project's KV mounts"_s);
        project->clearEditText();
        QCOMPARE(mounts(), u"Any KV mount"_s);
        test::boundIn(dialog, u"provider_type"_s)->setEditText(u"vault"_s);
        QCOMPARE(mounts(), u"Only requests without a KV mount"_s);
        // A misspelled environment would grant a role that never applies, so the list offers all.
        QComboBox *environment = test::boundIn(dialog, u"environment"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return environment->findText(u"prod"_s) >= 0; }));
        environment->setEditText(u"prod"_s);
        clickOn(dialog, u"send"_s);
        waitUntilClosed(dialog.data());
        const QByteArray where =
            " FROM user_roles WHERE user_id = '" + nora.toByteArray(QUuid::WithoutBraces) + "'";
        QCOMPARE(fixture.broker.value("SELECT scope->>'provider_type'" + where), u"vault"_s);
        QCOMPARE(fixture.broker.value("SELECT scope->>'environment'" + where), u"prod"_s);
        QCOMPARE(fixture.broker.value("SELECT (SELECT name FROM roles WHERE id = role_id)" + where),
                 hebrew);

        test::press(page, u"revokeGrant"_s, u"environment prod"_s);
        auto *confirm = fixture.dialog<console::ConfirmDialog>();
        clickOn(confirm, u"send"_s);
        waitUntilClosed(confirm);
        QCOMPARE(fixture.broker.value("SELECT count(*)" + where), u"0"_s);
    }

    void rolesThatDifferInCaseAreDistinguished()
    {
        ConsoleFixture fixture;
        fixture.broker.addUser(u"nora"_s);
        fixture.addRole(u"Auditor"_s, R"(["secret.list"])");
        // It is typed without the characters that isolate right-to-left text in the list.
        const QString hebrew = u"\u05d1\u05d5\u05d3\u05e7"_s;
        fixture.addRole(hebrew, R"(["secret.list"])");
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::ObjectPage>(u"users"_s);
        for (const QString &name : {u"Auditor"_s, u"auditor"_s, hebrew}) {
            chooseRow(page, u"nora@"_s);
            test::press(page, u"grantRole"_s);
            QPointer<console::FormDialog> dialog =
                fixture.dialog<console::FormDialog>(u"grantRoleDialog"_s);
            auto *role = ConsoleFixture::child<QComboBox>(dialog, u"role_id"_s);
            QTRY_VERIFY(role->count() > 0);
            role->setEditText(name);
            clickOn(dialog, u"send"_s);
            waitUntilClosed(dialog.data());
            QCOMPARE(fixture.broker.count(
                         "user_roles g JOIN roles r ON r.id = g.role_id JOIN users u ON "
                         "u.id = g.user_id WHERE u.email LIKE 'nora@%' AND r.name = "
                         "'" +
                         name.toUtf8() + "'"),
                     1);
        }
    }

    void userIsCreatedWithPasswordShownOnceThenDisabled()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::ObjectPage>(u"users"_s);
        clickOn(page, u"newUser"_s);
        QPointer<console::OnceDialog> dialog =
            fixture.dialog<console::OnceDialog>(u"newUserDialog"_s);
        typeInto(dialog, u"email"_s, u"this is no address"_s);
        clickOn(dialog, u"send"_s);
        // The field shows the server's error.
        auto *fault = ConsoleFixture::child<QLabel>(dialog, u"fault-email"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return fault->isVisible(); }));
        typeInto(dialog, u"email"_s, u"nora@example.org"_s);
        clickOn(dialog, u"send"_s);
        QVERIFY(!test::shownOnce(dialog).isEmpty());
        const QByteArray password = test::shownOnce(dialog);
        dialog->close();
        QVERIFY(dialog && dialog->isVisible());
        QCOMPARE(dialog->windowTitle(), u"User created"_s);
        test::copyShown(dialog);
        dialog->close();
        fixture.dialog<console::FormDialog>(u"grantRoleDialog"_s)->reject();
        const QJsonObject login{{u"email"_s, u"nora@example.org"_s},
                                {u"password"_s, QString::fromUtf8(password)}};
        const QByteArray body = QJsonDocument(login).toJson(QJsonDocument::Compact);
        QCOMPARE(fixture.broker.post(u"/api/v1/auth/login"_s, {}, body).status, 200);

        chooseRow(page, u"nora@example.org"_s);
        test::press(page, u"setPassword"_s);
        QPointer<console::SetPasswordDialog> other = fixture.dialog<console::SetPasswordDialog>();
        typeInto(other, u"password"_s, u"too short"_s);
        clickOn(other, u"send"_s);
        QVERIFY(ConsoleFixture::child<QLabel>(other, u"fault-password"_s)->isVisible());
        QCOMPARE(ConsoleFixture::child<QLineEdit>(other, u"password"_s)->text(), u"too short"_s);
        typeInto(other, u"password"_s, u"another long password 1"_s);
        typeInto(other, u"again"_s, u"not the same"_s);
        clickOn(other, u"send"_s);
        QVERIFY(ConsoleFixture::child<QLabel>(other, u"fault-again"_s)->isVisible());
        typeInto(other, u"password"_s, u"another long password 1"_s);
        typeInto(other, u"again"_s, u"another long password 1"_s);
        clickOn(other, u"send"_s);
        waitUntilClosed(other.data());
        QCOMPARE(fixture.broker.post(u"/api/v1/auth/login"_s, {}, body).status, 401);

        chooseRow(page, u"nora@example.org"_s);
        QVERIFY(!test::offers(page, u"eraseUserName"_s));
        test::press(page, u"disableUser"_s);
        auto *confirm = fixture.dialog<console::ConfirmDialog>();
        clickOn(confirm, u"send"_s);
        waitUntilClosed(confirm);
        QCOMPARE(fixture.broker.count("users WHERE email = 'nora@example.org' AND NOT enabled"), 1);
        QTRY_VERIFY(test::offers(page, u"enableUser"_s));

        test::press(page, u"eraseUserName"_s);
        confirm = fixture.dialog<console::ConfirmDialog>();
        clickOn(confirm, u"send"_s);
        waitUntilClosed(confirm);
        QCOMPARE(fixture.broker.count("users WHERE email = 'nora@example.org'"), 0);
        chooseRow(page, fixture.broker.value("SELECT email FROM users WHERE NOT enabled"));
    }

    void userNameAndEmailCanBeEdited()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::ObjectPage>(u"users"_s);
        chooseRow(page, u"developer@example.org"_s);
        clickOn(page, u"editUser"_s);
        QPointer<console::FormDialog> dialog =
            fixture.dialog<console::FormDialog>(u"editUserDialog"_s);
        typeInto(dialog, u"email"_s, u"approver@example.org"_s);
        clickOn(dialog, u"send"_s);
        // The field shows the server's error.
        auto *fault = ConsoleFixture::child<QLabel>(dialog, u"fault-email"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return fault->isVisible(); }));
        typeInto(dialog, u"email"_s, u"ada.king@example.org"_s);
        typeInto(dialog, u"display_name"_s, u"Ada King"_s);
        clickOn(dialog, u"send"_s);
        waitUntilClosed(dialog.data());
        QCOMPARE(
            fixture.broker.count("users WHERE email = 'ada.king@example.org' AND display_name = "
                                 "'Ada King'"),
            1);
        chooseRow(page, u"ada.king@example.org"_s);
    }

    void grantDialogOpensAfterCreatingUser()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"admin"_s);
        const QString notice = noticeOfNewRobot(fixture);
        QVERIFY2(notice.startsWith(u"robot@example.org was created."_s), qPrintable(notice));
        auto *page = fixture.page<console::ObjectPage>(u"users"_s);
        // The new user is selected as soon as the list has that user.
        QVERIFY(ConsoleFixture::waitFor([&] {
            const int row = page->panel().view().currentSourceRow();
            return row >= 0 &&
                   page->panel().filter().table().searchText(row).contains(u"robot@example.org"_s);
        }));
        const QPointer<console::FormDialog> grant =
            fixture.dialog<console::FormDialog>(u"grantRoleDialog"_s);
        auto *role = ConsoleFixture::child<QComboBox>(grant, u"role_id"_s);
        QTRY_VERIFY(role->findText(u"developer"_s) >= 0);
        QCOMPARE(grant->windowTitle(), u"Grant a role to robot@example.org"_s);
        role->setCurrentIndex(role->findText(u"developer"_s));
        clickOn(grant, u"send"_s);
        waitUntilClosed(grant.data());

        page = fixture.page<console::ObjectPage>(u"users"_s);
        chooseRow(page, u"robot@example.org"_s);
        QTRY_VERIFY(test::sectionIn(page, u"userRoles"_s)
                        .contains(u"Requests changes and reads everywhere"_s));
    }

    void creatorWithoutGrantPermissionIsReferredToAdmin()
    {
        ConsoleFixture fixture;
        fixture.addRole(u"helpdesk"_s, R"(["user.edit"])");
        fixture.broker.addUser(u"hal"_s, {u"helpdesk"_s});
        fixture.signIn(u"hal"_s);
        const QString notice = noticeOfNewRobot(fixture);
        QVERIFY2(notice.contains(u"Next, ask an administrator to grant a role."_s),
                 qPrintable(notice));
    }

    void grantDialogWorksWithoutUserList()
    {
        ConsoleFixture fixture;
        fixture.addRole(u"granter"_s, R"(["user_role.edit"])");
        fixture.broker.addUser(u"gina"_s, {u"granter"_s});
        const QUuid nora = fixture.broker.addUser(u"nora"_s);
        // Without user.edit, the list of users never arrives.
        fixture.signIn(u"gina"_s);
        console::NameDirectory names(fixture.session());
        const std::unique_ptr<QDialog> owner(
            console::grantRole(fixture.session(), names, {nora, u"nora@example.org"_s}));
        const QPointer<QDialog> dialog = owner.get();
        dialog->open();
        auto *role = ConsoleFixture::child<QComboBox>(dialog, u"role_id"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return role->findText(u"granter"_s) >= 0; }));
        role->setCurrentIndex(role->findText(u"granter"_s));
        clickOn(dialog, u"send"_s);
        waitUntilClosed(dialog.data());
        QCOMPARE(fixture.broker.count("user_roles WHERE user_id = '" +
                                      nora.toByteArray(QUuid::WithoutBraces) + "'"),
                 1);
    }

    void aTokenOfAServiceAccountIsShownOnceAndRevoked()
    {
        ConsoleFixture fixture;
        fixture.broker.addServiceAccount(u"robot"_s, {u"developer"_s});
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::ObjectPage>(u"users"_s);
        chooseRow(page, u"robot"_s);
        test::press(page, u"newToken"_s);
        QPointer<console::OnceDialog> dialog =
            fixture.dialog<console::OnceDialog>(u"newTokenDialog"_s);
        auto *all = ConsoleFixture::child<QCheckBox>(dialog, u"all"_s);
        all->setChecked(false);
        QVERIFY(ConsoleFixture::child<QWidget>(dialog, u"permissions"_s)->isVisible());
        QVERIFY(!ConsoleFixture::child<QLabel>(dialog, u"fault-permissions"_s)->isVisible());
        all->setChecked(true);
        typeInto(dialog, u"name"_s, u"ci-deploy"_s);
        clickOn(dialog, u"send"_s);
        QVERIFY(!test::shownOnce(dialog).isEmpty());
        QCOMPARE(dialog->windowTitle(), u"API token created"_s);
        const QByteArray token = test::shownOnce(dialog);
        const client::HttpHeaders bearer{{"Authorization"_ba, "Bearer " + token}};
        const QString me = u"/api/v1/users/me"_s;
        QCOMPARE(fixture.broker.call("GET", me, {}, {}, bearer).status, 200);
        test::copyShown(dialog);
        dialog->close();
        test::press(page, u"revokeToken"_s, u"ci-deploy"_s);
        auto *confirm = fixture.dialog<console::ConfirmDialog>();
        clickOn(confirm, u"send"_s);
        waitUntilClosed(confirm);
        QCOMPARE(fixture.broker.call("GET", me, {}, {}, bearer).status, 401);
    }

    void trustsAreCreatedAndRemoved()
    {
        ConsoleFixture fixture([](config::ServerConfig &config) {
            config.publicUrl = u"https://broker.example.org"_s;
        });
        fixture.broker.addServiceAccount(u"robot"_s, {u"developer"_s});
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::ObjectPage>(u"users"_s);
        chooseRow(page, u"robot"_s);
        test::press(page, u"newTrust"_s);
        const QPointer<QDialog> form = fixture.dialog<QDialog>(u"newTrustDialog"_s);
        typeInto(form, u"name"_s, u"deploy"_s);
        typeInto(form, u"issuer"_s, u"https://ci.example.org"_s);
        const auto *fault = ConsoleFixture::child<QLabel>(form, u"fault-claims"_s);
        const auto send = [&](const QString &claims) {
            ConsoleFixture::child<QPlainTextEdit>(form, u"claims"_s)->setPlainText(claims);
            clickOn(form, u"send"_s);
        };
        send(u"project_id"_s);
        QVERIFY(fault->text().contains(u"is not a valid claim"));
        send(u"ref=main"_s);
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return fault->text().contains(u"identify your pipeline"); }));
        send(u"project_id=42\n\n ref = main\nref=next\n"_s);
        waitUntilClosed(form);
        QTRY_VERIFY(
            test::sectionIn(page, u"userTrusts"_s).contains(u"project_id=42, ref=main or next"));
        test::press(page, u"removeTrust"_s);
        auto *confirm = fixture.dialog<console::ConfirmDialog>();
        clickOn(confirm, u"send"_s);
        waitUntilClosed(confirm);
        QCOMPARE(fixture.broker.count("user_trusts"), 0);
    }

    void pagesAreHiddenWithoutPermission()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"developer"_s);
        for (const QString &id : {u"roles"_s, u"users"_s})
            QVERIFY(!fixture.window().page(id));
    }
};

QTEST_MAIN(TestPeoplePages)
#include "tst_people_pages.moc"
