// The page of the coverage, and what dialogs say about paths and effects before they save.
#include "console/forms/change_preview.h"
#include "console/login/reauthentication_dialog.h"
#include "console/pages/records.h"
#include "console/policies/rule_list.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/chip_clicks.h"
#include "tests/console/support/detail_reader.h"
#include "tests/console/support/played_vault.h"
#include "tests/console/support/rule_clicks.h"
#include "tests/console/support/scripted_broker.h"
#include "tests/console/support/settle.h"

#include <QAbstractItemView>
#include <QFileDialog>
#include <QMessageBox>
#include <QSpinBox>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::clickOn;
using test::ConsoleFixture;

namespace {

/// `shop/prod/` has two secrets and needs two approvals. `crm/prod/` has two and no rule.
struct CoveredShop : ConsoleFixture
{
    explicit CoveredShop(const std::function<void(config::ServerConfig &)> &adjust = {})
        : ConsoleFixture(adjust)
    {
        for (const QString &ref :
             {u"shop/prod/db"_s, u"shop/prod/pay"_s, u"crm/prod/db"_s, u"crm/prod/mail"_s})
            vault.write(ref, {u"KEY"_s});
        vault.discover();
        workflow = make(u"/api/v1/workflows"_s, R"({"name":"careful","min_approvers":2})");
        make(u"/api/v1/policies"_s, R"({"name":"shop","priority":500,"workflow_id":")" +
                                        workflow.toUtf8() +
                                        R"(","selector":{"secret_ref_prefix":"shop/prod/"}})");
    }

    QString make(const QString &path, const QByteArray &body)
    {
        const test::Reply reply = broker.post(path, u"admin"_s, body);
        if (reply.status != 201)
            qFatal("%s", reply.body.constData());
        return reply.object().value(u"id").toString();
    }

    void addPolicy(const QByteArray &name, const QString &workflowId, const QByteArray &selector)
    {
        make(u"/api/v1/policies"_s, R"({"priority":900,"name":")" + name + R"(","workflow_id":")" +
                                        workflowId.toUtf8() + R"(","selector":)" + selector + '}');
    }

    console::FormDialog *openFor(const QString &pageId, const QString &row, const QString &button)
    {
        auto *list = page<console::ObjectPage>(pageId);
        test::chooseRow(list, row);
        test::press(list, button);
        auto *form = dialog<console::FormDialog>();
        test::settle(session());
        return form;
    }

    console::FormDialog *newPolicy(console::NameDirectory &names)
    {
        QDialog *form = console::editPolicy(
            session(), names, {.name = u"crm"_s, .workflowId = QUuid(workflow)}, &window());
        form->setAttribute(Qt::WA_DeleteOnClose);
        form->open();
        return static_cast<console::FormDialog *>(form);
    }

    test::PlayedVault vault{broker};
    QString workflow;
};

void acceptCorrection(QWidget *dialog)
{
    ConsoleFixture::click(
        dialog->findChild<console::ChangePreview *>()->findChild<QPushButton *>());
}

} // namespace

class TestCoveragePage : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void auditorCanViewAndExportCoverage()
    {
        CoveredShop shop;
        shop.make(u"/api/v1/policies"_s,
                  R"({"name":"crm","workflow_id":")" + shop.workflow.toUtf8() +
                      R"(","selector":{"secret_ref_prefix":"kv/crm/prod/"}})");
        shop.broker.addUser(u"ida"_s, {u"auditor"_s});
        shop.signIn(u"ida"_s);
        auto *page = shop.page<console::ObjectPage>(u"coverage"_s);
        test::chooseRow(page, u"shop/prod/"_s);
        QVERIFY(test::sectionIn(page, u"needs"_s).contains(u"A change needs 2 approvers"_s));
        QVERIFY(ConsoleFixture::child<console::Banner>(page, u"gaps"_s)
                    ->text()
                    .contains(u"kv/crm/prod/"_s));
        QVERIFY(!page->findChild<QPushButton *>(u"protectFolder"_s));

        const QTemporaryDir folder;
        QFile file(folder.filePath(u"coverage.csv"_s));
        clickOn(page, u"exportCoverage"_s);
        auto *asking = page->findChild<QFileDialog *>();
        Q_EMIT asking->fileSelected(file.fileName());
        asking->reject();
        QTRY_COMPARE(page->notice(), u"Coverage exported."_s);
        QVERIFY(file.open(QIODevice::ReadOnly));
        QCOMPARE(file.readAll(), shop.broker.get(u"/api/v1/coverage?csv=true"_s, u"ida"_s).body);
    }

    void coverageIsLabeledDefaultIfReadsOrChangesUseDefaultRule()
    {
        const api::Requirement own{.workflowId = QUuid::createUuid(), .policy = u"own"_s};
        const api::Requirement usual{.workflowId = QUuid::createUuid(), .policy = u"all"_s};
        const auto cover = [](const api::Requirement &change, const api::Requirement &read) {
            api::CoverageRow row;
            row.rules = {.change = change, .read = read};
            return console::coverText(console::coverOf(row, {u"all"_s}));
        };
        QCOMPARE(cover(own, usual), u"Default rule"_s);
        QCOMPARE(cover(usual, own), u"Default rule"_s);
        QCOMPARE(cover(own, own), u"Own rule"_s);
        QCOMPARE(cover(own, {}), u"Own rule"_s);
        QCOMPARE(cover({}, {}), u"Refused"_s);
    }

    void mistypedPathBlocksSaveEvenBeforePreviewLoads()
    {
        CoveredShop shop;
        shop.signIn(u"admin"_s);
        console::NameDirectory names(shop.session());
        const std::pair<QString, QString> mistakes[] = {
            {u"kv/crm/prod/"_s, {}},    {u"kv/data/crm/prod/"_s, {}}, {u"CRM/Prod/"_s, {}},
            {u"crm/prid/"_s, {}},       {u"crm/prd/"_s, {}},          {u"crm/pord/"_s, {}},
            {u"/crm/prod/"_s, {}},      {u"crm/prod/*"_s, {}},        {u"eu-1:crm/prod/"_s, {}},
            {u"crm/prod/"_s, u"eu-2"_s}};
        for (const auto &[path, store] : mistakes) {
            const QPointer<console::FormDialog> form = shop.newPolicy(names);
            test::setCondition(form, u"secret_ref_prefix"_s, path);
            if (!store.isEmpty())
                test::setCondition(form, u"cluster_name"_s, store);
            ConsoleFixture::child<QPushButton>(form, u"send"_s)->click();
            const QString previewText = ConsoleFixture::awaitPreview(form);
            QVERIFY2(previewText.startsWith(u"Covers no"_s),
                     qPrintable(path + u": "_s + previewText));
            QVERIFY2(!form->problem().isEmpty(), qPrintable(path));
            test::settle(shop.session());
            QCOMPARE(shop.broker.count("policy_rules WHERE name = 'crm'"), 0);
            delete form;
        }
    }

    void pathThatCanNeverMatchIsRefusedUntilCorrected()
    {
        CoveredShop shop;
        shop.make(u"/api/v1/environments"_s,
                  R"({"name":"prod","type":"prod","project_id":")" +
                      shop.make(u"/api/v1/projects"_s, R"({"name":"crm"})").toUtf8() + "\"}");
        shop.signIn(u"admin"_s);
        auto *projects = shop.page<console::ObjectPage>(u"projects"_s);
        test::chooseRow(projects, u"crm"_s);
        test::press(projects, u"editTargets"_s);
        const QPointer<console::FormDialog> form = shop.dialog<console::FormDialog>();
        QTRY_VERIFY(ConsoleFixture::child<QLineEdit>(form, u"path"_s)->isEnabled());
        auto *provider = ConsoleFixture::child<QComboBox>(form, u"provider"_s);
        provider->setCurrentIndex(provider->findData(u"vault"_s));
        test::typeInto(form, u"path"_s, u"kv/crm/prod/"_s);
        for (int press = 0; press < 2; ++press) {
            clickOn(form, u"send"_s);
            QVERIFY2(form->problem().contains(u"can never match"_s), qPrintable(form->problem()));
        }
        acceptCorrection(form);
        QCOMPARE(ConsoleFixture::child<QLineEdit>(form, u"path"_s)->text(), u"crm/prod/"_s);
        QVERIFY(ConsoleFixture::awaitPreview(form).startsWith(u"Covers 2 secrets"_s));
        clickOn(form, u"send"_s);
        test::waitUntilClosed(form.data());
    }

    void grantFormSuggestsFixForMistypedPath()
    {
        CoveredShop shop;
        shop.signIn(u"admin"_s);
        console::NameDirectory names(shop.session());
        const QUuid role(shop.broker.value("SELECT id FROM roles WHERE name = 'approver'"));
        const std::unique_ptr<QDialog> form(console::grantRole(
            shop.session(), names, {shop.broker.idOf(u"developer"_s), u"developer@example.org"_s},
            {role, u"approver"_s}, nullptr, {{u"secret_ref_prefix"_s, u"crm/prid/"_s}}));
        form->show();
        QVERIFY(ConsoleFixture::awaitPreview(form.get()).contains(u"Did you mean"_s));
        acceptCorrection(form.get());
        ConsoleFixture::awaitPreview(form.get());
        QVERIFY(ConsoleFixture::child<console::Banner>(form.get(), u"preview"_s)
                    ->details()
                    .contains(u"Covers 2 secrets"_s));
    }

    void weakeningIsPreviewedBeforeSaving()
    {
        CoveredShop shop;
        shop.signIn(u"admin"_s);
        const auto warns = [](console::FormDialog *form) {
            const QString previewText = ConsoleFixture::awaitPreview(form);
            const QString all = previewText + test::cardIn(form);
            delete form;
            return previewText.contains(u"weaker"_s, Qt::CaseInsensitive) &&
                   all.contains(u"shop/prod/"_s);
        };
        QVERIFY(warns(shop.openFor(u"policies"_s, u"careful"_s, u"disablePolicy"_s)));
        QVERIFY(warns(shop.openFor(u"policies"_s, u"careful"_s, u"deletePolicy"_s)));
        console::FormDialog *form = shop.openFor(u"policies"_s, u"careful"_s, u"editPolicy"_s);
        test::setCondition(form, u"secret_ref_prefix"_s, u"shop/prd/"_s);
        QVERIFY(warns(form));
        form = shop.openFor(u"policies"_s, u"careful"_s, u"editPolicy"_s);
        ConsoleFixture::child<QSpinBox>(form, u"min_approvers"_s)->setValue(1);
        QVERIFY(warns(form));
        QCOMPARE(shop.broker.count("policy_rules WHERE name = 'shop' AND enabled"), 1);
    }

    void savingAfterFailedDryRunNeedsConfirmationAndShowsEffect_data()
    {
        QTest::addColumn<QString>("page");
        QTest::addColumn<QString>("button");
        QTest::newRow("question") << u"policies"_s << u"disablePolicy"_s;
        QTest::newRow("deletion") << u"policies"_s << u"deletePolicy"_s;
        QTest::newRow("form") << u"policies"_s << u"editPolicy"_s;
    }

    void savingAfterFailedDryRunNeedsConfirmationAndShowsEffect()
    {
        QFETCH(QString, page);
        QFETCH(QString, button);
        CoveredShop shop;
        test::SpoilingProxy proxy(QUrl(shop.broker.application->url()));
        shop.store().setLastUsedId(
            shop.store().save({.name = u"By proxy"_s, .server = proxy.server.url()}).id);
        shop.signIn(u"admin"_s);
        proxy.spoil("POST /api/v1/dry-run", {.status = 500});
        const QPointer<console::FormDialog> form = shop.openFor(page, u"careful"_s, button);
        if (auto *approvals = form->findChild<QSpinBox *>(u"min_approvers"_s))
            approvals->setValue(1);
        else if (form->findChild<QLineEdit *>(u"name"_s))
            test::typeInto(form, u"name"_s, u"shop"_s);
        for (int press = 0; press < 2; ++press) {
            clickOn(form, u"send"_s);
            QTRY_VERIFY(form && form->problem().startsWith(u"Not saved yet"_s));
        }
        QVERIFY(ConsoleFixture::awaitPreview(form).contains(u"Could not determine the effect"_s));
        test::settle(shop.session());
        QVERIFY(proxy.requests("PUT ").empty() && proxy.requests("DELETE ").empty());
        QCOMPARE(proxy.requests("POST /api/v1/dry-run").at(0).header("prefer"),
                 "lint-once, no-findings, update-protections"_ba);

        ConsoleFixture::click(
            ConsoleFixture::child<console::Banner>(form, u"problem"_s)->findChild<QPushButton *>());
        const QString message = shop.dialog<QMessageBox>(u"effectOfChange"_s)->text();
        QVERIFY2(message.contains(u"2 secrets get WEAKER"_s), qPrintable(message));
    }

    void onlyOneDryRunIsInFlightAtATime()
    {
        CoveredShop shop;
        shop.signIn(u"admin"_s);
        console::ChangePreview preview(shop.session(), nullptr);
        std::vector<client::ResponseCallback<console::PreviewResult>> asked;
        for (const int input : {1, 2, 3}) {
            preview.follow(
                QJsonArray{input},
                [&asked](QObject *, const client::ResponseCallback<console::PreviewResult> &done) {
                    asked.push_back(done);
                });
            preview.hurry();
        }
        QCOMPARE(asked.size(), 1U);
        std::exchange(asked[0], {})(console::PreviewResult{.lines = {u"first"_s}});
        QVERIFY(preview.isPending() && preview.text().isEmpty());
        QCOMPARE(asked.size(), 2U);
        asked[1](console::PreviewResult{.lines = {u"last"_s}});
        QVERIFY(!preview.isPending());
        QCOMPARE(preview.text(), u"last"_s);
    }

    void effectIsShownBeforeFreshLoginPrompt()
    {
        CoveredShop shop([](config::ServerConfig &config) {
            config.adminFreshLogin = std::chrono::minutes(15);
        });
        shop.signIn(u"admin"_s);
        shop.broker.sql("UPDATE sessions SET proven_at = proven_at - interval '20 minutes'");
        const QPointer<console::FormDialog> form =
            shop.openFor(u"policies"_s, u"careful"_s, u"disablePolicy"_s);
        QVERIFY(ConsoleFixture::awaitPreview(form).contains(u"WEAKER"_s));
        clickOn(form, u"send"_s);
        auto *fresh = shop.dialog<console::ReauthenticationDialog>();
        auto *password = ConsoleFixture::child<QLineEdit>(fresh, u"password"_s);
        QTRY_COMPARE(fresh->focusWidget(), password);
        password->setText(QString::fromLatin1(test::BrokerFixture::password));
        QCOMPARE(shop.broker.count("policy_rules WHERE name = 'shop' AND enabled"), 1);
        clickOn(fresh, u"send"_s);
        test::waitUntilClosed(form.data());
        QCOMPARE(shop.broker.count("policy_rules WHERE name = 'shop' AND enabled"), 0);
    }

    void previewWarnsIfStoreRenameOrMountChangeWeakensRules()
    {
        CoveredShop shop;
        const QString lax =
            shop.make(u"/api/v1/workflows"_s, R"({"name":"lax","min_approvers":1})");
        shop.addPolicy("by name", lax, R"({"cluster_name":"lab"})");
        shop.addPolicy("by mount", lax, R"({"provider_type":"vault","kv_mount":"scratch"})");
        shop.vault.reportMount(u"scratch"_s);
        shop.signIn(u"admin"_s);
        console::FormDialog *form = shop.openFor(u"stores"_s, u"eu-1"_s, u"renameStore"_s);
        test::typeInto(form, u"name"_s, u"lab"_s);
        QString previewText = ConsoleFixture::awaitPreview(form);
        QVERIFY2(previewText.contains(u"WEAKER"_s), qPrintable(previewText));
        delete form;
        previewText =
            ConsoleFixture::awaitPreview(shop.openFor(u"stores"_s, u"eu-1"_s, u"confirmMount"_s));
        QVERIFY2(previewText.contains(u"WEAKER"_s), qPrintable(previewText));
        QCOMPARE(shop.broker.count("stores WHERE name = 'eu-1' AND default_mount = 'kv'"), 1);
    }

    void previewWarnsIfEnvironmentTypeChangeWeakensRules()
    {
        CoveredShop shop;
        const QString id =
            shop.make(u"/api/v1/environments"_s,
                      R"({"name":"live","type":"prod","project_id":")" +
                          shop.make(u"/api/v1/projects"_s, R"({"name":"crm"})").toUtf8() + "\"}");
        const test::Reply claimed = shop.broker.call(
            "PUT", u"/api/v1/environments/%1/targets"_s.arg(id), u"admin"_s,
            R"({"targets":[{"provider_type":"vault","secret_ref_prefix":"crm/prod/"}]})");
        QCOMPARE(claimed.status / 100, 2);
        shop.addPolicy("production", shop.workflow, R"({"environment_type":"prod"})");
        shop.signIn(u"admin"_s);
        const std::unique_ptr<QDialog> form(
            console::editStage(shop.session(), {.name = u"crm"_s}, {.id = QUuid(id)}));
        form->show();
        test::settle(shop.session());
        auto *type = ConsoleFixture::child<QComboBox>(form.get(), u"type"_s);
        QTRY_VERIFY(type->isEnabled() && type->currentText() == u"Production"_s);
        type->setCurrentIndex((type->currentIndex() + 1) % type->count());
        const QString previewText = ConsoleFixture::awaitPreview(form.get());
        QVERIFY2(previewText.contains(u"2 secrets get WEAKER"_s), qPrintable(previewText));
    }

    void groupGrantFormSuggestsFixForMistypedPath()
    {
        CoveredShop shop;
        shop.signIn(u"admin"_s);
        console::NameDirectory names(shop.session());
        const std::unique_ptr<QDialog> form(console::grantGroupRole(shop.session(), names));
        form->show();
        test::typeInto(form.get(), u"group_name"_s, u"leads"_s);
        auto *role = ConsoleFixture::child<QComboBox>(form.get(), u"role_id"_s);
        QTRY_VERIFY(role->findText(u"approver"_s) >= 0);
        role->setCurrentIndex(role->findText(u"approver"_s));
        test::boundIn(form.get(), u"secret_ref_prefix"_s)->setEditText(u"crm/prid/"_s);
        QVERIFY(ConsoleFixture::awaitPreview(form.get()).contains(u"Did you mean"_s));
        acceptCorrection(form.get());
        ConsoleFixture::awaitPreview(form.get());
        QVERIFY(ConsoleFixture::child<console::Banner>(form.get(), u"preview"_s)
                    ->details()
                    .contains(u"Covers 2 secrets"_s));
    }

    void choosingEverythingAsFolderPreviewsWholeStoreProtection()
    {
        CoveredShop shop;
        shop.signIn(u"admin"_s);
        const std::unique_ptr<QDialog> form(console::protectFolder(shop.session(), {}));
        form->show();
        auto *folder = ConsoleFixture::child<QComboBox>(form.get(), u"folder"_s);
        const auto offered = [folder] {
            return folder->findText(u"(everything)"_s, Qt::MatchContains);
        };
        QTRY_VERIFY(offered() >= 0);
        folder->setCurrentIndex(offered());
        test::addChip(form.get(), u"approver@example.org"_s);
        const QString previewText = ConsoleFixture::awaitPreview(form.get());
        QVERIFY2(previewText.contains(u"in eu-1: need 1 approval from"_s), qPrintable(previewText));
        QVERIFY(form->findChild<console::ChangePreview *>()->details().contains(u"to every mount"));
    }

    void folderProtectedWithoutApproversUsesProductionRule()
    {
        CoveredShop shop;
        shop.addPolicy("production", shop.workflow, R"({"environment_type":"prod"})");
        shop.signIn(u"admin"_s);
        const std::unique_ptr<QDialog> form(console::protectFolder(shop.session(), u"crm/prod/"_s));
        form->show();
        QCOMPARE(ConsoleFixture::awaitPreview(form.get()),
                 u"If you add no approvers, the folder will use the rule “production”. Changes and "
                 u"reads in crm/prod/ need 2 approvers."_s);
        clickOn(form.get(), u"send"_s);
        test::waitUntilClosed(form.get());
        QCOMPARE(shop.broker.count("environments WHERE type = 'prod'"), 1);
        QCOMPARE(shop.broker.count("protections"), 0);
    }

    void protectedFolderIsSummarizedAndDeletingRuleRemovesItsRole()
    {
        CoveredShop shop;
        shop.broker.sql(
            "UPDATE users SET display_name = 'Ben Okafor' WHERE email = 'approver@example.org';"
            "UPDATE workflow_definitions SET allow_self_approval = true");
        shop.signIn(u"admin"_s);
        const std::unique_ptr<QDialog> form(console::protectFolder(shop.session(), {}));
        form->show();
        test::settle(shop.session());
        auto *folder = ConsoleFixture::child<QComboBox>(form.get(), u"folder"_s);
        QTest::keyClicks(folder, u"rm/p"_s);
        QAbstractItemView *offers = folder->completer()->popup();
        QVERIFY(offers->isVisible());
        QTest::keyClick(offers, Qt::Key_Down);
        QTest::keyClick(offers, Qt::Key_Return);
        QCOMPARE(folder->currentText(), u"crm/prod/"_s);
        // Without an identity provider, there are no groups.
        test::typeInto(form.get(), u"approvers"_s, u"security"_s);
        QCOMPARE(
            form->findChild<console::ChipField *>()->findChild<QCompleter *>()->model()->rowCount(),
            0);
        test::addChip(form.get(), u"okafor"_s);
        QCOMPARE(ConsoleFixture::awaitPreview(form.get()),
                 u"Changes and reads in crm/prod/ need 1 approval from crm/prod approvers (Ben "
                 u"Okafor).\n• The workflow lets approvers approve their own requests."_s);
        clickOn(form.get(), u"send"_s);
        test::waitUntilClosed(form.get());

        auto *removal = shop.openFor(u"policies"_s, u"crm/prod"_s, u"deletePolicy"_s);
        QVERIFY(ConsoleFixture::awaitPreview(removal).contains(u"2 secrets get WEAKER"));
        test::typeInto(removal, u"name"_s, u"crm/prod"_s);
        clickOn(removal, u"send"_s);
        test::waitUntilClosed(removal);
        QCOMPARE(shop.broker.count("roles WHERE name ~ '^crm'"), 0);
    }

    void previewOfEmptyFolderWarnsAboutChangedMount()
    {
        CoveredShop shop;
        shop.broker.sql("UPDATE stores SET default_mount = 'wrong'");
        shop.signIn(u"admin"_s);
        const std::unique_ptr<QDialog> form(console::protectFolder(shop.session(), u"hr/"_s));
        form->show();
        test::addChip(form.get(), u"approver@example.org"_s);
        QTRY_VERIFY(ConsoleFixture::awaitPreview(form.get())
                        .contains(u"Check store “eu-1” first. Its agents now report"));
    }

    void secretsPageNotesWhenOutsideChangesAreNotDetected()
    {
        CoveredShop shop;
        shop.signIn(u"admin"_s);
        auto *page = shop.page<console::TablePage>(u"secrets"_s);
        QTRY_VERIFY(test::sectionIn(page, u"history"_s).contains(u"are not detected"));
        page->heading().tabs().setCurrentIndex(2);
        QTRY_VERIFY(ConsoleFixture::child<console::Banner>(page, u"listNote"_s)
                        ->text()
                        .contains(u"are not detected"));
    }

    void protectFormPreselectsProductionFromFolderName()
    {
        CoveredShop shop;
        shop.signIn(u"admin"_s);
        const std::unique_ptr<QDialog> form(
            console::protectFolder(shop.session(), u"shop/prod/"_s));
        form->show();
        auto *production = ConsoleFixture::child<QCheckBox>(form.get(), u"production"_s);
        auto *folder = ConsoleFixture::child<QComboBox>(form.get(), u"folder"_s);
        QVERIFY(production->isChecked());
        for (const QString &name : {u"shop/non-prod/"_s, u"shop/products/"_s, u"shop/prod/"_s}) {
            folder->setEditText(name);
            QCOMPARE(production->isChecked(), name == "shop/prod/"_L1);
        }
        test::addChip(form.get(), u"approver@"_s);
        QCOMPARE(test::chipsIn(form.get()), u"approver@example.org"_s);
        // The folder needs two approvals so far.
        QVERIFY(ConsoleFixture::awaitPreview(form.get()).contains(u"WEAKER"_s));
        QCOMPARE(ConsoleFixture::child<QPushButton>(form.get(), u"send"_s)->text(),
                 u"&Protect anyway"_s);
        ConsoleFixture::click(production);
        folder->setEditText(u"crm/prod/"_s);
        QVERIFY(!production->isChecked());
    }

    void previewWarningMustBeShownBeforeSaving()
    {
        CoveredShop shop;
        shop.signIn(u"admin"_s);
        const auto before = shop.broker.count("policy_rules");
        const std::unique_ptr<QDialog> form(
            console::protectFolder(shop.session(), u"eu-1:crm/prod/"_s));
        form->show();
        test::addChip(form.get(), u"approver@example.org"_s);
        ConsoleFixture::child<QSpinBox>(form.get(), u"approvals"_s)->setValue(5);
        auto *send = ConsoleFixture::child<QPushButton>(form.get(), u"send"_s);
        send->click();
        const QString previewText = ConsoleFixture::awaitPreview(form.get());
        QVERIFY2(previewText.contains(u"Requests need 5 approvals"_s), qPrintable(previewText));
        QCOMPARE(send->text(), u"&Protect folder"_s);
        test::settle(shop.session());
        QCOMPARE(shop.broker.count("policy_rules"), before);
        ConsoleFixture::click(send);
        test::waitUntilClosed(form.get());
        QCOMPARE(shop.broker.count("policy_rules"), before + 1);
    }
};

QTEST_MAIN(TestCoveragePage)
#include "tst_coverage_page.moc"
