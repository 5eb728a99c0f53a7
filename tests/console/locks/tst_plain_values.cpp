// On a machine with a lock file, the server does not choose where a plain value goes, and no text
// of a requester hides what the user signs. SB_TEST_PICTURES names a folder for pictures.
#include "console/forms/confirm_dialog.h"
#include "console/inventory/secret_content.h"
#include "console/requests/decide/decision_dialog.h"
#include "console/requests/inbox/asked_value_banners.h"
#include "console/requests/submit/asked_value_dialogs.h"
#include "console/requests/submit/change_several_dialog.h"
#include "console/requests/view/request_view.h"
#include "shared/lock/order_request.h"
#include "tests/console/locks/dialog_parts.h"
#include "tests/console/locks/locked_fixture.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/own_session.h"
#include "tests/console/support/settle.h"

#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using console::ConfirmDialog;
using console::SubmitRequestDialog;
using test::bannerIn;
using test::checkLayout;
using test::LockedFixture;

namespace {

const QByteArray plainCall = "POST /api/v1/requests\n";
const QByteArray previewCall = "POST /api/v1/requests/preview";
/// Its “о” is Cyrillic.
const QString lookalike = u"pr\u043ed/db"_s;

QString textsIn(QWidget *dialog)
{
    QString texts;
    for (const QLabel *label : dialog->findChildren<QLabel *>())
        texts += label->text() + u'\n';
    for (const auto *note : dialog->findChildren<console::Banner *>())
        texts += note->text() + u'\n';
    return texts;
}

} // namespace

class TestPlainValues : public QObject
{
    Q_OBJECT

    LockedFixture &fixture() { return *m_fixture; }

    void enterAndSend(QWidget *form, const QByteArray &value)
    {
        LockedFixture::enterValue(form, value);
        LockedFixture::pressSend(form);
        test::settle(fixture().session());
    }

    /// Returns the form with this path, which the user has typed.
    SubmitRequestDialog *formWithTyped(const QString &path)
    {
        SubmitRequestDialog *form = fixture().openForm(u"prod/first"_s);
        auto *field = LockedFixture::child<QLineEdit>(form, u"secret"_s);
        field->clear();
        QTest::keyClicks(field, path);
        LockedFixture::waitFor([&] { return fixture().calls("GET /api/v1/secrets?") > 0; });
        test::settle(fixture().session());
        return form;
    }

    /// Returns an empty form. The server knows an open secret `db`, and answers searches late.
    SubmitRequestDialog *formWithLateSearch()
    {
        const test::Reply reported = fixture().broker.asAgent(
            fixture().broker.mintAgentFor(u"vault"_s, u"eu"_s), "POST", u"/secrets/bulk"_s,
            R"({"cluster_name":"eu","provider_type":"vault","provider_config":{"kvMount":"kv"},
                "items":[{"secret_ref":"db"}]})");
        if (reported.status / 100 != 2)
            qFatal("%s", reported.body.constData());
        fixture().proxy.delay("GET /api/v1/secrets?", std::chrono::milliseconds(300));
        SubmitRequestDialog *form = fixture().openForm(u"prod/db"_s);
        auto *field = LockedFixture::child<QLineEdit>(form, u"secret"_s);
        field->selectAll();
        QTest::keyClick(field, Qt::Key_Delete);
        return form;
    }

    /// Returns the form for a locked and an open secret. No preview has arrived yet.
    console::FormDialog *formForSeveral(const QByteArray &locked, const QByteArray &open)
    {
        const auto secretAt = [](const QString &path) {
            return console::SecretToChange{
                .name = path,
                .draft = {{.targetProviderType = u"vault"_s,
                           .targetProviderConfig = QJsonObject{{u"kvMount"_s, u"kv"_s}},
                           .targetSecretRef = path,
                           .clusterName = u"eu"_s}}};
        };
        auto *form = new console::ChangeSeveralDialog(
            fixture().session(), {secretAt(u"prod/db"_s), secretAt(u"dev/db"_s)}, u"Due"_s,
            &fixture().window());
        form->setAttribute(Qt::WA_DeleteOnClose);
        form->open();
        const auto editors = form->findChildren<console::KeyValueEditor *>();
        LockedFixture::enterValue(editors.at(0), locked);
        LockedFixture::enterValue(editors.at(1), open);
        return form;
    }

    /// Handles no event, so no preview can arrive before it.
    static void hurryToSend(QWidget *form)
    {
        LockedFixture::child<QPushButton>(form, u"send"_s)->click();
    }

    static void removeLockFile()
    {
        QVERIFY(lock::removeOwnLock(lock::readOwnLocks().value().at(0)));
    }

    static void addText(QWidget *form, const QString &field, const QString &text)
    {
        QTest::keyClicks(LockedFixture::child<QLineEdit>(form, field), text);
    }

    void awaitSearches(std::size_t count)
    {
        QTRY_COMPARE(fixture().calls("GET /api/v1/secrets?"), count);
        test::settle(fixture().session());
    }

    void expectSealed(SubmitRequestDialog *form, const QByteArray &value)
    {
        const QString prefix = LockedFixture::child<QLineEdit>(form, u"kvPrefix"_s)->text();
        enterAndSend(form, value);
        QVERIFY(!fixture().hasReachedServer(value));
        QCOMPARE(prefix, u"prod"_s);
        QTRY_COMPARE(fixture().calls("POST /api/v1/requests/signed\n"), 1U);
    }

    std::unique_ptr<LockedFixture> m_fixture;

private Q_SLOTS:

    void initTestCase() { m_fixture = std::make_unique<LockedFixture>(); }

    void init() { fixture().reset(); }

    void cleanupTestCase() { m_fixture.reset(); }

    void correctionRedirectedToUnlockedSecretAsksFirst()
    {
        const QString id = fixture().requestChange(u"prod/db"_s);
        // Under another ID, this machine finds no order for the request.
        QVERIFY(QFile::remove(lock::ownFolder() + u"/orders/"_s + id));
        fixture().falsify(id, "order_text = '', signatures = '[]', target_secret_ref = 'dev/db', "
                              "effective_ref = 'dev/db'");
        fixture().press(id, u"again"_s);
        auto *form = fixture().dialog<SubmitRequestDialog>();
        enterAndSend(form, "corrected-canary");
        QVERIFY(!fixture().hasReachedServer("corrected-canary"));
        auto *question = fixture().dialog<ConfirmDialog>();
        SB_TRY_CONTAINS(textsIn(question), u"Not locked: vault eu kv/dev/db. The server can see"_s);
        checkLayout(question, u"plain-question"_s);
        question->reject();
        test::settle(fixture().session());
        QCOMPARE(fixture().calls(plainCall), 0U);
        LockedFixture::pressSend(form);
        fixture().send(fixture().dialog<ConfirmDialog>());
        QTRY_COMPARE(fixture().calls(plainCall), 1U);
    }

    void editedServerSuppliedNameStillNeedsConfirmation()
    {
        SubmitRequestDialog *form = fixture().openForm(lookalike);
        auto *field = LockedFixture::child<QLineEdit>(form, u"secret"_s);
        QTest::keyClick(field, Qt::Key_End);
        QTest::keyClicks(field, u"2"_s);
        enterAndSend(form, "lookalike-canary");
        QVERIFY(!fixture().hasReachedServer("lookalike-canary"));
        SB_TRY_CONTAINS(textsIn(fixture().dialog<ConfirmDialog>()),
                        uR"("pr\u043ed/db2". The server)"_s);
        SB_TRY_CONTAINS(bannerIn(form, u"lock"_s), u"pr\\u043ed/db2"_s);
        checkLayout(form, u"form-lookalike"_s);
    }

    void multiSecretFormSealsLockedValuesAndPromptsForOthers()
    {
        console::FormDialog *form = formForSeveral("sealed-canary", "plain-canary");
        LockedFixture::pressSend(form);
        auto *question = fixture().dialog<ConfirmDialog>();
        SB_TRY_CONTAINS(textsIn(question), u"Not locked: vault eu kv/dev/db."_s);
        QVERIFY(!fixture().hasReachedServer("plain-canary"));
        fixture().send(question);
        QTRY_COMPARE(fixture().calls(plainCall), 1U);
        QCOMPARE(fixture().calls("POST /api/v1/requests/signed\n"), 1U);
        QVERIFY(!fixture().hasReachedServer("sealed-canary"));
    }

    void noValueIsSentUntilLockCheckSucceeds_data()
    {
        QTest::addColumn<QString>("kind");
        QTest::newRow("one secret") << u"one"_s;
        QTest::newRow("one value for a list") << u"list"_s;
        QTest::newRow("form for several") << u"several"_s;
    }

    void noValueIsSentUntilLockCheckSucceeds()
    {
        QFETCH(QString, kind);
        removeLockFile();
        fixture().proxy.spoil(previewCall, {.status = 500});
        console::FormDialog *form = nullptr;
        if (kind == u"several") {
            form = formForSeveral("hurried-canary", "other-canary");
        } else {
            form = fixture().openForm(kind == u"list" ? u"dev/db"_s : u"prod/db"_s);
            LockedFixture::enterValue(form, "hurried-canary");
        }
        if (kind == u"list") {
            test::clickOn(form, u"anotherSecret"_s);
            addText(form, u"secret"_s, u"prod/db"_s);
        }
        hurryToSend(form);
        QTRY_VERIFY(!form->problem().isEmpty());
        test::settle(fixture().session());
        QVERIFY(!fixture().hasReachedServer("hurried-canary"));

        fixture().proxy.spoilNothing();
        hurryToSend(form);
        QTRY_VERIFY(!form->problem().isEmpty());
        SB_TRY_CONTAINS(textsIn(form), u"You need the lock file"_s);
        QCOMPARE(fixture().calls(plainCall), 0U);
        QVERIFY(!fixture().hasReachedServer("hurried-canary"));
    }

    void valueEditedDuringLockCheckIsNotSent()
    {
        removeLockFile();
        fixture().proxy.spoil(previewCall, {.status = 500});
        SubmitRequestDialog *form = fixture().openForm(u"dev/db"_s);
        LockedFixture::enterValue(form, "half");
        test::settle(fixture().session());
        fixture().proxy.spoilNothing();
        hurryToSend(form);
        QTest::keyClicks(form->findChildren<QLineEdit *>(u"value"_s).last(), u"-typed"_s);
        SB_TRY_CONTAINS(form->problem(), u"because the form changed"_s);
        QCOMPARE(fixture().calls(plainCall), 0U);
        fixture().send(form);
        QVERIFY(fixture().hasReachedServer("half-typed"));
    }

    void typedSecretNameNeedsNoConfirmation()
    {
        SubmitRequestDialog *form = formWithTyped(u"dev/typed"_s);
        QCOMPARE(bannerIn(form, u"lock"_s), QString());
        enterAndSend(form, "typed-value");
        QTRY_COMPARE(fixture().calls(plainCall), 1U);
    }

    void typedNameResolvedToAnotherStoreNeedsConfirmation()
    {
        const test::Reply reported = fixture().broker.asAgent(
            fixture().broker.mintAgent(R"({"cluster":"eu2"})"), "POST", u"/secrets/bulk"_s,
            R"({"cluster_name":"eu2","provider_type":"vault","provider_config":{"kvMount":"kv"},
                "items":[{"secret_ref":"prod/namesake"}]})");
        QCOMPARE(reported.status / 100, 2);
        SubmitRequestDialog *form = formWithTyped(u"prod/namesake"_s);
        SB_TRY_CONTAINS(bannerIn(form, u"lock"_s), u"Not locked: vault eu2 kv/prod/namesake."_s);
        enterAndSend(form, "namesake-canary");
        QVERIFY(!fixture().hasReachedServer("namesake-canary"));
        SB_TRY_CONTAINS(textsIn(fixture().dialog<ConfirmDialog>()),
                        u"vault eu2 kv/prod/namesake"_s);
    }

    void valueIsSealedWhenLockedNameHasStorePrefix()
    {
        enterAndSend(formWithTyped(u"eu:prod/db"_s), "named-canary");
        QTRY_COMPARE(fixture().calls("POST /api/v1/requests/signed\n"), 1U);
        QVERIFY(!fixture().hasReachedServer("named-canary"));
    }

    void lateSearchResponseDoesNotOverwriteTypedPrefix()
    {
        SubmitRequestDialog *form = formWithLateSearch();
        addText(form, u"secret"_s, u"db"_s);
        addText(form, u"kvPrefix"_s, u"prod"_s);
        SB_TRY_CONTAINS(bannerIn(form, u"lock"_s), u"This secret is locked. You will sign"_s);
        awaitSearches(1);
        expectSealed(form, "late-canary");
    }

    void typedPrefixSurvivesPathEditAfterSearchResponse()
    {
        SubmitRequestDialog *form = formWithLateSearch();
        addText(form, u"secret"_s, u"db"_s);
        awaitSearches(1);
        QCOMPARE(LockedFixture::child<QLineEdit>(form, u"cluster"_s)->text(), u"eu"_s);
        addText(form, u"kvPrefix"_s, u"prod"_s);
        addText(form, u"secret"_s, u"2"_s);
        expectSealed(form, "earlier-canary");
    }

    void suggestionThatRemovesPrefixNeedsConfirmation()
    {
        SubmitRequestDialog *form = formWithLateSearch();
        form->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(form, test::deadlineMs));
        LockedFixture::child<QLineEdit>(form, u"secret"_s)->setFocus();
        addText(form, u"kvPrefix"_s, u"prod"_s);
        addText(form, u"secret"_s, u"db"_s);
        QTRY_VERIFY(QApplication::activePopupWidget());
        QTest::keyClick(QApplication::activePopupWidget(), Qt::Key_Return);
        enterAndSend(form, "chosen-canary");
        QVERIFY(!fixture().hasReachedServer("chosen-canary"));
        SB_TRY_CONTAINS(textsIn(fixture().dialog<ConfirmDialog>()),
                        u"Not locked: vault eu kv/db."_s);
    }

    void onlySecretsNotTypedByUserNeedConfirmation()
    {
        SubmitRequestDialog *form = formWithTyped(u"dev/own"_s);
        test::clickOn(form, u"anotherSecret"_s);
        SB_TRY_CONTAINS(textsIn(form), u"Random values will differ for each secret."_s);
        LockedFixture::child<QLineEdit>(form, u"secret"_s)->setText(u"dev/offered"_s);
        enterAndSend(form, "listed-canary");
        QVERIFY(!fixture().hasReachedServer("listed-canary"));
        auto *question = fixture().dialog<ConfirmDialog>();
        SB_TRY_CONTAINS(textsIn(question), u"dev/offered"_s);
        QVERIFY(!textsIn(question).contains(u"dev/own"_s));
        checkLayout(form, u"form-listed"_s);
        fixture().send(question);
        QTRY_COMPARE(fixture().calls(plainCall), 2U);
    }

    void supplyingPlaintextValueNeedsConfirmation()
    {
        console::EnterValueDialog dialog(fixture().session(), {{.keyName = u"PASSWORD"_s,
                                                                .requestId = QUuid::createUuid(),
                                                                .providerType = u"vault"_s,
                                                                .effectiveRef = lookalike}});
        dialog.show();
        test::typeInto(&dialog, u"value"_s, u"asked-canary"_s);
        LockedFixture::pressSend(&dialog);
        test::settle(fixture().session());
        QVERIFY(!fixture().hasReachedServer("asked-canary"));
        auto *question = fixture().dialog<ConfirmDialog>();
        SB_TRY_CONTAINS(textsIn(question), u"Not locked: vault \"pr\\u043ed/db\"."_s);
        fixture().send(question);
        QTRY_VERIFY(fixture().hasReachedServer("asked-canary"));
    }

    void valueLinkIsRefusedForLockedSecretAndPromptsForOthers()
    {
        api::AccessRequest request{.requesterId = fixture().session().user().id,
                                   .status = api::RequestStatus::Pending,
                                   .targetProviderType = u"vault"_s};
        request.askedValues.push_back({.keyName = u"PASSWORD"_s});
        request.effectiveRef = u"prod/db"_s;
        console::ValueLinkBanner banner(fixture().session(), nullptr);
        banner.follow(request);
        SB_TRY_CONTAINS(banner.text(), u"not supported for locked secrets"_s);
        request.effectiveRef = u"dev/db"_s;
        banner.follow(request);
        Q_EMIT banner.actionTriggered();
        QVERIFY(!banner.findChild<console::ValueLinkDialog *>());
        fixture().send(fixture().dialog<ConfirmDialog>());
        QVERIFY(banner.findChild<console::ValueLinkDialog *>());
    }

    void responseReusingIdOfSignedOrderIsRejected()
    {
        const api::AccessRequest earlier = fixture().request(fixture().requestChange(u"prod/a"_s));
        const QPointer form = formWithTyped(u"dev/again"_s);
        fixture().proxy.spoil("POST /api/v1/requests",
                              {.status = 201, .body = QJsonDocument(earlier.source).toJson()});
        enterAndSend(form, "value");
        QVERIFY(form && form->isVisible());
        SB_TRY_CONTAINS(form->problem(), u"the same ID as an earlier one"_s);
    }

    void valuesReportedForALockedSecretAreIgnored()
    {
        api::AccessRequest request = fixture().request(fixture().submitAsCarl(u"prod/made-up"_s));
        request.keyChanges = api::KeyChanges{.keys = {{.keyName = u"PASSWORD"_s,
                                                       .state = api::KeyState::Replaced,
                                                       .valueText = u"3000 → 5000"_s,
                                                       .isUnchanged = true}}};
        // The lock file still applies if the server leaves out the order.
        for (const QString &order : QStringList{request.order, QString()}) {
            request.order = order;
            const std::vector<console::CardLine> lines = console::linesOfKeys(request);
            QCOMPARE(lines.size(), 1U);
            QVERIFY(console::spokenText(lines.front()).startsWith(u"PASSWORD, replaced"_s));
            QCOMPARE(console::plainKeyTableOf(request).text, QString());
        }

        api::SecretDetails secret{.location = lock::shownLocationOf(request)};
        secret.keys.push_back({.name = u"PASSWORD"_s, .valueText = u"3000"_s});
        const console::Section keys = console::sectionOfKeys(
            {console::ComparedSecret{secret, {}}}, [](const QString &) { return console::Tick(); });
        QCOMPARE(console::spokenText(keys.lines.front()), u"PASSWORD, yes: present"_s);
    }

    void longJustificationDoesNotHideWhatIsSigned()
    {
        SubmitRequestDialog *form = fixture().openForm(u"prod/long"_s);
        LockedFixture::child<QPlainTextEdit>(form, u"justification"_s)
            ->setPlainText(u"Read NOTE of dev/db.\n"_s.repeated(80));
        LockedFixture::enterValue(form, "value");
        fixture().press(fixture().send(form), u"emergency"_s);
        auto *dialog = fixture().dialog<console::DecisionDialog>();
        auto *area = dialog->findChild<console::FormArea *>();
        area->ensureWidgetVisible(LockedFixture::child<QPlainTextEdit>(dialog, u"text"_s));
        checkLayout(dialog, u"emergency-long"_s);
        const auto isReadable = [](const console::TextBlock *block) {
            return block->toPlainText().contains(u"Change PASSWORD in vault eu kv/prod/long"_s) &&
                   block->visibleRegion().boundingRect().top() == 0 &&
                   !block->visibleRegion().isEmpty();
        };
        QVERIFY(std::ranges::any_of(dialog->findChildren<console::TextBlock *>(), isReadable));
    }
};

int main(int argc, char *argv[])
{
    const QApplication application(argc, argv);
    if (qEnvironmentVariableIsEmpty("SB_TEST_SESSION"))
        return test::runInOwnSession(QApplication::arguments().mid(1), true);
    TestPlainValues test;
    return QTest::qExec(&test, argc, argv);
}

#include "tst_plain_values.moc"
