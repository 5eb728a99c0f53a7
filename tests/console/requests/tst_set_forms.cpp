// A set is submitted with one form and one call. SB_TEST_PICTURES=FOLDER saves screenshots.
#include "console/requests/inbox/inbox_page.h"
#include "console/requests/submit/change_several_dialog.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/detail_reader.h"
#include "tests/console/support/proxied_fixture.h"
#include "tests/console/support/sample_sets.h"
#include "tests/console/support/settle.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using console::InboxPage;
using test::awaitOffer;
using test::ConsoleFixture;
using test::expectText;
using test::SampleShop;

class TestSetForms : public QObject
{
    Q_OBJECT

    static InboxPage *inboxOf(ConsoleFixture &fixture, const QString &user)
    {
        fixture.signIn(user);
        auto *inbox = fixture.page<InboxPage>(u"inbox"_s);
        test::settle(fixture.session());
        return inbox;
    }

    static void press(QWidget *parent, const QString &name, const QString &text = {})
    {
        ConsoleFixture::click(awaitOffer(parent, name, text));
    }

    static void confirm(console::FormDialog *dialog, const QString &button)
    {
        const QPointer<QDialog> open = dialog;
        if (auto *text = dialog->findChild<QPlainTextEdit *>())
            text->setPlainText(u"OPS-1"_s);
        press(dialog, u"send"_s, button);
        test::waitUntilClosed(open);
    }

    static void chooseTogether(QWidget *dialog)
    {
        auto *together = ConsoleFixture::child<QCheckBox>(dialog, u"together"_s);
        QTRY_VERIFY(together->isVisible());
        together->click();
    }

    static console::SubmitRequestDialog *formFor(ConsoleFixture &fixture, InboxPage *inbox,
                                                 const QStringList &refs, api::RequestType type)
    {
        inbox->submit();
        auto *dialog = fixture.dialog<console::SubmitRequestDialog>();
        dialog->startWith({.type = type,
                           .justification = u"OPS-1"_s,
                           .targetProviderType = u"vault"_s,
                           .targetKeys = {u"PASSWORD"_s}});
        for (const QString &ref : refs) {
            test::typeInto(dialog, u"secret"_s, ref);
            test::typeInto(dialog, u"cluster"_s, u"eu-1"_s);
            test::clickOn(dialog, u"anotherSecret"_s);
        }
        if (type == api::RequestType::Patch)
            dialog->keys().rowOf(u"PASSWORD"_s).hold(bytesOf("k8Qz3mVw"), u"pasted"_s);
        return dialog;
    }

    /// Selects all secrets in their list, and opens the form for changing them.
    static console::ChangeSeveralDialog *changeAll(ConsoleFixture &fixture, int count)
    {
        fixture.signIn(u"developer"_s);
        auto *page = fixture.page<console::TablePage>(u"secrets"_s);
        test::settle(fixture.session());
        page->panel().view().selectAll();
        press(page, u"change"_s, u"&Change %1…"_s.arg(count));
        auto *dialog = fixture.dialog<console::ChangeSeveralDialog>();
        for (console::KeyValueEditor *keys : dialog->findChildren<console::KeyValueEditor *>())
            keys->rowOf(u"PASSWORD"_s).become(console::KeyRow::Kind::Random);
        return dialog;
    }

    static core::SecretBytes bytesOf(QByteArray text) { return core::SecretBytes::takeFrom(text); }

private Q_SLOTS:

    void cancelledSetCanBeResubmittedAsAWhole()
    {
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        const QStringList refs = shop.addSecrets(u"shop/prod/db-"_s, 2);
        shop.vault.write(refs[1], {u"PASSWORD"_s, u"OLD"_s});
        const QByteArray time =
            QDateTime::currentDateTimeUtc().addDays(1).toString(Qt::ISODate).toUtf8();
        const QByteArray later = R"({"not_before":")" + time + "\",";
        const QString first =
            shop.vault
                .submitSet({{refs[0], later + R"("key_values":{"PASSWORD":"k8Qz3mVw"}})"},
                            {refs[1], later + R"("key_values":{"OLD":{"remove":true}}})"}})
                .first();
        QCOMPARE(
            fixture.broker.post(u"/api/v1/requests/%1/cancel"_s.arg(first), u"developer"_s).status,
            200);
        InboxPage *inbox = inboxOf(fixture, u"developer"_s);
        awaitOffer(inbox, u"again"_s, u"Re&quest set again…"_s);
        inbox->showView(InboxPage::View::All);
        test::settle(fixture.session());
        inbox->open(first);
        press(inbox, u"again"_s, u"Re&quest set again…"_s);
        auto *dialog = fixture.dialog<console::ChangeSeveralDialog>();
        expectText(dialog, u"Not before"_s);
        dialog->findChild<console::KeyValueEditor *>()
            ->rowOf(u"PASSWORD"_s)
            .hold(bytesOf("r7Tn2pXc"), u"pasted"_s);
        confirm(dialog, u"Request 2 &changes"_s);
        const QByteArray renewed = "access_requests WHERE set_size = 2 AND status = 'pending'";
        QCOMPARE(fixture.broker.count(renewed + " AND not_before = '" + time + '\''), 2);
        QCOMPARE(fixture.broker.count(renewed + " AND removed_keys::text LIKE '%OLD%'"), 1);
    }

    void invalidSetIsNotSilentlySplitIntoSeparateRequests()
    {
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        auto *dialog = formFor(fixture, inboxOf(fixture, u"developer"_s),
                               shop.addSecrets(u"shop/prod/db-"_s, 2), api::RequestType::Patch);
        chooseTogether(dialog);
        dialog->keys().setAsked(
            {{u"PASSWORD"_s, QJsonObject{{u"email"_s, u"carla@example.org"_s}}}});
        press(dialog, u"send"_s);
        QVERIFY2(dialog->problem().contains(u"can't be decided together"_s),
                 qPrintable(dialog->problem()));
        QCOMPARE(fixture.broker.count("access_requests"), 0);
    }

    void draftRemembersDecideTogetherOption()
    {
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        const QStringList refs = shop.addSecrets(u"shop/prod/db-"_s, 2);
        InboxPage *inbox = inboxOf(fixture, u"developer"_s);
        inbox->submit();
        QPointer<QDialog> dialog = fixture.dialog<console::SubmitRequestDialog>();
        for (const QString &ref : refs) {
            test::typeInto(dialog, u"secret"_s, ref);
            test::clickOn(dialog, u"anotherSecret"_s);
        }
        chooseTogether(dialog);
        dialog->reject();
        QTRY_VERIFY(!dialog);
        inbox->submit();
        dialog = fixture.dialog<console::SubmitRequestDialog>();
        QVERIFY(ConsoleFixture::child<QCheckBox>(dialog, u"together"_s)->isChecked());
    }

    void requestFormCanSubmitSeveralSecretsAsOneSet_data()
    {
        QTest::addColumn<bool>("isChange");
        QTest::newRow("changes") << true;
        QTest::newRow("reads") << false;
    }

    void requestFormCanSubmitSeveralSecretsAsOneSet()
    {
        QFETCH(const bool, isChange);
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        const QStringList refs = shop.addSecrets(u"shop/prod/db-"_s, 2);
        auto *dialog = formFor(fixture, inboxOf(fixture, u"developer"_s), refs,
                               isChange ? api::RequestType::Patch : api::RequestType::Read);
        chooseTogether(dialog);
        confirm(dialog, {});
        QCOMPARE(fixture.broker.count("access_requests WHERE set_size = 2 AND status = 'pending'"),
                 2);
    }

    void refusalIsShownAtItsMemberAndCreatesNothing()
    {
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        const QStringList refs = shop.addSecrets(u"shop/prod/db-"_s, 2);
        auto *dialog =
            formFor(fixture, inboxOf(fixture, u"developer"_s),
                    refs + QStringList{u"../up"_s, u"shop/staging/db"_s}, api::RequestType::Patch);
        chooseTogether(dialog);
        for (const QString &ref : {u"../up"_s, u"shop/staging/db"_s}) {
            press(dialog, u"send"_s);
            expectText(dialog, u"Nothing was submitted. "_s + ref);
            const auto *result = ConsoleFixture::child<QLabel>(dialog, u"result-"_s + ref);
            QVERIFY(result->isVisible() && dialog->problem().endsWith(result->text()));
            QCOMPARE(fixture.broker.count("access_requests"), 0);
            test::savePicture(dialog, u"set-refused"_s);
            ConsoleFixture::child<QToolButton>(dialog, u"remove-"_s + ref)->click();
        }
        dialog->findChild<QPlainTextEdit *>()->clear();
        press(dialog, u"send"_s);
        QTRY_VERIFY(ConsoleFixture::child<QLabel>(dialog, u"fault-justification"_s)->isVisible());
        confirm(dialog, u"Request 2 &changes"_s);
        QCOMPARE(fixture.broker.count("access_requests WHERE set_size = 2 AND status = 'pending'"),
                 2);
    }

    void selectedSecretsFormASetWithoutACallPerMember()
    {
        test::ProxiedFixture fixture;
        SampleShop shop(fixture.broker);
        shop.addSecrets(u"shop/prod/db-"_s, 12);
        auto *dialog = changeAll(fixture, 12);
        expectText(dialog, u"Nothing will be written until all 12 changes are approved."_s);
        expectText(dialog, u"For all 12: Production."_s);
        test::savePicture(dialog, u"change-12"_s);
        confirm(dialog, u"Request 12 &changes"_s);
        QCOMPARE(fixture.broker.count("access_requests WHERE set_size = 12"), 12);
        QCOMPARE(fixture.proxy.requests("POST /api/v1/requests").size(), 0U);
        QVERIFY(fixture.proxy.requests("POST /api/v1/request-sets").size() < 6);
    }

    void retryAfterLostResponseCreatesNoSecondSet()
    {
        test::ProxiedFixture fixture;
        SampleShop shop(fixture.broker);
        auto *dialog = formFor(fixture, inboxOf(fixture, u"developer"_s),
                               shop.addSecrets(u"shop/prod/db-"_s, 2), api::RequestType::Read);
        chooseTogether(dialog);
        fixture.proxy.spoil("POST /api/v1/request-sets", {.status = 500});
        press(dialog, u"send"_s);
        QTRY_VERIFY(!dialog->problem().isEmpty());
        QVERIFY(!dialog->problem().contains(u"Nothing was submitted"_s));
        QCOMPARE(fixture.broker.count("access_requests"), 2);
        fixture.proxy.spoilNothing();
        confirm(dialog, {});
        QCOMPARE(fixture.broker.count("access_requests"), 2);
    }

    void formExplainsWhySecretsCannotBeDecidedTogether()
    {
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        shop.addSecrets(u"shop/prod/db-"_s, 2);
        shop.addSecrets(u"shop/staging/db-"_s, 1);
        auto *dialog = changeAll(fixture, 3);
        QVERIFY(!ConsoleFixture::child<QCheckBox>(dialog, u"together"_s)->isVisible());
        expectText(dialog, u"because they are in different environments"_s);
        test::savePicture(dialog, u"no-set"_s);
        const auto *odd = ConsoleFixture::child<QWidget>(dialog, u"secret-shop/staging/db-0"_s);
        odd->findChild<QCheckBox *>(u"tick"_s)->click();
        expectText(dialog, u"Nothing will be written until all 2 changes are approved."_s);
        chooseTogether(dialog);
        confirm(dialog, u"Request 2 &changes"_s);
        QCOMPARE(fixture.broker.count("access_requests WHERE set_id IS NULL"), 2);
    }

    void goingBackFromValueCheckFocusesTheValue()
    {
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        shop.addSecrets(u"shop/prod/db-"_s, 2);
        auto *dialog = changeAll(fixture, 2);
        console::KeyRow &row =
            dialog->findChildren<console::KeyValueEditor *>().back()->rowOf(u"PASSWORD"_s);
        row.hold(bytesOf("changeme"), u"pasted"_s);
        press(dialog, u"send"_s);
        auto *question = fixture.dialog<QDialog>(u"valueQuestion"_s);
        expectText(question, u"shop/prod/db-1, PASSWORD"_s);
        question->reject();
        QTRY_VERIFY(row.isAncestorOf(dialog->focusWidget()));
    }

    void correctionWarnsThatLinksStopWorking()
    {
        ConsoleFixture fixture;
        inboxOf(fixture, u"developer"_s)->submit();
        auto *dialog = fixture.dialog<console::SubmitRequestDialog>();
        api::AccessRequest earlier{.type = api::RequestType::Patch,
                                   .targetProviderType = u"vault"_s,
                                   .targetSecretRef = u"shop/pay"_s,
                                   .targetKeys = {u"API_KEY"_s}};
        earlier.askedValues = {{.keyName = u"API_KEY"_s}};
        earlier.mayCorrect = true;
        dialog->startWith(earlier);
        expectText(dialog, u"Any links you have sent will stop working"_s);
        test::savePicture(dialog, u"correction-with-link"_s);
    }
};

QTEST_MAIN(TestSetForms)
#include "tst_set_forms.moc"
