// Pages for projects, environments, discovered secrets and jobs.
#include "console/agents/discover_dialog.h"
#include "console/forms/confirm_dialog.h"
#include "console/forms/edit_dialog.h"
#include "console/pages/object_page.h"
#include "console/requests/submit/submit_request_dialog.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/detail_reader.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::chooseRow;
using test::clickOn;
using test::ConsoleFixture;
using test::typeInto;
using test::waitUntilClosed;

class TestOperationPages : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void projectAndEnvironmentCanBeCreatedAndRemoved()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::ObjectPage>(u"projects"_s);
        clickOn(page, u"newProject"_s);
        QPointer<QDialog> dialog = fixture.dialog<console::EditDialogBase>(u"newProjectDialog"_s);
        typeInto(dialog, u"name"_s, u"shop"_s);
        clickOn(dialog, u"send"_s);
        waitUntilClosed(dialog);
        chooseRow(page, u"shop"_s);
        clickOn(page, u"newEnvironment"_s);
        dialog = fixture.dialog<console::EditDialogBase>(u"newEnvironmentDialog"_s);
        // The stage follows the name until the user chooses one.
        const auto *stage = ConsoleFixture::child<QComboBox>(dialog, u"type"_s);
        for (const auto &[name, type] :
             {std::pair{u"non-prod"_s, u"dev"_s}, std::pair{u"eu-production"_s, u"prod"_s},
              std::pair{u"products"_s, u"dev"_s}, std::pair{u"live"_s, u"prod"_s},
              std::pair{u"prod"_s, u"prod"_s}}) {
            typeInto(dialog, u"name"_s, name);
            QCOMPARE(stage->currentData().toString(), type);
        }
        clickOn(dialog, u"send"_s);
        waitUntilClosed(dialog);
        const auto shown = [page] { return test::sectionIn(page, u"environment-prod"_s); };
        QCOMPARE(fixture.broker.value("SELECT type FROM environments WHERE name = 'prod'"),
                 u"prod"_s);

        test::press(page, u"editTargets"_s);
        QPointer<console::EditDialogBase> targets =
            fixture.dialog<console::EditDialogBase>(u"editTargetsDialog"_s);
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return ConsoleFixture::child<QWidget>(targets, u"targets"_s)->isEnabled(); }));
        QCOMPARE(targets->focusWidget()->objectName(), u"provider"_s);
        // An environment without secrets can be avoided, so the dialog warns.
        QVERIFY2(test::effectIn(targets).startsWith(u"“prod” has no secrets."_s),
                 qPrintable(test::effectIn(targets)));
        QCOMPARE(targets->windowTitle(), u"Edit secret paths for “prod” in “shop”"_s);
        typeInto(targets, u"path"_s, u"shop//"_s);
        clickOn(targets, u"send"_s);
        auto *fault = ConsoleFixture::child<QLabel>(targets, u"fault-targets"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return fault->isVisible(); }));
        QVERIFY2(fault->text().startsWith(u"Row 1, Path: "_s), qPrintable(fault->text()));
        typeInto(targets, u"path"_s, u"shop/"_s);
        QVERIFY(!fault->isVisible());
        typeInto(targets, u"cluster"_s, u"eu-1"_s);
        clickOn(targets, u"addTarget"_s);
        targets->findChildren<QLineEdit *>(u"path"_s).last()->setText(u"web/"_s);
        QVERIFY2(test::effectIn(targets).contains(u"assigned to “prod”"_s),
                 qPrintable(test::effectIn(targets)));
        clickOn(targets, u"send"_s);
        waitUntilClosed(targets.data());
        const QString path =
            u"/api/v1/environments/"_s +
            fixture.broker.value("SELECT id FROM environments WHERE name = 'prod'");
        const QJsonArray claimed =
            fixture.broker.get(path, u"admin"_s).object().value("targets"_L1).toArray();
        QCOMPARE(claimed.size(), 2);

        QTRY_VERIFY(shown().contains(u"eu-1"_s));
        test::press(page, u"editStage"_s);
        QPointer<console::EditDialogBase> edit =
            fixture.dialog<console::EditDialogBase>(u"editStageDialog"_s);
        auto *newStage = ConsoleFixture::child<QComboBox>(edit, u"type"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return newStage->isEnabled(); }));
        newStage->setCurrentText(u"Staging"_s);
        QVERIFY2(test::effectIn(edit).contains(u"production will no longer apply"_s),
                 qPrintable(test::effectIn(edit)));
        clickOn(edit, u"send"_s);
        waitUntilClosed(edit.data());
        QTRY_VERIFY(shown().contains(u"Staging"_s));

        test::press(page, u"deleteEnvironment"_s);
        dialog = fixture.dialog<console::ConfirmDialog>();
        typeInto(dialog, u"name"_s, u"prod"_s);
        clickOn(dialog, u"send"_s);
        waitUntilClosed(dialog);
        QCOMPARE(fixture.broker.get(path, u"admin"_s).status, 404);

        clickOn(page, u"archiveProject"_s);
        dialog = fixture.dialog<console::ConfirmDialog>();
        clickOn(dialog, u"send"_s);
        waitUntilClosed(dialog);
        QCOMPARE(fixture.broker.value("SELECT status FROM projects WHERE name = 'shop'"),
                 u"archived"_s);
    }

    void theInventoryIsFilteredByTheServer()
    {
        ConsoleFixture fixture;
        const auto agent = fixture.broker.mintAgent();
        const QByteArray found =
            R"({"cluster_name":"eu-1","provider_type":"vault","items":[
                {"secret_ref":"shop/database","labels":{"app":"shop"}},
                {"secret_ref":"shop/search","labels":{"app":"search"}},
                {"secret_ref":"mail/relay","labels":{"app":"mail"}}]})";
        const auto reported = fixture.broker.asAgent(agent, "POST", u"/secrets/bulk"_s, found);
        QVERIFY2(reported.status / 100 == 2, reported.body.constData());
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::TablePage>(u"secrets"_s);
        const auto &table = page->panel().view().table()->table();
        QVERIFY(ConsoleFixture::waitFor([&] { return table.rowCount() == 3; }));
        typeInto(page, u"quickFilter"_s, u"vault SHOP"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return table.rowCount() == 2; }));
        typeInto(page, u"quickFilter"_s, u"vault app:search"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return table.rowCount() == 1; }));
        QCOMPARE(table.index(0, 0).data().toString(), u"shop/search"_s);
        // No secret has this label, so it is a name with its store.
        typeInto(page, u"quickFilter"_s, u"eu-1:mail/relay"_s);
        QTRY_VERIFY(table.rowCount() == 1 &&
                    table.index(0, 0).data().toString().endsWith(u"mail/relay"_s));
        typeInto(page, u"quickFilter"_s, u"app:nowhere"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return page->panel().shownState() == u"empty"_s; }));
    }

    void readRequestCanBeSubmittedFromSecretList()
    {
        ConsoleFixture fixture;
        const auto agent = fixture.broker.mintAgent();
        QCOMPARE(fixture.broker
                         .asAgent(agent, "POST", u"/secrets/bulk"_s,
                                  R"({"cluster_name":"eu-1","provider_type":"file",
                                      "items":[{"secret_ref":"shop/database"}]})")
                         .status /
                     100,
                 2);
        const auto make = [&](const QString &path, const QByteArray &body) {
            return fixture.broker.post(u"/api/v1/"_s + path, u"admin"_s, body)
                .object()["id"_L1]
                .toString();
        };
        const QString project = make(u"projects"_s, R"({"name":"shop"})");
        const QString live =
            make(u"environments"_s,
                 R"({"name":"live","type":"prod","project_id":")" + project.toUtf8() + "\"}");
        QCOMPARE(
            fixture.broker
                    .call("PUT", u"/api/v1/environments/%1/targets"_s.arg(live), u"admin"_s,
                          R"({"targets":[{"provider_type":"file","secret_ref_prefix":"shop/"}]})")
                    .status /
                100,
            2);
        fixture.signIn(u"developer"_s);
        auto *secrets = fixture.page<console::TablePage>(u"secrets"_s);
        chooseRow(secrets, u"shop/database"_s);
        QCOMPARE(test::selectedRowIn(secrets), u"shop, Production, database"_s);
        clickOn(secrets, u"read"_s);
        auto *dialog = fixture.dialog<console::SubmitRequestDialog>();
        dialog->findChildren<QRadioButton *>().at(1)->setChecked(true);
        ConsoleFixture::child<QPlainTextEdit>(dialog, u"justification"_s)->setPlainText(u"x"_s);
        clickOn(dialog, u"send"_s);
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return fixture.window().currentPage()->info().id == u"inbox"_s; }));
        QCOMPARE(fixture.broker.value("SELECT concat_ws(' ', type, target_provider_type, "
                                      "cluster_name, effective_ref) FROM access_requests"),
                 u"read file eu-1 shop/database"_s);
    }

    void aDiscoveryJobIsCreatedAndShown()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::ObjectPage>(u"jobs"_s);
        clickOn(page, u"discover"_s);
        auto *dialog = fixture.dialog<console::DiscoverDialog>();
        ConsoleFixture::child<QComboBox>(dialog, u"provider"_s)->setCurrentText(u"Vault"_s);
        clickOn(dialog, u"send"_s);
        waitUntilClosed(dialog);
        chooseRow(page, u"discover secrets"_s);
        QCOMPARE(fixture.broker.value("SELECT agent_scope->>'provider' FROM sync_jobs"),
                 u"vault"_s);
        const auto &table = page->panel().view().table()->table();
        auto *type = ConsoleFixture::child<QComboBox>(page, u"type"_s);
        type->setCurrentIndex(type->findData(u"read"_s));
        QVERIFY(ConsoleFixture::waitFor([&] { return table.rowCount() == 0; }));
    }

    void noticeShowsDiscoveryResult_data()
    {
        QTest::addColumn<QByteArray>("end");
        QTest::addColumn<QString>("notice");
        QTest::newRow("found") << QByteArray(R"({"status":"succeeded","note":"22 secrets found."})")
                               << u"22 secrets found."_s;
        QTest::newRow("failed") << QByteArray(R"({"status":"failed","error":"No cluster."})")
                                << u"Discovery failed: No cluster."_s;
    }

    void noticeShowsDiscoveryResult()
    {
        QFETCH(QByteArray, end);
        QFETCH(QString, notice);
        ConsoleFixture fixture;
        const auto agent = fixture.broker.mintAgent();
        QCOMPARE(fixture.broker
                         .asAgent(agent, "POST", u"/heartbeat"_s,
                                  R"({"stores":[{"provider_type":"file"}]})")
                         .status /
                     100,
                 2);
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::TablePage>(u"secrets"_s);
        test::chooseOption(page, u"&Discover secrets…"_s);
        auto *dialog = fixture.dialog<console::DiscoverDialog>();
        // No agent serves the first provider of the list.
        const auto *provider = ConsoleFixture::child<QComboBox>(dialog, u"provider"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return provider->currentData() == u"file"_s; }));
        clickOn(dialog, u"send"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return page->notice() == u"Searching…"_s; }));
        const QJsonObject job =
            fixture.broker.asAgent(agent, "POST", u"/jobs/claim"_s, "{}").object();
        const QString path = u"/jobs/%1/complete"_s.arg(job.value("id"_L1).toString());
        const test::Reply completed = fixture.broker.asAgent(agent, "POST", path, end);
        QVERIFY2(completed.status / 100 == 2, completed.body.constData());
        QVERIFY(ConsoleFixture::waitFor([&] { return page->notice() == notice; }));
    }
};

QTEST_MAIN(TestOperationPages)
#include "tst_operation_pages.moc"
