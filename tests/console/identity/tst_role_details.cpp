// What the pages of People tell about a role and about a user, and to whom.
#include "console/forms/confirm_dialog.h"
#include "console/forms/edit_dialog.h"
#include "console/forms/once_dialog.h"
#include "console/forms/permission_picker.h"
#include "console/texts/permission_text.h"
#include "console/widgets/banner.h"
#include "shared/model/permission.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/detail_reader.h"
#include "tests/console/support/proxied_fixture.h"
#include "tests/console/support/sample_company.h"
#include "tests/console/support/settle.h"

#include <QMessageBox>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using console::TablePage;
using test::ConsoleFixture;
using test::press;
using test::sectionIn;

namespace {

/// Selects the row, and waits for its detail.
TablePage *openRow(ConsoleFixture &fixture, const QString &pageId, const QString &text)
{
    auto *page = fixture.page<TablePage>(pageId);
    test::chooseRow(page, text);
    test::settle(fixture.session());
    return page;
}

void sendDialog(QDialog *dialog)
{
    const QPointer<QDialog> sent = dialog;
    test::clickOn(dialog, u"send"_s);
    test::waitUntilClosed(sent);
}

void addLeads(ConsoleFixture &fixture)
{
    fixture.addRole(u"leads"_s, R"(["secret.approve"])");
    fixture.broker.addUser(u"lea"_s, {u"leads"_s});
}

} // namespace

#define VERIFY_HAS(text, part) QVERIFY2((text).contains(part), qPrintable(text))

class TestRoleDetails : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void aRoleIsDescribedInPlainLanguage()
    {
        ConsoleFixture fixture;
        const test::SampleCompany company(fixture.broker);
        fixture.signIn(u"admin"_s);
        TablePage *page = openRow(fixture, u"roles"_s, u"security"_s);
        const QString rows = test::rowsIn(page).join(u'\n');
        VERIFY_HAS(rows, u"on-call, 1 person, Approve alone in an emergency"_s);
        QVERIFY(rows.indexOf(u"team-leads") < rows.indexOf(u"Built-in roles"));
        VERIFY_HAS(test::selectedRowIn(page), u"2 people"_s);
        const QString content = test::detailTextIn(page);
        VERIFY_HAS(content, u"2 people can approve requests and see secret names."_s);
        VERIFY_HAS(sectionIn(page, u"holders"_s), u"samira@example.org"_s);
        VERIFY_HAS(content, u"everywhere, no end date"_s);
        VERIFY_HAS(sectionIn(page, u"rules"_s),
                   u"A request in every production environment needs 1 approval from team-leads "
                   u"and 1 approval from security."_s);
        static const QRegularExpression code(
            uR"([0-9a-f]{8}-[0-9a-f]{4}|\b[a-z]+\.(approve|list|edit)\b|_id\b)"_s);
        QVERIFY2(!QString(content + rows).contains(code), qPrintable(content + rows));
        VERIFY_HAS(test::detailIn(page, u"Permissions"_s), u"secret.approve"_s);

        openRow(fixture, u"roles"_s, u"on-call"_s);
        VERIFY_HAS(sectionIn(page, u"rules"_s),
                   u"In an emergency, 1 approval from on-call is enough."_s);
        test::followLink(page, u"every production environment"_s);
        QCOMPARE(fixture.window().currentPage()->info().id, u"policies"_s);

        page = openRow(fixture, u"users"_s, u"ben@"_s);
        VERIFY_HAS(sectionIn(page, u"userRoles"_s), u"Approves requests everywhere"_s);
        VERIFY_HAS(sectionIn(page, u"userRoles"_s), u"crm/prod"_s);
        QVERIFY2(!test::detailTextIn(page).contains(code), qPrintable(test::detailTextIn(page)));
        // The server audits each look at the known values.
        QCOMPARE(fixture.broker.count("audit_events WHERE action = 'report.known_values'"), 0);
    }

    void emergencyRoleDescriptionMentionsApprovingAlone()
    {
        ConsoleFixture fixture;
        const test::SampleCompany company(fixture.broker);
        fixture.broker.addUser(u"oona"_s, {u"on-call"_s});
        fixture.signIn(u"admin"_s);
        const QString ability = u"can approve requests alone in an emergency"_s;
        VERIFY_HAS(sectionIn(openRow(fixture, u"users"_s, u"oona@"_s), u"userRoles"_s), ability);
        TablePage *page = openRow(fixture, u"access-report"_s, u"oona@"_s);
        VERIFY_HAS(test::detailTextIn(page), ability);
        page = openRow(fixture, u"roles"_s, u"on-call"_s);
        VERIFY_HAS(test::detailTextIn(page), ability);
        press(page, u"grantRole"_s);
        auto *form = fixture.dialog<console::FormDialog>();
        test::settle(fixture.session());
        const auto *effect = ConsoleFixture::child<console::Banner>(form, u"effect"_s);
        QVERIFY(effect->isVisible());
        VERIFY_HAS(effect->text(), ability);
    }

    void grantIsSummarizedAsSentence_data()
    {
        QTest::addColumn<QStringList>("keys");
        QTest::addColumn<bool>("isScoped");
        QTest::addColumn<QString>("sentence");
        QTest::newRow("all") << model::allPermissions() << false
                             << u"Can do everything, everywhere"_s;
        QTest::newRow("all, scoped")
            << model::allPermissions() << true
            << u"Approves requests, requests changes and reads and manages projects in X"_s;
        QTest::newRow("void") << QStringList{u"audit.read"_s} << true << u"Counts as “r” in X"_s;
        QTest::newRow("only names")
            << QStringList{u"secret.list"_s} << true << u"Sees secret names in X"_s;
        QTest::newRow("many") << u"user.edit role.edit audit.read agent.mint"_s.split(u' ') << false
                              << u"Manages users, edits roles and does 2 other things in X"_s;
    }

    void grantIsSummarizedAsSentence()
    {
        QFETCH(const QStringList, keys);
        QFETCH(const bool, isScoped);
        const api::Scope scope = isScoped ? api::Scope{{u"environment"_s, u"x"_s}} : api::Scope();
        QTEST(console::grantSentence({.name = u"r"_s, .permissions = keys}, scope, u"in X"_s),
              "sentence");
    }

    void eachPermissionShowsOnlyItsOwnPagesAndActions()
    {
        ConsoleFixture fixture;
        addLeads(fixture);
        const QString leaId = fixture.broker.value("SELECT id FROM users WHERE email LIKE 'lea@%'");
        for (const QString &key : model::allPermissions()) {
            fixture.addRole(key, "[\"" + key.toUtf8() + "\"]");
            fixture.broker.addUser(key, {key});
            fixture.signIn(key);
            const bool edits = key == "role.edit"_L1;
            const bool grants = key == "user_role.edit"_L1;
            const bool manages = key == "user.edit"_L1;
            QCOMPARE(fixture.window().pageInfo(u"users"_s) != nullptr, manages);
            QCOMPARE(fixture.window().pageInfo(u"roles"_s) != nullptr, edits || grants || manages);
            if (edits || grants || manages) {
                TablePage *page = openRow(fixture, u"roles"_s, u"leads"_s);
                VERIFY_HAS(sectionIn(page, u"holders"_s),
                           edits    ? u"You do not have permission to see"_s
                           : grants ? leaId
                                    : u"lea@example.org"_s);
                QCOMPARE(test::selectedRowIn(page).contains(u"1 person"), !edits);
                QCOMPARE(
                    sectionIn(page, u"groups"_s).contains(u"You do not have permission to see"),
                    !manages);
                for (const QString &name : {u"newRole"_s, u"editRole"_s, u"deleteRole"_s})
                    QCOMPARE(test::offers(page, name), edits);
                for (const QString &name : {u"grantRole"_s, u"setGrantEnd"_s, u"revokeGrant"_s})
                    QCOMPARE(test::offers(page, name), grants);
                // This server has no identity provider.
                QVERIFY(!test::offers(page, u"grantGroupRole"_s));
                QCOMPARE(test::offers(page, u"invitePeople"_s), manages);
            }
            if (manages) {
                TablePage *page = openRow(fixture, u"users"_s, u"lea@"_s);
                VERIFY_HAS(sectionIn(page, u"userRoles"_s), u"Approves requests everywhere"_s);
                VERIFY_HAS(sectionIn(page, u"known"_s), u"You do not have permission to see"_s);
                QVERIFY(!test::offers(page, u"revokeGrant"_s));
            }
            fixture.session().signOut();
        }
        QCOMPARE(fixture.broker.count("audit_events WHERE status = 'denied'"), 0);
    }

    void grantPermissionAloneAllowsSettingEndDateAndRevoking()
    {
        ConsoleFixture fixture;
        fixture.addRole(u"granter"_s, R"(["user_role.edit"])");
        fixture.addRole(u"<b>x</b>"_s, "[]");
        fixture.broker.addUser(u"gina"_s, {u"granter"_s});
        fixture.broker.addUser(u"lea"_s, {u"<b>x</b>"_s});
        fixture.broker.sql("UPDATE users SET display_name = '<i>y</i>' WHERE email LIKE 'lea@%'");
        const QString leaId = fixture.broker.value("SELECT id FROM users WHERE email LIKE 'lea@%'");
        fixture.signIn(u"admin"_s);
        TablePage *page = openRow(fixture, u"roles"_s, u"<b>x"_s);
        QTRY_VERIFY(sectionIn(page, u"holders"_s).contains(u"<i>y</i>"));
        fixture.session().signOut();
        fixture.signIn(u"gina"_s);
        page = openRow(fixture, u"roles"_s, u"<b>x"_s);
        VERIFY_HAS(test::selectedRowIn(page), u"<b>x</b>"_s);
        VERIFY_HAS(test::detailTextIn(page), u"<b>x</b>"_s);
        press(page, u"setGrantEnd"_s, leaId);
        auto *form = fixture.dialog<console::EditDialogBase>();
        QCOMPARE(form->windowTitle(),
                 u"Set the end date of the “<b>x</b>” role for %1"_s.arg(leaId));
        test::typeInto(form, u"ends_at"_s, u"2097-01-10"_s);
        sendDialog(form);
        QTRY_VERIFY(sectionIn(page, u"holders"_s).contains(u"until the end of Thu 2097-01-10"));
        press(page, u"revokeGrant"_s);
        sendDialog(fixture.dialog<console::ConfirmDialog>());
        QTRY_VERIFY(sectionIn(page, u"holders"_s).contains(u"No users have this role."));
        QTRY_VERIFY(test::selectedRowIn(page).contains(u"nobody"));
    }

    void revokingGrantWarnsIfUserKeepsRoleThroughGroup()
    {
        ConsoleFixture fixture;
        addLeads(fixture);
        fixture.broker.sql(R"(
            INSERT INTO group_roles (group_name, role_id) SELECT 'heads', id FROM roles WHERE name = 'leads';
            INSERT INTO user_identities (user_id, issuer, subject, groups) SELECT id, 'i', 's', '["heads"]' FROM users WHERE email LIKE 'lea@%')");
        fixture.signIn(u"admin"_s);
        TablePage *page = openRow(fixture, u"roles"_s, u"leads"_s);
        QTRY_VERIFY(sectionIn(page, u"holders"_s).contains(u"also from group heads"));
        press(page, u"revokeGrant"_s);
        sendDialog(fixture.dialog<console::ConfirmDialog>());
        auto *message = fixture.dialog<QMessageBox>(u"accessWarning"_s);
        VERIFY_HAS(message->text(),
                   u"still has the role “leads” everywhere, through the group “heads”"_s);
        message->reject();
        QTRY_VERIFY(!test::offers(page, u"revokeGrant"_s));
    }

    void grantKeptFromFormerGroupCanBeRevoked()
    {
        ConsoleFixture fixture;
        addLeads(fixture);
        fixture.broker.sql("UPDATE user_roles SET from_group = true WHERE role_id IN (SELECT id "
                           "FROM roles WHERE name = 'leads')");
        fixture.signIn(u"admin"_s);
        TablePage *page = openRow(fixture, u"roles"_s, u"leads"_s);
        QTRY_VERIFY(sectionIn(page, u"holders"_s).contains(u"kept from a former group"));
        press(page, u"revokeGrant"_s);
        sendDialog(fixture.dialog<console::ConfirmDialog>());
        QCOMPARE(fixture.broker.count("user_roles WHERE from_group"), 0);
    }

    void grantFormOffersToRestoreExistingNarrowerScope()
    {
        ConsoleFixture fixture;
        fixture.addRole(u"leads"_s, R"(["secret.approve"])");
        fixture.broker.grant(fixture.broker.addUser(u"lea"_s), u"leads"_s,
                             R"({"environment":"prod"})");
        fixture.signIn(u"admin"_s);
        press(openRow(fixture, u"users"_s, u"lea@"_s), u"grantRole"_s);
        auto *form = fixture.dialog<console::FormDialog>();
        auto *role = ConsoleFixture::child<QComboBox>(form, u"role_id"_s);
        QTRY_VERIFY(role->findText(u"leads"_s) >= 0);
        role->setCurrentIndex(role->findText(u"leads"_s));
        QTRY_COMPARE(test::boundIn(form, u"environment"_s)->currentText(), u"prod"_s);
        test::boundIn(form, u"environment"_s)->clearEditText();
        ConsoleFixture::awaitPreview(form);
        const auto *preview = ConsoleFixture::child<console::Banner>(form, u"preview"_s);
        QTRY_VERIFY(preview->text().contains(u"Grants are additive"));
        preview->findChild<QPushButton *>()->click();
        QCOMPARE(test::boundIn(form, u"environment"_s)->currentText(), u"prod"_s);
        form->reject();
    }

    void roleWithThousandsOfMembersLoadsOnlyOnePage()
    {
        test::ProxiedFixture fixture;
        addLeads(fixture);
        fixture.broker.sql(R"(
            INSERT INTO users (email) SELECT 'staff' || n || '@example.org' FROM generate_series(1, 2100) n;
            INSERT INTO user_roles (user_id, role_id)
            SELECT u.id, r.id FROM users u, roles r WHERE u.email LIKE 'staff%' AND r.name = 'leads')");
        fixture.signIn(u"admin"_s);
        test::settle(fixture.session());
        const auto before = std::ssize(fixture.proxy.requests("GET /api/v1/user-roles"));
        const auto usersBefore = fixture.proxy.requests("GET /api/v1/users?").size();
        TablePage *page = openRow(fixture, u"roles"_s, u"leads"_s);
        QCOMPARE(sectionIn(page, u"holders"_s).count(u"@example.org"), 8);
        const auto calls = fixture.proxy.requests("GET /api/v1/user-roles");
        for (auto call = calls.begin() + before; call != calls.end(); ++call)
            QVERIFY2(call->target.endsWith("&limit=8"), call->target.constData());
        QCOMPARE(fixture.proxy.requests("GET /api/v1/users?").size(), usersBefore);
        test::followLink(page, u"Show all members…"_s);
        console::TablePanel &list =
            test::listIn(fixture.dialog<QDialog>(u"holdersDialog"_s), u"grants"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return list.filter().rowCount() == 2101; }));
    }

    void failedLoadShowsErrorInsteadOfEmptyList()
    {
        test::ProxiedFixture fixture;
        addLeads(fixture);
        for (const char *call : {"GET /api/v1/user-roles", "GET /api/v1/policies"})
            fixture.proxy.spoil(
                call, {.status = 500, .body = R"({"error":"internal","message":"Broken."})"});
        fixture.signIn(u"admin"_s);
        TablePage *page = openRow(fixture, u"roles"_s, u"leads"_s);
        for (const QString &name : {u"holders"_s, u"rules"_s})
            VERIFY_HAS(sectionIn(page, name), u"server"_s);
        QVERIFY(!test::detailTextIn(page).contains(u"No user") &&
                !test::detailTextIn(page).contains(u"No rule"));
    }

    void aRoleIsEditedByKeyboard()
    {
        ConsoleFixture fixture;
        addLeads(fixture);
        fixture.signIn(u"admin"_s);
        TablePage *page = openRow(fixture, u"roles"_s, u"leads"_s);
        QTest::keyClick(&page->panel().view(), Qt::Key_Return);
        const QPointer<QDialog> form = fixture.dialog<console::EditDialogBase>();
        QVERIFY(QTest::qWaitForWindowActive(form, test::deadlineMs));
        test::settle(fixture.session());
        QCOMPARE(form->focusWidget()->objectName(), u"description"_s);
        QTest::keyClicks(form->focusWidget(), u"Leads the shop."_s);
        for (const Qt::Key key : {Qt::Key_Tab, Qt::Key_Tab, Qt::Key_Space, Qt::Key_Return})
            QTest::keyClick(form->focusWidget(), key);
        test::waitUntilClosed(form);
        QCOMPARE(fixture.broker.value(
                     "SELECT description || permissions::text FROM roles WHERE name = 'leads'"),
                 uR"(Leads the shop.["secret.approve", "secret.list"])"_s);
    }

    void pickerPreservesUnknownPermissions()
    {
        console::PermissionPicker picker({u"audit.read"_s});
        const QStringList given{u"secret.eat"_s, u"audit.read"_s, u"secret.list"_s};
        picker.setPicked(given);
        QCOMPARE(picker.picked(), given);
        QVERIFY(picker.boxOf(u"audit.read"_s)->isEnabled());
        QVERIFY(!picker.boxOf(u"secret.list"_s)->isEnabled());
    }

    void sessionsAndTokensCanBeRevokedFromUserDetails()
    {
        ConsoleFixture fixture;
        (void)fixture.broker.login(u"developer"_s);
        fixture.broker.addServiceAccount(u"robot"_s, {u"developer"_s});
        (void)fixture.broker.makeToken(u"robot"_s, {}, u"admin"_s);
        fixture.signIn(u"admin"_s);
        TablePage *page = openRow(fixture, u"users"_s, u"developer@"_s);
        VERIFY_HAS(sectionIn(page, u"userTokens"_s), u"Only this person"_s);
        press(page, u"endSession"_s);
        sendDialog(fixture.dialog<console::ConfirmDialog>());
        QTRY_VERIFY(sectionIn(page, u"userSessions"_s).contains(u"not signed in anywhere"));
        openRow(fixture, u"users"_s, u"robot"_s);
        QVERIFY(test::offers(page, u"newToken"_s) && test::offers(page, u"newTrust"_s));
        const int before = fixture.broker.count("api_tokens WHERE revoked_at IS NULL");
        press(page, u"revokeToken"_s);
        sendDialog(fixture.dialog<console::ConfirmDialog>());
        QCOMPARE(fixture.broker.count("api_tokens WHERE revoked_at IS NULL"), before - 1);
    }

    void invitationPreselectsRoleOnlyIfItCanBeGranted_data()
    {
        QTest::addColumn<QString>("inviter");
        QTest::addColumn<bool>("hasProvider");
        QTest::addColumn<QString>("role");
        QTest::newRow("administrator") << u"admin"_s << false << u"developer"_s;
        QTest::newRow("may not grant") << u"hal"_s << false << u"No role"_s;
        QTest::newRow("identity provider") << u"admin"_s << true << u"No role"_s;
    }

    void invitationPreselectsRoleOnlyIfItCanBeGranted()
    {
        QFETCH(const QString, inviter);
        QFETCH(const bool, hasProvider);
        test::ProxiedFixture fixture;
        fixture.addRole(u"helpdesk"_s, R"(["user.edit"])");
        fixture.broker.addUser(u"hal"_s, {u"helpdesk"_s, u"developer"_s});
        fixture.signIn(inviter);
        if (hasProvider)
            fixture.proxy.spoil("GET /api/v1/auth/methods",
                                {.body = R"({"password":true,"identity_provider":"Corp"})"});
        press(fixture.page<TablePage>(u"roles"_s), u"invitePeople"_s);
        const auto *role =
            ConsoleFixture::child<QComboBox>(fixture.dialog<console::OnceDialog>(), u"role_id"_s);
        QTRY_VERIFY(role->count() > 1);
        test::settle(fixture.session());
        QTEST(role->currentText(), "role");
    }
};

QTEST_MAIN(TestRoleDetails)
#include "tst_role_details.moc"
